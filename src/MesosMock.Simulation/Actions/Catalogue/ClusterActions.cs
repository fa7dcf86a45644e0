using System.Globalization;

namespace MesosMock.Simulation.Actions;

/// <summary>Actions on the whole cluster, the master, the journal and time.</summary>
internal static class ClusterActions
{
    public const string Reset = "cluster reset";
    public const string ResetAndKeep = $"{Reset} --{Keep}";
    public const string NoReset = "the program that runs this mock cannot replace its cluster";
    public const string Gap = "gap";
    public const string FileName = "file";
    public const string Factor = "x";

    private const string Keep = "keep";
    private const string To = "to";
    private const string Down = "down";
    private const string AgentsBack = "agents-back";
    private const string Span = "d";

    // At this quantile the last agent has usually re-registered, and the failover is over.
    private const double LastAgentQuantile = 0.9999;
    private static readonly TimeSpan FailoverMargin = TimeSpan.FromSeconds(1);

    public static readonly PlainAction FailOverMaster = new(new ActionInfo(
        "master failover",
        "master failover",
        "Fails the master over: streams break, offers become invalid, and agents reregister with "
        + "the new master one by one.")
    {
        Role = ActionRole.Failure,
        Parameters =
        [
            new(Gap, ParameterType.Duration, "time until a master answers") { Default = "5s" },
            new(AgentsBack, ParameterType.Distribution, "time from then until each agent is back")
            {
                Default = "uniform(0s,2s)",
            },
            new(To, ParameterType.Integer, "with several masters: the number of the next leader")
            {
                Needs = RunFeature.SeveralMasters,
            },
            new(Down, ParameterType.Duration, "with several masters: the old leader's downtime")
            {
                Default = "10s",
                Needs = RunFeature.SeveralMasters,
            },
        ],
        DescribeIgnored = context =>
            context.Arguments.Given.Contains(Down) && context.Simulator.Masters.Group.All.Count == 1
                ? ActionSentence.OfField(Down, " has no effect with one master")
                : null,
        Undo = UndoKind.Healing,
        Key = 'f',
        Keywords = "leader election, leader change, master restart, master crash",
    })
    {
        Act = FailOver,
    };

    public static readonly PlainAction[] All =
    [
        new(new ActionInfo(
            Reset,
            "reset cluster",
            "Starts a fresh cluster on the same ports, as the configuration describes it. "
            + "Verdicts stay only in the closing summary and in --html.")
        {
            Role = ActionRole.FreshCluster,
            Parameters =
                [new(Keep, ParameterType.Flag, "keep the expectation and the breakpoints")],
            Danger = Danger.Lasting,
            Keywords = "reset, fresh cluster, clear, clean board, start over",
            WhyNoUndo = "the earlier cluster is gone",
        })
        {
            Act = context =>
                ReplaceCluster(new Effect.ResetCluster(context.Arguments.Flag(Keep)), context),
        },
        new(new ActionInfo(
            "record start",
            "start a record",
            "Writes the journal from now on to a new file in the mock's working directory. Only a "
            + "file of --record can be replayed.")
        {
            Role = ActionRole.File,
            Parameters =
            [
                ClusterAction.Required(
                    FileName,
                    ParameterType.Text,
                    "name of a new file in the mock's working directory"),
            ],
            Undo = UndoKind.Healing,
        })
        {
            Act = StartRecord,
        },
        new(new ActionInfo(
            "record stop",
            "stop the record",
            "Stops writing the journal, and completes the file.")
        {
            Role = ActionRole.File,
            Danger = Danger.None,
        })
        {
            Act = StopRecord,
        },
        new(new ActionInfo(
            "time pause", "pause time", "Pauses simulated time, but not heartbeats or calls.")
        {
            Role = ActionRole.Clock,
            Undo = UndoKind.Exact,
            Key = 'p',
            Keywords = "freeze, halt",
        })
        {
            Refuse = context => context.Simulator.Clock.IsPaused
                ? new("time is paused already") { Remedy = Remedy.ResumeTime }
                : null,
            Act = context => Pause(context.Simulator),
        },
        new(new ActionInfo(
            "time resume", "resume time", "Resumes simulated time at its previous speed.")
        {
            Role = ActionRole.Clock,
            IsDebugging = true,
            Danger = Danger.None,
            Undo = UndoKind.Exact,
            Key = 'r',
        })
        {
            Refuse = context => context.Simulator.Clock.IsPaused ? null : "time is not paused",
            Act = Resume,
        },
        new(new ActionInfo(
            "time step",
            "advance time…",
            "Advances simulated time; all timers that are due fire in order.")
        {
            Role = ActionRole.Clock,
            Parameters =
            [
                ClusterAction.Required(Span, ParameterType.Duration, "time to skip") with
                {
                    Preset = "1s",
                },
            ],
            Key = '.',
            WhyNoUndo = "time never goes back",
        })
        {
            Act = context => Jump(context.Arguments.Duration(Span), context),
        },
        new(new ActionInfo(
            "time next",
            "skip to next event",
            "Advances simulated time to the next timer, such as the next state of a task.")
        {
            Role = ActionRole.Clock,
            Key = 'n',
            WhyNoUndo = "time never goes back",
        })
        {
            Refuse = context => WhyNoNextEvent(context.Simulator),
            Act = context =>
            {
                var next = context.Simulator.Timers.FindNextEvent()!.Value; // not refused
                return Jump(next - context.Simulator.Now, context);
            },
        },
        new(new ActionInfo(
            "time speed",
            "set speed of time…",
            "Sets the speed of simulated time; heartbeats stay in real time.")
        {
            Role = ActionRole.Clock,
            Parameters =
            [
                ClusterAction.Required(
                    Factor, ParameterType.Factor, "simulated seconds per second") with
                {
                    Range = "0.001..10000",
                    Preset = "10",
                },
            ],
            Undo = UndoKind.Exact,
            Key = '>',
            Keywords = "fast, slow, clock",
        })
        {
            Act = ChangeSpeed,
        },
    ];

