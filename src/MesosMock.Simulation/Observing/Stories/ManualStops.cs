using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>A framework that the mock does not run has closed its stream or has ended, as it does
/// when its user stops it.</summary>
/// <param name="Sequence">The newest journal entry at that moment.</param>
/// <param name="Time">When that was.</param>
/// <param name="Framework">The framework's name.</param>
internal sealed record ManualStop(long Sequence, Instant Time, string Framework)
{
    /// <summary>Null until the framework has subscribed again.</summary>
    public ManualReturn? Return { get; init; }

    /// <summary>The story's problem at the stop, timed from the stop; null for none.</summary>
    public LastingProblem? OpenProblem { get; init; }

    public bool Covers(long entry) =>
        Sequence < entry && (Return is null || entry < Return.Sequence);
}

/// <summary>The SUBSCRIBE that ends a <see cref="ManualStop"/>.</summary>
internal sealed record ManualReturn(long Sequence, Instant Time, bool HasSameId);

/// <summary>The process that holds a framework's stream.</summary>
/// <param name="Id">Its number.</param>
/// <param name="HasEnded">Looks whether it still runs.</param>
internal sealed record ClientProcess(int Id, Func<bool> HasEnded);

/// <summary>Why a framework's stream or process has ended.</summary>
internal enum StopReason
{
    User,

    /// <summary>It ended too soon after a failure for a person to have done it.</summary>
    Crash,

    /// <summary>The framework has given up a connection that a fault had hit.</summary>
    Fault,

    /// <summary>The same process has subscribed again, with its id.</summary>
    Reconnect,

    /// <summary>It looked like a crash, and another process has gone on with its id.</summary>
    RestartAfterCrash,
}

/// <summary>Tells the stories when the user stops the tested framework, and starts it again. The
/// framework's process decides that. Where the mock cannot see the process, a stop is an end of
/// the stream that no failure explains.</summary>
internal sealed class ManualStops(Simulator simulator, Judges judges)
{
    /// <summary>A framework crashes within this time of a failure, and a person needs longer.
    /// </summary>
    public static readonly TimeSpan CrashTime = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(100);

    private FrameworkId _stoppedId;
    private TimeSpan _stoppedAt;

    // The process of the newest SUBSCRIBE, until it ends.
    private (ClientProcess Process, Framework Framework)? _running;
    private bool _hasProcessEnded;
    private TimeSpan _nextPollAt;

    /// <summary>The newest end of a stream or a process; null for none.</summary>
    public ManualStop? Last { get; private set; }

    /// <summary>The reason for <see cref="Last"/>.</summary>
    public StopReason Reason { get; private set; }

    /// <summary>Whether the mock sees the framework's process, and that runs.</summary>
    public bool IsProcessRunning => _running is not null;

    public bool IsStoppedByUser => Last is { Return: null } && Reason == StopReason.User;

    private StoryRecorder Stories => simulator.Observers.Stories;

    /// <summary>Whether a framework of this name is the tested one, or is about to be, and the mock
    /// does not run it.</summary>
    public bool Follows(string name) =>
        simulator.Observers.Scheduler.View is null && (judges.Tested?.Info.Name ?? name) == name;

    public void OnClosing(string stream, long entry)
    {
        if (simulator.FrameworkTable.FindByStream(stream) is not { } framework
            || !Follows(framework.Info.Name) || IsStopped(framework))
        {
            return;
        }

        var rules = simulator.Faults.Rules;
        var isOfFault = rules.Any(rule => MayHaveBrokenConnection(rule, framework));
        Begin(framework, entry, isOfFault ? StopReason.Fault : StopReason.User);
    }

    public void Update()
    {
        var now = simulator.Observers.RealTime.Now;
        if (now >= _nextPollAt)
        {
            _nextPollAt = now + PollPause;
            NoticeEndOfProcess(simulator.Journal.Last);
        }
    }

