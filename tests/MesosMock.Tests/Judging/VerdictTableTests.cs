using System.Globalization;
using System.Runtime.CompilerServices;
using MesosMock.Tests.Grading;
using static MesosMock.Observing.Judging.RulingKind;

namespace MesosMock.Tests.Judging;

/// <summary>The table of docs/reference/VERDICTS.md is generated from the judge's rows, and
/// <c>rows.txt</c> has two runs for each: one that the row decides, and a like one with another
/// verdict.</summary>
[LongTests]
public sealed class VerdictTableTests
{
    private const string Flow = AppDesign.ConstantFlowKey;

    // These rows have no choice to make, so each is just a kind of problem.
    private static readonly (VerdictRow Row, ProblemKind[] Kinds)[] OfKinds =
    [
        (new("job-version", Unclear, AppDesign.VersionsKey,
            "A retry has another version than its job, apart from its arguments and `data`."),
            [ProblemKind.VersionChanged]),
        (new("job-abandoned", Unclear, FrameworkDesign.ReplacesHealthyTasksKey,
            "With `retries_jobs`, a job is killed after a new SUBSCRIBE, and is not retried."),
            [ProblemKind.JobAbandoned]),
        (new("jobs-stopped", Unclear, Flow,
            "New jobs had kept coming, or those of one app regularly, and they stop."),
            [ProblemKind.JobsStopped]),
        (new("jobs-fewer", Unclear, Flow, "The number of jobs at a time was even, and is lower."),
            [ProblemKind.FewerJobs]),
        (new("jobs-pace", Unclear, Flow,
            "The jobs of one app came regularly, and come over 1.5 times as fast or as slowly."),
            [ProblemKind.OtherPace]),
        (new("offers-kept", FailIfItLasts, "",
            "The framework had answered all offers, and now answers none, or keeps one."),
            [ProblemKind.OffersUnanswered, ProblemKind.Unanswered]),
        (new("update-unacknowledged", FailIfItLasts, "",
            "An update has waited 10 s for its acknowledgement."),
            [ProblemKind.UpdateUnacknowledged]),
        (new("call-flood", FailIfItLasts, "",
            "The rate of calls is over 5 times the healthy rate, plus 5 a second."),
            [ProblemKind.CallFlood]),
        (new("gone", Fail, "", "The framework exits, leaves or loses its id while it has work."),
            [ProblemKind.ProcessEnded, ProblemKind.Left, ProblemKind.NewId]),
    ];

    public static TheoryData<string> Names => [.. Rows.Select(row => row.Name)];

    private static IEnumerable<VerdictRow> Rows =>
    [
        .. ServiceRules.Rows.Values.SelectMany(rows => rows),
        .. JobRules.OfLost,
        .. JobRules.OfRepeat,
        .. OfKinds.Select(one => one.Row),
    ];

    [Fact]
    public void The_table_of_the_manual_is_generated_from_the_rows()
    {
        var lines = Rows.Select(row =>
            $"| {row.Name} | {row.Sentence} | {WordsOf(row.Kind)} | {KeysOf(row)} |\n");
        const string Head = "| row | after the failure | verdict | key |\n|---|---|---|---|\n";

        Golden.VerifyPart("docs/reference/VERDICTS.md", "rows", Head + string.Concat(lines));

        static string KeysOf(VerdictRow row) =>
            row.Key is "" ? "" : $"`{row.Key.Replace(" ", "`, `")}`";
    }

    [Fact]
    public void The_last_row_of_each_difference_is_no_pass()
    {
        var ofServices = ServiceRules.Rows.Values.Select(rows => rows[^1]);
        VerdictRow[] last = [.. ofServices, JobRules.OfLost[^1], JobRules.OfRepeat[^1]];

        Assert.DoesNotContain(last, row => row.Kind == Pass);
        Assert.Equal(Enum.GetValues<DifferenceKind>(), ServiceRules.Rows.Keys.Order());
    }

