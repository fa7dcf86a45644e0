using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class VolumeAbandoned : FrameworkRule
{
    // The lint rule tracks at most this many volumes, and as many pieces of work. It ignores
    // further ones.
    private const int RememberedMax = 10_000;

    // The time allowed to destroy an old volume: a framework that moves a task on purpose first
    // needs an offer.
    private static readonly TimeSpan Limit = Seconds(15);

    private readonly Dictionary<(AgentHost Host, string Id), SeenVolume> _volumes = [];

    // The last launch of each piece of work that is checked for abandoned volumes.
    private readonly Dictionary<string, Placement> _placements = [];

    // Work whose replica tasks cannot be told apart. It is not checked for abandoned volumes.
    private readonly HashSet<string> _ambiguousWork = [];
    private readonly List<Move> _moves = [];
    private int _inheritedSeen;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "VOLUME-ABANDONED",
        Severity = Severity.Error,
        Fires = "A task had a persistent volume, and its replacement is launched on a new, empty "
            + "volume or on none. The agent of the old volume then makes offers for 15 s, perhaps "
            + "under a new id, and the framework neither destroys that volume nor uses it again.",
        Spares = "A second replica; replicas whose names and ids differ only in a counter; a task "
            + "that finished or that the framework killed; a shared volume; a new volume that "
            + "another task has used.",
        Remedy = "Wait for the offer that has the volume, and launch there. To give the data up, "
            + "DESTROY the volume once it is offered, or have an operator mark its agent gone.",
        Source = "Apache Mesos, docs/persistent-volume.md",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept;

    private int RememberedWorkCount => _placements.Count + _ambiguousWork.Count;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Accept is not { } accept)
        {
            return;
        }

        PlaceInherited();
        if (RememberedWorkCount == 0 && !InvolvesVolume(accept))
        {
            return;
        }

        var agentId =
            accept.OfferIds.IsEmpty ? null : Framework.Offers.Find(accept.OfferIds[0])?.Agent;
        var host = Cluster.AgentTable.TryFind(agentId, out var agent) ? agent.Host : null;
        foreach (var operation in accept.Operations)
        {
            if (host is not null)
            {
                OnOperation(operation, host, seen.IsAccepted);
            }

            foreach (var task in LaunchedTasks.Of(operation))
            {
                OnLaunch(task, seen);
            }
        }
    }

    public override Owed? FindOwed(SeenStream stream)
    {
        var move = FindOldestOwed();
        if (move is null)
        {
            return null;
        }

        var progress = Progress(Framework.Since(move.At), Limit);
        return new Owed(move.Entry, $"no DESTROY of {move.Volume.Id} yet, {progress}");
    }

    public override TimeSpan? FindTimeToError(SeenStream stream) =>
        FindOldestOwed() is { } oldest ? Limit - Framework.Since(oldest.At) : null;

    public override bool IsWaiting(SeenStream stream) => FindOwed(stream) is not null;

    public override void OnTick(SeenStream stream)
    {
        foreach (var move in _moves)
        {
            if (!move.Home.IsOfferable && !move.Home.IsForgotten && !IsGivenUp(move.Home))
            {
                // The host may never return. If it does, as after maintenance, the time runs then.
                move.At = Now;
            }
            else if (IsOverdue(move) && IsOwed(move))
            {
                Report(move);
            }
        }

        _moves.RemoveAll(IsOverdue);
    }

    private bool IsOverdue(Move move) => Framework.Since(move.At) > Limit;

    private static bool IsOwed(Move move) =>
        move.Home.IsOfferable && IsLeftBehind(move.From, move.Volume);

    private Move? FindOldestOwed() => _moves.Where(IsOwed).MinBy(move => move.At);

    private void Report(Move move) => Report(move.Claim with
    {
        Message = $"{move.Claim.Message} on {Short(move.Home.Id.Value)}",
        Waited = Limit,
    });

    /// <summary>Takes note of the tasks from a saved state, whose launches nobody has seen.
    /// </summary>
    private void PlaceInherited()
    {
        var inherited = Cluster.InheritedOnVolumes;
        for (; _inheritedSeen < inherited.Count; _inheritedSeen++)
        {
            var task = inherited[_inheritedSeen];
            if (task.Framework.Id == Framework.Id)
            {
                Place(task, entry: 0);
            }
        }
    }

    private static bool InvolvesVolume(AcceptCall accept)
    {
        foreach (var operation in accept.Operations)
        {
            if (operation.Create is not null || operation.Destroy is not null
                || HasVolume(operation.LaunchGroup?.Executor.Resources ?? []))
            {
                return true;
            }

            foreach (var task in LaunchedTasks.Of(operation))
            {
                if (HasVolume(task.Resources) || HasVolume(task.Executor?.Resources ?? []))
                {
                    return true;
                }
            }
        }

        return false;
    }

    private static bool HasVolume(Repeated<Resource> resources)
    {
        foreach (var resource in resources)
        {
            if (resource.Disk?.Persistence is not null)
            {
                return true;
            }
        }

        return false;
    }

    private void OnOperation(OfferOperation operation, AgentHost host, bool isAccepted)
    {
        // A DESTROY shows that the framework gives the volume up on purpose, even if the call is
        // refused or lost.
        foreach (var key in VolumesOf(ResourceSet.FromWire(operation.Destroy?.Volumes ?? [])))
        {
            if (_volumes.Remove((host, IdOf(key)), out var volume))
            {
                volume.User = null;
            }
        }

        foreach (var key in VolumesOf(ResourceSet.FromWire(operation.Create?.Volumes ?? [])))
        {
            FindOrAdd(host, key, isEmpty: isAccepted);
        }
    }

    private void OnLaunch(TaskInfo info, in SeenCall seen)
    {
        if (seen.IsIntercepted)
        {
            // Forget where this work runs: a fault may carry out the intercepted launch later,
            // unseen by the linter.
            _placements.Remove(WorkKey.OfLaunch(info.Name, info.TaskId));
        }

        if (seen.IsAccepted && FindJustLaunched(info.TaskId) is { } task)
        {
            Place(task, seen.Entry);
        }
    }

    private void Place(ClusterTask task, long entry)
    {
        var work = WorkKey.OfLaunch(task.Info.Name, task.Id);
        var host = task.Agent.Host;
        var resources = task.Resources.Add(task.Executor?.Resources ?? ResourceSet.Empty);
        SeenVolume[] volumes =
            [.. VolumesOf(resources).Select(key => FindOrAdd(host, key, isEmpty: false))];
        var placement = new Placement(task, volumes, entry)
        {
            StartsWithoutData = Array.TrueForAll(volumes, volume => volume.IsEmpty),
        };
        foreach (var volume in volumes)
        {
            volume.User = task;
            volume.IsEmpty = false;
        }

        if (_ambiguousWork.Contains(work))
        {
            return;
        }

        if (_placements.TryGetValue(work, out var previous))
        {
            OnRelaunch(work, previous, placement);
        }
        else
        {
            OnFirstLaunch(work, placement);
        }
    }

    private void OnFirstLaunch(string work, Placement placement)
    {
        if (placement.Volumes.Length == 0 || RememberedWorkCount >= RememberedMax)
        {
            return;
        }

        if (HasReplica(placement.Task, work))
        {
            _ambiguousWork.Add(work);
        }
        else
        {
            _placements.Add(work, placement);
        }
    }

    private void OnRelaunch(string work, Placement previous, Placement placement)
    {
        var isSameCall = previous.Entry == placement.Entry;
        var predecessor = Framework.Tasks.Find(previous.Task.Id);
        if (isSameCall || predecessor is null || predecessor.IsLive)
        {
            // Stop checking this work, since the new task may be a second replica and not a
            // replacement.
            _placements.Remove(work);
            _ambiguousWork.Add(work);
            return;
        }

        var hadData = previous.InheritsData || HasRun(previous.Task);
        var keepsVolume = placement.Volumes.Intersect(previous.Volumes).Any();
        if (keepsVolume)
        {
            _placements[work] = placement with { InheritsData = hadData };
            return;
        }

        _placements[work] = placement;
        if (hadData && placement.StartsWithoutData)
        {
            OnMove(previous, placement, predecessor);
        }
    }

    private ClusterTask? FindJustLaunched(TaskId id)
    {
        var task = Framework.Record.Tasks.Find(id);
        return task is not null && task.LaunchedAt == Cluster.Now ? task : null;
    }

    private void OnMove(Placement previous, Placement placement, SeenTask predecessor)
    {
        var hasEndedOnPurpose = predecessor.IsKillAsked || previous.Task.IsKillAsked
            || predecessor.State is TaskState.Finished or TaskState.GoneByOperator;
        if (hasEndedOnPurpose || predecessor.IsDisturbed)
        {
            return;
        }

        var left = Array.Find(previous.Volumes, volume => IsLeftBehind(previous.Task, volume));
        if (left is null)
        {
            return;
        }

        var storage = placement.Volumes.Length > 0 ? "on an empty volume" : "without a volume";
        var claim = new Claim(
            previous.Task.Info.Name,
            $"{Name} launched {LabelOf(placement.Task.Id.Value)} {storage}"
                + $", but the data of {LabelOf(previous.Task.Id.Value)} is still in the "
                + $"volume {left.Id}",
            previous.Entry,
            predecessor.StateEntry,
            placement.Entry);
        if (_moves.Count < RememberedMax)
        {
            _moves.Add(new(previous.Task, left, claim, placement.Entry) { At = Now });
        }
    }

    private bool HasReplica(ClusterTask task, string work) => Framework.Tasks.All.Any(other =>
        other.Name == task.Info.Name && other.IsLive && other.Id != task.Id
        && WorkKey.OfLaunch(other.Name, other.Id) == work);

    private SeenVolume FindOrAdd(AgentHost host, ResourceKey key, bool isEmpty)
    {
        if (!_volumes.TryGetValue((host, IdOf(key)), out var volume))
        {
            // A volume beyond the tracking limit is never reported as abandoned, since the tasks
            // that used it are unknown.
            var fits = _volumes.Count < RememberedMax;
            volume = new(key) { IsEmpty = isEmpty, IsJudged = fits && !key.Details.IsShared };
            if (fits)
            {
                _volumes.Add((host, volume.Id), volume);
            }
        }

        return volume;
    }

    /// <summary>Whether a task was the last to use a volume that its host still has.</summary>
    private static bool IsLeftBehind(ClusterTask task, SeenVolume volume)
    {
        // An agent that is replaced and still the newest on its disk has lost that disk.
        var home = task.Agent.Host.Agent;
        var hostStays = !IsGivenUp(task.Agent) && !IsGivenUp(home) && !home.IsReplaced;
        return volume.IsJudged && volume.User == task && hostStays
            && VolumesOf(home.Total).Contains(volume.Key);
    }

    private static bool IsGivenUp(Agent agent) =>
        agent is { Status: AgentStatus.Gone } or { Drain.MarkGone: true };

    private static bool HasRun(ClusterTask task) =>
        task.Statuses.Any(status => status.State == TaskState.Running);

    private static IEnumerable<ResourceKey> VolumesOf(ResourceSet resources) =>
        resources.PersistentVolumes.Items.ToArray().Select(item => item.Key);

    private static string IdOf(ResourceKey volume) => volume.Disk?.Persistence?.Id ?? "";

    private sealed class SeenVolume(ResourceKey key)
    {
        public ResourceKey Key => key;

        public string Id => IdOf(key);

        public bool IsJudged { get; init; }

        /// <summary>Whether the framework has created the volume, and launched nothing on
        /// it.</summary>
        public bool IsEmpty { get; set; }

        /// <summary>The last task that was launched on the volume; null for none.</summary>
        public ClusterTask? User { get; set; }
    }

    /// <summary>The last launch of a piece of work.</summary>
    /// <param name="Task">The master's record of the task.</param>
    /// <param name="Volumes">The volumes of the task and of its executor.</param>
    /// <param name="Entry">The launch's number in the journal; 0 for an inherited task.</param>
    private sealed record Placement(ClusterTask Task, SeenVolume[] Volumes, long Entry)
    {
        /// <summary>Whether the task was launched on empty volumes, or on none.</summary>
        public bool StartsWithoutData { get; init; }

        /// <summary>Whether a predecessor of this task ran on the same persistent
        /// volumes.</summary>
        public bool InheritsData { get; init; }
    }

    private sealed record Move(ClusterTask From, SeenVolume Volume, Claim Claim, long Entry)
    {
        /// <summary>Since when the framework can destroy the volume.</summary>
        public TimeSpan At { get; set; }

        /// <summary>The agent that has the volume now.</summary>
        public Agent Home => From.Agent.Host.Agent;
    }
}