    /// <summary>A framework that is disconnected has no stream that could end with it.</summary>
    public void NoticeEndOfProcess(long entry)
    {
        if (_running is not var (process, framework) || !process.HasEnded())
        {
            return;
        }

        _running = null;
        _hasProcessEnded = true;

        // A process that has long outlived its stream has not crashed with it.
        var endsWithStream = simulator.Observers.RealTime.Now - _stoppedAt < Steadiness.ExitTime;
        var isKnown = Reason == StopReason.User || (Reason == StopReason.Crash && endsWithStream);
        if (framework.UnregisteredAt is not null || (IsStopped(framework) && isKnown))
        {
            return;
        }

        Begin(framework, entry, StopReason.User);
        if (framework.StreamId is null)
        {
            var text = $"the process of {framework.Info.Name} ended";
            foreach (var story in FindStories(framework.Info.Name).Where(one => one.IsFollowed))
            {
                story.Add(simulator.Now, new StepText(StoryStepKind.Did, text), isCaused: false);
            }
        }
    }

    public void OnSubscribed(Command.Subscribe subscribe, long entry)
    {
        if (simulator.FrameworkTable.FindByStream(subscribe.StreamId) is not { } framework)
        {
            return;
        }

        var before = _running?.Process.Id;
        var isOtherProcess = subscribe.Process is not null && subscribe.Process.Id != before;
        var isKnownStop = IsStopped(framework) && Reason == StopReason.User;
        if (isOtherProcess && _running?.Framework.Id == framework.Id && !isKnownStop)
        {
            // The new process is there before the old one has ended.
            Begin(framework, entry - 1, StopReason.User);
        }

        if (Last is { Return: null } stop && framework.Info.Name == stop.Framework)
        {
            var back = new ManualReturn(entry, simulator.Now, framework.Id == _stoppedId);
            var isSameProcess = before is not null && before == subscribe.Process?.Id;
            Reason = Reason switch
            {
                _ when back.HasSameId && isSameProcess => StopReason.Reconnect,
                StopReason.Crash when back.HasSameId && _hasProcessEnded =>
                    StopReason.RestartAfterCrash,
                _ => Reason,
            };
            End(stop with { Return = back });
        }

        if (Follows(framework.Info.Name))
        {
            _running = subscribe.Process is { } process ? (process, framework) : null;
            _hasProcessEnded = false;
        }
    }

    private bool IsStopped(Framework framework) =>
        Last is { Return: null } && _stoppedId == framework.Id;

    private void Begin(Framework framework, long entry, StopReason reason)
    {
        // The ends of a stream and of its process are one stop.
        var sequence = IsStopped(framework) ? Last?.Sequence : null;
        Last = new(sequence ?? entry, simulator.Now, framework.Info.Name);
        _stoppedId = framework.Id;
        _stoppedAt = simulator.Observers.RealTime.Now;
        Reason = FollowsFailureAtOnce() ? StopReason.Crash : reason;
        foreach (var story in Reason == StopReason.User ? FindStories(Last.Framework) : [])
        {
            story.Stops.OnStop(Last, story);
        }
    }

    private void End(ManualStop stop)
    {
        Last = stop;
        foreach (var story in FindStories(stop.Framework))
        {
            story.OnReturn(stop);
        }
    }

    private IEnumerable<StoryDraft> FindStories(string framework) =>
        Stories.Drafts.Where(story => story.Frameworks.Includes(framework));

    /// <summary>Under a ratio, any stop may follow one of its failures by chance.</summary>
    private bool FollowsFailureAtOnce() => !Stories.KeepsFailing && Stories.Drafts.Any(story =>
        simulator.Observers.RealTime.Now - story.LastEffect < CrashTime);

    private bool MayHaveBrokenConnection(FaultRule rule, Framework framework)
    {
        var isOfConnection = rule.Definition.Target
            is not (FaultTargetKind.Agent or FaultTargetKind.Task or FaultTargetKind.Offer);
        var noticeTime = 2 * Excuses.HeartbeatsMissed * simulator.Options.HeartbeatInterval;
        var isRecent = simulator.Now - rule.LastFiredAt < noticeTime * simulator.Clock.Speed;
        var hasHitStream = rule.LastFiredAt >= framework.ReregisteredAt && isRecent;
        return (isOfConnection && hasHitStream)
            || simulator.Faults.Shapes.IsSilent(framework.StreamId);
    }
}
