namespace MesosMock.Testing;

/// <summary>A connection failure that was, or may have been, caused by TLS.</summary>
/// <param name="message">What is wrong, and what to do.</param>
/// <param name="inner">The underlying .NET exception.</param>
public sealed class AccessException(string message, HttpRequestException inner)
    : HttpRequestException(inner.HttpRequestError, message, inner);
