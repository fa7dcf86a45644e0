using System.Diagnostics;

namespace MesosMock.Simulation.Actions;

/// <summary>The words for the actions that add one fault of the catalogue for their targets.
/// </summary>
internal static class FaultShortcutText
{
    public static string TitleOf(ParsedAction line, TargetNames targets) =>
        WordsOf(line, targets).Title;

    /// <summary>What the top line and an undo call the action's rule.</summary>
    public static string NameOf(ParsedAction line, TargetNames targets) =>
        WordsOf(line, targets).Name;

    public static string AnswerOf(ParsedAction line, ActionDetails details, bool waitsForLaunch)
    {
        var length = details.FaultLength is { } time ? $" for {DurationText.Format(time)}" : "";
        var namesLaunch = line.Arguments.Has(FaultShortcut.Next);
        var start = waitsForLaunch && !namesLaunch ? ", when it is launched again" : "";
        return WordsOf(line, details.Targets).Answer + length + start;
    }

    private static Words WordsOf(ParsedAction line, TargetNames targets)
    {
        var (all, names, _) = targets;
        var next = line.Arguments.Text(FaultShortcut.Next)?.ToLowerInvariant();
        var message = next == "kill" ? "KILL" : next;
        return line.Action.Info.Name switch
        {
            "tasks duplicate" => new(
                $"duplicate updates of {all}",
                $"updates of {all} are sent more than once",
                $"duplicate updates of {names}"),
            "tasks stick" => new(
                $"stall the start of {all}",
                $"{all} will stall in STAGING",
                $"stalled start of {names}"),
            "tasks drop" => new(
                $"lose the next {message} of {all}",
                $"the next {message} of {all} will be lost",
                $"lost {message} of {names}"),
            "tasks ignore-kill" => new(
                $"ignore KILL for {all}",
                $"a KILL for {all} will be ignored",
                $"ignored KILL of {names}"),
            "tasks hold" => new(
                $"hold updates of {all}",
                $"updates of {all} are held until others overtake them",
                $"held updates of {names}"),
            "tasks crash-loop" => new(
                $"crash-loop {all}",
                $"{all} will fail soon after each start",
                $"crash loop of {names}"),
            "tasks flap-health" => new(
                $"flap the health of {all}",
                $"the health of {all} flaps",
                $"flapping health of {names}"),
            "agents black-hole" => new(
                $"make {all} a black hole",
                $"every launch on {all} fails",
                $"black hole on {names}"),
            "frameworks throttle" => new(
                $"throttle the connection of {all}",
                $"the connection of {all} is slow",
                $"slow connection of {names}"),
            "frameworks silence" => new(
                $"silence the connection of {all}",
                $"the connection of {all} is silent",
                $"silent connection of {names}"),
            "messages hold" => new(
                $"hold messages of {all}",
                $"messages of {all} are held",
                $"held messages of {names}"),
            var name => throw new UnreachableException($"The action {name} has no words."),
        };
    }

    private sealed record Words(string Title, string Answer, string Name);
}
