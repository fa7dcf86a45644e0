using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing;

/// <summary>
/// Passes the simulator's notifications on to the linter, the stories, the judge and the timeline.
/// The properties are for snapshots, waits, the host and the observers themselves.
/// </summary>
internal sealed class Observers : IClusterObserver
{
    private readonly RelatedActions _related;
    private readonly Judges _judges;
    private readonly DeclinedOffers _declined;

    // An account lives as long as the record of its framework.
    private readonly ConditionalWeakTable<Framework, ServiceAccount> _services = [];

    // The journal entry of the command that is being applied.
    private long _commandEntry;

    public Observers(IClusterFacts cluster)
    {
        Cluster = cluster;
        RealTime = new RealTime(this);
        Pauses = new PollPauses(Cluster);
        TimeLimits = new TimeLimits(this);

        FinishedWork = new FinishedWork(Cluster);
        Jobs = new JobAccounts(this);
        _judges = new Judges(this);
        _declined = new DeclinedOffers(Cluster);
        Silences = new Silences(this, _judges);
        Scheduler = new SchedulerWatch(this, _judges);
        Takeover = new Takeover(this);
        ManualStops = new ManualStops(this, _judges);
        DebuggerStops = new DebuggerStops(this, _judges);
        Stories = new StoryRecorder(this, _judges);
        _related = new RelatedActions(this, Stories.Drafts);
        Awaited = _judges.Awaited;
        Timeline = cluster.Journal.IsKept ? new TimelineHistory(this, Stories) : null;
        Health = HealthCondition.Of(Cluster, earlier: null);
    }

    public IClusterFacts Cluster { get; }

    /// <summary>The linter; null if it is off.</summary>
    public Linter? Linter { get; private set; }

    /// <summary>The history of schedulers' calls; null unless a test drives the mock.</summary>
    public CallHistory? History { get; set; }

    public StoryRecorder Stories { get; }

    /// <summary>The history for the pictures of time; null without a journal.</summary>
    public TimelineHistory? Timeline { get; }

    public IInjectedFailures Failures => Stories;

    public AwaitedFramework Awaited { get; }

    /// <inheritdoc cref="Judges.Tested"/>
    public Framework? Tested => _judges.Tested;

    /// <summary>The user's condition for a healthy framework; null unless <c>[framework]</c> has
    /// the setting <c>healthy</c>.</summary>
    public HealthCondition? Health { get; private set; }

    public FinishedWork FinishedWork { get; }

    public JobAccounts Jobs { get; }

    public RealTime RealTime { get; }

    public PollPauses Pauses { get; }

    public TimeLimits TimeLimits { get; }

    public Silences Silences { get; }

    public SchedulerWatch Scheduler { get; }

    public Takeover Takeover { get; }

    public ManualStops ManualStops { get; }

    public DebuggerStops DebuggerStops { get; }

    /// <summary>The result of the framework's health probe, which the host sets before each
    /// simulator turn; null without <c>--probe</c>.</summary>
    public ProbeResult? Probe { get; set; }

    /// <summary>Whether the linter or another observer needs simulator turns because it waits for
    /// real time to pass.</summary>
    public bool NeedsTurns => Linter is { IsWatching: true } || Stories.NeedsTurns;

    /// <summary>Starts a linter. Call it before the first command.</summary>
    public Linter StartLinter(LintOptions options) => Linter = new Linter(this, options);

    public ServiceAccount ServicesOf(Framework framework) =>
        _services.GetValue(framework, static owner => new(owner));

    /// <inheritdoc cref="FinishedWork.IsService"/>
    public bool IsService(ClusterTask task) => FinishedWork.IsService(task);

    /// <inheritdoc cref="Judges.Observe"/>
    public TestedWork ObserveTested() => _judges.Observe() with { Jobs = ObserveJobs() };

    /// <summary>The jobs of <see cref="ObserveTested"/>, without its walk over all tasks.</summary>
    public JobsView? ObserveJobs() => Jobs.Describe(_judges.Tested?.Id);

    /// <inheritdoc cref="HealthLines.Read"/>
    public IReadOnlyList<FrameworkHealth> ObserveHealth()
    {
        Stories.PollForReader();
        return _judges.Lines.Read();
    }

    /// <returns>Null if the linter is off, or does not watch the framework.</returns>
    public SeenRefusals? FindRefusals(Framework framework) => Linter?.Find(framework.Id)?.Refusals;

    public IEnumerable<FrameworkRefusal> FindLatestRefusals(Framework framework) =>
        FindRefusals(framework)?.Latest ?? [];

    public OfferReasons ExplainOffers() => Cluster.Offers.Explain(FindLatestRefusals);

