using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>Operators' calls about agents (src/master/http.cpp).</summary>
internal static class AgentCalls
{
    /// <summary>The longest grace period of an agent drain. Longer ones are capped to it; no
    /// simulation runs that long.</summary>
    private const long SecondsMax = 1_000_000_000;

    /// <summary>DEACTIVATE_AGENT: no more offers; running tasks continue.</summary>
    public static CallReply Deactivate(AgentId id, Simulator simulator)
    {
        if (!simulator.AgentTable.TryFindKnown(id, out var agent))
        {
            return AnswerForUnlisted(id, simulator);
        }

        simulator.Agents.SetActive(agent, isActive: false);
        return CallReply.Done;
    }

    public static CallReply Drain(DrainAgentCall call, Simulator simulator)
    {
        if (!simulator.AgentTable.TryFindKnown(call.AgentId, out var agent))
        {
            return AnswerForUnlisted(call.AgentId, simulator);
        }

        if (!simulator.Agents.MayDrain(agent))
        {
            return CallReply.BadRequest(
                $"Agent {agent.Id.Value} is part of a maintenance schedule under Machine "
                + $"{agent.Hostname} ({agent.Ip})");
        }

        simulator.Agents.BeginDrain(agent, GraceOf(call.MaxGracePeriod), call.MarkGone);
        return CallReply.Done;
    }

    /// <summary>MARK_AGENT_GONE: a second call also succeeds. The mock changes an agent's state
    /// instantly, so no other transition can be in progress.</summary>
    public static CallReply MarkGone(AgentId id, Simulator simulator)
    {
        if (!simulator.AgentTable.TryFind(id, out var agent)
            || agent.Status == AgentStatus.Removed)
        {
            return simulator.Agents.Former.TryMarkGone(id)
                ? CallReply.Done
                : CallReply.NotFound($"Agent '{id.Value}' not found");
        }

        simulator.Agents.Losses.MarkGone(agent);
        return CallReply.Done;
    }

    /// <summary>REACTIVATE_AGENT: a known agent that is not currently registered is reactivated,
    /// too, although the answer is an error.</summary>
    public static CallReply Reactivate(AgentId id, Simulator simulator)
    {
        if (!simulator.AgentTable.TryFindKnown(id, out var agent) || !agent.IsDeactivated)
        {
            return CallReply.BadRequest("Agent is not deactivated");
        }

        if (agent.Drain is { IsComplete: false })
        {
            return CallReply.BadRequest("Agent is still in the DRAINING state");
        }

        simulator.Agents.SetActive(agent, isActive: true);
        return agent.IsRegistered
            ? CallReply.Done
            : CallReply.Conflict("Agent removed while processing the call");
    }

    public static TimeSpan? GraceOf(ProtobufDuration? period)
    {
        if (period is null)
        {
            return null;
        }

        var seconds = Math.Clamp(period.Seconds ?? 0, 0, SecondsMax);
        var ticks = (period.Nanos ?? 0) / TimeSpan.NanosecondsPerTick;
        return TimeSpan.FromSeconds(seconds) + TimeSpan.FromTicks(ticks);
    }

    /// <summary>A master accepts the call for an unreachable agent. One that the mock has forgotten
    /// never comes back, so there is nothing to do.</summary>
    private static CallReply AnswerForUnlisted(AgentId id, Simulator simulator) =>
        simulator.Agents.Former.LookUp(id).Status == AgentStatus.Unreachable
            ? CallReply.Done
            : CallReply.BadRequest("Unknown agent");
}
