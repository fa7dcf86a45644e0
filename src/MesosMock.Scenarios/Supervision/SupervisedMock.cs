using Microsoft.Extensions.Logging;

namespace MesosMock.Scenarios.Supervision;

/// <summary>A server with its supervisor. All code that hosts mocks starts and ends them through
/// this class.</summary>
internal sealed class SupervisedMock : IAsyncDisposable
{
    private SupervisedMock(MasterServerOptions options, MasterServer server, Supervisor supervisor)
    {
        Options = options;
        Server = server;
        Supervisor = supervisor;
        Setup = new ClientSetup(options, server);
    }

    public MasterServerOptions Options { get; }

    public MasterServer Server { get; }

    public Supervisor Supervisor { get; }

    public ClientSetup Setup { get; }

    /// <summary>Starts a mock that is ready for its framework.</summary>
    /// <exception cref="IOException">The command of <c>--reset</c> has failed, or ZooKeeper
    /// has a real cluster or does not name the leader.</exception>
    public static async Task<SupervisedMock> StartAsync(
        MasterServerOptions options,
        FrameworkPlan plan,
        ILoggerFactory loggers,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        var supervisor = new Supervisor(plan, time);
        options = options with { Scheduler = supervisor };
        var server = await MasterServer.StartAsync(options, loggers, time).ConfigureAwait(false);
        var mock = new SupervisedMock(options, server, supervisor);
        try
        {
            supervisor.StartWatch?.Requests = server.Notes;
            supervisor.Attach(mock.CreateSettings, server.Tick, server.FindMoment);
            await supervisor.BeginAsync(cancellationToken).ConfigureAwait(false);

            // Without the placeholder, a framework may know ZooKeeper from a variable or a file.
            // The wait follows --reset, which may start ZooKeeper or clear it. A real cluster there
            // refuses the start, but ends no reset that starts no framework.
            var hasFramework =
                plan.MentionsZooKeeper || plan.Command is not null || options.IsDrivenByTest;
            if (hasFramework || options.Predecessor is null)
            {
                await server.AwaitZooKeeperAsync(plan.MentionsZooKeeper, cancellationToken)
                    .ConfigureAwait(false);
            }

            return mock;
        }
        catch
        {
            await mock.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        Server.EndJumps();
        try
        {
            // The processes end before the mock does, so that the framework can unsubscribe.
            await Supervisor.DisposeAsync().ConfigureAwait(false);
        }
        finally
        {
            await Server.DisposeAsync().ConfigureAwait(false);
            Setup.Dispose();
        }
    }

    private FrameworkSettings CreateSettings() => Setup.ForFrameworks() with
    {
        More = [("zk", Server.ZooKeeperRelayUrl?.Reveal() ?? Options.ZooKeeper)],
    };
}
