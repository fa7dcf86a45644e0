using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Files;

/// <summary>A scenario's assumptions about its framework.</summary>
internal sealed record Assumptions : JudgeSettings
{
    /// <summary>The name of the framework under test; null for the first that subscribes.</summary>
    public string? Name { get; init; }

    /// <summary>The framework's ID; null for any.</summary>
    public FrameworkId? Id { get; init; }

    /// <summary>Whether <c>steady</c> discards the healthy state that an earlier scenario learned,
    /// and learns it again.</summary>
    public bool LearnsAnew { get; init; }

    public override bool IsOneTest => true;

    /// <summary>Every check builds on the one that breaks nothing.</summary>
    public override bool HasRunUndisturbed => KnowsEndOfFailure;

    /// <summary>How long the framework may take to subscribe, if that is more than the scenario
    /// runner allows.</summary>
    public TimeSpan SubscribeTimeout { get; init; }

    /// <summary>The sort of task that <c>{task}</c> and <c>{agent}</c> aim at; null for any. With
    /// a sort, <c>{task}</c> is chosen anew after each action.</summary>
    public TaskSort? Victim { get; init; }

    /// <summary>Whether the framework's process is restarted when it exits.</summary>
    public bool IsSupervised { get; init; }

    /// <summary>Whether a failed <c>expect</c> ends the scenario, and the framework's exit ends any
    /// wait.</summary>
    public bool EndsAtFailure { get; init; }

    /// <summary>Whether the result must say if the tasks of a lost agent would fit elsewhere, which
    /// decides the steps of later checks. The search is costly in a large cluster.</summary>
    public bool SeeksSpareAgent { get; init; }

    /// <summary>Whether the user may turn the time limits off, as in a replay. Any other scenario
    /// must end.</summary>
    public bool AllowsDebugger { get; init; }

    /// <summary>Whether the user is asked for a <c>restart</c> that the mock cannot do.</summary>
    public bool AsksForRestarts { get; init; }

    /// <summary>Whether the scenario's own steps wait for its injected failures to end, as in a
    /// <c>grade</c> check.</summary>
    public bool KnowsEndOfFailure { get; init; }
}
