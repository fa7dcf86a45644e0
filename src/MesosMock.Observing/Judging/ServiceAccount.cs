using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What one framework has done with its services, beyond what the master's lists show. It
/// holds facts, and no opinion. Nothing resets it; beyond its bound it says since when it knows
/// all.</summary>
internal sealed class ServiceAccount(Framework framework)
{
    /// <summary>The most kills of healthy tasks, and the most ended copies, that are kept.
    /// </summary>
    public const int FactsMax = 2_000;

    // The most open copies that are searched for the one that a KILL ends.
    private const int SearchedMax = 64;

    private readonly Queue<ServiceKill> _kills = new();
    private readonly Queue<ServiceCopy> _endedCopies = new();

    // Each open copy stands here under both of its tasks.
    private readonly Dictionary<ClusterTask, ServiceCopy> _openCopies = [];
    private readonly Dictionary<string, LinkedList<ServiceCopy>> _returnsByApp = [];
    private readonly Dictionary<string, Namesakes> _liveByName = [];
    private readonly Dictionary<int, ClusterTask> _liveReplacements = [];
    private readonly Dictionary<string, AppCount> _liveByApp = [];
    private readonly HashSet<string> _fullApps = [];
    private Instant? _hitAt;
    private Instant? _interruptedAt;
    private Instant? _subscribedAt;
    private long? _launchesAtHit;
    private bool _hasFinishedJob;

    /// <summary>The kills that no failure of the task explains, the oldest first.</summary>
    public IEnumerable<ServiceKill> Kills => _kills;

    /// <summary>The ended copies, and then the open ones.</summary>
    public IEnumerable<ServiceCopy> Copies => _endedCopies.Concat(_openCopies.Values.Distinct());

    public KnownDuplicates Duplicates { get; } = new();

    public DestroyedVolumes Volumes { get; } = new();

    /// <summary>Whether a task has come back, and its framework has not answered that yet.
    /// </summary>
    public bool HasOpenReturn => _returnsByApp.Count > 0;

    /// <summary>How many tasks a failure has ended, or has given their framework a reason to kill.
    /// </summary>
    public long Hits { get; private set; }

    /// <summary>When the newest fact happened that the bound has dropped; null for none.</summary>
    public Instant? IncompleteUntil { get; private set; }

    /// <summary>The apps of the dropped facts; <see cref="AppDesign.All"/> stands for any beyond
    /// <see cref="FactsMax"/>.</summary>
    public IEnumerable<string> FullApps => _fullApps;

    /// <summary>When the user's condition or probe last failed; null if never.</summary>
    public Instant? UnhealthyAt { get; set; }

    /// <summary>When the framework last launched a task that replaces none; null if never.
    /// </summary>
    public Instant? GrewAt { get; private set; }

    public bool HasGrownAmidFailure { get; private set; }

    /// <summary>The longest pause between two such launches that belong together.</summary>
    public TimeSpan LongestPause { get; private set; }

    /// <summary>How many offers it had declined at <see cref="GrewAt"/>.</summary>
    public long DeclinedWhenGrown { get; private set; }

    /// <summary>When it last lost a task or its stream; null if never.</summary>
    public Instant? FailedAt => _hitAt > _interruptedAt ? _hitAt : _interruptedAt ?? _hitAt;

    /// <summary>Whether a framework has a reason to replace a task that has not ended.</summary>
    public static bool IsAtRisk(ClusterTask task)
    {
        var agent = task.Agent;
        var isAgentAtRisk = agent.Outage is { Kind: not AgentOutageKind.Restarting }
            || agent.IsPartitioned || agent.IsDeactivated || agent.Unavailability is not null;

        return isAgentAtRisk || task.Healthy is false || EmulatedCheck.HasFailed(task);
    }

    /// <returns>Null unless a task is one of two that may do the same work.</returns>
    public ServiceCopy? FindCopy(ClusterTask task) => _openCopies.GetValueOrDefault(task);

    /// <summary>How many tasks an app had after its last kill of a healthy one; null if it has
    /// launched more than that since.</summary>
    public int? CountAfterKill(string app) => _liveByApp.GetValueOrDefault(app).AfterKill;

