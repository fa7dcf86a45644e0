namespace MesosMock.Simulation.Faults;

internal sealed class ReadRefused : ReadFault
{
    private const int StatusMin = 400;
    private const int StatusMax = 599;

    // src/master/http.cpp, Master::Http::redirect: no master leads, or none is known.
    private const int Unavailable = 503;
    private const string NoLeader = "No leader elected";

    // src/slave/http.cpp, Http::state.
    private const string Recovering = "Agent has not finished recovery";

    private static readonly TypedParameter<IReadOnlyList<int>> Status = Parameter.Integers(
        "status", "503", StatusMin, StatusMax, "HTTP statuses; each refusal picks one at random.");

    // Reported in mesos/mesos_exporter#24.
    public override FaultDefinition Definition => new()
    {
        Id = "read.refused",
        Rank = 70,
        Title = "State endpoints refuse requests",
        Keywords = "HTTP error, 503, API unavailable",
        Target = FaultTargetKind.Endpoint,
        Does = "A read gets 503 \"No leader elected\", or another error status.",
        Must = "Keep the last known state, and retry after a pause.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["src/master/http.cpp"],
        Parameters = [Endpoints, Status, Agents],
    };

    protected override CallReply Answer(in FaultSubject subject)
    {
        var status = DrawItem("status", Value(Status), subject);
        var text = $"{status}";
        if (status == Unavailable)
        {
            text = subject.Agent is null ? NoLeader : Recovering;
        }

        return new CallReply(status, text, new ReplyContent.Spoilt(ReplySpoil.None));
    }
}
