using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace MesosMock.EndToEndTests.Readers;

public sealed class AgentPortTests
{
    [Fact]
    public async Task A_mock_that_picks_agent_ports_tries_three_times_if_one_is_taken()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        using var log = new ErrorCount();

        // No test can foresee the picked port, so a group's own port stands for it.
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        var options = new MasterServerOptions
        {
            Port = 0,
            Cluster = new() { AgentPort = 0, Agents = [new() { Count = 1, Port = port }] },
        };

        await Assert.ThrowsAsync<IOException>(
            () => MasterServer.StartAsync(options, log, TimeProvider.System));

        Assert.Equal(3, log.Errors);
    }

    private sealed class ErrorCount : ILoggerFactory, ILogger
    {
        public int Errors { get; private set; }

        public ILogger CreateLogger(string categoryName) => this;

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Error;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter) => Errors++;

        public void Dispose()
        {
        }
    }
}
