using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>The panel below the board while the user debugs: the steps of the test that
/// <c>--console</c> runs, or the prompt of the framework's debugger.</summary>
internal sealed class TestPanel(ConsoleContext context, Size size, PanelLines fitter)
{
    /// <returns>Null if there is neither a test nor a debugger prompt.</returns>
    public IReadOnlyList<ToneText>? Write(ObservedView view)
    {
        if (view.Scheduler is { Prompt: not null } scheduler)
        {
            return WritePrompt(scheduler, view.Clock.IsPaused);
        }

        return context.Checks.Current is { IsOfCommand: true } run ? WriteTest(run, view) : null;
    }

    private List<ToneText> WritePrompt(SchedulerView scheduler, bool isPaused)
    {
        var pauseKey = context.KeyOf("pause", context.Everywhere);
        var clock = isPaused ? "time stands still" : $"press {pauseKey} to stop time";
        var text = $"  {ThemeMarks.Changing} the framework waits in a debugger "
            + $"at {scheduler.Prompt}; {clock}";
        List<ToneText> lines =
        [
            .. scheduler.Output.TakeLast(size.Height)
                .Select(line => StoryText.OutputLineOf(line.Text)),
            .. Wrap(ToneText.Of(Tone.Changing, text)),
            SchedulerKeys.HintAtPrompt(context),
        ];
        return [.. lines.TakeLast(size.Height)];
    }

    private List<ToneText> WriteTest(CheckRun run, ObservedView view)
    {
        var footer = WriteFooter(run, view);

        // A crash, or the story of a failure, gets up to half of the rows, plus any rows that the
        // steps leave free.
        var room = size.Height - footer.Count;
        var crash = view.Scheduler is { ExitCode: not (null or 0) } exited ? exited.LastLines : [];
        var story = run.State == CheckState.Fail ? WriteStory(run, view, room / 2) : [];
        var reserved = crash.Count > 0 ? Math.Min(crash.Count, room / 2) : story.Count();
        var steps = StepLines.Around(run.Steps, room - reserved, Wrap);
        room -= steps.Count;
        var rest = crash.Count > 0
            ? crash.TakeLast(room).Select(StoryText.OutputLineOf)
            : WriteStory(run, view, room);
        return [.. steps, .. rest, .. footer];
    }

    private IEnumerable<ToneText> WriteStory(CheckRun run, ObservedView view, int height) =>
        height > 0 && CheckStory.Of(run, view.Stories) is { } story
            ? StoryText.Choose(story, height).Steps
                .Select(one => fitter.Fit(one.Step, one.FollowsGap))
            : [];

    /// <summary>The test panel's footer: the test's state and the key hints. They share one line
    /// while the test runs without a note.</summary>
    private List<ToneText> WriteFooter(CheckRun run, ObservedView view)
    {
        var hint = context.Checks.Suggest();
        if (run is { IsOver: false, Note: null, Steps: [.., var last] })
        {
            var word = view.Clock.IsPaused ? "paused at" : "playing";
            var step = run.Steps[StepLines.FindFocus(run.Steps)].Number;
            var line = new TextLine().Add(Tone.Changing, $"{word} step {step} of {last.Number}  ");
            return [line.Add(hint ?? ToneText.Of(Tone.Dim, "")).Finish()];
        }

        // A note, and the mistakes of a file that has no steps to show, have no short form.
        var height = Math.Max(1, run.Steps.Count == 0 ? size.Height : size.Height / 2);
        var lines = run is { IsOver: true, Steps.Count: > 0 }
            ? fitter.Fit(CheckText.VerdictOf(run), height)
            : [.. StepLines.Cut(Wrap(fitter.Fit(CheckText.LineOf(run))), height)];
        if (AnswerKeys.FindNewest(context) is { } question)
        {
            lines.AddRange(AnswerKeys.Describe(question, context).Select(fitter.Cut));
        }

        if (lines.Count + 1 < size.Height && hint is not null)
        {
            lines.Add(hint);
        }

        return lines;
    }

    private IEnumerable<ToneText> Wrap(ToneText line) => line.Wrap(size.Width, fitter.Wrap);
}
