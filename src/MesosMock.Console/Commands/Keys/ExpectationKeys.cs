namespace MesosMock.Console.Commands;

/// <summary>The key of the form with the mock's expectation, and the hints that offer it.</summary>
internal static class ExpectationKeys
{
    public const string Name = "expect";

    // A problem that has lasted this long is hardly the framework's usual delay.
    private static readonly TimeSpan LongProblem = TimeSpan.FromSeconds(10);

    public static KeyBinding Create() =>
        new(Name, "V", "", "shows what the mock expects, and changes it", ExpectationForm.Open);

    /// <summary>Whether the newest story, or that of a replay, only waits for its time limit.
    /// </summary>
    public static bool HasLastingProblem(ConsoleContext context) =>
        context.View is { StoriesByLastAction: [.., var story] } view
        && story is { Outcome: StoryOutcome.Disturbed, TimeLeft: { } left, Unmended: { } problem }
        && problem.Length >= LongProblem * view.Clock.Speed
        && left > LongProblem;

    /// <summary>The hint for a user who would otherwise wait in vain; null for none.</summary>
    public static ToneText? SuggestUrgently(ConsoleContext context)
    {
        if (!CanChange(context) || context.View is not { } view)
        {
            return null;
        }

        // A check has its own limits.
        var followsLimit = context.Checks.Playing is null or { Entry.IsReplay: true };
        if (followsLimit && HasLastingProblem(context))
        {
            var line = new TextLine()
                .Add(SchedulerKeys.Hint(context, (Name, "shortens the time limit")));
            return view.Scheduler is null
                ? line.Finish()
                : line.Add(SchedulerKeys.HintBeforeVerdict(context)).Finish();
        }

        var newest = view.StoriesByLastAction is [.., var story] ? story : null;
        var lacksRunTime = newest is { LacksRunTime: true }
            || (view.FindExpectation() is { LacksRunTime: true }
                && newest?.Outcome is not (StoryOutcome.Failed or StoryOutcome.Disturbed));
        return lacksRunTime && context.Checks.Current is null
            ? SchedulerKeys.Hint(context, (Name, "lets the tasks finish; now they run for ever"))
            : null;
    }

    /// <returns>Null once there has been a failure.</returns>
    public static ToneText? SuggestAtStart(ConsoleContext context) =>
        CanChange(context) && context.View?.Stories.Any(story => story.HasFailure) == false
            ? SchedulerKeys.Hint(
                context, (Name, "changes what the mock expects, and how long tasks run"))
            : null;

    private static bool CanChange(ConsoleContext context) =>
        !context.IsReadOnly && context.View?.Tested?.Framework is not null;
}
