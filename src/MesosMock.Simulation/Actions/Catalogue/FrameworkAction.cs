namespace MesosMock.Simulation.Actions;

internal sealed class FrameworkAction(ActionInfo info)
    : TargetedAction<Framework>(
        info with { Targets = TargetKind.Framework }, framework => framework.Id.Value, NameOf)
{
    private const string For = "for";
    private const string Text = "text";

    // A failover timeout longer than this counts as infinite.
    private const double LongestTimeoutSeconds = 1e9;

    public static readonly FrameworkAction[] All =
    [
        new(new ActionInfo(
            "frameworks disconnect",
            "disconnect framework (FIN)",
            "Closes the event stream; the failover timeout starts.")
        {
            Role = ActionRole.Failure,
            Key = 'd',
            WhyNoUndo = "the stream is over",
            Keywords = "close connection, end of stream, EOF",
        })
        {
            Refuse = RefuseDisconnected,
            Forecast = ForecastDisconnect,
            Act = (framework, context) => context.Simulator.Frameworks.CloseStream(framework),
        },
        new(new ActionInfo(
            "frameworks reset",
            "reset connection (RST)",
            "Resets the event stream's connection; the failover timeout starts.")
        {
            Role = ActionRole.Failure,
            Key = 'r',
            WhyNoUndo = "the stream is over",
            Keywords = "connection reset, network drop, broken pipe, ECONNRESET",
        })
        {
            Refuse = RefuseDisconnected,
            Forecast = ForecastDisconnect,
            Act = (framework, context) =>
                context.Simulator.Frameworks.Cut(framework, StreamCut.Rst),
        },
        new(new ActionInfo(
            "frameworks no-offers",
            "withhold framework's offers…",
            "Stops making offers to the framework; outstanding offers stay.")
        {
            Role = ActionRole.Failure,
            WithholdsOffers = true,
            Parameters = [new(For, ParameterType.Duration, "time until offers resume")],
            Undo = UndoKind.Exact,
            Key = 'o',
            Keywords = "offer starvation, drought",
        })
        {
            Refuse = (framework, _) => framework.IsStarved ? RefuseStarved(framework) : null,
            Forecast = (frameworks, _) =>
                $"offers {Names(frameworks)} nothing new; outstanding offers stay",
            Act = (framework, context) =>
            {
                var end = new StarvationEnd(framework);
                framework.OfferPause = end;
                if (context.Arguments.OptionalDuration(For) is { } span)
                {
                    context.Simulator.Timers.Set(end, context.Simulator.Now + span);
                }
            },
            Begins = (framework, _) => new StarvedFramework(framework, framework.OfferPause),
        },
        new(new ActionInfo(
            "frameworks error",
            "send ERROR to framework…",
            "Sends an ERROR event and closes the stream, as a master does.")
        {
            Role = ActionRole.Failure,
            IsRare = true,
            Parameters = [Required(Text, ParameterType.Text, "the message") with { IsRest = true }],
            Danger = Danger.Final,
            Key = 'e',
            WhyNoUndo = "the stream is over",
            Keywords = "abort, fatal error",
            Example = "Framework has been removed",
        })
        {
            Refuse = RefuseDisconnected,
            Forecast = ForecastDisconnect,
            Act = (framework, context) =>
                context.Simulator.Frameworks.Fail(framework, context.Arguments.Required(Text)),
        },
        new(new ActionInfo(
            "frameworks expire",
            "expire failover timeout",
            "Disconnects the framework and ends its failover timeout at once. It is removed, its "
            + "tasks are killed, and its id becomes invalid.")
        {
            Role = ActionRole.Failure,
            IsRare = true,
            Danger = Danger.Final,
            Key = 'f',
            WhyNoUndo = "the id is refused from now on",
            Keywords = "session expiry, stale framework id",
        })
        {
            Forecast = ForecastRemoval,
            Prepare = CountTasks,
            Act = (framework, context) =>
            {
                context.Simulator.Frameworks.CloseStream(framework);
                context.Simulator.Frameworks.Remove(framework);
            },
        },
        new(new ActionInfo(
            "frameworks remove",
            "remove framework",
            "Acts like an operator's TEARDOWN: closes the stream and kills the tasks. The "
            + "framework id becomes invalid.")
        {
            Role = ActionRole.Failure,
            Danger = Danger.Final,
            Key = 'x',
            WhyNoUndo = "the id is refused from now on",
            Keywords = "teardown, unregister",
        })
        {
            Forecast = ForecastRemoval,
            Prepare = CountTasks,
            Act = (framework, context) => context.Simulator.Frameworks.Remove(framework),
        },
        new(new ActionInfo(
            "frameworks heal",
            "undo framework's failures",
            "Resumes offers to the framework, and ends the faults that affect no other framework.")
        {
            Role = ActionRole.Repair,
            Danger = Danger.None,
            Key = 'h',
        })
        {
            Refuse = (framework, context) =>
                framework.IsStarved || FaultsOf(context).Affects(FaultSubject.Of(framework))
                    ? null
                    : $"framework {NameOf(framework)} has no failure to undo",
            ActOnAll = (frameworks, context) =>
            {
                FaultsOf(context).Heal(frameworks.Select(FaultSubject.Of));
                context.Details.HasEndedOutage = frameworks.Any(framework => framework.IsStarved);
                foreach (var framework in frameworks)
                {
                    ResumeOffers(framework, context.Simulator);
                }
            },
        },
    ];

    /// <summary>Makes offers to the framework again from the next round on.</summary>
    public static void ResumeOffers(Framework framework, Simulator simulator)
    {
        if (framework.OfferPause is { } end)
        {
            simulator.Timers.Cancel(end);
            framework.OfferPause = null;
        }

        simulator.Allocator.Reconsider(framework);
    }

    protected override string SelectorNameOf(Framework target) =>
        SelectorMatcher.ShortIdOf(target);

    private static ActionSentence? RefuseDisconnected(Framework framework, ActionContext context) =>
        framework.IsConnected ? null : $"framework {NameOf(framework)} is not connected";

    private static ActionSentence RefuseStarved(Framework framework) => new ActionSentence(
        $"offers to framework {NameOf(framework)} are stopped already").OfActiveFailure();

    private static string ForecastDisconnect(
        IReadOnlyList<Framework> frameworks, ActionContext context)
    {
        var names = Names(frameworks);
        var seconds = frameworks[0].Info.FailoverTimeout;
        var isSameForAll = frameworks.All(framework => framework.Info.FailoverTimeout == seconds);
        if (!isSameForAll || seconds >= LongestTimeoutSeconds)
        {
            return $"disconnects {names}";
        }

        if (seconds <= 0)
        {
            return $"disconnects and removes {names}: {Killed(frameworks)}";
        }

        var timeout = SpanText.Exact(TimeSpan.FromSeconds(seconds));
        return $"disconnects {names}: {Killed(frameworks)} unless back in {timeout}";
    }

    private static string ForecastRemoval(
        IReadOnlyList<Framework> frameworks, ActionContext context) =>
        $"removes {Names(frameworks)} for good: {Killed(frameworks)}";

    private static string NameOf(Framework framework) => framework.Info.Name;

    private static string Names(IReadOnlyList<Framework> frameworks) =>
        Counts.Names(frameworks, NameOf, "framework");

    /// <summary>Counts the frameworks' tasks that an action kills, as text such as <c>4 tasks
    /// killed</c>.</summary>
    private static string Killed(IEnumerable<Framework> frameworks) =>
        $"{Counts.Of(frameworks.Sum(framework => framework.TaskCounts.Living), "task")} killed";

    /// <summary>The count includes terminal tasks with unacknowledged updates.</summary>
    private static void CountTasks(IReadOnlyList<Framework> frameworks, ActionContext context) =>
        context.Details.Tasks = frameworks.Sum(framework => framework.Tasks.Count);

    private static TargetFaults FaultsOf(ActionContext context) =>
        new(context, FaultTargetKind.Framework);

    private sealed class StarvationEnd(Framework framework) : Timer
    {
        public override void Fire(Simulator simulator) => ResumeOffers(framework, simulator);
    }
}
