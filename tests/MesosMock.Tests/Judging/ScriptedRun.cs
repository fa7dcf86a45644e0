using System.Globalization;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Judging;

/// <summary>A run whose framework launches and kills only what the test tells it to. A rule of the
/// judge is often about one order of events, which needs no framework of its own this way.
/// </summary>
internal sealed class ScriptedRun
{
    private readonly Queue<TaskInfo> _launches = new();
    private Client? _client;

    /// <param name="statement">The keys of <c>[framework]</c>.</param>
    /// <param name="runFor">The run time of each task.</param>
    public ScriptedRun(string statement = "", string runFor = "never")
    {
        var traits = new FrameworkTraits
        {
            Create = (master, own, store) => _client = new(master, own, store, _launches),
        };
        Hand = new(traits, JobAccountTests.OptionsOf(runFor, statement), seconds: 1);
    }

    public HandRun Hand { get; }

    /// <summary>The check of each task; null for none.</summary>
    public CheckInfo? Check { get; init; }

    /// <summary>The health check of each further task; null for none.</summary>
    public HealthCheck? HealthCheck { get; set; }

    /// <summary>The container of each further task; null for none.</summary>
    public ContainerInfo? Container { get; set; }

    /// <summary>The user of each further task; null for the framework's.</summary>
    public string? User { get; set; }

    public Simulator Simulator => Hand.Cluster.Simulator;

    public Observers Observers => Hand.Cluster.Observers;

    public Framework Framework => Simulator.FrameworkTable.Known.Single();

    public JobAccount Jobs => Observers.Jobs.Of(Framework);

    public ActionStory Story => Hand.Stories[^1];

    public FrameworkHealth Line => Hand.Cluster.ViewForConsole().Health[0];

    public string Outcome => OutcomeOf(Story);

    /// <summary>A story's verdict with its reason, such as <c>Fail WorkMissing</c>.</summary>
    public static string OutcomeOf(ActionStory story) =>
        $"{story.Verdict} {(story.Judgement?.Problem ?? story.Judgement?.Difference)?.Kind}".Trim();

    /// <summary>Plays steps that are separated by semicolons: actions, and the short forms in
    /// <see cref="Take"/>. <c>launch web.1 web.2=v2 web@x</c> launches three tasks named
    /// <c>web</c>, the second with the command <c>v2</c>, and the third with the id <c>x</c>.
    /// </summary>
    public ScriptedRun Play(params string[] scripts)
    {
        var tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        foreach (var step in scripts.SelectMany(script => script.Split(';', tidy)))
        {
            Take(step);
        }

        return this;
    }

    /// <summary>Lets a judge of the test's own take the present tasks as its baseline.</summary>
    public Judge BeginJudge(JudgeSettings settings, ExpectedWork? earlier = null)
    {
        var judge = new Judge(Framework, settings, Observers, new HealthHistory());
        judge.AssumeBaseline(learnsWork: true, earlier);
        return judge;
    }

    /// <summary>Plays a script, and polls such a judge after each step.</summary>
    public void PlayBefore(Judge judge, string script)
    {
        foreach (var step in script.Split(';'))
        {
            Play(step);
            judge.Poll(HostFacts.Unknown);
        }
    }

    private void Take(string step)
    {
        switch (step.Split(' '))
        {
            case ["launch", .. var tasks]:
                Launch(tasks);
                break;
            case ["kill", .. var ids]:
                Array.ForEach(ids, id => _client?.Kill(id));
                break;
            case ["pod", .. var tasks]:
                _client?.LaunchesPod = true;
                Launch(tasks);
                break;
            case ["tasks-per-offer", var count]:
                _client?.TasksPerOffer = int.Parse(count, CultureInfo.InvariantCulture);
                break;
            case ["stop-acknowledging"]:
                _client?.Acknowledges = false;
                break;
            case ["hold-offers"]:
                _client?.HoldsOffers = true;
                break;
            case ["forget-id"]:
                _client?.ForgetId();
                break;
            case ["reconnect"]:
                _client?.Disconnect();
                Hand.Wait(2);
                break;
            case ["disconnect"]:
                Hand.Act("frameworks disconnect all", 2);
                break;
            case ["finish", .. var ids]:
                Array.ForEach(ids, id => Hand.Act($"tasks force task:{id} FINISHED", 0.5));
                break;
            case ["teardown"]:
                _client?.Leave();
                break;
            case ["wait", var seconds]:
                Hand.Wait(double.Parse(seconds, CultureInfo.InvariantCulture));
                break;
            case ["fail", .. var ids]:
                Array.ForEach(ids, id => Hand.Act($"tasks force task:{id} FAILED", 0));
                break;
            default:
                Hand.Act(step, 0);
                break;
        }
    }