    public void OnLaunch(ClusterTask task, Observers observers)
    {
        task.Marks.IsLaunchedAmidFailure = IsAmidFailure(observers);
        if (!MayBeService(task, observers))
        {
            return;
        }

        var now = observers.Cluster.Now;
        if (task.Replaces is null)
        {
            var pause = (now - GrewAt).GetValueOrDefault();
            var isOneStart = pause < Steadiness.RecoveryTimeout * observers.Cluster.Clock.Speed;
            LongestPause = isOneStart ? Durations.Max(LongestPause, pause) : TimeSpan.Zero;
            HasGrownAmidFailure = task.Marks.IsLaunchedAmidFailure;
            GrewAt = now;
            DeclinedWhenGrown = framework.Metrics.OffersDeclined;
        }

        Leave(task);
        if (_liveByName.TryGetValue(task.Info.Name, out var namesakes)
            && namesakes is { Count: 1, Newest: { Marks.IsInServiceAccount: true } older }
            && (task.Replaces is null || namesakes.Most == 1))
        {
            // A task with another name may have been taken for its replacement.
            var back = FindCopy(older) is { IsReturn: true } copy
                && copy.Newer?.Info.Name != task.Info.Name
                    ? copy
                    : null;

            // A new master is silent about the tasks of an awaited agent, which is no loss.
            var isAway =
                older.Place != TaskPlace.Tracked && older.Agent.Status != AgentStatus.Awaited;
            Close(older, isIntended: true, observers);
            Open(new(older, task, now)
            {
                IsReturn = back is not null || isAway || IsAtRisk(older),
                HasOnlySeemedLost = back?.HasOnlySeemedLost ?? true,
                MayBeUnaware = MayBeUnawareOf(older, observers.Cluster),
            });
        }

        Enter(task);
        if (_liveByApp[task.App] is var count && count.Live > count.AfterKill)
        {
            _liveByApp[task.App] = count with { AfterKill = null };
        }
    }

    /// <summary>The master has listed a task, or has changed its state.</summary>
    public void OnChanged(ClusterTask task, Observers observers)
    {
        _hasFinishedJob |= task is { State: TaskState.Finished, Marks.IsAccounted: true };
        if (!Steadiness.IsLive(task))
        {
            OnOver(task, observers);
        }
        else if (task is { Marks.IsInServiceAccount: false, IsKillAsked: false }
            && MayBeService(task, observers))
        {
            var isBack = task.OverAt is not null || task.IsReplaced;
            if (isBack)
            {
                OnReturn(task, observers.Cluster.Now, isOnlyTold: false);
            }

            if (isBack || task.IsInherited || task.LaunchedAt < observers.Cluster.Now)
            {
                Enter(task);
            }
        }
    }

    /// <summary>A task has ended, or the master has lost it.</summary>
    public void OnOver(ClusterTask task, Observers observers)
    {
        if (!task.Marks.IsInServiceAccount)
        {
            return;
        }

        var copy = FindCopy(task);
        Leave(task);
        Close(task, isIntended: task.State == TaskState.Finished, observers);
        if (copy is { IsReturn: true, HasOnlySeemedLost: false } && copy.Newer == task)
        {
            // The KILL for the task that has come back may be on its way.
            Open(new(copy.Older, newer: null, copy.From) { IsReturn = true });
        }

        if (task is not { State: TaskState.Finished, Marks.IsAccounted: true })
        {
            OnHit(observers.Cluster.Now);
        }
    }

    /// <summary>The framework is told that a task has failed, although that runs on.</summary>
    public void OnToldFailure(TaskId id, Instant now)
    {
        if (framework.Tasks.Find(id) is { Marks.IsInServiceAccount: true } task
            && !task.AgentState.IsTerminal() && task.Agent.IsReachable && FindCopy(task) is null)
        {
            OnHit(now);
            OnReturn(task, now, isOnlyTold: true);
        }
        else if (_hitAt < _subscribedAt && framework.Succession.Unreplaced.Any()
            && !framework.ListedTasks.Any(listed => listed.Id == id))
        {
            // A replacement has not reached the master before the stream broke.
            OnHit(now);
        }
    }

