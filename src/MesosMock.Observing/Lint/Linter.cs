using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

/// <summary>
/// Judges whether frameworks follow the protocol. It changes nothing in the cluster, and a replay
/// runs without it. A framework's deadlines are in real time, which the host passes in.
/// One caller at a time, the one that drives the cluster.
/// </summary>
internal sealed class Linter
{
    // The linter remembers this many frameworks without a stream, and this many framework names.
    private const int RememberedMax = 1000;

    // The linter skips a framework whose id or name is longer than this, since it keeps them as
    // dictionary keys.
    private const int TextLengthMax = 1000;

    // A longer gap between two linter ticks means that the mock's process was stalled.
    private static readonly TimeSpan TickGapMax = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, SeenStream> _streams = [];
    private readonly Dictionary<FrameworkId, WatchedFramework> _frameworks = [];
    private readonly Dictionary<string, WatchedName> _names = [];
    private TimeSpan _lastTick;
    private int _sweepAt;

    internal Linter(Observers observers, LintOptions options)
    {
        Observers = observers;
        Findings = new(observers, options);
        Turn = new(this);
    }

    /// <summary>How often the server calls the linter's <see cref="Tick"/>.</summary>
    public static TimeSpan TickInterval { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Whether a report is about to be written, so that the next tick must not wait.
    /// </summary>
    internal bool IsTickUrgent { get; set; }

    /// <summary>The linter's clock: real time since an arbitrary origin. The server sets it before
    /// each command.</summary>
    public TimeSpan Now
    {
        get;
        set
        {
            if (Cluster.IsAtBreakpoint)
            {
                LeaveOut(field, value);
            }

            field = value;
            var wasProcessStalled = value - _lastTick > TickGapMax;
            if (wasProcessStalled)
            {
                _lastTick = value;
            }

            if (wasProcessStalled || Observers.TimeLimits.AreOff)
            {
                RestartLimits();
            }
        }
    }

    /// <summary>Whether the linter needs ticks, which is while any event stream is open.</summary>
    public bool IsWatching => _streams.Count > 0;

    /// <summary>The findings so far.</summary>
    public LintView View => Findings.View;

    /// <summary>Those of <see cref="FindEarlierStreams"/> whose sockets their clients have closed.
    /// The server sets them before each SUBSCRIBE.</summary>
    internal IReadOnlyList<string> ClosedStreams { get; set; } = [];

    internal Observers Observers { get; }

    internal IClusterFacts Cluster => Observers.Cluster;

    internal FindingTable Findings { get; }

    internal LintTurn Turn { get; }

    internal StoppedTime Stopped { get; } = new();

    /// <summary>Whether, at the linter's last tick, a framework wanted offers under finite capacity
    /// and had never received one.</summary>
    internal bool IsAnyStarved { get; private set; }

    /// <summary>Finds the calls that frameworks have not made in time.</summary>
    /// <param name="isStalled">Whether the socket of a stream accepts no more bytes.</param>
    public void Tick(Func<string, bool> isStalled)
    {
        _lastTick = Now;
        if (Cluster.IsAtBreakpoint)
        {
            return;
        }

        IsAnyStarved = Cluster.Options.Capacity == CapacityMode.Finite
            && Cluster.FrameworkTable.Known.Any(AwaitsFirstOffer);
        foreach (var stream in _streams.Values)
        {
            stream.StalledSince = isStalled(stream.Id) ? stream.StalledSince ?? Now : null;

            if (stream is { Framework: { } framework, EndedAt: null })
            {
                framework.OnTick(stream);
            }
        }
    }

    /// <summary>Removes and returns the lint findings that are not logged and journalled
    /// yet.</summary>
    public IReadOnlyList<LintNews> TakeNews() => Findings.TakeNews();

    /// <summary>The obligations that frameworks still have time to meet before they become
    /// findings.</summary>
    internal IEnumerable<(string Framework, Owed Owed)> FindOwed() => _frameworks.Values
        .SelectMany(framework => framework.FindOwed(), (framework, owed) => (framework.Name, owed));

    /// <summary>The real time until the next error that only needs time to pass; null for none.
    /// </summary>
    internal TimeSpan? FindTimeToError(Predicate<string>? isMeant = null) => _frameworks.Values
        .Where(framework => isMeant?.Invoke(framework.Name) ?? true)
        .Min(framework => framework.FindTimeToError());

    internal WatchedFramework? Find(FrameworkId id) => _frameworks.GetValueOrDefault(id);

    /// <summary>The user has turned the time limits off. That also holds for the silences that go
    /// on, since the user hardly sees the console before the debugger has stopped.</summary>
    internal void WithdrawFindingsOfSilences()
    {
        foreach (var framework in _frameworks.Values)
        {
            if (Observers.Silences.Find(framework.Record) is { } silence)
            {
                Findings.WithdrawThoseOfTime(framework.Id.Value, silence.Began);
            }
        }
    }

    /// <summary>Tells the linter that a scenario has killed or suspended the process of the
    /// frameworks with this name.</summary>
    internal void OnProcessStopped(string? name, bool isKilled)
    {
        foreach (var stream in _streams.Values.Where(stream => stream.Attempt.Info.Name == name))
        {
            stream.WasDisturbed = true;
            stream.IsKilled |= isKilled;
        }
    }

    internal void OnRequest(SeenRequest request)
    {
        if (request is SeenRequest.SubscribeWithStreamId { Info: var info })
        {
            TrackName(info)?.OnAttempt(new Attempt(info, Now, Entry: 0) { HasStreamId = true });
        }
        else if (request is SeenRequest.AtFollower follower)
        {
            var attempt = new Attempt(follower.Info, Now, Entry: 0) { Follower = follower };
            TrackName(follower.Info)?.OnAttempt(attempt);
        }
        else
        {
            FindByStream(request.StreamId)?.OnRequest(request);
        }
    }

    /// <summary>A SUBSCRIBE was answered with another status than 200, or not at all.</summary>
    internal void OnSubscribeRefused(FrameworkInfo info, long entry) =>
        TrackName(info)?.OnAttempt(new Attempt(info, Now, entry));

    /// <summary>The master is about to answer a SUBSCRIBE with ERROR.</summary>
    internal void OnSubscribeInvalid(string streamId, RefusalKind kind)
    {
        if (_streams.TryGetValue(streamId, out var stream))
        {
            stream.RefusalKind = kind;
        }
    }

    /// <summary>The open streams with the id or the name of a framework that subscribes.</summary>
    internal IEnumerable<string> FindEarlierStreams(FrameworkInfo info)
    {
        var known = info.Id is { } id ? Cluster.FrameworkTable.Known.Find(id) : null;
        var streams = known is null
            ? _frameworks.Values.Where(one => one.Name == info.Name).Select(one => one.Stream?.Id)
            : [known.StreamId];
        return streams.OfType<string>();
    }

    /// <summary>A SUBSCRIBE arrives, and the master has not acted on it yet.</summary>
    internal void OnSubscribe(string streamId, FrameworkInfo info, long entry)
    {
        if (TrackName(info) is not { } name)
        {
            return;
        }

        var known = info.Id is { } id ? Cluster.FrameworkTable.Known.Find(id) : null;
        var takesOver = known is { IsConnected: true };
        if (known?.StreamId is { } old && HasClientClosed(old))
        {
            // The client has closed its old stream before the master noticed, so it never reads the
            // failover ERROR there.
            OnEnded(old, entry, isByClient: true);
            takesOver = false;
        }

        // End the same-named frameworks' streams that their clients have closed, so that the linter
        // does not see two live frameworks with one name.
        foreach (var namesake in name.Frameworks)
        {
            if (known is null && namesake.Stream is { } stream && HasClientClosed(stream.Id))
            {
                OnEnded(stream.Id, entry, isByClient: true);
            }
        }

        _streams[streamId] = new SeenStream(streamId, new Attempt(info, Now, entry))
        {
            TakesOver = takesOver,
            TakesOverInternalStream = known is { IsConnected: true, IsPhantom: true },
        };
    }

    internal void OnCall(in SeenCall seen)
    {
        if (FindCaller(seen) is not { } framework)
        {
            return;
        }

        if (HasLongId(seen))
        {
            StopWatching(framework);
        }
        else
        {
            framework.OnCall(seen);
        }
    }

    internal void OnEvent(string streamId, SeenEvent seen)
    {
        if (!_streams.TryGetValue(streamId, out var stream))
        {
            return;
        }

        if (seen.Damage is { } damage && !IsHarmless(damage))
        {
            stream.IsCorrupted = true;
            stream.WasDisturbed = true;
        }

        stream.LastEventAt = Now;
        stream.Error = seen.Event.Error?.Message ?? stream.Error;
        if (stream.Framework is null)
        {
            OnAnswerToSubscribe(stream, seen);
        }

        // A framework gets events even if a fault has dropped its SUBSCRIBED.
        var framework = stream.Framework ?? FindByRecord(streamId);
        if (framework is null)
        {
            return;
        }

        var arrives = stream is { Framework: not null, Shape.Discards: false, IsCorrupted: false };
        var task = seen.Status is { } status ? framework.Tasks.Find(status.TaskId) : null;
        framework.OnEvent(seen with { IsGenuine = seen.IsGenuine && arrives, Task = task });
    }

    internal void OnShape(string streamId, StreamShape shape, long entry)
    {
        if (!_streams.TryGetValue(streamId, out var stream))
        {
            return;
        }

        if (stream.SilentSince is null)
        {
            stream.SilenceEntry = entry;
        }

        var isSilent = shape.IsSilent && !shape.KeepsHeartbeats;
        stream.SilentSince = isSilent ? stream.SilentSince ?? Now : null;

        stream.Shape = shape;
        stream.WasDisturbed = true;
        stream.Framework?.RestartLimits();

        // With the fault conn.one-way, the master has abandoned the stream while its connection
        // stays open.
        if (stream.Framework is { } framework && framework.Record.StreamId != streamId)
        {
            framework.OnEnded(stream, entry, isByClient: false);
        }
    }

    internal void OnEnded(string streamId, long entry, bool isByClient)
    {
        if (_streams.Remove(streamId, out var stream))
        {
            stream.Framework?.OnEnded(stream, entry, isByClient);
        }
    }

    private static bool AwaitsFirstOffer(Framework framework) =>
        framework is { IsConnected: true, IsStarved: false, Metrics.OffersSent: 0 }
        && framework.Roles.Exists(role => !role.IsSuppressed);

    /// <summary>Whether a correct framework can still read the stream after this damage.</summary>
    private static bool IsHarmless(RecordDamageKind damage) =>
        damage is RecordDamageKind.UnknownField
            or RecordDamageKind.NullField
            or RecordDamageKind.UnknownType;

    private static bool IsTooLong(string? text) => text is { Length: > TextLengthMax };

    private static bool HasLongId(in SeenCall seen)
    {
        foreach (var task in seen.Launches)
        {
            if (IsTooLong(task.TaskId.Value) || IsTooLong(task.Name))
            {
                return true;
            }
        }

        if (seen.Reconcile is { } reconcile)
        {
            return reconcile.Tasks.Any(task => IsTooLong(task.TaskId.Value));
        }

        return IsTooLong(seen.Kill?.TaskId.Value);
    }

    /// <summary>Makes the linter forget a framework. If it subscribes again, its history counts as
    /// unknown.</summary>
    private void StopWatching(WatchedFramework framework)
    {
        _streams.Remove(framework.LastStream.Id);
        _frameworks.Remove(framework.Id);
        framework.Caller.Forget(framework);
    }

    /// <summary>Excludes a pause of the cluster from the linter's time limits, since a framework
    /// may be in a debugger.</summary>
    private void LeaveOut(TimeSpan from, TimeSpan to)
    {
        Stopped.Add(from, to);
        foreach (var stream in _streams.Values)
        {
            stream.StalledSince += to - from;
            stream.SilentSince += to - from;
        }
    }

    /// <summary>Restarts the linter's time limits after the mock's process did not run, since
    /// frameworks' answers may have waited for it, and all the time while they are off.</summary>
    private void RestartLimits()
    {
        foreach (var stream in _streams.Values)
        {
            stream.Framework?.RestartLimits();
            stream.StalledSince = null;
            if (stream.SilentSince is not null)
            {
                stream.SilentSince = Now;
            }
        }
    }

    private bool HasClientClosed(string streamId) =>
        _streams.ContainsKey(streamId) && ClosedStreams.Contains(streamId);

    private void OnAnswerToSubscribe(SeenStream stream, in SeenEvent seen)
    {
        var attempt = stream.Attempt with { AnswerEntry = seen.Entry };
        var record = Cluster.FrameworkTable.FindByStream(stream.Id);
        if (seen.Event.Type == EventType.Error && record is null)
        {
            if (seen.IsGenuine)
            {
                attempt = attempt with { Error = stream.Error, RefusalKind = stream.RefusalKind };
            }

            TrackName(attempt.Info)?.OnAttempt(attempt);
        }
        else if (seen.Event.Type == EventType.Subscribed && record is not null)
        {
            var name = TrackName(attempt.Info);
            if (name is null)
            {
                return;
            }

            if (!_frameworks.TryGetValue(record.Id, out var framework))
            {
                ForgetOldest();
                framework = new WatchedFramework(this, record, name)
                {
                    HasUnseenHistory = attempt.Id is not null,
                };
                _frameworks.Add(record.Id, framework);
            }

            framework.Record = record;
            stream.Framework = framework;
            stream.SubscribedAt = Now;
            stream.SubscribedEntry = seen.Entry;
            framework.OnSubscribed(stream);
            name.OnAttempt(attempt with { Framework = framework });
        }
    }

    /// <summary>Finds the calling framework by the call's framework id, or else by its stream
    /// id.</summary>
    private WatchedFramework? FindCaller(in SeenCall seen)
    {
        var streamOwner = FindByStream(seen.StreamId);
        if (seen.Call.FrameworkId is not { } id)
        {
            return streamOwner;
        }

        // Fast path: a call on the framework's own stream needs no second lookup by framework id.
        var isOnOwnStream = streamOwner is not null
            && streamOwner.Id == id
            && streamOwner.Stream?.Id == seen.StreamId;
        if (isOnOwnStream)
        {
            return streamOwner;
        }

        return Find(id) ?? streamOwner;
    }

    private WatchedFramework? FindByStream(string? streamId) =>
        streamId is null ? null : _streams.GetValueOrDefault(streamId)?.Framework;

    private WatchedFramework? FindByRecord(string streamId) =>
        Cluster.FrameworkTable.FindByStream(streamId) is { } record
            ? _frameworks.GetValueOrDefault(record.Id)
            : null;

    /// <returns>Null for a framework that is not judged.</returns>
    private WatchedName? TrackName(FrameworkInfo info)
    {
        if (IsTooLong(info.Name) || IsTooLong(info.Id?.Value))
        {
            return null;
        }

        if (!_names.TryGetValue(info.Name, out var name))
        {
            if (_names.Count >= RememberedMax)
            {
                var oldest = _names.MinBy(entry => entry.Value.LastAttemptAt);
                _names.Remove(oldest.Key);
            }

            name = new WatchedName(info.Name, Findings);
            _names.Add(info.Name, name);
        }

        name.LastAttemptAt = Now;
        return name;
    }

    /// <summary>
    /// Forgets frameworks that were removed, since their histories are large, and beyond a limit
    /// those that are only disconnected.
    /// </summary>
    private void ForgetOldest()
    {
        if (_frameworks.Count < _sweepAt)
        {
            return;
        }

        var away = _frameworks.Values.Where(framework => framework.Stream is null)
            .OrderByDescending(framework => framework.LastStream.EndedAt).ToArray();
        var removed = away.Where(framework => framework.Record.UnregisteredAt is not null);
        var removedToKeep = Cluster.FrameworkTable.ListedCompletedMax + 1;
        var oldestRemoved = removed.Skip(removedToKeep);
        var oldestAway = away.Skip(RememberedMax);
        foreach (var framework in oldestRemoved.Concat(oldestAway))
        {
            _frameworks.Remove(framework.Id);
            framework.Caller.Forget(framework);
        }

        // Prune again when the number of frameworks has doubled, so that the amortized cost stays
        // constant.
        _sweepAt = 2 * _frameworks.Count;
    }
}
