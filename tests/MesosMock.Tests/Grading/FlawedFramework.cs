using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Grading;

/// <summary>A simulated framework for tests, which is correct unless one of its bugs is switched
/// on. Times are seconds.</summary>
internal sealed partial class FlawedFramework(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store)
    : FlawedClient(master, traits, store)
{
    private const int SlotsMax = 3;
    private const int JobsOfBatch = 6;
    private const double AskAgain = 15;
    private const double Grace = 5;

    private static readonly Filters Long = new() { RefuseSeconds = 60 };

    private readonly List<WorkSlot> _slots = [.. store.Saved.Slots.Select(WorkSlot.Restore)];
    private readonly TaskDesign _design = new(traits);
    private readonly Dictionary<TaskId, double> _strays = [];
    private readonly Dictionary<TaskId, WorkSlot> _failed = [];
    private readonly Dictionary<TaskId, WorkSlot> _ended = [];
    private readonly Dictionary<TaskId, double> _graceEnds = [];
    private readonly Dictionary<TaskId, double?> _newest = [];
    private readonly HashSet<TaskId> _forgotten = [];
    private readonly HashSet<TaskId> _unreconciled = [];
    private readonly HashSet<string> _seenUpdates = [];
    private readonly HashSet<string> _pinned = [];
    private readonly List<WireOffer> _offers = [];
    private bool _hasWork =
        store.HasWork || traits.Purpose is not (Purpose.OnDemand or Purpose.Idle);
    private bool? _wantsOffers;
    private int _jobs =
        traits.Bug == Bug.CountsJobsFromSavedWork ? NextJobOf(store.Saved) : store.Saved.Jobs;
    private int _launches = store.Saved.Launches;
    private int _finishes = store.Saved.Jobs - store.Saved.Slots.Count;
    private int _ends;
    private int _unneededOffers;
    private double _reviveAt;
    private double _pollAt;
    private double _askAllAt = Never;

    public void TakeWork()
    {
        Store.HasWork = true;
        _hasWork = true;
    }

    protected override void OnTick()
    {
        _warmAt ??= Now + Traits.WarmUp;
        FollowDemand();
        FillSlots();
        CopyJobs();
        CoverAgents();
        RollUpdate();
        UseOffers();
        AskAndKill();
        AskForOperations();
    }

    protected override void OnEvent(Event message)
    {
        switch (message)
        {
            case { Subscribed.FrameworkId: var id }:
                OnSubscribed(id);
                break;
            case { Offers.Offers: var offers }:
                _offers.AddRange(offers);
                break;
            case { Rescind.OfferId: var id } when !Has(Bug.IgnoresRescind):
                _offers.RemoveAll(offer => offer.Id == id);
                break;
            case { Update.Status: var status }:
                OnUpdate(status);
                break;
            default:
                OnRareEvent(message);
                break;
        }
    }

    protected override void OnDisconnected() =>
        _slots.FindAll(slot => Has(Bug.CancelsWaitingWorkAtDisconnect) && slot.Task is null)
            .ForEach(slot => slot.Due = Never);

    private static int NextJobOf(SavedWork saved) => saved.Slots
        .Select(slot => Enumerable.Range(0, saved.Jobs).First(job => slot.Name == $"work-{job}"))
        .DefaultIfEmpty(-1)
        .Max() + 1;

    /// <summary>Saves the state that a restarted framework reads.</summary>
    private void Save()
    {
        var slots = _slots.Where(slot => slot.Task is not null || !Has(Bug.SavesOnlyLaunchedWork));
        Store.Saved = new([.. slots.Select(slot => slot with { })], _jobs, _launches);
    }

    private void OnSubscribed(FrameworkId id)
    {
        if (Has(Bug.CrashesAtSubscribeWithWaitingWork) && _slots.Exists(slot => slot.Task is null))
        {
            ExitIf(isDue: true);
            return;
        }

        if (Has(Bug.LosesBackoffTimerAtRestart) && Subscriptions == 0)
        {
            _slots.FindAll(slot => slot.Task is null && slot.Pause > 0)
                .ForEach(slot => slot.Due = Never);
        }

        if (Id is null || Has(Bug.RelaunchesWhenSubscribed))
        {
            _slots.ForEach(slot => Free(slot, 0));
        }

        Id = id;
        _reviveAt = 0;
        var keepsSavedId = Has(Bug.SavesIdAtFirstUpdate)
            || (Has(Bug.SavesOnlyItsFirstId) && Store.Id is not null);
        if (!keepsSavedId)
        {
            Store.Id = Id;
        }

        _wantsOffers = null;
        _askForOperationsAt = 0;
        _unreconciled.Clear();
        _offers.Clear();
        if (Has(Bug.DropsKillsAtReconnect))
        {
            _forgotten.UnionWith(_strays.Keys);
            _strays.Clear();
        }

        var isFirst = Subscriptions == 0;
        Subscriptions++;
        if (IsHung)
        {
            return;
        }

        foreach (var slot in _slots.Where(slot => slot.Task is not null))
        {
            var isLeftOut = Has(Bug.NeverReconciles) || Has(Bug.ReconcilesOnlyImplicitly)
                || (!slot.IsConfirmed
                    && Has(isFirst ? Bug.TrustsSavedLaunch : Bug.LosesLaunchTimerAtReconnect));
            slot.Due = isLeftOut ? Never : Now;
            _unreconciled.Add(slot.Task!.Value);
        }

        foreach (var slot in _slots.Where(_ => Has(Bug.KillsTasksWhenSubscribed) && !isFirst))
        {
            if (slot.Task is { } task)
            {
                Kill(task);
            }
        }

        // A new master may not know all agents yet, so the framework reconciles a second time.
        _askAllAt = _launches > 0 ? Now + (2 * AskAgain) : Never;
        AskForAll();
    }

    private void AskForAll()
    {
        if (!Has(Bug.NeverReconciles) && !Has(Bug.ReconcilesOnlyExplicitly))
        {
            Send(CallType.Reconcile, call => call with { Reconcile = new() });
        }
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        if (Has(Bug.DropsRepeatedUpdates) && status.Uuid is not null
            && !_seenUpdates.Add($"{status.TaskId.Value} {status.State} {status.Timestamp}"))
        {
            return;
        }

        if (Has(Bug.SavesIdAtFirstUpdate))
        {
            Store.Id = Id;
        }

        var isEarly = Has(Bug.AcknowledgesBeforeSaving);
        Acknowledge(status, isEarly);
        HandleUnlessMissed(status);
        Save();
        Acknowledge(status, !isEarly && !Has(Bug.NeverAcknowledges));
    }

    private void Acknowledge(TaskStatusInfo status, bool isDue)
    {
        if (isDue && status is { Uuid: { } uuid, AgentId: { } agent })
        {
            var isTaken = Send(CallType.Acknowledge, call => call with
            {
                Acknowledge = new() { AgentId = agent, TaskId = status.TaskId, Uuid = uuid },
            });
            ExitIf(Has(Bug.CrashesAtFailedAcknowledge) && !isTaken);
        }
    }

    private void Handle(TaskStatusInfo status)
    {
        var id = status.TaskId;
        var state = status.State;
        var old = _failed.GetValueOrDefault(id);
        ExitIf(Has(Bug.NeedsOptionalFields) && status.Timestamp is null);
        ExitIf(Has(Bug.CrashesAtUpdateAfterEnd) && state == TaskState.Running && old is not null);
        ExitIf(Has(Bug.CrashesAtFinish) && state == TaskState.Finished);
        ExitIf(Has(Bug.GivesUpAtFailure) && state == TaskState.Failed);
        var slot = _slots.Find(slot => slot.Task == id);
        if (Has(Bug.CountsEachFailedUpdate) && state == TaskState.Failed)
        {
            slot ??= old;
        }

        var isKnown = slot is not null || _ended.ContainsKey(id);
        if (isKnown && state == TaskState.Finished)
        {
            _finishes++;
        }

        ExitIf(Has(Bug.CrashesAtEndOfUnknownTask) && state.IsTerminal() && !isKnown
            && !_strays.ContainsKey(id)
            && !_slots.Exists(other => TaskDesign.SidecarOf(other) == id));
        var isOver = state.IsTerminal() || state is TaskState.Unreachable or TaskState.Unknown;
        if (slot is not null && (!isOver || Ignores(status)))
        {
            Traits.Account?.AddRange(isOver ? [$"it ignored the end of {slot.Name}"] : []);
            OnAlive(slot, status);
        }
        else if (slot is not null)
        {
            OnEnd(slot, status);
        }
        else if (state.IsTerminal()
            && _slots.Find(other => TaskDesign.SidecarOf(other) == id) is { Task: { } main } pod)
        {
            _strays.TryAdd(main, Now);
            Free(pod, 1);
        }
        else if (isOver)
        {
            if (_strays.Remove(id) && Has(Bug.TakesUnreachableTaskAsKilled))
            {
                _forgotten.Add(id);
            }
        }
        else if (Has(Bug.AdoptsUnknownTaskByName) && !_ended.ContainsKey(id)
            && _slots.Find(other => id.Value.Split('.')[0] == other.Name) is { } owner)
        {
            owner.Task = id;
            owner.Agent = status.AgentId;
        }
        else if (!Has(Bug.KeepsReplacedTasks) && !_forgotten.Contains(id) && !Spares(id)
            && !_slots.Exists(slot => TaskDesign.SidecarOf(slot) == id))
        {
            _strays.TryAdd(id, Now);
        }
        else if (Has(Bug.KeepsReplacedTasks))
        {
            Traits.Account?.Add($"it kept {id.Value}");
        }
    }

    private void OnAlive(WorkSlot slot, TaskStatusInfo status)
    {
        slot.Due = Never;
        slot.AskedAt = null;
        slot.IsConfirmed = true;
        slot.HasData |= status.State == TaskState.Running;
        _unreconciled.Remove(status.TaskId);
        if (Has(Bug.LosesGraceTimerAtRestart) || Traits.Patience > 0)
        {
            TrackGrace(slot, status);
        }

        if (Has(Bug.OrdersUpdatesByTimestamp) && !Ignores(status))
        {
            _newest[status.TaskId] = status.Timestamp;
        }
    }

    private bool Spares(TaskId id) => Traits.Bug switch
    {
        Bug.SparesTaskWithoutReplacement => _ended.GetValueOrDefault(id) is { Task: null },
        Bug.KillsOnlyWhatItRemembers => !_ended.ContainsKey(id),
        _ => false,
    };

    private bool Ignores(TaskStatusInfo status) => Traits.Bug switch
    {
        _ when Traits.Patience > 0 && status.State == TaskState.Unreachable => true,
        Bug.WaitsForUnreachable => status.State == TaskState.Unreachable,
        Bug.LosesGraceTimerAtRestart => status.State == TaskState.Unreachable,
        Bug.IgnoresGoneByOperator => status.State == TaskState.GoneByOperator,
        Bug.IgnoresLossByRestart => status.Reason == TaskStatusReason.AgentDisconnected,
        Bug.IgnoresKilled => status.State == TaskState.Killed,
        Bug.IgnoresFailed => status.State == TaskState.Failed,
        Bug.IgnoresLost => status.State == TaskState.Lost,
        Bug.IgnoresDropped => status.State == TaskState.Dropped,
        Bug.IgnoresOldUpdates => status.Timestamp < SimulatedRunner.Epoch + Now - 5,
        Bug.OrdersUpdatesByTimestamp => status.Timestamp < _newest.GetValueOrDefault(status.TaskId),
        Bug.TakesReconciledTaskAsAlive =>
            status.Reason == TaskStatusReason.Reconciliation && status.State != TaskState.Unknown,
        _ => false,
    };

    private void OnEnd(WorkSlot slot, TaskStatusInfo status)
    {
        var isRecovering = !slot.IsConfirmed && _ended.ContainsValue(slot);
        _ended[status.TaskId] = slot;
        if (TryEndByHabit(slot, status) || TryEndChangingWork(slot, status))
        {
            return;
        }

        if (_design.Of(slot) == Design.Pod && status.State != TaskState.Unreachable)
        {
            Kill(TaskDesign.SidecarOf(slot));
        }

        slot.HasLostVolume = status.State == TaskState.GoneByOperator;
        slot.HasData &= !slot.HasLostVolume;
        if (Has(Bug.RemembersOneFailure) && _slots.Find(other => other.Task is null) is { } waiting)
        {
            Traits.Account?.Add($"it forgot {waiting.Name}");
            waiting.Due = Never;
        }

        var isTakenAsLost =
            Has(Bug.RerunsJobFinishedWhileAway) && status.Reason == TaskStatusReason.Reconciliation;
        var isExpunged = Has(Bug.ExpungesUnknownTasks) && status.State == TaskState.Unknown
            && _unreconciled.Contains(status.TaskId);
        if (isExpunged || (status.State == TaskState.Finished && !KeepsTasksRunning
            && !isTakenAsLost))
        {
            _slots.Remove(slot);
            Traits.Checkpoint?.Add(slot.Name);
            return;
        }

        if (Has(Bug.PinsRetryToItsAgent) && !_pinned.Remove(slot.Name)
            && status.State == TaskState.Failed)
        {
            _pinned.Add(slot.Name);
        }

        var hasCrashed = status.State == TaskState.Failed && Now - slot.LaunchedAt < 5;
        if (status.State == TaskState.Failed)
        {
            _failed[status.TaskId] = slot;
            if (Traits.KillsFailedTask)
            {
                Send(CallType.Kill, call => call with { Kill = new() { TaskId = status.TaskId } });
            }
        }

        var hasEnded = status.State is TaskState.Finished or TaskState.Lost;
        slot.EndedId = hasEnded ? status.TaskId : null;
        slot.Pause = hasCrashed ? Math.Clamp(2 * slot.Pause, 0.5, 16) : 0;
        if (Has(Bug.RelaunchesLate))
        {
            slot.Pause = Traits.Lateness;
        }

        if (Has(Bug.NeverForgetsFailures))
        {
            slot.Pause = Math.Pow(20, _ends);
        }

        _ends++;
        if (Traits.AddsAtFailure is { } nameOf && status.State == TaskState.Failed)
        {
            _slots.Add(new WorkSlot(nameOf(_ends)));
        }

        slot.Failures++;
        slot.Pause = Traits.Backoff?.Invoke(slot.Failures) ?? slot.Pause;
        ExitIf(_ends == 2 && Has(Bug.CrashesAtSecondEnd));
        Free(slot, Has(Bug.RelaunchesWithoutPause) ? 0 : slot.Pause);
        RestartGang(slot);
        if ((Has(Bug.SkipsRelaunchDuringRecovery) && isRecovering)
            || slot.Name == Traits.ForgottenWork || slot.Failures >= Traits.FailuresMax
            || _ends == Traits.ForgottenFailure || Traits.Forgets(status))
        {
            Traits.Account?.Add($"it gave up {slot.Name}");
            slot.Due = Never;
        }
    }

    private void Free(WorkSlot slot, double pause)
    {
        slot.Task = null;
        slot.Due = Now + pause;
        slot.AskedAt = null;
        slot.IsConfirmed = false;
    }

    private void FillSlots()
    {
        var jobs = Traits.Purpose switch
        {
            _ when Traits.Design == Design.Daemon => 0,
            _ when Traits.Design == Design.Gang => SlotsMax,
            Purpose.Service or Purpose.Periodic => SlotsMax,
            Purpose.Autoscaler or Purpose.Apps => 0,
            Purpose.Queue => Habits.JobsMax,
            _ => _hasWork ? JobsOfBatch : 0,
        };
        while (_slots.Count < SlotsMax && _jobs < jobs)
        {
            var due = Now + (Traits.Ramp * _jobs);
            var number = Traits.StartsBackwards ? jobs - 1 - _jobs : _jobs;
            var slot = new WorkSlot($"work-{number}") { Due = due };
            _jobs++;
            if (Traits.Checkpoint is null || !Traits.Checkpoint.Contains(slot.Name))
            {
                _slots.Add(slot);
            }
        }

        _slots.RemoveAll(slot =>
            Has(Bug.DropsWorkWithoutOffers) && slot.Task is null && Now > slot.Due + 15);
        var isDone = _slots.Count == 0
            || (Has(Bug.CountsRepeatedFinish) && _finishes >= JobsOfBatch);
        if (Has(Bug.LeavesAfterReplacing) && _failed.Count > 0
            && _slots.TrueForAll(slot => slot is { Task: not null, IsConfirmed: true }))
        {
            Send(CallType.Teardown);
            Hang();
        }

        if (Traits.Purpose == Purpose.Batch && isDone)
        {
            if (Has(Bug.ClearsStoreBeforeTeardown))
            {
                Store.Saved = new([], 0, 0);
            }

            Traits.Checkpoint?.Clear();
            Send(CallType.Teardown);
            ExitIf(isDue: true, 0);
        }
    }

    private bool IsWaiting(WorkSlot slot) => slot.Task is null && Now >= slot.Due && MayLaunch
        && slot.Operation is null
        && !(Has(Bug.WaitsForEndedTaskToReconcile) && _unreconciled.Count > 0)
        && !(Has(Bug.StopsLaunchingAfterReconnect) && Subscriptions > 1);

    private void UseOffers()
    {
        KeepRandomOffer(_offers, isNeeded: _slots.Exists(IsWaiting));
        foreach (var offer in _offers.ToArray())
        {
            var slot = _slots.Find(slot => IsWaiting(slot) && _design.Fits(slot, offer));
            var wanted = Has(Bug.StaysOnItsAgent) ? slot?.Agent : null;
            if (slot is not null && _pinned.Contains(slot.Name))
            {
                wanted = slot.Agent;
            }

            if (slot is not null && (wanted ?? offer.AgentId) == offer.AgentId)
            {
                ReserveOrLaunch(slot, offer);
            }
            else if (!Has(Bug.HoldsOffers))
            {
                _offers.Remove(offer);
                _unneededOffers++;
                if (_unneededOffers > Traits.ForgottenOffers)
                {
                    Decline(offer);
                }
            }
        }

        if (Traits.Suppresses || Has(Bug.StaysSuppressedAfterLostRevive))
        {
            SuppressOrRevive();
        }
        else if (_slots.Exists(IsWaiting) && Now >= _reviveAt)
        {
            _reviveAt = Now + 10;
            Send(CallType.Revive);
        }
    }

    private void Decline(WireOffer offer) => Send(CallType.Decline, call => call with
    {
        Decline = new() { OfferIds = [offer.Id], Filters = Long },
    });

    private void Launch(WorkSlot slot, WireOffer offer)
    {
        var isReused = Has(Bug.ReusesTaskIds) && slot.EndedId is not null;
        var id = isReused ? slot.EndedId!.Value.Value : Traits.IdOf(slot.Name, ++_launches);
        var name = Traits.TaskName ?? Traits.NameOf(slot.Name);
        var task = TestFramework.TaskOf(offer, id) with { Name = name };
        if (Traits.CommandOf?.Invoke(slot.Name) is { } command)
        {
            task = task with { Command = new() { Value = command } };
        }

        _offers.Remove(offer);
        slot.Task = task.TaskId;
        slot.Agent = offer.AgentId;
        slot.LaunchedAt = Now;
        slot.UnreachableId = null;
        _reviveAt = 0;
        slot.Due = Has(Bug.HasNoLaunchTimeout) ? Never : Now + AskAgain;
        var operations = _design.OperationsOf(slot, offer, task, Id!.Value); // subscribed
        if (!Has(Bug.SavesLaunchAfterAccept))
        {
            Save();
        }

        if (Has(Bug.RefusesStoreWithOpenLaunch))
        {
            Store.Saved = Store.Saved with { HasOpenLaunch = true };
        }

        var isAnswered = Send(CallType.Accept, call => call with
        {
            Accept = new()
            {
                OfferIds = [offer.Id],
                Operations = [.. operations],
                Filters = Traits.Placement is null ? null : new() { RefuseSeconds = 0 },
            },
        });
        Save();
        if (!isAnswered)
        {
            // The ACCEPT got no answer, so the offer may still be outstanding and is declined.
            Decline(offer);
        }

        if (!isAnswered && Has(Bug.RepeatsLaunchBlindly))
        {
            _forgotten.Add(task.TaskId);
            Free(slot, 0);
        }
    }

    private void AskAndKill()
    {
        if (Now >= _askAllAt)
        {
            _askAllAt = Never;
            AskForAll();
        }

        foreach (var slot in _slots.FindAll(slot => slot.Task is not null && Now >= slot.Due))
        {
            slot.Due = Has(Bug.AsksOnlyOnce) ? Never : Now + AskAgain;
            slot.AskedAt ??= Now;
            Send(CallType.Reconcile, call => call with
            {
                Reconcile = new()
                {
                    Tasks = [new() { TaskId = slot.Task!.Value, AgentId = slot.Agent }],
                },
            });
        }

        _slots.FindAll(slot =>
                slot.Task is { } task && Now >= _graceEnds.GetValueOrDefault(task, Never))
            .ForEach(slot => Free(slot, 0));
        _slots.FindAll(slot => Has(Bug.ReplacesWhatIsUnanswered) && Now - slot.AskedAt > 5)
            .ForEach(slot => Free(slot, 0));
        foreach (var slot in _slots.FindAll(slot =>
            slot.Task is not null && Now - slot.LaunchedAt > Traits.TimeLimit))
        {
            _strays.TryAdd(slot.Task!.Value, Now);
            Free(slot, 1);
        }

        Array.ForEach([.. _strays.Keys.Where(id => Now >= _strays[id])], Kill);
        if (Has(Bug.QuitsAtForbidden) && Now >= _pollAt)
        {
            _pollAt = Now + 10;
            Send(CallType.Reconcile, call => call with { Reconcile = new() });
        }
    }

    private void Kill(TaskId id)
    {
        _strays[id] = Has(Bug.KillsOnlyOnce) ? Never : Now + AskAgain;
        Send(CallType.Kill, call => call with { Kill = new() { TaskId = id } });
    }
}
