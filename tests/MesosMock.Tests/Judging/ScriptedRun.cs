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
    /// <summary>The end of a statement for a long run, since the framework declines each second.
    /// </summary>
    public const string QuietLinter =
        "[cluster.lint]\nignore = ['OFFER-DECLINE-LOOP', 'CALL-REPEATED']";

    private readonly Queue<TaskInfo> _launches = new();
    private Client? _client;

    /// <param name="statement">The keys of <c>[framework]</c>.</param>
    /// <param name="runFor">The run time of each task.</param>
    /// <param name="design">A database has a role in which it can reserve.</param>
    public ScriptedRun(string statement = "", string runFor = "never", Design design = default)
    {
        var traits = new FrameworkTraits
        {
            Design = design,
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

    /// <summary>The resources of each further task.</summary>
    public Repeated<Resource> Resources { get; set; } =
        TestFramework.ResourcesOf("cpus:0.1;mem:32");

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
            case ["resources", var text]:
                Resources = TestFramework.ResourcesOf(text.Replace(',', ';'));
                break;
            case ["volume", var id, var reservation]:
                Resources = Reserving.ResourcesOf(id, reservation);
                break;
            case ["restarts", var count]:
                Restart(int.Parse(count, CultureInfo.InvariantCulture));
                break;
            case ["every", var pause, var count, var name]:
                var runs = Enumerable.Range((int)Framework.Launches, int.Parse(count, null));
                Play([.. runs.Select(i => $"launch {name}.{i}; wait {pause}")]);
                break;
            case ["flood"]:
                _client?.Floods = true;
                break;
            case ["clean-up"]:
                _client?.CleansUp = true;
                break;
            case ["on", var agent]:
                _client?.Agent = agent is "any" ? "" : agent;
                break;
            case ["keep-offer", var agent]:
                _client?.KeptAgent = agent;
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

    /// <summary>Launches and kills so many tasks of the app <c>spare</c>, in quick batches.
    /// </summary>
    private void Restart(int count)
    {
        Play("tasks-per-offer 100; resources cpus:0.01,mem:1");
        foreach (var batch in Enumerable.Range((int)Framework.Launches, count).Chunk(400))
        {
            Launch([.. batch.Select(i => $"spare@s{i}")]);
            Array.ForEach(batch, i => _client?.Kill($"s{i}"));
            Hand.Wait(1);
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
                Resources = Resources,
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

        /// <summary>The end of the id of the only agent that it uses.</summary>
        public string Agent { get; set; } = "";

        /// <summary>The agent whose offers it never answers; null for none.</summary>
        public string? KeptAgent { get; set; }

        /// <summary>Whether it releases the reservations of the offers that it does not use.
        /// </summary>
        public bool CleansUp { get; set; }

        public bool Floods { get; set; }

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
            for (var i = 0; Floods && i < 20; i++)
            {
                Send(CallType.Request, call => call with { Request = new() });
            }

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

                var isUsed = offer.AgentId.Value.EndsWith(Agent, StringComparison.Ordinal);
                var batch = Enumerable.Range(0, isUsed ? Math.Min(tasks.Count, TasksPerOffer) : 0)
                    .Select(_ => tasks.Dequeue() with { AgentId = offer.AgentId });
                TaskInfo[] launched = [.. batch];
                var first = launched is [] && CleansUp
                    ? Reserving.Release(offer)
                    : [.. launched.SelectMany(task => Reserving.Prepare(task, offer))];
                if (ShortId.Of(offer.AgentId.Value).ToString() != KeptAgent)
                {
                    AnswerWith(offer, launched, first);
                }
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
