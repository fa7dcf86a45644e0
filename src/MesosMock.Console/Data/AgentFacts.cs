using System.Globalization;
using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>What several panes say about agents. A zone counts as an attribute.</summary>
internal static class AgentFacts
{
    // Many snapshots share the record of an agent, and the board asks for 10,000 in each.
    private static readonly ConditionalWeakTable<AgentInfo, KeyValuePair<string, string>[]> Cache =
        [];

    /// <summary>Whether the console shows an agent; it shows unreachable ones, too.</summary>
    public static bool IsListed(AgentView agent) => agent.Status != AgentStatus.Removed;

    public static KeyValuePair<string, string>[] PairsOf(AgentView agent) =>
        Cache.GetValue(agent.Info, ReadPairs);

    /// <summary>Such as <c>rack:r2 zone:a</c>; empty without attributes.</summary>
    public static string AttributesOf(AgentView agent) =>
        string.Join(' ', PairsOf(agent).Select(pair => $"{pair.Key}:{pair.Value}"));

    private static KeyValuePair<string, string>[] ReadPairs(AgentInfo info)
    {
        var pairs = info.Attributes.Select(item => KeyValuePair.Create(item.Name, TextOf(item)));
        if (info.Domain?.FaultDomain?.Zone.Name is { } zone)
        {
            pairs = pairs.Append(KeyValuePair.Create("zone", zone));
        }

        return [.. pairs];
    }

    private static string TextOf(AgentAttribute attribute) => attribute switch
    {
        { Text: { } text } => text.Value,
        { Scalar: { } scalar } => scalar.Value.ToString(CultureInfo.InvariantCulture),
        { Ranges: { } ranges } => "[" + string.Join(',', ranges.Range.Select(TextOfRange)) + "]",
        _ => "{" + string.Join(',', attribute.Set?.Item ?? []) + "}",
    };

    private static string TextOfRange(ValueRange range) => $"{range.Begin}-{range.End}";
}
