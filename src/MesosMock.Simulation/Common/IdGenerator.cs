using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Common;

/// <summary>
/// Generates ids as a Mesos master does: its own id, a letter and an increasing counter
/// (src/master/master.cpp, Master::newFrameworkId, newOfferId, newSlaveId).
/// </summary>
internal sealed class IdGenerator
{
    private readonly AgentCounter _agents;
    private readonly string _offerPrefix;
    private long _nextOffer;

    public IdGenerator(string masterId)
        : this(masterId, new AgentCounter(masterId + "-S"))
    {
    }

    private IdGenerator(string masterId, AgentCounter agents)
    {
        MasterId = masterId;
        _agents = agents;
        _offerPrefix = masterId + "-O";
    }

    public string MasterId { get; }

    /// <summary>How many offers and inverse offers were made.</summary>
    public long OfferCount => _nextOffer;

    /// <summary>The number in the next framework id.</summary>
    public long NextFramework { get; set; }

    /// <summary>Whether a framework id has the form that a master gives it, and so is not one that
    /// the framework has chosen.</summary>
    public static bool IsFromMaster(FrameworkId id)
    {
        var dash = id.Value.LastIndexOf('-');
        return dash > 0
            && Guid.TryParseExact(id.Value.AsSpan(0, dash), "D", out _)
            && long.TryParse(id.Value.AsSpan(dash + 1), CultureInfo.InvariantCulture, out _);
    }

    /// <summary>
    /// The generator of the next master. Differs from Mesos in agent ids: they keep the first
    /// master's id and count on, so that the number in an id is always the agent's index.
    /// </summary>
    public IdGenerator OfNext(string masterId) => new(masterId, _agents);

    public FrameworkId NewFrameworkId()
    {
        var number = NextFramework++;
        return new FrameworkId($"{MasterId}-{number:0000}");
    }

    public AgentId NewAgentId()
    {
        var number = _agents.Next++;
        return new AgentId($"{_agents.Prefix}{number}");
    }

    public long NewOfferNumber() => _nextOffer++;

    /// <summary>The id of an offer or an inverse offer; both share one counter.</summary>
    public OfferId OfferIdOf(long number) => new($"{_offerPrefix}{number}");

    public bool TryReadOfferNumber(OfferId id, out long number) =>
        TryReadNumber(id.Value, _offerPrefix, out number);

    public bool TryReadAgentNumber(AgentId id, out long number) =>
        TryReadNumber(id.Value, _agents.Prefix, out number);

    // Accept an id's number only as the mock writes it, without leading zeros: "O07" is not "O7".
    private static bool TryReadNumber(
        [NotNullWhen(true)] string? text, string prefix, out long number)
    {
        number = -1;
        if (text is null || !text.StartsWith(prefix, StringComparison.Ordinal))
        {
            return false;
        }

        var digits = text.AsSpan(prefix.Length);
        var hasLeadingZero = digits.Length > 1 && digits[0] == '0';
        if (hasLeadingZero)
        {
            return false;
        }

        return long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out number);
    }

    private sealed class AgentCounter(string prefix)
    {
        public string Prefix => prefix;

        public long Next { get; set; }
    }
}
