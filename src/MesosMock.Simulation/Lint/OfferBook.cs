using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

/// <summary>The offers that a framework holds, and what became of its last ones.</summary>
internal sealed class OfferBook
{
    private readonly Dictionary<string, SeenOffer> _open = [];
    private readonly RecentMap<SeenOffer> _closed = new();

    public IEnumerable<SeenOffer> Open => _open.Values;

    public SeenOffer? Find(OfferId id) =>
        _open.GetValueOrDefault(id.Value) ?? _closed.Find(id.Value);

    public void OnEvent(in SeenEvent seen, TimeSpan now)
    {
        foreach (var offer in seen.Event.Offers?.Offers ?? [])
        {
            _open[offer.Id.Value] = new(offer.Id, offer.AgentId, now, seen.Entry)
            {
                IsDisturbed = !seen.IsGenuine,
            };
        }

        if (seen.Event.Rescind is { } rescind)
        {
            var fate = seen.IsGenuine ? OfferFate.Rescinded : OfferFate.Unknown;
            Close(rescind.OfferId.Value, fate, now, seen.Entry);
        }
    }

    public void OnCall(in SeenCall seen, TimeSpan now)
    {
        var fate = !seen.IsTaken ? OfferFate.Unknown
            : seen.Use is null ? OfferFate.Declined
            : OfferFate.Accepted;
        foreach (var id in OffersOf(seen.Call))
        {
            Close(id.Value, fate, now, seen.Entry);

            // The framework may repeat this call, whatever it has learnt of the offer since.
            if (seen.IsIntercepted)
            {
                _closed.Find(id.Value)?.Fate = OfferFate.Unknown;
            }
        }
    }

    /// <summary>The end of a subscription is the end of its offers.</summary>
    public void VoidAll(TimeSpan now, long entry)
    {
        foreach (var id in _open.Keys)
        {
            Close(id, OfferFate.Void, now, entry);
        }
    }

    /// <summary>Forgets offers that the master took back without a word.</summary>
    public void ForgetGone(OfferTable offers)
    {
        // Only when they are many: the framework may yet use one, and a rule wants to know it.
        if (_open.Count <= RecentMap<SeenOffer>.Kept + offers.Count)
        {
            return;
        }

        foreach (var (id, offer) in _open)
        {
            if (!offers.TryFind(offer.Id, out _))
            {
                _open.Remove(id);
            }
        }
    }

    private static Repeated<OfferId> OffersOf(Call call) => call.Type switch
    {
        CallType.Accept => call.Accept?.OfferIds ?? [],
        CallType.Decline => call.Decline?.OfferIds ?? [],
        _ => [],
    };

    private void Close(string id, OfferFate fate, TimeSpan now, long entry)
    {
        if (_open.Remove(id, out var offer))
        {
            (offer.Fate, offer.FateAt, offer.FateEntry) = (fate, now, entry);
            _closed.Set(id, offer);
        }
    }
}

/// <summary>One offer as its framework knows it. All times are real.</summary>
internal sealed class SeenOffer(OfferId id, AgentId agent, TimeSpan at, long entry)
{
    public OfferId Id => id;

    public AgentId Agent => agent;

    public TimeSpan At => at;

    public long Entry => entry;

    /// <summary>Whether a fault has changed it or made it up.</summary>
    public bool IsDisturbed { get; init; }

    public OfferFate Fate { get; set; }

    public TimeSpan FateAt { get; set; }

    public long FateEntry { get; set; }

    /// <summary>How bad it was last found to be that the offer is held; null before.</summary>
    public Severity? HeldAs { get; set; }
}

internal enum OfferFate
{
    Open,
    Accepted,
    Declined,
    Rescinded,

    /// <summary>Its subscription has ended.</summary>
    Void,

    /// <summary>The framework cannot know what became of it.</summary>
    Unknown,
}
