using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Judging;
using MesosMock.Simulation.Lint;
using MesosMock.Simulation.Stories;
using MesosMock.Simulation.Timelines;

namespace MesosMock.Hosting;

/// <summary>What the page of a run keeps of a test that has gone wrong. It is taken while the
/// cluster still has it.</summary>
/// <param name="Verdict">The verdict at that time.</param>
/// <param name="Timeline">The time of the test's story.</param>
/// <param name="Output">The framework's output in that time.</param>
/// <param name="Scenario">The scenario file that repeats the test; null if none can.</param>
/// <param name="Note">Where to save the scenario, or why there is none.</param>
internal sealed record FailureEvidence(
    Verdict Verdict,
    Timeline Timeline,
    IReadOnlyList<string> Output,
    ScenarioText? Scenario,
    string Note);

/// <summary>The page that <c>--html</c> writes for a run: all verdicts, the picture of each
/// cluster, and what a bug report needs of each failure.</summary>
internal sealed class ResultsPage(RunResults results)
{
    /// <summary>The most clusters with a picture: the first, and the newest ones.</summary>
    public const int PicturesMax = 10;

    // The page has this many lines from the start of a story, and as many from its end.
    private const int OutputLinesPerEnd = 40;

    private readonly SortedDictionary<int, Timeline> _timelines = [];
    private string _facts = "";

    /// <summary>Takes what the page needs of the newest cluster.</summary>
    /// <param name="view">The snapshot that the results were last updated from.</param>
    /// <param name="journal">The cluster's journal.</param>
    /// <param name="isLast">Whether the cluster is about to end.</param>
    public void Update(ClusterView view, IClusterJournal journal, bool isLast)
    {
        var timeline = view.Timeline ?? Timeline.Empty;
        _timelines[results.Clusters] = timeline.Crop(new TimeWindow(0, timeline.Seconds));
        if (_timelines.Count > PicturesMax)
        {
            _timelines.Remove(_timelines.Keys.Skip(1).First());
        }

        var command = view.Scheduler is { } scheduler ? $"; framework: {scheduler.Command}" : "";
        _facts = $"Seed {view.Options.Seed}{command}";
        foreach (var result in results.Current.Where(result => result.HasGoneWrong))
        {
            // An export reads the whole journal, so an open story is exported only once.
            var kept = result.Evidence;
            var needsExport = kept?.Verdict != result.Verdict
                || (isLast && result.Verdict != Verdict.Fail);
            if (needsExport || result.Verdict != Verdict.Fail)
            {
                result.Evidence = TakeEvidence(result, view, journal, needsExport ? null : kept);
            }
        }
    }

    public void Write(Stream stream)
    {
        var lint = results.Lint;
        var findings = lint.Findings is [] ? "" : $"; lint: {lint.Summarize()}";
        var pictures = _timelines.Select(one =>
            (results.Clusters == 1 ? "The whole run" : $"Cluster {one.Key}", one.Value));
        var run = new HtmlRun(
            [.. pictures],
            [.. lint.From(Severity.Warning).DistinctBy(finding => finding.Rule)]);
        HtmlPage.Write(
            stream,
            "MesosMock: results of a run",
            [results.Count() + findings, _facts],
            [.. results.All.Select(SectionOf)],
            run);
    }

    private static HtmlSection SectionOf(RunResult result)
    {
        var evidence = result.HasGoneWrong ? result.Evidence : null;
        var story = result.Story;
        return new(result.Name, result.Verdict, result.Word, result.Sentence)
        {
            Description = story?.Line ?? "",
            Duration = result.Duration,
            Steps = [.. (story?.Steps ?? []).Select(step => StoryText.LineOf(step).Text)],
            Timeline = evidence?.Timeline ?? Timeline.Empty,
            Output = evidence?.Output ?? [],
            Scenario = evidence is null ? null : new(evidence.Note, evidence.Scenario),
        };
    }

    /// <param name="result">The test.</param>
    /// <param name="view">The cluster.</param>
    /// <param name="journal">Its journal.</param>
    /// <param name="exported">Earlier evidence whose scenario stays; null to export one.</param>
    private FailureEvidence TakeEvidence(
        RunResult result, ClusterView view, IClusterJournal journal, FailureEvidence? exported)
    {
        var story = result.Story;
        var window = story is null ? TimeWindow.Recent(view) : TimeWindow.Of(story, view);
        var timeline = (view.Timeline ?? Timeline.Empty).Crop(window);
        if (story?.Judgement is { Doubt: null, Problem: { EndsByItself: false } problem })
        {
            timeline.MarkDamage(problem);
        }

        var output = OutputOf(window, view);
        if (exported is not null)
        {
            return exported with { Timeline = timeline, Output = output };
        }

        var file = $"failure-{results.Clusters}-{result.Exported}.toml";
        var source = new ScenarioSource(file, view, journal, Marked: new HashSet<long>())
        {
            Story = result.Exported,
        };
        var (scenario, refusal) = ScenarioWriter.Write(source);
        var note = scenario is null ? $"No scenario: {refusal}" : $"Save this scenario as {file}";
        return new(result.Verdict, timeline, output, scenario, note);
    }

    private static List<string> OutputOf(TimeWindow window, ClusterView view)
    {
        var lines = (view.Scheduler?.Output ?? [])
            .Where(line => window.Contains(TimeWindow.SecondsOf(line.At.Time, view)))
            .Select(line => $"{TimeWindow.SecondsOf(line.At.Time, view) - window.From,6:0.0} s  "
                + line.Text)
            .ToList();
        var leftOut = lines.Count - (2 * OutputLinesPerEnd);
        if (leftOut > 1)
        {
            lines.RemoveRange(OutputLinesPerEnd, leftOut);
            lines.Insert(OutputLinesPerEnd, $"… {leftOut} more");
        }

        return lines;
    }
}
