using MesosMock.Observing.Timelines;

namespace MesosMock.Hosting;

/// <summary>What the page of a run keeps of a test that has gone wrong. It is taken while the
/// cluster still has it.</summary>
/// <param name="Verdict">The verdict when the scenario was exported.</param>
/// <param name="Scenario">How to repeat the test.</param>
internal sealed record FailureEvidence(Verdict Verdict, HtmlScenario Scenario)
{
    /// <summary>When the story had ended as the evidence was taken; null if it had not.</summary>
    public Instant? EndedAt { get; init; }

    /// <summary>What ran during the story.</summary>
    public Timeline Timeline { get; init; } = Timeline.Empty;

    /// <summary>The first and the last lines of the framework's output in that time.</summary>
    public IReadOnlyList<OutputLine> Output { get; init; } = [];

    /// <summary>The time at which the picture begins.</summary>
    public Instant Start { get; init; }
}

/// <summary>The page that <c>--html</c> writes for a run: all verdicts, the picture of each
/// cluster, and what a bug report needs of each failure.</summary>
internal sealed class ResultsPage(RunResults results)
{
    /// <summary>The most clusters with a picture: the first, and the newest ones.</summary>
    public const int PicturesMax = 10;

    // The page has this many lines from the start of a story, and as many from its end.
    private const int OutputLinesPerEnd = 40;

    private const string Caution =
        "This page has your framework's commands and output. Check them for secrets.";

    private readonly SortedDictionary<int, Timeline> _timelines = [];
    private string _facts = "";

    /// <summary>Takes what the page needs of the newest cluster.</summary>
    /// <param name="view">The snapshot that the results were last updated from.</param>
    /// <param name="isLast">Whether the cluster is about to end.</param>
    public void Update(ObservedView view, bool isLast)
    {
        var timeline = view.Timeline ?? Timeline.Empty;
        _timelines[results.Clusters] = timeline.Crop(new TimeWindow(0, timeline.Seconds));
        if (_timelines.Count > PicturesMax)
        {
            _timelines.Remove(_timelines.Keys.Skip(1).First());
        }

        var command = view.Scheduler is { } scheduler ? $"; framework: {scheduler.Command}" : "";
        var expects = view.FindExpectation() is { } expectation
            ? $"; the mock {ExpectationText.Of(expectation)}"
            : "";
        _facts = $"Seed {view.Options.Seed}{command}{expects}";
        foreach (var result in results.Current.Where(result => result.HasGoneWrong))
        {
            // An export reads all tasks, so an open story is exported only once more, when its
            // cluster ends.
            var kept = result.Evidence;
            var endedAt = result.Story?.EndedAt;
            if (kept?.Verdict != result.Verdict || (isLast && result.Verdict == Verdict.Open))
            {
                var scenario = Export(result, view);
                kept = (kept ?? new(result.Verdict, scenario)) with
                {
                    Verdict = result.Verdict,
                    Scenario = scenario,
                };
            }

            // The cluster drops old lanes and lines, so an ended story keeps what it has.
            var isComplete = endedAt is not null && kept.EndedAt == endedAt;
            result.Evidence = isComplete ? kept : Continue(kept, result.Story, view);
        }
    }

    /// <summary>Takes the page's present content, so that another thread can write it.</summary>
    /// <param name="outcome">Null while the run goes on, and if it is no test.</param>
    public Action<Stream> Prepare(RunOutcome? outcome = null)
    {
        var lint = results.Lint;
        var findings = lint.Findings is [] ? "" : $"; lint: {lint.Summarize()}";
        var pictures = _timelines.Select(one =>
            (results.Clusters == 1 ? "The whole run" : $"Cluster {one.Key}", one.Value));
        var jobs = results.Jobs.Select(one =>
            (results.Clusters == 1 ? "Jobs" : $"Jobs of cluster {one.Key}", one.Value));
        var run = new HtmlRun(
            [.. pictures],
            [.. lint.From(Severity.Warning).DistinctBy(finding => finding.Rule)])
        {
            Jobs = [.. jobs],
        };
        string[] end = outcome is null ? [] : [outcome.Line];
        string[] notes = [.. end, results.Count() + findings, _facts, Caution];
        HtmlSection[] sections = [.. results.All.Select(SectionOf)];
        return stream =>
            HtmlPage.Write(stream, "MesosMock: results of a run", notes, sections, run);
    }

    private static HtmlSection SectionOf(RunResult result)
    {
        var evidence = result.HasGoneWrong ? result.Evidence : null;
        var story = result.Story;
        var steps = (story?.Steps ?? []).Select(step => StoryText.LineOf(step).Text);

        // Each answer gets a line of its own, for pasting.
        var sentence = result.Answers is [] ? result.Sentence : result.Summary;
        return new(result.Name, result.Verdict, result.Word, sentence)
        {
            Description = story?.Line ?? "",
            Duration = result.Duration,
            Steps = [.. steps, .. result.Answers],
            Timeline = evidence?.Timeline ?? Timeline.Empty,
            Output = evidence is null ? [] : [.. LinesOf(evidence)],
            Scenario = evidence?.Scenario,
        };
    }

    private static IEnumerable<string> LinesOf(FailureEvidence evidence)
    {
        long? expected = null;
        foreach (var line in evidence.Output)
        {
            if (line.Number > expected)
            {
                yield return $"… {line.Number - expected} more";
            }

            expected = line.Number + 1;
            yield return $"{(line.At.Time - evidence.Start).TotalSeconds,6:0.0} s  {line.Text}";
        }
    }

    private static FailureEvidence Continue(
        FailureEvidence kept, ActionStory? story, ObservedView view)
    {
        var window = story is null ? TimeWindows.Recent(view) : TimeWindows.Of(story, view);
        var timeline = (view.Timeline ?? Timeline.Empty).Crop(window);
        if (story?.Judgement is { Problem: { } problem, Doubt: var doubt }
            && Recovery.IsOwed(problem, doubt))
        {
            timeline.MarkDamage(problem);
        }

        var lines = kept.Output.UnionBy(view.Scheduler?.Output ?? [], line => line.Number)
            .Where(line => window.Contains(TimeWindows.SecondsOf(line.At.Time, view)))
            .OrderBy(line => line.Number)
            .ToList();
        var ends = lines.Take(OutputLinesPerEnd).Union(lines.TakeLast(OutputLinesPerEnd));
        return kept with
        {
            EndedAt = story?.EndedAt,
            Timeline = timeline,
            Output = [.. ends],
            Start = view.StartedAt + TimeSpan.FromSeconds(window.From),
        };
    }

    private HtmlScenario Export(RunResult result, ObservedView view)
    {
        var file = $"failure-{results.Clusters}-{result.Exported}.toml";
        var source = new ScenarioSource(file, view, Marked: new HashSet<long>())
        {
            Story = result.Exported,
        };
        var (scenario, refusal) = ScenarioWriter.Write(source);
        var note = scenario is null ? $"No scenario: {refusal}" : $"Save this scenario as {file}";
        return new(note, scenario);
    }
}
