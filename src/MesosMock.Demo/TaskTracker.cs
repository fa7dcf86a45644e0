using System.Text.Json;

namespace MesosMock.Demo;

/// <summary>
/// Tracks the framework's tasks: acknowledges updates, reconciles uncertain states, replaces lost
/// tasks, and kills unwanted ones.
/// </summary>
internal sealed class TaskTracker(Workload workload, DemoOptions options, Action<string> log)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(15);

    // Wait this long before reconciling a task, because an update may be on its way.
    private static readonly TimeSpan ReconcileDelay = TimeSpan.FromSeconds(1);

    // A task that ran this long before it failed does not count as a crash.
    private static readonly TimeSpan StableTime = TimeSpan.FromSeconds(20);

    private readonly Dictionary<string, TrackedTask> _tasks = new(StringComparer.Ordinal);
    private readonly RetryList _reconciles = new(PauseMin, PauseMax);
    private readonly RetryList _kills = new(PauseMin, PauseMax);
    private readonly RecentUpdates _updates = new();
    private string? _savedJson;
    private TimeSpan _nextImplicitReconcile;

    /// <summary>The framework ID under which the tasks were launched; null until there is
    /// one.</summary>
    public string? FrameworkId { get; private set; }

    public AgentCrashes Crashes { get; } = new();

    /// <summary>Number of known tasks on an agent.</summary>
    public int CountOn(string agentId) => _tasks.Values.Count(task => task.AgentId == agentId);

    /// <summary>Restores the state that an earlier process saved. Its tasks count as just launched
    /// until they are reconciled.</summary>
    public void Restore(SavedFramework saved, TimeSpan now)
    {
        FrameworkId = saved.FrameworkId;
        foreach (var (taskId, jobName, agentId, isCurrent) in saved.Tasks)
        {
            if (workload.Find(jobName) is { } job)
            {
                var task = new TrackedTask(taskId, job, agentId, now);
                _tasks[taskId] = task;
                if (isCurrent)
                {
                    job.Current = task;
                }
            }
            else
            {
                _kills.Add(taskId, agentId, now);
            }
        }

        foreach (var (taskId, agentId) in saved.Kills)
        {
            _kills.Add(taskId, agentId, now);
        }
    }

    /// <summary>Saves the state that <see cref="Restore"/> needs, if a state folder is
    /// configured.</summary>
    public void Save()
    {
        if (options.StateDirectory is { } directory)
        {
            var jobs = workload.Jobs.Select(
                job => new SavedJob(job.Name, job.IsService, job.Attempts));
            var tasks = _tasks.Values.Select(task =>
                new SavedTask(task.Id, task.Job.Name, task.AgentId, task.Job.Current == task));
            var saved = new SavedFramework(
                FrameworkId, workload.Batches, [.. jobs], [.. tasks], _kills.ToDictionary());
            var json = saved.ToJson();

            // Most status updates do not change the saved state, and a disk is slow.
            if (json != _savedJson)
            {
                SavedFramework.Write(directory, json);
                _savedJson = json;
            }
        }
    }

    /// <summary>
    /// docs/reconciliation.md: after each subscription, reconcile every known task until the master
    /// has answered for it, and once implicitly to find tasks that we do not know.
    /// </summary>
    public void OnSubscribed(string frameworkId, TimeSpan now)
    {
        if (frameworkId != FrameworkId)
        {
            Forget();
        }

        FrameworkId = frameworkId;
        Save();
        _reconciles.Clear();
        foreach (var task in _tasks.Values)
        {
            _reconciles.Add(task.Id, task.AgentId, now);
        }

        _nextImplicitReconcile = now + PauseMin;
    }

    /// <summary>Records a launch before its ACCEPT is sent, since the task may exist from then
    /// on.</summary>
    public TrackedTask Launch(Job job, string agentId, TimeSpan now)
    {
        var task = new TrackedTask(job.NextTaskId(), job, agentId, now);
        job.Current = task;
        _tasks.Add(task.Id, task);
        return task;
    }

    /// <summary>Applies the task state in a status update, and acknowledges the update.</summary>
    public void OnUpdate(JsonElement status, Outbox outbox, TimeSpan now)
    {
        if (status.Text("task_id", "value") is not { } taskId)
        {
            return;
        }

        var agentId = status.Text("agent_id", "value") ?? _tasks.GetValueOrDefault(taskId)?.AgentId;
        var uuid = status.Text("uuid");
        if (uuid is null || agentId is null)
        {
            // An update without a UUID or an agent ID, for example an answer to RECONCILE, cannot
            // be acknowledged.
            OnState(taskId, agentId, status, now);
            Save();
            return;
        }

        if (_updates.Add(taskId, uuid))
        {
            OnState(taskId, agentId, status, now);

            // Save first: after the acknowledgement, the update never comes again.
            Save();
        }

        // Acknowledge duplicates and unknown tasks, too: the agent retries until the update is
        // acknowledged.
        outbox.Send(Calls.Acknowledge(taskId, agentId, uuid), repeats: true);
    }

    /// <summary>An agent or an executor was lost, so its tasks are reconciled.</summary>
    public void OnFailure(string agentId, TimeSpan now)
    {
        foreach (var task in _tasks.Values.Where(task => task.AgentId == agentId))
        {
            Reconcile(task, now);
        }
    }

    /// <summary>Reconciles a task soon, because its state is unknown.</summary>
    public void Reconcile(TrackedTask task, TimeSpan now)
    {
        if (_tasks.ContainsKey(task.Id))
        {
            _reconciles.Restart(task.Id, task.AgentId, now + ReconcileDelay);
        }
    }

    /// <summary>Kills the job's task; its terminal update leads to a new launch.</summary>
    public void Restart(string jobName, TimeSpan now)
    {
        if (workload.Find(jobName)?.Current is { } task)
        {
            _kills.Add(task.Id, task.AgentId, now);
        }
    }

    /// <summary>Kills the tasks on an agent that goes into maintenance, so that they are relaunched
    /// elsewhere.</summary>
    public void KillAllOn(string agentId, TimeSpan now)
    {
        foreach (var task in _tasks.Values.Where(task => task.AgentId == agentId))
        {
            _kills.Add(task.Id, agentId, now);
        }
    }

    /// <summary>Sends the KILL and RECONCILE calls that are due.</summary>
    public void Tick(Outbox outbox, TimeSpan now)
    {
        foreach (var task in _tasks.Values)
        {
            CheckProgress(task, now);
        }

        var kills = _kills.TakeDue(now);
        if (kills.Count > 0)
        {
            Save();
        }

        foreach (var (taskId, agentId) in kills)
        {
            outbox.Send(Calls.Kill(taskId, agentId));
            _reconciles.Add(taskId, agentId, now + ReconcileDelay);
        }

        var uncertain = _reconciles.TakeDue(now);
        if (uncertain.Count > 0)
        {
            outbox.Send(Calls.Reconcile(uncertain));
        }

        if (now >= _nextImplicitReconcile)
        {
            outbox.Send(Calls.Reconcile([]));
            _nextImplicitReconcile = now + options.ReconcileInterval;
        }
    }

    /// <summary>Forgets all tasks when the framework gets a new ID, since the master has removed
    /// those of the old ID.</summary>
    private void Forget()
    {
        foreach (var job in workload.Jobs)
        {
            job.Current = null;
        }

        _tasks.Clear();
        _kills.Clear();
    }

    private void OnState(string taskId, string? agentId, JsonElement status, TimeSpan now)
    {
        var state = status.Text("state") ?? "";
        var reason = status.Text("reason");
        if (TaskStates.PhaseOf(state, reason) is not { } phase)
        {
            return;
        }

        if (!_tasks.TryGetValue(taskId, out var task))
        {
            OnUnknownTask(taskId, agentId, phase, now);
        }
        else if (phase == TaskPhase.Missing)
        {
            OnMissing(task, state, now);
        }
        else if (phase == TaskPhase.Ended)
        {
            OnEnded(task, state, reason, now);
        }
        else
        {
            OnAlive(task, phase, now);
        }
    }

    private void CheckProgress(TrackedTask task, TimeSpan now)
    {
        var waited = now - task.Since;
        if (task.Phase == TaskPhase.Launching && waited > options.LaunchPatience)
        {
            _reconciles.Add(task.Id, task.AgentId, now);
        }
        else if (task.Phase == TaskPhase.Starting && waited > options.StartPatience)
        {
            _kills.Add(task.Id, task.AgentId, now);
        }
        else if (task.Phase == TaskPhase.Missing)
        {
            _reconciles.Add(task.Id, task.AgentId, now + PauseMin);
        }
    }

    /// <summary>Kills an old task that runs again, or one that was never ours. A task that is over
    /// needs no action.</summary>
    private void OnUnknownTask(string taskId, string? agentId, TaskPhase phase, TimeSpan now)
    {
        _reconciles.Remove(taskId);
        if (phase is TaskPhase.Ended or TaskPhase.Missing)
        {
            _kills.Remove(taskId);
        }
        else if (!_kills.Contains(taskId))
        {
            log($"{taskId} runs but is not needed: it is killed");
            _kills.Add(taskId, agentId, now);
        }
    }

    /// <summary>Handles an update for a live task, which may be returning after a replacement has
    /// taken its job.</summary>
    private void OnAlive(TrackedTask task, TaskPhase phase, TimeSpan now)
    {
        task.Enter(phase, now);
        _reconciles.Remove(task.Id);
        if (task.Job.Current is null && !task.Job.IsDone)
        {
            log($"{task.Id} is back before it was replaced");
            task.Job.Current = task;
        }
        else if (task.Job.Current != task && !_kills.Contains(task.Id))
        {
            log($"{task.Id} is back, and was replaced: it is killed");
            _kills.Add(task.Id, task.AgentId, now);
        }
    }

    /// <summary>Replaces a missing task at once. It may return, so it is reconciled until the
    /// master knows it, with exponential backoff.</summary>
    private void OnMissing(TrackedTask task, string state, TimeSpan now)
    {
        task.Enter(TaskPhase.Missing, now);
        _kills.Remove(task.Id);
        _reconciles.Add(task.Id, task.AgentId, now + PauseMin);
        Replace(task, state);
    }

    private void OnEnded(TrackedTask task, string state, string? reason, TimeSpan now)
    {
        _tasks.Remove(task.Id);
        _reconciles.Remove(task.Id);
        _kills.Remove(task.Id);
        if (state == "TASK_FINISHED" && !task.Job.IsService)
        {
            Finish(task, now);
            return;
        }

        var wasStable = task.Phase == TaskPhase.Running && now - task.Since >= StableTime;
        if (!TaskStates.IsCrash(state, reason))
        {
            task.Job.ForgetCrashes();
        }
        else if (!wasStable)
        {
            Crashes.Add(task.AgentId, now);
            task.Job.OnCrash(now);
        }

        Replace(task, reason is null ? state : $"{state} ({reason})");
    }

    /// <summary>Detaches a lost task from its job, so that the job is relaunched on the next
    /// suitable offer.</summary>
    private void Replace(TrackedTask task, string state)
    {
        if (task.Job.Current == task)
        {
            log($"{task.Id} is {state}: it is replaced");
            task.Job.Current = null;
        }
    }

    private void Finish(TrackedTask task, TimeSpan now)
    {
        // The job has finished, so kill any second task that runs it.
        if (task.Job.Current is { } copy && copy != task)
        {
            _kills.Add(copy.Id, copy.AgentId, now);
        }

        if (!task.Job.IsDone)
        {
            workload.Finish(task.Job);
        }
    }
}
