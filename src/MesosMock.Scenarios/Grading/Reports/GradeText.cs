using System.Text.RegularExpressions;
using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Grading;

/// <summary>Formats the results of <c>grade</c> for a terminal.</summary>
internal static partial class GradeText
{
    public const string Observing = "observing the framework; that takes 30 s or more";

    public const string IfCopiesAreApart =
        "if the framework keeps its state in {state_dir} and listens on no port but {free_port}";

    private const int EvidenceShown = 12;
    private const int ErrorRowsMax = 3;

    private const string SupervisorAdvice =
        "If a supervisor restarts this process in production, give --supervise.";

    private static readonly int IdWidth = CheckCatalogue.All.Max(check => check.Id.Length) + 1;

    /// <summary>The lines that <c>grade --list</c> prints.</summary>
    public static IEnumerable<string> List(IEnumerable<Check> checks) => checks.SelectMany(check =>
        Wrap(
            $"{check.Id.PadRight(IdWidth)}{TextTypes.WordOf(check.Profile),-9}",
            CheckCatalogue.MergedInto.TryGetValue(check.Id, out var other)
                ? $"{check.Description} The profile runs {other} in its place."
                : check.Description));

    /// <summary>The progress line printed as soon as a check has a verdict.</summary>
    public static IEnumerable<string> Progress(CheckResult result) =>
        Wrap($"  {result.VerdictWord,-7} {result.Check.Id.PadRight(IdWidth)}", result.Sentence);

    /// <summary>Describes the framework's kind and replicas, and how they were
    /// determined.</summary>
    public static string DescribeFramework(FrameworkFacts facts)
    {
        if (facts.AbortReason is { } reason)
        {
            return reason;
        }

        var text = $"{facts.Seen.Name} is {facts.Text} ({facts.How})";
        if (facts.Seen is { Naming: { } naming, HasStatedHealth: false })
        {
            text += $"; work is compared by {naming}";
        }

        if (facts.Seen.Others.Count > 0)
        {
            text += $"; not judged: {JudgementText.List(facts.Seen.Others)}";
        }

        return text;
    }

    /// <returns>Null if the framework was never steady.</returns>
    public static string? DescribeExpectation(GradeResult grade) =>
        grade.Facts is { AbortReason: null, Seen.Expectation: { } expectation } facts
            ? ExpectationText.Of(expectation.Inheriting(facts.Kind))
            : null;

    public static string Settings(GradeResult grade)
    {
        var checks = grade.Plan.IsSelection
            ? Counts.Of(grade.Checks.Count, "check")
            : TextTypes.WordOf(grade.Plan.Profile);
        var time = $"{(int)grade.Duration.TotalMinutes}m {grade.Duration.Seconds}s";
        return $"{checks}, seed {grade.Plan.Server.Cluster.Seed}, {time}";
    }

    /// <summary>How many checks the framework survived and failed.</summary>
    public static IEnumerable<(string What, string Number, string Parts)> Tally(GradeResult grade)
    {
        var passed = grade.Count(Verdict.Pass);
        var weak = grade.Count(Verdict.Weak);
        var failed = grade.Count(Verdict.Fail);
        var asked = grade.Checks.Count(check => check.IsAsked);
        var judged = passed + weak + asked + failed;
        var unverified = grade.Checks.Count(
            check => check is { Verdict: Verdict.Pass, Unverified.Count: > 0 });
        yield return (
            "survived",
            $"{passed + weak} of {judged}",
            Parts(
                (passed - unverified, "passed"),
                (unverified, "not fully verified"),
                (weak, "weak")));
        if (failed > 0)
        {
            yield return ("failed", $"{failed}", Parts(
                (CountOf(Damage.Dead), "left it dead"),
                (CountOf(Damage.Lost), "lost work"),
                (CountOf(Damage.Twice), "ran work twice"),
                (CountOf(Damage.Wrong), "did other harm")));
        }

        if (asked > 0)
        {
            yield return (CheckResult.Unclear, $"{asked}", "may be a bug or its design");
        }

        var rest = grade.Checks.Count - judged;
        if (rest > 0)
        {
            yield return ("unjudged", $"{rest}", Parts(
                (grade.Checks.Count(check => check.IsBroken), CheckResult.Unclear),
                (grade.Count(Verdict.NotApplicable), "not applicable"),
                (grade.Count(Verdict.Skipped), "not run")));
        }

        int CountOf(Damage damage) => grade.Checks.Count(check => check.Damage == damage);
    }

