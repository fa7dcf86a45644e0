using System.Text.Json;

namespace MesosMock.Demo;

/// <summary>The bugs that <c>--bug</c> plants, for the mock to find.</summary>
internal enum DemoBug
{
    NoRelaunch,
    LaunchesTwice,
    Crashes,
    HotLoop,
    ForgetsId,
}

/// <summary>Makes the framework misbehave on purpose. No other file has a bug, so leave this one
/// out of your copy.</summary>
internal sealed class PlantedBug(DemoBug? bug, Workload workload, Action<string> log)
{
    // A loop without any limit would push its own cause out of the mock's journal.
    private const int RevivesPerTick = 30;

    private int _subscriptions;
    private bool _isLooping;

    /// <returns>Whether the bug has taken the event, so that the correct code misses it.</returns>
    public bool Takes(string type, JsonElement message, Outbox outbox)
    {
        if (type == "SUBSCRIBED" && bug == DemoBug.LaunchesTwice)
        {
            OnSubscribed();
        }

        return type == "UPDATE" && TakesUpdate(message.At("update", "status"), outbox);
    }

    public void Tick(Subscription subscription, Outbox outbox)
    {
        if (bug == DemoBug.ForgetsId)
        {
            subscription.FrameworkId = null;
        }

        for (var i = 0; _isLooping && i < RevivesPerTick; i++)
        {
            outbox.Send(Calls.Revive());
        }
    }

    private void OnSubscribed()
    {
        _subscriptions++;
        if (_subscriptions > 1 && workload.Jobs is [{ Current: { } task } job, ..])
        {
            log($"the stream is new, so {task.Id} counts as lost: it is replaced");
            job.Current = null;
        }
    }

    private bool TakesUpdate(JsonElement status, Outbox outbox)
    {
        var taskId = status.Text("task_id", "value");
        var state = status.Text("state");
        var isLost = state != "TASK_FINISHED"
            && TaskStates.PhaseOf(state, reason: null) is TaskPhase.Ended or TaskPhase.Missing;
        switch (bug)
        {
            case DemoBug.NoRelaunch when isLost:
                log($"{taskId} is {state}: nothing is done");
                if (taskId is not null && status.Text("uuid") is { } uuid
                    && status.Text("agent_id", "value") is { } agentId)
                {
                    outbox.Send(Calls.Acknowledge(taskId, agentId, uuid), repeats: true);
                }

                return true;
            case DemoBug.Crashes when state == "TASK_DROPPED":
                throw new InvalidOperationException($"unknown state {state} of {taskId}");
            case DemoBug.HotLoop when isLost:
                log($"{taskId} is {state}: REVIVE is sent again and again");
                _isLooping = true;
                return false;
            default:
                // Only the answers to RECONCILE have no UUID. They would show the older copy.
                return _subscriptions > 1 && status.Text("uuid") is null;
        }
    }
}
