using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The first line of the screen. It sums up outages, faults and ratios; in a narrow
/// terminal, the other parts are dropped first.</summary>
internal static class StatusLine
{
    private const string ReadOnly = " read-only ";

    // A status line that is too wide drops its parts, highest rank first. It keeps these ranks.
    private const int Essential = 0;
    private const int Summary = -1;

    // Ratios give way to the parts up to this rank, which include the address.
    private const int Clock = 5;

    public static bool Write(ConsoleApp app, TextLine line)
    {
        var room = line.Room;
        if (app.Context.IsReadOnly)
        {
            room -= ReadOnly.Length + 1;
        }

        var parts = FitNames(app.Context, room);
        while (WidthOf(parts) > room && parts.Exists(part => part.Rank > Essential))
        {
            var highest = parts.Max(part => part.Rank);
            parts.RemoveAll(part => part.Rank == highest);
        }

        // What is active matters more than the count of passes or of warnings.
        if (WidthOf(parts) > room)
        {
            parts = parts.ConvertAll(part => part with { Text = part.Brief ?? part.Text });
        }

        // If the status line is still too wide, one summary replaces the last outages, faults and
        // ratios.
        if (WidthOf(parts) > room && parts.Exists(part => part.IsActive))
        {
            var all = app.Context.View?.ActiveChanges ?? [];
            var key = app.KeyOf(GlobalKeys.ActiveChanges);
            var summary = $"press {key} for {Counts.Of(all.Count, "active fault")}";
            var hasFailure = all.Any(item => ActiveChangeText.ToneOf(item) == Tone.Failed);
            var tone = hasFailure ? Tone.Failed : Tone.Changing;
            parts.Add(new Part(Summary, ToneText.Of(tone, summary)));
        }

        while (WidthOf(parts) > room && parts.Exists(part => part.IsActive))
        {
            parts.RemoveAt(parts.FindLastIndex(part => part.IsActive));
        }

        foreach (var (place, part) in parts.Index())
        {
            line.Add(Tone.Text, place == 0 ? " " : "  ").Add(part.Text);
        }

        if (app.Context.IsReadOnly)
        {
            line.PadTo(room).Add(Tone.Danger, ReadOnly);
        }

        return true;
    }

    /// <summary>The width of the status line's parts, with one space before the first and two
    /// before each other.</summary>
    private static int WidthOf(List<Part> parts) =>
        parts.Sum(part => part.Text.Columns + 2) - 1;

    /// <summary>The parts, with as many names of faults and ratios as leave room for the clock. The
    /// others are only counted.</summary>
    private static List<Part> FitNames(ConsoleContext context, int room)
    {
        var ratios = context.View?.ActiveChanges.Count(item => item.Ratio is not null) ?? 0;
        var parts = PartsOf(context, namedRatios: ratios, namesFaults: true);
        if (!Fits())
        {
            parts = PartsOf(context, namedRatios: ratios, namesFaults: false);
        }

        for (var named = ratios - 1; ratios > 1 && named >= 0 && !Fits(); named--)
        {
            parts = PartsOf(context, named, namesFaults: false);
        }

        return parts;

        bool Fits() => WidthOf(parts.FindAll(part => part.Rank <= Clock)) <= room;
    }

    private static List<Part> PartsOf(ConsoleContext context, int namedRatios, bool namesFaults)
    {
        // The address gives way to the key that explains a write failure.
        Part[] notice = [.. WriteFailuresOf(context)];
        List<Part> parts =
        [
            new(Rank: 6, ToneText.Of(Tone.Title, "MesosMock")),
            ConnectionOf(context.Sources, urlRank: notice is [] ? 1 : 2),
            .. notice,
        ];
        if (context.Sources.Problem.Length > 0 || context.View is not { } view)
        {
            return parts;
        }

        var uptime = new TextLine().Add(Tone.Dim, "up ").In(Tone.Text)
            .AddTime(view.Now - view.StartedAt);
        parts.Add(new Part(Clock, uptime.Finish()));
        parts.Add(new Part(Essential, MasterText.DescribeLeader(view)));
        parts.AddRange(ActiveChangesOf(view, namedRatios, namesFaults));

        // A check keeps its limits.
        if (view.Options.Design.HasNoTimeLimit
            && context.Checks.Playing is null or { Entry.IsReplay: true })
        {
            parts.Add(new Part(Essential, ToneText.Of(Tone.Changing, ExpectationText.NoTimeLimit)));
        }

        if (BreakKeys.FindStopped(context) is { } stopped)
        {
            var key = context.KeyOf(BreakKeys.Name, context.Everywhere);
            var hint = $"press {key} to open {stopped.Message.Describe().Type}";
            parts.Add(new Part(Rank: 2, ToneText.Of(Tone.Changing, hint)));
        }

        var checkRank = context.Checks.Playing is null ? 4 : Essential;
        parts.Add(new Part(checkRank, context.Checks.Summarize()));
        parts.Add(new Part(Essential, context.Verdicts.Count())
        {
            Brief = context.Verdicts.Count(onlyWorst: true),
        });
        var findings = view.Lint.From(Severity.Warning).CountBy(row => row.Severity).ToList();
        parts.Add(new Part(Essential, LintOf(findings)) { Brief = LintOf(findings.Take(1)) });
        parts.Add(new Part(Rank: 8, ToneText.Of(Tone.Dim, CountsOf(view))));
        parts.RemoveAll(part => part.Text.Text.Length == 0);
        return parts;
    }

