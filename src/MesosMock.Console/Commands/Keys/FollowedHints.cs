namespace MesosMock.Console.Commands;

/// <summary>What a hint of the panel asks the user to look at.</summary>
internal enum HintTopic
{
    Output,
    Stories,
    Checks,
}

/// <summary>The hints that the user has followed by looking at something. That changes nothing in
/// the cluster, so the hint would stay. It returns when there is something new to see.</summary>
internal sealed class FollowedHints(ConsoleContext context)
{
    private readonly Dictionary<HintTopic, Occasion> _followed = [];

    private Occasion Present => new(
        context.View?.StoriesByLastAction is [.., var story] ? story.LastAction : null,
        context.View?.Scheduler?.State,
        context.Checks.Runs.Count(run => run.IsOver));

    public void Add(HintTopic topic) => _followed[topic] = Present;

    public bool Has(HintTopic topic) => _followed.GetValueOrDefault(topic) == Present;

    /// <param name="Action">The number of the newest action with a story; null for none.</param>
    /// <param name="Process">The state of the framework's process; null without one.</param>
    /// <param name="EndedRuns">How many checks, replays and tests are over.</param>
    private sealed record Occasion(long? Action, SchedulerState? Process, int EndedRuns);
}
