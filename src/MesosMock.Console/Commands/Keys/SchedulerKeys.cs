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
            context => context.Act(SchedulerActions.Replay)),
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
