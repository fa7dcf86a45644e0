namespace MesosMock.Simulation.Views;

/// <summary>Why an agent is not offered, in words.</summary>
/// <param name="Brief">Two or three words, for a card.</param>
/// <param name="Text">A sentence.</param>
/// <param name="Advice">The call or setting that would remove the cause; may be empty.</param>
internal sealed record NoOfferWords(string Brief, string Text, string Advice = "")
{
    /// <summary>The action line that would remove the cause of a missing offer; null for
    /// none.</summary>
    public string? EndLine { get; init; }

    /// <summary>Why an agent is not offered, as text for its wide card in the console.</summary>
    public string Summary { get; init; } = $"no offer: {Brief}";

    public OfferNote Note => new(Text, EndLine is null ? Advice : $"\"{EndLine}\" ends that");
}

/// <summary>Puts the allocator's decision for one role and one agent into words.</summary>
internal sealed class NoOfferText(
    RoleSubscription role,
    Agent agent,
    Simulator simulator,
    Func<Framework, IEnumerable<FrameworkRefusal>> findRefusals)
{
    private const int ListedMax = 3;

    private readonly string _name = OfferWords.NameOf(role);
    private readonly string _id = SelectorMatcher.ShortIdOf(agent);

    private OfferPolicy Policy => simulator.Allocator.Policy;

    public NoOfferWords Of(OfferDecision decision) => decision.Cause switch
    {
        NoOfferCause.AgentAway => OfAgentAway(),
        NoOfferCause.Draining => OfAgent(
            agent.Drain is { IsComplete: true } ? "drained" : "draining", "agents reactivate"),
        NoOfferCause.Deactivated => OfAgent("deactivated", "agents reactivate"),
        NoOfferCause.Withheld when !agent.IsWithheld => new(
            "withheld",
            $"{_id} is withheld, so that tasks share an agent",
            "the scenario offers it again at its step with placement"),
        NoOfferCause.Withheld => OfAgent("withheld", "offers release"),
        NoOfferCause.AwaitingAgents => new(
            "awaits agents",
            $"there is a quota, so the new master offers {_id} only once most agents are back",
            $"it waits {Until(Policy.ResumesAt)} more at most"),
        NoOfferCause.NotWhitelisted => new(
            "not in whitelist",
            $"{_id} is not in the master's whitelist",
            $"add {OfferWords.Clip(agent.Hostname)} to [master] whitelist"),
        NoOfferCause.LacksGpuResources => OfCapability("has GPUs", "GPU_RESOURCES"),
        NoOfferCause.LacksRegionAware =>
            OfCapability("is in another region than the master", "REGION_AWARE"),
        NoOfferCause.Constraint => OfConstraint(),
        NoOfferCause.Fault => OfFault(),
        NoOfferCause.OffersStopped => OfStoppedOffers(),
        NoOfferCause.Disconnected => new(
            "no framework",
            $"{OfferWords.NameOf(role.Framework)} is disconnected",
            "SUBSCRIBE ends that")
        {
            Summary = "framework disconnected",
        },
        NoOfferCause.Suppressed => OfSuppressed(role),
        NoOfferCause.TooLittleFree => OfTooLittle(),
        NoOfferCause.QuotaLimit => OfQuotaLimit(),
        NoOfferCause.QuotaGuarantee => OfQuotaGuarantee(),
        NoOfferCause.Filtered => OfFilter(decision.Resources),
        NoOfferCause.Unanswered => OfUnanswered(),
        _ => OfNextRun(decision.Resources),
    };

    public static NoOfferWords OfSuppressed(RoleSubscription role) =>
        new("suppressed", $"{OfferWords.NameOf(role)} has suppressed offers", "REVIVE ends that");

    /// <summary>Explains that the agent's resources are currently offered to another framework or
    /// role.</summary>
    public static NoOfferWords OfHeld(Offer offer, Instant now)
    {
        var holder = OfferWords.NameOf(offer.Subscription);
        var id = SelectorMatcher.ShortIdOf(offer.Agent);
        var age = SpanText.Rough(now - offer.MadeAt);
        return new($"held by {holder}", $"{holder} has held an offer of {id} for {age}")
        {
            EndLine = $"offers rescind offer(agent={id})",
        };
    }

    private NoOfferWords OfAgentAway()
    {
        var words = OfAgent(AgentConditions.WordOf(agent.View.Condition), "agents heal");
        if (!agent.KeepsItsId)
        {
            return words with { EndLine = null, Advice = "\"agents add\" adds another agent" };
        }

        return agent.Outage is null
            ? words with { EndLine = null, Advice = "it is offered once it has reregistered" }
            : words;
    }

    private NoOfferWords OfAgent(string state, string action) =>
        new(state, $"{_id} is {state}") { EndLine = $"{action} agent({_id})" };

    private NoOfferWords OfCapability(string fact, string capability) => new(
        $"lacks {capability}",
        $"{_id} {fact}, and {OfferWords.NameOf(role.Framework)} lacks {capability}",
        "add that capability to its FrameworkInfo");

    private NoOfferWords OfConstraint()
    {
        var unmet = role.Framework.Constraints.FindUnmet(role.Role, agent.Info)
            .Take(ListedMax)
            .Select(constraint => OfferWords.Clip($"{constraint}"));
        return new(
            "constraint",
            $"{_id} fails the offer constraints of {_name}: {string.Join(" or ", unmet)}",
            "UPDATE_FRAMEWORK with other constraints ends that");
    }

    private NoOfferWords OfFault()
    {
        // Not null: the allocator has just found the fault rule that withholds the offer.
        var rule = FaultInjector.FindWithholding(simulator.Faults.Offers, role, agent)!;
        var fault = rule.Definition.Id;
        return new(fault, $"fault {rule.Number} {fault} withholds {_id} from {_name}")
        {
            EndLine = $"fault heal {rule.Number}",
        };
    }

    private NoOfferWords OfStoppedOffers()
    {
        var text = $"an action has stopped all offers to {OfferWords.NameOf(role.Framework)}";
        return new("offers stopped", text) { EndLine = "frameworks heal all" };
    }

    /// <summary>Names the resources that would make an offer large enough, if there are any.
    /// </summary>
    private NoOfferWords OfTooLittle()
    {
        var usable = Usable(simulator.Allocator.FreeOf(agent));
        var sum = usable;
        foreach (var (resources, words) in FindUnavailable())
        {
            sum = sum.Add(resources);
            if (Policy.IsAllocatable(role, sum))
            {
                return words;
            }
        }

        var minimums = Policy.MinimumsOf(role).Take(ListedMax)
            .Select(minimum => OfferWords.Compact($"{minimum}"));
        var setting = role.MinAllocatable is null
            ? "[master] min_allocatable_resources"
            : "the offer_filters in its FrameworkInfo";
        var text = $"{_id} has {OfferWords.Of(usable)} free for {_name}";
        return usable.IsEmpty
            ? new("nothing free", text, "give the agent resources")
            : new(
                "too little free",
                $"{text}, but an offer needs {string.Join(" or ", minimums)}",
                $"lower {setting}");
    }

    /// <summary>The agent's resources that the role cannot get now, each with the reason.</summary>
    private IEnumerable<(ResourceSet Resources, NoOfferWords Words)> FindUnavailable()
    {
        if (simulator.ResourcePressure.Shortage is { } shortage
            && Usable(shortage.TakenOf(agent.Unallocated, agent.Total)) is { IsEmpty: false } taken)
        {
            yield return (taken, OfShortage(shortage));
        }

        if (agent.Loss is { } loss)
        {
            yield return (loss.Resources.Set, OfLoss(loss));
        }

        var allocator = simulator.Allocator;
        foreach (var offer in agent.Offers.Where(offer => offer.Subscription != role))
        {
            if (Usable(allocator.HeldBack(offer.Resources)) is { IsEmpty: false } held)
            {
                yield return (held, OfHeld(offer, simulator.Now));
            }
        }

        var free = allocator.FreeOf(agent);
        var allocatable = free.AllocatableTo(role.Role);
        if (free.Subtract(allocatable) is { IsEmpty: false } reserved)
        {
            yield return (reserved, OfReserved(reserved));
        }

        if (allocatable.Subtract(Usable(allocatable)) is { IsEmpty: false } stripped)
        {
            yield return (stripped, OfStripped(stripped));
        }

        if (Usable(allocator.Owned(agent.View.Used.Set)) is { IsEmpty: false } used)
        {
            yield return (used, OfUsed(used));
        }
    }

    private ResourceSet Usable(ResourceSet resources) =>
        Eligibility.Strip(role, resources.AllocatableTo(role.Role));

    private NoOfferWords OfShortage(Shortage shortage) => new(
        "shortage",
        $"a resource shortage takes {shortage.Percent} of {_id} for {Until(shortage.Until)}")
    {
        EndLine = ShortageAction.EndLine,
    };

    private NoOfferWords OfLoss(ResourceLoss loss) => new(
        "resources lost",
        $"{_id} has lost {OfferWords.Of(loss.Resources.Set)} for {Until(loss.Until)}",
        "\"ratio set resources_lost=0\" prevents further losses");

    private NoOfferWords OfReserved(ResourceSet reserved)
    {
        // Not null: unreserved resources are allocatable to every role.
        var owner = reserved.Items[0].Key.ReservationRole!;
        var owned = OfferWords.Of(reserved.AllocatableTo(owner).WithoutVolumes().ToUnreserved());
        var name = OfferWords.Clip(owner);
        return new(
            $"reserved for {name}",
            $"{_id} has {owned} reserved for role {name}, not {OfferWords.Clip(role.Role)}",
            "subscribe with that role, or remove the reservation");
    }

    private NoOfferWords OfStripped(ResourceSet stripped)
    {
        var framework = role.Framework;
        if (!stripped.Revocable.IsEmpty && !framework.Has(Capabilities.RevocableResources))
        {
            return OfCapability("has revocable resources", "REVOCABLE_RESOURCES");
        }

        return !stripped.Shared.IsEmpty && !framework.Has(Capabilities.SharedResources)
            ? OfCapability("has shared volumes", "SHARED_RESOURCES")
            : OfCapability("has refined reservations", "RESERVATION_REFINEMENT");
    }

    private NoOfferWords OfUsed(ResourceSet used)
    {
        var users = agent.Frameworks.Distinct().ToArray();
        var names = OfferWords.List(users.Take(ListedMax).Select(OfferWords.NameOf), users.Length);
        return new(
            "full",
            $"tasks of {names} use {OfferWords.Of(used)} of {_id}",
            "end a task, or run \"agents add\"");
    }

    private NoOfferWords OfQuotaLimit()
    {
        var limits = simulator.Roles.QuotaOf(role.Role).Limits;
        var quota = DescribeQuota(role.Role, "limit", $"{limits}");
        return new(
            "quota limit",
            $"{quota}, which leaves {_name} too little of {_id}",
            "UPDATE_QUOTA with a higher limit ends that");
    }

    private NoOfferWords OfQuotaGuarantee()
    {
        var guaranteed = simulator.Roles.Quotas.Where(quota => !quota.Value.Guarantees.IsEmpty);
        var roles = guaranteed.Take(ListedMax).Select(quota =>
            $"{OfferWords.Clip(quota.Key)} ({OfferWords.Compact($"{quota.Value.Guarantees}")})");
        return new(
            "kept for quota",
            $"{_id} is kept from {_name} for the quota guarantee of role "
                + OfferWords.List(roles, guaranteed.Count()),
            "UPDATE_QUOTA with a lower guarantee ends that");
    }

    private NoOfferWords OfFilter(ResourceSet resources)
    {
        // Not null: the allocator has just found a decline filter for these resources.
        var filter = role.Slots.Filter(agent)!.FindLastExpiry(resources)!;
        var (verb, answer) = filter.Origin switch
        {
            OfferOutcome.Declined => ("declined", $"{_name} declined {_id}"),
            OfferOutcome.Accepted => ("accepted", $"{_name} left the rest of {_id} unused"),
            _ => ("rescinded", $"an operator's call took {_id} from {_name}"),
        };
        var times = $"{Since(filter.SetAt)} ago, filtered for {Until(filter.Due)}";
        var text = $"{answer} {times}; {DescribeContents(resources)}";
        var advice = filter.Origin == OfferOutcome.Declined
            ? "REVIVE brings that offer again"
            : "REVIVE ends the filter";
        var brief = filter.Origin == OfferOutcome.Declined ? verb : "filtered";
        return new(brief, text, advice)
        {
            Summary = $"offer {verb}; filter ends in {Until(filter.Due)}",
        };
    }

    private NoOfferWords OfUnanswered()
    {
        var offer = agent.Offers.First(offer => offer.Subscription == role);
        var refusals = findRefusals(role.Framework);
        if (refusals.Any(one => one.MayAnswerOffers && one.At >= offer.MadeAt))
        {
            return new(
                "unanswered",
                $"{_name} still holds its offer of {_id} after a refusal",
                "a corrected ACCEPT or DECLINE ends that");
        }

        return new(
            "unanswered",
            $"{_name} has not answered its offer of {_id} for {Since(offer.MadeAt)}",
            "ACCEPT or DECLINE ends that");
    }

    private NoOfferWords OfNextRun(ResourceSet resources)
    {
        var time = Until(simulator.Allocator.NextRun);
        var isContested = simulator.Options.Capacity == CapacityMode.Finite
            && simulator.FrameworkTable.Known.Count > 1;
        var text = $"the next allocation, in {time}, may offer {_id} to {_name}";
        var advice = isContested ? "a framework with a smaller share comes first" : "";
        return new("offer soon", $"{text}; {DescribeContents(resources)}", advice)
        {
            Summary = $"next offer in {time}",
        };
    }

    /// <summary>Describes the resources of an offer and those that it lacks, which may be why a
    /// framework declines it.</summary>
    private string DescribeContents(ResourceSet resources)
    {
        var lacks = FindUnavailable().Select(part => part.Words.Text).Take(ListedMax).ToList();
        var cutByQuota = Usable(simulator.Allocator.FreeOf(agent)).Subtract(resources);
        if (!cutByQuota.IsEmpty)
        {
            lacks.Insert(0, DescribeQuotas(cutByQuota));
        }

        var contents = $"an offer would have {OfferWords.Of(resources)}";
        if (!agent.Info.Attributes.IsEmpty)
        {
            var pairs = agent.Info.Attributes.Select(
                one => $"{one.Name}:{OfferWords.ValueOf(one)}");
            contents += $" with attributes {OfferWords.Compact(string.Join(';', pairs))}";
        }

        return lacks is [] ? contents : $"{contents}, since {string.Join(", and ", lacks)}";
    }

    /// <summary>The quotas that affect the resources which an offer lacks.</summary>
    private string DescribeQuotas(ResourceSet lacking)
    {
        var names = lacking.Quantities.Items.Select(item => item.Name).ToList();
        var limits = simulator.Roles.QuotaOf(role.Role).Limits;
        var guaranteed = simulator.Roles.Quotas
            .Where(quota => quota.Key != role.Role)
            .Where(quota => names.Exists(name => quota.Value.Guarantees[name] > 0))
            .Take(ListedMax);
        var quotas = guaranteed
            .Select(quota => DescribeQuota(quota.Key, "guarantee", $"{quota.Value.Guarantees}"))
            .ToList();
        if (names.Exists(name => limits.Find(name) is not null))
        {
            quotas.Insert(0, $"its own {DescribeQuota(role.Role, "limit", $"{limits}")}");
        }

        return quotas is [] ? "the rest is kept for a quota" : string.Join(", and ", quotas);
    }

    private static string DescribeQuota(string owner, string kind, string amounts) =>
        $"role {OfferWords.Clip(owner)} has a quota {kind} of {OfferWords.Compact(amounts)}";

    private string Since(Instant time) => SpanText.Rough(simulator.Now - time);

    private string Until(Instant time) => SpanText.Countdown(time - simulator.Now);
}
