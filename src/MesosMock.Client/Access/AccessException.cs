namespace MesosMock.Demo;

/// <summary>A connection failed because of TLS, or possibly so.</summary>
/// <param name="message">What is wrong, and what to do.</param>
/// <param name="inner">The error of .NET.</param>
public sealed class AccessException(string message, HttpRequestException inner)
    : HttpRequestException(inner.HttpRequestError, message, inner);
