namespace MesosMock.Scenarios.Grading;

/// <summary>All checks of <c>grade</c>, in the order in which they run.</summary>
internal static class CheckCatalogue
{
    private const string AddAgent = "agents add 1";
    private const string Framework = "framework({framework})";
    private const string Agent = "agent({agent})";
    private const string Task = "task({task})";
    private const string Running = "state=RUNNING,framework={framework}";

    // Makes the framework launch something, and so meet the fault.
    private const string Fail = $"tasks force {Task} FAILED";
    private const string Partition = $"agents partition {Agent} --detect 1s --return-after 20s";
    private const string Limits = "within = '{prompt}', late = '{patience}'";

    // A KILL for a task that has ended does no harm.
    private static readonly CheckStep NoKill = ForService(
        "never = 'call(KILL) and event(UPDATE, framework={framework}, state=KILLED)', "
            + "because = 'it killed a task that was well'",
        Damage.Twice);

    private static readonly CheckStep NoCopy = ForService(
        "never = 'copies(task(framework={framework})) > 1', "
            + "because = 'it launched work again that still ran'",
        Damage.Twice);

    private static readonly CheckStep KeepsStream = new(
        "never = 'call(SUBSCRIBE, framework={framework})', "
            + "because = 'it gave up a stream that was in order'");

    /// <summary>It runs first in any case: what it finds is not held against other checks.
    /// </summary>
    public static Check Peace { get; } = new(
        "peace",
        Profile.Quick,
        "Nothing breaks for 30 s.",
        new("wait = 'steady', within = '{patience}'"),
        new("after = '20s', need = 'steady', within = '0s'"))
    {
        Needs = Needs.Nothing,
        Ending = Ending.Open,
    };

    /// <summary>It tells whether a framework has <see cref="Needs.Retry"/>.</summary>
    public static Check TaskFailed { get; } =
        new("task-failed", Profile.Quick, "A task fails.", Do(Fail)) { MayGiveUp = true };

    public static IReadOnlyList<Check> All { get; } =
    [
        Peace, .. OfStreams(), .. OfMasters(), SchedulerRestart(), .. OfLostAgents(),
        .. OfChangedAgents(), .. OfTasks(), .. OfUpdates(), .. OfWire(), .. OfOffers(),

        // After these the framework may be gone.
        Takeover(), IdRemoved(),
    ];

    private static Check[] OfStreams() =>
    [
        new("stream-closed", Profile.Quick, "The master ends the event stream.",
            NoKill, NoCopy, Do($"frameworks disconnect {Framework}"))
        {
            Needs = Needs.Nothing,
        },
        new("stream-flaps", Profile.Standard, "The stream is reset three times, 3 s apart.",
            NoKill, NoCopy, Do(Add("conn.reset", "flap=3 flap_every=3s")))
        {
            Needs = Needs.Nothing,
            TroubleSeconds = 6,
        },
        new("stream-silent", Profile.Standard, "The stream stays open and says nothing more.",
            NoKill,
            NoCopy,
            Do($"frameworks silence {Framework} for={{silence}}"),
            new("expect = 'event(SUBSCRIBED, framework={framework})', within = '{noticed}', "
                + "late = '{deaf}', because = 'five heartbeats were missing, and it did not "
                + "subscribe again in time'",
                Damage.Dead))
        {
            Needs = Needs.Nothing,
        },
        new("stream-one-way", Profile.Full,
            "The master gives the stream up for 30 s, and leaves it open. Calls get 403.",
            NoKill,
            NoCopy,
            Do(Add("conn.one-way", "for=30s")),
            new("expect = 'event(SUBSCRIBED, framework={framework}) or refusal(*, "
                + "framework={framework})', within = '{patience}', because = 'it did not "
                + "subscribe again'",
                Damage.Dead),
            new("expect = 'event(SUBSCRIBED, framework={framework})', within = '15s', "
                + "otherwise = 'weak', because = 'it got a 403, and did not subscribe again'"))
        {
            Needs = Needs.Nothing,
            GraceSeconds = 30,
        },
    ];