    /// <summary>The final summary, worst results first.</summary>
    public static IEnumerable<string> Summary(GradeResult grade)
    {
        var heading = Wrap("", $"{grade.Name}   {grade.Facts.Text}   {Settings(grade)}");
        List<string> lines = ["", .. heading, ""];
        foreach (var (what, number, parts) in Tally(grade))
        {
            var row = Wrap($"  {what,-10}{number,-11}", parts);
            lines.AddRange(row.Select(line => line.TrimEnd()));
        }

        var causes = grade.Causes;
        lines.AddRange(Overview(grade, causes));
        foreach (var cause in causes)
        {
            lines.Add("");
            lines.AddRange(Explain(grade, cause.Simplest, cause));
            lines.AddRange(ListOthers(cause));
            lines.AddRange(AskOthers(cause));
        }

        foreach (var result in FindFailedStarts(grade))
        {
            lines.AddRange(["", .. Explain(grade, result, cause: null)]);
        }

        foreach (var paragraph in Rest(grade))
        {
            lines.Add("");
            lines.AddRange(Wrap("", paragraph));
        }

        return [.. lines, .. MentionFull(grade), .. LearnedTable(grade)];
    }

    /// <summary>A <c>[framework]</c> table of learned facts to paste into a configuration; nothing
    /// if the user stated them all.</summary>
    public static IEnumerable<string> LearnedTable(GradeResult grade)
    {
        var learned = grade.LearnedDesign;
        if (grade.Facts.AbortReason is not null || learned == grade.Plan.Design)
        {
            return [];
        }

        List<string> lines =
        [
            "",
            "# Learned in this run. If it is right, paste it into the file of --config.",
            $"[{FrameworkDesign.Table}]",
            .. DesignReader.LinesOf(learned).Select(SafeText.Of),
        ];
        if (learned is { Kind: FrameworkKind.Queue, RetriesJobs: null })
        {
            lines.Add($"#{FrameworkDesign.RetriesJobsKey} = true  # if failed jobs must run again");
        }

        if (learned is { Kind: FrameworkKind.Queue, RepeatsJobs: null })
        {
            lines.Add($"#{FrameworkDesign.RepeatsJobsKey} = false  # if no job may finish twice");
        }

        return lines;
    }

    /// <summary>Why a check did not pass, with its evidence.</summary>
    /// <param name="grade">The grade.</param>
    /// <param name="result">The check.</param>
    /// <param name="cause">The cause of the check's result; null for none.</param>
    public static IEnumerable<string> Explain(GradeResult grade, CheckResult result, Cause? cause)
    {
        var head = Wrap(LabelOf(result) + result.Check.Id.PadRight(IdWidth), result.Sentence);
        if (grade.Baseline.Excuse(result) is { } known)
        {
            return [.. head, .. Wrap(Indent, known.Text)];
        }

        var lines = cause is { IsBlamed: true } && cause.Find(result) is { } blame
            ? Describe(new CauseText(cause), blame)
            : [.. head, .. Evidence(result)];
        var isOfStart = result.Check == CheckCatalogue.Baseline || HasNotStarted(result);
        if (isOfStart && result.Played is { } played)
        {
            lines.AddRange(StartText.Advise(Indent, played.LikelyCause, played.LogFile));
        }

        if (result.Jobs is { Listed.Count: > 0 } jobs)
        {
            lines.AddRange(Wrap(Indent, JobsText.WithNames(jobs)));
        }

        lines.AddRange(result.Notes.SelectMany(note => Wrap(Indent, note)));
        if (result is { Damage: Damage.Dead, ExitCode: not null } && !grade.Plan.IsSupervised)
        {
            lines.AddRange(Wrap(Indent, SupervisorAdvice));
        }

        if (result.Repetition is { } repetition)
        {
            lines.AddRange(Wrap(Indent, repetition));
        }

        lines.AddRange(Again(Indent, grade.Again(result.Check)));
        return lines;
    }

