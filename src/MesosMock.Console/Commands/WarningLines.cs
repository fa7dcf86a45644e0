using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>The warnings in the panel: what keeps a framework from its work.</summary>
internal sealed class WarningLines(ConsoleApp app, PanelLines fitter)
{
    private const int NotesMax = 2;

    // A refusal needs its cause and its remedy, even if nothing else fits.
    private const int RefusalRowsMin = 2;

    private ConsoleContext Context => app.Context;

    /// <summary>The rows above all others: the requests that the master has refused, and the
    /// misspelt names of a process that has exited without a story.</summary>
    public List<ToneText> FitRefusals(ObservedView view, Size size)
    {
        var hasStories = view.StoriesByLastAction.Count > 0;
        var notes = FindNotes(view, RequestNoteKind.Refused);
        if (ShowsMisspeltFirst(view))
        {
            notes = notes.Concat(FindNotes(view, RequestNoteKind.Misspelt));
        }

        // The story of an action keeps its verdict. Only the newest note may be cut.
        var room = hasStories ? size.Height - 1 : size.Height;
        var half = Math.Max(RefusalRowsMin, size.Height / 2);
        List<ToneText> rows = [];
        foreach (var note in notes.Take(NotesMax))
        {
            var own = WriteNote(note, size.Width);
            if (rows.Count == 0 && room > 0)
            {
                rows.AddRange(StepLines.Cut(own, room));
            }
            else if (rows.Count + own.Count <= Math.Min(room, half))
            {
                rows.AddRange(own);
            }
        }

        return rows;
    }

    /// <summary>Fits the warnings into the panel. If the reasons why nothing launches are cut, the
    /// last row says where to read them.</summary>
    public List<ToneText> Fit(ObservedView view, Size size)
    {
        if (size.Height <= 0)
        {
            return [];
        }

        List<ToneText> lines = [.. StepLines.Cut(WriteAll(view, size.Width), size.Height)];
        if (size.Height > 2 && WriteLaunchReasons(view, size.Width).Count() > size.Height)
        {
            lines[^1] = new TextLine().Add(Tone.Dim, "… press ")
                .Add(Tone.Key, app.KeyOf(RowKeys.Describe))
                .Add(Tone.Dim, " on the framework or an agent for the rest").Finish();
        }

        return lines;
    }

    private static bool ShowsMisspeltFirst(ObservedView view) =>
        view is { Scheduler.State: SchedulerState.Exited, StoriesByLastAction: [] };

    private static IEnumerable<RequestNote> FindNotes(ObservedView view, RequestNoteKind kind) =>
        view.RequestNotes.Where(note => note.Kind == kind)
            .OrderByDescending(note => note.Symptom);

    /// <summary>Whether a framework's misspelt answer to offers causes a symptom.</summary>
    private static bool IsExplained(ObservedView view, string? frameworkId, OfferSymptom symptom) =>
        symptom != OfferSymptom.None
        && frameworkId is not null
        && view.FindFramework(new(frameworkId))?.StreamId is { } stream
        && FindNotes(view, RequestNoteKind.Misspelt)
            .Any(note => note.Symptom == symptom && note.StreamId == stream);

    /// <summary>The remedy has a row of its own, unless all fits into one.</summary>
    private List<ToneText> WriteNote(RequestNote note, int width)
    {
        var (cause, tone) = note.Kind switch
        {
            RequestNoteKind.Refused =>
                (ToneText.Of(Tone.Failed, $"{ThemeMarks.Failed} {note.Cause}"), Tone.Text),
            RequestNoteKind.Misspelt => (ToneText.Of(Tone.Changing, note.Cause), Tone.Text),
            _ => (ToneText.Of(Tone.Dim, note.Cause), Tone.Dim),
        };
        var whole = new TextLine().Add(cause).Add(tone, $"; {note.Remedy}").Finish();
        var remedy = ToneText.Of(tone, $"  {note.Remedy}");
        return whole.Columns <= width
            ? [whole]
            : [.. cause.Wrap(width, fitter.Wrap), .. remedy.Wrap(width, fitter.Wrap)];
    }

