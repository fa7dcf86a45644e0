using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// ACCEPT (src/master/master.cpp, Master::accept and Master::_accept): the offers are used up,
/// whatever the outcome of the operations. Unused resources are returned.
/// </summary>
internal static class AcceptHandler
{
    public static void Handle(AcceptCall call, Framework framework, Simulator simulator)
    {
        call = simulator.MissingCapabilities.Read(call);
        CountLaunches(call.Operations, simulator);
        var offers = new List<Offer>(call.OfferIds.Count);
        var invalid = OfferList.ReadInto(offers, call.OfferIds, framework, simulator)
            ?? OfferList.ValidateStillAvailable(call.Operations, offers, simulator);
        if (invalid is not null)
        {
            InvalidOffers.Handle(call, invalid, framework, simulator);
            return;
        }

        var refusal = RefusalPeriod.Of(call.Filters);
        var refusedBefore = framework.RefusedLaunch;
        var grant = Consume(offers, refusal, framework, simulator);
        if (IsDecline(call.Operations))
        {
            offers.ForEach(simulator.Observers.OnOfferUnused);
        }

        foreach (var operation in DropMalformed(call.Operations, grant, simulator))
        {
            Apply(operation, grant, simulator);
        }

        if (!ReferenceEquals(framework.RefusedLaunch, refusedBefore))
        {
            grant.Result.Refused = framework.RefusedLaunch;
        }

        RecoverUnused(offers, grant, refusal, simulator);

        // The agent's operation status updates arrive after all of the master's own updates for
        // this ACCEPT.
        foreach (var operation in grant.Applied)
        {
            simulator.Operations.Finish(framework, grant.Agent, operation);
        }
    }

    /// <summary>Counts launches in the master's metrics, which Mesos does before it validates
    /// them.</summary>
    private static void CountLaunches(Repeated<OfferOperation> operations, Simulator simulator)
    {
        foreach (var operation in operations)
        {
            if (operation.Type != OfferOperationType.Launch)
            {
                continue;
            }

            simulator.Metrics.Count(LaunchedTasks.Of(operation).IsEmpty
                ? MasterCounter.MessagesDeclineOffers
                : MasterCounter.MessagesLaunchTasks);
        }
    }

    /// <summary>Many frameworks decline an offer by accepting it without a task.</summary>
    private static bool IsDecline(Repeated<OfferOperation> operations) => operations.IsEmpty
        || (operations is [{ Type: OfferOperationType.Launch } launch]
            && LaunchedTasks.Of(launch).IsEmpty);

    private static OfferedResources Consume(
        List<Offer> offers, TimeSpan refusal, Framework framework, Simulator simulator)
    {
        var use = new OfferUse();
        var resources = ResourceSet.Empty;
        foreach (var offer in offers)
        {
            simulator.Offers.Remove(offer, OfferOutcome.Accepted, refusal, use);
            var stillAvailable = offer.Resources.Subtract(simulator.Allocator.LostSince(offer));
            resources = resources.Add(stillAvailable);
        }

        framework.Metrics.OffersAccepted += offers.Count;
        return new(offers[0], resources, simulator.Allocator) { Result = use };
    }

    /// <summary>Refuses all malformed operations before the first one is carried out.</summary>
    private static List<OfferOperation> DropMalformed(
        Repeated<OfferOperation> operations, OfferedResources grant, Simulator simulator)
    {
        var wellFormed = new List<OfferOperation>(operations.Count);
        foreach (var operation in operations)
        {
            if (operation.Type is null or OfferOperationType.Unknown)
            {
                simulator.Warn(
                    $"Ignoring unknown operation of framework {grant.Framework.Id.Value}");
            }
            else if (OperationShapeValidation.Validate(operation) is { } malformed)
            {
                Refuse(operation, malformed, grant, simulator);
            }
            else if (!simulator.MissingCapabilities.TryDrop(operation, grant.Framework, simulator))
            {
                wellFormed.Add(operation);
            }
        }

        return wellFormed;
    }

    private static void Refuse(
        OfferOperation operation, string malformed, OfferedResources grant, Simulator simulator)
    {
        var tasks = LaunchedTasks.Of(operation);
        malformed = CallLimits.Cut(malformed, copies: tasks.Count);
        TaskErrors.NoteInvalid(tasks.AsSpan(), MasterRefusal.FromError(malformed), simulator);
        if (operation.Type is OfferOperationType.Launch or OfferOperationType.LaunchGroup)
        {
            var reason = operation.Type == OfferOperationType.Launch
                ? TaskStatusReason.TaskInvalid
                : TaskStatusReason.TaskGroupInvalid;
            TaskErrors.SendAll(tasks, reason, malformed, grant, simulator);
        }
        else
        {
            simulator.Operations.RefuseInvalid(grant.Framework, operation, malformed);
        }
    }

