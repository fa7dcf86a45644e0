namespace MesosMock.Simulation.Faults;

internal sealed class FrameworkDuel : Fault, IActiveFault
{
    private static readonly TypedParameter<DurationDistribution> StealFor = Parameter.Duration(
        "steal_for", "30s", "How long the twin stays.");

    private static readonly TypedParameter<DurationDistribution?> FlipEvery =
        Parameter.DurationOrNever(
            "flip_every", "never", "Time after which the twin comes back and steals again.");

    private readonly List<string> _twins = [];
    private int _made;

    public override FaultDefinition Definition => new()
    {
        Id = "framework.duel",
        Rank = 15,
        Title = "A second scheduler takes the framework's id",
        Target = FaultTargetKind.Framework,
        Does = "A second scheduler subscribes with the framework's id and FrameworkInfo. The old "
            + "stream gets ERROR 'Framework failed over' and ends, and calls with its stream id "
            + "get 400. The second scheduler does nothing, and leaves after a while.",
        Must = "Step down when another scheduler takes over, and not fight for the id. The winner "
            + "reconciles.",
        Heals = "The second scheduler leaves at once.",
        Evidence = ["mesos/kafka#82", "src/tests/fault_tolerance_tests.cpp"],
        Parameters = [StealFor, FlipEvery],
    };

    public override void Heal()
    {
        foreach (var twin in _twins.ToArray())
        {
            Leave(twin);
        }
    }

    public bool CanAct(in FaultSubject target) =>
        target.Framework is { StreamId: { } stream } && !_twins.Contains(stream);

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // set for this target kind
        var twin = $"twin-{Rule.Number}-{_made++}";
        _twins.Add(twin);
        Simulator.InternalStreams.Open(twin, null);
        Simulator.Frameworks.SubscribeWithoutFaults(twin, new()
        {
            Type = Protocol.V1.Scheduler.CallType.Subscribe,
            FrameworkId = framework.Id,
            Subscribe = new() { FrameworkInfo = framework.Info },
        });
        After(Draw(StealFor, target), () => Leave(twin));
        After(DrawOrNever(FlipEvery, target), () => ComeBack(framework));
    }

    private void ComeBack(Framework framework)
    {
        var subject = FaultSubject.Of(framework);
        if (CanAct(subject))
        {
            Act(subject);
        }
        else
        {
            After(DrawOrNever(FlipEvery, subject), () => ComeBack(framework));
        }
    }

    private void Leave(string twin)
    {
        _twins.Remove(twin);
        Simulator.Frameworks.OnStreamClosed(twin);
        Simulator.InternalStreams.Forget(twin);
    }
}