    private static Part ConnectionOf(ConsoleSources sources, int urlRank)
    {
        if (sources.Url.Length == 0)
        {
            return new Part(Rank: 2, ToneText.Of(Tone.Changing, "starting…"));
        }

        if (sources.Problem.Length > 0)
        {
            return new Part(Essential, ToneText.Of(Tone.Failed, sources.Problem));
        }

        return new Part(urlRank, ToneText.Of(Tone.Accent, sources.Url));
    }

    /// <summary>The notice comes before all that may be cut, and is never dropped.</summary>
    private static IEnumerable<Part> WriteFailuresOf(ConsoleContext context)
    {
        if (context.WriteFailures is not [_, ..] failures)
        {
            yield break;
        }

        yield return new Part(Essential, Notice(isBrief: false)) { Brief = Notice(isBrief: true) };
        if (context.FindKey(GlobalKeys.ActiveChanges, context.Everywhere) is { } key)
        {
            yield return new Part(Rank: 1, ToneText.Of(Tone.Failed, $"press {key} for the cause"));
        }

        ToneText Notice(bool isBrief) => new TextLine().In(Tone.Failed, RowLook.Alarm)
            .Add($" {WriteFailureNotice.Summarize(failures, isBrief)} ").Finish();
    }

    private static string CountsOf(ObservedView view)
    {
        var registered = view.Agents.Count;
        var listed = view.ListedAgents.Count(agent => !agent.HasLeft);
        var agents = registered < listed ? $"{registered:N0}/{listed:N0}" : $"{registered:N0}";
        var noun = listed == 1 ? "agent" : "agents";
        var count = view.Frameworks.Count;
        var frameworks = count > 0 ? $"{Counts.Of(count, "framework")}  " : "";
        return $"{frameworks}{agents} {noun}";
    }

    /// <summary>The clock comes first in the status line, since it explains why nothing else
    /// moves.</summary>
    private static IEnumerable<Part> ActiveChangesOf(
        ObservedView view, int namedRatios, bool namesFaults)
    {
        var counts = view.ActiveChanges.CountBy(item => item.Kind).ToDictionary();
        HashSet<string> shown = [];
        var byIsRatio = view.ActiveChanges.ToLookup(item => item.Ratio is not null);
        var others = byIsRatio[false].GroupBy(item => (item.Kind, item.Rule, item.SharedText))
            .Select(alike => alike.First() with
            {
                Text = alike.Key.SharedText,
                Until = alike.Max(item => item.Until),
            })
            .OrderBy(item => item.Kind != ActiveChangeKind.Clock);
        foreach (var item in others.Concat(JoinRatios([.. byIsRatio[true]], namedRatios)))
        {
            var text = namesFaults && item.Kind == ActiveChangeKind.Fault
                ? ActiveChangeText.LineOf(item, view.Now)
                : Summarize(item, view, counts[item.Kind]);
            if (shown.Add(text))
            {
                var line = new TextLine().In(ActiveChangeText.ToneOf(item), RowLook.Alarm);
                yield return new Part(Essential, line.Add($" {text} ").Finish())
                {
                    IsActive = true,
                };
            }
        }
    }

    /// <summary>Such as <c>failing 20%, losing 5% of jobs</c> and <c>+1 ratio</c>.</summary>
    private static IEnumerable<ActiveChange> JoinRatios(ActiveChange[] ratios, int named)
    {
        foreach (var alike in ratios[..named].GroupBy(item => (item.Ratio?.Whole, item.Until)))
        {
            var parts = string.Join(", ", alike.Select(item => item.Ratio?.Part));
            yield return alike.First() with { Text = $"{parts} {alike.Key.Whole}" };
        }

        if (named < ratios.Length)
        {
            var count = Counts.Of(ratios.Length - named, "ratio");
            yield return ratios[^1] with { Text = named > 0 ? $"+{count}" : count, Until = null };
        }
    }

    private static string Summarize(ActiveChange item, ObservedView view, int countOfKind)
    {
        var line = ActiveChangeText.LineOf(item, view.Now);
        return item switch
        {
            { Kind: ActiveChangeKind.Fault } when countOfKind > 1 => $"{countOfKind:N0} faults",
            { Kind: ActiveChangeKind.Breakpoint } => Counts.Of(countOfKind, "breakpoint"),
            { IsPause: true } when view.Breaks.Current is not null => $"{line} at a breakpoint",
            _ => line,
        };
    }

    private static ToneText LintOf(IEnumerable<KeyValuePair<Severity, int>> counts)
    {
        var line = new TextLine();
        foreach (var (severity, count) in counts)
        {
            var prefix = line.Span.Length == 0 ? "lint: " : ", ";
            line.Add(FindingText.ToneOf(severity), prefix)
                .Add(Counts.Of(count, Severities.NameOf(severity)));
        }

        return line.Finish();
    }

    /// <param name="Rank">Parts with the highest rank are dropped first; a rank of 0 or less is
    /// never dropped.</param>
    /// <param name="Text">The part's text.</param>
    private sealed record Part(int Rank, ToneText Text)
    {
        public bool IsActive { get; init; }

        /// <summary>A shorter text for a narrow line; null for none.</summary>
        public ToneText? Brief { get; init; }
    }
}
