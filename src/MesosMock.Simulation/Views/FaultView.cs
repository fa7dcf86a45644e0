using System.Collections.Immutable;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>A snapshot of a fault rule. Immutable.</summary>
internal sealed partial class FaultView
{
    private readonly ImmutableHashSet<(FrameworkId Framework, int Replica)> _replicas;
    private readonly ImmutableHashSet<(FrameworkId Framework, string Name)> _successors;

    internal FaultView(FaultRule rule)
    {
        _replicas = rule.Replicas;
        _successors = rule.Names;
        Number = rule.Number;
        FaultId = rule.Options.Fault;
        Selector = rule.Target;
        Target = rule.Target?.ToString();
        State = rule.State;
        Probability = rule.Options.Probability;
        Opportunities = rule.Opportunities;
        Fired = rule.Fired;
        HealsAt = rule.HealsAt;
        Parameters = rule.Options.Parameters;
        HasRunOut = !rule.IsActive && (rule.State != FaultState.Disarmed || rule.Fired > 0);
        Name = rule.Name;
    }

    /// <summary>Whether the rule was armed or fired, and no longer acts.</summary>
    internal bool HasRunOut { get; }

    /// <inheritdoc cref="FaultRule.Name"/>
    internal string Name { get; }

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

        return _replicas.Contains((task.FrameworkId, task.Replica))
            || _successors.Contains((task.FrameworkId, task.Info.Name));
    }

    /// <summary>The fault rule's number.</summary>
    public int Number { get; }

    /// <summary>The catalogue id of the rule's fault.</summary>
    public string FaultId { get; }

    /// <summary>The rule's target; null for everything that its fault applies to.</summary>
    public Selector? Selector { get; }

    /// <summary>The fault rule's target selector as text.</summary>
    public string? Target { get; }

    /// <summary>Whether the fault rule is armed, spent, healed and so on.</summary>
    public FaultState State { get; }

    /// <summary>Probability that the fault rule fires at each opportunity.</summary>
    public double Probability { get; }

    /// <summary>How often the fault rule could have fired since it was armed.</summary>
    public long Opportunities { get; }

    /// <summary>How often the rule fired since it was armed, including dry runs.</summary>
    public long Fired { get; }

    /// <summary>When the fault rule heals by itself; null for never.</summary>
    public Instant? HealsAt { get; }

    /// <summary>The fault's own parameters as text.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Parameters { get; }
}
