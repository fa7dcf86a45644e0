using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Waits;

/// <summary>The condition <c>healthy</c> of <c>[framework]</c> on a running cluster. It is about
/// the framework under test, and its events and calls count from the newest failure.</summary>
internal sealed class HealthCondition
{
    private readonly string _text;
    private readonly WaitExpression _expression;
    private readonly IClusterFacts _cluster;

    // The live tasks that were launched after the failure, with their last reported states.
    private readonly Dictionary<string, TaskState?> _newTasks = [];

    // What the condition cannot verify, and the number of launches when that was found.
    private (long Launches, IReadOnlyList<string> Clauses)? _unmatched;

    /// <param name="text">A valid expression.</param>
    /// <param name="cluster">The cluster.</param>
    private HealthCondition(string text, IClusterFacts cluster)
    {
        var isValid = WaitExpression.TryParse(text, out var expression, out _);
        Invariant.Holds(isValid);
        _expression = expression!; // valid, so parsed
        _cluster = cluster;
        _text = text;
    }

    /// <summary>The framework under test; null until one has subscribed. It is the
    /// first one, unless a judge names another.</summary>
    public Framework? Subject
    {
        get => field ??= _cluster.FrameworkTable.Known.FirstOrDefault(known => known.CanAnswer);
        set;
    }

    /// <summary>How often the counts of events and calls have begun anew.</summary>
    public long Restarts { get; private set; }

    private WaitFacts Facts => new(Count, _cluster) { Subject = Subject?.Id };

    /// <summary>The condition that is stated now; null for none. An unchanged one keeps its counts.
    /// </summary>
    public static HealthCondition? Of(IClusterFacts cluster, HealthCondition? earlier)
    {
        if (cluster.Options.Design.Healthy is not { } text)
        {
            return null;
        }

        return text == earlier?._text
            ? earlier
            : new(text, cluster) { Restarts = earlier?.Restarts ?? 0 };
    }

    public void OnLaunch(ClusterTask task) => _newTasks[task.Id.Value] = null;

    public void Observe(in JournalEntry entry)
    {
        if (entry is not { Kind: JournalKind.Event, Task: { } task, State: not null }
            || TryCountUpdate(task, entry.TaskState))
        {
            foreach (var counter in _expression.Counters)
            {
                counter.Subject = Subject?.Info.Name;
                counter.Observe(entry);
            }
        }
    }

    public void RestartCounts()
    {
        _newTasks.Clear();
        foreach (var counter in _expression.Counters)
        {
            Restarts++;
            counter.Reset();
        }
    }

    /// <returns>The unmet conditions; null if the framework is healthy.</returns>
    public string? FindUnmet() => _expression.IsMet(Facts)
        ? null
        : string.Join("; ", _expression.FindUnmet().Select(unmet => unmet.Seen));

    /// <summary>What a pass of a framework cannot verify, because a selector of the condition has
    /// matched nothing.</summary>
    public IReadOnlyList<string> FindUnverified(Framework framework)
    {
        if (framework.Id != Subject?.Id)
        {
            return [];
        }

        var mayHaveMatched = _unmatched is not { Clauses: [] }
            && _unmatched?.Launches != framework.Launches;
        if (mayHaveMatched)
        {
            _unmatched =
                (framework.Launches, _expression.FindUnmatched(_cluster, isNever: false));
        }

        return _unmatched?.Clauses ?? [];
    }

    private int Count(Selector selector)
    {
        var facts = Facts;
        return _cluster.Targets.Find(selector.Kind, selector).Count(target => target switch
        {
            ClusterTask task => facts.Includes(task.Framework, selector),
            Offer offer => facts.Includes(offer.Framework, selector),
            _ => true,
        });
    }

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
