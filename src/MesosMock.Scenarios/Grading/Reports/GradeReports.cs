using System.Text.Json;

namespace MesosMock.Scenarios.Grading;

/// <summary>Writes the results of <c>grade</c> as report files and for GitHub.</summary>
internal sealed class GradeReports(GradeResult grade) : IReports
{
    private const string Command = "grade";
    private const string Title = $"mesosmock {Command}";

    // GitHub shows 10 annotations of a kind for each workflow step.
    private const int AnnotationsMax = 10;

    /// <summary>That of the checks, unless something else has ended the run.</summary>
    public RunOutcome Outcome { get; init; } = grade.Outcome;

    private FrameworkFacts Facts => grade.Facts;

    private List<Cause> Causes => field ??= [.. grade.Causes.Where(cause => cause.IsBlamed)];

    private IEnumerable<CheckResult> NoteworthyFirst => Causes
        .SelectMany(cause => cause.Checks, (_, found) => found.Result)
        .Union(grade.Noteworthy)
        .Union(grade.Checks);

    private string Kind => Facts.AbortReason is null ? TextTypes.WordOf(Facts.Kind) : "";

    public void WriteJson(Stream stream) => JsonParts.WriteReport(stream, Outcome, json =>
    {
        json.WriteString("profile", TextTypes.WordOf(grade.Plan.Profile));
        json.WriteNumber("seed", grade.Plan.Server.Cluster.Seed);
        json.WriteSeconds("seconds", grade.Duration.TotalSeconds);
        json.WriteString("trouble", Facts.AbortReason ?? grade.WhyUntested);
        json.WriteStartObject("framework");
        json.WriteString("name", Facts.Seen.Name);
        json.WriteString("kind", Facts.AbortReason is null ? Kind : null);
        json.WriteNumberOrNull("level", Facts.Seen.Replicas);
        json.WriteString("found_out", Facts.How);
        json.WriteString("compared_by", Facts.Seen.Naming);
        json.WriteString("expects", GradeText.DescribeExpectation(grade));
        json.WriteStrings("others", Facts.Seen.Others);
        json.WriteEndObject();
        json.WriteObjects("checks", grade.Checks, check => Write(json, check));
        json.WriteObjects("not_counted", grade.Unplanned, check => Write(json, check));
        json.WriteObjects("causes", Causes, cause => Write(json, cause));
        json.Write(grade.LateFindings);
    });

    public void WriteJUnit(Stream stream)
    {
        var suite = new JUnitSuite(
            Title,
            grade.Duration,
            [
                ("framework", Facts.Seen.Name ?? ""),
                ("seed", $"{grade.Plan.Server.Cluster.Seed}"),
                ("kind", Kind),
                ("level", $"{Facts.Seen.Replicas}"),
            ],
            [.. grade.Checks.Select(CaseOf)],
            GradeText.Summary(grade));
        JUnitFile.Write(stream, Command, [suite], Outcome);
    }

    public void WriteHtml(Stream stream) => HtmlPage.Write(
        stream,
        $"{Title}: {grade.Name}",
        [
            Outcome.Line,
            string.Join("; ", GradeText.Tally(grade).Select(DescribeTally)),
            GradeText.DescribeFramework(Facts),
            GradeText.DescribeExpectation(grade) is { } expects
                ? $"{GradeText.Settings(grade)}; the mock {expects}"
                : GradeText.Settings(grade),
            .. GradeText.Rest(grade),
        ],
        [.. NoteworthyFirst.Select(SectionOf)]);

    /// <summary>The workflow commands that make GitHub show the checks that did not pass.</summary>
    public IEnumerable<string> Annotations()
    {
        var kinds = grade.Remarkable
            .Concat(grade.Checks.Where(check => check.IsBroken))
            .Where(check => grade.Baseline.Excuse(check) is null)
            .ToLookup(AnnotationKindOf);
        foreach (var kind in kinds)
        {
            // If there are too many annotations, the last one counts the rest.
            var areTooMany = kind.Count() > AnnotationsMax;
            var shown = areTooMany ? AnnotationsMax - 1 : kind.Count();
            foreach (var check in kind.Take(shown))
            {
                var again = grade.Again(check.Check);
                var sentence = check.WithQuestion(check.Sentence);
                yield return $"::{kind.Key} title={check.Check.Id} {check.Word}::"
                    + $"{Escape(sentence)}%0Aagain: {Escape(again.Line)}"
                    + $"%0Aconsole: {Escape(again.InConsole().Line)}"
                    + string.Concat(again.Notes.Select(note => $"%0A{Escape(note)}"));
            }

            if (areTooMany)
            {
                yield return $"::{kind.Key} title={Title}::{kind.Count() - shown} more in the log";
            }
        }

        if (!Outcome.IsSuccess && !kinds.Contains("error"))
        {
            yield return $"::error title={Title}::{Escape(Outcome.Reason)}";
        }

        static string Escape(string text) =>
            SafeText.Of(text).Replace("%", "%25", StringComparison.Ordinal);
    }

