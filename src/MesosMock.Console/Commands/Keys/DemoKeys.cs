using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The menu entries that plant the demo framework's bugs, and the hints that lead from a
/// bug to its test.</summary>
internal static class DemoKeys
{
    private const char Remove = '0';

    private static readonly (string Name, string Text) PlantHint =
        (SchedulerKeys.Process, "to plant a bug in the demo framework, and then trigger it");

    public static MenuEntry[] EntriesOf(ConsoleContext context)
    {
        if (context.Sources.Demo is not { IsFramework: true } demo)
        {
            return [];
        }

        var plant = demo.Bugs.Select((bug, place) =>
            new MenuEntry((char)(Remove + 1 + place), $"it {bug.Text}", () => Plant(bug))
            {
                Note = $"trigger: {bug.Trigger} ({KeysOf(bug, context)})",
                Help = $"Restarts the demo framework with --bug {bug.Name}.",
            });
        var remove = new MenuEntry(Remove, "remove the bug", () => Plant(bug: null))
        {
            Help = "Restarts the demo framework without a bug.",
        };
        return demo.Bug is null ? [.. plant] : [remove, .. plant];

        void Plant(BugChoice? bug)
        {
            if (context.RefusesChanges())
            {
                return;
            }

            // A restart is no action, so the verdict would count it as the framework's behaviour.
            var isRecovering = context.View?.StoriesByLastAction
                is [.., { Outcome: StoryOutcome.Recovering or StoryOutcome.Disturbed }];
            if (isRecovering || context.Checks.Playing is not null)
            {
                context.Notify("wait for the verdict first; a restart would change it", Tone.Lost);
                return;
            }

            demo.Plant(bug);
            if (bug is not null)
            {
                context.Goto("board");
            }

            context.Notify(bug is null ? "the bug is removed" : $"the demo now {bug.Text}");
        }
    }

    /// <summary>The next step before the bug has shown; null for none.</summary>
    public static ToneText? SuggestFailure(ConsoleContext context)
    {
        if (context.Sources.Demo is not { Bug: { } bug } demo)
        {
            return null;
        }

        var newest = context.View?.StoriesByLastAction is [.., var story] ? story : null;
        if (newest?.Time >= demo.PlantedAt && newest.Verdict != Verdict.Pass)
        {
            return newest.Outcome is StoryOutcome.Open or StoryOutcome.Recovering
                ? ToneText.Of(Tone.Dim, "the mock watches what the demo does")
                : null;
        }

        // A failure before the restarted framework has subscribed would miss the bug.
        return context.Checks.Framework?.ReregisteredAt >= demo.PlantedAt
            ? KeyHints.Instruct((KeysOf(bug, context), $"to trigger the bug: the demo {bug.Text}"))
            : ToneText.Of(Tone.Dim, "the demo framework starts with the bug");
    }

    /// <summary>The next step after a story has failed; null for another framework.</summary>
    public static ToneText? SuggestAfterFailure(ConsoleContext context)
    {
        if (context.Sources.Demo is not { IsFramework: true } demo)
        {
            return null;
        }

        if (demo.Bug is null)
        {
            return new TextLine().Add(Tone.Text, "The demo has no bug now. ")
                .Add(context.Hints.Offer(
                    (SchedulerKeys.Replay, "to replay the failure on a fresh cluster")))
                .Finish();
        }

        var remove = $"{context.KeyOf(SchedulerKeys.Process, context.Everywhere)} {Remove}";
        var output = SchedulerKeys.OutputHint(context)
            .Select(hint => (context.KeyOf(hint.Name, context.Everywhere), hint.Text));
        return KeyHints.Instruct([.. output, (remove, "to remove the bug")]);
    }

    /// <summary>The first step. In the large demo, that is the partition of a rack.</summary>
    public static ToneText Welcome(ConsoleApp app)
    {
        var context = app.Context;
        if (context.Sources.Demo is not { IsLarge: true }
            || app.Pane.FindSelection()?.Group is not { } group)
        {
            return context.Hints.Offer(PlantHint);
        }

        var keys = $"{app.KeyOf(RowKeys.PartitionName)} Enter";
        return KeyHints.Instruct((keys, $"to partition {group.Name}, and watch its tasks move"));
    }

    /// <summary>The tour goes on after the first step of the large demo; null otherwise.</summary>
    public static ToneText? SuggestBug(ConsoleContext context) =>
        context.Sources.Demo is { IsLarge: true, IsFramework: true } demo
        && demo.PlantedAt == default
        && context.View?.Stories is [{ Verdict: Verdict.Pass }]
        && !context.IsReadOnly
            ? context.Hints.Offer(PlantHint)
            : null;

    /// <summary>The user's keys for a bug's default ones: a menu's key, and a letter.</summary>
    private static string KeysOf(BugChoice bug, ConsoleContext context)
    {
        var usual = bug.Keys[..1];
        var name = MainKeys.Break.Keys.First(key => key.Key == usual).Names[0];
        var bindings = context.PaneBindings();

        // The classic keys reach the task states only through the menu of actions.
        return name == "force" && context.FindKey(name, bindings) is null
            ? $"{context.KeyOf("chaos", bindings)} {bug.Keys}"
            : context.KeyOf(name, bindings) + bug.Keys[1..];
    }
}
