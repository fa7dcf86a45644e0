using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>Facts about agents that several panes show. A zone counts as an attribute.</summary>
internal static class AgentFacts
{
    // Many snapshots share an agent's AgentInfo, and the board looks up 10,000 agents in each
    // snapshot.
    private static readonly ConditionalWeakTable<AgentInfo, KeyValuePair<string, string>[]> Cache =
        [];

    public static KeyValuePair<string, string>[] PairsOf(AgentView agent) =>
        Cache.GetValue(agent.Info, ReadPairs);

    /// <summary>An agent's attributes as text, such as <c>rack:r2 zone:a</c>; empty without
    /// attributes.</summary>
    public static string AttributesOf(AgentView agent) => TextOf(PairsOf(agent));

    public static string TextOf(KeyValuePair<string, string>[] pairs) =>
        string.Join(' ', pairs.Select(pair => $"{pair.Key}:{pair.Value}"));

    private static KeyValuePair<string, string>[] ReadPairs(AgentInfo info)
    {
        var pairs = info.Attributes.Select(
            item => KeyValuePair.Create(item.Name, OfferWords.ValueOf(item)));
        if (info.Domain?.FaultDomain?.Zone.Name is { } zone)
        {
            pairs = pairs.Append(KeyValuePair.Create("zone", zone));
        }

        return [.. pairs];
    }
}
