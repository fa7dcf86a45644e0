namespace MesosMock.Console.Commands;

/// <summary>The keys for the framework that the mock runs.</summary>
internal static class SchedulerKeys
{
    public const string Replay = "replay";
    public const string Output = "output";
    public const string Process = "scheduler";

    public static KeyBinding[] Create() =>
    [
        new(Replay, ".", "", "plays the failed story again, with a fresh cluster and framework",
            PlayAgain),
        new(Output, "o", "", "shows the framework's output", context => context.Goto("output"))
        {
            TakesOnlyFreeKeys = true,
        },
        new(Process, "P", "", "restarts, kills or pauses the framework's process", OpenMenu),
    ];

    /// <summary>What to do about a failure.</summary>
    public static ToneText HintAfterFailure(ConsoleContext context) => new TextLine()
        .Add(Tone.Key, context.KeyOf(Output, context.Everywhere))
        .Add(Tone.Dim, " shows its output; fix your code, and ")
        .Add(Tone.Key, context.KeyOf(Replay, context.Everywhere))
        .Add(Tone.Dim, " plays this again")
        .Finish();

    /// <summary>Without a failure the key may be a slip, which would discard the whole run.
    /// </summary>
    private static void PlayAgain(ConsoleContext context)
    {
        void Play() => context.Act(SchedulerActions.Replay);

        if (context.View is { } view && HasOnlyGoodStories(view))
        {
            var detail = "No story has failed. A fresh cluster replaces this one.";
            context.Open(new Question("play all actions again", detail, Play));
            return;
        }

        Play();
    }

    private static bool HasOnlyGoodStories(ClusterView view) =>
        view.Scheduler is { State: not SchedulerState.Exited }
        && view.Stories.Count > 0
        && StoryChoice.FindFailed(view) is null;

    private static void OpenMenu(ConsoleContext context)
    {
        if (context.View?.Scheduler is null)
        {
            context.Notify(SchedulerActions.NoProcess, Tone.Lost);
            return;
        }

        context.Open(ChaosMenus.ForNoun(SchedulerActions.Noun, "scheduler", context));
    }
}
