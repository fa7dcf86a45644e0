namespace MesosMock.Simulation.Actions;

/// <summary>Actions on the process of the framework. The program that hosts the mock carries them
/// out, or refuses them.</summary>
internal static class SchedulerActions
{
    public const string Noun = "scheduler";
    public const string Restart = "scheduler restart";
    public const string Kill = "scheduler kill";
    public const string Pause = "scheduler pause";
    public const string Resume = "scheduler resume";
    public const string Replay = "scheduler replay";

    public const string NoProcess =
        "the mock does not run the framework; start it as in: mesosmock -- ./my-framework {url}";

    public const string NoReplay = "only a mock that the command mesosmock runs can replay a story";

    private const string Story = "seq";
    private const string Signal = "signal";

    public static readonly PlainAction[] All =
    [
        new(new ActionInfo(
            Restart,
            "restart framework",
            "Kills the framework's process, and starts its command again.")
        {
            Role = ActionRole.Failure,
            Parameters =
            [
                new(Signal, ParameterType.Word, "kill (the default), or term with 10 s to exit")
                {
                    Range = "kill|term",
                },
            ],
            Key = 'r',
            Keywords = "scheduler crash, scheduler failover, redeploy, SIGTERM",
            Needs = RunFeature.FrameworkProcess,
        })
        {
            Act = context => Change(RestartOf(context.Line), undo: null, context),
        },
        new(new ActionInfo(
            Kill, "kill framework", "Kills the framework's process and its children.")
        {
            Role = ActionRole.Failure,
            Undo = UndoKind.Healing,
            Key = 'k',
            Keywords = "scheduler down, scheduler outage, SIGKILL",
            Needs = RunFeature.FrameworkProcess,
        })
        {
            Act = context => Change(SchedulerChange.Kill, Restart, context),
        },
        new(new ActionInfo(Pause, "pause framework", "Sends SIGSTOP to the framework's process.")
        {
            Role = ActionRole.Failure,
            Undo = UndoKind.Healing,
            Key = 'p',
            Keywords = "GC pause, stop the world, freeze, hang, SIGSTOP",
            Needs = RunFeature.FrameworkProcess,
        })
        {
            Act = context => Change(SchedulerChange.Pause, Resume, context),
        },
        new(new ActionInfo(Resume, "resume framework", "Sends SIGCONT to the framework's process.")
        {
            Role = ActionRole.Repair,
            Danger = Danger.None,
            Key = 'c',
            Needs = RunFeature.FrameworkProcess,
        })
        {
            Act = context => Change(SchedulerChange.Resume, undo: null, context),
        },
        new(new ActionInfo(
            Replay,
            "replay story",
            "Starts a fresh cluster, starts the framework or waits for it, and plays the story "
            + "that failed last, or else all actions.")
        {
            Role = ActionRole.FreshCluster,
            Parameters =
            [
                new(Story, ParameterType.Integer, "the number of another story")
                {
                    IsPositional = true,
                },
            ],
            Danger = Danger.Lasting,
            Key = '.',
        })
        {
            Act = ReplayStory,
        },
    ];

    /// <summary>The kind of restart that a line of <see cref="Restart"/> asks for.</summary>
    public static SchedulerChange RestartOf(ParsedAction line) =>
        string.Equals(line.Arguments.Text(Signal), "term", StringComparison.OrdinalIgnoreCase)
            ? SchedulerChange.GentleRestart
            : SchedulerChange.Restart;

    private static ActionOutcome Change(
        SchedulerChange change, string? undo, ActionContext context)
    {
        if (context.Simulator.AskHost(new Effect.ChangeScheduler(change)) is { } refusal)
        {
            return refusal;
        }

        return ActionOutcome.Done with
        {
            UndoAction = undo,
            Facts = new ActionFacts { NeedsSupervisor = true },
        };
    }

    private static ActionOutcome ReplayStory(ActionContext context)
    {
        var story = context.Arguments.OptionalInteger(Story);
        return ClusterActions.ReplaceCluster(new Effect.ReplayStory(story), context);
    }
}

internal enum SchedulerChange
{
    Restart,
    Kill,
    Pause,
    Resume,

    /// <summary>A restart by SIGTERM, with SIGKILL after the grace period.</summary>
    GentleRestart,
}
