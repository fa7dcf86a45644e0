namespace MesosMock.Console.Data;

/// <summary>Merges the stories of a check's actions. The result has no outcome and reports no
/// recovery, since only the check's verdict judges that.</summary>
internal static class CheckStory
{
    /// <returns>One story, named after the failure and timed from the first action; null if no
    /// action of the check has a story.</returns>
    public static ActionStory? Of(CheckRun run, IReadOnlyList<ActionStory> stories)
    {
        if (FindFailure(run, stories) is not { } failure)
        {
            return null;
        }

        ActionStory[] own = [.. stories.Where(story => run.Owns(story.Sequence))];
        var start = own[0].Time;
        var actions = own.Select(story => new StoryStep(
            story.Time - start, StoryStepKind.Cluster, story.Title, IsCaused: true));

        // Remove duplicate steps, since the overlapping stories of one check contain the same ones.
        var steps = own.SelectMany(story => StepsOf(story, start))
            .GroupBy(step => (step.After, step.Text))
            .Select(PreferCaused);

        // A replay may reach its story's failure by other actions, as when the task runs on another
        // agent now. It then has the heading of that story, and its own actions as steps.
        var named = run.Entry.IsReplay ? own[0] : failure;
        var heading = StorySteps.Keep(run.Entry.Description);
        var differs = run.Entry.IsReplay && (own.Length > 1 || named.Title != heading);
        var all = own.Length > 1 || differs ? actions.Concat(steps) : steps;
        return new(named.Sequence, start, named.Line, named.Effect)
        {
            Title = differs ? $"replay of {heading}" : named.Title,
            Steps = [.. all.OrderBy(step => step.After)],
        };
    }

    /// <summary>The story of the failure that a check injected, else the check's first story; null
    /// for none.</summary>
    public static ActionStory? FindFailure(CheckRun run, IReadOnlyList<ActionStory> stories)
    {
        var own = stories.Where(story => run.Owns(story.Sequence)).ToList();
        return own.Find(story => story.Sequence == run.Story) ?? own.FirstOrDefault();
    }

    private static IEnumerable<StoryStep> StepsOf(ActionStory story, Instant start) => story.Steps
        .Where(step => step.Kind != StoryStepKind.Recovered)
        .Select(step => step with { After = story.Time - start + step.After });

    private static StoryStep PreferCaused(IEnumerable<StoryStep> duplicates) =>
        duplicates.FirstOrDefault(step => step.IsCaused) ?? duplicates.First();
}
