using System.Drawing;
using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The warnings in the panel: what keeps a framework from its work.</summary>
internal sealed class WarningLines(ConsoleApp app, PanelLines fitter)
{
    private ConsoleContext Context => app.Context;

    /// <summary>Fits the warnings into the panel. If the reasons why nothing launches are cut, the
    /// last row says where to read them.</summary>
    public List<ToneText> Fit(ClusterView view, Size size)
    {
        if (size.Height <= 0)
        {
            return [];
        }

        List<ToneText> lines = [.. StepLines.Cut(WriteWarnings(view, size.Width), size.Height)];
        if (size.Height > 2 && WriteLaunchReasons(view, size.Width).Count() > size.Height)
        {
            lines[^1] = new TextLine().Add(Tone.Dim, "… press ")
                .Add(Tone.Key, app.KeyOf(RowKeys.Describe))
                .Add(Tone.Dim, " on the framework or an agent for the rest").Finish();
        }

        return lines;
    }

    private IEnumerable<ToneText> WriteLaunchReasons(ClusterView view, int width) =>
        (view.OfferReport?.Warnings ?? []).SelectMany(note => new TextLine()
            .Add(Tone.Changing, note.Text)
            .Add(Tone.Text, note.Advice is "" ? "" : $"; {note.Advice}")
            .Finish()
            .Wrap(width, fitter.Wrap));

    /// <summary>Writes the warnings: why frameworks launch nothing, their worst lint finding and
    /// their overdue calls.</summary>
    private IEnumerable<ToneText> WriteWarnings(ClusterView view, int width)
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
            if (wait == waits[0])
            {
                foreach (var line in fitter.Wrap(WaitWords.Advise(wait, view.Now), width - 2))
                {
                    yield return ToneText.Of(Tone.Dim, $"  {line}");
                }
            }
        }
    }
}
