namespace MesosMock.Console.Remote;

/// <summary>The URLs of a mock, from the address of its master or its control API.</summary>
internal sealed class RemoteAddress(Uri url)
{
    private readonly Uri _control = new(url, "/mesosmock/v1/");

    public string Text { get; } = url.GetLeftPart(UriPartial.Authority);

    public bool IsHttps { get; } = url.Scheme == Uri.UriSchemeHttps;

    /// <summary>Every Mesos master has this endpoint; a mock identifies itself here.</summary>
    public Uri Version { get; } = new(url, "/version");

    public Uri Of(string path) => new(_control, path);

    /// <summary>Says why a request failed. Only trouble with TLS has a cause worth telling.
    /// </summary>
    public string Explain(Exception error) =>
        error is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
            ? error.Message
            : $"{Text} does not answer";
}