    private static bool HasAlikeJobs(CheckResult result) => result.Jobs is { AreAlike: true };

    private static string DescribeTally((string What, string Number, string Parts) row) =>
        row.Parts.Length > 0
            ? $"{row.What} {row.Number} ({row.Parts})"
            : $"{row.What} {row.Number}";

    private static void Write(Utf8JsonWriter json, Cause cause)
    {
        var text = new CauseText(cause);
        json.WriteString("title", text.Title);
        json.WriteString("remedy", text.Remedy);
        var ids = cause.Checks.Select(one => CheckIds.InFiles(one.Result.Check.Id));
        json.WriteStrings("checks", ids);
        json.Write(cause.Checks[0].Evidence);
    }

    /// <returns>Null unless the framework is to blame.</returns>
    private Cause? CauseOf(CheckResult result) =>
        Causes.Find(cause => cause.Find(result) is not null);

    private HtmlGroup GroupOf(Cause cause)
    {
        var text = new CauseText(cause);
        return new(Causes.IndexOf(cause), text.Title, text.Remedy);
    }

    private string AnnotationKindOf(CheckResult check) =>
        check.Verdict == Verdict.Weak && !grade.Fails(check) ? "warning" : "error";

    private void Write(Utf8JsonWriter json, CheckResult result)
    {
        json.WriteString("id", CheckIds.InFiles(result.Check.Id));
        json.WriteString("story", result.Check.Description);
        json.WriteString("verdict", result.VerdictWord);
        json.WriteString("damage", result.Damage is null ? null : result.Word);
        json.WriteString("price", result.Verdict == Verdict.Weak ? result.Word : null);
        json.WriteString("sentence", result.Sentence);
        json.WriteQuestion(result.Judgement);
        json.WriteStrings("unverified", result.Unverified);
        json.WriteStrings("notes", result.Notes);
        json.WriteSeconds("seconds", result.Duration.TotalSeconds);
        json.WriteString("known", grade.Baseline.Excuse(result)?.Because);
        json.WriteString("repetition", result.Repetition);

        // Write "started_anew" only because format 1 of the JSON report has it. Each check has a
        // fresh start now, so it is always null.
        json.WriteNull("started_anew");
        json.Write(grade.Again(result.Check));
        json.WriteNumberOrNull("exit_code", result.ExitCode);
        json.WriteStrings("output", result.Output);
        json.Write(result.Evidence);
        json.Write(result.Jobs);
        json.Write(result.Findings);
        json.Write(result.Timeline);
    }

    private JUnitCase CaseOf(CheckResult result)
    {
        var known = grade.Baseline.Excuse(result);
        var outcome = result.Verdict switch
        {
            Verdict.NotApplicable or Verdict.Skipped => JUnitOutcome.Skipped,
            Verdict.Unclear => JUnitOutcome.Error,
            _ => grade.Fails(result) ? JUnitOutcome.Failure : JUnitOutcome.Passed,
        };
        if (known is not null && outcome != JUnitOutcome.Passed)
        {
            outcome = JUnitOutcome.Skipped;
        }

        var id = CheckIds.InFiles(result.Check.Id);
        var family = id.Split('-')[0];
        return new JUnitCase($"{Command}.{family}", id, result.Duration, outcome)
        {
            Type = result.Word,
            Message = known?.Text ?? result.WithQuestion(result.Sentence),
            Lines = result.Verdict is Verdict.Weak or Verdict.Fail or Verdict.Unclear
                ? [.. GradeText.Explain(grade, result, CauseOf(result))]
                : [],
        };
    }

    private HtmlSection SectionOf(CheckResult result)
    {
        var word = result.Word == result.VerdictWord
            ? result.Word
            : $"{result.VerdictWord}: {result.Word}";
        var known = grade.Baseline.Excuse(result);
        if (known is not null)
        {
            word += " (known)";
        }

        string?[] notes =
        [
            known?.Text,
            result.Played?.LikelyCause is { } likely ? $"likely cause: {likely}" : null,
            .. result.Notes,
            result.Repetition,
        ];
        var cause = CauseOf(result);

        // The page says only once that jobs cannot be told apart.
        var isSaidAlready = HasAlikeJobs(result) && result != NoteworthyFirst.First(HasAlikeJobs);
        return new(result.Check.Id, result.Verdict, word, result.Sentence)
        {
            Description = result.Check.Description,
            Duration = result.Duration,
            Notes = [.. notes.OfType<string>()],
            Jobs = isSaidAlready ? null : result.Jobs,
            Timeline = result.Timeline,
            Group = cause is null ? null : GroupOf(cause),
            Evidence = cause?.Find(result)?.Evidence ?? result.Evidence,
            Findings = result.Findings,
            Output = result.Output,
            Again = grade.Again(result.Check),
        };
    }
}
