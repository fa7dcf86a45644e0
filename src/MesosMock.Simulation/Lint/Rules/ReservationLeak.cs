using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

internal sealed class ReservationLeak : FrameworkRule
{
    // Fewer may wait for a clean-up that is under way.
    private const int UnusedMin = 3;

    // So many of the newest reservations are remembered for each agent.
    private const int RememberedMax = 64;

    private readonly Dictionary<AgentId, List<Reservation>> _made = [];

    // The last RESERVE without a launch on each agent. It is for the task that uses it first.
    private readonly Dictionary<AgentId, (ResourceSet Resources, long Entry)> _ahead = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "RESERVATION-LEAK",
        Severity = Severity.Warning,
        Fires = "A framework reserves resources for a piece of work, although 3 reservations "
            + "that it made for earlier launches of that work were offered and are unused.",
        Spares = "Reservations that are used again, unreserved or turned into volumes; those of "
            + "live tasks; those that are made in stock, without a launch.",
        Remedy = "Look for your reservation in the offers before you RESERVE again, and UNRESERVE "
            + "what you no longer need. A reservation outlives its task and its framework.",
        Source = "docs/reservation.md",
    };

    public override Traffic Watches => Traffic.Use | Traffic.OtherEvent;

    public override void OnEvent(in SeenEvent seen)
    {
        if (_made.Count == 0 || !seen.IsGenuine)
        {
            return;
        }

        foreach (var offer in seen.Event.Offers?.Offers ?? [])
        {
            if (_made.TryGetValue(offer.AgentId, out var made))
            {
                OnOffer(offer, made, seen.Entry);
            }
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Use is not { } accept || (_made.Count + _ahead.Count == 0 && !Reserves(accept))
            || accept.OfferIds is not [var id, ..]
            || Framework.Offers.Find(id) is not { Agent: var agent })
        {
            return;
        }

        var reserved = Sum(accept, operation => operation.Reserve?.Resources);
        var unreserved = Sum(accept, operation => operation.Unreserve?.Resources);
        var launched = seen.Launches.Select(info => Framework.Record.Tasks.Find(info.TaskId))
            .OfType<ClusterTask>().Where(task => task.LaunchedAt == Simulator.Now).ToArray();
        var volumes = Sum(accept, operation => operation.Create?.Volumes).WithoutVolumes();
        var used = volumes.Add(ResourceSet.Sum(launched.Select(
            task => task.Resources.Add(task.Executor?.Resources ?? ResourceSet.Empty))));
        var entry = seen.Entry;
        if (_ahead.Remove(agent, out var ahead) && reserved.IsEmpty
            && used.Contains(ahead.Resources))
        {
            (reserved, entry) = ahead;
        }

        // Equal reservations merge, so taking from one of them excuses them all.
        var taken = used.Subtract(reserved).Add(unreserved);
        _made.GetValueOrDefault(agent)?.RemoveAll(made => made.Resources.Overlaps(taken));
        if (!seen.IsTaken || reserved.Subtract(volumes) is not { IsEmpty: false } resources)
        {
            return;
        }

        if (launched is not [var first, ..])
        {
            _ahead[agent] = (resources, entry);
        }
        else if (first.Agent.Total.Contains(resources))
        {
            var work = WorkKey.OfLaunch(first.Info.Name, first.Id);
            OnReserve(new(work, first.Id, first.Agent, resources, entry), first.Info.Name);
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

    private void OnOffer(WireOffer offer, List<Reservation> made, long entry)
    {
        ResourceSet? offered = null;
        foreach (var reservation in made)
        {
            if (reservation.OfferedAt is null
                && Framework.Tasks.Find(reservation.Task) is { IsEnded: true }
                && (offered ??= ResourceSet.FromWire(offer.Resources))
                    .Contains(reservation.Resources))
            {
                (reservation.OfferedAt, reservation.OfferEntry) = (Now, entry);
            }
        }
    }

    private void OnReserve(Reservation next, string name)
    {
        var unused = _made.Values.SelectMany(made => FindUnused(made, next))
            .OrderBy(reservation => reservation.Entry).ToArray();
        if (unused.Length >= UnusedMin)
        {
            var agents = unused.Select(one => Short(one.Agent.Id.Value)).Distinct().Take(UnusedMin);
            Report(
                name,
                $"{Name} reserved more for {name}, although {unused.Length} reservations of its "
                    + $"earlier launches were offered and are unused ({string.Join(", ", agents)})",
                [.. unused.TakeLast(UnusedMin).Select(one => one.Entry), next.Entry]);
        }

        if (!_made.TryGetValue(next.Agent.Id, out var ofAgent))
        {
            _made.Add(next.Agent.Id, ofAgent = []);
        }

        ofAgent.Add(next);
        ofAgent.RemoveRange(0, Math.Max(0, ofAgent.Count - RememberedMax));
    }

    /// <summary>Those of one agent's reservations that could have served instead.</summary>
    private IEnumerable<Reservation> FindUnused(List<Reservation> made, Reservation next)
    {
        ResourceSet? idle = null;
        foreach (var reservation in made)
        {
            if (reservation is { OfferedAt: { } at, Agent: { IsOfferable: true } agent }
                && reservation.Work == next.Work && reservation.OfferEntry < next.Entry
                && Framework.Knows(at))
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

    /// <summary>What was reserved for a launch, without what became a volume.</summary>
    private sealed record Reservation(
        string Work, TaskId Task, Agent Agent, ResourceSet Resources, long Entry)
    {
        /// <summary>When it was first offered after its task had ended; null before.</summary>
        public TimeSpan? OfferedAt { get; set; }

        public long OfferEntry { get; set; }
    }
}
