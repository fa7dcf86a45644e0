using MesosMock.Demo;
using MesosMock.Scenarios.Live;
using MesosMock.Scenarios.Supervision;
using Microsoft.Extensions.Logging;
using ActionLanguage = MesosMock.Simulation.Actions;

namespace MesosMock.Testing;

/// <summary>What differs between a mock in this process and one in another.</summary>
internal interface IMockHandle : IAsyncDisposable
{
    /// <summary>Has the state folder and the test's frameworks for the current cluster.</summary>
    Supervisor Supervisor { get; }

    /// <inheritdoc cref="MockCluster.ResetAsync"/>
    Task<ActionReport> ResetAsync(
        string line, ControlClient control, ClusterWaits waits, CancellationToken cancellation);
}

/// <summary>The action that replaces the cluster.</summary>
internal static class ClusterReset
{
    public const string Line = ActionLanguage.ClusterActions.Reset;

    public static bool IsLine(string? line) =>
        line is not null && ActionLines.Parse(line)?.Action.Info.Name == Line;
}

/// <summary>A mock in another process.</summary>
internal sealed class RemoteMock : IMockHandle
{
    public Supervisor Supervisor { get; private set; } = CreateSupervisor();

    /// <summary>Finds the control API and the master, given the URL of either.</summary>
    /// <returns>The client; the master's URL; and that URL without a path of the mock.</returns>
    public static async Task<(ControlClient Control, Uri Master, Uri Root)> ConnectAsync(
        Uri url, ClientAccess access, CancellationToken cancellationToken)
    {
        var session = new TestSession(TimeProvider.System) { WaitsOutRefusals = true };
        var (control, first) = await GreetAsync(url).ConfigureAwait(false);
        var last = first;
        if (first.ControlUrl is { } other)
        {
            control.Dispose();

            // The client appends the path of the API again.
            var api = new Uri(ControlClient.RootOf(url), $"{other}/");
            (control, last) = await GreetAsync(new(api, "../..")).ConfigureAwait(false);
        }

        foreach (var warning in last.Warnings ?? [])
        {
            System.Console.WriteLine($"warning: {warning}");
        }

        return (control, first.Url ?? url, new(first.FindMaster(url)));

        async Task<(ControlClient, MockConnection)> GreetAsync(Uri address)
        {
            var client = ControlClient.Create(address, access);
            client.Session = session;
            try
            {
                return (client, await client.ConnectAsync(cancellationToken).ConfigureAwait(false));
            }
            catch
            {
                client.Dispose();
                throw;
            }
        }
    }

    /// <summary>The reset goes on after a cancellation, so the waits must follow it.</summary>
    public Task<ActionReport> ResetAsync(
        string line, ControlClient control, ClusterWaits waits, CancellationToken cancellation) =>
        ReplaceClusterAsync(line, control, waits).WaitAsync(cancellation);

    public ValueTask DisposeAsync() => Supervisor.DisposeAsync();

    private static Supervisor CreateSupervisor() => new(new(), TimeProvider.System);

    private async Task<ActionReport> ReplaceClusterAsync(
        string line, ControlClient control, ClusterWaits waits)
    {
        // The frameworks end first, or they would subscribe to the fresh cluster.
        await waits.EndClusterAsync().ConfigureAwait(false);
        await Supervisor.DisposeAsync().ConfigureAwait(false);
        Supervisor = CreateSupervisor();
        var report = await control.ActAsync(line, CancellationToken.None).ConfigureAwait(false);
        waits.Start = 0;
        return report;
    }
}

/// <summary>A mock in this process, through all its resets. Any client may ask for one.</summary>
internal sealed class OwnMock : IMockHandle
{
    private readonly ClusterOptions _configured;
    private readonly FrameworkPlan _plan;
    private readonly ILoggerFactory _loggers;
    private readonly PrivateFolder _folder = new();
    private readonly TaskCompletionSource _end =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private volatile SupervisedMock _current = null!; // set by StartAsync
    private FreshClusterRequest _request = new();
    private Task _serving = Task.CompletedTask;

    // Has the files of the client's certificates, which outlast the first cluster.
    private ClientSetup? _setup;