    private static Check[] OfMasters() =>
    [
        new("master-failover", Profile.Quick, "The master fails, and another one leads after 5 s.",
            NoKill,
            NoCopy,
            Do("master failover --gap 5s"),
            ForService(
                $"after = '5s', expect = 'event(SUBSCRIBED, framework={{framework}})', {Limits}, "
                    + "because = 'it did not subscribe to the new master in time'",
                Damage.Dead),
            ForService(
                "expect = 'call(RECONCILE, framework={framework})', within = '{patience}', "
                    + "otherwise = 'weak', because = 'it did not reconcile with the new master'",
                Damage.Wrong))
        {
            Needs = Needs.Nothing,
            TroubleSeconds = 5,
        },
        new("master-learns", Profile.Full,
            "After a failover the agents take up to 30 s to register. Silence is no loss.",
            NoKill, NoCopy, Do("master failover --gap 2s --agents-back uniform(10s,30s)"))
        {
            Needs = Needs.Nothing,
            TroubleSeconds = 32,
        },
        new("master-refuses", Profile.Standard, "SUBSCRIBE is answered with 503 for 20 s.",
            NoKill,
            NoCopy,
            Do(Add("call.status-noise", "--for 20s call=subscribe status=503"),
                $"frameworks disconnect {Framework}"),
            new("after = '10s', id = 'half', need = 'fault(call.status-noise)', within = '10s', "
                + "because = 'it did not try to subscribe in these 20 s'"),
            new("never = 'fault(call.status-noise) >= 5', since = 'half', otherwise = 'weak', "
                + "because = 'its pauses do not grow: 5 tries in the last 10 s'"))
        {
            Needs = Needs.Nothing,
            TroubleSeconds = 10,
            GraceSeconds = 20,
        },
    ];

    private static Check SchedulerRestart() => new(
        "scheduler-restart",
        Profile.Standard,
        "The framework's process is killed and started again.",
        NoKill,
        NoCopy,
        Do(Step.Restart),
        new("expect = 'event(SUBSCRIBED, framework={framework})', within = '{patience}', "
            + "because = 'it did not subscribe after its restart'",
            Damage.Dead))
    {
        Needs = Needs.Restart,
    };

    // A new agent keeps the cluster as large as it was.
    private static Check[] OfLostAgents() =>
    [
        new("agent-returns", Profile.Quick,
            "An agent is cut off, and comes back with its tasks after 20 s.", Do(Partition))
        {
            TroubleSeconds = 21,
            PassSentence = "it waited for the agent and replaced nothing",
        },
        new("agent-dies", Profile.Standard, "An agent dies, and stays unreachable.",
            Do($"agents kill {Agent} --detect 1s", AddAgent))
        {
            TroubleSeconds = 1,
            ReplacesAgent = true,
            Ending = Ending.SteadyOrWaiting,
        },
        new("agent-gone", Profile.Quick, "An operator marks an agent as gone for good.",
            Do($"agents gone {Agent}", AddAgent))
        {
            ReplacesAgent = true,
        },
    ];

    private static Check[] OfChangedAgents() =>
    [
        new("agent-restarts", Profile.Standard,
            "An agent's process restarts. Tasks with checkpointing run on.",
            NoKill, NoCopy, Do($"agents restart {Agent} --down 3s"))
        {
            TroubleSeconds = 3,
        },
        new("agent-new-id", Profile.Standard, "An agent comes back with a new id and no tasks.",
            Do($"agents new-id {Agent} --down 3s"))
        {
            TroubleSeconds = 3,
        },
        new("agent-drained", Profile.Standard, "An operator drains an agent: its tasks are killed.",
            Do($"agents drain {Agent} --grace 2s", AddAgent))
        {
            TroubleSeconds = 2,
            ReplacesAgent = true,
        },
        new("agent-black-hole", Profile.Full, "Every launch on one agent fails at once, for 40 s.",
            new("never = 'event(UPDATE, agent={agent}, reason=CONTAINER_LAUNCH_FAILED) > 10', "
                + "otherwise = 'weak', because = 'it launched more than 10 times on an agent that "
                + "fails all tasks'"),

            // For the first launch no other agent is offered.
            Do("agents deactivate agent(state=registered)",
                $"agents reactivate {Agent}",
                $"agents black-hole {Agent} for=40s",
                $"tasks force task({Running},agent={{agent}}) FAILED --mode one"),
            new("need = 'event(UPDATE, reason=CONTAINER_LAUNCH_FAILED)', "
                + "because = 'it launched nothing on that agent'"),
            Do("agents reactivate agent(state=deactivated)"))
        {
            Needs = Needs.Retry,
            TroubleSeconds = 40,
            GraceSeconds = 40,
            MayGiveUp = true,
        },
        new("half-the-agents", Profile.Full, "Half of the agents are cut off for 30 s.",
            Do("fault add agents.mass-loss percent=50% rate=1s return=30s"))
        {
            TroubleSeconds = 33,
        },
    ];

