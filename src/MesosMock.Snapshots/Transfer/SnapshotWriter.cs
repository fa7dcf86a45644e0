namespace MesosMock.Snapshots.Transfer;

/// <summary>
/// Writes one snapshot after another for one reader. Snapshots share their unchanged objects, and
/// those are only sent once: a snapshot costs what changed since the last one. Only the last
/// snapshot is kept alive, until the next.
/// </summary>
internal sealed class SnapshotWriter
{
    private const int PieceSize = 64 * 1024;

    private readonly SharedObjects _objects = new();
    private readonly ByteBuffer _output = new();
    private readonly ViewWriter _writer;
    private ClusterSnapshot? _previousSnapshot;

    /// <summary>Creates a snapshot writer for a remote console that has received nothing
    /// yet.</summary>
    public SnapshotWriter()
        : this(secrets: null)
    {
    }

    /// <param name="secrets">See <see cref="ViewCodec.Secrets"/>.</param>
    internal SnapshotWriter(TaskSecrets? secrets) =>
        _writer = new(_objects, _output) { Secrets = secrets };

    /// <summary>The number of shared snapshot objects that the remote reader has.</summary>
    internal int ObjectCount => _objects.Count;

    /// <summary>Writes a snapshot in pieces; a large one is never in memory as a whole.</summary>
    /// <param name="snapshot">The snapshot.</param>
    /// <returns>The pieces, each valid until the next is requested. All must be taken.</returns>
    public IEnumerable<ReadOnlyMemory<byte>> Write(ClusterSnapshot snapshot)
    {
        var viewsInTraffic = snapshot.Traffic.Select(record => record.Message)
            .OfType<TrafficMessage.Snapshot>()
            .Select(message => message.Cluster);
        var views = viewsInTraffic.Prepend(snapshot.View);
        foreach (var (shape, part) in views.SelectMany(PartsOf))
        {
            _writer.Prepare(shape, part);
            if (_output.Length >= PieceSize)
            {
                yield return _output.Memory;
                _output.Clear();
            }
        }

        _writer.Write(Shapes.Snapshot, snapshot);
        Release(_previousSnapshot);
        _previousSnapshot = snapshot;
        yield return _output.Memory;
        _output.Clear();
    }

    /// <summary>The large or numerous objects of a cluster snapshot, each before the objects that
    /// contain it.</summary>
    private IEnumerable<(Shape Shape, object Part)> PartsOf(ClusterView view)
    {
        foreach (var framework in view.Frameworks.Concat(view.CompletedFrameworks))
        {
            if (_objects.Has(framework))
            {
                continue;
            }

            TaskView[][] taskPages =
            [
                .. framework.Tasks.Pages,
                .. framework.UnreachableTasks.Pages,
                .. framework.CompletedTasks.Pages,
            ];
            foreach (var page in taskPages)
            {
                yield return (Shapes.Tasks, page);
            }

            foreach (var page in framework.Offers.Pages)
            {
                yield return (Shapes.Offers, page);
            }
        }

        foreach (var page in view.AllAgents.Pages)
        {
            if (_objects.Has(page))
            {
                continue;
            }

            foreach (var agent in page)
            {
                yield return (Shapes.Agent, agent);
            }
        }
    }

    private void Release(ClusterSnapshot? snapshot)
    {
        if (snapshot is null)
        {
            return;
        }

        var releaser = new ViewReleaser(_objects) { Secrets = _writer.Secrets };
        Shapes.Snapshot.Walk(releaser, snapshot);
        if (releaser.Forgotten.Count == 0)
        {
            return;
        }

        var content = new ByteBuffer();
        content.Add((long)releaser.Forgotten.Count);
        foreach (var number in releaser.Forgotten)
        {
            content.Add((long)number);
        }

        TransferRecord.Write(TransferRecord.Forgotten, number: 0, content.Span, _output);
    }
}
