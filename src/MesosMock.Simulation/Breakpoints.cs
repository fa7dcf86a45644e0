using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>
/// Breakpoints pause the cluster when an expression becomes true. From then on all calls and events
/// are held, in order. A hit is part of the simulation, so it depends on no observer.
/// </summary>
internal sealed class Breakpoints(Simulator simulator)
{
    /// <summary>The most breakpoints at one time; further ones are refused.</summary>
    public const int CountMax = 20;

    private readonly List<Breakpoint> _all = [];
    private int _lastNumber;

    public IReadOnlyList<Breakpoint> All => _all;

    /// <summary>Whether the cluster is stopped for debugging: time is paused, and counts towards
    /// none of a framework's time limits.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>The breakpoint at which the cluster is stopped; null for none.</summary>
    public Breakpoint? Current { get; private set; }

    /// <summary>Counts how often breakpoints have stopped the cluster. An increase means that
    /// simulated time must not advance further.</summary>
    public long Stops { get; private set; }

    public BreakView View => new(
        _all.ConvertAll(breakpoint => breakpoint.View),
        Current?.Number,
        FindHitOfNext() is not null);

    /// <returns>Why the breakpoint is refused; null if it was added to the end of
    /// <see cref="All"/>.</returns>
    public ActionRefusal? Add(string text)
    {
        var parser = new WaitParser(text, isOfScenario: false);
        if (parser.Parse() is not { } root)
        {
            return ActionRefusal.Bad(parser.Error);
        }

        var added = new Breakpoint(_lastNumber + 1, text, new(root, parser), simulator);
        if (added.Arm() is { } problem)
        {
            return ActionRefusal.Bad(problem);
        }

        if (_all.Find(other => other.Text == text) is { } same)
        {
            return ActionRefusal.Impossible($"breakpoint {same.Number} has that expression");
        }

        if (_all.Count == CountMax)
        {
            return ActionRefusal.Impossible(
                $"{CountMax} breakpoints are set, and no more can be; break clear removes them");
        }

        _lastNumber++;
        _all.Add(added);
        return null;
    }

    /// <summary>Removes breakpoints. If the cluster is stopped at one of them, it
    /// continues.</summary>
    /// <param name="number">Null for all.</param>
    /// <returns>How many breakpoints were removed.</returns>
    public int Remove(int? number)
    {
        var count = _all.RemoveAll(breakpoint => number is null || breakpoint.Number == number);
        if (Current is not null && !_all.Contains(Current))
        {
            GoOn();
        }

        return count;
    }

    public void Stop()
    {
        IsStopped = true;
        Stops++;
        if (!simulator.Clock.IsPaused)
        {
            simulator.SetClock(simulator.Clock with { IsPaused = true });
        }
    }

    /// <summary>Delivers the waiting messages and resumes time, unless a message hits a breakpoint
    /// again.</summary>
    public void GoOn()
    {
        while (simulator.Messages.NextStopped is { } next)
        {
            simulator.Messages.Send(next);
            if (FindHitOfNext() is { } hit)
            {
                StopAt(hit);
                return;
            }
        }

        simulator.SetClock(simulator.Clock with { IsPaused = false });
    }

    public void OnTimeResumed()
    {
        IsStopped = false;
        Current = null;
    }

    /// <returns>Whether the event is withheld from the framework.</returns>
    public bool TryTake(Framework framework, Event message, RecordDamage? damage)
    {
        if (_all.Count == 0 && Current is null)
        {
            return false;
        }

        var sent = new TrafficMessage.ToScheduler(message);
        var isLost = sent.ResentUuid is { } uuid && HasLost(uuid);
        if (!isLost && !TryHold(framework, sent, damage))
        {
            return false;
        }

        var kind = isLost ? InterferenceKind.Lost : InterferenceKind.Held;
        simulator.Observers.OnEventStopped(message);
        simulator.StatusUpdateManager.OnLost(framework, message);
        simulator.Intercepted?.Invoke(framework, message, Interference.AtBreakpoint(kind));
        return true;
    }

    /// <returns>Whether the call is withheld from the master.</returns>
    public bool TryTake(Framework framework, Call call)
    {
        if (_all.Count == 0 || !TryHold(framework, new TrafficMessage.OfScheduler(call)))
        {
            return false;
        }

        simulator.Observers.OnCallIntercepted();
        simulator.Faults.Interference ??= Interference.AtBreakpoint(InterferenceKind.Held);
        return true;
    }

    /// <summary>Feeds a journal entry to the breakpoints' expressions. Calls and events that can be
    /// held are skipped, since they are counted in transit.</summary>
    public void OnJournalEntry(in JournalEntry entry)
    {
        if (_all.Count == 0 || MessageHeld.CanHold(entry))
        {
            return;
        }

        foreach (var breakpoint in _all)
        {
            breakpoint.Observe(entry);
        }
    }

    /// <summary>Evaluates the breakpoints after a command or a timer has had all its
    /// effects.</summary>
    public void EndTurn()
    {
        foreach (var breakpoint in _all)
        {
            if (breakpoint.TryHit())
            {
                StopAt(breakpoint);
            }
        }
    }

    private bool HasLost(Protocol.Bytes uuid) =>
        _all.Exists(breakpoint => breakpoint.LostUpdates.Contains(uuid));

    private Breakpoint? FindHitOfNext() =>
        simulator.Messages.NextStopped?.Hits.FirstOrDefault(_all.Contains);