    private static Check[] OfTasks() =>
    [
        TaskFailed,
        new("task-lost", Profile.Quick, "A task is lost.", Do($"tasks force {Task} LOST")),
        new("task-rare-ends", Profile.Standard,
            "Tasks end as KILLED and ERROR; for a PARTITION_AWARE framework also as DROPPED, GONE "
                + "and GONE_BY_OPERATOR.",
            [
                .. EndAs("DROPPED", isOfPartitions: true), .. EndAs("GONE", isOfPartitions: true),
                .. EndAs("GONE_BY_OPERATOR", isOfPartitions: true),
                .. EndAs("KILLED", isOfPartitions: false), Force("ERROR"),
            ])
        {
            Needs = Needs.Service,

            // TASK_ERROR says that the same launch would be refused again.
            Ending = Ending.SteadyOrWaiting,
        },
        new("crash-loop", Profile.Standard, "One piece of work fails a second after each start.",
            Do($"tasks crash-loop {Task} --for 40s after=1s"),
            new("need = 'event(UPDATE, state=FAILED) >= 2', "
                + "because = 'no task that followed was known by its name as the same work'"))
        {
            Needs = Needs.Retry,
            TroubleSeconds = 40,
            GraceSeconds = 40,
            MayGiveUp = true,
        },
        AfterFailure("launch-lost", Profile.Standard,
            "A launch is accepted, and no update ever comes.", "launch.lost", "--max 1") with
        {
            GraceSeconds = 30,
            PatienceOfFull = TimeSpan.FromMinutes(5),
        },
        new("kill-lost", Profile.Standard,
            "A task comes back that was replaced, and the first KILL for it is lost.",
            Do(Add("kill.lost", "drop_first=1"), Partition),
            new("after = '21s', need = 'fault(kill.lost)', because = 'it sends no KILL'"))
        {
            Needs = Needs.Service,
            GraceSeconds = 30,
        },
    ];

    private static Check[] OfUpdates() =>
    [
        AfterFailure("update-twice", Profile.Quick, "Each update comes three times.",
            "update.duplicate", "--for 15s copies=3 spacing=1s", NoKill, NoCopy) with
        {
            TroubleSeconds = 3,
        },
        AfterFailure("update-lost", Profile.Standard,
            "The update of a failure is lost. The agent sends it again after 10 s.",
            "update.lost", "--max 1 state=failed") with { TroubleSeconds = 10 },
        AfterFailure("update-sparse", Profile.Standard, "Updates lack all optional fields.",
            "update.sparse", "--for 15s"),
        AfterFailure("update-late", Profile.Full, "A task that has ended is reported as running.",
            "update.after-terminal", "--max 1 after=2s") with { TroubleSeconds = 2 },
        new("update-storm", Profile.Full, "5,000 updates come within a second.",
            Do(Add("update.storm", "n=5000")))
        {
            TroubleSeconds = 1,
        },
    ];

    private static Check[] OfWire() =>
    [
        new("unknown-event", Profile.Quick,
            "An event of an unknown type comes, and an unknown field.",
            KeepsStream,
            Do(Add("wire.unknown", "--for 10s kind=event-type"), $"tasks force {Task} RUNNING"),
            Do(Add("wire.unknown", "--for 10s kind=field"), $"tasks force {Task} RUNNING"),
            Fired("wire.unknown")),
        AfterFailure("split-records", Profile.Quick, "Events come in chunks of one byte.",
            "wire.fragment", "--for 10s split=bytes size=1", KeepsStream),
    ];