    /// <summary>Asks the program that hosts the mock for a fresh cluster.</summary>
    public static ActionOutcome ReplaceCluster(Effect request, ActionContext context) =>
        context.Simulator.AskHost(request) ?? ActionOutcome.Done with
        {
            Facts = new ActionFacts { NeedsSupervisor = true, ReplacesCluster = true },
        };

    private static ActionOutcome FailOver(ActionContext context)
    {
        var given = context.Arguments;
        var gap = given.Words(Gap);
        var back = given.Required(AgentsBack);
        var lastReturn = given.OptionalDistribution(AgentsBack)?.Sample(LastAgentQuantile);
        var ruleDuration = given.Duration(Gap) + FailoverMargin + lastReturn.GetValueOrDefault();
        var group = context.Simulator.Masters.Group;
        var next = given.Text(To);
        string[] candidates = [.. group.Candidates.Select(master => $"{master.Number}")];
        if (next is not null && !candidates.Contains(next))
        {
            var allowed = candidates.Length == 0 ? "none" : string.Join(", ", candidates);
            var reason = $": master {next} is no follower; followers: {allowed}";
            return ActionRefusal.Invalid(ActionSentence.OfField(To, reason));
        }

        var parameters = $"gap={gap} agents_back={ActionLexer.Quote(back)}";
        if (group.All.Count > 1)
        {
            const string AnyFollower = "0";
            parameters += $" down={given.Words(Down)} to={next ?? AnyFollower}";
            ruleDuration = Durations.Max(ruleDuration, given.Duration(Down));
        }

        var line = string.Create(
            CultureInfo.InvariantCulture,
            $"fault add master.failover --for {ruleDuration.TotalSeconds:0.###}s {parameters}");
        var outcome = context.Simulator.Actions.Run(line, context);
        context.Details.NextLeader = next ?? candidates.FirstOrDefault();

        // The remarks of the fault name its parameters, and the action has none of them.
        context.Details.Remarks.Clear();
        return outcome;
    }

    private static ActionOutcome Pause(Simulator simulator)
    {
        simulator.SetClock(simulator.Clock with { IsPaused = true });
        return ActionOutcome.Done with
        {
            UndoAction = "time resume",
            Begun = [new PausedClock(IsStop: false)],
        };
    }

    private static ActionOutcome StartRecord(ActionContext context)
    {
        // The file name may come over the network, so it must not lead to another directory.
        var name = context.Arguments.Required(FileName);
        if (name is "" or "." or ".." || name.AsSpan().ContainsAny("/\\:\0"))
        {
            return ActionRefusal.Bad(
                $"file: \"{name}\" is not allowed; allowed: a name without a directory");
        }

        var simulator = context.Simulator;
        if (simulator.RecordJournal(name) is { } refusal)
        {
            return refusal;
        }

        return ActionOutcome.Done with
        {
            UndoAction = "record stop",
            IsInEffect = Records,
            Lasts = Records,
        };

        bool Records() => simulator.JournalRecord == name;
    }

    private static ActionOutcome StopRecord(ActionContext context)
    {
        var refusal = context.Simulator.RecordJournal(file: null);
        return refusal ?? ActionOutcome.Done;
    }

    private static ActionOutcome Resume(ActionContext context)
    {
        var breakpoints = context.Simulator.Breakpoints;
        var undoLine = breakpoints.IsStopped ? BreakActions.StopTime : "time pause";
        var wasAtBreakpoint = breakpoints.Current is not null;
        breakpoints.GoOn();
        BreakActions.NoteGoingOn(context);
        return ActionOutcome.Done with
        {
            UndoAction = wasAtBreakpoint ? null : undoLine,
        };
    }

    private static string? WhyNoNextEvent(Simulator simulator)
    {
        if (simulator.Timers.FindNextEvent() is not { } next)
        {
            return "nothing is due: a framework has to do something first";
        }

        // Do not step to a timer more than a day away: long-running tasks end in a year, and
        // simulating that would block the cluster.
        var isTooFar = next - simulator.Now > TimeSpan.FromDays(1);
        return isTooFar ? "nothing is due within a day; time step goes further" : null;
    }

    private static ActionOutcome Jump(TimeSpan span, ActionContext context)
    {
        context.Simulator.Emit(new Effect.SkipTime(span));
        return ActionOutcome.Done with
        {
            Facts = new ActionFacts { TimeJump = span },
        };
    }

    private static ActionOutcome ChangeSpeed(ActionContext context)
    {
        var clock = context.Simulator.Clock;
        var speed = context.Arguments.Number(Factor);
        context.Simulator.SetClock(clock with { Speed = speed });
        var isNewAndUnusual = speed is not 1 && !speed.Equals(clock.Speed);
        return ActionOutcome.Done with
        {
            UndoAction = $"time speed {Text(clock.Speed)}",
            IsInEffect = HasSpeed,
            Begun = isNewAndUnusual ? [new ClockSpeed(speed, clock.Speed)] : [],
        };

        bool HasSpeed() => context.Simulator.Clock.Speed.Equals(speed);
    }

    private static string Text(double speed) => speed.ToString(CultureInfo.InvariantCulture);
}
