namespace MesosMock.Console.Remote;

/// <summary>The address of a remote mock, as error messages show it.</summary>
internal sealed class RemoteAddress(Uri url)
{
    public string Text { get; } = url.GetLeftPart(UriPartial.Path).TrimEnd('/');

    public bool IsHttps { get; } = url.Scheme == Uri.UriSchemeHttps;

    /// <summary>Says why a request failed. Only a TLS error has a useful message.
    /// </summary>
    public string Explain(Exception error) =>
        error is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
            ? error.Message
            : $"{Text} does not answer";
}