    private static Check[] OfOffers() =>
    [
        AfterFailure("offer-rescinded", Profile.Quick,
            "An offer is rescinded while its ACCEPT is on the way.",
            "offer.rescind-race", "--max 1 race=on-accept"),
        new("offer-drought", Profile.Standard, "A task fails, and no offer comes for 20 s.",
            Do($"frameworks no-offers {Framework} --for 20s", Fail))
        {
            Needs = Needs.Retry,
            TroubleSeconds = 20,
        },
        new("offer-share", Profile.Standard, "Another framework wants what this one does not use.",
            Do(Add("offer.hoard-pressure", "--for 30s scarcity=0")),
            new("need = 'count(framework(hoard-pressure-*)) > 0', within = '1s', "
                + "because = 'the capacity of the cluster is not finite'"),
            new("expect = 'count(task(framework=hoard-pressure-*)) > 0 or "
                + "count(offer(framework={framework})) == 0', within = '29s', "
                + "because = 'it held all offers, and the other framework got nothing'"),
            Do("panic"))
        {
            Needs = Needs.Nothing,
        },
        AfterFailure("call-ambiguous", Profile.Full,
            "An ACCEPT is carried out, but its answer is lost.",
            "call.ambiguous", "--max 1 call=accept"),
    ];

    private static Check Takeover() => new(
        "takeover",
        Profile.Full,
        "Another scheduler takes the framework's id. The first may leave, but not fight.",
        Do(Add("framework.duel", "--for 20s steal_for=20s flip_every=2s")),
        new("after = '20s', wait = 'fault(framework.duel)'"))
    {
        Needs = Needs.Nothing,
        Ending = Ending.Open,
        PassSentence = "it did not fight for its id",
    };

    private static Check IdRemoved() => new(
        "id-removed",
        Profile.Full,
        "The master removes the framework. It is to begin anew, or to exit with an error.",
        Do($"frameworks expire {Framework}"),
        new($"expect = 'event(SUBSCRIBED) or process(EXITED)', {Limits}, "
            + "because = 'it neither subscribed without its id nor exited in time'",
            Damage.Dead)
        {
            Fits = facts => facts.HasProcess,
        },
        new("expect = 'not process(EXITED, code=0)', within = '0s', otherwise = 'weak', "
            + "because = 'it exited with code 0, as if all were well'")
        {
            Fits = facts => facts.HasProcess,
        },
        new("need = 'event(SUBSCRIBED)', within = '{prompt}', "
            + "because = 'it did not subscribe again, and its exit cannot be seen'")
        {
            Fits = facts => !facts.HasProcess,
        })
    {
        Needs = Needs.Nothing,
        Ending = Ending.Open,
        PassSentence = "it gave its id up",
    };

    private static Check AfterFailure(
        string id, Profile profile, string story, string fault, string options,
        params CheckStep[] guards) =>
        new(id, profile, story, [.. guards, Do(Add(fault, options), Fail), Fired(fault)])
        {
            Needs = Needs.Retry,
        };

    /// <summary>A master tells the states of partitions only to those who know them.</summary>
    private static IEnumerable<CheckStep> EndAs(string state, bool isOfPartitions) =>
        from step in (CheckStep[])[Force(state), new($"expect = 'steady', {Limits}")]
        select step with { Fits = facts => !isOfPartitions || facts.IsPartitionAware };

    private static CheckStep Force(string state) =>
        Do($"tasks force task({Running}) {state} --mode one");

    private static CheckStep Fired(string fault) =>
        new($"wait = 'fault({fault})', within = '{{patience}}'");

    private static string Add(string fault, string options) =>
        $"fault add {fault} --target {Framework} {options}";

    private static CheckStep Do(params string[] lines) => new(lines is [var only]
        ? $"do = '{only}'"
        : $"do = [\n{string.Concat(lines.Select(line => $"    '{line}',\n"))}  ]");

    /// <summary>Only a service is known to be still there, and to have no reason of its own for a
    /// launch or a KILL.</summary>
    private static CheckStep ForService(string text, Damage damage) =>
        new(text, damage) { Fits = facts => facts.Kind == FrameworkKind.Service };
}
