using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

/// <summary>
/// The offers that a framework holds, and the outcomes of its recent offers. They are structs,
/// found by the number in their id, because an object and a string key made each offer 50 % more
/// expensive.
/// </summary>
internal sealed class SeenOffers(WatchedFramework framework)
{
    // Each master numbers its offers from 0. An offer of the previous master may still be used by
    // mistake.
    private MasterOffers _currentMaster = new(framework.Cluster.Offers.Ids);
    private MasterOffers? _formerMaster;

    // Counts the framework's ended subscriptions. An outstanding offer is void if this count has
    // grown since it was sent.
    private long _endedSubscriptions;

    public SeenOffer? Find(OfferId id)
    {
        ref var offer = ref Locate(id);
        return Unsafe.IsNullRef(ref offer) ? null : WithCurrentState(offer);
    }

    /// <summary>Finds what the linter knows about one of the master's offers.</summary>
    public SeenOffer? Find(Offer known)
    {
        ref var offer = ref _currentMaster.Locate(known.Number);
        return Unsafe.IsNullRef(ref offer) ? null : WithCurrentState(offer);
    }

    /// <summary>Whether an offer with this id would be found here if it had been sent.</summary>
    public bool WouldRemember(OfferId id) => _currentMaster.WouldRemember(id);

    public void OnEvent(in SeenEvent seen)
    {
        if (seen.Event.Offers is { Offers: var offers })
        {
            MakeRoom();
            foreach (var offer in offers)
            {
                var sent = new SeenOffer(
                    offer.AgentId, framework.Now, seen.Entry, _endedSubscriptions)
                {
                    IsDisturbed = !seen.IsGenuine,
                    Role = offer.AllocationInfo?.Role,
                };
                _currentMaster.Add(offer.Id, sent);
            }
        }
        else if (seen.Event.Rescind is { OfferId: var id })
        {
            var state = seen.IsGenuine ? SeenOfferState.Rescinded : SeenOfferState.Unknown;
            Close(id, state, seen.Entry);
        }
    }

    public void OnCall(in SeenCall seen)
    {
        var state = StateAfter(seen);
        foreach (var id in seen.OfferIds)
        {
            Close(id, state, seen.Entry, seen.IsIntercepted);
        }
    }

    /// <summary>Voids all of the framework's offers, because its subscription has ended.</summary>
    public void InvalidateAll() => _endedSubscriptions++;

    private static SeenOfferState StateAfter(in SeenCall seen)
    {
        if (!seen.IsAccepted)
        {
            return seen.Reply.IsSuccess ? SeenOfferState.Unknown : SeenOfferState.Refused;
        }

        return seen.Accept is null ? SeenOfferState.Declined : SeenOfferState.Accepted;
    }

    private SeenOffer WithCurrentState(in SeenOffer offer)
    {
        var hasSubscriptionEnded = offer.Subscription != _endedSubscriptions;
        if (offer.State == SeenOfferState.Open && hasSubscriptionEnded)
        {
            return offer with { State = SeenOfferState.Void };
        }

        return offer;
    }

    private void MakeRoom()
    {
        var hasNewMaster = _currentMaster.Ids != framework.Cluster.Offers.Ids;
        if (hasNewMaster)
        {
            _formerMaster = _currentMaster;
            _currentMaster = new MasterOffers(framework.Cluster.Offers.Ids);
        }

        _currentMaster.ForgetOldest(framework.Record.Offers);
    }

    private ref SeenOffer Locate(OfferId id)
    {
        if (_currentMaster.Ids.TryReadOfferNumber(id, out var number))
        {
            return ref _currentMaster.Locate(number);
        }

        if (_formerMaster is not null && _formerMaster.Ids.TryReadOfferNumber(id, out number))
        {
            return ref _formerMaster.Locate(number);
        }

        return ref Unsafe.NullRef<SeenOffer>();
    }