    /// <summary>The first KILL for a task has come.</summary>
    public void OnKill(ClusterTask task, Observers observers)
    {
        if (!task.Marks.IsInServiceAccount)
        {
            return;
        }

        var now = observers.Cluster.Now;
        var duplicateSince = Duplicates.FindSince(task);
        Leave(task);
        var copy = FindCopy(task) is { } own && Explains(own, now, observers)
            ? own
            : FindReturnOfApp(task, observers);
        Close(task, isIntended: true, observers);
        if (copy is { IsReturn: true })
        {
            Close(copy.Older, isIntended: true, observers);
        }
        else if (IsAtRisk(task))
        {
            OnHit(now);
        }
        else if (!HasLostPodMember(task))
        {
            var kill = DescribeKill(task, copy, observers) with { DuplicateSince = duplicateSince };
            Keep(_kills, kill, kept => (kept.At, kept.Task));
            if (_liveByApp.TryGetValue(task.App, out var count))
            {
                _liveByApp[task.App] = count with { AfterKill = count.Live };
            }
        }
    }

    /// <summary>The apps of some returned tasks have too many tasks.</summary>
    public void OnSurplus(IEnumerable<ClusterTask> tasks)
    {
        foreach (var task in tasks)
        {
            FindCopy(task)?.WasSurplus = true;
        }
    }

    /// <summary>A stream that follows a launch has ended an interruption.</summary>
    public void OnSubscribed(Instant now)
    {
        if (framework is not { Launches: 0, Tasks.Count: 0 })
        {
            _subscribedAt = now;
            _interruptedAt = now;
        }
    }

    /// <summary>The agent of one of its tasks restarts.</summary>
    public void OnAgentRestart(Instant now) => _interruptedAt = now;

    /// <summary>When something last happened that is no reason to touch a task: a broken stream,
    /// an agent's restart or a repeated update; null if never.</summary>
    public Instant? FindInterruption(IClusterFacts cluster) => cluster.Faults.Rules
        .Where(rule => rule.Fault is UpdateDuplicate)
        .Select(rule => rule.LastFiredAt)
        .Append(_interruptedAt)
        .Max();

    /// <summary>Whether the framework may not know that a new task runs, since its stream has
    /// broken or a fault has held up a message.</summary>
    public bool MayBeUnawareOf(ClusterTask task, IClusterFacts cluster) =>
        _subscribedAt >= task.LaunchedAt || MayBeMisledAbout(task, cluster);

    /// <summary>Whether a fault may have held up a message at a task's launch, or since.</summary>
    public bool MayBeMisledAbout(ClusterTask task, IClusterFacts cluster) =>
        cluster.Faults.Rules.Where(rule => rule.Fault is not MasterFailover).Any(
            rule => rule is { Fault: not UpdateDuplicate, LastFiredAt: { } firedAt }
                && (firedAt >= task.LaunchedAt || MayStillHinder(rule, firedAt, task.LaunchedAt)));

    private static bool HasLostPodMember(ClusterTask task) =>
        (task.Group ?? []).Any(member => member.OverAt is not null && !member.IsKillAsked);

    private static TimeSpan ReactionTime(IClusterFacts cluster) =>
        Durations.Max(Steadiness.LearningTime, 2 * cluster.Options.Design.CalmTime)
            * cluster.Clock.Speed;

    /// <summary>A fault of calls or of a stream may act long after it has fired, but not on a later
    /// stream.</summary>
    private bool MayStillHinder(FaultRule rule, Instant firedAt, Instant moment) =>
        rule.Definition.Target is FaultTargetKind.Call or FaultTargetKind.Framework
        && moment - firedAt < Steadiness.RecoveryTimeout && !(_subscribedAt > firedAt);

    /// <summary>A returned task without a replacement is like any other once its framework has
    /// taken it back.</summary>
    private bool Explains(ServiceCopy copy, Instant now, Observers observers) =>
        copy.Newer is not null || copy.HasOnlySeemedLost
        || now - copy.From < ReactionTime(observers.Cluster)
        || (_subscribedAt > copy.From && now - _subscribedAt < ReactionTime(observers.Cluster))
        || !observers.TimeLimits.WereOnFor(ReactionTime(observers.Cluster));

    /// <summary>A task with a run time may be a service until one such task has finished.</summary>
    private bool MayBeService(ClusterTask task, Observers observers) =>
        !_hasFinishedJob || observers.Cluster.Options.Design.Replicas is not null
        || observers.IsService(task);

    /// <summary>A failure is over when its story and a test's wait have their verdicts. Without a
    /// wait, it is over after the usual time limit.</summary>
    private bool IsAmidFailure(Observers observers) => observers.Failures.IsFollowing
        || (observers.Cluster.Now - FailedAt
            < Steadiness.RecoveryTimeout * observers.Cluster.Clock.Speed
            && !(observers.Awaited.JudgedAt > FailedAt));

