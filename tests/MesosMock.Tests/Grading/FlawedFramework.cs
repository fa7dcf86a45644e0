using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Grading;

/// <summary>A correct framework with bugs behind switches. Times are seconds.</summary>
internal sealed class FlawedFramework(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store)
{
    private const int SlotsMax = 3;
    private const int JobsOfBatch = 6;
    private const double AskAgain = 15;
    private const double Never = double.MaxValue;

    private static readonly Filters Long = new() { RefuseSeconds = 60 };

    private readonly List<WorkSlot> _slots = store.Slots;
    private readonly Dictionary<TaskId, double> _strays = [];
    private readonly Dictionary<TaskId, WorkSlot> _failed = [];
    private readonly HashSet<TaskId> _forgotten = [];
    private readonly List<WireOffer> _offers = [];
    private readonly List<double> _breaks = [];
    private FrameworkId? _id = traits.Bug == Bug.ForgetsItsId ? null : store.Id;
    private bool _hasWork = traits.Purpose is not (Purpose.OnDemand or Purpose.Idle);
    private bool _hasStream;
    private bool _isSubscribed;
    private int _refusals;
    private int _ends;
    private int _unhandled;
    private double _subscribeAt;
    private double _heardAt;
    private double _reviveAt;
    private double _pollAt;

    public int? ExitCode { get; private set; }

    private double Now => master.Now.TotalSeconds;

    private WorkSlot? Waiting => _slots.Find(slot => slot.Task is null && Now >= slot.Due);

    public void TakeWork() => _hasWork = true;

    public void Tick()
    {
        _unhandled = 0;
        ExitIf(Has(Bug.ExitsSoonAfterItsStream) && _breaks.Count > 0 && Now >= _subscribeAt);
        if (ExitCode is null && !_hasStream && Now >= _subscribeAt)
        {
            Subscribe();
        }
        else if (_hasStream && Now - _heardAt > 15 && !Has(Bug.IgnoresHeartbeats))
        {
            Disconnect();
        }
        else if (_isSubscribed)
        {
            FillSlots();
            UseOffers();
            AskAndKill();
        }
    }

    public void Receive(Event message, bool isUnknown, bool isSplit)
    {
        _heardAt = Now;
        ExitIf(Has(Bug.OverflowsItsQueue) && ++_unhandled > 500);
        if ((isUnknown && Has(Bug.ChokesOnUnknown)) || (isSplit && Has(Bug.ChokesOnSplitRecords)))
        {
            Disconnect();
        }

        switch (message)
        {
            case var _ when !_hasStream:
                break;
            case { Subscribed.FrameworkId: var id }:
                OnSubscribed(id);
                break;
            case { Offers.Offers: var offers }:
                _offers.AddRange(offers);
                break;
            case { Rescind.OfferId: var id }:
                _offers.RemoveAll(offer => offer.Id == id);
                break;
            case { Update.Status: var status }:
                OnUpdate(status);
                break;
            case { Error.Message: var text }:
                OnError(text);
                break;
        }
    }

    public void Disconnect()
    {
        master.Close();
        (_hasStream, _isSubscribed) = (false, false);
        _subscribeAt = Has(Bug.NeverResubscribes) ? Never : Now + 0.5;
        _breaks.Add(Now);
        ExitIf(Has(Bug.QuitsAtThirdBreak) && _breaks.Count(at => Now - at < 8) == 3);
    }

    private bool Has(Bug bug) => traits.Bug == bug || traits.Bug switch
    {
        Bug.HammersOneAgent => bug is Bug.StaysOnItsAgent or Bug.RelaunchesWithoutPause,
        Bug.ExitsSoonAfterItsStream => bug is Bug.HasNoFailoverTimeout,
        _ => false,
    };

    private void ExitIf(bool isDue, int code = 1)
    {
        if (isDue && ExitCode is null)
        {
            ExitCode = code;
            Disconnect();
        }
    }

    private void Subscribe()
    {
        var info = TestCluster.InfoOf(
            traits.Name,
            null,
            traits.IsPartitionAware ? [FrameworkInfoCapabilityType.PartitionAware] : []) with
        {
            Id = _id,
            FailoverTimeout = Has(Bug.HasNoFailoverTimeout) ? 0 : 3600,
            Checkpoint = !Has(Bug.IgnoresLossByRestart),
        };
        _heardAt = Now;
        _hasStream = master.Subscribe(new()
        {
            Type = CallType.Subscribe,
            FrameworkId = _id,
            Subscribe = new() { FrameworkInfo = info },
        });
        _refusals = _hasStream ? 0 : _refusals + 1;
        var pause = Math.Min(1 << _refusals, 30) / 2;
        _subscribeAt = Now + (Has(Bug.ResubscribesWithoutPause) ? 1.5 : pause);
        ExitIf(Has(Bug.QuitsAtFifthRefusal) && _refusals == 5);
    }

