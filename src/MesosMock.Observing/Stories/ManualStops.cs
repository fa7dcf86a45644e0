using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Stories;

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

/// <summary>Tells the stories when the user stops the tested framework, and starts it again. The
/// framework's process decides that. Where the mock cannot see the process, a stop is an end of
/// the stream that no failure explains.</summary>
internal sealed class ManualStops(Observers observers, Judges judges)
{
    /// <summary>A framework crashes within this time of a failure, and a person needs longer.
    /// </summary>
    public static readonly TimeSpan CrashTime = TimeSpan.FromSeconds(0.5);

    private const int ReconnectsMax = 200;

    private FrameworkId _stoppedId;
    private TimeSpan _stoppedAt;
    private StopFacts _facts;

    // The framework of the newest SUBSCRIBE.
    private Framework? _subscriber;

    // The framework's process; null if it has ended or cannot be seen.
    private ClientProcess? _process;

    // A framework looks like a relay while a debugger or a client of its API is connected. So the
    // end of such a process counts, although its life proves nothing.
    private ClientProcess? _possibleRelay;

    /// <summary>The newest end of a stream or a process; null for none.</summary>
    public ManualStop? Last { get; private set; }

    /// <summary>The reason for <see cref="Last"/>.</summary>
    public StopReason Reason => StopRules.Decide(_facts);

    /// <summary>The process whose end the server is to report; null for none.</summary>
    public ClientProcess? Watched => _process ?? _possibleRelay;

    /// <summary>The newest process whose end the server has seen; null for none.</summary>
    public ClientProcess? Ended { get; set; }

    /// <summary>The newest returns during a story that were not counted as restarts, oldest first.
    /// </summary>
    public IReadOnlyList<Reconnect> Reconnects { get; private set; } = [];

    /// <summary>Whether the mock sees the framework's process, and that runs.</summary>
    public bool IsProcessRunning => _process is not null;

    public bool IsStoppedByUser => Last is { Return: null } && Reason == StopReason.User;

    private StoryRecorder Stories => observers.Stories;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Whether a framework of this name is the tested one, or is about to be, and the mock
    /// does not run it.</summary>
    public bool Follows(string name) =>
        observers.Scheduler.View is null && (judges.Tested?.Info.Name ?? name) == name;

    public void OnClosing(string stream, long entry)
    {
        if (Cluster.FrameworkTable.FindByStream(stream) is not { } framework
            || !Follows(framework.Info.Name) || IsStopped(framework))
        {
            return;
        }

        var rules = Cluster.Faults.Rules;
        var followsFault = rules.Any(rule => MayHaveBrokenConnection(rule, framework));
        Begin(framework, entry, new() { FollowsFault = followsFault });
    }

    /// <summary>A framework that is disconnected has no stream that could end with it.</summary>
    public void NoticeEndOfProcess(long entry)
    {
        if (Watched is not { } process || !process.IsSameAs(Ended)
            || _subscriber is not { } framework)
        {
            return;
        }

        _process = null;
        _possibleRelay = null;
        if (framework.UnregisteredAt is null && TryBeginWithoutProcess(framework, entry)
            && framework.StreamId is null)
        {
            var name = framework.Info.Name;
            Tell(name, new(StoryStepKind.Did, $"the process of {name} ended: {process.Title}"));
        }
    }

    public void OnSubscribed(Command.Subscribe subscribe, long entry)
    {
        if (Cluster.FrameworkTable.FindByStream(subscribe.StreamId) is not { } framework)
        {
            return;
        }

        // A framework looks like a relay while a client uses its own API.
        var isSameProcess = _process?.IsSameAs(subscribe.Process) is true;
        var process = isSameProcess ? _process : subscribe.Process;
        var hasSameId = _subscriber?.Id == framework.Id;
        if (hasSameId && IsProcessRunning && process is { IsWatchable: true } && !isSameProcess)
        {
            // The new process is there before the old one has ended.
            TryBeginWithoutProcess(framework, entry - 1);
        }

        StopReason? reason = null;
        if (Last is { Return: null } stop && framework.Info.Name == stop.Framework)
        {
            var back = new ManualReturn(entry, Cluster.Now, framework.Id == _stoppedId);
            End(stop, back, isSameProcess);
            reason = Reason;
        }

        if (!Follows(framework.Info.Name))
        {
            return;
        }

        var facts = new ReconnectFacts
        {
            HasSameId = hasSameId,
            HasSameName = _subscriber?.Info.Name == framework.Info.Name,
            IsSameProcess = isSameProcess,

            // A relay would have outlived the framework.
            IsRelay = process is { IsRelay: true } && (reason is null || !_facts.HasProcessEnded),
            IsProcessHidden = process == ClientProcess.Hidden,
            FollowsCrash = reason == StopReason.Crash,
        };
        var isRestart = reason is StopReason.User or StopReason.RestartAfterCrash;
        _subscriber = framework;
        _process = process is { IsWatchable: true } ? process : null;
        _possibleRelay = process is { IsRelay: true, IsListening: true } ? process : null;
        if (!isRestart && process is not null && StopRules.FindDoubt(facts) is { } kind)
        {
            AddReconnect(framework.Info.Name, kind, process);
        }
    }

