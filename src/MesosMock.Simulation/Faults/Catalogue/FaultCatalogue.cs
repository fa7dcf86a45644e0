namespace MesosMock.Simulation.Faults;

/// <summary>All faults, one per line.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FaultCatalogue
{
    /// <summary>The healing of a fault that just ends; the page does not repeat it.</summary>
    internal const string OnlyStops = "The fault ends.";

    private static readonly Dictionary<string, FaultDefinition> ById;

    static FaultCatalogue()
    {
        FaultDefinition[] all =
        [
            Of<AgentPartitionReturn>(),
            Of<MasterFailover>(),
            Of<ConnSilent>(),
            Of<UpdateDuplicate>(),
            Of<FrameworkRemoved>(),
            Of<OfferRescindRace>(),
            Of<KillLost>(),
            Of<KillUnknown>(),
            Of<AgentReturnNewId>(),
            Of<FrameworkAmnesiaProbe>(),
            Of<LaunchLost>(),
            Of<TaskStuckStaging>(),
            Of<ReconUnknownTask>(),
            Of<FrameworkDuel>(),
            Of<OfferHoardPressure>(),
            Of<UpdateRareStates>(),
            Of<ConnReset>(),
            Of<ConnOneWay>(),
            Of<UpdateSparse>(),
            Of<WireFragment>(),
            Of<UpdateStorm>(),
            Of<OfferReviveLost>(),
            Of<LaunchDuplicateId>(),
            Of<OfferDoubleSpend>(),
            Of<AgentGoneByOperator>(),
            Of<KillSlow>(),
            Of<UpdateAfterTerminal>(),
            Of<UpdateReorder>(),
            Of<TaskCrashLoop>(),
            Of<TaskResultLost>(),
            Of<AgentBlackHole>(),
            Of<OfferTimeout>(),
            Of<ReconInterrupted>(),
            Of<AgentRestart>(),
            Of<AgentsMassLoss>(),
            Of<WireHugeOffers>(),
            Of<WireUnknown>(),
            Of<WireCorrupt>(),
            Of<ConnSlow>(),
            Of<CallHang>(),
            Of<CallAmbiguous>(),
            Of<CallStatusNoise>(),
            Of<SubscribeMute>(),
            Of<TaskHealthFlap>(),
            Of<OfferDrought>(),
            Of<TimeSkew>(),
            Of<UpdateLost>(),
            Of<MessageHeld>(),
            Of<MasterNoLeader>(),
            Of<MasterBadRedirect>(),
            Of<MasterSplitBrain>(),
            Of<MasterFollowerLost>(),
            Of<AuthExpire>(),
            Of<TlsExpire>(),
            Of<ZookeeperAway>(),
            Of<ReadSlow>(),
            Of<ReadCut>(),
            Of<ReadStale>(),
            Of<ReadRefused>(),
        ];
        All = [.. all.OrderBy(fault => fault.Rank)];
        ById = All.ToDictionary(fault => fault.Id, StringComparer.Ordinal);
    }

    /// <summary>The faults in the order of their ranks.</summary>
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
            return
            [
                new(
                    "fault",
                    DescribeUnknown(options.Fault),
                    options.Fault,
                    [.. ById.Keys]),
            ];
        }

        var problems = new List<FaultProblem>();
        if (options.Target is { } target)
        {
            if (!Selector.TryParse(target, out var selector, out var error))
            {
                problems.Add(new("target", error));
            }
            else if (!CanConcern(definition.Target, selector!.Kind))
            {
                var kind = definition.Target.ToString().ToLowerInvariant();
                problems.Add(new(
                    "target",
                    $"\"{target}\" names no {kind}, and {definition.Id} is about {kind}s"));
            }
        }

        if (!TargetMode.TryParse(options.Mode, out _))
        {
            problems.Add(
                new("mode", $"\"{options.Mode}\" is no mode; allowed: {TargetMode.Allowed}"));
        }

        if (options.Probability is not (>= 0 and <= 1))
        {
            problems.Add(new("probability", "is not from 0 to 1"));
        }

        problems.AddRange(options.Parameters.Select(given => Check(definition, given))
            .OfType<FaultProblem>());
        return problems;
    }

    /// <summary>
    /// Whether a selector can ever match a target of a fault. Calls, events and offers can also be
    /// selected by what they belong to.
    /// </summary>
    private static bool CanConcern(FaultTargetKind about, TargetKind? named) => about switch
    {
        FaultTargetKind.Agent => named is null or TargetKind.Agent,
        FaultTargetKind.Framework => named is not TargetKind.Task,
        FaultTargetKind.Master or FaultTargetKind.Endpoint => named is null,
        _ => true,
    };

    /// <summary>Lists all ids if none is similar.</summary>
    private static string DescribeUnknown(string id)
    {
        var problem = $"\"{id}\" is not the id of a fault";
        return NearestName.Find(id, ById.Keys) is null
            ? $"{problem}; allowed: {string.Join(", ", ById.Keys)}"
            : problem;
    }

    private static FaultProblem? Check(
        FaultDefinition definition, KeyValuePair<string, string> given)
    {
        var key = $"parameters.{given.Key}";
        foreach (var parameter in definition.Parameters)
        {
            if (parameter.Name == given.Key)
            {
                return parameter.Check(given.Value) is { } wrong ? new(key, wrong) : null;
            }
        }

        string[] known = [.. definition.Parameters.Select(parameter => parameter.Name)];
        var allowed = known.Length == 0 ? "none" : string.Join(", ", known);
        return new(
            key, $"is no parameter of {definition.Id}; allowed: {allowed}", given.Key, known);
    }

    private static FaultDefinition Of<T>()
        where T : Fault, new()
    {
        var fault = new T();
        return fault.Definition with
        {
            ActsByItself = fault is IActiveFault,
            Create = static () => new T(),
        };
    }
}
