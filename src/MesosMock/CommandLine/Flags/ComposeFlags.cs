using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace MesosMock.CommandLine;

/// <summary>Finds the variables and flags of the first master in a Compose file.</summary>
internal static partial class ComposeFlags
{
    private const int DepthMax = 50;
    private const int ExpandedLengthMax = 10_000_000;

    private static readonly string[] CommandKeys = ["entrypoint", "command"];

    public static bool IsComposeFile(string text) => ServiceKey().IsMatch(text);

    /// <exception cref="FormatException">The text is not YAML.</exception>
    public static List<SavedWord> Read(string text)
    {
        var roots = Parse(text).Documents
            .Select(document => document.RootNode)
            .OfType<YamlMappingNode>();

        var master = roots.SelectMany(ServicesOf)
            .Where(service => service.Words.Count > 0)
            .MinBy(RankAsMaster);
        return master?.Words ?? [];
    }

    /// <summary>Ranks a Compose service by how likely it is to be the Mesos master; lowest is most
    /// likely.</summary>
    private static int RankAsMaster(Service service) => service switch
    {
        { IsOtherProgram: false, IsCalledMaster: true } => 1,
        { IsOtherProgram: false } => 2,
        { IsCalledMaster: true } => 3,
        _ => 4,
    };

    private static IEnumerable<Service> ServicesOf(YamlMappingNode root)
    {
        // Old Compose files have their services at the top level.
        var services = Find(root, "services") as YamlMappingNode;
        foreach (var (name, value) in services ?? root)
        {
            if (value is YamlMappingNode keys)
            {
                var image = Find(keys, "image") as YamlScalarNode;
                yield return new Service(name, image, WordsOf(keys));
            }
        }
    }

    private static YamlStream Parse(string text)
    {
        try
        {
            CheckSize(text);
            var stream = new YamlStream();
            stream.Load(new StringReader(text));
            return stream;
        }
        catch (YamlException error)
        {
            throw new FormatException($"line {error.Start.Line} is not YAML", error);
        }
        catch (InvalidOperationException error)
        {
            // The YAML library throws InvalidOperationException, without a position, for some
            // malformed texts.
            throw new FormatException("it is not YAML", error);
        }
    }

    /// <summary>Checks the depth and expanded length of YAML before loading it: the library loads
    /// nested nodes by recursion, and an alias is read as often as it is used.</summary>
    private static void CheckSize(string text)
    {
        var parser = new Parser(new StringReader(text));
        var open = new Stack<(AnchorName Anchor, long Start)>();
        var lengths = new Dictionary<AnchorName, long>();
        var length = 0L;
        while (parser.MoveNext())
        {
            if (parser.Current is NodeEvent node)
            {
                open.Push((node.Anchor, length));
                lengths.Remove(node.Anchor);
            }

            // Reject a YAML alias inside or before its anchor's node, since it may expand to any
            // length.
            length += parser.Current switch
            {
                AnchorAlias alias => lengths.TryGetValue(alias.Value, out var known)
                    ? known
                    : throw new FormatException($"line {alias.Start.Line} has an unknown alias"),
                Scalar scalar => scalar.Value.Length + 1,
                _ => 1,
            };
            if (parser.Current is Scalar or MappingEnd or SequenceEnd)
            {
                var (anchor, start) = open.Pop();
                lengths[anchor] = length - start;
            }

            if (open.Count > DepthMax)
            {
                throw new FormatException($"it is nested more than {DepthMax} deep");
            }

            if (length > ExpandedLengthMax)
            {
                throw new FormatException(
                    $"with its aliases, it has more than {ExpandedLengthMax} characters");
            }
        }
    }

    /// <summary>The key-value pairs of a YAML mapping, preceded by those that it merges by
    /// <c>&lt;&lt;</c>.</summary>
    private static IEnumerable<KeyValuePair<YamlNode, YamlNode>> PairsOf(YamlMappingNode mapping)
    {
        var mergedPairs = MergedNodesOf(mapping)
            .OfType<YamlMappingNode>()
            .SelectMany(node => node.Children);
        return mergedPairs.Concat(mapping.Children).Where(pair => pair.Key is YamlScalarNode);
    }

    private static IEnumerable<YamlNode> MergedNodesOf(YamlMappingNode mapping)
    {
        if (!mapping.Children.TryGetValue("<<", out var merged))
        {
            return [];
        }

        // Reverses the merged mappings: in a YAML merge the first one wins, but in this reader the
        // last pair does.
        return merged is YamlSequenceNode list ? list.Children.Reverse() : [merged];
    }

    private static YamlNode? Find(YamlMappingNode mapping, string key) =>
        PairsOf(mapping).LastOrDefault(pair => $"{pair.Key}" == key).Value;

    private static List<SavedWord> WordsOf(YamlMappingNode service)
    {
        var variables = VariablesOf(Find(service, "environment"));
        var flags = CommandKeys.SelectMany(key => ArgumentsOf(Find(service, key)));
        return [.. variables.Concat(flags).Where(word => MesosPrefix().IsMatch(word.Text))];
    }

    // A name without a value is left out, because Compose takes it from the user's shell.
    private static IEnumerable<SavedWord> VariablesOf(YamlNode? environment)
    {
        if (environment is YamlMappingNode mapping)
        {
            return PairsOf(mapping)
                .Where(pair => HasValue(pair.Value))
                .Select(pair => WordOf($"{pair.Key}=", pair.Value));
        }

        return ItemsOf(environment).Where(word => word.Text.Contains('='));
    }

    private static bool HasValue(YamlNode node) =>
        node is YamlScalarNode scalar && scalar.Value is not (null or "" or "~" or "null");

    private static IEnumerable<SavedWord> ArgumentsOf(YamlNode? command)
    {
        if (command is YamlScalarNode { Value: { } line })
        {
            return new ShellFlags(line, (int)command.Start.Line).Read(areArguments: true);
        }

        return ItemsOf(command);
    }

    private static IEnumerable<SavedWord> ItemsOf(YamlNode? node)
    {
        if (node is not YamlSequenceNode list)
        {
            return [];
        }

        return list.Children.OfType<YamlScalarNode>().Select(item => WordOf(prefix: "", item));
    }

    private static SavedWord WordOf(string prefix, YamlNode node)
    {
        var value = node.ToString();
        var unescaped = value.Replace("$$", "$", StringComparison.Ordinal);
        return new(prefix + unescaped, (int)node.Start.Line)
        {
            HasVariable = ShellFlags.HasVariable(value),
        };
    }

    // Matches an indented key of a service, such as "  environment:".
    [GeneratedRegex(@"^[ \t]+(environment|command|entrypoint):(\s|$)", RegexOptions.Multiline)]
    private static partial Regex ServiceKey();

    [GeneratedRegex(@"\A(MESOS_|LIBPROCESS_SSL_|SSL_|--)")]
    private static partial Regex MesosPrefix();

    private sealed record Service(YamlNode Name, YamlScalarNode? Image, List<SavedWord> Words)
    {
        public bool IsOtherProgram => Words.Exists(word => word.IsOfOtherProgram);

        public bool IsCalledMaster => $"{Name} {Image}".Contains("master");
    }
}