    private ServiceKill DescribeKill(ClusterTask task, ServiceCopy? copy, Observers observers) =>
        new(task, observers.Cluster.Now)
        {
            Copy = copy,
            WasStuck = task.RanAt is null
                && observers.Cluster.Now - task.LaunchedAt >= ReactionTime(observers.Cluster),
            IsAmidFailure = IsAmidFailure(observers),
            FollowsHit = _launchesAtHit == framework.Launches
                || observers.Cluster.Now - _hitAt < ReactionTime(observers.Cluster),
            InterruptedAt = FindInterruption(observers.Cluster),
            MayBeUnaware = MayBeUnawareOf(task, observers.Cluster),
        };

    /// <summary>Among equal tasks, the framework may kill any one for a task that has come back.
    /// </summary>
    private ServiceCopy? FindReturnOfApp(ClusterTask task, Observers observers)
    {
        var node = HasOpenReturn ? _returnsByApp.GetValueOrDefault(task.App)?.Last : null;
        for (var count = 0; node is not null && count < SearchedMax; count++)
        {
            var copy = node.Value;
            var mayBeMeant = framework.Succession.LastingSign != WorkSign.Name
                || copy.Older.Info.Name == task.Info.Name;
            var isOpen = copy.Older.Agent.IsReachable
                && Explains(copy, observers.Cluster.Now, observers);
            if (mayBeMeant && isOpen)
            {
                return copy;
            }

            node = node.Previous;
        }

        return null;
    }

    private void OnReturn(ClusterTask task, Instant now, bool isOnlyTold)
    {
        var replacement = _liveReplacements.GetValueOrDefault(task.Replica);
        var isFree = replacement is not null && replacement != task;
        Open(new(task, isFree ? replacement : null, now)
        {
            IsReturn = true,
            HasOnlySeemedLost = isOnlyTold,
        });
    }

    private void OnHit(Instant now)
    {
        Hits++;
        _hitAt = now;
        _launchesAtHit = framework.Launches;
    }

    private void Enter(ClusterTask task)
    {
        task.Marks.IsInServiceAccount = true;
        AddToApp(task, 1);
        var (count, most, _) = _liveByName.GetValueOrDefault(task.Info.Name);
        _liveByName[task.Info.Name] = new(count + 1, Math.Max(most, count + 1), task);
        if (task.Replaces is not null)
        {
            _liveReplacements.TryAdd(task.Replica, task);
        }
    }

    private void Leave(ClusterTask task)
    {
        if (!task.Marks.IsInServiceAccount)
        {
            return;
        }

        task.Marks.IsInServiceAccount = false;
        AddToApp(task, -1);
        Duplicates.Remove(task);
        if (_liveByName.Remove(task.Info.Name, out var namesakes) && namesakes.Count > 1)
        {
            var copy = FindCopy(task);
            var endsCopy =
                namesakes.Newest == task || copy is { Newer.Marks.IsLaunchedAmidFailure: true };
            var other = endsCopy ? copy?.OtherThan(task) : null;
            _liveByName[task.Info.Name] = new(
                namesakes.Count - 1,
                other is null ? namesakes.Most : namesakes.Count - 1,
                namesakes.Newest == task ? other ?? task : namesakes.Newest);
        }

        if (_liveReplacements.GetValueOrDefault(task.Replica) == task)
        {
            _liveReplacements.Remove(task.Replica);
        }
    }

    private void AddToApp(ClusterTask task, int tasks)
    {
        _liveByApp.Remove(task.App, out var count);
        var live = count.Live + tasks;
        if (live > 0 || (count.AfterKill is not null && _liveByApp.Count < FactsMax))
        {
            _liveByApp[task.App] = count with { Live = live };
        }
    }

    private void Open(ServiceCopy copy)
    {
        _openCopies[copy.Older] = copy;
        if (copy.Newer is { } newer)
        {
            _openCopies.TryAdd(newer, copy);
        }

        if (copy.IsReturn)
        {
            _returnsByApp.TryAdd(copy.Older.App, []);
            copy.Place = _returnsByApp[copy.Older.App].AddLast(copy);
        }
    }

