namespace MesosMock.Simulation.Faults;

internal sealed class AgentsMassLoss : AgentFault
{
    private static readonly TypedParameter<double> LostShare = Parameter.Ratio(
        "percent", 0.3, "Share of the agents that is lost.");

    private static readonly TypedParameter<DurationDistribution> LossInterval = Parameter.Duration(
        "rate", "20s", "Time between two losses, as with agent_removal_rate_limit.");

    private static readonly TypedParameter<DurationDistribution?> Return =
        Parameter.DurationOrNever("return", "60s", "How long each agent stays unreachable.");

    private Instant _lastLossAt;

    // Reported in d2iq-archive/marathon#3080.
    public override FaultDefinition Definition => new()
    {
        Id = "agents.mass-loss",
        Rank = 36,
        Title = "Many agents become unreachable",
        Keywords = "rack failure, zone outage, AZ outage, power outage, data center down",
        Target = FaultTargetKind.Agent,
        Does = "Many agents are partitioned and marked unreachable, one after the other. Each "
            + "returns later.",
        Must = "Limit the rate of replacements, keep your placement constraints, and handle the "
            + "tasks that return.",
        Heals = "All agents return at once.",
        Evidence = ["src/tests/partition_tests.cpp"],
        Parameters = [LostShare, LossInterval, Return],
        CountsTargetsBy = LostShare,
        Ignored = [.. IgnoredParameters.AfterHealing(Return, LossInterval)],
    };

    /// <summary>The parameters of a rule that loses all its targets, and not a share.</summary>
    public static IEnumerable<KeyValuePair<string, string>> ForAllTargets(
        IEnumerable<KeyValuePair<string, string>> parameters) => parameters
            .Where(pair => pair.Key != LostShare.Name)
            .Append(KeyValuePair.Create(LostShare.Name, "1"));

    public override int? Wanted(int candidates) =>
        (int)Math.Ceiling(candidates * Value(LostShare));

    protected override void Disrupt(Agent agent, in FaultSubject subject)
    {
        // All agents are partitioned now, but the master detects their loss one after the other.
        var now = Simulator.Now;
        var previousLoss = _lastLossAt > now ? _lastLossAt : now;
        _lastLossAt = previousLoss + Draw(LossInterval, subject);
        var detection = _lastLossAt - now;
        var unreachableFor = DrawOrNever(Return, subject);
        var returnAfter = unreachableFor?.Add(detection);
        Simulator.AgentOutages.Partition(agent, detection, returnAfter);
    }
}
