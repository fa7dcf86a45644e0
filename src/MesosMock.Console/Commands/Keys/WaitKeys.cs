using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>Finds the key that ends what a story's verdict waits for.</summary>
internal static class WaitKeys
{
    /// <summary>Such as <c>; press u to end it</c>.</summary>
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
            || story.IsRemarkable)
        {
            return null;
        }

        if (story.Awaits is not { } wait)
        {
            // A line that counts does not name the doubt that the key would end.
            var doubt = story.IsAmidFailures ? null : story.Judgement?.Doubt;
            return SuggestForDoubt(doubt, view, context);
        }

        // A shortage has the kind of a ratio, but the user knows it by another name.
        var isShortage = view.ActiveChanges.Any(
            change => change.Action == story.Sequence && change.EndLine == ShortageAction.EndLine);
        var awaitsRatio = wait.Change == ActiveChangeKind.Ratio && !isShortage;
        var isOfRatio = awaitsRatio && story.VerdictSoFar is not null;
        var isNextUndo = view.NextUndo?.Sequence == story.Sequence;
        if (!isNextUndo && !view.ActiveChanges.Any(change => change.Kind == wait.Change))
        {
            return null;
        }

        var name = isNextUndo ? GlobalKeys.Undo : GlobalKeys.ActiveChanges;
        var key = context.FindKey(name, context.Everywhere);
        var awaitsLeader = isNextUndo
            && story.Failure?.Action == ClusterActions.FailOverMaster.Info.Name
            && !view.HasLeader;
        if ((wait.ReturningAgents > 0 || awaitsLeader) && key is not null)
        {
            // The line ends with the countdown to that return.
            return new TextLine().Add(Tone.Dim, ", or now if you press ").Add(Tone.Key, key)
                .Finish();
        }

        // An undo brings the earlier value back, which may be another ratio.
        var verb = isNextUndo && awaitsRatio ? "undo" : "end";
        return Hint(key, isOfRatio ? $"{verb} the ratio" : $"{verb} it");
    }

    private static string EffectOn(StoryWait wait) => wait.ReturningAgents switch
    {
        0 => "end it",
        1 => "bring it back",
        _ => "bring them back",
    };

    private static ToneText? SuggestForDoubt(
        Doubt? doubt, ObservedView view, ConsoleContext context)
    {
        var ofProcess = doubt?.Kind == DoubtKind.FaultActive
            ? view.ActiveChanges.FirstOrDefault(one => one.Kind == ActiveChangeKind.Scheduler)
            : null;
        if ((doubt?.EndLine ?? ofProcess?.EndLine) is not { } line)
        {
            return null;
        }

        // The doubt names only one of the agents that are down.
        var isOfOutage = doubt?.Kind == DoubtKind.NotDetected;
        List<ActiveChange> causes =
        [
            .. from one in view.ActiveChanges
               where isOfOutage ? AgentConditions.IsOutage(one.Condition) : one.EndLine == line
               select one,
        ];
        if (causes is [var only] && view.NextUndo is { } next && only.Action == next.Sequence)
        {
            var undo = context.FindKey(GlobalKeys.Undo, context.Everywhere);
            return Hint(undo, ShortId.Words(next.Label));
        }

        return isOfOutage || causes is not []
            ? Hint(context.FindKey(GlobalKeys.ActiveChanges, context.Everywhere), "end that")
            : Hint(context.Hints.OfCommand(line), "end that", verb: "type");
    }

    private static ToneText? Hint(string? key, string effect, string verb = "press")
    {
        var line = new TextLine().Add(Tone.Dim, $"; {verb} ").Add(Tone.Key, key);
        return key is null ? null : line.Add(Tone.Dim, $" to {effect}").Finish();
    }
}
