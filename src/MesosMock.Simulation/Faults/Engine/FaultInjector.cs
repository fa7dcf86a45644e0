using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>The injection points. Each asks the live faults in the order of their rules; the first
/// fault that intercepts decides.</summary>
internal static class FaultInjector
{
    public static CallReply Call(
        ICallFault[] faults, CallType type, Call call, Framework framework, Simulator simulator)
    {
        var verdict = CallVerdict.Pass;
        foreach (var fault in faults)
        {
            verdict = fault.OnCall(framework, call);
            if (!verdict.IsPass)
            {
                simulator.Observers.OnCallIntercepted();
                var rule = ((Fault)fault).Rule;
                simulator.Faults.Interference = Interference.Of(rule, isTaken: !verdict.IsApplied);
                break;
            }
        }

        if (!verdict.IsApplied)
        {
            return verdict.Reply ?? CallReply.Accepted;
        }

        var reply = simulator.Breakpoints.TryTake(framework, call)
            ? MessageHeld.AnswerTo(type)
            : Dispatch(faults, type, call, framework, simulator);
        return verdict.Reply ?? reply;
    }

    /// <summary>Carries out a call that the faults have let pass.</summary>
    public static CallReply Dispatch(
        ICallFault[] faults, CallType type, Call call, Framework framework, Simulator simulator)
    {
        var reply = SchedulerCalls.Dispatch(type, call, framework, simulator);
        foreach (var fault in faults)
        {
            fault.AfterCall(framework, call);
        }

        return reply;
    }

    public static void Send(
        IEventFault[] faults, Framework framework, Event message, Simulator simulator)
    {
        var outgoing = message;
        RecordDamage? damage = null;
        foreach (var fault in faults)
        {
            var verdict = fault.OnEvent(framework, outgoing);
            if (verdict.Event is null)
            {
                simulator.StatusUpdateManager.OnLost(framework, message);
                var rule = ((Fault)fault).Rule;
                simulator.Intercepted?.Invoke(
                    framework, message, Interference.Of(rule, isTaken: true));
                return;
            }

            outgoing = verdict.Event;
            if (verdict.Damage is not null)
            {
                damage = verdict.Damage;
            }
        }

        simulator.SendWithoutFaults(framework, outgoing, damage);
    }

    public static string? Refuse(ILaunchFault[]? faults, Framework framework, TaskInfo task)
    {
        foreach (var fault in faults ?? [])
        {
            if (fault.Refuse(framework, task) is { } reason)
            {
                return reason;
            }
        }

        return null;
    }

    public static bool DropsLaunch(ILaunchFault[]? faults, ClusterTask task) =>
        Any(faults, task, static (fault, task) => fault.DropsLaunch(task));

    public static bool Intercepts(ILaunchFault[]? faults, ClusterTask task) =>
        Any(faults, task, static (fault, task) => fault.OnLaunched(task));

    public static bool Intercepts(IKillFault[]? faults, ClusterTask task, KillCall call) =>
        Any(faults, (task, call), static (fault, kill) => fault.OnKill(kill.task, kill.call));

    public static bool HoldsStage(ITaskStageFault[]? faults, ClusterTask task) =>
        Any(faults, task, static (fault, task) => fault.OnLeavingStage(task));

    /// <summary>The fault rule that keeps an agent out of a role's offers; null for none.</summary>
    public static FaultRule? FindWithholding(
        IOfferFault[]? faults, RoleSubscription subscription, Agent agent)
    {
        foreach (var fault in faults ?? [])
        {
            if (fault.Withholds(subscription, agent))
            {
                return ((Fault)fault).Rule;
            }
        }

        return null;
    }

    public static void Offered(IOfferFault[]? faults, Offer offer)
    {
        foreach (var fault in faults ?? [])
        {
            fault.OnOffered(offer);
        }
    }

    public static bool Intercepts(IStreamFault[]? faults, string streamId, Call subscribe) =>
        Any(faults, (streamId, subscribe), static (fault, stream) =>
            fault.OnSubscribe(stream.streamId, stream.subscribe));

    public static void Opened(IStreamFault[]? faults, Framework framework)
    {
        foreach (var fault in faults ?? [])
        {
            if (framework.IsConnected)
            {
                fault.OnStream(framework);
            }
        }
    }

    public static void OnStreamClosed(IStreamFault[]? faults, string streamId)
    {
        foreach (var fault in faults ?? [])
        {
            fault.OnStreamClosed(streamId);
        }
    }

    public static CallReply Subscribe(ISubscribeFault[]? faults, Call subscribe)
    {
        foreach (var fault in faults ?? [])
        {
            if (fault.OnSubscribe(subscribe) is { } reply)
            {
                return reply;
            }
        }

        return CallReply.Accepted;
    }

    public static CallReply Read(IReadFault[]? faults, string endpoint, Agent? agent)
    {
        foreach (var fault in faults ?? [])
        {
            if (fault.OnRead(endpoint, agent) is { } reply)
            {
                return reply;
            }
        }

        return CallReply.Accepted;
    }

    /// <summary>
    /// Whether any fault fires at an injection point; faults after it are not asked. The context is
    /// passed as an argument, so that nothing is allocated while there are no faults.
    /// </summary>
    private static bool Any<TFault, TOpportunity>(
        TFault[]? faults, TOpportunity opportunity, Func<TFault, TOpportunity, bool> takes)
    {
        foreach (var fault in faults ?? [])
        {
            if (takes(fault, opportunity))
            {
                return true;
            }
        }

        return false;
    }
}
