using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Combinations;

/// <summary>What a <see cref="DesignedFramework"/> knows of one run. It is the law's oracle.
/// </summary>
internal sealed class OwnAccount
{
    /// <summary>When its harm first showed at the master, in seconds; null if it has not.</summary>
    public double? HarmedAt { get; set; }

    /// <summary>From when a failed verdict is right; null for never. That includes a pool that has
    /// shrunk without any KILL, by not replacing lost tasks: to the master it has given them up.
    /// </summary>
    public double? BlamedAt
    {
        get => field ?? HarmedAt;
        set;
    }

    /// <summary>For each moment, how many tasks it has, and how many it is meant to have.</summary>
    public List<(double At, int Tasks, int Meant)> Counts { get; } = [];

    /// <summary>When it has launched a task that replaces none.</summary>
    public List<double> FirstLaunches { get; } = [];

    /// <summary>When it has lost a task or its stream.</summary>
    public List<double> Losses { get; } = [];

    /// <summary>Whether more tasks may have been on their way at a moment: it has launched new work
    /// within 10 s, or within twice its longest pause between such launches.</summary>
    public bool MayBeStarting(double moment)
    {
        var launches = FirstLaunches.FindAll(at => at <= moment);
        var pauses = launches.Zip(launches.Skip(1), (first, next) => 2 * (next - first));
        return moment - launches.LastOrDefault() < pauses.Append(10).Max();
    }
}

