using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class ReservationLeak : FrameworkRule
{
    // The fewest unused reservations that count as a leak. Fewer may be waiting for a cleanup that
    // is under way.
    private const int UnusedMin = 3;

    // This many of the newest reservations are remembered for each agent.
    private const int RememberedMax = 64;

    private readonly Dictionary<AgentId, List<Reservation>> _reservations = [];

    // The last RESERVE without a launch on each agent. The reservation is attributed to the first
    // task that uses it.
    private readonly Dictionary<AgentId, (ResourceSet Resources, long Entry)> _reservedAhead = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "RESERVATION-LEAK",
        Severity = Severity.Warning,
        Fires = "A framework reserves resources for a piece of work, although 3 reservations "
            + "that it made for earlier launches of that work were offered and are unused.",
        Spares = "Reservations that are used again, unreserved or turned into volumes; those of "
            + "live tasks; those that are made in advance, without a launch.",
        Remedy = "Look for your reservation in the offers before you RESERVE again, and UNRESERVE "
            + "what you no longer need. A reservation outlives its task and its framework.",
        Source = "Apache Mesos, docs/reservation.md",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.OtherEvent;

    public override void OnEvent(in SeenEvent seen)
    {
        if (_reservations.Count == 0 || !seen.IsGenuine)
        {
            return;
        }

        foreach (var offer in seen.Event.Offers?.Offers ?? [])
        {
            if (_reservations.TryGetValue(offer.AgentId, out var made))
            {
                OnOffer(offer, made, seen.Entry);
            }
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Accept is not { } accept || accept.OfferIds.IsEmpty)
        {
            return;
        }

        var hasReservations = _reservations.Count > 0 || _reservedAhead.Count > 0;
        if (!hasReservations && !Reserves(accept))
        {
            return;
        }

        if (Framework.Offers.Find(accept.OfferIds[0]) is not { } offer)
        {
            return;
        }

        var agent = offer.Agent;
        var reserved = Sum(accept, operation => operation.Reserve?.Resources);
        var unreserved = Sum(accept, operation => operation.Unreserve?.Resources);
        var launched = FindLaunchedTasks(seen);
        var volumes = Sum(accept, operation => operation.Create?.Volumes).WithoutVolumes();
        var used = volumes.Add(ResourceSet.Sum(launched.Select(ResourcesWithExecutor)));
        var entry = seen.Entry;
        if (_reservedAhead.Remove(agent, out var ahead))
        {
            var usesEarlierReservation = reserved.IsEmpty && used.Contains(ahead.Resources);
            if (usesEarlierReservation)
            {
                reserved = ahead.Resources;
                entry = ahead.Entry;
            }
        }

        // Equal reservations merge, so once one is reused or unreserved, none of them counts as
        // leaked.
        var reusedOrReleased = used.Subtract(reserved).Add(unreserved);
        if (_reservations.TryGetValue(agent, out var earlier))
        {
            earlier.RemoveAll(made => made.Resources.Overlaps(reusedOrReleased));
        }

        var resources = reserved.Subtract(volumes);
        if (!seen.IsAccepted || resources.IsEmpty)
        {
            return;
        }

        if (launched.Length == 0)
        {
            DropForgotten(_reservedAhead);
            _reservedAhead[agent] = (resources, entry);
            return;
        }

        var first = launched[0];
        var hasTakenEffect = first.Agent.Total.Contains(resources);
        if (hasTakenEffect)
        {
            var work = WorkKey.OfLaunch(first.Info.Name, first.Id);
            var reservation = new Reservation(work, first.Id, first.Agent, resources, entry);
            OnReserve(reservation, first.Info.Name);
        }
    }

    private static bool Reserves(AcceptCall accept)
    {
        foreach (var operation in accept.Operations)
        {
            if (operation.Reserve is not null)
            {
                return true;
            }
        }

        return false;
    }

    private static ResourceSet Sum(
        AcceptCall accept, Func<OfferOperation, Repeated<Resource>?> resourcesOf) =>
        ResourceSet.Sum(accept.Operations.Select(
            operation => ResourceSet.FromWire(resourcesOf(operation) ?? [])));

    private static ResourceSet ResourcesWithExecutor(ClusterTask task) =>
        task.Resources.Add(task.Executor?.Resources ?? ResourceSet.Empty);

    /// <summary>The master's records of the tasks that this call has launched.</summary>
    private ClusterTask[] FindLaunchedTasks(in SeenCall seen) => seen.Launches
        .Select(info => Framework.Record.Tasks.Find(info.TaskId))
        .OfType<ClusterTask>()
        .Where(task => task.LaunchedAt == Cluster.Now)
        .ToArray();

    private void OnOffer(WireOffer offer, List<Reservation> made, long entry)
    {
        ResourceSet? offered = null;
        foreach (var reservation in made)
        {
            var awaitsOffer = reservation.OfferedAt is null
                && Framework.Tasks.Find(reservation.Task) is { IsEnded: true };
            if (!awaitsOffer)
            {
                continue;
            }

            offered ??= ResourceSet.FromWire(offer.Resources);
            if (offered.Contains(reservation.Resources))
            {
                reservation.OfferedAt = Now;
                reservation.OfferEntry = entry;
            }
        }
    }

    private void OnReserve(Reservation next, string name)
    {
        var unused = _reservations.Values.SelectMany(made => FindUnused(made, next))
            .OrderBy(reservation => reservation.Entry).ToArray();
        if (unused.Length >= UnusedMin)
        {
            var agents = unused
                .Select(reservation => Short(reservation.Agent.Id.Value))
                .Distinct()
                .Take(UnusedMin);
            var entries = unused.TakeLast(UnusedMin).Select(reservation => reservation.Entry);
            Report(
                name,
                $"{Name} reserved more for {name}, although {unused.Length} reservations of its "
                    + $"earlier launches were offered and are unused ({string.Join(", ", agents)})",
                [.. entries, next.Entry]);
        }

        if (!_reservations.TryGetValue(next.Agent.Id, out var ofAgent))
        {
            DropForgotten(_reservations);
            ofAgent = [];
            _reservations.Add(next.Agent.Id, ofAgent);
        }

        ofAgent.Add(next);
        if (ofAgent.Count > RememberedMax)
        {
            ofAgent.RemoveAt(0);
        }
    }

    /// <summary>An agent's unused reservations that the framework could have reused instead of
    /// reserving again.</summary>
    private IEnumerable<Reservation> FindUnused(List<Reservation> made, Reservation next)
    {
        ResourceSet? idle = null;
        foreach (var reservation in made)
        {
            var agent = reservation.Agent;
            var wasOfferedInTime = reservation.OfferedAt is { } offeredAt
                && reservation.OfferEntry < next.Entry
                && Framework.HasReceived(offeredAt);
            if (wasOfferedInTime && agent.IsOfferable && reservation.Work == next.Work)
            {
                idle ??= agent.Total.Reserved.Subtract(ResourceSet.Sum(agent.Used));
                if (idle.Contains(reservation.Resources))
                {
                    idle = idle.Subtract(reservation.Resources);
                    yield return reservation;
                }
            }
        }
    }

    /// <summary>The resources reserved for a launch, except those that became a volume.</summary>
    private sealed record Reservation(
        string Work, TaskId Task, Agent Agent, ResourceSet Resources, long Entry)
    {
        /// <summary>When the reservation was first offered after its task had ended; null
        /// before.</summary>
        public TimeSpan? OfferedAt { get; set; }

        public long OfferEntry { get; set; }
    }
}
