using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Grading;

/// <summary>The report of a grade for a terminal.</summary>
internal static class GradeText
{
    public const string Observing = "observing the framework; that takes 40 s or more";

    private const int EvidenceShown = 12;

    private const string SupervisorAdvice =
        "If a supervisor restarts this process in production, give --supervise.";

    private static readonly int IdWidth = CheckCatalogue.All.Max(check => check.Id.Length) + 1;

    /// <summary>The lines of <c>--list</c>.</summary>
    public static IEnumerable<string> List(IEnumerable<Check> checks) => checks.SelectMany(check =>
        Wrap(
            $"{check.Id.PadRight(IdWidth)}{TextTypes.WordOf(check.Profile),-9}",
            check.Description));

    /// <summary>The line of a check as soon as it has a verdict.</summary>
    public static IEnumerable<string> Progress(CheckResult result) =>
        Wrap($"  {result.VerdictWord,-7} {result.Check.Id.PadRight(IdWidth)}", result.Sentence);

    /// <summary>Its kind and its level, and how they were found out.</summary>
    public static string DescribeFramework(FrameworkFacts facts) => facts.AbortReason
        ?? $"{facts.Seen.Name} is {facts.Text} ({facts.How})"
            + (facts.Seen.Naming is { } naming ? $"; work is compared by {naming}" : "")
            + (facts.Seen.Others is { Count: > 0 } others
                ? $"; not judged: {JudgementText.List(others)}"
                : "");

    public static string Settings(GradeResult grade) =>
        (grade.Plan.IsSelection
            ? Counts.Of(grade.Checks.Count, "check")
            : TextTypes.WordOf(grade.Plan.Profile))
        + $", seed {grade.Plan.Server.Cluster.Seed}, "
        + $"{(int)grade.Duration.TotalMinutes}m {grade.Duration.Seconds}s";

    /// <summary>How many checks it survived and failed.</summary>
    public static IEnumerable<(string What, string Number, string Parts)> Tally(GradeResult grade)
    {
        var (passed, weak) = (grade.Count(Verdict.Pass), grade.Count(Verdict.Weak));
        var failed = grade.Count(Verdict.Fail);
        yield return (
            "survived",
            $"{passed + weak} of {passed + weak + failed}",
            Parts((passed, "passed"), (weak, "weak")));
        if (failed > 0)
        {
            yield return ("failed", $"{failed}", Parts(
                (Of(Damage.Dead), "left it dead"),
                (Of(Damage.Lost), "lost work"),
                (Of(Damage.Twice), "ran work twice"),
                (Of(Damage.Wrong), "did other harm")));
        }

        if (grade.Checks.Count - passed - weak - failed is > 0 and var rest)
        {
            yield return ("unjudged", $"{rest}", Parts(
                (grade.Count(Verdict.Unclear), CheckResult.Unclear),
                (grade.Count(Verdict.NotApplicable), "not applicable"),
                (grade.Count(Verdict.Skipped), "not run")));
        }

        int Of(Damage damage) => grade.Checks.Count(check => check.Damage == damage);
    }

    /// <summary>All that is to say at the end, the worst first.</summary>
    public static IEnumerable<string> Summary(GradeResult grade) =>
    [
        "",
        .. Wrap("", $"{grade.Name}   {grade.Facts.Text}   {Settings(grade)}"),
        "",
        .. Tally(grade).SelectMany(row => Wrap($"  {row.What,-10}{row.Number,-11}", row.Parts))
            .Select(line => line.TrimEnd()),
        .. grade.Causes.SelectMany(checks => Explain(grade, checks[0]).Prepend("").Concat(
            checks.Count == 1 ? [] : Wrap(Indent, "the same in " + string.Join(
                ", ", checks.Skip(1).Select(other => other.Check.Id))))),
        .. Rest(grade).SelectMany(paragraph => Wrap("", paragraph).Prepend("")),
    ];

    /// <summary>Why a check did not pass, with its evidence.</summary>
    public static IEnumerable<string> Explain(GradeResult grade, CheckResult result)
    {
        var word = result.Verdict == Verdict.Fail ? result.Word.ToUpperInvariant() : result.Word;
        var head = Wrap($"{word,-9}{result.Check.Id.PadRight(IdWidth)}", result.Sentence);
        if (grade.Baseline.Excuse(result) is { } known)
        {
            return [.. head, .. Wrap(Indent, known.Text)];
        }

        string?[] notes =
        [
            result is { Damage: Damage.Dead, ExitCode: not null } && !grade.Plan.IsSupervised
                ? SupervisorAdvice
                : null,
            result.Repetition,
        ];
        return
        [
            .. head,
            .. result.Verdict == Verdict.Fail ? Wrap(Indent, result.Check.Description) : [],
            .. Evidence(result),
            .. notes.OfType<string>().SelectMany(note => Wrap(Indent, note)),
            .. Again(Indent, grade.Again(result.Check)),
        ];
    }

    /// <summary>The decisive entries, the linter's remedies, and the last output.</summary>
    public static IEnumerable<string> Evidence(CheckResult result)
    {
        var isWeak = result.Verdict == Verdict.Weak;
        var output = isWeak ? [] : result.Output;
        return
        [
            .. Of(result.Evidence.Where(entry => entry.IsDecisive && !isWeak)
                .TakeLast(EvidenceShown).Select(entry => entry with { LeftOut = 0 })),
            .. result.Findings.Where(proven => proven.Finding.Severity > Severity.Hint)
                .DistinctBy(proven => proven.Finding.Rule)
                .SelectMany(proven =>
                    Wrap(Indent, $"{proven.Finding.Rule}: {proven.Finding.Remedy}")),
            .. OutputOf(output.Count > 0 ? result.ExitCode : null, output).Skip(1),
        ];
    }

    /// <summary>What was not judged, and what the baseline no longer needs.</summary>
    public static IEnumerable<string> Rest(GradeResult grade)
    {
        (string Title, Verdict Verdict)[] kinds =
        [
            (CheckResult.Unclear, Verdict.Unclear), ("not judged", Verdict.NotApplicable),
            ("not run", Verdict.Skipped),
        ];
        foreach (var (title, verdict) in kinds.Where(kind => grade.Count(kind.Verdict) > 0))
        {
            yield return $"{title}: " + string.Join("; ", grade.Checks
                .Where(check => check.Verdict == verdict)
                .GroupBy(check => check.Sentence, check => check.Check.Id)
                .Select(ids => $"{JudgementText.List([.. ids])} ({ids.Key})"));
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
            yield return "passes now, and can be deleted from the baseline: "
                + string.Join(", ", grade.NowPassing.Select(check => check.Check.Id));
        }
    }

    private static string Parts(params (int Count, string What)[] parts) => string.Join(
        ", ", parts.Where(part => part.Count > 0).Select(part => $"{part.Count} {part.What}"));
}
