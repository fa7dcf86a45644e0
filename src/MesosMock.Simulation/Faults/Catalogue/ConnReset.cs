namespace MesosMock.Simulation.Faults;

internal sealed class ConnReset : Fault, IActiveFault
{
    private static readonly TypedParameter<StreamCut> How = Parameter.Choice(
        "how", StreamCut.Rst, "Reset, closed, or reset within a record.");

    private static readonly TypedParameter<int> Flap = Parameter.Integer(
        "flap", 1, 1, 10_000, "How often, if the framework subscribes again.");

    private static readonly TypedParameter<DurationDistribution> FlapEvery = Parameter.Duration(
        "flap_every", "5s", "Time from one break to the next.");

    public override FaultDefinition Definition => new()
    {
        Id = "conn.reset",
        Rank = 18,
        Title = "The stream breaks off",
        Target = FaultTargetKind.Framework,
        Does = "The stream's connection is reset or closed. Until the framework subscribes again, "
            + "its calls get 403 'Framework is not subscribed'. After that, calls with the old "
            + "stream id get 400.",
        Must = "Subscribe again with backoff and use the new stream id. Meanwhile, hold calls back "
            + "or let them fail.",
        Heals = "Streams are left alone.",
        Evidence = ["mesos/mesos-go#239", "docs/scheduler-http-api.md, Disconnections"],
        Parameters = [How, Flap, FlapEvery],
    };

    public bool CanAct(in FaultSubject target) => target.Framework is { IsConnected: true };

    public void Act(in FaultSubject target) =>
        Cut(target.Framework!, Value(Flap)); // set for this target kind

    private void Cut(Framework framework, int left)
    {
        Simulator.Frameworks.Cut(framework, Value(How));
        if (left > 1)
        {
            var pause = Draw(FlapEvery, FaultSubject.Of(framework));
            After(pause, () => Cut(framework, left - 1));
        }
    }
}
