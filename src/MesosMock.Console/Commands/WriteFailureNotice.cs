namespace MesosMock.Console.Commands;

/// <summary>Tells of the files that the mock or this console could not write.</summary>
internal static class WriteFailureNotice
{
    private const int LabelsInBriefMax = 2;

    /// <summary>Such as <c>not written: record, journal</c>.</summary>
    /// <param name="failures">At least one failure.</param>
    /// <param name="isBrief">Whether many files are only counted.</param>
    public static string Summarize(IReadOnlyList<WriteFailure> failures, bool isBrief = false)
    {
        string[] labels =
            [.. failures.OrderBy(one => one.File).Select(one => one.Label).Distinct()];
        var named = isBrief && labels.Length > LabelsInBriefMax
            ? $"{labels[0]} +{labels.Length - 1}"
            : string.Join(", ", labels);
        return $"not written: {named}";
    }

    /// <summary>Opens the page with each file and its cause.</summary>
    public static void Open(ConsoleContext context)
    {
        var lines = context.WriteFailures.Select(failure => failure.Text);
        context.Open(new TextPage("not written", string.Join('\n', lines)));
    }
}
