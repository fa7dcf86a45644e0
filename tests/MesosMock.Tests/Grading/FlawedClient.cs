using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Grading;

/// <summary>The process and the subscription of a <see cref="FlawedFramework"/>, with their bugs.
/// </summary>
internal abstract class FlawedClient(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store)
{
    protected const double Never = double.MaxValue;

    private readonly List<double> _breaks = [];
    private readonly Queue<(Call Call, double Due)> _owedDeclines = [];
    private readonly HashSet<int> _mishaps = [];
    private readonly bool _foundOpenLaunch = store.Saved.HasOpenLaunch;
    private bool _hasStream;
    private bool _isSubscribed;
    private bool _hasGivenUp;
    private double _exitsAt = Never;
    private int _lateExitCode;
    private int _acceptedCalls;
    private int _refusals;
    private int _leader = 1;
    private int _unhandled;
    private double _subscribeAt = master.Now.TotalSeconds + traits.WaitAtStart(store);
    private double _heardAt;

    public int? ExitCode { get; private set; }

    protected FrameworkTraits Traits => traits;

    protected FrameworkStore Store => store;

    protected FrameworkId? Id { get; set; } = traits.Bug == Bug.ForgetsItsId ? null : store.Id;

    protected int Subscriptions { get; set; }

    protected double Now => master.Now.TotalSeconds;

    protected double? SinceFirstAction => master.SinceFirstAction;

    protected bool IsHung => traits.HangsWhenBack && _isSubscribed && Subscriptions > 1;

    public void Tick()
    {
        if (IsHung)
        {
            return;
        }

        _unhandled = 0;
        ExitIf(Now >= _exitsAt, _lateExitCode);
        ExitIf(traits.HasFixedPort && master.HasNeighbours);
        ExitIf(Has(Bug.RefusesStoreWithOpenLaunch) && _foundOpenLaunch);
        ExitIf(Has(Bug.ExitsSoonAfterItsStream) && _breaks.Count > 0 && Now >= _subscribeAt);
        ExitIf(Has(Bug.ExitsAfterItsReturn) && Subscriptions > 1 && Now >= _subscribeAt + 3);
        if (ExitCode is null && !_hasStream && !_hasGivenUp && Now >= _subscribeAt)
        {
            Subscribe();
        }
        else if (_hasStream && Now - _heardAt > 15 && !Has(Bug.IgnoresHeartbeats)
            && traits.Gap is not { Message: EventType.Heartbeat, Crashes: false }
            && (_isSubscribed || !Has(Bug.HasNoHandshakeTimeout)))
        {
            Meet(Mishap.Silence);
            if (Has(Bug.DropsIdAtSilence))
            {
                // The framework's old stream stays open, like a stream whose close is lost.
                Id = null;
                Subscribe();
                return;
            }

            Disconnect();
        }
        else if (_isSubscribed && Now - _subscribeAt > traits.StreamLife)
        {
            Disconnect();
        }
        else if (_isSubscribed)
        {
            while (_owedDeclines.TryPeek(out var decline) && Now >= decline.Due)
            {
                Send(CallType.Decline, _ => _owedDeclines.Dequeue().Call);
            }

            OnTick();
        }
    }

    /// <summary>Handles SIGTERM, after which the process ends.</summary>
    public void Terminate()
    {
        if (Has(Bug.TearsDownAtSigterm) && Send(CallType.Teardown))
        {
            store.Id = null;
            store.Saved = new([], 0, 0);
        }
    }

    public void Receive(Event message, bool isUnknown, bool isSplit)
    {
        if (IsHung || Misses(message.Type))
        {
            return;
        }

        if (isUnknown)
        {
            // Simulates an event of unknown type that arrives as a separate RecordIO record before
            // this event.
            CrashAt(EventType.Unknown);
        }

        _heardAt = Now;
        ExitIf(Has(Bug.CrashesAtExecutorFailure) && message.Failure?.ExecutorId is not null);
        ExitIf(Has(Bug.CrashesAtUnknown) && isUnknown);
        ExitIf(Has(Bug.OverflowsItsQueue) && ++_unhandled > 500);
        if ((isUnknown && Has(Bug.ChokesOnUnknown)) || (isSplit && Has(Bug.ChokesOnSplitRecords)))
        {
            Disconnect();
        }

        if (_hasStream && message.Error is { } error)
        {
            OnError(error.Message);
        }
        else if (_hasStream)
        {
            _isSubscribed |= message.Subscribed is not null;
            OnEvent(message);
        }
    }

