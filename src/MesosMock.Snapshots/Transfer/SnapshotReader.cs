namespace MesosMock.Snapshots.Transfer;

/// <summary>Reads the snapshots of one <see cref="SnapshotWriter"/>, from the first on.</summary>
internal sealed class SnapshotReader
{
    private readonly ViewReader _reader = new();

    /// <summary>Reads all complete records of the snapshot format.</summary>
    /// <param name="input">The next bytes; they may end anywhere.</param>
    /// <param name="snapshots">Receives the snapshots that are now complete.</param>
    /// <returns>The number of bytes read; pass the others again, with more after them.</returns>
    /// <exception cref="FormatException">The bytes are not from such a writer.</exception>
    public int Read(ReadOnlySpan<byte> input, ICollection<ClusterSnapshot> snapshots)
    {
        var position = 0;
        while (input.Length - position >= TransferRecord.HeadSize)
        {
            var record = TransferRecord.Read(input[position..]);
            var start = position + TransferRecord.HeadSize;
            if (input.Length - start < record.Length)
            {
                break;
            }

            if (_reader.Read(record, input.Slice(start, record.Length)) is { } snapshot)
            {
                snapshots.Add(snapshot);
            }

            position = start + record.Length;
        }

        return position;
    }
}
