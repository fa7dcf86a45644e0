namespace MesosMock.Server.Loop;

/// <summary>
/// The expressions that clients wait for. Checked after each turn of the loop, so that short-lived
/// states are not missed; in a large cluster, a costly one is soon checked less often. Costs two
/// comparisons while no client waits.
/// </summary>
internal sealed class PendingWaits(JournalStore journal)
{
    /// <summary>The maximum number of concurrent waits; further waits are refused.</summary>
    public const int WaitsMax = 1000;

    private readonly Lock _lock = new();
    private readonly List<PendingWait> _waits = [];

    /// <summary>Is called with the cluster after each turn; null for no observer.</summary>
    public Action<ObservedCluster>? Observer { get; set; }

    public bool IsWatching => Observer is not null || HasWaits;

    // The journal has a watcher only while clients wait. Checking that needs no lock, unlike
    // checking the list of waits.
    private bool HasWaits => journal.Watcher is not null;

    /// <summary>Registers a client's wait for an expression; null if too many waits are
    /// pending.</summary>
    public PendingWait? Add(WaitExpression expression, long? after, bool countsAllFindings = false)
    {
        lock (_lock)
        {
            if (_waits.Count == WaitsMax)
            {
                return null;
            }

            var lastIgnoredEntry = Math.Max(0, after ?? journal.Last);
            var wait = new PendingWait(expression, lastIgnoredEntry)
            {
                NeedsFindings = countsAllFindings && expression.NeedsLinter,
            };
            _waits.Add(wait);

            // Subscribe to the journal first, so that no entry is missed; a wait ignores an entry
            // that comes twice.
            journal.Watcher = Observe;
            foreach (var entry in journal.Read(wait.LastObserved, int.MaxValue, JournalQuery.All))
            {
                wait.Observe(entry);
            }

            return wait;
        }
    }

    public void Remove(PendingWait wait)
    {
        lock (_lock)
        {
            _waits.Remove(wait);
            if (_waits.Count == 0)
            {
                journal.Watcher = null;
            }
        }
    }

    /// <summary>Completes the waits whose expression is true after a turn.</summary>
    public void AfterTurn(ObservedCluster cluster)
    {
        Observer?.Invoke(cluster);
        if (!HasWaits)
        {
            return;
        }

        lock (_lock)
        {
            foreach (var wait in _waits)
            {
                if (wait.Met.IsCompleted)
                {
                    // A satisfied wait is not updated further: its response describes the moment at
                    // which the expression became true.
                    continue;
                }

                if (!wait.TryBeginPoll(cluster.Observers))
                {
                    continue;
                }

                wait.ObserveEarlierFindings(cluster);
                if (wait.Expression.IsMet(cluster.Observers))
                {
                    wait.Complete(journal.Last);
                }
                else if (wait.Expression.HasFailed)
                {
                    wait.Fail();
                }
            }
        }
    }

    private void Observe(JournalEntry entry)
    {
        lock (_lock)
        {
            foreach (var wait in _waits)
            {
                wait.Observe(entry);
            }
        }
    }
}

/// <summary>A client's wait for an expression to become true.</summary>
internal sealed class PendingWait(WaitExpression expression, long after)
{
    // A wait for the replacement of a few tasks ends within this many turns, and so is not delayed.
    public const int UnpausedPolls = 100;

    private readonly TaskCompletionSource<long> _met =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource _failed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private int _unpausedPollsLeft = UnpausedPolls;
    private TimeSpan _nextPollAt;
    private volatile bool _seesEveryTurn;

    public WaitExpression Expression => expression;

    /// <summary>Whether the expression is evaluated after each turn, whatever that costs.
    /// Thread-safe.</summary>
    public bool SeesEveryTurn
    {
        get => _seesEveryTurn;
        set => _seesEveryTurn = value;
    }

    /// <summary>The journal entry after which calls and events count for this wait.</summary>
    public long After { get; } = after;

    /// <summary>The sequence number of the last journal entry that this wait has seen.</summary>
    public long LastObserved { get; private set; } = after;

    /// <summary>Whether this wait has yet to count the lint findings from before it
    /// started.</summary>
    public bool NeedsFindings { get; set; }

    /// <summary>Whether to evaluate the expression after this turn. A count after each turn
    /// took four fifths of the mock's processor time at 50,000 tasks.</summary>
    public bool TryBeginPoll(Observers observers)
    {
        if (SeesEveryTurn || !expression.IsCostly)
        {
            return true;
        }

        if (_unpausedPollsLeft > 0)
        {
            _unpausedPollsLeft--;
            return true;
        }

        if (observers.RealTime.Now < _nextPollAt)
        {
            return false;
        }

        _nextPollAt = observers.RealTime.Now + observers.Pauses.OfConditions;
        return true;
    }

    /// <summary>Feeds a journal entry to the wait's expression, unless the wait has already seen
    /// it.</summary>
    public void Observe(in JournalEntry entry)
    {
        if (entry.Sequence <= LastObserved)
        {
            return;
        }

        var hasMissedEntries = entry.Sequence > LastObserved + 1;
        if (hasMissedEntries)
        {
            expression.Miss();
        }

        LastObserved = entry.Sequence;

        // ObserveEarlierFindings will count this finding, and it must not be counted twice.
        var isCountedLater = NeedsFindings && entry.Kind == JournalKind.Lint;
        if (!isCountedLater)
        {
            expression.Observe(entry);
        }
    }

    /// <summary>Counts the findings so far, once. A finding is a state and not an event: without
    /// this, <c>not lint(error)</c> would hold despite an existing error.</summary>
    public void ObserveEarlierFindings(ObservedCluster cluster)
    {
        if (!NeedsFindings)
        {
            return;
        }

        foreach (var finding in cluster.View.Lint.From(Severity.Hint))
        {
            expression.Observe(new JournalEntry
            {
                Kind = JournalKind.Lint,
                Type = finding.Rule,
                State = Severities.NameOf(finding.Severity),
                Framework = finding.Framework,
                Detail = finding.Message,
            });
        }

        NeedsFindings = false;
    }

    /// <summary>Completes when the awaited expression is true, with the newest journal sequence
    /// number at that moment.</summary>
    public Task<long> Met => _met.Task;

    /// <summary>Completes when the expression can no longer become true.</summary>
    public Task Failed => _failed.Task;

    public void Complete(long sequence) => _met.TrySetResult(sequence);

    public void Fail() => _failed.TrySetResult();
}