    private void Launch(string[] tasks)
    {
        foreach (var parts in tasks.Select(task => task.Split('=')))
        {
            _launches.Enqueue(new()
            {
                Name = parts[0].Split('.', '@')[0],
                TaskId = new(parts[0].Split('@')[^1]),
                AgentId = new(""),
                Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
                Command = new() { Value = parts.ElementAtOrDefault(1) ?? "v1", User = User },
                Check = Check,
                HealthCheck = HealthCheck,
                Container = Container,
            });
        }

        for (var i = 0; i < 20 && _launches.Count > 0; i++)
        {
            Hand.Wait(0.25);
        }

        Assert.Empty(_launches);
        Hand.Wait(1);
    }

    /// <summary>Answers offers, acknowledges and reconciles, so that the linter stays quiet.
    /// </summary>
    private sealed class Client(
        SimulatedRunner master, FrameworkTraits traits, FrameworkStore store, Queue<TaskInfo> tasks)
        : FlawedClient(master, traits, store)
    {
        private readonly List<WireOffer> _offers = [];

        /// <summary>Whether the waiting tasks are launched as one task group.</summary>
        public bool LaunchesPod { get; set; }

        public bool Acknowledges { get; set; } = true;

        public int TasksPerOffer { get; set; } = 1;

        /// <summary>Whether it keeps the offers that it has no task for.</summary>
        public bool HoldsOffers { get; set; }

        public void ForgetId()
        {
            Id = null;
            Disconnect();
        }

        public void Kill(string id) => Assert.True(
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = new(id) } }));

        public void Leave()
        {
            Assert.True(Send(CallType.Teardown));
            Hang();
        }

        protected override void OnTick()
        {
            if (HoldsOffers && tasks.Count == 0)
            {
                return;
            }

            foreach (var offer in _offers.ToList())
            {
                if (LaunchesPod)
                {
                    LaunchPod(offer);
                    continue;
                }

                var batch = Enumerable.Range(0, Math.Min(tasks.Count, TasksPerOffer))
                    .Select(_ => tasks.Dequeue() with { AgentId = offer.AgentId });
                AnswerWith(offer, [.. batch]);
            }

            _offers.Clear();
        }

        protected override void OnEvent(Event message)
        {
            _offers.AddRange(message.Offers?.Offers ?? []);
            _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
            if (message.Subscribed is { } subscribed)
            {
                Id = subscribed.FrameworkId;
                Send(CallType.Reconcile, call => call with { Reconcile = new() });
            }
            else if (message.Update?.Status is { } status && Acknowledges)
            {
                AcknowledgeAtOnce(status);
            }
        }

        protected override void OnDisconnected() => _offers.Clear();

        private void LaunchPod(WireOffer offer)
        {
            var executor = new ExecutorInfo
            {
                Type = ExecutorInfoType.Default,
                ExecutorId = new("pod"),
                FrameworkId = Id,
                Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
            };
            var group = tasks.Select(task => task with { AgentId = offer.AgentId });
            var pod = new OfferOperation
            {
                Type = OfferOperationType.LaunchGroup,
                LaunchGroup = new()
                {
                    Executor = executor,
                    TaskGroup = new() { Tasks = [.. group] },
                },
            };
            tasks.Clear();
            LaunchesPod = false;
            Send(CallType.Accept, call => call with
            {
                Accept = new() { OfferIds = [offer.Id], Operations = [pod] },
            });
        }
    }
}
