namespace MesosMock.Simulation.Actions;

/// <summary>Actions that stop the cluster, as a debugger stops a program.</summary>
internal static class BreakActions
{
    public const string Noun = "break";
    public const string Step = "break step";
    public const string Clear = "break clear";
    public const string StopTime = "time stop";
    public const string ResumeTime = "time resume";
    public const string Expression = "expr";

    private const string Number = "n";

    public static readonly PlainAction[] All =
    [
        new(new ActionInfo(
            StopTime,
            "stop cluster",
            "Pauses simulated time and the time limits of the linter and of verdicts, so that you "
            + "can debug the framework. Heartbeats go on.")
        {
            Role = ActionRole.Clock,
            IsDebugging = true,
            Undo = UndoKind.Exact,
        })
        {
            Refuse = context => context.Simulator.Breakpoints.IsStopped
                ? new("time is stopped already") { Remedy = Remedy.ResumeTime }
                : null,
            Act = Stop,
        },
        new(new ActionInfo(
            Noun,
            "set breakpoint…",
            "Stops time whenever an expression of wait becomes true, and holds all messages until "
            + "time resume.")
        {
            Role = ActionRole.Breakpoint,
            IsDebugging = true,
            Parameters =
            [
                ClusterAction.Required(
                    Expression, ParameterType.Text, "such as call(KILL, name=web*)") with
                {
                    IsRest = true,
                    HasOwnQuotes = true,
                },
            ],
            Danger = Danger.None,
            Undo = UndoKind.Exact,
            Keywords = "debug, hold, intercept, edit, change, inject",
        })
        {
            Act = Add,
        },
        new(new ActionInfo(
            Step,
            "deliver one message",
            "Delivers the next message that waits at a breakpoint. Time stays stopped.")
        {
            Role = ActionRole.Breakpoint,
            IsDebugging = true,
            Danger = Danger.None,
            WhyNoUndo = "the message has arrived",
        })
        {
            Refuse = context => context.Simulator.Messages.NextStopped is null
                ? "no message waits at a breakpoint"
                : null,
            Act = DeliverNext,
        },
        new(new ActionInfo(
            Clear,
            "remove breakpoints",
            "Removes a breakpoint, or all. If time is stopped at it, time goes on.")
        {
            Role = ActionRole.Breakpoint,
            IsDebugging = true,
            Parameters =
            [
                new(Number, ParameterType.Integer, "the breakpoint's number")
                {
                    IsPositional = true,
                },
            ],
            Danger = Danger.None,
        })
        {
            Refuse = RefuseMissing,
            Act = context => Remove(context.Arguments.OptionalInteger(Number), context),
        },
    ];

    /// <summary>Notes the outcome of an attempt to resume a stopped cluster.</summary>
    public static void NoteGoingOn(ActionContext context)
    {
        context.Details.GoesOn = true;
        context.Details.NextStop = context.Simulator.Messages.NextStopped?.View;
    }

    /// <summary>Removes the breakpoint with a number, or all for null.</summary>
    public static ActionOutcome Remove(int? number, ActionContext context)
    {
        var breakpoints = context.Simulator.Breakpoints;
        var stoodAt = breakpoints.Current;
        context.Details.Name = breakpoints.All.FirstOrDefault(one => one.Number == number)?.Title
            ?? "";
        context.Details.Count = breakpoints.Remove(number);
        if (breakpoints.Current != stoodAt)
        {
            NoteGoingOn(context);
        }

        return ActionOutcome.Done;
    }

    private static ActionOutcome Stop(ActionContext context)
    {
        context.Simulator.Breakpoints.Stop();
        return ActionOutcome.Done with
        {
            UndoAction = ResumeTime,
            Begun = [new PausedClock(IsStop: true)],
        };
    }

    private static ActionOutcome Add(ActionContext context)
    {
        var breakpoints = context.Simulator.Breakpoints;
        if (breakpoints.Add(context.Arguments.Required(Expression)) is { } refusal)
        {
            return refusal;
        }

        var added = breakpoints.All[^1];
        context.Details.Name = added.Title;
        if (added.IsMet)
        {
            context.Remark("that holds now, so it stops when it becomes true again");
        }

        return ActionOutcome.Done with
        {
            UndoAction = added.View.ClearLine,
            Warning = added.FindWarning(),
            Begun = [new ActiveBreakpoint(added)],
        };
    }

    private static ActionOutcome DeliverNext(ActionContext context)
    {
        var next = context.Simulator.Messages.NextStopped!; // not refused
        var reply = context.Simulator.Messages.Send(next);
        return MessageActions.Sent(next, reply, context);
    }

    private static ActionSentence? RefuseMissing(ActionContext context)
    {
        var all = context.Simulator.Breakpoints.All;
        if (context.Arguments.OptionalInteger(Number) is not { } number)
        {
            return all.Count == 0 ? "no breakpoint is set" : null;
        }

        var isSet = all.Any(breakpoint => breakpoint.Number == number);
        return isSet ? null : $"there is no breakpoint {number}";
    }
}
