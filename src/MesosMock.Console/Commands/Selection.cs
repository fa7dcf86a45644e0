using System.Collections.ObjectModel;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>The selected or marked rows, and their related objects.</summary>
/// <param name="Kind">The kind of the rows.</param>
/// <param name="View">The snapshot that contains the rows.</param>
internal sealed record Selection(TargetKind Kind, ObservedView View)
{
    public IReadOnlyList<FrameworkId> Frameworks { get; init; } = [];

    public IReadOnlyList<AgentView> Agents { get; init; } = [];

    /// <summary>The tasks of the selection; for a selected agent, its first running task.</summary>
    public IReadOnlyList<TaskView> Tasks { get; init; } = [];

    public IReadOnlyList<OfferView> Offers { get; init; } = [];

    /// <summary>The group that the user has chosen; null for single rows.</summary>
    public ChosenGroup? Group { get; init; }

    /// <summary>Removes the marks by which the user has chosen the rows; null without marks.
    /// </summary>
    public Action? Unmark { get; init; }

    public static Selection Of(IReadOnlyList<FrameworkView> frameworks, ObservedView view) =>
        new(TargetKind.Framework, view)
        {
            Frameworks = [.. frameworks.Select(framework => framework.Id)],
            Offers = [.. frameworks.SelectMany(framework => framework.Offers)],
        };

    public static Selection Of(IReadOnlyList<AgentView> agents, ObservedView view) =>
        new(TargetKind.Agent, view)
        {
            Agents = agents,
            Tasks = [.. agents.Select(FindRunningTask).OfType<TaskView>()],
            Offers = [.. agents.SelectMany(agent => agent.Offers)],
        };

    public static Selection Of(IReadOnlyList<TaskView> tasks, ObservedView view) =>
        OfAgents(tasks.Select(task => task.AgentId), view) with
        {
            Kind = TargetKind.Task,
            Frameworks = [.. tasks.Select(task => task.FrameworkId).Distinct()],
            Tasks = tasks,
        };

    public static Selection Of(IReadOnlyList<OfferView> offers, ObservedView view) =>
        OfAgents(offers.Select(offer => offer.AgentId), view) with
        {
            Kind = TargetKind.Offer,
            Offers = offers,
        };

    /// <summary>The selected targets of one kind, from which an action's selector is
    /// built.</summary>
    public IReadOnlyList<TargetKey> KeysOf(TargetKind kind)
    {
        var keys = kind switch
        {
            TargetKind.Task => TaskRows.NamesOf(Tasks, TaskRows.AllOf(View)),
            TargetKind.Agent => KeysOf(Agents.Select(agent => agent.Id.Value)),
            TargetKind.Offer => KeysOf(Offers.Select(offer => offer.Id.Value)),
            _ => KeysOf(Frameworks.Select(id => id.Value)),
        };
        return MarkedTargets.Of(keys, Unmark);
    }

    public ChaosRequest RequestOf(string action, TargetKind kind, string arguments = "") =>
        ChaosMenus.RequestOf(action, ChaosMenus.NounOf(kind), KeysOf(kind), arguments);

    private static Selection OfAgents(IEnumerable<AgentId> ids, ObservedView view) =>
        Of(ids.Distinct().Select(view.FindAgent).OfType<AgentView>().ToArray(), view);

    private static TaskView? FindRunningTask(AgentView agent) =>
        agent.Tasks.FirstOrDefault(task => task.State == TaskState.Running);

    private IReadOnlyList<TargetKey> KeysOf(IEnumerable<string> ids)
    {
        TargetKey[] keys = [.. ids.Select(id => new TargetKey(id))];
        return Group is null ? keys : new TargetGroup(keys, Group);
    }
}

/// <summary>A group of agents that the user has chosen as a whole.</summary>
/// <param name="Name">The group's name, such as <c>rack r2</c>.</param>
/// <param name="Condition">What selects exactly its agents, such as <c>rack=r2</c>; null if only
/// their IDs do.</param>
internal sealed record ChosenGroup(string Name, string? Condition);

/// <summary>The agents or offers of a group, which dialogs and action lines need not name each.
/// </summary>
internal sealed class TargetGroup(IList<TargetKey> keys, ChosenGroup group)
    : ReadOnlyCollection<TargetKey>(keys)
{
    public ChosenGroup Group => group;
}

/// <summary>The targets of marked rows. The marks end when an action on them is sent, since they
/// would take the next key, too.</summary>
internal sealed class MarkedTargets(IList<TargetKey> keys, Action unmark)
    : ReadOnlyCollection<TargetKey>(keys)
{
    /// <param name="keys">The targets.</param>
    /// <param name="unmark">Removes their marks; null if they have none.</param>
    public static IReadOnlyList<TargetKey> Of(IReadOnlyList<TargetKey> keys, Action? unmark) =>
        unmark is null ? keys : new MarkedTargets([.. keys], unmark);

    public void Unmark() => unmark();
}
