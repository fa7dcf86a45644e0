using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The frameworks that a master knows, and removed ones that it remembers.</summary>
internal sealed class FrameworkTable(int completedMax)
{
    // The most bytes, in protobuf, of the removed frameworks that stay listed, unless the newest
    // alone has more. Differs from Mesos, which only counts them.
    private const long CompletedBytesMax = 16L << 20;

    private const int FormerNamesMax = 1000;
    private const int NameLengthMax = 200;

    // Only for our own texts: a framework may go on calling a master that has forgotten it.
    private readonly Dictionary<FrameworkId, string> _formerNames = [];
    private readonly Dictionary<string, Framework> _byStream = [];
    private readonly Dictionary<FrameworkId, Framework> _unrecovered = [];
    private readonly Queue<Framework> _completed = new();
    private readonly Queue<FrameworkId> _completedOrder = new();
    private readonly HashSet<FrameworkId> _completedIds = [];
    private readonly MessageSizes _sizes = new();
    private long _completedBytes;

    public LinkedDictionary<FrameworkId, Framework> Known { get; } = new();

    /// <summary>
    /// Frameworks of an earlier master that this one has not recovered. Their agents have not
    /// re-registered.
    /// </summary>
    public IReadOnlyCollection<Framework> Unrecovered => _unrecovered.Values;

    /// <summary>The last removed frameworks, oldest first.</summary>
    public IReadOnlyCollection<Framework> Completed => _completed;

    /// <summary>How many removed frameworks stay listed; fewer while they are large.</summary>
    public int ListedCompletedMax =>
        _completed.Count < _completedOrder.Count ? _completed.Count : completedMax;

    public long Seen { get; private set; }

    /// <summary>The names of the known frameworks, without those of the background.</summary>
    public IEnumerable<string> Names =>
        Known.Where(known => !known.IsPhantom).Select(known => known.Info.Name);

    public bool TryFind(FrameworkId id, [NotNullWhen(true)] out Framework? framework) =>
        Known.TryGet(id, out framework);

    /// <summary>The name of a present or former framework; else the id itself.</summary>
    public string NameOf(FrameworkId id) =>
        Known.Find(id)?.Info.Name ?? _formerNames.GetValueOrDefault(id, id.Value);

    public Framework? FindByStream(string streamId) => _byStream.GetValueOrDefault(streamId);

    /// <summary>Whether the master lists this very framework object, not a later one with the same
    /// id.</summary>
    public bool IsKnown(Framework framework) => Known.Find(framework.Id) == framework;

    public bool WasRemoved(FrameworkId id) => _completedIds.Contains(id);

    public void Add(Framework framework)
    {
        Known.Add(framework.Id, framework);
        Seen++;
    }

    public void Bind(Framework framework, string streamId)
    {
        Unbind(framework);
        framework.StreamId = streamId;
        _byStream.Add(streamId, framework);
    }

    public void Unbind(Framework framework)
    {
        if (framework.StreamId is { } streamId)
        {
            _byStream.Remove(streamId);
        }

        framework.StreamId = null;
    }

    /// <summary>Forgets a framework that is removed, or that a new master does not know.</summary>
    public void Forget(Framework framework)
    {
        Unbind(framework);
        Known.Remove(framework.Id);
        _unrecovered.Remove(framework.Id);
        if (_formerNames.Count == FormerNamesMax)
        {
            _formerNames.Clear();
        }

        _formerNames[framework.Id] = TextLengths.Clip(framework.Info.Name, NameLengthMax);
    }

    /// <summary>Forgets a framework until a new master recovers it.</summary>
    public void Await(Framework framework)
    {
        Forget(framework);
        _unrecovered.Add(framework.Id, framework);
    }

    /// <summary>Recovers a framework; null unless it was awaiting recovery.</summary>
    public Framework? Recover(FrameworkId id)
    {
        if (_unrecovered.Remove(id, out var framework))
        {
            Known.Add(id, framework);
        }

        return framework;
    }

    /// <summary>Forgets the completed frameworks at a master failover, since the registry does not
    /// store them.</summary>
    public void ForgetCompleted()
    {
        _completed.Clear();
        _completedOrder.Clear();
        _completedIds.Clear();
        _completedBytes = 0;
    }

    public void Complete(Framework framework)
    {
        Forget(framework);
        if (completedMax == 0)
        {
            return;
        }

        // An id stays refused for as long as in Mesos, even if its framework is no longer listed.
        if (_completedOrder.Count == completedMax)
        {
            _completedIds.Remove(_completedOrder.Dequeue());
        }

        _completedOrder.Enqueue(framework.Id);
        _completedIds.Add(framework.Id);

        _completedBytes += BytesOf(framework);
        while (_completed.Count == completedMax
            || (_completed.Count > 0 && _completedBytes > CompletedBytesMax))
        {
            _completedBytes -= BytesOf(_completed.Dequeue());
        }

        _completed.Enqueue(framework);
    }

    private int BytesOf(Framework framework) => _sizes.Of(framework.Info)
        + (framework.OfferConstraints is { } constraints ? _sizes.Of(constraints) : 0);
}
