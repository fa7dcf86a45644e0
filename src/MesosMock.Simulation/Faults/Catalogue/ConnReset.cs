namespace MesosMock.Simulation.Faults;

internal sealed class ConnReset : Fault, IActiveFault
{
    private static readonly TypedParameter<StreamCut> How = Parameter.Choice(
        "how", StreamCut.Rst, "How the stream ends; mid-record is a reset inside a record.");

    private static readonly TypedParameter<int> Flap = Parameter.Integer(
        "flap",
        byDefault: 1,
        min: 1,
        max: 10_000,
        "Number of breaks, if the framework subscribes again.");

    private static readonly TypedParameter<DurationDistribution> FlapEvery = Parameter.Duration(
        "flap_every", "5s", "Time from one break to the next.");

    // Reported in mesos/mesos-go#239.
    public override FaultDefinition Definition => new()
    {
        Id = "conn.reset",
        Rank = 18,
        Title = "The event stream is reset",
        Keywords = "connection reset, broken pipe, ECONNRESET, flaky network",
        Target = FaultTargetKind.Framework,
        Does = "The stream is reset or closed. Calls get 403 'Framework is not subscribed' until "
            + "the framework subscribes again. After that, calls with the old stream id get 400.",
        Must = "Subscribe again with backoff, and use the new stream id. Meanwhile, queue calls or "
            + "let them fail.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["docs/scheduler-http-api.md, Disconnections"],
        Parameters = [How, Flap, FlapEvery],
        Ignored =
        [
            IgnoredParameters.With(Flap, breaks => breaks == 1, FlapEvery),
            .. IgnoredParameters.AfterHealing(FlapEvery),
        ],
    };

    public bool CanAct(in FaultSubject target) => target.Framework is { IsConnected: true };

    public void Act(in FaultSubject target) =>
        Cut(target.Framework!, Value(Flap)); // set for this target kind

    private void Cut(Framework framework, int cutsLeft)
    {
        Simulator.Frameworks.Cut(framework, Value(How));
        if (cutsLeft > 1)
        {
            var pause = Draw(FlapEvery, FaultSubject.Of(framework));
            After(pause, () => Cut(framework, cutsLeft - 1));
        }
    }
}