    /// <summary>Shortens the time that a framework has left, if the linter will fail it sooner.
    /// </summary>
    /// <param name="timeLeft">The time; null if no limit runs.</param>
    /// <param name="isMeant">Chooses the frameworks by name; null for all.</param>
    public TimeSpan? Cut(TimeSpan? timeLeft, Predicate<string>? isMeant = null) =>
        timeLeft is { } left && Linter?.FindTimeToError(isMeant) is { } sooner
            ? Durations.Min(left, sooner)
            : timeLeft;

    /// <summary>Polls the judges for a wait. The open stories see the same poll, so they have their
    /// verdicts before the test changes its framework again.</summary>
    public void PollForWait()
    {
        Awaited.OnAwaited();
        Stories.Poll();
    }

    public void OnCommand(Command command)
    {
        _commandEntry = Cluster.Journal.Last;
        TimeLimits.BeforeChange();
        Linter?.Turn.Begin(command);
        History?.OnCommand(command);
        if (command is Command.ShortenOutages)
        {
            Stories.BeforeShortening();
        }
        else if (command is Command.Subscribe)
        {
            ManualStops.NoticeEndOfProcess(_commandEntry - 1);
        }
        else if (command is Command.StreamClosed closed)
        {
            ManualStops.OnClosing(closed.StreamId, _commandEntry);
        }
        else if (command is Command.Operator { Call: var call })
        {
            Stories.BeforeOperatorCall(call);
        }
        else if (command is Command.Scheduler { Call: { Accept: { } accept, FrameworkId: { } } })
        {
            _declined.BeforeAccept(accept);
            Jobs.BeforeAccept();
        }
    }

    public void OnCommandApplied(Command command, CallReply reply)
    {
        Linter?.Turn.End(command, _commandEntry, reply);
        History?.OnCommandApplied(command, _commandEntry, reply);
        if (command is Command.Subscribe subscribe)
        {
            ManualStops.OnSubscribed(subscribe, _commandEntry);
        }

        if (command is Command.Scheduler { Call: { Accept: { } accept, FrameworkId: { } id } })
        {
            _declined.AfterAccept();
            Jobs.AfterAccept(id, accept.Operations);
        }

        if (command is Command.Operator { Call: var call }
            && Stories.AfterOperatorCall(call, _commandEntry, reply.IsSuccess) is { } story)
        {
            _related.RelateLastingTo(story);
        }
    }

    public void OnSourceConfigured(ConfiguredSource source, long entry) =>
        Stories.Begin(source, entry);

    public void OnFailureDue(FailureHit hit)
    {
        Timeline?.OnFailureDue(hit);
        if (Stories.BeforeHit(hit) is { Head.Source: StorySource.Configuration } story)
        {
            _related.RelateLastingTo(story);
        }
    }

    public void OnFiringDue(FaultRule rule, IReadOnlyList<FaultSubject> targets) =>
        Stories.Reach.BeforeFiring(rule, targets);

    public void OnLaunchLost(FaultRule rule)
    {
        Timeline?.OnLaunchLost();
        Stories.Reach.OnLaunchLost(rule);
    }

    public void OnTargetsChosen(IEnumerable<object> targets) => Stories.Reach.OnTargets(targets);

    public void OnTimerDue(Timer timer) => Linter?.Turn.Begin(timer);

    public void OnTimerFired() => Linter?.Turn.End();

    public void OnTurnEnded()
    {
        Silences.Update();
        ManualStops.NoticeEndOfProcess(Cluster.Journal.Last);
        DebuggerStops.Update();
        Stories.EndTurn();
        Awaited.OnTurnEnded();
        Timeline?.EndTurn();
    }

    public void OnJournalEntry(in JournalEntry entry)
    {
        Health?.Observe(entry);
        Stories.Actions.Observe(entry);
        if (Stories.IsOn)
        {
            Stories.Observe(entry);
        }
    }

    public void OnAction(ActionInfo action)
    {
        _related.BeforeAction();
        if (action.HasStory)
        {
            Awaited.BeforeAction();
        }

        Stories.BeforeAction(action);
    }

    public void OnActionEnded(ParsedAction action, ActionResult? result)
    {
        var repaired = result is { Facts.ChangesNothing: false }
            ? _related.FindRepaired(action, result)
            : [];

        // Without a journal there are no stories, which would tell when the action takes effect.
        if (result is not null && action.Action.Info.HasStory && !Cluster.Journal.IsKept)
        {
            RestartWaits();
        }

        Stories.AfterAction(action, result, repaired);
        if (result is not null)
        {
            _related.AfterAction(result);
        }
    }

    /// <summary>An action has taken effect, so what waits have seen before no longer counts.
    /// </summary>
    public void RestartWaits()
    {
        Health?.RestartCounts();
        Awaited.AfterAction();
    }

