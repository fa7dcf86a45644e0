using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging;

namespace MesosMock.EndToEndTests.Production;

/// <summary>A mock master that speaks TLS, clients that trust it, and its warnings.</summary>
internal sealed class TlsMaster(MasterServer server, TlsMaster.WarningLog log, TestClock clock)
    : IAsyncDisposable
{
    public MasterServer Server => server;

    public TestClock Clock => clock;

    public int Port => server.EndPoint.Port;

    public IReadOnlyCollection<string> Warnings => log.Lines;

    public static async Task<TlsMaster> StartAsync(
        TlsOptions? tls = null, Func<MasterServerOptions, MasterServerOptions>? configure = null)
    {
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = new() { Seed = 1 },
            Tls = (tls ?? new()) with { IsEnabled = true },
        };
        var log = new WarningLog();
        var clock = new TestClock();
        var server = await MasterServer.StartAsync(
            configure?.Invoke(options) ?? options, log, clock);
        return new(server, log, clock);
    }

    /// <summary>The options of a client that trusts only one certificate authority.</summary>
    public static SslClientAuthenticationOptions Trusting(string authority, string host)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPem(authority);
        return new() { TargetHost = host, CertificateChainPolicy = policy };
    }

    /// <summary>Asks for the master's health over a connection of its own.</summary>
    /// <returns>The status; null if the connection was closed without an answer.</returns>
    public static async Task<int?> AskAsync(int port, SslClientAuthenticationOptions client)
    {
        using var connection = new RawConnection(port);
        await connection.StartTlsAsync(client);
        connection.Send("GET", "/health", "", "Connection: close");
        return await connection.ReadToEndAsync() is { Length: > 0 } answer
            ? new RawResponse(answer).Status
            : null;
    }

    public SslClientAuthenticationOptions Client(string host = "localhost") =>
        Trusting(server.Authority!, host); // Tests with their own certificate do not ask.

    public async Task<RawConnection> ConnectAsync(RawConnection? connection = null)
    {
        connection ??= new(Port);
        await connection.StartTlsAsync(Client());
        return connection;
    }

    public async Task<RawResponse> AskAsync(
        string method, string path, string body = "", params string[] headers)
    {
        using var connection = await ConnectAsync();
        connection.Send(method, path, body, headers);
        return await connection.ReadResponseAsync();
    }

    public Task WarnsAsync(string words) => Patience.UntilAsync(() => Task.FromResult(
        Warnings.Any(line => line.Contains(words, StringComparison.Ordinal))
            ? null
            : $"no warning with \"{words}\" in: {string.Join('\n', Warnings)}"));

    public ValueTask DisposeAsync() => server.DisposeAsync();

    internal sealed class WarningLog : ILoggerFactory, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                Lines.Enqueue($"{formatter(state, exception)}{exception}");
            }
        }

        public void Dispose() => Lines.Clear();
    }
}
