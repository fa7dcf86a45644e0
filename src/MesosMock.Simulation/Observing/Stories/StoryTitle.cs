namespace MesosMock.Simulation.Stories;

/// <summary>Describes what the user did, such as <c>partition 500 agents</c>.</summary>
internal sealed class StoryTitle(ParsedAction action, ActionResult result, Simulator simulator)
{
    /// <summary>The fault rules that the action has added.</summary>
    public IReadOnlyList<FaultRule> Rules { get; init; } = [];

    private ActionInfo Info => action.Action.Info;

    public string Write()
    {
        if (ShortageAction.IsEnd(action))
        {
            return "end the resource shortage";
        }

        // The numbers of actions and of fault rules are only for action lines.
        if (action.Action is UndoAction)
        {
            return DescribeAction();
        }

        if (action.Action is FaultAction && FaultAction.FindRule(action, simulator) is { } rule)
        {
            var verb = Info.Name == FaultAction.Heal ? "undo" : Info.Name.Split(' ')[^1];
            return $"{verb} {FaultNames.Of(rule.Definition.Id)}";
        }

        var pairs = action.Pairs.Select(pair => $"{pair.Key}={pair.Value}");
        var given = Info.Parameters
            .Where(parameter => action.Arguments.Given.Contains(parameter.Name))
            .Where(IsListed)
            .ToLookup(parameter => parameter.IsPositional, Describe);
        string[] words = [DescribeAction(), .. given[true], .. pairs];
        string[] parts = [string.Join(' ', words), .. given[false]];
        return StorySteps.Keep(string.Join(", ", parts));
    }

    /// <summary>A story's title omits some parameters: it already names a state, and JSON is too
    /// long.</summary>
    private static bool IsListed(ActionParameter parameter) =>
        parameter.Type is not (ParameterType.State or ParameterType.Json);

    private string DescribeAction()
    {
        var verb = Info.Name.Split(' ')[^1];
        var targets = DescribeTargets();
        return Info.StoryTitle?.Invoke(targets, action) ?? $"{verb} {targets}";
    }

    private string DescribeTargets()
    {
        if (Info.Targets is not { } kind)
        {
            return Info.Noun;
        }

        var noun = SelectorParser.WordOf(kind);
        if (result.Touched.Count > 1 && FindGroup() is { } group)
        {
            return GroupNames.WithCount(group, result.Touched.Count, noun);
        }

        if (result.Touched.Count > 0)
        {
            return Counts.Of(result.Touched, NameOf, noun);
        }

        // A fault rule keeps its selector, which may also match targets that come later.
        var matches = action.Selectors
            .SelectMany(selector => simulator.ActionTargets.Find(kind, selector))
            .ToList();
        if (Rules is [var rule] && rule.CountTargets() is var taken and > 0 && taken < matches.Count
            && action.Mode != TargetMode.All)
        {
            return $"{taken:N0} of {Counts.Of(matches.Count, noun)}";
        }

        return matches switch
        {
            [] => string.Join(' ', action.Selectors),
            [ClusterTask task] => $"{noun} {task.Label.Text}",
            [Agent agent] => $"{noun} {agent.Id.Value}",
            [Framework framework] => $"{noun} {framework.Info.Name}",
            _ => Counts.Of(matches.Count, noun),
        };
    }

    /// <returns>Null unless the action takes a whole group of agents, or all on them.</returns>
    private string? FindGroup()
    {
        var takesSome = Info.Parameters.Where(parameter => parameter.Type == ParameterType.Mode)
            .Any(parameter => action.Arguments.Given.Contains(parameter.Name));
        return !takesSome && action.Selectors is [var selector]
            ? GroupNames.Find(selector, simulator.AgentTable.All)
            : null;
    }

    private string NameOf(TouchedTarget target)
    {
        if (target.Kind == TargetKind.Task)
        {
            return LabelOf(target.Id).Text;
        }

        if (target.Kind != TargetKind.Framework)
        {
            return target.Id;
        }

        var frameworks = simulator.FrameworkTable.Known.Concat(simulator.FrameworkTable.Completed);
        var framework = frameworks.FirstOrDefault(known => known.Id.Value == target.Id);
        return framework?.Info.Name ?? target.Id;
    }

    private TaskLabel LabelOf(string id)
    {
        var owner = simulator.FrameworkTable.Known
            .FirstOrDefault(known => known.Tasks.Find(new(id)) is not null);
        return result.Facts.Tasks.FirstOrDefault(task => task.Id == id)?.Label
            ?? simulator.Journal.TaskNames.Find(id, owner);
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