    public void OnCallIntercepted() => Linter?.Turn.OnIntercepted();

    public void OnSubscribeInvalid(string streamId, RefusalKind kind) =>
        Linter?.OnSubscribeInvalid(streamId, kind);

    public void OnTaskInvalid(TaskInfo task, MasterRefusal refusal) =>
        Linter?.Turn.OnInvalid(task, refusal);

    public void OnTaskLaunched(ClusterTask task)
    {
        Health?.OnLaunch(task);
        Stories.OnLaunch(task);
        History?.OnLaunch(task);
        FinishedWork.OnLaunch(task);
        Jobs.OnLaunch(task);
        _declined.OnLaunch(task);
        ServicesOf(task.Framework).OnLaunch(task, this);
    }

    public void OnKillAsked(ClusterTask task) =>
        ServicesOf(task.Framework).OnKill(task, this);

    public void OnTaskChanged(ClusterTask task)
    {
        FinishedWork.OnTaskChanged(task);
        Jobs.OnState(task, task.State);
        ServicesOf(task.Framework).OnChanged(task, this);
        Timeline?.OnTaskChanged(task);
        _judges.Lines.OnTaskChanged(task);
        if (task.State is TaskState.Running or TaskState.Finished)
        {
            Stories.OnRunning(task);
        }
    }

    public void OnTaskOver(ClusterTask task, TaskStatusReason? reason)
    {
        var isFailure = task.State.IsFailure() && reason != TaskStatusReason.FrameworkRemoved;
        if (isFailure && !task.Framework.IsConnected)
        {
            Stories.OnUnheardFailure(task);
        }
    }

    public void OnFinishedByItself(ClusterTask task)
    {
        var lessons = FinishedWork.Lessons;
        FinishedWork.OnFinishedByItself(task);
        if (FinishedWork.Lessons != lessons)
        {
            Jobs.CatchUp(task.Framework);
        }
    }

    public void OnFinishedAnyway(ClusterTask task) => Jobs.OnState(task, TaskState.Finished);

    public void OnExpectationChanged()
    {
        Health = HealthCondition.Of(Cluster, Health);
        if (TimeLimits.AreOff)
        {
            Linter?.WithdrawFindingsOfSilences();
        }

        Jobs.OnExpectationChanged();
        Stories.OnExpectationChanged();
    }

    public void OnTaskUnknown(ClusterTask task)
    {
        Jobs.OnState(task, TaskState.Unknown);
        ServicesOf(task.Framework).OnOver(task, this);
        Timeline?.OnTaskUnknown(task);
    }

    public void OnAgentChanged(Agent agent)
    {
        Jobs.OnAgentChanged(agent);
        Timeline?.OnAgentChanged(agent);
        var isRestarting = agent.Outage is { Kind: AgentOutageKind.Restarting };
        foreach (var task in isRestarting ? agent.Tasks : [])
        {
            ServicesOf(task.Framework).OnAgentRestart(Cluster.Now);
        }

        // A new master does not know the tasks of an awaited agent, so their state never changes.
        foreach (var task in agent.Status == AgentStatus.Gone ? agent.Tasks : [])
        {
            ServicesOf(task.Framework).OnOver(task, this);
        }
    }

    public void OnVolumesDestroyed(Framework framework, Agent agent, ResourceSet volumes) =>
        ServicesOf(framework).Volumes.OnDestroyed(agent, volumes, Cluster.Now);

    public void OnOfferUnused(Offer offer)
    {
        if (offer.Outcome != OfferOutcome.Expired)
        {
            _declined.OnDeclined(offer);
        }

        for (var i = 0; i < Stories.Followed.Count; i++)
        {
            Stories.Followed[i].Evidence?.OnUnused(offer);
        }
    }

    public void OnOperationDropped(OfferOperation operation, string reason) =>
        Linter?.Turn.OnDropped(operation, reason);

    public void OnEventMade(Event message)
    {
        Linter?.Turn.OnMade(message);
        if (message.Subscribed is { } subscribed)
        {
            Timeline?.OnSubscribed(subscribed.FrameworkId);
        }
    }

    public void OnEventStopped(Event message) => Linter?.Turn.OnStopped(message);

    public void OnEffect(Effect effect)
    {
        Linter?.Turn.OnEffect(effect);
        if (effect is Effect.Send send)
        {
            Jobs.OnSent(send.StreamId, send.Event);
            if (send.Event.Update is { } update)
            {
                Scheduler.OnUpdateSent(send.StreamId, update.Status);
            }
        }
    }

    public void OnStreamDeposed(string streamId) =>
        Linter?.OnEnded(streamId, Cluster.Journal.Last, isByClient: false);
}
