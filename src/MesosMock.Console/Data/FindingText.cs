namespace MesosMock.Console.Data;

/// <summary>Findings of the linter in words and tones.</summary>
internal static class FindingText
{
    // The most findings that are listed above the explanation of a task or framework.
    private const int ListedMax = 5;

    public static Tone ToneOf(Severity? severity) => severity switch
    {
        Severity.Error => Tone.Failed,
        Severity.Warning => Tone.Changing,
        _ => Tone.Text,
    };

    public static Tone ToneOf(Finding finding) =>
        finding.IsIgnored ? Tone.Away : ToneOf(finding.Severity);

    public static char SignOf(Severity severity) => severity switch
    {
        Severity.Error => '✖',
        Severity.Warning => '!',
        _ => '·',
    };

    public static string TitleOf(Finding finding) =>
        $"{Severities.NameOf(finding.Severity)} {finding.Rule}"
        + (finding.IsIgnored ? " (ignored)" : "");

    /// <summary>All about a finding, in lines that are safe for a terminal.</summary>
    public static IEnumerable<(Tone Tone, string Text)> LinesOf(
        Finding finding, IClusterJournal? journal)
    {
        yield return (ToneOf(finding), MessageOf(finding));
        yield return (Tone.Text, $"remedy: {finding.Remedy}");
        yield return (Tone.Dim, $"source: {finding.Source}");
        if (finding.Evidence.Count > 0)
        {
            yield return (Tone.Dim, "evidence:");
        }

        foreach (var sequence in finding.Evidence)
        {
            yield return journal?.Read(sequence - 1, 1) is [var entry] && entry.Sequence == sequence
                ? (JournalTrail.ToneOf(entry), $"  {ShortId.Shorten(JournalTrail.LineOf(entry))}")
                : (Tone.Dim, $"  entry {sequence} is no longer in the journal");
        }

        var (first, last) = (JournalTrail.TimeOf(finding.First), JournalTrail.TimeOf(finding.Last));
        yield return (Tone.Dim, finding.Count == 1
            ? $"found once, at {first:HH:mm:ss.fff}"
            : $"found {finding.Count:N0} times, from {first:HH:mm:ss.fff} to {last:HH:mm:ss.fff}");
    }

    /// <summary>A paragraph with the worst findings and their remedies; empty for none.</summary>
    public static string ListOf(IEnumerable<Finding> findings)
    {
        Finding[] all = [.. findings];
        var more = all.Length > ListedMax ? $"and {all.Length - ListedMax:N0} more; " : "";
        return all.Length == 0 ? "" : string.Concat(all.Take(ListedMax).Select(finding =>
            $"{TitleOf(finding)}: {MessageOf(finding)}\n  remedy: {finding.Remedy}\n"))
            + $"{more}pane 9 has the evidence\n\n";
    }

    /// <summary>The findings of the frameworks of that name.</summary>
    public static IEnumerable<Finding> About(FrameworkView framework, ClusterView view) =>
        view.Lint.Findings.Where(finding => IsSame(finding.Framework, framework.Info.Name));

    /// <summary>The findings about a task. One rule follows a task's name over many ids.</summary>
    public static IEnumerable<Finding> About(TaskView task, ClusterView view) =>
        view.FindFramework(task.FrameworkId) is { } framework
            ? About(framework, view).Where(finding => finding.Subject.Length > 0 && IsSame(
                finding.Subject,
                finding.Rule == "LAUNCH-NO-PAUSE" ? task.Info.Name : task.Id.Value))
            : [];

    /// <summary>The narrowest filter that matches these findings of one framework.</summary>
    public static string FilterOf(IReadOnlyList<Finding> findings, LintView lint)
    {
        var framework = findings[0].Framework;
        var subjects = findings.Select(finding => finding.Subject);
        var shortest = subjects.MinBy(subject => subject.Length) ?? "";
        var subject = shortest.Length > 0 && subjects.All(text => text.Contains(shortest))
            ? WordsOf("subject", ShortId.Shorten(shortest), subjects.All(text => text == shortest))
            : "";
        return subject.Length > 0 && lint.Findings.All(finding => finding.Framework == framework)
            ? subject
            : $"{subject} {WordsOf("framework", framework, isWhole: true)}".Trim();
    }

    public static string MessageOf(Finding finding) =>
        SafeText.Of(ShortId.Shorten(finding.Message));

    /// <summary>A filter has no quotes, so a text with spaces is asked for word by word.</summary>
    private static string WordsOf(string column, string text, bool isWhole) =>
        isWhole && SafeText.IsPlain(text) && !text.Contains(' ')
            ? $"{column}:={text}"
            : string.Join(' ', SafeText.Of(text).Split(' ')
                .Select(word => word.TrimStart('=', '<', '>')).Where(word => word.Length > 0)
                .Select(word => $"{column}:{word}"));

    /// <summary>Compares with a text that the linter may have truncated.</summary>
    private static bool IsSame(string kept, string whole) => kept == whole
        || (kept is [_, .., '…'] && whole.AsSpan().StartsWith(kept.AsSpan(..^1)));
}
