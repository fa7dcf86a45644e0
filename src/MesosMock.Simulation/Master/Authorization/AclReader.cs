using System.Text.Json;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Parses ACLs as a master does (3rdparty/stout/include/stout/protobuf.hpp, parse;
/// src/authorizer/local/authorizer.cpp, LocalAuthorizer::validate). What keeps a master from
/// starting is an error; what it silently ignores is a warning.
/// </summary>
internal sealed class AclReader
{
    private const string Permissive = "permissive";
    private const string Principals = "principals";
    private const string Type = "type";
    private const string Values = "values";
    private const string Ignored = "is unknown, and Mesos ignores it";

    // The endpoints that ACLs can protect by path (src/common/authorization.cpp,
    // AUTHORIZABLE_ENDPOINTS).
    private static readonly string[] Endpoints =
    [
        "/containers", "/containerizer/debug", "/files/debug", "/logging/toggle",
        "/metrics/snapshot", "/monitor/statistics",
    ];

    private static readonly string[] Types = ["SOME", "ANY", "NONE"];

    public AclReader(string text)
    {
        var root = AclNode.Parse(text, Problems);
        if (root is null || !ExpectObject(root, "the text"))
        {
            return;
        }

        var members = ReadMembers(root, "", [Permissive, .. AclKey.All.Select(key => key.Name)]);
        var isPermissive = ReadPermissive(members.GetValueOrDefault(Permissive));
        var rules = new Dictionary<AclAction, List<AclRule>>();
        foreach (var key in AclKey.All.Where(key => members.ContainsKey(key.Name)))
        {
            var read = members[key.Name].Items
                .Select((node, index) => ReadRule(node, $"{key.Name}[{index}]", key))
                .OfType<AclRule>()
                .ToList();
            if (key.Action is { } action && read.Count > 0)
            {
                rules.Add(action, read);
            }
        }

        Authorizer = Problems.Count == 0 ? new Authorizer(isPermissive, rules) : null;
    }

    /// <summary>The authorizer built from the parsed ACLs; null if they have errors.</summary>
    public Authorizer? Authorizer { get; }

    public List<AclRemark> Problems { get; } = [];

    public List<AclRemark> Warnings { get; } = [];

    private bool ExpectObject(AclNode node, string path)
    {
        if (node.Kind != JsonTokenType.StartObject)
        {
            Refuse(node, path, $"is {node.KindName}; allowed: an object");
        }

        return node.Kind == JsonTokenType.StartObject;
    }

    /// <summary>Reads the known, non-null properties of a JSON object in an ACL file. If a name
    /// repeats, the last wins.</summary>
    private Dictionary<string, AclNode> ReadMembers(AclNode node, string prefix, string[] known)
    {
        var members = new Dictionary<string, AclNode>();
        foreach (var member in node.Children)
        {
            var path = prefix + member.Name;
            if (!known.Contains(member.Name))
            {
                Warn(member, path, Ignored + NearestName.Suggest(member.Name, known));
                continue;
            }

            if (members.Remove(member.Name, out var earlier))
            {
                Warn(earlier, path, $"comes again in line {member.Line}, and only that one counts");
            }

            if (member.Kind != JsonTokenType.Null)
            {
                members.Add(member.Name, member);
            }
        }

        return members;
    }

    private bool ReadPermissive(AclNode? node)
    {
        switch (node)
        {
            case null or { Kind: JsonTokenType.True } or { Text: "true" }:
                return true;
            case { Kind: JsonTokenType.False } or { Text: "false" }:
                return false;
            default:
                Refuse(node, Permissive, $"is {node.KindName}; allowed: true or false");
                return true;
        }
    }

    private AclRule? ReadRule(AclNode node, string path, AclKey key)
    {
        if (!ExpectObject(node, path))
        {
            return null;
        }

        var members = ReadMembers(node, $"{path}.", [Principals, key.Objects]);
        var principals = ReadEntity(node, members, path, Principals);
        var objects = ReadEntity(node, members, path, key.Objects);
        if (objects is { Type: AclEntityType.Some })
        {
            CheckValues(members[key.Objects], $"{path}.{key.Objects}", objects.Values, key);
        }

        if (principals is null || objects is null)
        {
            return null;
        }

        return new AclRule(principals, objects, node.Line);
    }

    private AclEntity? ReadEntity(
        AclNode rule, Dictionary<string, AclNode> entities, string rulePath, string name)
    {
        var path = $"{rulePath}.{name}";
        if (!entities.TryGetValue(name, out var node))
        {
            var givenKeys = rule.Children.Select(child => child.Name);
            var unknownKeys = givenKeys.Except(entities.Keys).Except([name]);
            var misspelt = NearestName.Find(name, unknownKeys);
            var hint = misspelt is not null
                ? $"; did you mean it by \"{misspelt}\"?"
                : """; allowed: {"values": [...]}, {"type": "ANY"} or {"type": "NONE"}""";
            Refuse(rule, path, "is missing" + hint);
            return null;
        }

        if (!ExpectObject(node, path))
        {
            return null;
        }

        var members = ReadMembers(node, $"{path}.", [Type, Values]);
        var type = ReadType(members.GetValueOrDefault(Type), $"{path}.{Type}");
        var values = ReadValues(members.GetValueOrDefault(Values), $"{path}.{Values}");
        if (type != AclEntityType.Some && values.Length > 0)
        {
            Warn(node, path, "has the type ANY or NONE, so Mesos ignores its values");
        }

        // The role "parent/%" matches all roles that begin with "parent/".
        var prefixes = values
            .Where(value => name == AclKey.Roles && value.EndsWith("/%", StringComparison.Ordinal))
            .Select(value => value[..^1]);
        return new AclEntity(type, values, [.. prefixes]);
    }

    private AclEntityType ReadType(AclNode? node, string path)
    {
        const string Allowed = "allowed: \"ANY\", \"NONE\" or \"SOME\"";
        switch (node)
        {
            case null or { Text: "SOME" }:
                return AclEntityType.Some;
            case { Text: "ANY" }:
                return AclEntityType.Any;
            case { Text: "NONE" }:
                return AclEntityType.None;
            case { Kind: not JsonTokenType.String }:
                Refuse(node, path, $"is {node.KindName}; {Allowed}");
                break;
            default:
                Warn(node, path, $"{node.KindName} {Ignored}, so only listed values match; "
                    + Allowed + NearestName.Suggest(node.Text, Types));
                break;
        }

        return AclEntityType.Some;
    }

    private string[] ReadValues(AclNode? node, string path)
    {
        var items = node?.Items.ToArray() ?? [];
        foreach (var item in items.Where(item => item.Kind != JsonTokenType.String))
        {
            Refuse(item, path, $"has {item.KindName}; allowed: strings");
        }

        return [.. items.Where(item => item.Kind == JsonTokenType.String)
            .Select(item => item.Text)];
    }

    private void CheckValues(AclNode node, string path, string[] values, AclKey key)
    {
        if (!key.TakesValues)
        {
            Refuse(node, path, "type must be either NONE or ANY");
        }
        else if (key.Action == AclAction.MarkAgentsGone)
        {
            Warn(node, path, "never matches, because Mesos takes only the type ANY or NONE here");
        }
        else if (key.Action == AclAction.GetEndpoints)
        {
            foreach (var value in values.Except(Endpoints))
            {
                Refuse(node, path, $"\"{value}\" is not an authorizable path; allowed: "
                    + string.Join(", ", Endpoints) + NearestName.Suggest(value, Endpoints));
            }
        }
    }

    private void Refuse(AclNode node, string path, string cause) =>
        Problems.Add(new AclRemark(node.Line, $"{path}: {cause}"));

    private void Warn(AclNode node, string path, string cause) =>
        Warnings.Add(new AclRemark(node.Line, $"{path}: {cause}"));
}
