using MesosMock.Client.Control;

namespace MesosMock.Console.Remote;

/// <summary>The address of a remote mock, as error messages show it.</summary>
internal sealed class RemoteAddress(Uri url)
{
    public string Text { get; } = url.GetLeftPart(UriPartial.Path).TrimEnd('/');

    public bool IsHttps { get; } = url.Scheme == Uri.UriSchemeHttps;

    /// <summary>Says why a request failed. Only a TLS error and a lost answer have a useful
    /// message.</summary>
    public string Explain(Exception error) =>
        error is LostAnswerException or { InnerException: LostAnswerException }
            or HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
            ? error.Message
            : $"{Text} does not answer";
}
