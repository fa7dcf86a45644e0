using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Commands;

/// <summary>Finds the key that ends what a story's verdict waits for.</summary>
internal static class WaitKeys
{
    /// <summary>Such as <c>, u brings it back now</c>.</summary>
    /// <returns>Null if the story waits for nothing that a key would end.</returns>
    public static ToneText? Suggest(ActionStory story, ConsoleContext context)
    {
        if (story is { Missed: { } missed, Source: StorySource.Action } && !context.IsReadOnly)
        {
            var undo = context.FindKey(GlobalKeys.Undo, context.Everywhere);
            return Hint(undo, $"{EffectOn(missed)} sooner");
        }

        var isOpen = story.Awaits is not null || StoryText.StateOf(story) == CheckState.Playing;
        if (context.IsReadOnly || context.View is not { } view || !isOpen || !story.HasFailure
            || story.ShownVerdict is Verdict.Fail or Verdict.Weak)
        {
            return null;
        }

        if (story.Awaits is not { } wait)
        {
            // A line that counts does not name the doubt that the key would end.
            var doubt = story.IsAmidFailures ? null : story.Judgement?.Doubt;
            return SuggestForDoubt(doubt, view, context);
        }

        var isOfRatio = wait.Change == ActiveChangeKind.Ratio && story.VerdictSoFar is not null;
        var effect = isOfRatio ? "ends the ratio" : $"{EffectOn(wait)} now";
        if (context.UndoableAction == story.Sequence)
        {
            return Hint(context.FindKey(GlobalKeys.Undo, context.Everywhere), effect);
        }

        return view.ActiveChanges.Any(change => change.Kind == wait.Change)
            ? Hint(context.FindKey(GlobalKeys.ActiveChanges, context.Everywhere), effect)
            : null;
    }

    private static string EffectOn(StoryWait wait) => wait.ReturningAgents switch
    {
        0 => "ends it",
        1 => "brings it back",
        _ => "brings them back",
    };

    private static ToneText? SuggestForDoubt(Doubt? doubt, ClusterView view, ConsoleContext context)
    {
        var ofProcess = doubt?.Kind == DoubtKind.FaultActive
            ? view.ActiveChanges.FirstOrDefault(one => one.Kind == ActiveChangeKind.Scheduler)
            : null;
        if ((doubt?.EndLine ?? ofProcess?.EndLine) is not { } line)
        {
            return null;
        }

        var key = view.ActiveChanges.Any(change => change.EndLine == line)
            ? context.FindKey(GlobalKeys.ActiveChanges, context.Everywhere)
            : context.Hints.OfCommand(line);
        return Hint(key, "ends that");
    }

    private static ToneText? Hint(string? key, string effect)
    {
        var line = new TextLine().Add(Tone.Dim, ", ").Add(Tone.Key, key);
        return key is null ? null : line.Add(Tone.Dim, $" {effect}").Finish();
    }
}