    private void Close(ClusterTask task, bool isIntended, Observers observers)
    {
        if (_openCopies.Count == 0 || !_openCopies.Remove(task, out var copy))
        {
            return;
        }

        var other = copy.OtherThan(task);
        if (other is not null && FindCopy(other) == copy)
        {
            _openCopies.Remove(other);
        }

        if (copy.Place is { List: { } returns } place)
        {
            returns.Remove(place);
            if (returns.Count == 0)
            {
                _returnsByApp.Remove(copy.Older.App);
            }
        }

        // A framework can kill a copy only while it is subscribed, and not in a debugger.
        Instant?[] starts = [copy.From, _subscribedAt, observers.TimeLimits.OnAt];
        var length = framework.CanAnswer ? observers.Cluster.Now - starts.Max() : TimeSpan.Zero;
        copy.Length = length / Math.Max(1, observers.Cluster.Clock.Speed);
        copy.IsEndedByKill = isIntended;
        var isRoutine = copy.IsReturn
            ? isIntended && copy.Length < ServiceCopy.KillTime
            : copy.Newer is { Marks.IsLaunchedAmidFailure: false };
        if (copy.Newer is not null && !isRoutine)
        {
            Keep(_endedCopies, copy, ended => (ended.From, ended.Older));
        }
    }

    private void Keep<T>(Queue<T> facts, T fact, Func<T, (Instant, ClusterTask)> originOf)
    {
        facts.Enqueue(fact);
        if (facts.Count > FactsMax)
        {
            var (at, task) = originOf(facts.Dequeue());
            IncompleteUntil = IncompleteUntil > at ? IncompleteUntil : at;
            _fullApps.Add(_fullApps.Count < FactsMax ? task.App : AppDesign.All);
        }
    }

    private readonly record struct AppCount(int Live, int? AfterKill);

    /// <summary>The live tasks of one name, and the most that it has had beside copies.</summary>
    private readonly record struct Namesakes(int Count, int Most, ClusterTask Newest);
}

/// <summary>A framework has killed a task that no failure had touched.</summary>
internal sealed record ServiceKill(ClusterTask Task, Instant At)
{
    /// <summary>The task with its namesake, if the KILL has ended their overlap; else null.
    /// </summary>
    public ServiceCopy? Copy { get; init; }

    /// <inheritdoc cref="KnownDuplicates.FindSince"/>
    public Instant? DuplicateSince { get; init; }

    /// <summary>Whether the task had been starting for long.</summary>
    public bool WasStuck { get; init; }

    public bool IsAmidFailure { get; init; }

    /// <summary>Whether another task had just been hit, or no launch had followed that yet.
    /// </summary>
    public bool FollowsHit { get; init; }

    /// <inheritdoc cref="ServiceAccount.FindInterruption"/>
    public Instant? InterruptedAt { get; init; }

    /// <inheritdoc cref="ServiceAccount.MayBeUnawareOf"/>
    public bool MayBeUnaware { get; init; }
}

/// <summary>Two live tasks with one name, or a task that has come back and its replacement.
/// </summary>
/// <param name="older">The task that was launched first.</param>
/// <param name="newer">Null for a task that has come back before it was replaced.</param>
/// <param name="from">Since when both are live.</param>
internal sealed class ServiceCopy(ClusterTask older, ClusterTask? newer, Instant from)
{
    /// <summary>Even a framework that kills a copy at once needs a moment for that.</summary>
    public static readonly TimeSpan KillTime = TimeSpan.FromSeconds(2);

    public ClusterTask Older => older;

    public ClusterTask? Newer => newer;

    public Instant From => from;

    /// <summary>Whether the framework had a reason to think that the older task was lost.</summary>
    public bool IsReturn { get; init; }

    /// <summary>Whether the older task has not come back: it is at risk, its agent is away, or an
    /// update about it was not true.</summary>
    public bool HasOnlySeemedLost { get; init; }

    /// <summary>Whether the framework may not have known the older task when it launched the newer.
    /// </summary>
    public bool MayBeUnaware { get; init; }

    /// <summary>Whether its app has had too many tasks while both ran. That shows a copy where no
    /// sign links the two.</summary>
    public bool WasSurplus { get; set; }

    /// <summary>The time in which the framework could have ended the copy; null while both
    /// tasks are live.</summary>
    public TimeSpan? Length { get; set; }

    /// <summary>Whether a KILL or a finish has ended it, and no failure.</summary>
    public bool IsEndedByKill { get; set; }

    /// <summary>Its place among the open returns of its app; null unless it is a return.</summary>
    public LinkedListNode<ServiceCopy>? Place { get; set; }

    public ClusterTask? OtherThan(ClusterTask task) => task == older ? newer : older;
}