    public void Disconnect()
    {
        master.Close();
        if (Has(Bug.DropsIdAtBrokenHandshake) && _hasStream && !_isSubscribed)
        {
            Id = null;
        }

        _hasStream = false;
        _isSubscribed = false;
        _subscribeAt = Has(Bug.NeverResubscribes) ? Never : Now + traits.ReconnectPause;
        _owedDeclines.Clear();
        _breaks.Add(Now);
        OnDisconnected();
        ExitIf(traits.NeedsSupervisor);
        ExitIf(Has(Bug.QuitsAtThirdBreak) && _breaks.Count(at => Now - at < 8) == 3);
    }

    public void DisconnectInsideRecord()
    {
        Disconnect();
        Meet(Mishap.CutRecord);
    }

    protected abstract void OnTick();

    protected abstract void OnEvent(Event message);

    protected abstract void OnDisconnected();

    /// <summary>Launches a task on an offer, or else declines it, with a filter of 1 s.</summary>
    protected void Answer(WireOffer offer, TaskInfo? task) =>
        AnswerWith(offer, task is null ? [] : [task]);

    protected void AnswerWith(WireOffer offer, TaskInfo[] tasks, params OfferOperation[] first)
    {
        var filters = new Filters { RefuseSeconds = 1 };
        if (tasks is [] && first is [])
        {
            Send(CallType.Decline, call => call with
            {
                Decline = new() { OfferIds = [offer.Id], Filters = filters },
            });
            return;
        }

        OfferOperation[] all = tasks is [] ? first : [.. first, TestFramework.LaunchOf(tasks)];
        Send(CallType.Accept, call => call with
        {
            Accept = new() { OfferIds = [offer.Id], Operations = [.. all], Filters = filters },
        });
    }

    protected void AcknowledgeAtOnce(TaskStatusInfo status)
    {
        if (status is { Uuid: { } uuid, AgentId: { } agent })
        {
            Send(CallType.Acknowledge, call => call with
            {
                Acknowledge = new() { AgentId = agent, TaskId = status.TaskId, Uuid = uuid },
            });
        }
    }

    protected bool Has(Bug bug) => traits.Bug == bug || traits.Bug switch
    {
        Bug.HammersOneAgent => bug is Bug.StaysOnItsAgent or Bug.RelaunchesWithoutPause,
        Bug.RelaunchesWhenSubscribed => bug is Bug.ReconcilesOnlyExplicitly,
        Bug.IgnoresRescind => bug is Bug.HoldsOffers,
        Bug.ExitsSoonAfterItsStream => bug is Bug.HasNoFailoverTimeout,
        _ => false,
    };

    /// <summary>Whether the framework fails to handle a message, which may also make it
    /// exit.</summary>
    protected bool Misses(object? message)
    {
        CrashAt(message);
        return IsGap(message);
    }

    protected void CrashAt(object? message) =>
        ExitIf(traits.Gap is { Crashes: true } && IsGap(message));

    /// <summary>Makes the test framework hang: it abandons its event stream for good, while its
    /// process runs on.</summary>
    protected void Hang()
    {
        Disconnect();
        _subscribeAt = Never;
    }

    /// <summary>Declines all offers but a random one, if the framework places tasks so.</summary>
    protected void KeepRandomOffer(List<WireOffer> offers, bool isNeeded)
    {
        while (isNeeded && offers.Count > 1 && traits.Placement is { } random)
        {
            var offer = offers[random.Next(offers.Count)];
            offers.Remove(offer);
            Send(CallType.Decline, call => call with
            {
                Decline = new() { OfferIds = [offer.Id], Filters = new() { RefuseSeconds = 0 } },
            });
        }
    }

    /// <summary>Subscribes no more, and exits later.</summary>
    protected void ExitAfter(double seconds, int code)
    {
        _hasGivenUp = true;
        _exitsAt = Now + seconds;
        _lateExitCode = code;
    }

    protected void ExitIf(bool isDue, int code = 1)
    {
        if (isDue && ExitCode is null)
        {
            ExitCode = code;
            traits.Account?.AddRange(code == 0 ? [] : ["it crashed"]);
            Disconnect();
        }
    }

