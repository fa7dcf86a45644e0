using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Allocator;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>Handles the scheduler calls about offers, other than ACCEPT
/// (src/master/master.cpp).</summary>
internal static class OfferCalls
{
    /// <summary>
    /// DECLINE. Mesos does not check whose offers they are, and neither do we; they count for the
    /// framework that declines them.
    /// </summary>
    public static void Decline(DeclineCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesDeclineOffers);
        var refusal = RefusalPeriod.Of(call.Filters);
        foreach (var id in call.OfferIds)
        {
            if (!simulator.Offers.TryFind(id, out var offer))
            {
                simulator.Warn($"Ignoring decline of offer {id.Value} since it is no longer valid");
                continue;
            }

            simulator.Offers.Remove(offer, OfferOutcome.Declined, refusal);
            framework.Metrics.OffersDeclined++;
            simulator.Observers.OnOfferUnused(offer);
            simulator.Allocator.Recover(offer, offer.Resources, refusal);
        }

        simulator.Allocator.EndFilterBatch();
    }

    /// <summary>Handles a REVIVE: clears offer filters and suppression, and makes offers at
    /// once.</summary>
    public static void Revive(Repeated<string> roles, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesReviveOffers);
        if (ReadRoles("REVIVE", roles, framework, simulator) is not { } revived)
        {
            return;
        }

        foreach (var subscription in revived)
        {
            subscription.IsSuppressed = false;
            simulator.Allocator.ClearFilters(subscription);
        }

        simulator.Maintenance.InverseOffers.ClearFilters(framework);
        simulator.Allocator.RunFor(framework);
    }

    /// <summary>Handles a SUPPRESS: stops new offers, but keeps outstanding offers and offer
    /// filters.</summary>
    public static void Suppress(Repeated<string> roles, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesSuppressOffers);
        foreach (var subscription in ReadRoles("SUPPRESS", roles, framework, simulator) ?? [])
        {
            subscription.IsSuppressed = true;
        }
    }

    /// <summary>
    /// ACCEPT_INVERSE_OFFERS and DECLINE_INVERSE_OFFERS: invalid ids are only logged. Either answer
    /// is recorded, and the inverse offer is repeated after the filter expires.
    /// </summary>
    public static void AnswerInverse(
        InverseOfferStatusStatus answer,
        Repeated<OfferId> ids,
        Filters? filters,
        Framework framework,
        Simulator simulator)
    {
        foreach (var id in ids)
        {
            if (simulator.Offers.TryFindInverse(id, out var offer))
            {
                simulator.Maintenance.InverseOffers.Answer(
                    offer, answer, RefusalPeriod.Of(filters));
            }
            else
            {
                var verb = answer == InverseOfferStatusStatus.Accept ? "accept" : "decline";
                simulator.Warn($"Ignoring {verb} of inverse offer {id.Value} by framework "
                    + $"{framework.Id.Value} since it is no longer valid");
            }
        }
    }

    /// <summary>In REVIVE and SUPPRESS an empty list of roles means all roles, and one invalid role
    /// makes the whole call invalid.</summary>
    /// <returns>The framework's roles in the call; null if the call is to be dropped.</returns>
    private static List<RoleSubscription>? ReadRoles(
        string callName, Repeated<string> roles, Framework framework, Simulator simulator)
    {
        if (roles.IsEmpty)
        {
            return framework.Roles;
        }

        var found = new List<RoleSubscription>();
        foreach (var role in roles)
        {
            if (RoleValidation.Validate(role) is { } invalid)
            {
                Warn($"contains invalid role '{role}': {invalid}");
                return null;
            }

            if (framework.FindRole(role) is not { } subscription)
            {
                Warn($"role '{role}' is not one of its subscribed roles");
                return null;
            }

            found.Add(subscription);
        }

        return found;

        void Warn(string problem) => simulator.Warn(
            $"Ignoring {callName} call of framework {framework.Id.Value}: {problem}");
    }
}
