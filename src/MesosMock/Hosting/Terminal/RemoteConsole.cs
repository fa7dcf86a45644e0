using System.Text.Json;

namespace MesosMock.Hosting;

/// <summary>A console for a mock master in another process, which keeps running when the console
/// closes.</summary>
internal static class RemoteConsole
{
    private const ulong UnknownSeed = 0;
    private const int Unauthorized = 401;

    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(4);

    /// <summary>Runs the console until the user quits.</summary>
    /// <param name="settings">Has the console's settings, and the file of <c>--html</c>.</param>
    /// <param name="address">Address of the mock.</param>
    /// <param name="access">Credentials and certificates for the mock.</param>
    /// <param name="errors">Gets the results, or one line if no console can be opened.</param>
    /// <param name="cancellationToken">Cancelled by SIGINT and SIGTERM.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(
        Settings settings,
        Uri address,
        ClientAccess access,
        TextWriter errors,
        CancellationToken cancellationToken)
    {
        var term = Environment.GetEnvironmentVariable("TERM");
        if (TerminalCapabilities.FindProblem(term) is { } reason)
        {
            errors.WriteLine($"mesosmock: cannot open a console: {reason}; "
                + "mesosmock ctl works without one");
            return ExitCodes.Usage;
        }

        using var client = MockAddress.Connect(address, access, errors);
        if (client is null)
        {
            return ExitCodes.Usage;
        }

        try
        {
            // Report a wrong address or credential here, before the console opens.
            var reading = ReadSeedAsync(client, cancellationToken);
            var silence = Task.Delay(SilenceMax, CancellationToken.None);
            if (await Task.WhenAny(reading, silence) == silence)
            {
                errors.WriteLine($"mesosmock: waiting for an answer of {address.OriginalString}");
            }

            var seed = await reading;
            var master = await FindMasterAsync(client, address, cancellationToken);
            var results = new ResultKeeper(settings.HtmlFile, TimeProvider.System);
            var facts = ConsoleSession.FactsOf(settings.Console, seed) with
            {
                IsRemote = true,
                ListOwnWriteFailures = () => results.Failures.All,
            };
            await using var cluster = new RemoteCluster(address, access, TimeProvider.System);
            var opening = OpenAsync(
                settings.Console, facts, client, (master, cluster), cancellationToken);
            await Task.Run(() => results.FollowAsync(SourceOf(cluster), opening), default);
            var fault = await opening;
            results.Finish(listed: [], outcome: null).ForEach(errors.WriteLine);
            if (fault is null)
            {
                return results.Failures.All is [] ? ExitCodes.Good : ExitCodes.Refused;
            }

            errors.WriteLine(
                $"the console stopped by an internal error; the mock goes on: {fault}");
            return ExitCodes.Internal;
        }
        catch (ControlException denial)
        {
            errors.WriteLine($"mesosmock: {denial.Message}");
            return ExitCodes.Refused;
        }
        catch (HttpRequestException error)
        {
            errors.WriteLine(MockAddress.Describe(address, error));
            return ExitCodes.NotReachable;
        }
        catch (IOException error)
        {
            // The theme file has an error, which is reported to the user.
            errors.WriteLine(error.Message);
            return ExitCodes.Usage;
        }
    }

    private static ResultSource SourceOf(RemoteCluster cluster)
    {
        return new(
            () => Task.FromResult(Read()), () => Task.FromResult(cluster.Newest));

        ClusterResults? Read() => cluster.Newest is { } view
            ? new(view.StartedAt, view.Stories, cluster.Checks.Runs, view.Lint)
            {
                Now = view.Now,
                Jobs = view.Tested?.Jobs,
            }
            : null;
    }

    /// <exception cref="ControlException">The mock refuses the credential.</exception>
    private static async Task<ulong> ReadSeedAsync(
        ControlClient client, CancellationToken cancellationToken)
    {
        try
        {
            return (await client.GetStateAsync("seed", cancellationToken: cancellationToken)).Seed;
        }
        catch (Exception error) when (error is JsonException
            or ControlException { Status: not Unauthorized })
        {
            // A server other than a mock answers at this address; the console reports that.
            return UnknownSeed;
        }
    }

    /// <summary>The URL for frameworks, which differs from that of a control port.</summary>
    private static async Task<string> FindMasterAsync(
        ControlClient client, Uri address, CancellationToken cancellationToken)
    {
        try
        {
            var connection = await client.ConnectAsync(cancellationToken);
            return connection.FindMaster(address);
        }
        catch (Exception error) when (error is JsonException or ControlException)
        {
            // A server other than a mock answers at this address; the console reports that.
            return address.OriginalString;
        }
    }

    /// <returns>The internal error; null if the user quit.</returns>
    private static async Task<Exception?> OpenAsync(
        ConsoleSettings settings,
        ConsoleFacts facts,
        ControlClient client,
        (string MasterUrl, RemoteCluster Cluster) mock,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var cluster = mock.Cluster;
        using var console = ConsoleSession.Open(settings, facts);
        using var signals = RunCommand.HandleSignals(console, stop.Cancel);
        using var hangUp = new HangUp(stop);
        cluster.ProblemChanged += console.ShowConnection;
        cluster.Restarted += () => _ = BeginRunAsync(console, client, stop.Token);
        console.OfferChecks(cluster.Checks);
        console.Attach(cluster, cluster.Traffic, cluster.Journal, mock.MasterUrl);
        cluster.Start();
        var stopped = Task.Delay(Timeout.InfiniteTimeSpan, stop.Token);
        await Task.WhenAny(console.Ended, stopped);
        return console.Ended.Exception?.InnerException;
    }

    private static async Task BeginRunAsync(
        ConsoleHost console, ControlClient client, CancellationToken cancellation)
    {
        try
        {
            console.BeginRun(await ReadSeedAsync(client, cancellation));
        }
        catch (Exception error) when (error is HttpRequestException or ControlException
            or OperationCanceledException)
        {
            // The mock is gone again. The console reports that, and notices the next restart.
            console.BeginRun(UnknownSeed);
        }
    }
}
