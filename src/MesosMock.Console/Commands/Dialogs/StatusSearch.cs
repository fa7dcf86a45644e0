using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Agents;

namespace MesosMock.Console.Commands;

/// <summary>A task state and a reason that a typed text names, such as a line of a log.</summary>
/// <param name="State">The named state, or else the usual one of the reason.</param>
/// <param name="Reason">The named reason; null for none.</param>
/// <param name="IsCertain">Whether a name has its prefix, and so can mean nothing else.</param>
internal sealed partial record StatusSearch(
    TaskState State, TaskStatusReason? Reason, bool IsCertain)
{
    /// <summary>The action that causes this status.</summary>
    public string Action => IsOfHealthCheck ? HealthActions.Unhealthy : TaskAction.ForceName;

    /// <summary>What follows the action's targets, with a space before it; may be empty.</summary>
    public string Arguments =>
        IsOfHealthCheck ? "" : $" {EnumNames<TaskState>.ShortName(State)}{ReasonOption}";

    private bool IsOfHealthCheck =>
        State == TaskState.Running && Reason == TaskStatusReason.TaskHealthCheckStatusUpdated;

    private string ReasonOption =>
        Reason is { } why ? $" --reason {EnumNames<TaskStatusReason>.ShortName(why)}" : "";

    /// <returns>Null if the text names neither a state nor a reason.</returns>
    public static StatusSearch? Read(string text)
    {
        var words = NonWord().Split(text.ToUpperInvariant()).Where(word => word is not "").ToList();
        var whole = string.Join('_', words);
        return Find([whole, .. words], isCertain: true)
            ?? Find([$"TASK_{whole}", $"REASON_{whole}"], isCertain: false);
    }

    private static StatusSearch? Find(string[] names, bool isCertain)
    {
        var reason = names
            .Select(name => name.Replace(WireNames.AgentReasonPrefix, "REASON_AGENT_"))
            .Select(EnumNames<TaskStatusReason>.Find)
            .FirstOrDefault(found => found is not null);

        // A log writes a transition with its new state last.
        var state = names.Select(EnumNames<TaskState>.Find).LastOrDefault(one => one is not null);
        if (reason is { } named)
        {
            state ??= TaskReasons.UsualStateOf(named);
        }

        return state is { } known ? new(known, reason, isCertain) : null;
    }

    [GeneratedRegex(@"\W+")]
    private static partial Regex NonWord();
}
