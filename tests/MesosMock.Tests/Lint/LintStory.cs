using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Observing.Lint;
using MesosMock.Tests.Transcripts;
using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Tests.Lint;

/// <summary>
/// Plays steps while a linter watches, and writes unusual effects and findings below each step.
/// Supports the steps of <see cref="Transcript"/> and of <see cref="StoryFrameworks"/>. Several
/// steps can share a line with <c>; </c>, and are repeated after <c>3 times: </c> or <c>for 1 2 4:
/// </c>, where <c>$</c> is the number. Elapsed seconds count as real time.
/// </summary>
internal sealed partial class LintStory
{
    private readonly StringBuilder _told = new();
    private readonly Transcript _scenario;
    private readonly StoryFrameworks _frameworks;

    /// <param name="with">A line for <see cref="TranscriptOptions"/>.</param>
    /// <param name="lint">Null for no linter.</param>
    public LintStory(string with, LintOptions? lint)
    {
        Cluster = new(TranscriptOptions.Read(with), lint);
        _scenario = new(Cluster.Test, _told);
        _frameworks = new(Cluster, _scenario, Pass);
    }

    public LintedCluster Cluster { get; }

    public IReadOnlyList<Finding> Findings => Cluster.Linter?.View.Findings ?? [];

    /// <summary>Everything that the linter would have logged.</summary>
    public List<LintNews> News { get; } = [];

    /// <summary>Runs the steps on one line of a lint test script.</summary>
    /// <returns>The output lines below the given line, without duplicates.</returns>
    public IReadOnlyList<string> Do(string line)
    {
        var (values, steps) = Repetition().Match(line) is { Success: true } match
            ? (ValuesOf(match), line[match.Length..])
            : (["$"], line);
        _told.Clear();
        foreach (var step in values.SelectMany(value => steps.Replace("$", value).Split("; ")))
        {
            DoOne(step);
            TellNews();
        }

        var seen = new HashSet<string>();
        return
        [
            .. $"{_told}".Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Where(told => told[0] == ' ' || (!Routine().IsMatch(told) && IsNew(told))),
        ];

        // Of events that differ only in their numbers, the test's output lists only the first.
        bool IsNew(string told) =>
            seen.Add(told[0] is '<' or '*' ? Digits().Replace(told, "") : told);
    }

    private static IEnumerable<string> ValuesOf(Match match) => match.Groups["count"].Success
        ? Enumerable.Range(1, int.Parse(match.Groups["count"].Value, CultureInfo.InvariantCulture))
            .Select(number => $"{number}")
        : match.Groups["values"].Value.Split(' ');

    public static TimeSpan SpanOf(string text) =>
        TimeSpan.FromSeconds(double.Parse(text[..^1], CultureInfo.InvariantCulture));

    private void DoOne(string step)
    {
        switch (step.Split(' '))
        {
            case [var time, "pass"]:
                Pass(SpanOf(time));
                break;
            case ["the", "mock", "hangs", "for", var time]:
                Cluster.Skip(SpanOf(time));
                break;
            case ["ctl", ..]:
                Cluster.Test.Act(step["ctl ".Length..]);
                break;
            case var words when !_frameworks.TryDo(words):
                _scenario.Do(step);
                break;
        }
    }

    private void Pass(TimeSpan span) => Cluster.Pass(span, () =>
    {
        _frameworks.DeclineOldOffers();
        TellNews();
    });

    private void TellNews()
    {
        _scenario.TellEffects();
        foreach (var news in Cluster.Linter?.TakeNews() ?? [])
        {
            News.Add(news);
            var finding = news.Finding;
            var start = $"!! {Severities.NameOf(finding.Severity)} {finding.Rule}";
            if (news.IsRepetition)
            {
                _scenario.Tell($"{start}, {finding.Count} times");
                continue;
            }

            _scenario.Tell($"{start}: {_scenario.Bare(finding.Message)}");
            foreach (var entry in finding.Evidence.Select(EntryOf))
            {
                _scenario.Tell(_scenario.Bare(string.Create(
                    CultureInfo.InvariantCulture,
                    $"   {(entry.Time - Cluster.Start).TotalSeconds:0.#}s {entry.Text}")));
            }
        }
    }

    private JournalEntry EntryOf(long number) =>
        Cluster.Journal.Entries.Single(entry => entry.Sequence == number);

    [GeneratedRegex("[0-9.]+")]
    private static partial Regex Digits();

    [GeneratedRegex("^(?:(?<count>[0-9]+) times|for (?<values>[^:]+)): ")]
    private static partial Regex Repetition();

    [GeneratedRegex(
        @"^= 202|^! warn|^~ SUBSCRIBE|^\* \S+ \S+ Armed|^< \S+ (OFFERS|FAILURE|end of stream)"
        + @"|TASK_(STARTING|RUNNING) SOURCE_EXECUTOR ack")]
    private static partial Regex Routine();
}
