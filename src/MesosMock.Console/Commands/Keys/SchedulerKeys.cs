namespace MesosMock.Console.Commands;

/// <summary>The key bindings for the framework's process, and for a replay.</summary>
internal static class SchedulerKeys
{
    public const string Replay = "replay";
    public const string Output = "output";
    public const string Process = "scheduler";

    public static KeyBinding[] Create() =>
    [
        new(Replay, ".", "", "plays the failed or weak story again, from a fresh start",
            PlayAgain),
        new(Output, "o", "", "shows the framework's output", ShowOutput)
        {
            TakesOnlyFreeKeys = true,
        },
        new(Process, "P", "", "restarts, kills or pauses the framework's process", OpenMenu),
    ];

    /// <summary>A hint on what to do after a failure.</summary>
    public static ToneText HintAfterFailure(ConsoleContext context)
    {
        if (!CanReplay(context))
        {
            return HintBeforeVerdict(context);
        }

        if (context.View?.Scheduler is null)
        {
            var startOver = (ResetKeys.Name, "starts over without it");
            return new TextLine().Add(Tone.Dim, "fix your code, and ")
                .Add(Hint(context, (Replay, "plays this again"), startOver))
                .Finish();
        }

        return DemoKeys.SuggestAfterFailure(context) ?? new TextLine()
            .Add(Tone.Key, context.KeyOf(ChooseOutputKey(context), context.Everywhere))
            .Add(Tone.Dim, " shows its output; fix your code, and ")
            .Add(Tone.Key, context.KeyOf(Replay, context.Everywhere))
            .Add(Tone.Dim, " plays this again")
            .Finish();
    }

    /// <summary>A hint for a framework that has a problem, and still has time.</summary>
    public static ToneText HintBeforeVerdict(ConsoleContext context)
    {
        List<(string, string)> keys = [];
        if (context.View?.Scheduler is not null)
        {
            keys.Add((ChooseOutputKey(context), "shows its output"));
        }

        if (CanReplay(context))
        {
            keys.Add((Replay, "plays this again"));
        }

        return Hint(context, [.. keys]);
    }

    /// <summary>A hint with the keyboard shortcuts for the test that <c>--console</c>
    /// runs.</summary>
    public static ToneText HintForTest(CheckRun test, ConsoleContext context)
    {
        var steps = (GlobalKeys.Stories, "all steps");
        if (test.IsOver)
        {
            var output = (ChooseOutputKey(context), "output");
            return Hint(context, (Replay, "plays the test again"), output, steps);
        }

        var pause = context.View is { Clock.IsPaused: true } ? "goes on" : "pauses";
        return Hint(context, ("pause", pause), ("break", "breakpoint"), (Replay, "again"), steps);
    }

    public static ToneText HintAtPrompt(ConsoleContext context)
    {
        if (FindDebugger(context) is null)
        {
            return ToneText.Of(
                Tone.Dim, "only the mock's own console can type there, if it may act");
        }

        string[] names = [ChooseOutputKey(context), Output];
        var keys = names.Distinct().Select(name => context.KeyOf(name, context.Everywhere));
        return new TextLine().Add(Tone.Key, string.Join(' ', keys))
            .Add(Tone.Dim, " types a command for the debugger, such as c to go on")
            .Finish();
    }

    public static ToneText Hint(ConsoleContext context, params (string Name, string Text)[] keys)
    {
        var line = new TextLine();
        foreach (var (name, text) in keys)
        {
            line.Add(Tone.Key, context.KeyOf(name, context.Everywhere)).Add(Tone.Dim, $" {text}  ");
        }

        return line.Finish();
    }

    /// <summary>The binding that shows the framework's output. On a real task, the usual key shows
    /// that task's output.</summary>
    public static string ChooseOutputKey(ConsoleContext context) =>
        context.View is { Options.RunsTasks: true } ? GlobalKeys.NameOf('0') : Output;

    /// <summary>No scenario repeats the edit or the drop of one message, and the mock cannot stop a
    /// framework that it does not run.</summary>
    private static bool CanReplay(ConsoleContext context)
    {
        if (context.View is not { } view)
        {
            return false;
        }

        var chosen = StoryChoice.FindToReplay(view)?.Sequence;
        var played = view.Stories.Where(story => chosen is null || story.Sequence == chosen);
        return !played.Any(story => story.NeedsMessageChange
            || (view.Scheduler is null && story.Moment is { WasAway: true }));
    }

    private static Action<string>? FindDebugger(ConsoleContext context) =>
        context.IsReadOnly ? null : context.Sources.TypeToDebugger;

    private static void ShowOutput(ConsoleContext context)
    {
        context.Goto("output");
        if (context.View?.Scheduler?.Prompt is { } prompt && FindDebugger(context) is { } type)
        {
            var field = new FormField(prompt, "such as p NAME, n (next line) or c (go on)", "");
            context.Open(new Form("command for the debugger", [field], texts => type(texts[0])));
        }
    }

    /// <summary>Replays all actions on a fresh cluster. Asks first if nothing has failed, since an
    /// accidental key press would discard the cluster's state.</summary>
    private static void PlayAgain(ConsoleContext context)
    {
        void Play() => context.Act(SchedulerActions.Replay);

        if (context.View is { } view && context.Checks.Test is null && HasOnlyGoodStories(view))
        {
            var detail = "No story has failed. A fresh cluster replaces this one.";
            context.Open(new Question("play all actions again", detail, Play));
            return;
        }

        if (context.View is { Origin.Resets: > 0, Stories: [], Played: null, Scheduler: null })
        {
            var detail = "The reset has dropped the stories, so there is no failure to play again.";
            context.Open(new Question("test only the framework's start", detail, Play));
            return;
        }

        Play();
    }

    private static bool HasOnlyGoodStories(ClusterView view) =>
        view.Scheduler is not { State: SchedulerState.Exited }
        && view.Stories.Any(story => story.Source == StorySource.Action || story.FirstHit > 0)
        && StoryChoice.FindToReplay(view) is null;

    private static void OpenMenu(ConsoleContext context)
    {
        if (context.View?.Scheduler is null)
        {
            context.Notify(SchedulerActions.NoProcess, Tone.Lost);
            return;
        }

        var bugs = DemoKeys.EntriesOf(context);
        context.Open(ChaosMenus.ForNoun(SchedulerActions.Noun, context, bugs));
    }
}
