using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>The task states that Mesos sends only to a framework with a capability
/// (include/mesos/mesos.proto, TaskState), and the words for a framework that lacks it.</summary>
internal static class StateCapabilities
{
    public static bool IsLacking(Framework framework, TaskState state) => state == TaskState.Killing
        ? !framework.Has(Capabilities.TaskKillingState)
        : StateFor(framework, state) != state;

    /// <summary>TASK_LOST in place of the states of PARTITION_AWARE. No state stands in for
    /// TASK_KILLING.</summary>
    public static TaskState StateFor(Framework framework, TaskState state) =>
        NeedsPartitionAware(state) ? framework.StateFor(state) : state;

    /// <summary>The state to send for a task. The framework's record notes one that Mesos would not
    /// send, so that no verdict blames the framework for it.</summary>
    public static TaskState ChooseToSend(
        ClusterTask task, TaskState state, bool followsCapabilities, Instant now)
    {
        var sent = followsCapabilities ? StateFor(task.Framework, state) : state;
        if (IsLacking(task.Framework, sent))
        {
            task.Framework.RawUpdate = new(task, sent, now);
        }

        return sent;
    }

    /// <summary>What frameworks get in place of a state, if that follows their capabilities.
    /// </summary>
    public static string DescribeSent(IEnumerable<Framework> frameworks, TaskState state)
    {
        var name = EnumNames<TaskState>.Name(state);
        var all = frameworks.Distinct().ToList();
        var unaware = all.FindAll(framework => StateFor(framework, state) != state);
        if (unaware is [])
        {
            return name;
        }

        return unaware.Count == all.Count
            ? $"TASK_LOST ({Names(unaware)} {Lack(unaware, state)})"
            : $"{name} (TASK_LOST for {Names(unaware)}, which {Lack(unaware, state)})";
    }

    /// <summary>Says why frameworks get another state, or that Mesos would not send this one.
    /// </summary>
    /// <param name="frameworks">The frameworks whose tasks get the state.</param>
    /// <param name="state">The state that was asked for.</param>
    /// <param name="isFollowed">Whether the mock follows the capabilities.</param>
    /// <returns>Null if none of them lacks the state's capability.</returns>
    public static string? Explain(
        IEnumerable<Framework> frameworks, TaskState state, bool isFollowed)
    {
        var lacking = frameworks.Distinct().Where(one => IsLacking(one, state)).ToList();
        if (lacking is [])
        {
            return null;
        }

        var name = EnumNames<TaskState>.ShortName(state);
        var reason = $"{Names(lacking)} {Lack(lacking, state)}";
        var get = lacking is [_] ? "it gets" : "they get";
        return isFollowed && NeedsPartitionAware(state)
            ? $"{reason}, so {get} LOST, not {name}"
            : $"Mesos would not send {name}: {reason}";
    }

    public static bool NeedsPartitionAware(TaskState state) => state is TaskState.Dropped
        or TaskState.Gone or TaskState.GoneByOperator or TaskState.Unreachable or TaskState.Unknown;

    private static string Names(List<Framework> frameworks) => frameworks is [var only]
        ? only.Info.Name
        : $"{frameworks.Count} frameworks";

    private static string Lack(List<Framework> frameworks, TaskState state)
    {
        var capability = NeedsPartitionAware(state) ? "PARTITION_AWARE" : "TASK_KILLING_STATE";
        return $"{(frameworks is [_] ? "lacks" : "lack")} {capability}";
    }
}

/// <summary>An update with a state whose capability the framework lacks.</summary>
internal sealed record RawUpdate(ClusterTask Task, TaskState State, Instant At);