    private void Close(OfferId id, SeenOfferState state, long entry, bool isIntercepted = false)
    {
        ref var offer = ref Locate(id);
        if (Unsafe.IsNullRef(ref offer))
        {
            return;
        }

        if (WithCurrentState(offer).State == SeenOfferState.Open)
        {
            offer = offer with { State = state, StateAt = framework.Now, StateEntry = entry };
        }
        else if (isIntercepted || offer.State == SeenOfferState.Refused)
        {
            // The framework may repeat a call that a fault intercepted, whatever it has learnt
            // since.
            offer = offer with { State = SeenOfferState.Unknown };
        }
    }

    /// <summary>The recent offers of one master that the linter remembers, in an old and a new
    /// generation.</summary>
    private sealed class MasterOffers(IdGenerator ids)
    {
        // At least this many offers are kept besides those that the framework holds.
        private const int Kept = 1000;

        private Dictionary<long, SeenOffer> _newGeneration = [];
        private Dictionary<long, SeenOffer> _oldGeneration = [];

        // The master's count of offers when each generation began.
        private long _newGenerationStart;
        private long _oldGenerationStart;

        public IdGenerator Ids => ids;

        public bool WouldRemember(OfferId id) =>
            ids.TryReadOfferNumber(id, out var number) && number >= _oldGenerationStart;

        /// <summary>Remembers an offer for the linter, unless a fault invented its id.</summary>
        public void Add(OfferId id, in SeenOffer offer)
        {
            if (ids.TryReadOfferNumber(id, out var number))
            {
                _newGeneration[number] = offer;
            }
        }

        /// <returns>A null reference for an offer that is not here.</returns>
        public ref SeenOffer Locate(long number)
        {
            ref var offer = ref CollectionsMarshal.GetValueRefOrNullRef(_newGeneration, number);
            if (!Unsafe.IsNullRef(ref offer))
            {
                return ref offer;
            }

            return ref CollectionsMarshal.GetValueRefOrNullRef(_oldGeneration, number);
        }

        public void ForgetOldest(PagedList<Offer, OfferView> held)
        {
            if (_newGeneration.Count < Kept + held.Count)
            {
                return;
            }

            // Forget the older batch of offers, except those that the framework still holds.
            foreach (var offer in held)
            {
                if (_oldGeneration.TryGetValue(offer.Number, out var seen))
                {
                    _newGeneration.TryAdd(offer.Number, seen);
                }
            }

            (_newGeneration, _oldGeneration) = (_oldGeneration, _newGeneration);
            _newGeneration.Clear();
            _oldGenerationStart = _newGenerationStart;
            _newGenerationStart = ids.OfferCount;
        }
    }
}

/// <summary>The linter's view of an offer as its framework knows it. Times are real, not
/// simulated.</summary>
/// <param name="Agent">The offer's agent.</param>
/// <param name="At">When the offer was sent.</param>
/// <param name="Entry">The journal number of the offer's event.</param>
/// <param name="Subscription">How many subscriptions had ended when the offer was sent.</param>
internal readonly record struct SeenOffer(AgentId Agent, TimeSpan At, long Entry, long Subscription)
{
    /// <summary>Whether a fault has changed or invented the offer.</summary>
    public bool IsDisturbed { get; init; }

    /// <summary>The role that the offer is allocated to; null if it names none.</summary>
    public string? Role { get; init; }

    public SeenOfferState State { get; init; }

    public TimeSpan StateAt { get; init; }

    public long StateEntry { get; init; }
}

internal enum SeenOfferState
{
    Open,
    Accepted,
    Declined,
    Rescinded,

    /// <summary>The only ACCEPT or DECLINE of the offer has failed, as the framework saw.</summary>
    Refused,

    /// <summary>The offer is void, since the framework's subscription has ended.</summary>
    Void,

    /// <summary>The framework cannot know what became of the offer.</summary>
    Unknown,
}
