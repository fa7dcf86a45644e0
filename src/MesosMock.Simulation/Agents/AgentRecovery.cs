using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>The settings with which an agent's process is restarted (src/slave/flags.cpp). A null
/// setting stays unchanged.</summary>
internal sealed record AgentStart
{
    /// <summary>An agent restart that keeps the settings but discards the agent's id.</summary>
    public static readonly AgentStart WithoutId = new() { ForgetsId = true };

    /// <summary>New resource amounts; resources that are not named stay unchanged.</summary>
    public Repeated<Resource>? Resources { get; init; }

    /// <summary>The attributes that replace all of the agent's attributes at its restart.</summary>
    public Repeated<AgentAttribute>? Attributes { get; init; }

    public string? Hostname { get; init; }

    /// <summary>Whether the restart's settings replace all of the agent's flags, so that an omitted
    /// resource or domain is removed.</summary>
    public bool IsComplete { get; init; }

    public DomainInfo? Domain { get; init; }

    /// <summary>
    /// Whether <c>--reconfiguration_policy</c> is <c>additive</c> and not <c>equal</c>.
    /// </summary>
    public bool IsAdditive { get; init; }

    /// <summary>Whether the agent's host was rebooted, too, which ends all tasks.</summary>
    public bool IsRebooted { get; init; }

    /// <summary>Whether an operator removed the link to the agent's last id.</summary>
    public bool ForgetsId { get; init; }

    /// <summary>The agent's AgentInfo after the restart.</summary>
    public AgentInfo Apply(AgentInfo info)
    {
        var resources = info.Resources;
        if (Resources is { } given)
        {
            var names = given.Select(resource => resource.Name).ToHashSet();
            var order = info.Resources.Concat(given)
                .Select(resource => resource.Name)
                .Distinct()
                .ToList();
            var unchanged =
                info.Resources.Where(resource => !IsComplete && !names.Contains(resource.Name));
            var all = unchanged.Concat(given);
            resources = [.. all.OrderBy(resource => order.IndexOf(resource.Name))];
        }

        return info with
        {
            Hostname = Hostname ?? info.Hostname,
            Attributes = Attributes ?? info.Attributes,
            Resources = resources,
            Domain = IsComplete ? Domain : info.Domain,
        };
    }
}

/// <summary>
/// What becomes of an agent that is started again: it keeps its id, registers as a new agent, or
/// refuses to start (src/slave/slave.cpp, Slave::recover).
/// </summary>
/// <param name="Info">The agent's AgentInfo.</param>
/// <param name="Total">All of the agent's resources, with the reservations and volumes that it
/// kept.</param>
internal sealed record AgentRecovery(AgentInfo Info, ResourceSet Total)
{
    public bool KeepsId { get; private init; }

    /// <summary>Why the agent does not start; null if it does.</summary>
    public string? Refusal { get; private init; }

    public static AgentRecovery Of(Agent agent, AgentStart start, Allocator allocator)
    {
        var info = start.Apply(agent.Info);
        var resources = ResourceSet.FromWire(info.Resources);
        var kept = agent.Total.Checkpointed;
        var (total, error) =
            CheckpointedResources.Apply(resources, kept, allocator.Owned);
        var recovery = new AgentRecovery(info, total.Add(agent.Total.Revocable));
        if (error is not null)
        {
            return recovery with
            {
                Refusal = $"Checkpointed resources {kept} are incompatible with agent resources"
                    + $" {resources}: {error}",
            };
        }

        var asNewAgent = recovery with { KeepsId = false };
        if (start.ForgetsId)
        {
            return asNewAgent;
        }

        var difference = start.IsAdditive
            ? AgentCompatibility.CheckAdditive(agent.Info, info)
            : AgentCompatibility.CheckEqual(agent.Info, info);

        if (difference is null)
        {
            return recovery with { KeepsId = true };
        }

        // After a reboot an agent that may not keep its id registers as a new one instead.
        return start.IsRebooted ? asNewAgent : recovery with { Refusal = difference };
    }
}

/// <summary>Which settings may change when an agent keeps its id (src/slave/compatibility.cpp). The
/// methods return the change that is not allowed; null if there is none.</summary>
internal static class AgentCompatibility
{
    private const string NotPermitted =
        "Configuration change not permitted under 'additive' policy: ";

    /// <summary>Policy <c>equal</c>. Differs from Mesos: names the change instead of printing the
    /// old and the new AgentInfo.</summary>
    public static string? CheckEqual(AgentInfo previous, AgentInfo current)
    {
        (string Name, bool IsSame)[] parts =
        [
            ("hostname", previous.Hostname == current.Hostname),
            ("resources", SetOf(previous).Equals(SetOf(current))),
            ("attributes", HaveSameAttributes(previous, current)),
            ("domain", previous.Domain == current.Domain),
        ];
        var changed = parts.Where(part => !part.IsSame).Select(part => part.Name).ToList();

        return changed.Count == 0
            ? null
            : $"Incompatible agent info detected: other {string.Join(" and ", changed)}";
    }

    /// <summary>Policy <c>additive</c>: the agent must still have everything that it had
    /// before.</summary>
    public static string? CheckAdditive(AgentInfo previous, AgentInfo current)
    {
        if (previous.Hostname != current.Hostname)
        {
            return $"{NotPermitted}Hostname changed from {previous.Hostname} to"
                + $" {current.Hostname}";
        }

        if (previous.Domain is not null && previous.Domain != current.Domain)
        {
            return $"{NotPermitted}Domain changed";
        }

        var resources = SetOf(current);
        foreach (ref readonly var item in SetOf(previous).Items)
        {
            if (!resources.Contains(ResourceSet.Of(item)))
            {
                return $"{NotPermitted}{ResourceSet.Of(item)} is not included in {resources}";
            }
        }

        return Errors.First(previous.Attributes, one => CheckAttribute(one, current.Attributes));
    }

    /// <summary>Whether two AgentInfos have the same attributes, in any order.</summary>
    public static bool HaveSameAttributes(AgentInfo previous, AgentInfo current) =>
        previous.Attributes.ToHashSet().SetEquals(current.Attributes);

    private static string? CheckAttribute(AgentAttribute previous, Repeated<AgentAttribute> all)
    {
        var match = all.FirstOrDefault(candidate => candidate.Name == previous.Name);
        if (match is null)
        {
            return $"{NotPermitted}Couldn't find attribute {previous.Name}";
        }

        var keepsValue = previous.Type == ValueKind.Ranges
            ? Covers(match.Ranges, previous.Ranges)
            : match == previous;
        var isSame = match.Type == previous.Type && keepsValue;
        return isSame ? null : $"{NotPermitted}Value of attribute '{previous.Name}' changed";
    }

    private static bool Covers(ValueRanges? wide, ValueRanges? narrow) =>
        (narrow?.Range ?? []).All(inner =>
            (wide?.Range ?? []).Any(outer => outer.Begin <= inner.Begin && outer.End >= inner.End));

    private static ResourceSet SetOf(AgentInfo info) => ResourceSet.FromWire(info.Resources);
}
