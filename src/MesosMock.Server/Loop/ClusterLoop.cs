using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace MesosMock.Server.Loop;

/// <summary>
/// The only way into the simulator. Commands of all threads go into one mailbox, and one thread at
/// a time processes them. A thread that posts to an idle loop runs it until the mailbox is empty;
/// others only leave their command. So a single caller never waits for a thread switch.
/// </summary>
/// <remarks>
/// The mailbox is bounded by the number of connections (<see cref="MasterServer.ConnectionsMax"/>):
/// each waits for the reply to its command before it posts the next, and the clock posts one tick
/// at a time. So do the processes and checks of real tasks, whose number the simulator limits.
/// </remarks>
internal sealed class ClusterLoop : IThreadPoolWorkItem, IDisposable
{
    // A posting thread hands the loop over after this many turns, so that a busy mailbox does not
    // delay its own caller.
    private const int TurnsPerRunMax = 64;

    // Once EndJumps cuts time jumps short, a jump may still run for this much real time, since the
    // framework needs simulated time to pass in order to shut down.
    private static readonly TimeSpan StepTimeMax = TimeSpan.FromSeconds(1);

    // A null entry is a tick of the clock, for which nobody awaits a reply.
    private readonly ConcurrentQueue<MailboxEntry?> _mailbox = new();
    private readonly List<Effect> _effects = [];
    private readonly ObservedCluster _cluster;
    private readonly SimulationClock _clock;
    private readonly StreamHub _hub;
    private readonly TaskCompletionSource<Exception> _fault;
    private readonly CommandLog? _log;
    private readonly PendingWaits? _waits;
    private readonly WakeUp _wakeUp;
    private readonly Action _tick;

    // The number of posted but unfinished commands and ticks. The thread that raises it from 0 runs
    // the loop.
    private int _unfinished;
    private bool _isBroken;
    private volatile bool _endsJumps;
    private Func<bool>? _isStepOverdue;

    // The real time at which the current time jump noticed that EndJumps had asked it to stop; null
    // before that.
    private long? _stepWarnedAt;

    // Why the server could not carry out the current action for the simulator; null if nothing
    // failed.
    private string? _hostFailure;

    // Whether the sender of the current action is the mock's owner; null for the mock itself.
    private Func<bool>? _isOfOwner;

    // Written only by the thread that currently runs the loop.
    private long _commands;
    private long _ticks;
    private long _stopsSeen;
    private TimeSpan _lag;
    private TimeSpan _lagTotal;

    public ClusterLoop(
        ObservedCluster cluster,
        SimulationClock clock,
        StreamHub hub,
        TaskCompletionSource<Exception> fault,
        CommandLog? log,
        PendingWaits? waits = null)
    {
        _waits = waits;
        _cluster = cluster;
        _clock = clock;
        _hub = hub;
        _fault = fault;
        _log = log;
        Masters = new(cluster);
        cluster.Simulator.Intercepted = (framework, message, interference) =>
            hub.ShowIntercepted(framework.StreamId, message, interference);
        cluster.Simulator.CarryOutNow = effect =>
        {
            _hostFailure = RefuseOthers(effect) ?? CarryOutNow(effect);
            return _hostFailure;
        };
        _tick = Tick;
        _wakeUp = clock.CreateWakeUp(_tick);
    }

    public MasterWatch Masters { get; }

    /// <summary>The simulated time; any thread may read it.</summary>
    public Instant Now => _clock.Now;

    public double Speed => _clock.Speed;

    /// <summary>Carries out the simulator's effects that need file I/O; null to ignore
    /// them.</summary>
    public FileEffects? Files { get; init; }

    /// <summary>The sockets of agents; null if agents do not listen.</summary>
    public AgentListeners? Agents { get; init; }

    /// <summary>Runs the processes of real tasks; null if all tasks are simulated.</summary>
    public ProcessHost? Processes { get; init; }

    /// <summary>Gives observers the real time; null if they use simulated time instead.</summary>
    public RealTimeDriver? RealTime { get; init; }

    /// <summary>Runs the linter; null if there is none.</summary>
    public LintDriver? Lint { get; init; }

    /// <summary>Connects the loop to the framework's process; null if the mock has no
    /// supervisor.</summary>
    public SchedulerDriver? Scheduler { get; init; }

    /// <summary>Watches a framework that the user has started; null for no such watch.</summary>
    public ClientDriver? Client { get; init; }

    /// <summary>The notes that a console's snapshot gets; null for none.</summary>
    public RequestNotes? Notes { get; init; }

    /// <summary>The failures that a console's snapshot gets; null for none.</summary>
    public WriteFailures? WriteFailures { get; init; }