    private OwnMock(ClusterOptions configured, FrameworkPlan plan, ILoggerFactory loggers)
    {
        _configured = configured;
        _plan = plan;
        _loggers = loggers;
    }

    public SupervisedMock Current => _current;

    public Supervisor Supervisor => _current.Supervisor;

    public IReadOnlyList<Uri> MasterUrls => [.. _current.Setup.Masters.Select(url => new Uri(url))];

    public static async Task<OwnMock> StartAsync(
        MasterServerOptions options, FrameworkPlan plan, ILoggerFactory loggers)
    {
        var mock = new OwnMock(options.Cluster, plan, loggers);
        try
        {
            options = options with { Tls = options.Tls.WithLastingAuthority(mock._folder) };
            await mock.StartClusterAsync(options).ConfigureAwait(false);
            return mock;
        }
        catch
        {
            mock._folder.Dispose();
            throw;
        }
    }

    public ClientAccess CreateAccess()
    {
        _setup ??= new(_current.Options, _current.Server);
        return new()
        {
            Credential = _setup.CredentialOf(DemoOptions.NameDefault),
            CaFile = _setup.CaFile,
            CertFile = _setup.CertFile,
        };
    }

    /// <summary>The client must work even during a TLS certificate fault, so that a test can heal
    /// it. No other server can answer at its port, since this process holds it.</summary>
    public ControlClient CreateControl(ClientAccess access)
    {
        var server = _current.Server;
        var url = ClientSetup.UrlOf(server, server.SpareControlEndPoint ?? server.EndPoint);
        return new(new Uri(url), access with { Insecure = true }, configure: null);
    }

    /// <summary>Begins to carry out the requests for a reset.</summary>
    /// <param name="endFrameworks">Ends the frameworks that the test has started.</param>
    public void Serve(Func<Task> endFrameworks) => _serving = Task.Run(async () =>
    {
        while (await Task.WhenAny(_end.Task, _request.Asked).ConfigureAwait(false) != _end.Task)
        {
            await ReplaceClusterAsync(endFrameworks).ConfigureAwait(false);
        }
    });

    public Task<ActionReport> ResetAsync(
        string line, ControlClient control, ClusterWaits waits, CancellationToken cancellation) =>
        control.ActAsync(line, cancellation);

    public async ValueTask DisposeAsync()
    {
        _end.TrySetResult();
        using (_folder)
        using (_setup)
        {
            await _serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _request.Answer(IClusterHost.NotStarted);
            await _current.DisposeAsync().ConfigureAwait(false);
        }
    }

    private async Task StartClusterAsync(MasterServerOptions options)
    {
        // A scenario's runner is bound to its cluster.
        var request = new FreshClusterRequest();
        var plan = _plan with { ClusterHost = _plan.Start is null ? new Resets(request) : null };
        _current = await SupervisedMock
            .StartAsync(options, plan, _loggers, TimeProvider.System, CancellationToken.None)
            .ConfigureAwait(false);
        _request = request;
    }

    private async Task ReplaceClusterAsync(Func<Task> endFrameworks)
    {
        var old = _current;
        var request = _request;
        await using var ending = old.ConfigureAwait(false);
        try
        {
            var handover = await Handover.BeginAsync(old, isReset: true).ConfigureAwait(false);
            if (request.ReturnsToConfiguration)
            {
                handover.ReturnTo(_configured);
            }

            await endFrameworks().ConfigureAwait(false);
            var options = await handover.ReleaseAsync().ConfigureAwait(false);
            await StartClusterAsync(options).ConfigureAwait(false);
            request.Answer(problem: null);
        }
        catch (Exception error)
        {
            // The client that has asked gets the cause, and the mock serves no further request.
            request.Answer($"the fresh cluster has not started: {error.Message}");
            throw;
        }
    }

    /// <summary>Refuses a replay, which only the command <c>mesosmock</c> can play.</summary>
    private sealed class Resets(FreshClusterRequest request) : IClusterHost
    {
        public Task<string?>? FreshCluster => request.FreshCluster;

        public string? Replay(ObservedView view, long? story) =>
            ActionLanguage.SchedulerActions.NoReplay;

        public string? Reset(bool keeps) => request.Reset(keeps);
    }
}