    /// <summary>The journal entries that explain a check's verdict, the linter's remedies, and the
    /// framework's last output.</summary>
    public static IEnumerable<string> Evidence(CheckResult result)
    {
        var remedies = Describe(result.Findings, result.Rule);
        if (result.Verdict == Verdict.Weak)
        {
            return remedies;
        }

        List<string> lines = [.. FormatEvidence(DecisiveOf(result)), .. remedies];
        if (result.Output.Count > 0)
        {
            // Skip the empty line that OutputOf puts before the framework's output.
            lines.AddRange(OutputOf(result.ExitCode, result.Output).Skip(1));
        }

        return lines;
    }

    /// <summary>The evidence of a check in which no single message is to blame.</summary>
    public static IReadOnlyList<Evidence> DecisiveOf(CheckResult result) =>
    [
        .. result.Evidence
            .Where(entry => entry.IsDecisive)
            .TakeLast(EvidenceShown)
            .Select(entry => entry with { LeftOut = 0 }),
    ];

    /// <summary>Lists what was not judged, and the baseline entries that are no longer
    /// needed.</summary>
    public static IEnumerable<string> Rest(GradeResult grade)
    {
        (string Title, Verdict Verdict)[] kinds =
        [
            (CheckResult.Unclear, Verdict.Unclear), ("not judged", Verdict.NotApplicable),
            ("not run", Verdict.Skipped),
        ];
        var unjudged = grade.Checks.Where(check => !check.IsJudged).ToLookup(one => one.Verdict);
        foreach (var (title, verdict) in kinds.Where(kind => unjudged.Contains(kind.Verdict)))
        {
            var idsByReason = unjudged[verdict]
                .GroupBy(check => check.Sentence, check => check.Check.Id);
            var groups = idsByReason.Select(ids => ListWithReason([.. ids], reason: ids.Key));
            yield return $"{title}: {string.Join("; ", groups)}";
        }

        string[] unverified = [.. grade.Checks.SelectMany(check => check.Unverified).Distinct()];
        if (unverified is not [])
        {
            var advice = grade.Facts.Seen.HasStatedHealth
                ? ""
                : ". State what healthy means in [framework], or give --probe";
            yield return $"not verified: {JudgementText.List(unverified, countMax: 3)}{advice}; "
                + "see mesosmock help verdicts";
        }

        if (grade.Unplanned.Count > 0)
        {
            yield return "needed by the chosen checks, and not counted: "
                + string.Join(", ", grade.Unplanned.Select(check => check.Check.Id));
        }

        foreach (var (finding, _) in grade.LateFindings)
        {
            yield return $"too late to count for a check: {Severities.NameOf(finding.Severity)} "
                + $"{finding.Rule}: {finding.Message}. {finding.Remedy}";
        }

        if (grade.NowPassing.Any())
        {
            yield return "passes now, and can be deleted from the known failures: "
                + string.Join(", ", grade.NowPassing.Select(check => check.Check.Id));
        }
    }

    /// <summary>The first check for each way in which the framework did not start. The causes
    /// cover the check <c>baseline</c>.</summary>
    private static IEnumerable<CheckResult> FindFailedStarts(GradeResult grade) => grade.Checks
        .Where(result => result.Check != CheckCatalogue.Baseline && HasNotStarted(result))
        .DistinctBy(result => (result.ExitCode, result.Played?.LikelyCause));

    private static bool HasNotStarted(CheckResult result) =>
        result is { HasFailedToStart: true, ExitCode: not null } or { Played.HasNoFramework: true };

    /// <summary>Lists several causes in an overview, since the details of the first one fill a
    /// screen.</summary>
    private static List<string> Overview(GradeResult grade, IReadOnlyList<Cause> causes)
    {
        var titles = causes
            .Where(cause => cause.IsBlamed && grade.Baseline.Excuse(cause.Simplest) is null)
            .Select(cause =>
                $"{new CauseText(cause).Title} ({Counts.Of(cause.Checks.Count, "check")})")
            .ToList();
        var lines = titles.SelectMany((title, index) => Wrap($"  cause {index + 1,-4}", title));
        return titles.Count > 1 ? [.. lines] : [];
    }

