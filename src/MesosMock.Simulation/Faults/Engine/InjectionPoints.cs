using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>A fault that acts on its targets on a schedule, instead of intercepting
/// something.</summary>
internal interface IActiveFault
{
    bool CanAct(in FaultSubject target);

    /// <summary>How many targets the fault affects; null lets its fault rule's mode
    /// decide.</summary>
    int? Wanted(int candidates) => null;

    void Act(in FaultSubject target);
}

/// <summary>A fault that can drop a scheduler call or replace its response, before the master
/// handles the call.</summary>
internal interface ICallFault
{
    /// <summary>Lets a fault intercept a scheduler call after its stream has been
    /// validated.</summary>
    /// <returns>What happens to the call.</returns>
    CallVerdict OnCall(Framework framework, Call call);

    /// <summary>Called after a call was carried out.</summary>
    void AfterCall(Framework framework, Call call)
    {
    }
}

/// <summary>A fault that can answer a SUBSCRIBE before the master accepts it with a 200.</summary>
internal interface ISubscribeFault
{
    /// <summary>Called when a SUBSCRIBE arrives.</summary>
    /// <returns>Another reply; null to accept the call.</returns>
    CallReply? OnSubscribe(Call subscribe);
}

/// <summary>A fault that can alter the responses to read-only requests.</summary>
internal interface IReadFault
{
    /// <summary>Called when a read-only request arrives.</summary>
    /// <param name="endpoint">One of <see cref="ReadEndpoints.All"/>.</param>
    /// <param name="agent">The agent that is asked; null for a master.</param>
    /// <returns>Another answer, or what happens to the usual one; null for nothing.</returns>
    CallReply? OnRead(string endpoint, Agent? agent);
}

/// <summary>A fault that can drop or change events between the master and a framework's
/// stream.</summary>
internal interface IEventFault
{
    /// <summary>Called for an event to a connected framework.</summary>
    /// <returns>What happens to the event.</returns>
    EventVerdict OnEvent(Framework framework, Event message);
}

/// <summary>A fault that is consulted when a KILL is on its way to a task's agent.</summary>
internal interface IKillFault
{
    /// <summary>Called for a KILL of a task that the master knows.</summary>
    /// <returns>Whether the fault intercepted the KILL, so that the task does not receive
    /// it.</returns>
    bool OnKill(ClusterTask task, KillCall call);
}

/// <summary>A fault that is consulted at each valid task launch, before the agent gets the
/// task.</summary>
internal interface ILaunchFault
{
    /// <summary>Called when a valid task is about to be launched.</summary>
    /// <returns>A reason to refuse the task; null to launch it.</returns>
    string? Refuse(Framework framework, TaskInfo task) => null;

    /// <summary>Called when a valid task is about to be launched, before the master tracks
    /// it.</summary>
    /// <returns>Whether the task disappears before the master records it.</returns>
    bool DropsLaunch(ClusterTask task) => false;

    /// <summary>Called when the master has the task, but the agent does not have it yet.</summary>
    /// <returns>Whether the fault intercepted the task, so that it does not start as
    /// usual.</returns>
    bool OnLaunched(ClusterTask task) => false;
}

/// <summary>A fault that is consulted before a task moves to its next lifecycle stage.</summary>
internal interface ITaskStageFault
{
    /// <summary>Called when a task is about to move to its next lifecycle stage.</summary>
    /// <returns>Whether the fault intercepted the change: the task stays in its stage, or changed
    /// in another way.</returns>
    bool OnLeavingStage(ClusterTask task);

    /// <summary>Called for tasks that run already when the rule is armed or fired.</summary>
    void OnRunning(ClusterTask task)
    {
    }
}

/// <summary>A fault that keeps agents from being offered, or reacts to each new offer.</summary>
internal interface IOfferFault
{
    bool Withholds(RoleSubscription subscription, Agent agent) => false;

    /// <summary>Called after an offer was created, before its OFFERS event is sent.</summary>
    void OnOffered(Offer offer)
    {
    }
}

/// <summary>A fault that can keep a SUBSCRIBE from the master, or reacts when an event stream opens
/// or closes.</summary>
internal interface IStreamFault
{
    /// <summary>Called when a SUBSCRIBE arrives; its 200 is already sent.</summary>
    /// <returns>Whether the fault intercepted the SUBSCRIBE, so that the master does not know of it
    /// yet.</returns>
    bool OnSubscribe(string streamId, Call call) => false;

    /// <summary>Called for a new stream, and for open ones when the rule starts.</summary>
    void OnStream(Framework framework)
    {
    }

    void OnStreamClosed(string streamId)
    {
    }
}
