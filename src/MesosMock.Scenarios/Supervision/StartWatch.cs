using MesosMock.Server.Monitoring;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Notices that the framework dies at its start or does not subscribe, and tells the user.
/// It changes no verdict. Thread-safe.</summary>
/// <param name="plan">Has the command, and the callback that tells the user.</param>
/// <param name="process">The framework's process.</param>
/// <param name="time">Real time.</param>
internal sealed class StartWatch(FrameworkPlan plan, SchedulerProcess process, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private volatile bool _hasSubscribed;
    private volatile bool _mayBeHeldUp;
    private volatile bool _mayCrashAtStarting;
    private long _starvedTicks;

    /// <summary>Knows why the mock has refused a client; null if its log says so. Unlike
    /// <see cref="Requests"/>, it covers all realms and ports, also during faults.</summary>
    public RefusalLog? Refusals { get; set; }

    /// <summary>Knows the mistakes in requests; null until the server runs.</summary>
    public RequestNotes? Requests { get; set; }

    /// <inheritdoc cref="StartFacts.Diversion"/>
    public ProxyWarning? Diversion { get; set; }

    public void NoteSubscription()
    {
        _hasSubscribed = true;
        plan.History.NoteSubscription();
    }

    /// <inheritdoc cref="StartFacts.MayBeHeldUp"/>
    public void NoteEarlyAction() => _mayBeHeldUp = true;

    /// <inheritdoc cref="StartFacts.MayCrashAtStarting"/>
    public void NoteStartingUpdate(bool mayCrash) => _mayCrashAtStarting = mayCrash;

    public void NoteStarvation(TimeSpan span) => Interlocked.Add(ref _starvedTicks, span.Ticks);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var polls = new PeriodicTimer(Interval, time);
        while (await polls.WaitForNextTickAsync(cancellationToken))
        {
            Poll();
        }
    }

    /// <summary>Shows the likely cause in the process's view, and reports a new kind of
    /// trouble.</summary>
    /// <returns>Null if there is no trouble now.</returns>
    public StartTrouble? Poll()
    {
        lock (_lock)
        {
            var trouble = Find();
            process.ShowCause(trouble?.LikelyCause, trouble is { IsCauseRefusal: true });
            if (trouble is not null && plan.History.TryAdd(trouble))
            {
                plan.OnStartTrouble?.Invoke(trouble);
            }

            return trouble;
        }
    }

    private StartTrouble? Find()
    {
        var view = process.View;
        var isAwaited = !_hasSubscribed && view is { State: SchedulerState.Running, Prompt: null };
        if (!isAwaited && view.State != SchedulerState.Exited)
        {
            return null;
        }

        var starved = TimeSpan.FromTicks(Interlocked.Read(ref _starvedTicks));
        var waited = process.TimeSinceStart - starved;
        var facts = new StartFacts(view.ExitCode, waited, process.LastLines)
        {
            HasSubscribed = _hasSubscribed,
            MayBeHeldUp = _mayBeHeldUp,
            MayCrashAtStarting = _mayCrashAtStarting,
            Refusal = Refusals?.Last ?? Requests?.LikelyCause,
            Diversion = Diversion,
        };
        return StartTrouble.Find(plan, facts);
    }
}
