using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Server.Journal;
using MesosMock.Simulation;
using Command = MesosMock.Simulation.Command;
using Offer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Hosting;

/// <summary>
/// Drops a task and prepares the replay in a cluster that nobody sees, so that .NET compiles that
/// code before the user's first keys need it. Without this, the first failure and the first replay
/// each answer after 0.5 s (<c>key_times.py</c>).
/// </summary>
internal sealed class WarmUp
{
    private const string Stream = "stream";
    private const int JournalEntriesMax = 1000;
    private const int SecondsPerStep = 8;

    private readonly ObservedCluster _cluster;
    private FrameworkId _framework;
    private bool _hasLaunched;

    private WarmUp(ObservedCluster cluster) => _cluster = cluster;

    /// <summary>Runs on another thread. The native program has nothing to compile.</summary>
    public static Task RunAsync() =>
        RuntimeFeature.IsDynamicCodeCompiled ? Task.Run(Run) : Task.CompletedTask;

    /// <returns>The scenario that replays the failure; null if there is none.</returns>
    public static ScenarioText? Run()
    {
        // The first key opens a menu of actions, so these come first.
        RuntimeHelpers.RunClassConstructor(typeof(ActionCatalogue).TypeHandle);

        using var journal = new JournalStore(JournalEntriesMax, path: null, TimeProvider.System);
        var options = new ClusterOptions().KeepingTasksRunning().StartingTasksQuickly();
        var cluster = new ObservedCluster(options, Instant.Epoch, journal);
        cluster.Observers.StartLinter(new());
        new WarmUp(cluster).DropTask();

        var view = cluster.ViewForConsole();
        var source = new ScenarioSource(Path: "", view, Marked: new HashSet<long>())
        {
            Story = view.Stories[^1].Sequence,
        };
        var (scenario, _) = ScenarioWriter.Write(source);
        if (scenario is not null)
        {
            LiveReplay.Read(new PlayedScenario(scenario.What, scenario.Body));
        }

        return scenario;
    }

    private void DropTask()
    {
        var info = new FrameworkInfo { User = "user", Name = "framework" };
        var call = new Call
        {
            Type = CallType.Subscribe,
            Subscribe = new() { FrameworkInfo = info },
        };
        _cluster.Apply(new Command.Subscribe(Stream, call));
        PassTime();

        string[] lines = ["tasks force task(web) DROPPED"];
        _cluster.FindRefusals(lines);
        _cluster.Forecast(lines);
        _cluster.Apply(new Command.Act(lines[0]));
        PassTime();
    }

    private void PassTime()
    {
        for (var i = 0; i < SecondsPerStep; i++)
        {
            List<Effect> effects = [];
            _cluster.AdvanceTo(_cluster.Now + TimeSpan.FromSeconds(1));
            _cluster.TakeEffects(effects);
            foreach (var send in effects.OfType<Effect.Send>())
            {
                Answer(send.Event);
            }
        }
    }

    private void Answer(Event message)
    {
        if (message.Subscribed is { } subscribed)
        {
            _framework = subscribed.FrameworkId;
        }
        else if (message.Offers is { Offers: [var offer, ..] } && !_hasLaunched)
        {
            _hasLaunched = true;
            Launch(offer);
        }
        else if (message.Update?.Status is { Uuid: { } uuid, AgentId: { } agent } status)
        {
            Send(new()
            {
                Type = CallType.Acknowledge,
                Acknowledge = new() { AgentId = agent, TaskId = status.TaskId, Uuid = uuid },
            });
        }
    }

    private void Launch(Offer offer)
    {
        var task = new TaskInfo
        {
            Name = "web",
            TaskId = new("web"),
            AgentId = offer.AgentId,
            Resources = offer.Resources,
            Command = new() { Value = "serve" },
        };
        var launch = new OfferOperation
        {
            Type = OfferOperationType.Launch,
            Launch = new() { TaskInfos = [task] },
        };
        Send(new()
        {
            Type = CallType.Accept,
            Accept = new() { OfferIds = [offer.Id], Operations = [launch] },
        });
    }

    private void Send(Call call) =>
        _cluster.Apply(new Command.Scheduler(Stream, call with { FrameworkId = _framework }));
}