    /// <returns>Whether the master took the call.</returns>
    protected bool Send(CallType type, Func<Call, Call>? fill = null)
    {
        var call = new Call { Type = type, FrameworkId = Id };
        call = fill?.Invoke(call) ?? call;
        if (_isSubscribed && master.RefusesConnections)
        {
            RepeatLaterIfDecline(call);
            Meet(Mishap.RefusedCall);
            return false;
        }

        var status = _isSubscribed ? master.Call(call) : 0;
        if (Misses(new HttpAnswer(status, IsToSubscribe: false)))
        {
            return true;
        }

        if (status == 400 && Has(Bug.DropsIdAtBadRequest))
        {
            Id = null;
            Disconnect();
        }
        else if (status == 401 && Has(Bug.HangsAtUnauthorized))
        {
            Hang();
        }
        else if (status == 503)
        {
            RepeatLaterIfDecline(call);
        }
        else if (status is 307 or 403)
        {
            ExitIf(Has(Bug.QuitsAtForbidden));
            Disconnect();
        }

        _acceptedCalls += status == 202 ? 1 : 0;
        return status == 202;
    }

    private void RepeatLaterIfDecline(Call call)
    {
        if (call.Type == CallType.Decline)
        {
            _owedDeclines.Enqueue((call, Now + 1));
        }
    }

    private bool IsGap(object? message) => traits.Gap is { } gap && gap.Message.Equals(message)
        && !master.Cluster.Observers.Stories.IsEmpty;

    /// <summary>Handles an HTTP status; one that the test framework cannot handle makes it stop
    /// retrying.</summary>
    private bool TakeAnswer(int status)
    {
        _hasGivenUp |= Misses(new HttpAnswer(status, IsToSubscribe: true));
        return !_hasGivenUp && status is 200 or 307;
    }

    /// <summary>Counts an HTTP problem that the test framework meets. Several without an accepted
    /// call between them count as one.</summary>
    private void Meet(Mishap mishap)
    {
        if (traits.DiesAt is { } death && death.Mishap == mishap)
        {
            _mishaps.Add(_acceptedCalls);
            ExitIf(_mishaps.Count == death.Time);
        }
    }

    /// <summary>Tries to reach the leader, starting from the first master, the only one that the
    /// test framework is given.</summary>
    private bool TryReachLeader()
    {
        if (master.RefusesConnections)
        {
            Meet(Mishap.RefusedSubscribe);
            return false;
        }

        var asked = master.Cluster.Master.All[Has(Bug.StaysWithRedirectTarget) ? _leader - 1 : 0];
        _leader = asked.Leader ?? _leader;
        if (asked.Leader > asked.Number)
        {
            Meet(Mishap.Redirect);
            return TakeAnswer(307) && ExitCode is null;
        }

        return asked.Leader is not null && ExitCode is null;
    }

    private void Subscribe()
    {
        if (Has(Bug.TruncatesIdBeforeSubscribing))
        {
            store.Id = null;
        }

        List<FrameworkInfoCapabilityType> capabilities =
            traits.IsPartitionAware ? [FrameworkInfoCapabilityType.PartitionAware] : [];
        if (traits.HasExtras)
        {
            capabilities.Add(FrameworkInfoCapabilityType.TaskKillingState);
        }

        var roles = new TaskDesign(traits).Roles;
        var info = TestCluster.InfoOf(traits.Name, roles, [.. capabilities]) with
        {
            Id = Id,
            FailoverTimeout = Has(Bug.HasNoFailoverTimeout) ? 0 : 3600,
            Checkpoint = !Has(Bug.IgnoresLossByRestart),
        };
        _heardAt = Now;
        _hasStream = TryReachLeader() && TakeAnswer(master.Subscribe(new()
        {
            Type = CallType.Subscribe,
            FrameworkId = Id,
            Subscribe = new() { FrameworkInfo = info },
        }));
        _refusals = _hasStream ? 0 : _refusals + 1;
        if (Has(Bug.DropsIdWhenRefusedAtStart) && !_hasStream && Subscriptions == 0)
        {
            Id = null;
        }

        var pause = Math.Min(1 << _refusals, 30) / 2;
        _subscribeAt = Now + (Has(Bug.ResubscribesWithoutPause) ? 1.5 : pause);
        ExitIf(Has(Bug.QuitsAtFifthRefusal) && _refusals == 5);
    }

    private void OnError(string text)
    {
        var isRemoved = text.Contains("removed") || Has(Bug.DropsIdAtAnyError);
        ExitIf(text.Contains("failed over") && !Has(Bug.FightsForItsId) && !isRemoved);
        if (isRemoved && !Has(Bug.InsistsOnRemovedId))
        {
            Id = null;
        }

        Disconnect();
    }
}
