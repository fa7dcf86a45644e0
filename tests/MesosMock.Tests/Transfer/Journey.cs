namespace MesosMock.Tests.Transfer;

/// <summary>Round-trips cluster snapshots through the serializer and deserializer, in chunks of
/// irregular sizes.</summary>
internal sealed class Journey
{
    private readonly SnapshotReader _reader = new();
    private readonly List<byte> _rest = [];

    public SnapshotWriter Writer { get; init; } = new();

    /// <summary>The serialized size of the last snapshot, in bytes.</summary>
    public int Bytes { get; private set; }

    public ClusterSnapshot Send(ClusterSnapshot snapshot)
    {
        var snapshots = new List<ClusterSnapshot>();
        Bytes = 0;
        foreach (var piece in Writer.Write(snapshot))
        {
            Bytes += piece.Length;
            for (var rest = piece; rest.Length > 0; rest = rest[Math.Min(10_007, rest.Length)..])
            {
                _rest.AddRange(rest.Span[..Math.Min(10_007, rest.Length)]);
                _rest.RemoveRange(0, _reader.Read(_rest.ToArray(), snapshots));
            }
        }

        Assert.Empty(_rest);
        return Assert.Single(snapshots);
    }
}
