namespace MesosMock.Console.Commands;

/// <summary>Handlers for the keys that set breakpoints, stop the cluster, step and
/// continue.</summary>
internal static class BreakKeys
{
    public const string Name = "break";
    public const string PauseHelp = "stops time and the framework's time limits, or goes on";
    public const string StepHelp = "delivers the waiting message, or advances time by a second";

    /// <summary>Sets or removes a breakpoint at a task's updates and KILLs.</summary>
    public static void At(TaskView task, ConsoleContext context)
    {
        if (FindStopped(context) is not null)
        {
            Open(context);
            return;
        }

        var id = SelectorWriter.Quote(task.Id.Value);
        var expression = $"event(UPDATE, task={id}) or call(KILL, task={id})";
        if (task.State.IsTerminal() && FindBreakpoint(expression, context) is null)
        {
            context.Notify("this task has ended; break at a running task", Tone.Lost);
            return;
        }

        Toggle(expression, context);
    }

    /// <summary>Sets or removes a breakpoint at calls or events with this one's type and task
    /// state.</summary>
    public static void At(TrafficRecord record, ConsoleContext context)
    {
        if (FindWaiting(context) is not null)
        {
            Open(context);
            return;
        }

        if (record.Message is not (TrafficMessage.OfScheduler or TrafficMessage.ToScheduler))
        {
            context.Notify("only a framework's valid calls and events can be stopped", Tone.Lost);
            return;
        }

        var entry = record.Message.Describe();
        var arguments = entry.Type;
        if (entry.State is { } state)
        {
            arguments += $", state={state}";
        }

        if (context.View?.Frameworks.Count > 1 && record.Framework is { } framework)
        {
            arguments += $", framework={SelectorWriter.Quote(framework)}";
        }

        Toggle(record.IsCall ? $"call({arguments})" : $"event({arguments})", context);
    }

    /// <summary>Opens the message that waits at a breakpoint, or else asks for a breakpoint
    /// expression.</summary>
    public static void Open(ConsoleContext context)
    {
        if (FindWaiting(context) is { } waiting)
        {
            var page = new HeldMessagePage(context);
            page.Show(waiting);
            context.Open(page);
            return;
        }

        var field = new FormField(
            "stop when", "call(KILL, name=web*), count(task(*)) > 5", "event(UPDATE)");
        context.Open(new Form("set a breakpoint", [field], texts => Set(texts[0], context)));
    }

    public static void PauseOrGoOn(ConsoleContext context) =>
        context.Act(IsPaused(context) ? "time resume" : StopLineOf(context));

    public static void Step(ConsoleContext context)
    {
        if (FindStopped(context) is not null)
        {
            context.Act(BreakActions.Step);
            return;
        }

        if (!IsPaused(context))
        {
            context.Act(StopLineOf(context));
        }

        context.Act("time step 1s");
    }

    /// <summary>After a snapshot, opens the held-message dialog if a breakpoint was hit, and keeps
    /// it up to date.</summary>
    public static void Follow(ConsoleContext context)
    {
        var waiting = FindWaiting(context);
        var breaks = context.View?.Breaks;
        if (context.Dialogs.OfType<HeldMessagePage>().FirstOrDefault() is { } page)
        {
            page.Show(waiting);
            context.LastShownMessage = waiting?.Number;
            if (waiting is null && breaks?.Current is null && context.Dialog == page)
            {
                context.Close(page);
            }

            return;
        }

        // The breakpoint dialog must not steal the focus while the user is typing or choosing.
        var isBusy =
            context.IsFiltering || context.Dialog is not (null or Page { IsSearching: false });
        var isNewHit =
            breaks is { IsAtMessage: true } && waiting?.Number != context.LastShownMessage;
        if (isNewHit && !isBusy)
        {
            context.LastShownMessage = waiting?.Number;
            Open(context);
        }
    }

    /// <summary>The next message that waits at a breakpoint; null for none.</summary>
    public static HeldMessageView? FindStopped(ConsoleContext context) =>
        context.View?.HeldMessages.FirstOrDefault(held => held.IsAtBreakpoint);

    private static HeldMessageView? FindWaiting(ConsoleContext context)
    {
        if (context.View is not { HeldMessages: { Count: > 0 } held })
        {
            return null;
        }

        return FindStopped(context) ?? held[0];
    }

    private static BreakpointView? FindBreakpoint(string expression, ConsoleContext context) =>
        context.View?.Breaks.Breakpoints.FirstOrDefault(set => set.Expression == expression);

    private static void Toggle(string expression, ConsoleContext context)
    {
        if (FindBreakpoint(expression, context) is { } existing)
        {
            context.Act(existing.ClearLine);
            return;
        }

        Set(expression, context);
    }

    private static void Set(string expression, ConsoleContext context) =>
        context.Act($"{BreakActions.Noun} {ActionLexer.Quote(expression)}");

    private static bool IsPaused(ConsoleContext context) =>
        context.View is { Clock.IsPaused: true };

    /// <summary>The action line that stops the cluster. A mock without breakpoint support can only
    /// pause its clock.</summary>
    private static string StopLineOf(ConsoleContext context) =>
        context.View is { Breaks: null } ? "time pause" : BreakActions.StopTime;
}