    private IEnumerable<ToneText> WriteNotes(ObservedView view, RequestNoteKind kind, int width) =>
        FindNotes(view, kind).Take(NotesMax).SelectMany(note => WriteNote(note, width));

    private IEnumerable<ToneText> WriteLaunchReasons(ObservedView view, int width) =>
        (view.OfferReport?.Warnings ?? [])
        .Where(note => !IsExplained(view, note.FrameworkId, note.Symptom))
        .SelectMany(note => new TextLine()
            .Add(Tone.Changing, note.Text)
            .Add(Tone.Text, note.Advice is "" ? "" : $"; {note.Advice}")
            .Finish()
            .Wrap(width, fitter.Wrap));

    /// <summary>A misspelt name comes first, since it may cause all the other warnings. A name of
    /// a newer Mesos comes last, and gives way to stories.</summary>
    private IEnumerable<ToneText> WriteAll(ObservedView view, int width)
    {
        var misspelt =
            ShowsMisspeltFirst(view) ? [] : WriteNotes(view, RequestNoteKind.Misspelt, width);
        var unknown =
            view.StoriesByLastAction is [] ? WriteNotes(view, RequestNoteKind.Unknown, width) : [];
        return misspelt.Concat(WriteWarnings(view, width)).Concat(unknown);
    }

    /// <summary>Writes the warnings: why frameworks launch nothing, their worst lint finding and
    /// their overdue calls.</summary>
    private IEnumerable<ToneText> WriteWarnings(ObservedView view, int width)
    {
        var ofEarlierId = RestartHints.WarnOfEarlierId(Context)?.Wrap(width, fitter.Wrap) ?? [];
        foreach (var line in ofEarlierId.Concat(WriteLaunchReasons(view, width)))
        {
            yield return line;
        }

        // The story of a disconnection already says that the framework is disconnected.
        var hasStories = view.Stories.Count > 0;
        bool IsInStory(FrameworkWait wait) => hasStories && wait.Kind == WaitKind.Subscribe;
        FrameworkWait[] waits = [.. view.Waits.Where(wait => !IsInStory(wait))];

        // If stories are shown, only one line may be left for warnings. Show an overdue call there,
        // because the status line already counts the lint findings.
        var hidesFinding = hasStories && waits.Length > 0;
        var shown = view.StoriesByLastAction.TakeLast(1);
        var told = shown.SelectMany(story => story.Findings).Select(one => one.Rule).ToList();
        var untold = view.Lint.From(Severity.Warning).Where(one => !told.Contains(one.Rule));
        if (!hidesFinding && untold.FirstOrDefault() is { } worst)
        {
            var title = $"{Context.Hints.Lint}: lint {FindingText.TitleOf(worst)}: ";
            var finding = new TextLine()
                .Add(FindingText.ToneOf(worst), title)
                .Add(Tone.Text, FindingText.MessageOf(worst));
            foreach (var line in fitter.Fit(finding.Finish()).Wrap(width, fitter.Wrap))
            {
                yield return line;
            }
        }

        foreach (var wait in waits)
        {
            if (wait.Kind != WaitKind.Acknowledge || !told.Contains(AckMissing.Id))
            {
                var overdue = ShortNames.Of(WaitWords.Tell(wait, view.Now));
                yield return fitter.Fit(ToneText.Of(Tone.Changing, overdue));
            }

            // Show the advice for the longest overdue call, which usually helps most.
            var misleads = wait.Kind == WaitKind.AnswerOffers
                && IsExplained(view, wait.FrameworkId.Value, OfferSymptom.Unanswered);
            if (wait == waits[0] && !misleads)
            {
                foreach (var line in fitter.Wrap(WaitWords.Advise(wait, view.Now), width - 2))
                {
                    yield return ToneText.Of(Tone.Dim, $"  {line}");
                }
            }
        }
    }
}
