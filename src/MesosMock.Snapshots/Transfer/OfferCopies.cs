namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes the report on offers for a remote console, property by property.</summary>
internal static class OfferCopies
{
    public static OfferReport CopyReport(ViewCodec codec, OfferReport? source) => new()
    {
        Ended = codec.List(source?.Ended, (part, offer) => part.Shared(Shapes.EndedOffer, offer)),
        Agents = codec.List(source?.Agents, CopyAgentNote),
        Warnings = codec.List(source?.Warnings, CopyNote),
        Description = codec.PartOrNull(source?.Description, CopyDescription),
    };

    public static EndedOfferView CopyEndedOffer(ViewCodec codec, EndedOfferView? source) => new(
        codec.Shared(Shapes.Offer, source?.Offer),
        codec.Number(source?.Outcome),
        codec.Number(source?.EndedAt),
        codec.Text(source?.Result),
        codec.Flag(source?.IsRefused));

    private static AgentOfferNote CopyAgentNote(ViewCodec codec, AgentOfferNote? source) => new(
        new(codec.Name(source?.Agent.Value)),
        codec.List(source?.Reasons, (part, reason) => part.Text(reason)),
        codec.TextOrNull(source?.RefusedTask));

    private static OfferNote CopyNote(ViewCodec codec, OfferNote? source) => new(
        codec.Text(source?.Text),
        codec.Text(source?.Advice))
    {
        FrameworkId = codec.TextOrNull(source?.FrameworkId),
        Symptom = codec.Number(source?.Symptom),
    };

    private static OfferDescription CopyDescription(ViewCodec codec, OfferDescription? source) =>
        new(
            codec.Text(source?.Id),
            codec.Text(source?.Filters),
            codec.List(source?.Reasons, CopyNote));
}
