using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Stories;

/// <summary>What makes two actions the same failure, whatever their targets and times.</summary>
/// <param name="Action">The action's name.</param>
/// <param name="State">The state that it gives its tasks; null if it names none.</param>
/// <param name="Subject">The fault that it adds, or the ratios that it sets; else empty.</param>
internal sealed record FailureKind(string Action, TaskState? State, string Subject)
{
    public static FailureKind Of(ParsedAction action)
    {
        var info = action.Action.Info;
        var forcesState = info.Parameters.Any(one => one is { Type: ParameterType.State });
        TaskState? state = forcesState ? action.Arguments.State(TaskAction.State) : null;
        return new(info.Name, state, SubjectOf(action));
    }

    private static string SubjectOf(ParsedAction action)
    {
        if (action.Action is not SetRatios)
        {
            return action.Action is AddFault ? action.Arguments.Required(AddFault.Id) : "";
        }

        var names = action.Pairs.Select(pair => EmulationSettings.Find(pair.Key)?.Name);
        return string.Join(' ', names.Order(StringComparer.Ordinal));
    }
}
