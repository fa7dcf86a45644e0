using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The key bindings for the framework's process, and for a replay.</summary>
internal static class SchedulerKeys
{
    public const string Replay = "replay";
    public const string Output = "output";
    public const string Process = "scheduler";
    public const char OutputPaneNumber = '0';

    private const string Replaces = "A fresh cluster replaces this one.";

    public static readonly (string Name, string Text) ReplayHint =
        (Replay, "to replay the failure");

    public static KeyBinding[] Create() =>
    [
        new(Replay, ".", "replays the story that went wrong on a fresh cluster",
            PlayAgain),
        new(Output, "o", "shows the framework's output", ShowOutput)
        {
            TakesOnlyFreeKeys = true,
        },
        new(Process, "P", "restarts, kills or pauses the framework's process", OpenMenu),
    ];

    /// <summary>A hint on what to do after a failure.</summary>
    public static ToneText HintAfterFailure(ConsoleContext context)
    {
        if (context.View is { } view && ChooseTested(view) is { Remedy: { } remedy })
        {
            return ToneText.Of(Tone.Text, SafeText.Of($"To replay it, {remedy}"));
        }

        if (!CanReplay(context))
        {
            return HintBeforeVerdict(context);
        }

        if (context.View?.Scheduler is null)
        {
            // A framework that is only away may be in a debugger, with nothing to fix.
            var isOnlyAway = context.View?.StoriesByLastAction is
                [.., { Verdict: Verdict.Open, Judgement.Problem.Kind: ProblemKind.NotSubscribed }];
            return new TextLine().Add(Tone.Text, isOnlyAway ? "" : "Fix your code. ")
                .Add(context.Hints.Offer(ReplayHint, (ResetKeys.Name, "to start over")))
                .Finish();
        }

        return DemoKeys.SuggestAfterFailure(context) ?? context.Hints.Offer(
            [.. OutputHint(context), (Replay, "to replay the failure after your fix")]);
    }

    /// <summary>A hint for a framework that has a problem, and still has time.</summary>
    /// <param name="context">The console.</param>
    /// <param name="first">The keys to offer before the usual ones.</param>
    public static ToneText HintBeforeVerdict(
        ConsoleContext context, params (string Name, string Text)[] first)
    {
        List<(string, string)> keys = [.. first];
        if (context.View?.Scheduler is not null)
        {
            keys.AddRange(OutputHint(context));
        }

        if (CanReplay(context))
        {
            keys.Add(first is [] ? ReplayHint : (Replay, "to replay"));
        }

        return context.Hints.Offer([.. keys]);
    }

    /// <summary>A hint with the keyboard shortcuts for the test that <c>--console</c>
    /// runs.</summary>
    public static ToneText HintForTest(CheckRun test, ConsoleContext context)
    {
        (string, string)[] steps = context.Hints.Followed.Has(HintTopic.Stories)
            ? []
            : [(GlobalKeys.Stories, "for all steps")];
        if (test.IsOver)
        {
            return context.Hints.Offer(
                [(Replay, "to replay the test"), .. OutputHint(context), .. steps]);
        }

        var pause = context.View is { Clock.IsPaused: true } ? "to go on" : "to pause";
        return context.Hints.Offer([("pause", pause), (Replay, "to replay"), .. steps]);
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
        return KeyHints.Instruct(
            (string.Join(' ', keys), "to type a command for the debugger, such as c to go on"));
    }

    /// <returns>Empty once the user has looked at the output.</returns>
    public static (string Name, string Text)[] OutputHint(ConsoleContext context) =>
        context.Hints.Followed.Has(HintTopic.Output)
            ? []
            : [(ChooseOutputKey(context), "for its output")];

    /// <summary>The binding that shows the framework's output. On a real task, the usual key shows
    /// that task's output.</summary>
    public static string ChooseOutputKey(ConsoleContext context) =>
        context.View is { Options.RunsTasks: true } ? GlobalKeys.NameOf(OutputPaneNumber) : Output;

    public static void PlayStory(ActionStory story, ConsoleContext context) => AskIfLong(
        story.Sequence, () => context.Act($"{SchedulerActions.Replay} {story.Sequence}"), context);

    /// <summary>No scenario repeats the edit or the drop of one message, or tests a second
    /// framework.</summary>
    private static bool CanReplay(ConsoleContext context)
    {
        if (context.View is not { } view)
        {
            return false;
        }

        var chosen = StoryChoice.FindToReplay(view)?.Sequence;
        var played = view.Stories.Where(story => chosen is null || story.Sequence == chosen);
        return !played.Any(story => story.NeedsMessageChange)
            && ChooseTested(view).Untested is null;
    }

    private static TestedChoice ChooseTested(ObservedView view) =>
        TestedChoice.Of(view, StoryChoice.FindToReplay(view)?.Sequence);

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
            var detail = $"No story has failed. {FindLength(story: null, context)}{Replaces}";
            context.Open(new Question("replay all actions", detail, Play));
            return;
        }

        if (context.View is { Origin.Resets: > 0, Stories: [], Played: null, Scheduler: null })
        {
            var detail = "The reset has discarded the stories, so there is no failure to replay.";
            context.Open(new Question("test only the framework's start", detail, Play));
            return;
        }

        var chosen = context.View is { } current ? StoryChoice.FindToReplay(current) : null;
        AskIfLong(chosen?.Sequence, Play, context);
    }

    /// <param name="story">The story to replay; null for all.</param>
    /// <param name="play">Asks the mock for the replay.</param>
    /// <param name="context">The console.</param>
    private static void AskIfLong(long? story, Action play, ConsoleContext context)
    {
        if (context.Checks.Test is null && FindLength(story, context) is { } length)
        {
            var title = story is null ? "replay all actions" : "replay the story";
            context.Open(new Question(title, length + Replaces, play));
            return;
        }

        play();
    }

    /// <returns>A sentence with a final space; null unless the replay takes long.</returns>
    private static string? FindLength(long? story, ConsoleContext context)
    {
        if (context.View is not { } view)
        {
            return null;
        }

        var source = new ScenarioSource(Path: "", view, Marked: new HashSet<long>());
        var scenario = context.Sources.PreviewReplay(source with { Story = story });
        return ReplayLength.Describe(scenario?.Duration ?? TimeSpan.Zero) is { } length
            ? $"The replay takes {length}. "
            : null;
    }

    private static bool HasOnlyGoodStories(ObservedView view) =>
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

        context.Open(ChaosMenus.ForProcess(DemoKeys.EntriesOf(context), context));
    }
}
