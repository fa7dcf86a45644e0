using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>A snapshot of a fault rule. Immutable.</summary>
internal sealed class FaultView
{
    internal FaultView()
    {
    }

    [SetsRequiredMembers]
    internal FaultView(FaultRule rule)
    {
        Replicas = rule.Replicas;
        Successors = rule.Names;
        Number = rule.Number;
        FaultId = rule.Options.Fault;
        Selector = rule.Target;
        State = rule.State;
        Probability = rule.Options.Probability;
        Opportunities = rule.Opportunities;
        Fired = rule.Fired;
        HealsAt = rule.HealsAt;
        Parameters = rule.Options.Parameters;
        HasRunOut = !rule.IsActive && (rule.State != FaultState.Disarmed || rule.Fired > 0);
        Name = rule.Name;
    }

    internal required ImmutableHashSet<(FrameworkId Framework, int Replica)> Replicas { get; init; }

    internal required ImmutableHashSet<(FrameworkId Framework, string Name)>
        Successors
    { get; init; }

    /// <summary>Whether the rule was armed or fired, and no longer acts.</summary>
    internal required bool HasRunOut { get; init; }

    /// <inheritdoc cref="FaultRule.Name"/>
    internal required string Name { get; init; }

    /// <summary>Whether the fault rule applies to a task, as its target or a replacement
    /// task.</summary>
    /// <param name="task">The task.</param>
    /// <param name="view">The snapshot that contains the task.</param>
    public bool IsFor(TaskView task, ClusterView view)
    {
        if (Selector is not null && Selector.IsFor(task, view))
        {
            return true;
        }

        return Replicas.Contains((task.FrameworkId, task.Replica))
            || Successors.Contains((task.FrameworkId, task.Info.Name));
    }

    /// <summary>The fault rule's number.</summary>
    public required int Number { get; init; }

    /// <summary>The catalogue id of the rule's fault.</summary>
    public required string FaultId { get; init; }

    /// <summary>The rule's target; null for everything that its fault applies to.</summary>
    public required Selector? Selector { get; init; }

    /// <summary>The fault rule's target selector as text.</summary>
    public string? Target => field ??= Selector?.ToString();

    /// <summary>Whether the fault rule is armed, spent, healed and so on.</summary>
    public required FaultState State { get; init; }

    /// <summary>Probability that the fault rule fires at each opportunity.</summary>
    public required double Probability { get; init; }

    /// <summary>How often the fault rule could have fired since it was armed.</summary>
    public required long Opportunities { get; init; }

    /// <summary>How often the rule fired since it was armed, including dry runs.</summary>
    public required long Fired { get; init; }

    /// <summary>When the fault rule heals by itself; null for never.</summary>
    public required Instant? HealsAt { get; init; }

    /// <summary>The fault's own parameters as text.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> Parameters { get; init; }
}
