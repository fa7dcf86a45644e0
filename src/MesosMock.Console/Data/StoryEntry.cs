namespace MesosMock.Console.Data;

/// <summary>One thing that gets a verdict: a story, or a check or a replay with all its stories.
/// </summary>
/// <param name="Story">The story; for a check, that of its failure, and null before that.</param>
/// <param name="Run">The check or the replay; null for a story of its own.</param>
internal sealed record StoryEntry(ActionStory? Story, CheckRun? Run)
{
    /// <summary>Stays the same in each snapshot. A check without a story has the negative of its
    /// number, and the cluster's start.</summary>
    public StoryId Id { get; private init; } = Story?.Id ?? new(Sequence: 0, Time: default);

    /// <summary>For a check, its stories as one.</summary>
    public ActionStory? Told { get; private init; } = Story;

    /// <summary>The story; for a check, each of its stories.</summary>
    public IReadOnlyList<ActionStory> Parts { get; private init; } = Story is null ? [] : [Story];

    /// <summary>Orders the entries, the most recent last.</summary>
    public long Rank => Run?.LastEntry ?? Story?.Rank ?? 0;

    public CheckState State => Run?.State ?? StoryText.StateOf(Story!); // one of them is there

    public VerdictLine Verdict =>
        Run is null ? StoryText.VerdictOf(Story!) : CheckText.VerdictOf(Run); // as above

    public string Title => Run switch
    {
        null => Story!.Title, // as above
        { Entry.IsReplay: true } => $"replay of {StorySteps.Keep(Run.Entry.Description)}",
        _ => CheckText.NameOf(Run.Entry),
    };

    /// <summary>The title after a verdict. Beside "pending", a failure would seem to go on.
    /// </summary>
    public string TitleAfterVerdict => Story is { Repair: not null } && State == CheckState.Playing
        ? $"ended: {Title}"
        : Title;

    /// <summary>The entries of a cluster, the oldest first.</summary>
    public static StoryEntry[] ListAll(ObservedView view, IReadOnlyList<CheckRun> runs)
    {
        var own = view.StoriesByLastAction
            .Where(story => !runs.Any(run => run.Owns(story.Sequence)))
            .Select(story => new StoryEntry(story, Run: null));
        var ofChecks = runs.Select(EntryOf);
        return [.. own.Concat(ofChecks).OrderBy(entry => entry.Rank)];

        StoryEntry EntryOf(CheckRun run) => CheckStory.FindFailure(run, view.Stories) is { } story
            ? new(story, run) { Parts = [.. view.Stories.Where(one => run.Owns(one.Sequence))] }
            : new(Story: null, run) { Id = new(-run.Number, view.StartedAt) };
    }

    /// <summary>The same with the steps of all its stories, which takes long to work out.</summary>
    public StoryEntry WithSteps(ObservedView view) =>
        Run is not null && CheckStory.Of(Run, view.Stories) is { } all
            ? this with { Told = all }
            : this;
}
