namespace MesosMock.Observing.Judging;

/// <summary>Tracks a framework across its streams and ids, and says why it is absent.</summary>
internal sealed class Presence(Framework framework, Observers observers)
{
    private Framework[] _namesakes = [];
    private long? _frameworksSeen;
    private TimeSpan _presentAt = observers.RealTime.Now;
    private TimeSpan _standstillWhenPresent;
    private bool _hasNewId;
    private bool _mayHaveTimedOutInDebugger;
    private long _launchesAtLastPoll;

    /// <summary>The newest object that any master had for the framework; a new master may not know
    /// it yet.</summary>
    public Framework Framework { get; private set; } = framework;

    /// <summary>The framework's own stream; null without one.</summary>
    public string? Stream { get; private set; } = framework.StreamId;

    /// <summary>Whether another scheduler has taken the framework's id, and the framework has not
    /// come back.</summary>
    public bool IsTakenOver { get; private set; }

    /// <summary>How many new streams the framework has had.</summary>
    public long Subscriptions { get; private set; }

    /// <summary>The framework's launches at the last poll before its newest stream.</summary>
    public long LaunchesBeforeStream { get; private set; }

    public TimeSpan AbsentFor => observers.RealTime.Now - _presentAt;

    /// <summary>
    /// Whether the framework was removed regardless of its behaviour, so that it needs a new id: by
    /// an action, or because its failover timeout ran out while the mock was stalled or the time
    /// limits were off.
    /// </summary>
    public bool IsRemovedByOthers => IsRemoved && !Framework.HasLeft && !HasTimedOutByItself;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>The labels for ids of the framework's tasks. A name of work stays as it is.
    /// </summary>
    public TaskLabel[] LabelsOf(params IEnumerable<string> ids) =>
        [.. ids.Select(id => Cluster.Journal.TaskNames.Find(id, Framework))];

    private bool IsRemoved => Framework.UnregisteredAt is not null;

    private string Name => Framework.Info.Name;

    private bool HasTimedOutByItself =>
        Framework.HasTimedOut && !HasMockStoodStillSincePresent && !_mayHaveTimedOutInDebugger;

    private bool HasMockStoodStillSincePresent =>
        observers.RealTime.Standstill > _standstillWhenPresent;

    /// <param name="mayChangeId">Whether the framework loses nothing by changing its id.</param>
    /// <returns>Why the framework is not present under its earlier id; null if it is.</returns>
    public Problem? Poll(bool mayChangeId)
    {
        Follow(Cluster.FrameworkTable.Known.Find(Framework.Id) ?? Framework);

        // Without a failover timeout, a framework is removed however fast it is.
        _mayHaveTimedOutInDebugger = Framework is { HasTimedOut: true, Info.FailoverTimeout: > 0 }
            && (_mayHaveTimedOutInDebugger || observers.TimeLimits.AreOff);
        if (!IsListening() && FindSuccessor() is { } successor)
        {
            if (mayChangeId || IsRemovedByOthers || IsTakenOver)
            {
                Follow(successor);
            }
            else
            {
                _hasNewId = true;
            }
        }

        if (_hasNewId || !IsListening())
        {
            return DescribeAbsence(mayChangeId);
        }

        _presentAt = observers.RealTime.Now;
        _standstillWhenPresent = observers.RealTime.Standstill;
        if (_frameworksSeen != Cluster.FrameworkTable.Seen)
        {
            _frameworksSeen = Cluster.FrameworkTable.Seen;
            var known = Cluster.FrameworkTable.Known;
            _namesakes = [.. known.Where(other => other.Info.Name == Name)];
        }

        return null;
    }

    public bool IsListening() => Stream is not null && !Cluster.Faults.IsSilent(Stream);

    private void Follow(Framework record)
    {
        var launches = record == Framework ? _launchesAtLastPoll : 0;
        var streamBefore = Stream;
        Framework = record;
        if (record.StreamId is { } stream)
        {
            IsTakenOver = Cluster.IsInternal(stream);
        }

        Stream = IsTakenOver ? null : record.StreamId;
        _launchesAtLastPoll = record.Launches;
        if (Stream is not null && Stream != streamBefore)
        {
            Subscriptions++;
            LaunchesBeforeStream = launches;
        }
    }

    /// <summary>A framework of the same name that has subscribed since this framework went
    /// away.</summary>
    private Framework? FindSuccessor() =>
        Cluster.FrameworkTable.Known.FirstOrDefault(IsSuccessor);

    private bool IsSuccessor(Framework other)
    {
        if (!other.CanAnswer || other.Info.Name != Name || other.Id == Framework.Id)
        {
            return false;
        }

        var isNew = !Array.Exists(_namesakes, namesake => namesake.Id == other.Id);
        return isNew || Framework.Launches == 0;
    }

    private Problem DescribeAbsence(bool mayChangeId)
    {
        // The framework's process may be about to exit. The delay gives the same verdict whether
        // the exit or the end of the stream is seen first.
        var isFinal = AbsentFor > Steadiness.ExitTime;
        if (Framework.HasLeft)
        {
            return new(ProblemKind.Left, Name) { IsFinal = isFinal };
        }

        var mayHaveNewId = mayChangeId || IsRemovedByOthers || IsTakenOver;
        if (IsRemoved && !mayHaveNewId)
        {
            return new(ProblemKind.Removed, Name)
            {
                Found = Framework.Info.FailoverTimeout,
                IsFinal = isFinal,
            };
        }

        if (_hasNewId)
        {
            return new(ProblemKind.NewId, Name) { IsFinal = isFinal };
        }

        return new(Stream is null ? ProblemKind.NotSubscribed : ProblemKind.StreamSilent, Name);
    }
}
