using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>
/// The only way from the simulator to those who watch it. No method returns anything, so no
/// observer can change a run. An observer reads the cluster through <see cref="IClusterFacts"/>.
/// </summary>
internal interface IClusterObserver
{
    /// <summary>Tells the observers that a simulator command has arrived; it is the journal's
    /// newest entry.</summary>
    void OnCommand(Command command);

    void OnCommandApplied(Command command, CallReply reply);

    /// <param name="source">A new part of the configuration that injects failures.</param>
    /// <param name="entry">The journal entry that announces it.</param>
    void OnSourceConfigured(ConfiguredSource source, long entry);

    /// <summary>Tells the stories that a ratio, a rule or a fault is about to fail something.
    /// </summary>
    void OnFailureDue(FailureHit hit);

    /// <summary>Tells the stories whom a fault is about to hit.</summary>
    void OnFiringDue(FaultRule rule, IReadOnlyList<FaultSubject> targets);

    /// <summary>A fault has lost a launch, of which neither a task nor an update tells.</summary>
    void OnLaunchLost(FaultRule rule);

    /// <summary>Tells the stories whom the running action is about to hit.</summary>
    void OnTargetsChosen(IEnumerable<object> targets);

    void OnTimerDue(Timer timer);

    void OnTimerFired();

    /// <summary>Tells the observers that a simulator turn has ended: a command or a timer has had
    /// all its effects, or time has passed.</summary>
    void OnTurnEnded();

    void OnJournalEntry(in JournalEntry entry);

    /// <summary>Tells the simulator's observers that an action is about to run.</summary>
    void OnAction(ActionInfo action);

    /// <param name="action">The action that has run.</param>
    /// <param name="result">The action's result; null if it was refused.</param>
    void OnActionEnded(ParsedAction action, ActionResult? result);

    /// <summary>Tells the linter that an injected fault has intercepted the current call.</summary>
    void OnCallIntercepted();

    void OnSubscribeInvalid(string streamId, RefusalKind kind);

    void OnTaskInvalid(TaskInfo task, MasterRefusal refusal);

    void OnTaskLaunched(ClusterTask task);

    /// <summary>A framework has sent a KILL for a task that the master tracks.</summary>
    void OnKillAsked(ClusterTask task);

    /// <summary>The master has listed a task, or has changed its state.</summary>
    void OnTaskChanged(ClusterTask task);

    /// <summary>A task has ended or become unreachable.</summary>
    void OnTaskOver(ClusterTask task, TaskStatusReason? reason);

    /// <summary>A real task has finished, and nobody has told it to.</summary>
    void OnFinishedByItself(ClusterTask task);

    /// <summary>A real executor has finished a task after the mock had ended it.</summary>
    void OnFinishedAnyway(ClusterTask task);

    /// <summary>The user has changed what the mock expects, or how long tasks run.</summary>
    void OnExpectationChanged();

    /// <summary>The master no longer knows a task, and has sent no update about that.</summary>
    void OnTaskUnknown(ClusterTask task);

    /// <summary>An agent's status, outage, drain or activation has changed.</summary>
    void OnAgentChanged(Agent agent);

    /// <summary>A framework has declined an offer, or has let it expire.</summary>
    void OnOfferUnused(Offer offer);

    void OnVolumesDestroyed(Framework framework, Agent agent, ResourceSet volumes);

    void OnOperationDropped(OfferOperation operation, string reason);

    /// <summary>Tells the observers that the master has created an event, which faults may yet
    /// change.</summary>
    void OnEventMade(Event message);

    /// <summary>Tells the linter that a breakpoint holds an event, which may be sent in a later
    /// simulator turn.</summary>
    void OnEventStopped(Event message);

    /// <summary>The simulator has emitted an effect; it is the journal's newest entry.</summary>
    void OnEffect(Effect effect);

    /// <summary>Reports that an event stream stays open at a master that is no longer the
    /// leader.</summary>
    void OnStreamDeposed(string streamId);
}
