using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The key of the form with the mock's expectation, and the hints that offer it.</summary>
internal static class ExpectationKeys
{
    public const string Name = "expect";

    // A problem that has lasted this long is hardly the framework's usual delay.
    private static readonly TimeSpan LongProblem = TimeSpan.FromSeconds(10);

    public static KeyBinding Create() =>
        new(Name, "V", "shows what the mock expects, and changes it", ExpectationForm.Open);

    /// <summary>Whether a framework's line offers to turn the time limits off.</summary>
    public static bool OffersLimitsOff(ConsoleContext context) =>
        !context.IsReadOnly && context.View is { } view
        && view.Health.Any(health => health.MayTurnLimitsOff);

    /// <summary>Turns the time limits off, or on again with their earlier value.</summary>
    public static void SwitchLimits(ConsoleContext context)
    {
        if (context.View?.Options is not { Design.HasNoTimeLimit: true } options)
        {
            var key = context.KeyOf(GlobalKeys.Suggested, context.Everywhere);
            context.Remark = $"the time limits are off; {key} turns them on again";
            context.Act(HealthText.LimitsOffLine);
            return;
        }

        var timeout = options.Changes.EarlierTimeout is { } earlier
            ? FrameworkDesign.FormatTimeout(earlier)
            : FrameworkDesign.Unstated;
        context.Remark = "the time limits are on again";
        context.Act($"{SetExpectation.Name} {FrameworkDesign.TimeoutKey}={timeout}");
    }

    /// <summary>The hint for a user who would otherwise wait in vain; null for none.</summary>
    public static ToneText? SuggestUrgently(ConsoleContext context)
    {
        if (context.IsReadOnly || context.View is not { Tested.Framework: not null } view)
        {
            return null;
        }

        // A check has its own limits.
        var followsLimit = context.Checks.Playing is null or { Entry.IsReplay: true };
        if (followsLimit && HasLastingProblem(context))
        {
            var text = view.Options.Design.HasNoTimeLimit
                ? "to set a time limit"
                : "to shorten the time limit";
            return SchedulerKeys.HintBeforeVerdict(context, (Name, text));
        }

        var newest = view.StoriesByLastAction is [.., var story] ? story : null;
        var lacksRunTime = view.FindExpectation() is { LacksRunTime: true }
            && newest?.Outcome is not (StoryOutcome.Failed or StoryOutcome.Disturbed);
        var keys = $"{context.KeyOf(Name, context.Everywhere)} Tab";
        return lacksRunTime && context.Checks.Current is null
            ? KeyHints.Instruct((keys, "to let the tasks finish; now they run for ever"))
            : null;
    }

    /// <summary>Whether the newest story, or that of a replay, only waits for its time limit,
    /// or for ever without one.</summary>
    private static bool HasLastingProblem(ConsoleContext context) =>
        context.View is { StoriesByLastAction: [.., var story] } view
        && story is { IsDisturbed: true, OpenProblem: { } problem }
        && problem.Length >= LongProblem * view.Clock.Speed
        && (story.TimeLeft > LongProblem
            || (view.Options.Design.HasNoTimeLimit && story.Verdict == Verdict.Open));
}
