using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>Words what the user did, such as <c>partition 500 agents</c>.</summary>
internal sealed class StoryTitle(ParsedAction action, ActionResult result, Simulator simulator)
{
    private ActionInfo Info => action.Action.Info;

    public string Write()
    {
        if (ShortageAction.IsEnd(action))
        {
            return "end the resource shortage";
        }

        var pairs = action.Pairs.Select(pair => $"{pair.Key}={pair.Value}");
        var given = Info.Parameters
            .Where(parameter => action.Arguments.Given.Contains(parameter.Name))
            .Where(IsListed)
            .ToLookup(parameter => parameter.IsPositional, Describe);
        string[] words = [DescribeDeed(), .. given[true], .. pairs];
        string[] parts = [string.Join(' ', words), .. given[false]];
        return StorySteps.Clip(string.Join(", ", parts));
    }

    /// <summary>The title already names a state, JSON is too long, and the console adds --if-last
    /// by itself.</summary>
    private static bool IsListed(ActionParameter parameter) =>
        parameter.Type is not (ParameterType.State or ParameterType.Json)
        && parameter.Name != UndoAction.IfLast;

    private string DescribeDeed()
    {
        var verb = Info.Name.Split(' ')[^1];
        var targets = DescribeTargets();
        return Info.Name switch
        {
            HealAllAction.Name or HealAllAction.ReleasedName => "heal all",
            "undo" => "undo",
            "master failover" => "fail the master over",
            ShortageAction.Name => "resource shortage",
            "agents gone" => $"mark {targets} as gone",
            "agents new-id" => $"give {targets} a new id",
            MaintenanceAction.Name => $"schedule maintenance of {targets}",
            "tasks unready" or "tasks ready" => $"make {targets} {verb}",
            "tasks force" => $"force {DescribeState()} on {targets}",
            "tasks message" => $"send a message from {targets}:",
            "tasks stick" => $"stall the start of {targets}",
            "tasks drop" => $"drop a message of {targets}",
            "tasks duplicate" or "tasks hold" => $"{verb} updates of {targets}",
            "tasks ignore-kill" => $"ignore KILL for {targets}",
            "tasks flap-health" => $"flap the health of {targets}",
            "frameworks no-offers" => $"stop offers to {targets}",
            "frameworks error" => $"send ERROR to {targets}:",
            "messages hold" => $"hold messages of {targets}",
            "messages send" when action.Arguments.Given.Count > 1 => "edit message",
            "messages send" or "messages drop" => $"{verb} message",
            _ => $"{verb} {targets}",
        };
    }

    private string DescribeState() =>
        EnumNames<TaskState>.ShortName(action.Arguments.State("state"));

    private string DescribeTargets()
    {
        if (Info.Targets is not { } kind)
        {
            return Info.Noun;
        }

        var noun = SelectorParser.WordOf(kind);
        if (result.Touched.Count > 0)
        {
            return Counts.Of(result.Touched, NameOf, noun);
        }

        // A fault rule keeps its selector, which may also match targets that come later.
        var matches = action.Selectors
            .SelectMany(selector => simulator.Targets.Find(kind, selector))
            .ToList();
        return matches switch
        {
            [] => string.Join(' ', action.Selectors),
            [ClusterTask task] => $"{noun} {task.Id.Value}",
            [Agent agent] => $"{noun} {agent.Id.Value}",
            [Framework framework] => $"{noun} {framework.Info.Name}",
            _ => Counts.Of(matches.Count, noun),
        };
    }

    private string NameOf(TouchedTarget target)
    {
        if (target.Kind != TargetKind.Framework)
        {
            return target.Id;
        }

        var frameworks = simulator.FrameworkTable.Known.Concat(simulator.FrameworkTable.Completed);
        var framework = frameworks.FirstOrDefault(known => known.Id.Value == target.Id);
        return framework?.Info.Name ?? target.Id;
    }

    private string Describe(ActionParameter parameter)
    {
        if (parameter.Type == ParameterType.Flag && action.Arguments.Flag(parameter.Name))
        {
            return parameter.Name;
        }

        var value = action.Arguments.Required(parameter.Name).ReplaceLineEndings(" ");
        return parameter.IsPositional ? value : $"{parameter.Name} {value}";
    }
}
