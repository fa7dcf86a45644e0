using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>What makes two actions the same failure, whatever their targets and times.</summary>
/// <param name="Action">The action's name.</param>
/// <param name="State">The state that it gives its tasks; null if it names none.</param>
internal sealed record FailureKind(string Action, TaskState? State)
{
    public static FailureKind Of(ParsedAction action)
    {
        var info = action.Action.Info;
        var forcesState = info.Parameters.Any(one => one is { Type: ParameterType.State });
        return new(info.Name, forcesState ? action.Arguments.State(TaskAction.State) : null);
    }
}
