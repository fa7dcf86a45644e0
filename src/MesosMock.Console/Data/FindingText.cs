namespace MesosMock.Console.Data;

/// <summary>Formats lint findings as coloured text.</summary>
internal static class FindingText
{
    // The maximum number of findings listed above the explanation of a task or framework.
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
        Severity.Error => ThemeMarks.Failed[0],
        Severity.Warning => '!',
        _ => '·',
    };

    public static string TitleOf(Finding finding)
    {
        var title = $"{Severities.NameOf(finding.Severity)} {finding.Rule}";
        return finding.IsIgnored ? $"{title} (ignored)" : title;
    }

    /// <summary>All details of a finding, in lines that are safe for a terminal.</summary>
    public static IEnumerable<(Tone Tone, string Text)> LinesOf(Finding finding)
    {
        yield return (ToneOf(finding), MessageOf(finding));
        yield return (Tone.Text, $"remedy: {finding.Remedy}");
        yield return (Tone.Dim, $"source: {finding.Source}");
        if (finding.Evidence.Count > 0)
        {
            yield return (Tone.Dim, "evidence:");
        }

        foreach (var (tone, text) in EvidenceOf(finding))
        {
            yield return (tone, $"  {text}");
        }

        yield return (Tone.Dim, $"found {OccurrencesOf(finding)}");
    }

    public static IEnumerable<(Tone Tone, string Text)> EvidenceOf(Finding finding)
    {
        foreach (var sequence in finding.Evidence)
        {
            var entry = finding.Entries.FirstOrDefault(kept => kept.Sequence == sequence);
            if (entry.Sequence == sequence)
            {
                yield return (JournalTrail.ToneOf(entry), JournalTrail.LineOf(entry));
            }
            else
            {
                yield return (Tone.Dim, $"entry {sequence} is no longer in the journal");
            }
        }
    }

    public static string OccurrencesOf(Finding finding)
    {
        var first = JournalTrail.TimeOf(finding.First);
        var last = JournalTrail.TimeOf(finding.Last);
        return finding.Count == 1
            ? $"once, at {first:HH:mm:ss.fff}"
            : $"{finding.Count:N0} times, from {first:HH:mm:ss.fff} to {last:HH:mm:ss.fff}";
    }

    /// <summary>A paragraph with the worst findings and their remedies; empty for none.</summary>
    public static string ListOf(Finding[] all, string lintPane)
    {
        var listed = all.Take(ListedMax).Select(
            finding => $"{TitleOf(finding)}: {MessageOf(finding)}\n  remedy: {finding.Remedy}\n");
        var more = all.Length > ListedMax ? $"and {all.Length - ListedMax:N0} more; " : "";
        return $"{string.Concat(listed)}{more}{lintPane} has the evidence";
    }

    /// <summary>The findings for all frameworks with this framework's name.</summary>
    public static IEnumerable<Finding> About(FrameworkView framework, ObservedView view) =>
        view.Lint.Findings.Where(finding => IsSame(finding.Framework, framework.Info.Name));

    /// <summary>The findings about a task. One lint rule tracks a task's name across many
    /// IDs.</summary>
    public static IEnumerable<Finding> About(TaskView task, ObservedView view)
    {
        if (view.FindFramework(task.FrameworkId) is not { } framework)
        {
            return [];
        }

        return About(framework, view).Where(finding => IsAbout(finding, task));
    }

    /// <summary>The narrowest search text of the Lint pane that shows these findings of one
    /// framework.</summary>
    public static string FilterOf(IReadOnlyList<Finding> findings, LintView lint)
    {
        var framework = findings[0].Framework;
        var subjects = findings.Select(finding => finding.Subject);
        var shortest = subjects.MinBy(subject => subject.Length) ?? "";
        var subjectFilter = "";
        if (shortest.Length > 0 && subjects.All(text => text.Contains(shortest)))
        {
            var isWhole = subjects.All(text => text == shortest);
            subjectFilter = WordsOf("subject", ShortNames.Of(shortest), isWhole);
        }

        var isOnlyFramework = lint.Findings.All(finding => finding.Framework == framework);
        if (subjectFilter.Length > 0 && isOnlyFramework)
        {
            return subjectFilter;
        }

        var frameworkFilter = WordsOf("framework", framework, isWhole: true);
        return $"{subjectFilter} {frameworkFilter}".Trim();
    }

    public static string MessageOf(Finding finding) =>
        SafeText.Of(ShortNames.Of(finding.Message));

    /// <summary>A pane's search text does not support quotes, so text with spaces is matched word
    /// by word.</summary>
    private static string WordsOf(string column, string text, bool isWhole)
    {
        if (isWhole && SafeText.IsPlain(text) && !text.Contains(' '))
        {
            return $"{column}:={text}";
        }

        var words = SafeText.Of(text).Split(' ')
            .Select(word => word.TrimStart('=', '<', '>'))
            .Where(word => word.Length > 0);
        return string.Join(' ', words.Select(word => $"{column}:{word}"));
    }

    private static bool IsAbout(Finding finding, TaskView task)
    {
        var name = finding.Rule == "LAUNCH-NO-PAUSE" ? task.Info.Name : task.Id.Value;
        return finding.Subject.Length > 0 && IsSame(finding.Subject, name);
    }

    /// <summary>Whether a finding's text, which the linter may have truncated, matches the full
    /// text.</summary>
    private static bool IsSame(string kept, string whole)
    {
        var start = FindingTable.StartOfTruncated(kept);
        return start is null ? kept == whole : whole.StartsWith(start, StringComparison.Ordinal);
    }
}
