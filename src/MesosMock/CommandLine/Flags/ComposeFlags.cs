using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace MesosMock.CommandLine;

/// <summary>Finds the variables and flags of the first master in a Compose file.</summary>
internal static partial class ComposeFlags
{
    private const int DepthMax = 50;

    private static readonly string[] CommandKeys = ["entrypoint", "command"];

    public static bool Is(string text) => ServiceKey().IsMatch(text);

    /// <exception cref="FormatException">The text is not YAML.</exception>
    public static List<SavedWord> Read(string text)
    {
        var services =
            from root in Parse(text).Documents.Select(document => document.RootNode)
                .OfType<YamlMappingNode>()
            from service in Find(root, "services") as YamlMappingNode ?? root
            where service.Value is YamlMappingNode
            let keys = (YamlMappingNode)service.Value
            let words = WordsOf(keys)
            where words.Count > 0
            orderby words.Exists(word => word.IsOfOtherProgram),
                $"{service.Key} {Find(keys, "image") as YamlScalarNode}".Contains("master")
                    descending
            select words;
        return services.FirstOrDefault() ?? [];
    }

    private static YamlStream Parse(string text)
    {
        try
        {
            // The library loads nested nodes by recursion.
            var (parser, depth) = (new Parser(new StringReader(text)), 0);
            while (parser.MoveNext())
            {
                depth += parser.Current?.NestingIncrease ?? 0;
                if (depth > DepthMax)
                {
                    throw new FormatException($"it is nested more than {DepthMax} deep");
                }
            }

            var stream = new YamlStream();
            stream.Load(new StringReader(text));
            return stream;
        }
        catch (YamlException error)
        {
            throw new FormatException($"line {error.Start.Line} is not YAML", error);
        }
    }

    /// <summary>The pairs of a mapping, after those that it merges by <c>&lt;&lt;</c>.</summary>
    private static IEnumerable<KeyValuePair<YamlNode, YamlNode>> PairsOf(YamlMappingNode mapping)
    {
        var merged = mapping.Children.TryGetValue("<<", out var other)
            ? (other as YamlSequenceNode)?.Children.Reverse() ?? [other]
            : [];
        return merged.OfType<YamlMappingNode>().SelectMany(node => node.Children)
            .Concat(mapping.Children).Where(pair => pair.Key is YamlScalarNode);
    }

    private static YamlNode? Find(YamlMappingNode mapping, string key) =>
        PairsOf(mapping).LastOrDefault(pair => $"{pair.Key}" == key).Value;

    private static List<SavedWord> WordsOf(YamlMappingNode service)
    {
        // A name without a value is taken from the user's shell.
        var variables = Find(service, "environment") switch
        {
            YamlMappingNode mapping =>
                from pair in PairsOf(mapping)
                where pair.Value is YamlScalarNode { Value: not (null or "" or "~" or "null") }
                select WordOf($"{pair.Key}=", pair.Value),
            var other => ItemsOf(other).Where(word => word.Text.Contains('=')),
        };
        var flags = CommandKeys.Select(key => Find(service, key)).SelectMany(node =>
            node is YamlScalarNode { Value: { } line }
                ? new ShellFlags(line, (int)node.Start.Line).Read(areArguments: true)
                : ItemsOf(node));
        return [.. variables.Concat(flags).Where(word => OfMesos().IsMatch(word.Text))];
    }

    private static IEnumerable<SavedWord> ItemsOf(YamlNode? list) =>
        (list as YamlSequenceNode)?.Children.OfType<YamlScalarNode>()
            .Select(item => WordOf("", item)) ?? [];

    private static SavedWord WordOf(string name, YamlNode value) =>
        new(name + $"{value}".Replace("$$", "$", StringComparison.Ordinal), (int)value.Start.Line)
        {
            HasVariable = ShellFlags.HasVariable($"{value}"),
        };

    [GeneratedRegex(@"^[ \t]+(environment|command|entrypoint):(\s|$)", RegexOptions.Multiline)]
    private static partial Regex ServiceKey();

    [GeneratedRegex(@"\A(MESOS_|LIBPROCESS_SSL_|SSL_|--)")]
    private static partial Regex OfMesos();
}