    /// <summary>The cluster's totals so far; only read them after the last command.</summary>
    public ClusterSummary Summary => _cluster.Summary;

    private bool NeedsTurns =>
        _waits is { IsWatching: true } || _cluster.Observers.NeedsTurns;

    /// <summary>The loop's statistics so far; may be one turn old.</summary>
    public LoopFigures Figures => new(
        Volatile.Read(ref _commands),
        Volatile.Read(ref _ticks),
        Volatile.Read(ref _unfinished),
        _lag.TotalSeconds,
        _lagTotal.TotalSeconds);

    /// <summary>Posts a command to the simulator.</summary>
    /// <param name="command">The command.</param>
    /// <param name="master">The master that must still run in the command's turn; null for any.
    /// </param>
    /// <returns>The reply; the command's effects have left the loop or are about to.</returns>
    public ValueTask<CallReply> PostAsync(Command command, MasterLifetime? master = null) =>
        EnterAsync(new MailboxEntry { Command = command, Master = master });

    /// <summary>Posts the action of a client.</summary>
    /// <param name="action">The action.</param>
    /// <param name="isOfOwner">Whether the client is the mock's owner. The loop asks only if the
    /// action is about to write a file or to change the framework's process.</param>
    public ValueTask<CallReply> PostAsync(Command.Act action, Func<bool> isOfOwner) =>
        EnterAsync(new MailboxEntry { Command = action, IsOfOwner = isOfOwner });

    /// <summary>Reads the cluster's state in a separate turn of the loop, after due timers have
    /// fired.</summary>
    /// <param name="read">Must be quick, change nothing and return an immutable value.</param>
    public async ValueTask<T> ReadAsync<T>(Func<ObservedCluster, T> read)
    {
        T result = default!; // set in the turn, unless the await throws
        await EnterAsync(new MailboxEntry { Read = StoreResult }).ConfigureAwait(false);
        return result;

        void StoreResult(ObservedCluster cluster)
        {
            result = read(cluster);
        }
    }

    /// <summary>Builds most of the next snapshot in short turns, letting other turns run in
    /// between.</summary>
    public async ValueTask PrepareViewAsync()
    {
        ViewPreparation? preparation = null;
        var isPrepared = false;
        while (!isPrepared)
        {
            isPrepared = await ReadAsync(PrepareSome).ConfigureAwait(false);
        }

        bool PrepareSome(ObservedCluster cluster)
        {
            preparation ??= new ViewPreparation(cluster.Simulator);
            return preparation.Step();
        }
    }

    /// <summary>Takes a snapshot, without keeping other commands waiting for long.</summary>
    public async ValueTask<ObservedView> TakeViewAsync()
    {
        await PrepareViewAsync().ConfigureAwait(false);
        return await ReadAsync(cluster => cluster.View).ConfigureAwait(false);
    }

    /// <inheritdoc cref="ObservedCluster.ViewForConsole"/>
    public async ValueTask<ObservedView> TakeConsoleViewAsync(string? described)
    {
        await PrepareViewAsync().ConfigureAwait(false);
        var view =
            await ReadAsync(cluster => cluster.ViewForConsole(described)).ConfigureAwait(false);
        if (WriteFailures?.All is [_, ..] failures)
        {
            view = view with { WriteFailures = failures };
        }

        return Notes?.Read(view.HasFramework) is [_, ..] notes
            ? view with { RequestNotes = notes }
            : view;
    }

    /// <summary>Makes the simulator run the work that is due.</summary>
    public void Tick() => Enter(null);

    /// <summary>Aborts a long jump in simulated time, such as <c>time step 365d</c>, because the
    /// mock stops.</summary>
    public void EndJumps() => _endsJumps = true;

    /// <summary>Continues running the loop after a posting thread has handed it over.</summary>
    void IThreadPoolWorkItem.Execute() => Run();

    public void Dispose()
    {
        _wakeUp.Dispose();
        RealTime?.Dispose();
    }

    private ValueTask<CallReply> EnterAsync(MailboxEntry posted)
    {
        Enter(posted);
        return new(posted.Task);
    }

    private void Enter(MailboxEntry? posted)
    {
        _mailbox.Enqueue(posted);
        var wasIdle = Interlocked.Increment(ref _unfinished) == 1;
        if (wasIdle)
        {
            Run();
        }
    }