    [SampledTheory(3, WithBug = "fewer")]
    [MemberData(nameof(Names))]
    public void A_row_gives_its_verdict_and_a_like_run_gets_another(string name)
    {
        var row = Rows.Single(one => one.Name == name);
        var lines = File.ReadAllLines(
            Path.Combine(Checkout.Root, "tests", "MesosMock.Tests", "Judging", "rows.txt"));
        var at = Array.IndexOf(lines, name);
        Assert.True(at >= 0, $"rows.txt lacks {name}");

        var (verdict, seen, end) = Play(lines[at + 1], lines);
        var (otherVerdict, otherSeen, otherEnd) = Play(lines[at + 2], lines);

        var both = $"{verdict} by {string.Join(' ', seen)}: {end} // "
            + $"{otherVerdict} by {string.Join(' ', otherSeen)}: {otherEnd}";
        Assert.True(seen.Contains(name) && verdict == VerdictOf(row.Kind), both);
        Assert.True(otherVerdict != verdict && otherVerdict != Verdict.Open, both);
    }

    private static string WordsOf(RulingKind kind) => kind switch
    {
        Slow => "weak",
        UnclearIfItLasts => "unclear if it lasts",
        FailIfItLasts => "fail if it lasts",
        _ => $"{kind}".ToLowerInvariant(),
    };

    private static Verdict VerdictOf(RulingKind kind) => kind switch
    {
        Pass => Verdict.Pass,
        Slow => Verdict.Weak,
        Unclear or UnclearIfItLasts => Verdict.Unclear,
        _ => Verdict.Fail,
    };

    /// <summary>Plays a line such as <c>retries_jobs = true | $jobs; fail a.1</c>.</summary>
    private static (Verdict, SortedSet<string> Seen, string End) Play(string line, string[] file)
    {
        foreach (var words in file.Where(one => one.StartsWith('$')).Reverse())
        {
            var macro = words.Split(" = ", 2);
            line = line.Replace(macro[0], macro[1], StringComparison.Ordinal);
        }

        var parts = line.Split('|', StringSplitOptions.TrimEntries);
        var design = line.Contains("volume", StringComparison.Ordinal) ? Design.Database : default;
        var limit = parts[0].Contains("timeout", StringComparison.Ordinal) ? "" : "timeout = '1m'";
        var keys = $"{limit}\n{parts[0].Replace(", ", "\n")}\n{ScriptedRun.QuietLinter}";
        var run = new ScriptedRun(keys, runFor: parts.ElementAtOrDefault(2) ?? "never", design);
        SortedSet<string> seen = [];
        foreach (var step in parts[1].Split(';', StringSplitOptions.TrimEntries))
        {
            var seconds = step.Split(' ') is ["wait", var text]
                ? int.Parse(text, CultureInfo.InvariantCulture)
                : 0;
            foreach (var one in seconds > 0 ? Enumerable.Repeat("wait 1", seconds) : [step])
            {
                seen.UnionWith(FindRows(run.Play(one)));
            }
        }

        for (var i = 0; i < 200 && run.Story.ShownVerdict == Verdict.Open; i++)
        {
            seen.UnionWith(FindRows(run.Play("wait 1")));
        }

        var worst = Verdicts.Worst(run.Hand.Stories.Select(story => story.Verdict));
        return (worst, seen, run.Story.End);
    }

    private static IEnumerable<string> FindRows(ScriptedRun run)
    {
        if (JudgesOf(run.Observers).TestedJudge is not { } judge)
        {
            return [];
        }

        var jobs = judge.Jobs;
        var told = run.Hand.Stories.Select(story => story.Judgement)
            .SelectMany(one => (one?.Differences ?? []).Append(one?.Problem))
            .Select(problem => problem?.Kind);
        VerdictRow[] rows =
        [
            .. judge.Steady?.Services.Rulings.Select(ruling => ruling.Row) ?? [],
            .. jobs.Account.Lost.Select(job => JobRules.Rule(job, jobs.Facts)),
            .. jobs.Account.Repeats.Select(repeat => JobRules.Rule(repeat, jobs.Facts)),
            .. OfKinds.Where(one => one.Kinds.Any(kind => told.Contains(kind)))
                .Select(one => one.Row),
        ];
        return rows.Select(row => row.Name);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_judges")]
    private static extern ref Judges JudgesOf(Observers observers);
}
