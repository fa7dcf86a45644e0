using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// What a console shows of offers beside the outstanding ones. Only a snapshot for a console has
/// it, and its size does not grow with the cluster.
/// </summary>
internal sealed record OfferReport
{
    /// <summary>The offers that ended last, the oldest first.</summary>
    public IReadOnlyList<EndedOfferView> Ended { get; init; } = [];

    public IReadOnlyList<AgentOfferNote> Agents { get; init; } = [];

    /// <summary>Why frameworks have launched nothing, and their refused launches.</summary>
    public IReadOnlyList<OfferNote> Warnings { get; init; } = [];

    /// <summary>What the allocator knows of an agent or a framework; null unless the console has
    /// asked about one.</summary>
    public OfferDescription? Description { get; init; }
}

/// <summary>A reason for a missing offer or launch.</summary>
/// <param name="Text">The reason.</param>
/// <param name="Advice">The call, action or setting that would remove the cause; may be
/// empty.</param>
internal sealed record OfferNote(string Text, string Advice = "")
{
    /// <summary>The framework that a warning is about; null for other notes.</summary>
    public string? FrameworkId { get; init; }

    /// <summary>The state of offers that a warning is about, if a mistake in a call can cause it.
    /// </summary>
    public OfferSymptom Symptom { get; init; }

    public string FullText => Advice is "" ? Text : $"{Text}; {Advice}";
}

/// <summary>The note about offers on an agent's card in the console.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Reasons">Why the agent has no offer, in wordings from long to short; may be
/// empty.</param>
/// <param name="RefusedTask">The task of a current refused launch; null for none.</param>
internal sealed record AgentOfferNote(
    AgentId Agent, IReadOnlyList<string> Reasons, string? RefusedTask);

/// <summary>What the allocator knows of one agent or framework.</summary>
/// <param name="Id">The id of the agent or framework.</param>
/// <param name="Filters">The filters of the agent or framework, as text.</param>
/// <param name="Reasons">Why there is no new offer, and the last refused launch.</param>
internal sealed record OfferDescription(
    string Id, string Filters, IReadOnlyList<OfferNote> Reasons);

/// <summary>An offer that is no longer outstanding.</summary>
/// <param name="Offer">The offer.</param>
/// <param name="Outcome">How the offer ended.</param>
/// <param name="EndedAt">When the offer ended.</param>
/// <param name="Result">The offer's tasks, operations and filter, as text; may be empty.</param>
/// <param name="IsRefused">Whether the master has refused a launch on the offer.</param>
internal sealed record EndedOfferView(
    OfferView Offer, OfferOutcome Outcome, Instant EndedAt, string Result, bool IsRefused)
{
    public static EndedOfferView Of(Offer offer, Instant endedAt, TimeSpan? filter, OfferUse? use)
    {
        var parts = use is null ? [] : Describe(use);
        if (offer.Outcome == OfferOutcome.Discarded)
        {
            parts.Add("no RESCIND was sent");
        }

        if (filter is { } time)
        {
            parts.Add(time > TimeSpan.Zero ? $"filtered for {SpanText.Exact(time)}" : "no filter");
        }

        var result = string.Join("; ", parts);
        return new(offer.View, offer.Outcome, endedAt, result, use?.Refused is not null);
    }

    private static List<string> Describe(OfferUse use)
    {
        List<string> parts =
            [.. use.Operations.Select(type => EnumNames<OfferOperationType>.Name(type))];
        if (use.TaskCount > 0)
        {
            var names = use.Tasks.Select(OfferWords.NameOf);
            parts.Add($"launched {OfferWords.List(names, use.TaskCount)}");
        }

        if (use.Refused is { } refused)
        {
            parts.Add(OfferWords.Describe(refused));
        }

        return parts is [] ? ["launched nothing"] : parts;
    }
}

/// <summary>Lets a console ask what the allocator knows of an agent or framework
/// (<see cref="OfferDescription"/>).</summary>
internal interface IOfferDescriptions
{
    /// <summary>The id of the agent or framework whose allocator details are included in snapshots;
    /// null for none.</summary>
    string? Described { get; set; }
}