    private static void Apply(OfferOperation operation, OfferedResources grant, Simulator simulator)
    {
        switch (operation.Type)
        {
            case OfferOperationType.Launch:
                LaunchOperation.Apply(operation.Launch!, grant, simulator); // well-formed
                break;
            case OfferOperationType.LaunchGroup:
                LaunchGroupOperation.Apply(operation.LaunchGroup!, grant, simulator); // well-formed
                break;
            default:
                ResourceOperation.Apply(operation, grant, simulator);
                break;
        }
    }

    /// <summary>Returns the unused resources of an ACCEPT with a decline filter, except those that
    /// its operations converted: these are offered again at once.</summary>
    private static void RecoverUnused(
        List<Offer> offers, OfferedResources grant, TimeSpan refusal, Simulator simulator)
    {
        // The unused resources of all offers of the ACCEPT go back to the allocator with the first
        // offer; the other offers only end.
        simulator.Allocator.Recover(offers[0], grant.Converted);
        simulator.Allocator.Recover(offers[0], grant.Declined, refusal);
        for (var i = 1; i < offers.Count; i++)
        {
            simulator.Allocator.Recover(offers[i], ResourceSet.Empty);
        }

        simulator.Allocator.EndFilterBatch();
    }
}

/// <summary>Validates the offers that an ACCEPT names, check by check, and reports the first error
/// (src/master/validation.cpp, offer::validate).</summary>
internal static class OfferList
{
    /// <returns>Mesos's error message; null if the list is valid.</returns>
    public static string? ReadInto(
        List<Offer> offers, Repeated<OfferId> ids, Framework framework, Simulator simulator)
    {
        if (ids.IsEmpty)
        {
            return "No offers specified";
        }

        return ValidateUniqueIds(ids)
            ?? ResolveInto(offers, ids, simulator)
            ?? ValidateFramework(offers, framework)
            ?? ValidateSingleRole(offers)
            ?? ValidateSingleAgent(offers);
    }

    /// <summary>
    /// With infinite capacity several frameworks are offered the same ports. If another framework
    /// has taken a port that the operations need, the offer is reported as no longer valid.
    /// </summary>
    /// <returns>Mesos's error message; null if all resources are still available.</returns>
    public static string? ValidateStillAvailable(
        Repeated<OfferOperation> operations, List<Offer> offers, Simulator simulator)
    {
        foreach (var offer in offers)
        {
            var lost = simulator.Allocator.LostSince(offer);
            if (!lost.IsEmpty && Wanted(operations).Any(wanted => wanted.Overlaps(lost)))
            {
                return NoLongerValid(offer.Id);
            }
        }

        return null;
    }

    private static IEnumerable<ResourceSet> Wanted(IEnumerable<OfferOperation> operations)
    {
        foreach (var operation in operations)
        {
            foreach (var conversion in ResourceConversions.Of(operation))
            {
                yield return conversion.Consumed;
            }

            foreach (var task in LaunchedTasks.Of(operation).ToArray())
            {
                yield return ResourceSet.FromWire(task.Resources);
                yield return ResourceSet.FromWire(task.Executor?.Resources ?? []);
            }
        }
    }

    private static string NoLongerValid(OfferId id) => $"Offer {id.Value} is no longer valid";

    private static string? ValidateUniqueIds(Repeated<OfferId> ids)
    {
        if (ids.Count == 1)
        {
            return null;
        }

        var seen = new HashSet<OfferId>();
        foreach (var id in ids)
        {
            if (!seen.Add(id))
            {
                return $"Duplicate offer {id.Value} in offer list";
            }
        }

        return null;
    }

    private static string? ResolveInto(
        List<Offer> offers, Repeated<OfferId> ids, Simulator simulator)
    {
        foreach (var id in ids)
        {
            if (!simulator.Offers.TryFind(id, out var offer))
            {
                return NoLongerValid(id);
            }

            offers.Add(offer);
        }

        return null;
    }

    private static string? ValidateFramework(List<Offer> offers, Framework framework) =>
        offers.Find(offer => offer.Framework != framework) is { } other
            ? $"Offer {other.Id.Value} has invalid framework {other.Framework.Id.Value} "
                + $"while framework {framework.Id.Value} is expected"
            : null;

    // The error text has unclosed quotes, as it has in Mesos.
    private static string? ValidateSingleRole(List<Offer> offers) =>
        offers.Find(offer => offer.Role != offers[0].Role) is { } other
            ? "Aggregated offers must be allocated to the same role. Offer "
                + $"{other.Id.Value} uses role '{other.Role} but another is using role "
                + $"'{offers[0].Role}"
            : null;

    private static string? ValidateSingleAgent(List<Offer> offers) =>
        offers.Find(offer => offer.Agent != offers[0].Agent) is { } other
            ? "Aggregated offers must belong to one single agent. Offer "
                + $"{other.Id.Value} uses agent {other.Agent.Id.Value} and agent "
                + $"{offers[0].Agent.Id.Value}"
            : null;
}

/// <summary>
/// The resources of an ACCEPT while its operations are carried out one after the other: each works
/// on what the previous ones left.
/// </summary>
internal sealed class OfferedResources(Offer offer, ResourceSet offered, Allocator allocator)
{
    private readonly ResourceSet _offered = offered;
    private readonly List<OfferOperation> _applied = [];