    private void OnSubscribed(FrameworkId id)
    {
        if (_id is null || Has(Bug.RelaunchesWhenSubscribed))
        {
            _slots.ForEach(slot => Free(slot, 0));
        }

        (store.Id, _id, _isSubscribed, _reviveAt) = (id, id, true, 0);
        _offers.Clear();
        _slots.FindAll(slot => slot.Task is not null && !Has(Bug.NeverReconciles))
            .ForEach(slot => slot.Due = Now);
    }

    private void OnError(string text)
    {
        ExitIf(text.Contains("failed over") && !Has(Bug.FightsForItsId));
        _id = text.Contains("removed") && !Has(Bug.InsistsOnRemovedId) ? null : _id;
        Disconnect();
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var (id, state) = (status.TaskId, status.State);
        var old = _failed.GetValueOrDefault(id);
        ExitIf(Has(Bug.NeedsOptionalFields) && status.Timestamp is null);
        ExitIf(Has(Bug.CrashesAtUpdateAfterEnd) && state == TaskState.Running && old is not null);
        ExitIf(Has(Bug.CrashesAtFinish) && state == TaskState.Finished);
        ExitIf(Has(Bug.GivesUpAtFailure) && state == TaskState.Failed);
        if (status is { Uuid: { } uuid, AgentId: { } agent } && !Has(Bug.NeverAcknowledges))
        {
            Send(CallType.Acknowledge, call => call with
            {
                Acknowledge = new() { AgentId = agent, TaskId = id, Uuid = uuid },
            });
        }

        var slot = _slots.Find(one => one.Task == id);
        slot ??= Has(Bug.CountsEachFailedUpdate) && state == TaskState.Failed ? old : null;
        var isOver = state.IsTerminal() || state is TaskState.Unreachable or TaskState.Unknown;
        if (slot is not null && (!isOver || Ignores(status)))
        {
            (slot.Due, slot.AskedAt) = (Never, null);
        }
        else if (slot is not null)
        {
            OnEnd(slot, status);
        }
        else if (isOver)
        {
            _strays.Remove(id);
        }
        else if (!Has(Bug.KeepsReplacedTasks) && !_forgotten.Contains(id))
        {
            _strays.TryAdd(id, Now);
        }
    }

    private bool Ignores(TaskStatusInfo status) => traits.Bug switch
    {
        Bug.WaitsForUnreachable => status.State == TaskState.Unreachable,
        Bug.IgnoresGoneByOperator => status.State == TaskState.GoneByOperator,
        Bug.IgnoresLossByRestart => status.Reason == TaskStatusReason.AgentDisconnected,
        Bug.IgnoresKilled => status.State == TaskState.Killed,
        Bug.IgnoresFailed => status.State == TaskState.Failed,
        Bug.IgnoresLost => status.State == TaskState.Lost,
        Bug.IgnoresDropped => status.State == TaskState.Dropped,
        Bug.IgnoresOldUpdates => status.Timestamp < SimulatedRunner.Epoch + Now - 5,
        _ => false,
    };

    private void OnEnd(WorkSlot slot, TaskStatusInfo status)
    {
        if (status.State == TaskState.Finished && traits.Purpose != Purpose.Service)
        {
            _slots.Remove(slot);
            traits.Checkpoint?.Add(slot.Name);
            return;
        }

        var hasCrashed = status.State == TaskState.Failed && Now - slot.LaunchedAt < 5;
        if (status.State == TaskState.Failed)
        {
            _failed[status.TaskId] = slot;
        }

        var hasEnded = status.State is TaskState.Finished or TaskState.Lost;
        slot.EndedId = hasEnded ? status.TaskId : null;
        slot.Pause = hasCrashed ? Math.Clamp(2 * slot.Pause, 0.5, 16) : 0;
        slot.Pause = Has(Bug.RelaunchesLate) ? traits.Lateness : slot.Pause;
        slot.Pause = Has(Bug.NeverForgetsFailures) ? Math.Pow(20, _ends) : slot.Pause;
        ExitIf(++_ends == 2 && Has(Bug.CrashesAtSecondEnd));
        Free(slot, Has(Bug.RelaunchesWithoutPause) ? 0 : slot.Pause);
    }

