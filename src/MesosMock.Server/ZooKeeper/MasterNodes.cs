using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using MesosMock.Protocol.V1;

namespace MesosMock.Server.ZooKeeper;

/// <summary>
/// Reads and changes the masters' nodes over one connection. It starts with no cached state, so it
/// also finds a node whose create response was lost with the last connection.
/// </summary>
/// <param name="connection">An open connection.</param>
/// <param name="path">The parent of the nodes.</param>
/// <param name="sessionId">The session of the connection.</param>
internal sealed class MasterNodes(ZooKeeperConnection connection, string path, long sessionId)
{
    // src/master/constants.hpp, MASTER_INFO_JSON_LABEL.
    private const string Prefix = "json.info_";

    // src/master/main.cpp: the replicated log registers here, and detectors have to skip it.
    private const string Replicas = "log_replicas";

    private static readonly Comparer<string> ByNumber = Comparer<string>.Create(Compare);

    // Each node's data, which is null for the nodes of other mocks.
    private readonly SortedDictionary<string, string?> _nodes = new(ByNumber);

    /// <summary>The names of the nodes of other mocks, which may have been killed.</summary>
    public IEnumerable<string> Foreign =>
        _nodes.Where(node => node.Value is null).Select(node => node.Key);

    /// <summary>The node that clients follow, if it is of another mock; else null.</summary>
    public string? ForeignLeader => _nodes.Keys.Take(1).Intersect(Foreign).FirstOrDefault();

    /// <summary>The nodes that take part in the election, the leader first: the lowest number
    /// leads (src/zookeeper/detector.cpp, watched).</summary>
    public static IEnumerable<string> MembersOf(IEnumerable<string> names) =>
        names.Where(name => NumberOf(name) is not null).Order(ByNumber);

    /// <summary>
    /// The data of a master's node: JSON with sorted keys (src/master/contender/zookeeper.cpp,
    /// contend).
    /// </summary>
    public static string DataOf(MasterInfo master)
    {
        using var document = JsonDocument.Parse(WireText.Of(master));
        var sorted = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(
            sorted, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            WriteSorted(json, document.RootElement);
        }

        return Encoding.UTF8.GetString(sorted.WrittenSpan);
    }

