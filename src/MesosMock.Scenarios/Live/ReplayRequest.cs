namespace MesosMock.Scenarios.Live;

/// <summary>Prepares a replay as a scenario, for which <c>mesosmock -- COMMAND</c> replaces its
/// cluster by a fresh one.</summary>
internal sealed class ReplayRequest : IReplayHost
{
    private readonly TaskCompletionSource<PlayedScenario> _replay =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource<string?> _freshCluster =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when a scenario is to be played on a fresh cluster.</summary>
    public Task<PlayedScenario> Asked => _replay.Task;

    public Task<string?>? FreshCluster => Asked.IsCompleted ? _freshCluster.Task : null;

    /// <param name="problem">Why the fresh cluster has not started; null if it runs.</param>
    public void Answer(string? problem) => _freshCluster.TrySetResult(problem);

    public string? Replay(ClusterView view, IClusterJournal journal, long? story)
    {
        var source = new ScenarioSource(Path: "", view, journal, Marked: new HashSet<long>())
        {
            Story = story ?? StoryChoice.FindFailed(view)?.Sequence,
        };
        var (scenario, problem) = ScenarioWriter.Write(source);
        var chosen = view.Stories.FirstOrDefault(known => known.Sequence == source.Story);
        if (chosen?.NeedsMessageChange ?? scenario is { LacksMessageChange: true })
        {
            return "an edit or a drop of one message cannot be played again; "
                + "use an action such as tasks drop";
        }

        if (scenario is not null)
        {
            var played = view.Scheduler?.Played;
            var isOfPlayed = source.Story is { } number && played?.HasMade(number) is true;
            var earlier = isOfPlayed ? played : null;
            var title = source.Story is null ? FindHeading(view) : null;
            return Replay(new(title ?? scenario.What, scenario.Body)
            {
                IsAboutWeakness = scenario.IsAboutWeakness,
                LacksMessageChange = earlier?.LacksMessageChange ?? scenario.LacksMessageChange,
                Repeats = FindRepeated(chosen, earlier, view),
            });
        }

        var isUntouched = source.Story is null
            && view.Stories.All(known => known.Source == StorySource.Configuration);
        return isUntouched ? Replay(WriteStartOnly(view)) : problem;
    }

    /// <returns>Why the scenario cannot be played; null if a fresh cluster is about to start.
    /// </returns>
    public string? Replay(PlayedScenario played)
    {
        if (LiveReplay.Read(played).Problems is [var problem, ..])
        {
            return problem;
        }

        return _replay.TrySetResult(played) ? null : "a fresh cluster is starting already";
    }

    /// <summary>The heading of a replay of all actions: that of the first story, and the number of
    /// the others. Null without the story of an action.</summary>
    private static string? FindHeading(ClusterView view)
    {
        var stories = view.Stories.Where(story => story.Source != StorySource.Configuration);
        return stories.ToList() switch
        {
            [] => null,
            [var only] => only.Title,
            [var first, .. var rest] => $"{first.Title} and {Counts.Of(rest.Count, "more action")}",
        };
    }

    /// <param name="chosen">The story to play again; null for all.</param>
    /// <param name="earlier">The scenario that has made the story; null for none.</param>
    /// <param name="view">The cluster.</param>
    private static StoryId[] FindRepeated(
        ActionStory? chosen, PlayedScenario? earlier, ClusterView view)
    {
        if (earlier is not null)
        {
            var made = view.Stories.Where(story => earlier.HasMade(story.Sequence));
            var all = earlier.Repeats.Concat(made.Select(story => story.Id));
            return [.. all.TakeLast(KeptStories.StoriesMax)];
        }

        var stories = chosen is null ? view.Stories : StoryChoice.WithOverlapping(chosen, view);
        return [.. stories.Select(story => story.Id)];
    }

    /// <summary>Writes a scenario that tests only the framework's start, since it may die before
    /// any fault is injected.</summary>
    private static PlayedScenario WriteStartOnly(ClusterView view)
    {
        var start = new StartState(new(Actions: new HashSet<long>(), Stories: []), view);
        var design = start.Expectation.ToDesign();
        string[] steps =
        [
            """{ never = "lint(error)" },""",
            .. ScenarioSteps.WorkStepOf(view),
            """{ expect = "steady", within = "60s" },""",
        ];
        string[] lines =
        [
            "step = [",
            .. steps.Select(step => $"  {step}"),
            "]",
            .. ClusterTables.LinesOf(view, view.Options with { Design = design }),
        ];
        return new("the framework's start", string.Join('\n', lines) + "\n");
    }
}