    private void Free(WorkSlot slot, double pause) =>
        (slot.Task, slot.Due, slot.AskedAt) = (null, Now + pause, null);

    private void FillSlots()
    {
        var jobs = traits.Purpose switch
        {
            Purpose.Service => SlotsMax,
            Purpose.Queue => int.MaxValue,
            _ => _hasWork ? JobsOfBatch : 0,
        };
        while (_slots.Count < SlotsMax && store.Jobs < jobs)
        {
            var due = Now + (traits.Ramp * store.Jobs);
            var slot = new WorkSlot($"work-{store.Jobs++}") { Due = due };
            _slots.AddRange(traits.Checkpoint?.Contains(slot.Name) == true ? [] : [slot]);
        }

        _slots.RemoveAll(slot =>
            Has(Bug.DropsWorkWithoutOffers) && slot.Task is null && Now > slot.Due + 15);
        if (traits.Purpose == Purpose.Batch && _slots.Count == 0)
        {
            traits.Checkpoint?.Clear();
            Send(CallType.Teardown);
            ExitIf(isDue: true, 0);
        }
    }

    private void UseOffers()
    {
        foreach (var offer in _offers.ToArray())
        {
            var slot = Waiting;
            var wanted = Has(Bug.StaysOnItsAgent) ? slot?.Agent : null;
            if (slot is not null && (wanted ?? offer.AgentId) == offer.AgentId)
            {
                Launch(slot, offer);
            }
            else if (!Has(Bug.HoldsOffers))
            {
                _offers.Remove(offer);
                Send(CallType.Decline, call => call with
                {
                    Decline = new() { OfferIds = [offer.Id], Filters = Long },
                });
            }
        }

        if (Waiting is not null && Now >= _reviveAt)
        {
            _reviveAt = Now + 10;
            Send(CallType.Revive);
        }
    }

    private void Launch(WorkSlot slot, WireOffer offer)
    {
        var isReused = Has(Bug.ReusesTaskIds) && slot.EndedId is not null;
        var id = isReused ? slot.EndedId!.Value.Value : $"{slot.Name}.{++store.Launches}";
        id = traits.HasSerialIds ? $"task.{store.Launches}" : id;
        var task = TestFramework.TaskOf(offer, id) with { Name = traits.TaskName ?? slot.Name };
        _offers.Remove(offer);
        (slot.Task, slot.Agent, slot.LaunchedAt, _reviveAt) = (task.TaskId, offer.AgentId, Now, 0);
        slot.Due = Has(Bug.HasNoLaunchTimeout) ? Never : Now + AskAgain;
        var isAnswered = Send(CallType.Accept, call => call with
        {
            Accept = new() { OfferIds = [offer.Id], Operations = [TestFramework.LaunchOf(task)] },
        });
        if (!isAnswered && Has(Bug.RepeatsLaunchBlindly))
        {
            _forgotten.Add(task.TaskId);
            Free(slot, 0);
        }
    }

    private void AskAndKill()
    {
        foreach (var slot in _slots.FindAll(slot => slot.Task is not null && Now >= slot.Due))
        {
            (slot.Due, slot.AskedAt) = (Now + AskAgain, slot.AskedAt ?? Now);
            Send(CallType.Reconcile, call => call with
            {
                Reconcile = new()
                {
                    Tasks = [new() { TaskId = slot.Task!.Value, AgentId = slot.Agent }],
                },
            });
        }

        _slots.FindAll(slot => Has(Bug.ReplacesWhatIsUnanswered) && Now - slot.AskedAt > 5)
            .ForEach(slot => Free(slot, 0));
        foreach (var id in _strays.Keys.Where(id => Now >= _strays[id]).ToArray())
        {
            _strays[id] = Has(Bug.KillsOnlyOnce) ? Never : Now + AskAgain;
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = id } });
        }

        if (Has(Bug.QuitsAtForbidden) && Now >= _pollAt)
        {
            _pollAt = Now + 10;
            Send(CallType.Reconcile, call => call with { Reconcile = new() });
        }
    }

    /// <returns>Whether the master took the call.</returns>
    private bool Send(CallType type, Func<Call, Call>? fill = null)
    {
        var call = new Call { Type = type, FrameworkId = _id };
        var status = _isSubscribed ? master.Call(fill?.Invoke(call) ?? call) : 0;
        if (status == 403)
        {
            ExitIf(Has(Bug.QuitsAtForbidden));
            Disconnect();
        }

        return status == 202;
    }
}