    /// <summary>Reads the nodes, and changes them unless a real cluster uses the path.</summary>
    /// <param name="masters">The data of the nodes, the leader's first.</param>
    /// <param name="cancellation">Cancels the calls.</param>
    /// <returns>See <see cref="ReadAsync"/>.</returns>
    public async Task<string?> RegisterAsync(
        IReadOnlyList<string> masters, CancellationToken cancellation)
    {
        if (await ReadAsync(cancellation).ConfigureAwait(false) is { } realNode)
        {
            return realNode;
        }

        await WriteAsync(masters, cancellation).ConfigureAwait(false);

        // ZooKeeper cannot make a write depend on a list of children. A real master that has come
        // before the write has a lower number, and so leads until this read finds it. The watches
        // of this read report a later one.
        connection.HasNotification = false;
        return await ReadAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Reads the masters' nodes and watches them. Creates their parent if it is missing.
    /// </summary>
    /// <returns>The path of a node that shows a real cluster, beside which nothing may be written;
    /// null for none.</returns>
    private async Task<string?> ReadAsync(CancellationToken cancellation)
    {
        var children = await connection.ListAsync(path, cancellation).ConfigureAwait(false);
        if (children is null
            && await FindRealNodeAboveAsync(cancellation).ConfigureAwait(false) is { } above)
        {
            return above;
        }

        var names = children?.Names ?? [];
        foreach (var gone in _nodes.Keys.Except(names).ToArray())
        {
            _nodes.Remove(gone);
        }

        foreach (var name in MembersOf(names).Where(name => !_nodes.ContainsKey(name)))
        {
            var node = $"{path}/{name}";
            var isOfMock = await connection.IsOfMockAsync(node, cancellation).ConfigureAwait(false);
            if (isOfMock == false)
            {
                return node;
            }

            _nodes[name] =
                await connection.ReadOwnAsync(node, sessionId, cancellation).ConfigureAwait(false);
        }

        // Only real masters register below this node, and ZooKeeper remembers that when all of them
        // are down.
        var replicasPath = $"{path}/{Replicas}";
        var replicas = await connection.ListAsync(replicasPath, cancellation).ConfigureAwait(false);
        if (replicas is null)
        {
            await connection.CreatePathAsync(replicasPath, cancellation).ConfigureAwait(false);
        }

        return replicas is { HaveEverChanged: true } ? replicasPath : null;
    }

    /// <summary>Checks the path above, since <c>grade</c> gives each mock a node below the user's
    /// path. Any program may have numbered nodes there, so only the names of Mesos count.</summary>
    private async Task<string?> FindRealNodeAboveAsync(CancellationToken cancellation)
    {
        var parent = path[..path.LastIndexOf('/')];
        var children = parent is ""
            ? null
            : await connection.ListAsync(parent, cancellation).ConfigureAwait(false);
        foreach (var name in children?.Names ?? [])
        {
            var node = $"{parent}/{name}";
            var isMaster = name.StartsWith(Prefix, StringComparison.Ordinal)
                && await connection.IsOfMockAsync(node, cancellation).ConfigureAwait(false)
                    is false;
            var hadReplicas = name == Replicas
                && await connection.ListAsync(node, cancellation).ConfigureAwait(false)
                    is { HaveEverChanged: true };
            if (isMaster || hadReplicas)
            {
                return node;
            }
        }

        return null;
    }

    /// <summary>
    /// Gives each master one node, and the first master the lowest number. Until the last step of
    /// the change the former leader's node is the lowest, so no other master ever seems to lead.
    /// </summary>
    private async Task WriteAsync(IReadOnlyList<string> masters, CancellationToken cancellation)
    {
        var leaderOnly = masters.Take(1);
        await AddMissingAsync(leaderOnly, cancellation).ConfigureAwait(false);
        var obsoleteHighestFirst = FindObsolete(masters).OrderDescending(ByNumber);
        foreach (var name in obsoleteHighestFirst)
        {
            await connection.DeleteAsync($"{path}/{name}", cancellation).ConfigureAwait(false);
            _nodes.Remove(name);
        }

        await AddMissingAsync(masters, cancellation).ConfigureAwait(false);
    }

    private static void WriteSorted(Utf8JsonWriter json, JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.Object)
        {
            // No keys need sorting here: the objects in MasterInfo's only array have one key each.
            value.WriteTo(json);
            return;
        }

        json.WriteStartObject();
        foreach (var property in value.EnumerateObject()
            .OrderBy(property => property.Name, StringComparer.Ordinal))
        {
            json.WritePropertyName(property.Name);
            WriteSorted(json, property.Value);
        }

        json.WriteEndObject();
    }

    // src/zookeeper/group.cpp, cache: the number follows the last underscore, under any label.
    private static int? NumberOf(string name) =>
        int.TryParse(name.Split('_')[^1], CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    private static int Compare(string first, string second)
    {
        var order = Nullable.Compare(NumberOf(first), NumberOf(second));
        return order != 0 ? order : string.CompareOrdinal(first, second);
    }

    /// <summary>The names of this session's nodes that have to be deleted.</summary>
    private List<string> FindObsolete(IReadOnlyList<string> masters)
    {
        var ownNodes = _nodes.Where(node => node.Value is not null);
        if (masters.Count == 0)
        {
            return [.. ownNodes.Select(node => node.Key)];
        }

        var leader = masters[0];
        var isBelowLeader = true;
        HashSet<string?> keptMasters = [];
        List<string> obsolete = [];
        foreach (var (name, master) in ownNodes)
        {
            if (master == leader)
            {
                isBelowLeader = false;
            }

            var isOfFormerMaster = !masters.Contains(master);
            var isDuplicate = keptMasters.Contains(master);
            if (isBelowLeader || isOfFormerMaster || isDuplicate)
            {
                obsolete.Add(name);
            }
            else
            {
                keptMasters.Add(master);
            }
        }

        return obsolete;
    }

    private async Task AddMissingAsync(IEnumerable<string> masters, CancellationToken cancellation)
    {
        foreach (var data in masters.Where(data => !_nodes.ContainsValue(data)))
        {
            var name = await connection.CreateMemberAsync($"{path}/{Prefix}", data, cancellation)
                .ConfigureAwait(false);
            _nodes[name] = data;
        }
    }
}
