using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Grading;

/// <summary>What the framework launches for a piece of work.</summary>
public enum Design
{
    Task,

    /// <summary>The framework launches task groups of two containers.</summary>
    Pod,

    /// <summary>The framework launches each task with a reservation and a persistent
    /// volume.</summary>
    Database,

    /// <summary>The framework restarts its other tasks whenever one fails.</summary>
    Gang,

    /// <summary>The framework launches one task on each agent.</summary>
    Daemon,

    /// <summary>The framework launches its tasks on a custom executor.</summary>
    Executor,

    /// <summary>The framework launches a task once a RESERVE with an id has finished.</summary>
    Reserving,
}

/// <summary>The test framework's behaviour that is specific to some correct framework
/// designs.</summary>
internal sealed partial class FlawedFramework
{
    private double? _warmAt;
    private (WorkSlot Slot, TaskId Task, AgentId? Agent)? _beforeUpdate;

    /// <summary>Whether the framework may launch now; with gang scheduling, only after all its old
    /// tasks have ended.</summary>
    private bool MayLaunch =>
        Now >= _warmAt && (Traits.Design != Design.Gang || _strays.Count == 0);

    /// <summary>Gives a task that has just become unreachable some time to come back.</summary>
    private void TrackGrace(WorkSlot slot, TaskStatusInfo status)
    {
        var isUnreachable = status.State == TaskState.Unreachable;
        if (!isUnreachable)
        {
            _graceEnds.Remove(status.TaskId);
        }
        else if (Traits.Patience > 0)
        {
            _graceEnds.TryAdd(status.TaskId, Now + Traits.Patience);
        }
        else if (slot.UnreachableId != status.TaskId)
        {
            _graceEnds[status.TaskId] = Now + Grace;
        }

        slot.UnreachableId = isUnreachable ? status.TaskId : null;
    }

    private void SuppressOrRevive()
    {
        var wantsOffers = _slots.Exists(IsWaiting);
        if (wantsOffers != _wantsOffers)
        {
            var isTaken = Send(wantsOffers ? CallType.Revive : CallType.Suppress);
            _wantsOffers = isTaken || Has(Bug.StaysSuppressedAfterLostRevive) ? wantsOffers : null;
        }
    }

    private void RestartGang(WorkSlot ended)
    {
        if (Traits.Design != Design.Gang)
        {
            return;
        }

        var names = Enumerable.Range(0, SlotsMax).Select(rank => $"work-{rank}");
        var finished = names.Except(_slots.Select(slot => slot.Name)).ToList();
        _slots.AddRange(finished.Select(name => new WorkSlot(name)));
        foreach (var slot in _slots)
        {
            if (slot.Task is { } task)
            {
                _strays.TryAdd(task, Now);
            }

            Free(slot, ended.Pause);
        }
    }

    private void CoverAgents()
    {
        foreach (var offer in _offers.Where(_ => Traits.Design == Design.Daemon))
        {
            if (!_slots.Exists(slot => slot.Agent == offer.AgentId))
            {
                _slots.Add(new WorkSlot($"work-{_slots.Count}") { Agent = offer.AgentId });
            }
        }
    }

    /// <summary>Replaces one old task at a time, and launches before it kills.</summary>
    private void RollUpdate()
    {
        if (_beforeUpdate is { Slot: { IsConfirmed: true, Task: { } copy } } before)
        {
            _strays.Remove(before.Task);
            _strays[copy] = Now + 1;
            before.Slot.Task = before.Task;
            before.Slot.Agent = before.Agent;
            _beforeUpdate = null;
        }

        var releasedAt = Now - (Now % Traits.UpdateEvery);
        var isWell = _strays.Count == 0 && _slots.TrueForAll(slot => slot.IsConfirmed);
        if (isWell && _slots.Find(slot => slot.LaunchedAt < releasedAt) is { Task: { } task } old)
        {
            _strays[task] = Now + Traits.Overlap;
            _beforeUpdate = Traits.WithdrawsUpdates ? (old, task, old.Agent) : null;
            Free(old, 0);
        }
    }
}
