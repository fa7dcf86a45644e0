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

    // Each node's data, which is null for foreign nodes.
    private readonly SortedDictionary<string, string?> _nodes = new(ByNumber);

    /// <summary>The names of the nodes that other ZooKeeper sessions own.</summary>
    public IEnumerable<string> Foreign =>
        _nodes.Where(node => node.Value is null).Select(node => node.Key);

    /// <summary>The node that clients follow, if another session owns it; else null.</summary>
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

    /// <summary>Reads the masters' ZooKeeper nodes, and creates their parent node if it is
    /// missing.</summary>
    public async Task ReadAsync(CancellationToken cancellation)
    {
        var names = await connection.ListAsync(path, cancellation).ConfigureAwait(false) ?? [];
        if (!names.Contains(Replicas))
        {
            await connection.CreatePathAsync($"{path}/{Replicas}", cancellation)
                .ConfigureAwait(false);
        }

        foreach (var gone in _nodes.Keys.Except(names).ToArray())
        {
            _nodes.Remove(gone);
        }

        foreach (var name in MembersOf(names))
        {
            if (!_nodes.ContainsKey(name))
            {
                _nodes[name] = await connection
                    .ReadOwnAsync($"{path}/{name}", sessionId, cancellation).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Gives each master one node, and the first master the lowest number. Until the last step of
    /// the change the former leader's node is the lowest, so no other master ever seems to lead.
    /// </summary>
    /// <param name="masters">The data of the nodes, the leader's first.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public async Task WriteAsync(IReadOnlyList<string> masters, CancellationToken cancellation)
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
