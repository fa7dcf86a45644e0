namespace MesosMock.Simulation.Faults;

internal sealed class AgentsMassLoss : AgentFault
{
    private static readonly TypedParameter<double> Percent = Parameter.Ratio(
        "percent", 0.3, "Which part of the agents is lost.");

    private static readonly TypedParameter<DurationDistribution> Rate = Parameter.Duration(
        "rate", "20s", "Time from one loss to the next, as agent_removal_rate_limit gives it.");

    private static readonly TypedParameter<DurationDistribution?> Return =
        Parameter.DurationOrNever("return", "60s", "Time after which each agent is back.");

    private Instant _next;

    public override FaultDefinition Definition => new()
    {
        Id = "agents.mass-loss",
        Rank = 36,
        Title = "A large part of the agents is lost",
        Target = FaultTargetKind.Agent,
        Does = "A share of the agents is partitioned and marked unreachable, one after the other. "
            + "Each returns after a while.",
        Must = "Launch replacements at a bounded rate and within the constraints, and deal with "
            + "the tasks that come back.",
        Heals = "All agents are back at once.",
        Evidence = ["src/tests/partition_tests.cpp", "d2iq-archive/marathon#3080"],
        Parameters = [Percent, Rate, Return],
    };

    public override int? Wanted(int candidates) => (int)Math.Ceiling(candidates * Value(Percent));

    protected override void Disrupt(Agent agent, in FaultSubject subject)
    {
        var now = Simulator.Now;
        _next = (_next > now ? _next : now) + Draw(Rate, subject);
        var detection = _next - now;
        Simulator.AgentOutages.Partition(
            agent,
            detection,
            detection + DrawOrNever(Return, subject));
    }
}