    // Resources that operations have produced, and that the same ACCEPT may not use.
    private ResourceSet _forLater = ResourceSet.Empty;
    private ResourceSet _shared = offered.Shared;
    private long _printedLength;

    // Most calls only launch tasks, which spares them three subtractions.
    private bool _hasConverted;

    public required OfferUse Result { get; init; }

    public Framework Framework => offer.Framework;

    public Agent Agent => offer.Agent;

    public string Role => offer.Role;

    public ResourceSet Remaining { get; private set; } = offered;

    /// <summary>The resources that a task may use: one copy of a shared volume serves all tasks of
    /// the call.</summary>
    public ResourceSet RemainingForTask => Remaining.NonShared.Add(_shared);

    /// <summary>The unused resources that the ACCEPT's operations produced, except those that a
    /// later operation converted back.</summary>
    public ResourceSet Converted => _hasConverted ? Unused.Subtract(_offered) : ResourceSet.Empty;

    /// <summary>
    /// What was offered and not used. Differs from Mesos: a master subtracts the converted
    /// resources from a remainder without the results of GROW_VOLUME and SHRINK_VOLUME. It thus
    /// loses as much disk space as the latter frees if the offer holds more of the same
    /// (src/master/master.cpp, Master::_accept).
    /// </summary>
    public ResourceSet Declined => Unused.Subtract(Converted);

    /// <summary>The operations that the agent carries out, other than launches.</summary>
    public IReadOnlyList<OfferOperation> Applied => _applied;

    private ResourceSet Unused => Remaining.Add(_forLater);

    /// <summary>
    /// Prints the available resources for an error message. Differs from Mesos: they are omitted
    /// once one ACCEPT has produced too much error text, which would use up the memory.
    /// </summary>
    public string PrintForRefusal(ResourceSet available)
    {
        var text = _printedLength < CallLimits.RepeatedTextMax
            ? available.Print(Role)
            : CallLimits.CutMark;
        _printedLength += text.Length;
        return text;
    }

    public void Use(ResourceSet used)
    {
        allocator.Claim(offer, _offered, used);
        Remaining = Remaining.Subtract(used);
    }

    public void Convert(ResourceSet consumed, ResourceSet converted)
    {
        Use(consumed);
        _hasConverted = true;
        allocator.Claim(offer, _offered, converted);
        Remaining = Remaining.Add(converted);
    }

    /// <summary>An operation converts resources, and the same ACCEPT may not use the
    /// result.</summary>
    public void ConvertForLater(ResourceSet consumed, ResourceSet converted)
    {
        Use(consumed);
        _hasConverted = true;
        allocator.Claim(offer, _offered, converted);
        _forLater = _forLater.Add(converted);
    }

    /// <summary>Records an offer operation that the master has applied and the agent has yet to
    /// carry out.</summary>
    public void AddApplied(OfferOperation operation)
    {
        _applied.Add(operation);
        Result.Operations = [.. Result.Operations.Union([operation.Type.GetValueOrDefault()])];
        if (operation.Type is OfferOperationType.Create or OfferOperationType.Destroy)
        {
            _shared = Remaining.Shared;
        }
    }
}

/// <summary>
/// An ACCEPT with an invalid list of offers: every existing offer in it is removed without an
/// event, even another framework's. Each task and operation gets the reason (src/master/master.cpp,
/// Master::accept).
/// </summary>
internal static class InvalidOffers
{
    public static void Handle(
        AcceptCall call, string invalid, Framework framework, Simulator simulator)
    {
        simulator.Warn(
            $"ACCEPT call of framework {framework.Id.Value} used invalid offers: {invalid}");
        Discard(call, simulator);
        var tasks = LaunchedTasks.Of(call.Operations).Count;
        invalid = CallLimits.Cut(invalid, copies: tasks + call.Operations.Count);
        foreach (var operation in call.Operations)
        {
            Answer(operation, invalid, framework, simulator);
        }
    }

    private static void Discard(AcceptCall call, Simulator simulator)
    {
        foreach (var id in call.OfferIds)
        {
            if (simulator.Offers.TryFind(id, out var offer))
            {
                simulator.Offers.Discard(offer);
            }
        }
    }

    private static void Answer(
        OfferOperation operation, string invalid, Framework framework, Simulator simulator)
    {
        switch (operation.Type)
        {
            case OfferOperationType.Launch or OfferOperationType.LaunchGroup:
                foreach (var task in LaunchedTasks.Of(operation))
                {
                    TaskErrors.SendWithState(
                        task, framework.StateFor(TaskState.Dropped), TaskStatusReason.InvalidOffers,
                        $"Task launched with invalid offers: {invalid}", framework, simulator);
                }

                break;
            default:
                simulator.Operations.Refuse(
                    framework, operation, $"Operation attempted with invalid offers: {invalid}");
                break;
        }
    }
}
