namespace MesosMock.Simulation.Faults;

internal sealed class FrameworkDuel : Fault, IActiveFault
{
    private static readonly TypedParameter<DurationDistribution> StealFor = Parameter.Duration(
        "steal_for", "30s", "How long the second scheduler stays.");

    private static readonly TypedParameter<DurationDistribution?> FlipEvery =
        Parameter.DurationOrNever("flip_every", "never", "Time until it takes the id again.");

    private readonly List<string> _rivals = [];
    private int _rivalCount;

    // Reported in mesos/kafka#82.
    public override FaultDefinition Definition => new()
    {
        Id = "framework.duel",
        Rank = 15,
        Title = "A second scheduler takes the framework's id",
        Keywords = "split brain, takeover, fencing, two schedulers",
        Target = FaultTargetKind.Framework,
        Does = "A second scheduler subscribes with the framework's id and FrameworkInfo. The old "
            + "stream gets ERROR 'Framework failed over' and ends, and calls with its stream id "
            + "get 400. The second scheduler does nothing, and leaves after a while.",
        Must = "Step down when another scheduler takes over; do not fight for the id. The winner "
            + "reconciles.",
        Heals = "The second scheduler leaves at once.",
        Evidence = ["src/tests/fault_tolerance_tests.cpp"],
        Parameters = [StealFor, FlipEvery],
        Ignored = [.. IgnoredParameters.AfterHealing(StealFor, FlipEvery)],
    };

    public override bool MayLinger => _rivals.Count > 0;

    public override void Heal()
    {
        foreach (var rival in _rivals.ToArray())
        {
            Leave(rival);
        }
    }

    public bool CanAct(in FaultSubject target) =>
        target.Framework is { StreamId: { } stream } && !_rivals.Contains(stream);

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // set for this target kind
        var rival = $"twin-{Rule.Number}-{_rivalCount}";
        _rivalCount++;
        _rivals.Add(rival);
        Simulator.InternalStreams.Open(rival, reader: null);
        Simulator.Frameworks.SubscribeWithoutFaults(rival, new Protocol.V1.Scheduler.Call
        {
            Type = Protocol.V1.Scheduler.CallType.Subscribe,
            FrameworkId = framework.Id,
            Subscribe = new() { FrameworkInfo = framework.Info },
        });
        After(Draw(StealFor, target), () => Leave(rival));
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

    private void Leave(string rival)
    {
        _rivals.Remove(rival);
        Simulator.Frameworks.OnStreamClosed(rival);
        Simulator.InternalStreams.Forget(rival);
    }
}