/// <summary>A correct framework of an ordinary design, with random ids, that may do one harm.
/// </summary>
internal sealed class DesignedFramework(
    SimulatedRunner master, FrameworkTraits traits, Member member, OwnAccount account)
    : FlawedClient(master, traits, new FrameworkStore())
{
    public const int Replicas = 3;
    public const int Workers = 4;
    public const int PoolStep = 2;

    private const double WarmUp = 8;
    private const double CopyTimeMin = 3;

    private static readonly Filters Pause = new() { RefuseSeconds = 2 };

    private readonly List<Own> _tasks = [];
    private readonly List<Own> _returned = [];
    private readonly Dictionary<TaskId, double> _killAt = [];
    private readonly Dictionary<TaskId, string> _names = [];
    private readonly Queue<string> _retries = [];
    private readonly HashSet<string> _mayFinish = [];
    private readonly HashSet<AgentId> _agents = [];
    private readonly List<WireOffer> _offers = [];
    private AgentId? _abandoned;
    private TaskId? _givenUp;
    private int _surplus;
    private int _owed;
    private int _launches;
    private int _jobs;
    private double _launchAt;
    private double _tickedAt;
    private double _copyTime;
    private bool _hasHarmed;

    private Shape Shape => member.Shape;

    private bool IsDaemon => Shape is Shape.Daemon or Shape.DaemonOfOneName;

    private bool HasChanged => Now >= member.ChangeAt;

    private int Version => Shape == Shape.Upgrade && HasChanged ? 2 : 1;

    private List<Own> Old => _tasks.FindAll(task => task.Version != Version);

    private int Wanted => _surplus + Shape switch
    {
        Shape.ShrinkingPool => Workers - (HasChanged ? PoolStep : 0),
        Shape.GrowingPool => Workers + (HasChanged ? PoolStep : 0),
        _ => Replicas,
    };

    private int Present => _tasks.Count(task => !task.IsAway);

    private int Meant => IsDaemon ? _agents.Count : Wanted;

    private int Extra => Old is not [] && _killAt.Count == 0 ? 1 : 0;

    private bool IsDue(Harm harm) =>
        member.Harm == harm && SinceFirstAction >= member.HarmAfter;

    protected override void OnTick()
    {
        if (Shape == Shape.ShrinkingPool && HasChanged && _tickedAt < member.ChangeAt
            && _tasks.Count <= Wanted)
        {
            account.BlamedAt ??= Now;
        }

        DoHarm();
        Plan();
        foreach (var id in _killAt.Keys.Where(id => Now >= _killAt[id]).ToList())
        {
            _killAt[id] = Now + 10;
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = id } });
        }

        _offers.ToList().ForEach(Answer);
        _offers.Clear();
        _tickedAt = Now;
        account.Counts.Add((Now, Present + _returned.Count, Meant));
    }

    protected override void OnEvent(Event message)
    {
        _offers.AddRange(message.Offers?.Offers ?? []);
        _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
        if (message.Subscribed is { } subscribed)
        {
            Id = subscribed.FrameworkId;
            var ids = _tasks.Select(task => task.Id).Union(_killAt.Keys);
            var known = new ReconcileCall { Tasks = [.. ids.Select(ReconcileOf)] };
            Send(CallType.Reconcile, call => call with { Reconcile = known });
            Send(CallType.Reconcile, call => call with { Reconcile = new() });
        }
        else if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
            AcknowledgeAtOnce(status);
        }

        static ReconcileCallTask ReconcileOf(TaskId id) => new() { TaskId = id };
    }

    protected override void OnDisconnected()
    {
        _offers.Clear();
        if (ExitCode is null)
        {
            account.Losses.Add(Now);
        }
    }

    private void DoHarm()
    {
        if (IsDue(Harm.Crashes))
        {
            account.HarmedAt ??= Now;
            ExitIf(true);
        }

        if (!_hasHarmed && IsDue(Harm.GivesUp) && Shape != Shape.Queue
            && _tasks.FindLast(task => task.IsRunning) is { } victim)
        {
            _hasHarmed = true;
            _surplus = -1;
            _abandoned = victim.Agent;
            if (IsDaemon || _tasks.Count > Wanted)
            {
                _givenUp = victim.Id;
                account.BlamedAt ??= Now;
                Retire(victim);
            }
            else
            {
                account.HarmedAt = Now;
            }
        }

        if (!_hasHarmed && IsDue(Harm.Adds))
        {
            _hasHarmed = true;
            _surplus = 1;
        }

        var runsTwice = _returned is not [] && _tasks.Count(task => task.IsRunning) >= Wanted;
        _copyTime += runsTwice ? Math.Min(Now - _tickedAt, 1) : 0;
        if (_copyTime >= CopyTimeMin)
        {
            account.HarmedAt ??= Now;
        }
    }

    /// <summary>An upgrade starts one new task, lets it warm up, and then kills an old one.
    /// </summary>
    private void Plan()
    {
        if (IsDaemon || _tasks.Count <= Wanted)
        {
            return;
        }

        if (Old is not [var old, ..])
        {
            _tasks[..^Wanted].ForEach(Retire);
        }
        else if (_tasks.TrueForAll(task => task.IsRunning && Now - task.LaunchedAt > WarmUp))
        {
            Retire(old);
        }
    }

    private void Retire(Own task)
    {
        _tasks.Remove(task);
        _killAt[task.Id] = Now;
    }

    private void Answer(WireOffer offer)
    {
        if (Now >= _launchAt && Use(offer) is { } task)
        {
            Answer(offer, task);
            return;
        }

        var decline = new DeclineCall { OfferIds = [offer.Id], Filters = Pause };
        Send(CallType.Decline, call => call with { Decline = decline });
    }

    private TaskInfo? Use(WireOffer offer)
    {
        var isCovered = offer.AgentId == _abandoned
            || _tasks.Exists(task => task.Agent == offer.AgentId);
        var hasSurplus = _tasks.DistinctBy(task => task.Agent).Count() < _tasks.Count;
        var isNeeded = IsDaemon
            ? !isCovered || (_surplus > 0 && !hasSurplus)
            : _tasks.Count < Wanted + Extra;
        if (!isNeeded)
        {
            return null;
        }

        if (_surplus > 0 && (IsDaemon ? isCovered : _tasks.Count == Wanted + Extra - 1))
        {
            account.HarmedAt ??= Now;
        }

        if (_owed == 0)
        {
            account.FirstLaunches.Add(Now);
        }

        _owed = Math.Max(0, _owed - 1);
        _launches++;
        var name = NextName(offer);
        var id = new TaskId($"{name}.{JobDesign.UuidOf(_launches)}");
        _tasks.Add(new(id, offer.AgentId, Version, Now));
        _names[id] = name;
        _agents.Add(offer.AgentId);
        return new()
        {
            Name = name,
            TaskId = id,
            AgentId = offer.AgentId,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
            Command = new() { Value = Shape == Shape.Queue ? $"run {name}" : $"serve v{Version}" },
        };
    }

    private string NextName(WireOffer offer) => Shape switch
    {
        Shape.Replicas => Enumerable.Range(0, Wanted + 1).Select(number => $"web-{number}")
            .First(name => !_tasks.Exists(task => _names[task.Id] == name)),
        Shape.Daemon => $"logd-{offer.Hostname}",
        Shape.DaemonOfOneName => "logd",
        Shape.Upgrade => "shop",
        Shape.GrowingPool => "worker",
        Shape.Queue => _retries.TryDequeue(out var retry) ? retry : $"job-{WordOf(_jobs++)}",
        _ => $"worker-{(uint)(_launches * 2654435761L):x8}",
    };

    /// <summary>Jobs that differ only in a number could not be told apart.</summary>
    private static string WordOf(int number) =>
        $"x{(char)('g' + (number / 400 % 20))}{(char)('g' + (number / 20 % 20))}"
        + (char)('g' + (number % 20));

    private void OnUpdate(TaskStatusInfo status)
    {
        var task = _tasks.Find(known => known.Id == status.TaskId);
        var isAway = status.State == TaskState.Unreachable;
        if (status.State.IsFailure() && !_killAt.ContainsKey(status.TaskId))
        {
            account.Losses.Add(Now);
        }

        if (status.TaskId == _givenUp && status.State.IsFailure())
        {
            account.HarmedAt ??= Now;
        }

        if (isAway && IsDaemon)
        {
            task?.State = status.State;
        }
        else if (status.State.IsFailure() || status.State == TaskState.Finished)
        {
            _killAt.Remove(status.TaskId);
            _returned.RemoveAll(copy => copy.Id == status.TaskId);
            if (task is not null)
            {
                OnEnd(task, status.State);
            }
        }
        else if (task is not null)
        {
            task.State = status.State;
        }
        else if (IsDue(Harm.KeepsCopy) && !_killAt.ContainsKey(status.TaskId))
        {
            _returned.Add(new(status.TaskId, new(""), 0, Now));
        }
        else
        {
            _killAt.TryAdd(status.TaskId, Now);
        }
    }

    private void OnEnd(Own task, TaskState state)
    {
        _tasks.Remove(task);
        if (state == TaskState.Finished)
        {
            return;
        }

        _owed++;
        _launchAt = Now + 1;
        if (!state.IsTerminal())
        {
            _mayFinish.Add(_names[task.Id]);
        }

        var isLastRun = Shape == Shape.Queue && !_mayFinish.Contains(_names[task.Id]);
        if (isLastRun && IsDue(Harm.GivesUp) && !_hasHarmed)
        {
            _hasHarmed = true;
            account.HarmedAt = Now;
        }
        else if (Shape == Shape.Queue)
        {
            _retries.Enqueue(_names[task.Id]);
        }
    }

    private sealed record Own(TaskId Id, AgentId Agent, int Version, double LaunchedAt)
    {
        public TaskState State { get; set; } = TaskState.Staging;

        public bool IsRunning => State == TaskState.Running;

        public bool IsAway => State == TaskState.Unreachable;
    }
}