    private void Run()
    {
        for (var turn = 0; turn < TurnsPerRunMax; turn++)
        {
            // The mailbox cannot be empty here, since an entry is queued before _unfinished counts
            // it.
            _mailbox.TryDequeue(out var posted);
            TakeTurn(posted);
            var streamWrite = _hub.EndTurn();

            var entriesLeft = Interlocked.Decrement(ref _unfinished);
            if (entriesLeft == 0)
            {
                WriteAfterLastTurn(streamWrite);
                return;
            }

            // This thread runs the loop's next turn, so it leaves the event stream's write to the
            // thread pool.
            if (streamWrite is not null)
            {
                ThreadPool.UnsafeQueueUserWorkItem(streamWrite, preferLocal: true);
            }
        }

        // A thread-pool thread runs the cluster loop's remaining turns.
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    /// <summary>Writes an event stream on this thread after the loop's last turn. With no command
    /// waiting, that is cheaper than waking another thread.</summary>
    private static void WriteAfterLastTurn(IThreadPoolWorkItem? streamWrite)
    {
        if (streamWrite is null)
        {
            return;
        }

        // The event stream's awaits must not capture the synchronization context of a program that
        // uses the mock as a library.
        var hasCallerContext = SynchronizationContext.Current is not null
            || TaskScheduler.Current != TaskScheduler.Default;
        if (hasCallerContext)
        {
            ThreadPool.UnsafeQueueUserWorkItem(streamWrite, preferLocal: false);
        }
        else
        {
            streamWrite.Execute();
        }
    }

    private void TakeTurn(MailboxEntry? posted)
    {
        if (_isBroken)
        {
            posted?.SetException(
                new InvalidOperationException("The simulator has already failed."));
            return;
        }

        try
        {
            var reply = Step(posted);
            posted?.SetResult(reply);
        }
        catch (Exception error)
        {
            // After any exception the simulator is unusable. The host ends the process; until then
            // all commands fail.
            _isBroken = true;
            _fault.TrySetResult(error);
            posted?.SetException(error);
        }
    }

    /// <summary>Measures how late the earliest due timer is, in simulated time.</summary>
    private void CountTick(Instant now)
    {
        _ticks++;
        var due = _cluster.NextDue ?? now;
        _lag = due < now ? now - due : TimeSpan.Zero;
        _lagTotal += _lag;
    }

    private CallReply Step(MailboxEntry? posted)
    {
        var now = _clock.Now;
        var reply = CallReply.Done;
        RealTime?.BeginTurn();
        Lint?.BeginTurn();
        Scheduler?.Update();
        Client?.BeginTurn(posted?.Command);

        // A turn without a posted entry is a tick of the clock.
        if (posted is null)
        {
            CountTick(now);
            now = AdvanceTo(now);
            _wakeUp.Disarm();
        }
        else
        {
            _commands++;
            now = AdvanceTo(now);
            reply = CarryOut(posted, now);
        }

        // The record file is written before any effect or reply leaves the loop.
        _log?.Flush();

        var isClockSet = ApplyEffects();
        if (isClockSet)
        {
            // After a jump in time, everything that was due on the way happens before the reply.
            now = AdvanceTo(_clock.Now);
            ApplyEffects();
            _wakeUp.Disarm();
        }

        JournalFindings(now);
        _log?.EndTurn(now);
        RealTime?.EndCall();
        _waits?.AfterTurn(_cluster);
        RealTime?.EndTurn(NeedsTurns, _tick);
        _wakeUp.ArmFor(_cluster.NextDue);
        return reply;
    }

    /// <returns>The time that was reached; an earlier one after a breakpoint or EndJumps.</returns>
    private Instant AdvanceTo(Instant now)
    {
        _stepWarnedAt = null;
        _isStepOverdue ??= IsStepOverdue;
        _cluster.AdvanceTo(now, _isStepOverdue);
        var stops = _cluster.Simulator.Breakpoints.Stops;
        if (stops == _stopsSeen && _cluster.Now >= now)
        {
            return now;
        }

        _stopsSeen = stops;
        _clock.StopAt(_cluster.Now);
        return _cluster.Now;
    }

    private bool IsStepOverdue()
    {
        if (!_endsJumps)
        {
            return false;
        }

        _stepWarnedAt ??= _clock.RealTime.GetTimestamp();
        return _clock.RealTime.GetElapsedTime(_stepWarnedAt.Value) >= StepTimeMax;
    }

    private CallReply CarryOut(MailboxEntry posted, Instant now)
    {
        if (posted.Command is not { } command)
        {
            posted.Read?.Invoke(_cluster);
            return CallReply.Done;
        }

        // Refresh the masters' states, since a timer in this turn may have stopped a master.
        Masters.Update();
        if (posted.Master is { IsOver: true })
        {
            return MasterLifetime.NoAnswer;
        }

        if (command is Command.Scheduler)
        {
            RealTime?.BeginCall();
        }

        Lint?.BeforeCommand(command);
        Scheduler?.ListProcessesIfNeeded(command);
        _isOfOwner = posted.IsOfOwner;
        var reply = _log is null ? _cluster.Apply(command) : ApplyAndRecord(command, now, _log);
        _isOfOwner = null;

        // Timers that the command made due at this moment fire in this turn.
        AdvanceTo(now);
        return reply;
    }

    /// <summary>All ways to the process and to files lead here, also that of an undo.</summary>
    /// <returns>Why the sender of the action may not cause the effect; null if it may.</returns>
    private string? RefuseOthers(Effect effect)
    {
        var changesProcess =
            effect is Effect.ChangeScheduler or Effect.ReplayStory or Effect.ResetCluster;
        var isPrivate = !changesProcess || Scheduler is { HasProcess: true };
        if (!isPrivate || _isOfOwner is null || _isOfOwner())
        {
            return null;
        }

        return PrivateParts.OnlyOwnerMay(
            changesProcess ? "stop or start the framework's process" : "write its files");
    }

    /// <returns>Why the effect failed; null if it succeeded.</returns>
    private string? CarryOutNow(Effect effect) => effect switch
    {
        Effect.ChangeScheduler(var change) when Scheduler is not null => Scheduler.Change(change),
        Effect.ReplayStory(var story) when Scheduler is not null => Scheduler.Replay(story),
        Effect.ResetCluster(var keeps) when Scheduler is not null => Scheduler.Reset(keeps),
        Effect.ChangeScheduler => SchedulerActions.NoProcess,
        Effect.ReplayStory => SchedulerActions.NoReplay,
        Effect.ResetCluster => ClusterActions.NoReset,
        _ => Files?.Apply(effect),
    };

    private CallReply ApplyAndRecord(Command command, Instant now, CommandLog log)
    {
        TakeEffects();
        _hostFailure = null;
        CallReply reply;
        try
        {
            reply = _cluster.Apply(command);
        }
        finally
        {
            // The command is recorded even if it crashed the simulator, since a replay needs it to
            // reproduce the crash.
            log.Write(now, command, _hostFailure);
        }

        log.Digest(command, reply);
        return reply;
    }

    private void JournalFindings(Instant now)
    {
        var reports = Lint?.EndTurn();
        if (reports is null || reports.Count == 0)
        {
            return;
        }

        foreach (var report in reports)
        {
            _log?.Write(now, report);
            var reply = _cluster.Apply(report);
            _log?.Digest(report, reply);
        }

        _log?.Flush();
    }

    /// <summary>Applies the simulator's effects; returns whether one of them set the simulated
    /// clock.</summary>
    private bool ApplyEffects()
    {
        // An event may make a process of the framework exit, so they are listed before it leaves.
        Scheduler?.ListProcessesIfNeeded(next: null);

        var isClockSet = false;
        Masters.Update();
        TakeEffects();
        foreach (var effect in _effects)
        {
            switch (effect)
            {
                case Effect.SetClock set:
                    _clock.Set(set.State);
                    isClockSet = true;
                    break;
                case Effect.SkipTime skip:
                    _clock.Skip(skip.Span);
                    isClockSet = true;
                    break;
                case Effect.Listen listen:
                    Agents?.Take(listen);
                    break;
                case Effect.OfProcesses ofProcesses:
                    Processes?.Take(ofProcesses, this);
                    break;
                default:
                    _hub.Take(effect);
                    break;
            }
        }

        _effects.Clear();
        return isClockSet;
    }

    private void TakeEffects()
    {
        var firstNewIndex = _effects.Count;
        _cluster.TakeEffects(_effects);
        if (_log is not null)
        {
            var newEffects = CollectionsMarshal.AsSpan(_effects)[firstNewIndex..];
            foreach (var effect in newEffects)
            {
                _log.Digest(effect);
            }
        }
    }

    /// <summary>A command or a state query in the loop's mailbox. The posting caller's continuation
    /// must not run inside the loop's turn.</summary>
    private sealed class MailboxEntry()
        : TaskCompletionSource<CallReply>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public Command? Command { get; init; }

        public MasterLifetime? Master { get; init; }

        public Func<bool>? IsOfOwner { get; init; }

        public Action<ObservedCluster>? Read { get; init; }
    }
}

/// <summary>The cluster loop's statistics so far.</summary>
/// <param name="Commands">Commands and reads that were carried out.</param>
/// <param name="Ticks">Wake-ups by the clock.</param>
/// <param name="Waiting">Commands and wake-ups in the mailbox and the current one.</param>
/// <param name="LagSeconds">How late the last wake-up was, in simulated time.</param>
/// <param name="LagSecondsTotal">The sum of the lags of all wake-ups.</param>
internal sealed record LoopFigures(
    long Commands, long Ticks, int Waiting, double LagSeconds, double LagSecondsTotal);
