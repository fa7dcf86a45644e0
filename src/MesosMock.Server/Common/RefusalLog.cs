using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Common;

/// <summary>A logger for a mock without a log. It keeps only the reason why a client was last
/// refused before reaching the cluster.</summary>
internal sealed class RefusalLog : ILoggerFactory, ILogger
{
    private volatile string? _lastRefusal;

    /// <summary>The last log line about a client refused for its credentials or TLS; null if nobody
    /// was refused.</summary>
    public string? Last => _lastRefusal;

    /// <inheritdoc/>
    public ILogger CreateLogger(string categoryName) => this;

    /// <inheritdoc/>
    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    /// <inheritdoc/>
    public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

    /// <inheritdoc/>
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    /// <inheritdoc/>
    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (eventId.Id is ServerLog.AuthenticationFailedId or ServerLog.HandshakeFailedId)
        {
            _lastRefusal = formatter(state, exception);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
    }
}