    private bool TryHold(Framework framework, TrafficMessage message, RecordDamage? damage = null)
    {
        var entry = message.Describe() with { Framework = framework.Info.Name };
        if (framework.IsPhantom || !MessageHeld.CanHold(entry))
        {
            return false;
        }

        var perTask = message.TaskIds.DefaultIfEmpty()
            .Select(id => simulator.Journal.TaskNames.AddTo(entry with { Task = id }, framework));
        var hits = _all.FindAll(breakpoint => breakpoint.TryHit(perTask));
        if (hits.Count == 0 && Current is null)
        {
            return false;
        }

        var isFirst = simulator.Messages.NextStopped is null;
        if (isFirst && hits.Count > 0)
        {
            StopAt(hits[0]);
        }
        else if (isFirst)
        {
            // When the user steps the cluster, it stops again at the next call or event.
            Stop();
        }

        if (!simulator.Messages.HasRoom())
        {
            return false;
        }

        var held = simulator.Messages.Hold(message, framework, holder: null);
        held.Hits = hits;
        held.Damage = damage;
        return true;
    }

    private void StopAt(Breakpoint breakpoint)
    {
        Current = breakpoint;
        Stop();
        simulator.Note($"Stopped at breakpoint {breakpoint.Number}: {breakpoint.Text}");
    }
}

/// <summary>A breakpoint, hit each time its expression becomes true. The expression counts calls
/// and events since the last hit.</summary>
internal sealed class Breakpoint(
    int number, string text, ClusterExpression expression, Simulator simulator)
{
    private static readonly string[] WordsOfState =
        ["count", WorkCondition.Copies, WorkCondition.Missing];

    private readonly WaitFacts _facts =
        new(selector => simulator.Targets.Find(selector.Kind, selector).Count, simulator);

    private int _hits;

    public int Number => number;

    public string Text => text;

    /// <summary>What screens say of it, such as <c>UPDATE or KILL of task web-1</c>.</summary>
    public string Title => field ??= BreakpointText.Describe(text, FindMessages());

    /// <summary>Whether the breakpoint's expression was true when it was last evaluated.</summary>
    public bool IsMet { get; private set; }

    /// <summary>The status updates that were dropped at this breakpoint, along with their
    /// retries.</summary>
    public HashSet<Protocol.Bytes> LostUpdates { get; } = [];

    public BreakpointView View => new(number, text, _hits, LostUpdates.Count) { Title = Title };

    /// <summary>Evaluates a new breakpoint's expression for the first time.</summary>
    /// <returns>Why the expression cannot be a breakpoint; null if it can.</returns>
    public string? Arm()
    {
        if (expression.NeedsLinter || expression.Words.Contains(WaitParser.SteadyWord))
        {
            return "lint and steady depend on real time, so they cannot stop a run; "
                + "break at a call, an event or a count";
        }

        if (expression.Counters.Any(counter => counter.Type == "HEARTBEAT"))
        {
            return "heartbeats go on while the cluster is stopped; break at another event";
        }

        IsMet = expression.IsMet(_facts);
        return IsMet && !expression.Words.Overlaps(WordsOfState)
            ? $"{text} holds before anything has happened; name what must come, such as call(KILL)"
            : null;
    }

    /// <returns>Null unless a pattern of the expression has matched nothing so far.</returns>
    public string? FindWarning() => expression.FindObstacle(simulator)?.Warning;

    public void Observe(in JournalEntry entry) => expression.Observe(entry);

    /// <summary>Feeds a call or event in transit to the breakpoint; true if that makes its
    /// expression true.</summary>
    /// <param name="perTask">The message, once for each of its tasks.</param>
    public bool TryHit(IEnumerable<JournalEntry> perTask)
    {
        var isCounted = false;
        foreach (var counter in expression.Counters)
        {
            isCounted |= counter.TryCount(perTask);
        }

        return isCounted && TryHit();
    }

    /// <summary>Whether the breakpoint's expression has become true since it was last
    /// evaluated.</summary>
    public bool TryHit()
    {
        var wasMet = IsMet;
        IsMet = expression.IsMet(_facts);
        if (wasMet || !IsMet)
        {
            return false;
        }

        _hits++;
        foreach (var counter in expression.Counters)
        {
            counter.Reset();
        }

        IsMet = expression.IsMet(_facts);
        return true;
    }

    /// <summary>The messages at any of which the breakpoint stops; none if it has further
    /// conditions.</summary>
    private List<AwaitedMessage> FindMessages()
    {
        var isPlain = string.Join(" or ", expression.Counters) == text.Replace("\"", "");
        string[] worded = [EntryCondition.Task, EntryCondition.State, EntryCondition.Framework];
        if (!isPlain || expression.Counters.Any(one => !one.IsMessageWithOnly(worded)))
        {
            return [];
        }

        return
        [
            .. from counter in expression.Counters
               let task = counter.FindPattern(EntryCondition.Task)
               select new AwaitedMessage(
                   counter.Type,
                   counter.FindPattern(EntryCondition.State),
                   task is null ? null : FindLabel(task),
                   counter.FindPattern(EntryCondition.Framework)),
        ];
    }

    private TaskLabel FindLabel(string id) => simulator.FrameworkTable.Known
        .Select(framework => framework.Tasks.Find(new(id))?.Label)
        .FirstOrDefault(label => label is not null) ?? new(id);
}
