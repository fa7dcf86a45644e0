using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>A fault that replaces the master's HTTP response to scheduler calls.</summary>
internal abstract class CallFault : Fault, ICallFault
{
    protected static readonly TypedParameter<IReadOnlyList<CallType>> Calls =
        CreateCallsParameter();

    public override Blocks BlocksWhenFiring
    {
        get
        {
            var refusesSubscribe = this is ISubscribeFault && Includes(Calls, CallType.Subscribe);
            var blocked = refusesSubscribe ? Blocks.Subscriptions : Blocks.Nothing;
            if (IsApplied)
            {
                return blocked;
            }

            if (Includes(Calls, CallType.Accept) || Includes(Calls, CallType.Revive))
            {
                blocked |= Blocks.Launches;
            }

            if (Includes(Calls, CallType.Kill))
            {
                blocked |= Blocks.Kills;
            }

            if (Includes(Calls, CallType.Acknowledge) || Includes(Calls, CallType.Reconcile))
            {
                blocked |= Blocks.Events;
            }

            return blocked;
        }
    }

    /// <summary>Whether the calls are carried out although the fault changes their
    /// answer.</summary>
    protected virtual bool IsApplied => false;

    public CallVerdict OnCall(Framework framework, Call call)
    {
        var type = call.Type ?? CallType.Unknown;
        var subject = FaultSubject.Of(framework, type);
        return Includes(Calls, type) && TryFire(subject)
            ? new CallVerdict(IsApplied, Answer(subject))
            : CallVerdict.Pass;
    }

    /// <summary>Implements <see cref="ISubscribeFault"/> for subclasses that declare it.</summary>
    public CallReply? OnSubscribe(Call subscribe)
    {
        var subject = SubjectOf(subscribe, Simulator);
        return Includes(Calls, CallType.Subscribe) && TryFire(subject) ? Answer(subject) : null;
    }

    /// <summary>The fault target for a SUBSCRIBE, whose framework may not be known yet.</summary>
    public static FaultSubject SubjectOf(Call subscribe, Simulator simulator)
    {
        var info = subscribe.Subscribe!.FrameworkInfo; // validated before
        var id = info.Id ?? new FrameworkId("");
        var knownFramework = string.IsNullOrEmpty(id.Value)
            ? null
            : simulator.FrameworkTable.Known.Find(id);
        var framework = knownFramework ?? new Framework(id, info, simulator.Now);
        var key = DeterministicRandom.Subject(info.Name, "call Subscribe");
        return new FaultSubject(key, $"SUBSCRIBE of {info.Name}", framework);
    }

    protected abstract CallReply Answer(in FaultSubject subject);

    /// <summary>The fault parameter that lists scheduler call types. If a user names an endpoint
    /// instead, the error suggests the faults for read requests.</summary>
    private static TypedParameter<IReadOnlyList<CallType>> CreateCallsParameter()
    {
        var calls = Parameter.Choices<CallType>("call", "", "The call types to affect.");
        var valuesWithHint = calls.Values with { Read = ReadWithHint };
        return calls with { Values = valuesWithHint };

        string? ReadWithHint(string text, out IReadOnlyList<CallType> value)
        {
            var error = calls.Values.Read(text, out value);
            if (error is not null && ReadEndpoints.OfPath(text) is { } endpoint)
            {
                return $"{endpoint} is an endpoint, not a scheduler's call; read.slow, "
                    + "read.cut, read.stale and read.refused are for those, as in: "
                    + $"fault add read.slow endpoint={endpoint}";
            }

            return error;
        }
    }
}
