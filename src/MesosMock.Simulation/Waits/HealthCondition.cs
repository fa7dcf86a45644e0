using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Waits;

/// <summary>The condition <c>healthy</c> of <c>[framework]</c> on a running cluster. Its events and
/// calls count from the newest failure.</summary>
internal sealed class HealthCondition
{
    private readonly WaitExpression _expression;
    private readonly WaitFacts _facts;

    // The live tasks that were launched after the failure, with their last reported states.
    private readonly Dictionary<string, TaskState?> _newTasks = [];

    /// <param name="text">A valid expression.</param>
    /// <param name="simulator">The cluster.</param>
    public HealthCondition(string text, Simulator simulator)
    {
        var isValid = WaitExpression.TryParse(text, out var expression, out _);
        Invariant.Holds(isValid);
        _expression = expression!; // valid, so parsed
        _facts = new(selector => simulator.Targets.Find(selector.Kind, selector).Count, simulator);
    }

    /// <returns>Why a text is not a valid health condition; null if it is valid.</returns>
    public static string? FindProblem(string text)
    {
        if (!WaitExpression.TryParse(text, isOfScenario: true, out var expression, out var error))
        {
            return error;
        }

        string[] forbidden = [SteadyCondition.Word, ProcessCondition.Word];
        var word = Array.Find(forbidden, expression!.Words.Contains); // valid, so parsed
        return word is null ? null : $"{word} cannot be part of the condition";
    }

    public void OnLaunch(ClusterTask task) => _newTasks[task.Id.Value] = null;

    public void Observe(in JournalEntry entry)
    {
        if (entry is not { Kind: JournalKind.Event, Task: { } task, State: not null }
            || TryCountUpdate(task, entry.TaskState))
        {
            _expression.Observe(entry);
        }
    }

    public void RestartCounts()
    {
        _newTasks.Clear();
        foreach (var counter in _expression.Counters)
        {
            counter.Reset();
        }
    }

    /// <returns>The unmet conditions; null if the framework is healthy.</returns>
    public string? FindUnmet() => _expression.IsMet(_facts)
        ? null
        : string.Join("; ", _expression.FindUnmet().Select(unmet => unmet.Seen));

    /// <summary>
    /// Counts a status update as a sign of the framework's health, unless it is repeated or its
    /// task was launched before the failure: such a task finishes even if its framework hangs.
    /// </summary>
    private bool TryCountUpdate(string task, TaskState? state)
    {
        var isNews = _newTasks.TryGetValue(task, out var before) && before != state;
        var isLive = state is TaskState.Staging or TaskState.Starting or TaskState.Running;
        if (!isLive)
        {
            _newTasks.Remove(task);
            return isNews || state != TaskState.Finished;
        }

        if (isNews)
        {
            _newTasks[task] = state;
        }

        return isNews;
    }
}
