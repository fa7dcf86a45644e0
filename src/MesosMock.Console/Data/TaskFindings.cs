namespace MesosMock.Console.Data;

/// <summary>The linter's findings by task. Immutable, because background threads read it to filter
/// large lists.</summary>
internal sealed class TaskFindings(LintView lint)
{
    // The subjects of all lint findings, for a quick first test, since a list asks for the findings
    // of every row.
    private readonly HashSet<string> _subjects = [.. lint.Findings.Select(found => found.Subject)];
    private readonly string[] _truncatedSubjects =
    [
        .. lint.Findings.Select(found => found.Subject)
            .Select(FindingTable.StartOfTruncated)
            .OfType<string>()
            .Distinct(),
    ];

    public LintView Lint => lint;

    /// <summary>The findings about a task that are not ignored, the worst first.</summary>
    public Finding[] Of(TaskView task, ObservedView? view)
    {
        var mayHaveFindings = MayBeSubject(task.Id.Value) || MayBeSubject(task.Info.Name);
        if (view is null || !mayHaveFindings)
        {
            return [];
        }

        return [.. FindingText.About(task, view).Where(finding => !finding.IsIgnored)];
    }

    public void WriteMark(TaskView task, ObservedView? view, TextLine line)
    {
        if (Of(task, view) is [var worst, ..])
        {
            line.In(FindingText.ToneOf(worst)).Add(' ').Add(FindingText.SignOf(worst.Severity))
                .Add(" lint");
        }
    }

    private bool MayBeSubject(string text)
    {
        foreach (var start in _truncatedSubjects)
        {
            if (text.StartsWith(start, StringComparison.Ordinal))
            {
                return true;
            }
        }

        return _subjects.Contains(text);
    }
}
