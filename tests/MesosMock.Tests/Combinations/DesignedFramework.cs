using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Combinations;

/// <summary>A correct framework of one shape that may do one harm, and writes down what it does.
/// </summary>
internal sealed class DesignedFramework(
    SimulatedRunner master, FrameworkTraits traits, Member member, OwnAccount account)
    : FlawedClient(master, traits, new FrameworkStore())
{
    private const double WarmUp = 8;
    private const double CopyTimeMin = 3;
    private const double BlockTimeMin = 6;
    private const double OfferRound = 2;

    private static readonly Filters Pause = new() { RefuseSeconds = OfferRound };

    private readonly ObservedCluster _cluster = master.Cluster;
    private readonly OwnApp[] _apps = [.. member.Apps.Select(plan => new OwnApp(plan))];
    private readonly Dictionary<TaskId, OwnTask> _launched = [];
    private readonly Dictionary<TaskId, double> _killAt = [];
    private readonly List<string> _retries = [];
    private readonly HashSet<string> _failedJobs = [];
    private readonly HashSet<AgentId> _agents = [];
    private readonly HashSet<AgentId> _blocked = [];
    private readonly List<WireOffer> _offers = [];
    private OwnTask? _givenUp;
    private OwnTask? _copied;
    private OwnTask? _changed;
    private string? _finishedJob;
    private string? _repeatedJob;
    private double? _blockedSince;
    private int _jobs;
    private double _launchAt;
    private double _tickedAt;
    private double _copyTime;
    private bool _hasLost;
    private bool _restartsAll;
    private bool _hasHarmed;

    private Shape Shape => member.Shape;

    private bool HasChanged => Now >= member.ChangeAt;

    private int Version => Shape == Shape.Upgrade && HasChanged ? 2 : 1;

    private IEnumerable<OwnApp> Services => _apps.Where(app => !app.IsQueue);

    protected override void OnTick()
    {
        if (Does(Harm.Hangs))
        {
            return;
        }

        NoteQuietShrinking();
        DoTimedHarm();
        RestartAllIfDue();
        foreach (var app in Services)
        {
            Plan(app);
        }

        foreach (var id in _killAt.Keys.Where(id => Now >= _killAt[id]).ToList())
        {
            _killAt[id] = Now + 10;
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = id } });
        }

        _offers.ToList().ForEach(Answer);
        _offers.Clear();
        NoteCounts();
        _tickedAt = Now;
    }

    protected override void OnEvent(Event message)
    {
        if (Does(Harm.Hangs))
        {
            return;
        }

        _offers.AddRange(message.Offers?.Offers ?? []);
        _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
        if (message.Subscribed is { } subscribed)
        {
            Id = subscribed.FrameworkId;
            Subscriptions++;
            var ids = _apps.SelectMany(app => app.Tasks).Select(task => task.Id);
            var known = new ReconcileCall
            {
                Tasks = [.. ids.Union(_killAt.Keys).Select(ReconcileOf)],
            };
            Send(CallType.Reconcile, call => call with { Reconcile = known });
            Send(CallType.Reconcile, call => call with { Reconcile = new() });
        }
        else if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
            AcknowledgeAtOnce(status);
        }
        else if (message.Failure is { AgentId: { } agent, ExecutorId: null })
        {
            _agents.Remove(agent);
        }

        static ReconcileCallTask ReconcileOf(TaskId id) => new() { TaskId = id };
    }

    protected override void OnDisconnected()
    {
        _offers.Clear();
        if (ExitCode is null)
        {
            account.Losses.Add(Now);
            NoteHarmIf(member.Harm == Harm.NoReturn);
        }
    }

    private bool IsDue(Harm harm) => member.Harm == harm && SinceFirstAction >= member.HarmAfter;

    private bool Does(Harm harm) => member.Harm == harm && _hasHarmed;

    /// <returns>True once, if the harm is due.</returns>
    private bool TryBegin(Harm harm)
    {
        if (_hasHarmed || !IsDue(harm))
        {
            return false;
        }

        _hasHarmed = true;
        account.ErredAt ??= Now;
        return true;
    }

    private void NoteHarmIf(bool isCertain)
    {
        if (isCertain)
        {
            account.HarmedAt ??= Now;
        }
    }

    private int MeantOf(OwnApp app) => Shape switch
    {
        _ when member.IsDaemon => _agents.Count,
        Shape.ShrinkingPool when HasChanged => app.Plan.Count - Member.PoolStep,
        Shape.GrowingPool when HasChanged => app.Plan.Count + Member.PoolStep,
        _ => app.Plan.Count,
    };

    private int WantedOf(OwnApp app) => Math.Max(0, MeantOf(app) + app.Surplus);

    /// <summary>An upgrade has one task more, unless an old one is being killed.</summary>
    private int ExtraOf(OwnApp app) =>
        _killAt.Count == 0 && app.Tasks.Exists(task => task.Version != Version) ? 1 : 0;

    private void NoteQuietShrinking()
    {
        if (Shape == Shape.ShrinkingPool && HasChanged && _tickedAt < member.ChangeAt
            && _apps[0].Tasks.Count <= WantedOf(_apps[0]))
        {
            account.ShrankQuietlyAt = Now;
        }
    }

    private void NoteCounts()
    {
        var counts = new ServiceCounts(
            Now,
            [.. Services.Select(app => app.Tasks.Count(task => task.Serves) + app.Copies.Count)],
            [.. Services.Select(MeantOf)],
            Services.Any(app => app.MostTasks < MeantOf(app)));
        if (!counts.IsLike(account.Counts[^1]))
        {
            account.Counts.Add(counts);
        }

        if (_jobs >= 2 * PlannedApp.Jobs.Count)
        {
            account.FlowsSince ??= Now;
        }

        var runsTwice = Services.Any(app => app.Copies.Count > 0 && app.Running >= WantedOf(app));
        _copyTime += runsTwice ? Math.Min(Now - _tickedAt, 1) : 0;
        NoteHarmIf(_copyTime >= CopyTimeMin);
    }

    private void DoTimedHarm()
    {
        if (TryBegin(Harm.Crashes))
        {
            account.HarmedAt = Now;
            ExitIf(true);
        }

        var isMended = _hasLost && _apps.All(app => app.Running >= WantedOf(app) || app.IsQueue);
        NoteHarmIf(isMended && _retries is [] && TryBegin(Harm.Hangs));
        if (Services.LastOrDefault() is not { } app)
        {
            return;
        }

        if (TryBegin(Harm.Adds))
        {
            app.Surplus++;
        }

        if (app.Tasks.FindLast(task => task.IsRunning) is not { } victim)
        {
            return;
        }

        // A task on an agent that the test has cut off is not healthy. A view is costly, so only a
        // framework that is about to do this harm looks at one.
        var isCutOff = IsDue(Harm.Relaunches)
            && _cluster.View.FindAgent(victim.Agent) is { IsPartitioned: true };
        if (!isCutOff && TryBegin(Harm.Relaunches))
        {
            account.HarmedAt = Now;
            Retire(victim);
        }
        else if (TryBegin(Harm.GivesUp))
        {
            GiveUp(victim);
        }
    }

    private void GiveUp(OwnTask victim)
    {
        var app = victim.App;
        app.Surplus--;
        if (member.IsDaemon)
        {
            _blocked.Add(victim.Agent);
        }
        else if (app.Tasks.Count <= WantedOf(app))
        {
            account.HarmedAt = Now;
            return;
        }

        _givenUp = victim;
        Retire(victim);
    }

    /// <summary>It waits for the tick, since one agent may have taken several tasks with it.
    /// </summary>
    private void RestartAllIfDue()
    {
        if (!_restartsAll)
        {
            return;
        }

        _restartsAll = false;
        foreach (var task in Services.SelectMany(app => app.Tasks).ToList())
        {
            if (Shape != Shape.Gang)
            {
                account.ErredAt ??= Now;
                NoteHarmIf(task.IsRunning);
            }

            Retire(task);
        }
    }

    /// <summary>An upgrade starts one new task, lets it warm up, and then kills an old one.
    /// </summary>
    private void Plan(OwnApp app)
    {
        if (Shape == Shape.Patient)
        {
            app.Tasks.FindAll(task => Now - task.AwaySince >= Member.Patience).ForEach(OnLoss);
        }

        if (member.IsDaemon || app.Tasks.Count <= WantedOf(app))
        {
            return;
        }

        account.Changes.Add(Now);
        if (app.Tasks.Find(task => task.Version != Version) is not { } old)
        {
            app.Tasks[..^WantedOf(app)].ForEach(Retire);
        }
        else if (app.Tasks.TrueForAll(task => task.IsRunning && Now - task.LaunchedAt > WarmUp))
        {
            Retire(old);
        }
    }

    private void Retire(OwnTask task)
    {
        task.App.Tasks.Remove(task);
        _killAt[task.Id] = Now;
    }

    private void Answer(WireOffer offer)
    {
        _agents.Add(offer.AgentId);
        if (Subscriptions > 1 && IsDue(Harm.StopsOffers))
        {
            account.HarmedAt ??= Now;
        }
        else if (Now >= _launchAt && !Does(Harm.Suppresses) && Use(offer) is { } task)
        {
            Answer(offer, task == _changed ? ChangeField(InfoOf(task)) : InfoOf(task));
        }
        else
        {
            account.DeclinesSince ??= Now;
            var decline = new DeclineCall { OfferIds = [offer.Id], Filters = Pause };
            Send(CallType.Decline, call => call with { Decline = decline });
        }
    }

    /// <returns>Null if the framework has no use for the offer.</returns>
    private OwnTask? Use(WireOffer offer)
    {
        // Such a copy is killed when it runs, like any task that the framework does not want.
        if (_copied is { } original && Now - original.LaunchedAt <= OfferRound)
        {
            account.HarmedAt ??= Now;
            return Create(original.App, original.Name, offer);
        }

        if (_apps.FirstOrDefault(one => Needs(one, offer)) is not { } app)
        {
            return null;
        }

        var isBeyond = member.IsDaemon
            ? app.Tasks.Exists(task => task.Agent == offer.AgentId)
            : app.Tasks.Count >= MeantOf(app) + ExtraOf(app);
        var isReplacement = !app.IsQueue && app.IsOwed;
        var launch = Create(app, NextName(app, offer), offer);
        NoteHarmIf((app.Surplus > 0 && isBeyond) || launch.Name == _repeatedJob);
        if (isReplacement && TryBegin(Harm.NoCommand))
        {
            account.HarmedAt = Now;
            launch.Command = "true";
        }
        else if (isReplacement && TryBegin(Harm.ChangesField))
        {
            account.HarmedAt = Now;
            _changed = launch;
        }
        else if (isReplacement && TryBegin(Harm.EveryOffer))
        {
            _copied = launch;
        }

        app.Tasks.Add(launch);
        app.IsOwed = false;
        _blockedSince = null;
        if (app.Tasks.Count > app.MostTasks)
        {
            app.MostTasks = app.Tasks.Count;
            account.Changes.Add(Now);
        }

        return launch;
    }

    private bool Needs(OwnApp app, WireOffer offer)
    {
        if (app.IsQueue)
        {
            return app.Tasks.Count < (_retries is [] ? WantedOf(app) : MeantOf(app));
        }

        var isCovered = app.Tasks.Exists(task => task.Agent == offer.AgentId);
        var hasTwoOnOneAgent = app.Tasks.DistinctBy(task => task.Agent).Count() < app.Tasks.Count;
        var isNeeded = member.IsDaemon
            ? !isCovered || (app.Surplus > 0 && !hasTwoOnOneAgent)
            : app.Tasks.Count < WantedOf(app) + ExtraOf(app);
        var isBlocked = _blocked.Contains(offer.AgentId) || (isCovered && Does(Harm.BlocksHost));
        if (isNeeded && isBlocked)
        {
            _blockedSince ??= Now;
            NoteHarmIf(Does(Harm.BlocksHost) && Now - _blockedSince >= BlockTimeMin);
        }

        return isNeeded && !isBlocked;
    }

    private string NextName(OwnApp app, WireOffer offer)
    {
        var name = app.Plan.Name;
        if (app.IsQueue && _retries is [var retry, ..])
        {
            _retries.RemoveAt(0);
            return retry;
        }

        return Shape switch
        {
            _ when app.IsQueue => $"{name}-{++_jobs}",
            _ when Does(Harm.Twice) && app.Tasks.Count >= MeantOf(app) => app.Tasks[^1].Name,
            _ when member.HasOwnNames => Enumerable.Range(0, app.Tasks.Count + 1)
                .Select(number => $"{name}-{number}")
                .First(free => !app.Tasks.Exists(task => task.Name == free)),
            Shape.Daemon => $"{name}-{offer.Hostname}",
            Shape.ShrinkingPool => $"{name}-{(uint)((_launched.Count + 1) * 2654435761L):x8}",
            _ => name,
        };
    }

    private OwnTask Create(OwnApp app, string name, WireOffer offer)
    {
        // An action names a task by its id alone, so two frameworks must not share one.
        var uuid = JobDesign.UuidOf(_launched.Count + (Traits.IsByHand ? 100_001 : 1));
        var id = new TaskId(member.Quirks.HasFlag(Quirks.RandomIds) ? uuid : $"{name}.{uuid}");
        _launched[id] = new(id, app, name, offer.AgentId, Now)
        {
            Version = Version,
            Command = app.IsQueue ? $"convert {name}.png" : $"serve {app.Plan.Name} v{Version}",
        };
        return _launched[id];
    }

    private static TaskInfo InfoOf(OwnTask task) => new()
    {
        Name = task.Name,
        TaskId = task.Id,
        AgentId = task.Agent,
        Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
        Command = new() { Value = task.Command },
    };

    private TaskInfo ChangeField(TaskInfo task)
    {
        var changes = FieldChange.ListAll(task);
        return changes[member.ChangeAt % changes.Count].Task;
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var task = _launched[status.TaskId];
        var isWanted = task.App.Tasks.Contains(task);
        var isFailure = status.State.IsFailure();
        task.State = status.State;
        if (isFailure && !_killAt.ContainsKey(task.Id))
        {
            account.Losses.Add(Now);
        }

        NoteHarmIf(isFailure && task == _givenUp);
        if (status.State == TaskState.Unreachable && isWanted
            && (member.IsDaemon || Shape == Shape.Patient))
        {
            task.AwaySince ??= Now;
        }
        else if (isFailure || status.State == TaskState.Finished)
        {
            _killAt.Remove(task.Id);
            task.App.Copies.Remove(task);
            OnEnd(task, isWanted);
        }
        else if (isWanted)
        {
            task.AwaySince = null;
            OnHealth(task, status.Healthy);
        }
        else if (IsDue(Harm.KeepsCopy) && !task.App.IsQueue && !_killAt.ContainsKey(task.Id))
        {
            account.ErredAt ??= Now;
            task.App.Copies.Add(task);
        }
        else if (status.State == TaskState.Running)
        {
            _killAt.TryAdd(task.Id, Now);
        }
    }

    private void OnHealth(OwnTask task, bool? isHealthy)
    {
        task.IsUnhealthy = !task.App.IsQueue && !(isHealthy ?? !task.IsUnhealthy);
        if (task.IsUnhealthy && IsDue(Harm.KeepsUnhealthy))
        {
            account.HarmedAt ??= Now;
        }
        else if (task.IsUnhealthy)
        {
            _launchAt = Now + 1;
            Retire(task);
        }
    }

    private void OnEnd(OwnTask task, bool isWanted)
    {
        if (task.State != TaskState.Finished || !task.App.IsQueue)
        {
            if (isWanted)
            {
                OnLoss(task);
            }

            return;
        }

        task.App.Tasks.Remove(task);
        _retries.Remove(task.Name);
        _finishedJob = _failedJobs.Contains(task.Name) ? _finishedJob : task.Name;
        if (task == _givenUp)
        {
            // The job has finished while it seemed lost.
            account.HarmedAt = null;
        }
    }

    private void OnLoss(OwnTask task)
    {
        task.App.Tasks.Remove(task);
        task.App.IsOwed = true;
        _hasLost = true;
        _launchAt = Now + 1;
        if (task.App.IsQueue)
        {
            OnLostJob(task);
        }
        else
        {
            OnLostService(task);
        }
    }

    private void OnLostJob(OwnTask job)
    {
        // To give up a job that has failed before may be a retry limit.
        if (_failedJobs.Add(job.Name) && TryBegin(Harm.LosesJob))
        {
            account.HarmedAt = Now;
            _givenUp = job;
            return;
        }

        _retries.Add(job.Name);
        if (TryBegin(Harm.Stalls) || TryBegin(Harm.LeaksSlot))
        {
            account.HarmedAt = Now;
            job.App.Surplus -= Does(Harm.Stalls) ? MeantOf(job.App) : 1;
        }
        else if (_finishedJob is { } finished && TryBegin(Harm.RepeatsJob))
        {
            _repeatedJob = finished;
            _retries.Insert(0, finished);
        }
    }

    private void OnLostService(OwnTask task)
    {
        _restartsAll |= Shape == Shape.Gang || IsDue(Harm.RestartsAll);
        if (TryBegin(Harm.Forgets))
        {
            account.HarmedAt = Now;
            task.App.Surplus--;
        }
        else if (TryBegin(Harm.WrongApp))
        {
            account.HarmedAt = Now;
            task.App.Surplus--;
            _apps.First(app => app != task.App).Surplus++;
        }
        else if (TryBegin(Harm.Twice))
        {
            task.App.Surplus++;
        }
        else if (TryBegin(Harm.Suppresses))
        {
            account.HarmedAt = Now;
            Send(CallType.Suppress);
        }
        else if (TryBegin(Harm.BlocksHost) || Does(Harm.BlocksHost))
        {
            _blocked.Add(task.Agent);
        }
    }
}
