namespace MesosMock.Scenarios.Live;

/// <summary>Passes the one request for a fresh cluster from a mock to the program that hosts it. A
/// reset asks for nothing more; a replay brings the export of its story, to be played there.
/// </summary>
internal sealed class FreshClusterRequest : IClusterHost
{
    private readonly TaskCompletionSource<PlayedScenario?> _asked =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource<string?> _freshCluster =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes with the scenario to play on the fresh cluster; with null for a reset.
    /// </summary>
    public Task<PlayedScenario?> Asked => _asked.Task;

    public Task<string?>? FreshCluster => Asked.IsCompleted ? _freshCluster.Task : null;

    /// <summary>Whether the fresh cluster is to lack what the user has set.</summary>
    public bool ReturnsToConfiguration { get; private set; }

    /// <param name="problem">Why the fresh cluster has not started; null if it runs.</param>
    public void Answer(string? problem) => _freshCluster.TrySetResult(problem);

    /// <summary>Two resets at once share one fresh cluster.</summary>
    public string? Reset(bool keeps)
    {
        if (!keeps && !Asked.IsCompleted)
        {
            ReturnsToConfiguration = true;
        }

        _asked.TrySetResult(null);
        return Asked.Result is null ? null : IClusterHost.IsStarting;
    }

    public string? Replay(ObservedView view, long? story)
    {
        var source = new ScenarioSource(Path: "", view, Marked: new HashSet<long>())
        {
            Story = story ?? StoryChoice.FindToReplay(view)?.Sequence,
        };
        var (scenario, problem) = ScenarioWriter.Write(source);
        var chosen = view.Stories.FirstOrDefault(known => known.Sequence == source.Story);
        if (chosen?.NeedsMessageChange ?? scenario is { LacksMessageChange: true })
        {
            return "an edit or a loss of one message cannot be replayed; "
                + "use an action such as tasks drop";
        }

        if (scenario is not null)
        {
            var played = view.Played;
            var isOfPlayed = source.Story is { } number && played?.HasMade(number) is true;
            var earlier = isOfPlayed ? played : null;
            var title = source.Story is null ? FindHeading(view) : null;
            var next = new PlayedScenario(title ?? scenario.What, scenario.Body)
            {
                IsAboutWeakness = scenario.IsAboutWeakness,
                LacksMessageChange = earlier?.LacksMessageChange ?? scenario.LacksMessageChange,
                Repeats = FindRepeated(chosen, earlier, view),
                Duration = scenario.Duration,
                Framework = scenario.Framework,
            };
            return Replay(next);
        }

        var isUntouched = source.Story is null && TestedChoice.Of(view, story: null).Refusal is null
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

        return _asked.TrySetResult(played) ? null : IClusterHost.IsStarting;
    }

    /// <summary>The heading of a replay of all actions: that of the first story, and the number of
    /// the others. Null without the story of an action.</summary>
    private static string? FindHeading(ObservedView view)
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
        ActionStory? chosen, PlayedScenario? earlier, ObservedView view)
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
    private static PlayedScenario WriteStartOnly(ObservedView view)
    {
        var start = new StartState(ExportScope.Of(marked: new HashSet<long>(), view), view);
        var name = start.Tested.StatedName;
        var errors = $"lint(error{Template.Escape(start.OwnerField)})";
        var design = start.Expectation.ToDesign();
        string[] steps =
        [
            $"{{ never = {ScenarioWriter.Quote(errors)} }},",
            .. ScenarioSteps.WorkStepOf(view),
            """{ expect = "steady", within = "60s" },""",
        ];
        string[] lines =
        [
            .. ScenarioWriter.NameLineOf(name),
            "step = [",
            .. steps.Select(step => $"  {step}"),
            "]",
            .. ClusterTables.LinesOf(view, view.Options with { Design = design }),
        ];
        return new("the framework's start", string.Join('\n', lines) + "\n") { Framework = name };
    }
}
