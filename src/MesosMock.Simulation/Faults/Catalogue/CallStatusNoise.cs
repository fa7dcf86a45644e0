namespace MesosMock.Simulation.Faults;

internal sealed class CallStatusNoise : CallFault, ISubscribeFault
{
    private const int StatusMin = 400;
    private const int StatusMax = 599;

    private static readonly TypedParameter<IReadOnlyList<int>> Status = Parameter.Integers(
        "status",
        "429,500,503",
        StatusMin,
        StatusMax,
        "HTTP statuses; each refusal picks one at random.");

    private static readonly TypedParameter<DurationDistribution?> RetryAfter =
        Parameter.DurationOrNever("retry_after", "5s", "The value of the Retry-After header.");

    private static readonly TypedParameter<BodyKind> Body = Parameter.Choice(
        "body", BodyKind.Html, "The format of the response body.");

    // Reported in Dataman-Cloud/swan#338 and Shopify/toxiproxy#50.
    public override FaultDefinition Definition => new()
    {
        Id = "call.status-noise",
        Rank = 45,
        Title = "Calls get the HTTP errors of a proxy",
        Keywords = "HTTP error, 5xx, 502, 503, bad gateway, rate limit, load balancer",
        Target = FaultTargetKind.Call,
        Does = "A call, even SUBSCRIBE, is refused as by a proxy: with a 4xx or 5xx, a Retry-After "
            + "header and an HTML page.",
        Must = "Retry with backoff, respect Retry-After, and do not parse the page.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Calls, Status, RetryAfter, Body],
    };

    /// <summary>Whether each refusal says that the credentials are wrong.</summary>
    public bool IsUnauthorized => Value(Status) is [401];

    private enum BodyKind
    {
        Html,
        Text,
    }

    protected override CallReply Answer(in FaultSubject subject)
    {
        var status = DrawItem("status", Value(Status), subject);
        TimeSpan? pause = DrawOrNever(RetryAfter, subject);
        var isHtml = Value(Body) == BodyKind.Html;
        var text = isHtml
            ? $"<html><head><title>{status}</title></head><body><h1>{status}</h1></body></html>"
            : $"{status}";
        return new CallReply(
            status,
            text,
            new ReplyContent.Spoilt(ReplySpoil.None, RetryAfter: pause, IsHtml: isHtml));
    }
}
