using System.Text.Json.Nodes;

namespace MesosMock.Client.Control;

/// <summary>A request that acts has got no answer, and may have reached the mock. Nobody repeats
/// it.</summary>
internal sealed class LostAnswerException(Uri root, Exception cause) : HttpRequestException(
    (cause as HttpRequestException)?.HttpRequestError ?? HttpRequestError.Unknown,
    InDoubt + Describe(root, cause),
    cause)
{
    public const string InDoubt = "the action may or may not have run: ";

    /// <summary>Whether a request changes the cluster.</summary>
    public static bool Acts(string route, JsonObject? body) =>
        body is not null && (body["action"] is not null || route is "checks" or "checks/cancel");

    /// <summary>Whether an error may have come after the request was sent.</summary>
    public static bool MayHaveArrived(Exception error) => error switch
    {
        HttpRequestException failure => !TestSession.IsRefused(failure)
            && failure.HttpRequestError is not (HttpRequestError.NameResolutionError
                or HttpRequestError.ConnectionError
                or HttpRequestError.SecureConnectionError
                or HttpRequestError.ProxyTunnelError),
        OperationCanceledException { InnerException: TimeoutException } => true,
        _ => false,
    };

    private static string Describe(Uri root, Exception cause) => cause is AccessException
        ? cause.Message
        : $"{MockAddress.WithoutUser(root.AbsoluteUri)} does not answer";
}
