using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Grading;

/// <summary>The kind of workload that the test framework runs, three tasks at a time.</summary>
public enum Purpose
{
    Service,

    /// <summary>The framework runs six jobs, and then exits.</summary>
    Batch,

    /// <summary>The framework runs an endless queue of jobs.</summary>
    Queue,

    /// <summary>The framework runs six jobs on request, and then keeps running.</summary>
    OnDemand,

    /// <summary>The framework is never asked to do work.</summary>
    Idle,

    /// <summary>The framework runs the same three jobs every 20 s, without retries.</summary>
    Periodic,

    /// <summary>The framework runs three or four executors; its demand changes every 30
    /// s.</summary>
    Autoscaler,

    /// <summary>The framework runs three instances of web, two of api, and one of db.</summary>
    Apps,
}

/// <summary>The test framework's workloads whose tasks come and go, scale, or have several
/// instances.</summary>
internal sealed partial class FlawedFramework
{
    private const double Period = 20;
    private const double DemandStep = 30;

    private static readonly string[] Apps = ["web", "web", "web", "api", "api", "db"];

    private bool _hasDeployed;
    private bool _hasKilledBesideStray;

    private bool KeepsTasksRunning =>
        Traits.Purpose is Purpose.Service or Purpose.Autoscaler or Purpose.Apps;

    public static int DemandAt(double seconds) => SlotsMax + ((int)(seconds / DemandStep) % 2);

    private void FollowDemand()
    {
        for (; Traits.Purpose == Purpose.Apps && _jobs < Apps.Length; _jobs++)
        {
            // Work slots are compared by value, so each gets a different launch time to keep them
            // distinct.
            _slots.Add(new WorkSlot(Apps[_jobs]) { LaunchedAt = -_jobs });
        }

        ChangeOtherWork();
        if (Traits.Purpose != Purpose.Autoscaler)
        {
            return;
        }

        for (; _slots.Count < DemandAt(Now); _jobs++)
        {
            _slots.Add(new WorkSlot($"executor-{_jobs}"));
        }

        if (_slots.Count > DemandAt(Now))
        {
            if (_slots[^1].Task is { } task)
            {
                _strays.TryAdd(task, Now);
            }

            _slots.RemoveAt(_slots.Count - 1);
        }
    }

    private void ChangeOtherWork()
    {
        if (Traits.Deploys is var (at, work) && Now >= at && !_hasDeployed)
        {
            _hasDeployed = true;
            _slots.Add(new WorkSlot(work));
        }

        if (_strays.Count > 0 && !_hasKilledBesideStray
            && _slots.Find(slot => slot.Name == Traits.KillsBesideStray) is { Task: { } task })
        {
            _hasKilledBesideStray = true;
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = task } });
        }
    }

    private bool TryEndChangingWork(WorkSlot slot, TaskStatusInfo status)
    {
        if (Has(Bug.DropsFailedWork) && status.State == TaskState.Failed)
        {
            return _slots.Remove(slot);
        }

        if (Has(Bug.ReplacesWithOtherApp))
        {
            _slots.Add(new WorkSlot(slot.Name == "api" ? "web" : "api"));
            return _slots.Remove(slot);
        }

        if (Traits.Purpose == Purpose.Periodic)
        {
            Free(slot, Period - (Now % Period));
        }

        return Traits.Purpose == Purpose.Periodic;
    }
}
