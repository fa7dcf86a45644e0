using System.Text.Json;

namespace MesosMock.Demo;

/// <summary>An offer, with the resources that are left after the jobs placed on it.</summary>
internal sealed class Offer
{
    private double _cpus;
    private double _mem;

    private Offer(string id, string agentId, JsonElement offer, TimeSpan receivedAt)
    {
        Id = id;
        AgentId = agentId;
        ReceivedAt = receivedAt;
        HasUnavailability = offer.At("unavailability").ValueKind == JsonValueKind.Object;
        foreach (var resource in offer.Items("resources"))
        {
            Add(resource);
        }
    }

    public string Id { get; }

    public string AgentId { get; }

    /// <summary>When the offer arrived.</summary>
    public TimeSpan ReceivedAt { get; }

    /// <summary>Whether the agent has scheduled maintenance.</summary>
    public bool HasUnavailability { get; }

    /// <summary>Jobs to launch with the offer.</summary>
    public List<Job> Jobs { get; } = [];

    /// <summary>Reads an offer; null if its ID or agent ID is missing.</summary>
    public static Offer? Read(JsonElement offer, TimeSpan now)
    {
        var id = offer.Text("id", "value");
        var agentId = offer.Text("agent_id", "value");
        return id is null || agentId is null ? null : new Offer(id, agentId, offer, now);
    }

    public bool TryAdd(Job job)
    {
        if (job.Cpus > _cpus || job.Mem > _mem)
        {
            return false;
        }

        _cpus -= job.Cpus;
        _mem -= job.Mem;
        Jobs.Add(job);
        return true;
    }

    // Adds an offered resource, unless it is reserved or revocable: this framework is not set up to
    // use those.
    private void Add(JsonElement resource)
    {
        var role = resource.Text("role") ?? "*";
        var isReserved = role != "*" || resource.Items("reservations").Any();
        var isRevocable = resource.At("revocable").ValueKind == JsonValueKind.Object;
        if (isReserved || isRevocable)
        {
            return;
        }

        var amount = resource.Number("scalar", "value");
        switch (resource.Text("name"))
        {
            case "cpus":
                _cpus += amount;
                break;
            case "mem":
                _mem += amount;
                break;
            default:
                break;
        }
    }
}