    /// <summary>Suggests the <c>full</c> profile after a smaller one found no failure, so that the
    /// result does not look conclusive.</summary>
    private static string[] MentionFull(GradeResult grade)
    {
        var isClean = grade.Count(Verdict.Fail) == 0 && grade.Count(Verdict.Pass) > 0
            && grade.WhyUntested is null;
        var more = CheckCatalogue.Of(Profile.Full).Count(one => one.Profile > grade.Plan.Profile);
        return isClean && more > 0 && !grade.Plan.IsSelection
            ? ["", $"--profile full has {more} more checks, such as two failures at once."]
            : [];
    }

    private static IEnumerable<string> ListOthers(Cause cause)
    {
        var word = cause.Simplest.Word;
        var others = cause.Checks.Skip(1).Select(other => other.Result).Select(other =>
            other.Word == word ? other.Check.Id : $"{other.Check.Id} ({other.Word})");
        var text = $"the same in {string.Join(", ", others)}; both commands take any of these "
            + "after --only";
        return cause.Checks.Count > 1 ? Wrap(Indent, text) : [];
    }

    /// <summary>The questions of a cause's further checks, each once.</summary>
    private static IEnumerable<string> AskOthers(Cause cause) => cause.Checks
        .Select(found => found.Result)
        .DistinctBy(result => result.Judgement.Question)
        .Skip(1)
        .SelectMany(result => result.QuestionLines.Select(
            (line, index) => index == 0 ? $"{result.Check.Id}: {line}" : line))
        .SelectMany(line => Wrap(Indent, line));

    private static string LabelOf(CheckResult result)
    {
        var word = result.Verdict == Verdict.Fail ? result.Word.ToUpperInvariant() : result.Word;
        return word.PadRight(Indent.Length);
    }

    private static List<string> Describe(CauseText text, Blame blame)
    {
        var result = blame.Result;

        // Pick the error line from the framework's output, since its stack trace would push it off
        // the screen.
        var error = result.Output.Where(line => ErrorLine().IsMatch(line)).TakeLast(1);
        List<string> lines =
        [
            .. Wrap(LabelOf(result), text.Title),
            .. error.SelectMany(line => Wrap("  wrote  ", line.Trim()).Take(ErrorRowsMax)),
            .. text.Remedy is "" ? [] : Wrap("  fix    ", text.Remedy),
            .. Wrap("  check  ", $"{result.Check.Id}: {result.Check.Description}"),
            .. FormatEvidence(blame.Evidence),
        ];
        if (result.Output.Count > 0)
        {
            lines.AddRange(OutputOf(result.ExitCode, result.Output).Skip(1));
        }
        else if (blame.Mistake.Kind != MistakeKind.Other)
        {
            lines.AddRange(Wrap("  result ", result.Sentence));
        }

        var rule = blame.Finding?.Finding.Rule;
        lines.AddRange(Describe(result.Findings.Where(one => one.Finding.Rule != rule), null));
        return lines;
    }

    /// <summary>Only the rule that has decided gets its remedy. Other findings may be mere effects
    /// of the mistake, which their remedies would not fit.</summary>
    private static IEnumerable<string> Describe(IEnumerable<ProvenFinding> all, string? rule) =>
        all
            .Select(proven => proven.Finding)
            .Where(finding => finding.Severity > Severity.Hint)
            .DistinctBy(finding => finding.Rule)
            .Select(one => $"{one.Rule}: {(one.Rule == rule ? one.Remedy : one.Message)}")
            .SelectMany(line => Wrap(Indent, line));

    // Matches the line of an uncaught error in Python, Node, Java, .NET, Go and Rust.
    [GeneratedRegex(@"(Error|Exception)(:|$)|^panic:|panicked at")]
    private static partial Regex ErrorLine();

    private static string ListWithReason(string[] ids, string reason) =>
        $"{JudgementText.List(ids)} ({reason})";

    private static string Parts(params (int Count, string What)[] parts) => string.Join(
        ", ", parts.Where(part => part.Count > 0).Select(part => $"{part.Count} {part.What}"));
}
