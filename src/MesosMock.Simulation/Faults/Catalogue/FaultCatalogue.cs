namespace MesosMock.Simulation.Faults;

/// <summary>The catalogue of all faults, one per source line.</summary>
internal static class FaultCatalogue
{
    /// <summary>The description of healing for a fault that simply stops. The fault documentation
    /// omits it.</summary>
    internal const string OnlyStops = "The fault ends.";

    private static readonly Dictionary<string, FaultDefinition> ById;

    static FaultCatalogue()
    {
        FaultDefinition[] all =
        [
            Define<AgentPartitionReturn>(),
            Define<MasterFailover>(),
            Define<ConnSilent>(),
            Define<UpdateDuplicate>(),
            Define<FrameworkRemoved>(),
            Define<OfferRescindRace>(),
            Define<KillLost>(),
            Define<KillUnknown>(),
            Define<AgentReturnNewId>(),
            Define<FrameworkAmnesiaProbe>(),
            Define<LaunchLost>(),
            Define<TaskStuckStaging>(),
            Define<ReconUnknownTask>(),
            Define<FrameworkDuel>(),
            Define<OfferHoardPressure>(),
            Define<UpdateRareStates>(),
            Define<ConnReset>(),
            Define<ConnRefused>(),
            Define<ConnOneWay>(),
            Define<UpdateSparse>(),
            Define<WireFragment>(),
            Define<UpdateStorm>(),
            Define<OfferReviveLost>(),
            Define<LaunchDuplicateId>(),
            Define<OfferDoubleSpend>(),
            Define<AgentGoneByOperator>(),
            Define<KillSlow>(),
            Define<UpdateAfterTerminal>(),
            Define<UpdateReorder>(),
            Define<TaskCrashLoop>(),
            Define<TaskResultLost>(),
            Define<AgentBlackHole>(),
            Define<OfferTimeout>(),
            Define<ReconInterrupted>(),
            Define<AgentRestart>(),
            Define<AgentsMassLoss>(),
            Define<WireHugeOffers>(),
            Define<WireUnknown>(),
            Define<WireCorrupt>(),
            Define<ConnSlow>(),
            Define<CallHang>(),
            Define<CallAmbiguous>(),
            Define<CallStatusNoise>(),
            Define<SubscribeMute>(),
            Define<TaskHealthFlap>(),
            Define<OfferDrought>(),
            Define<TimeSkew>(),
            Define<UpdateLost>(),
            Define<MessageHeld>(),
            Define<MasterNoLeader>(),
            Define<MasterBadRedirect>(),
            Define<MasterSplitBrain>(),
            Define<MasterFollowerLost>(),
            Define<AuthExpire>(),
            Define<TlsExpire>(),
            Define<ZookeeperAway>(),
            Define<ReadSlow>(),
            Define<ReadCut>(),
            Define<ReadStale>(),
            Define<ReadRefused>(),
            Define<CallStale>(),
            Define<OperationDropped>(),
        ];
        All = [.. all.OrderBy(fault => fault.Rank)];
        ById = All.ToDictionary(fault => fault.Id, StringComparer.Ordinal);
    }

    /// <summary>All faults, the most important first.</summary>
    public static IReadOnlyList<FaultDefinition> All { get; }

    /// <summary>Finds a fault by its id.</summary>
    /// <returns>The fault, or null when there is none of that id.</returns>
    public static FaultDefinition? Find(string id) => ById.GetValueOrDefault(id);

    /// <summary>Checks the options of a fault.</summary>
    /// <param name="options">The options.</param>
    /// <returns>All errors.</returns>
    public static IReadOnlyList<FaultProblem> Check(FaultOptions options)
    {
        if (Find(options.Fault) is not { } definition)
        {
            var message = DescribeUnknown(options.Fault);
            return [new FaultProblem("fault", message, options.Fault, [.. ById.Keys])];
        }

        var problems = new List<FaultProblem>();
        if (options.Target is { } target)
        {
            if (!Selector.TryParse(target, out var selector, out var error))
            {
                problems.Add(new FaultProblem("target", error));
            }
            else if (!CanConcern(definition.Target, selector!.Kind))
            {
                var kind = definition.Target.ToString().ToLowerInvariant();
                problems.Add(new FaultProblem(
                    "target",
                    $"\"{target}\" names no {kind}, and {definition.Id} is about {kind}s"));
            }
        }

        if (!TargetMode.TryParse(options.Mode, out _))
        {
            var message = $"\"{options.Mode}\" is no mode; allowed: {TargetMode.Allowed}";
            problems.Add(new FaultProblem("mode", message));
        }

        if (options.Probability is not (>= 0 and <= 1))
        {
            problems.Add(new FaultProblem("probability", "is not from 0 to 1"));
        }

        var ofParameters = options.Parameters.Select(one => CheckParameter(definition, one));
        return [.. problems, .. ofParameters.OfType<FaultProblem>()];
    }

    /// <summary>
    /// Whether a selector can ever match a target of a fault. Calls, events and offers can also be
    /// selected by what they belong to, and agents by their tasks.
    /// </summary>
    private static bool CanConcern(FaultTargetKind about, TargetKind? named) => about switch
    {
        FaultTargetKind.Agent => named is null or TargetKind.Agent or TargetKind.Task,
        FaultTargetKind.Framework => named is not TargetKind.Task,
        FaultTargetKind.Master or FaultTargetKind.Endpoint => named is null,
        _ => true,
    };

    /// <summary>The error for an unknown fault id; it lists all ids if none is similar.</summary>
    private static string DescribeUnknown(string id)
    {
        var problem = $"\"{id}\" is not the id of a fault";
        return NearestName.Find(id, ById.Keys) is null
            ? $"{problem}; allowed: {string.Join(", ", ById.Keys)}"
            : problem;
    }

    private static FaultProblem? CheckParameter(
        FaultDefinition definition, KeyValuePair<string, string> given)
    {
        var key = $"parameters.{given.Key}";
        if (definition.Parameters.FirstOrDefault(own => own.Name == given.Key) is { } found)
        {
            return found.Check(given.Value) is { } error ? new FaultProblem(key, error) : null;
        }

        string[] known = [.. definition.Parameters.Select(parameter => parameter.Name)];
        var allowed = known.Length == 0 ? "none" : string.Join(", ", known);
        return new(
            key, $"is no parameter of {definition.Id}; allowed: {allowed}", given.Key, known);
    }

    private static FaultDefinition Define<T>()
        where T : Fault, new()
    {
        var fault = new T();
        return fault.Definition with
        {
            ActsByItself = fault is IActiveFault,
            FailsAgents = fault is AgentFault or AgentGoneByOperator,
            Create = static () => new T(),
        };
    }
}