    private void AddReconnect(string framework, ReconnectKind kind, ClientProcess process)
    {
        var followed = FindStories(framework).Where(story => story.IsFollowed);
        long[] stories = [.. followed.Select(story => story.Head.Sequence)];
        if (stories is [])
        {
            return;
        }

        var reconnect = new Reconnect(Cluster.Now, framework, kind, process.Title, stories);
        Reconnects = [.. Reconnects.TakeLast(ReconnectsMax - 1), reconnect];
        Tell(framework, new(StoryStepKind.Cluster, reconnect.Describe()));
    }

    private bool IsStopped(Framework framework) =>
        Last is { Return: null } && _stoppedId == framework.Id;

    /// <summary>The framework's process is gone.</summary>
    /// <returns>False if that belongs to the stop which began with the stream's end.</returns>
    private bool TryBeginWithoutProcess(Framework framework, long entry)
    {
        // A process that has long outlived its stream has not crashed with it.
        var endsWithStream = observers.RealTime.Now - _stoppedAt < Steadiness.ExitTime;
        var isOneStop = Reason == StopReason.User || (Reason == StopReason.Crash && endsWithStream);
        if (IsStopped(framework) && isOneStop)
        {
            _facts = _facts with { HasProcessEnded = true };
            return false;
        }

        Begin(framework, entry, new() { HasProcessEnded = true });
        return true;
    }

    private void Begin(Framework framework, long entry, StopFacts facts)
    {
        // The ends of a stream and of its process are one stop.
        var sequence = IsStopped(framework) ? Last?.Sequence : null;
        Last = new(sequence ?? entry, Cluster.Now, framework.Info.Name);
        _stoppedId = framework.Id;
        _stoppedAt = observers.RealTime.Now;
        _facts = facts with { FollowsFailure = FollowsFailureAtOnce() };
        foreach (var story in Reason == StopReason.User ? FindStories(Last.Framework) : [])
        {
            story.Stops.OnStop(Last, story);
        }
    }

    private void End(ManualStop stop, ManualReturn back, bool isSameProcess)
    {
        _facts = _facts with { IsBackWithId = back.HasSameId, IsBackInSameProcess = isSameProcess };
        Last = stop with { Return = back };
        foreach (var story in FindStories(stop.Framework))
        {
            story.OnReturn(Last);
        }
    }

    private void Tell(string framework, StepText text)
    {
        foreach (var story in FindStories(framework).Where(one => one.IsFollowed))
        {
            story.Add(Cluster.Now, text, isCaused: false);
        }
    }

    private IEnumerable<StoryDraft> FindStories(string framework) =>
        Stories.Drafts.Where(story => story.Frameworks.Includes(framework));

    /// <summary>Under a ratio, any stop may follow one of its failures by chance.</summary>
    private bool FollowsFailureAtOnce() => !Stories.KeepsFailing && Stories.Drafts.Any(story =>
        observers.RealTime.Now - story.LastEffect < CrashTime);

    private bool MayHaveBrokenConnection(FaultRule rule, Framework framework)
    {
        var isOfConnection = rule.Definition.Target
            is not (FaultTargetKind.Agent or FaultTargetKind.Task or FaultTargetKind.Offer);
        var noticeTime = 2 * Excuses.HeartbeatsMissed * Cluster.Options.HeartbeatInterval;
        var isRecent = Cluster.Now - rule.LastFiredAt < noticeTime * Cluster.Clock.Speed;
        var hasHitStream = rule.LastFiredAt >= framework.ReregisteredAt && isRecent;
        return (isOfConnection && hasHitStream)
            || Cluster.Faults.IsSilent(framework.StreamId);
    }
}
