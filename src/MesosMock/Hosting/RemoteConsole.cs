using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Hosting;

/// <summary>A console for a mock master in another process, which keeps running when the console
/// closes.</summary>
internal static class RemoteConsole
{
    private static readonly CtlRequest SeedRequest = new("state?only=seed", null);

    /// <summary>Runs the console until the user quits.</summary>
    /// <param name="settings">Settings of the console.</param>
    /// <param name="address">Address of the mock.</param>
    /// <param name="access">How to get in there.</param>
    /// <param name="errors">Gets one line if no console can be opened.</param>
    /// <param name="cancellationToken">Cancelled by SIGINT and SIGTERM.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(
        ConsoleSettings settings,
        Uri address,
        ClientAccess access,
        TextWriter errors,
        CancellationToken cancellationToken)
    {
        if (TerminalCapabilities.Refuse(Environment.GetEnvironmentVariable("TERM")) is { } reason)
        {
            errors.WriteLine($"mesosmock: cannot open a console: {reason}; "
                + "mesosmock ctl works without one");
            return ExitCodes.Usage;
        }

        using var client = CtlClient.Create(address, access, errors);
        if (client is null)
        {
            return ExitCodes.Usage;
        }

        try
        {
            // Report a wrong address or credential here, before the console opens.
            var answer = await client.SendAsync(SeedRequest, cancellationToken);
            if (answer.Denial is { } denial)
            {
                errors.WriteLine($"mesosmock: {denial}");
                return ExitCodes.Refused;
            }

            var facts = new ConsoleFacts
            {
                Seed = SeedOf(answer),
                IsReadOnly = settings.IsReadOnly,
                IsRemote = true,
                Themes = ThemeNames.All,
            };
            if (await OpenAsync(
                settings, facts, client, (address, access), cancellationToken)
                is not { } fault)
            {
                return ExitCodes.Good;
            }

            errors.WriteLine(
                $"the console stopped by an internal error; the mock goes on: {fault}");
            return ExitCodes.Internal;
        }
        catch (HttpRequestException error)
        {
            errors.WriteLine(MockAddress.Describe(address, error));
            return ExitCodes.NotReachable;
        }
        catch (IOException error)
        {
            // An error in the theme file.
            errors.WriteLine(error.Message);
            return ExitCodes.Usage;
        }
    }

    /// <summary>Reads the seed of the mock; 0 if the response has none.</summary>
    private static ulong SeedOf(CtlAnswer answer)
    {
        try
        {
            return answer.IsGood ? (ulong?)JsonNode.Parse(answer.Text)?["seed"] ?? 0 : 0;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException
            or FormatException)
        {
            // Another server answers; the console reports that.
            return 0;
        }
    }

    /// <returns>The internal error; null if the user quit.</returns>
    private static async Task<Exception?> OpenAsync(
        ConsoleSettings settings,
        ConsoleFacts facts,
        CtlClient client,
        (Uri Address, ClientAccess Access) mock,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await using var cluster = new RemoteCluster(
            mock.Address, TimeProvider.System, mock.Access.CreateClient);
        using var console = ConsoleSession.Open(settings, facts);
        using var signals = OperatingSystem.IsLinux()
            ? new ConsoleSignals(console, stop.Cancel)
            : null;
        using var hangUp = new HangUp(stop);
        cluster.ProblemChanged += console.ShowConnection;
        cluster.Restarted += () => _ = BeginRunAsync(console, client, stop.Token);
        console.Attach(cluster, cluster.Traffic, cluster.Journal, mock.Address.OriginalString);
        cluster.Start();
        var stopped = Task.Delay(Timeout.InfiniteTimeSpan, stop.Token);
        await Task.WhenAny(console.Ended, stopped);
        return console.Ended.Exception?.InnerException;
    }

    private static async Task BeginRunAsync(
        ConsoleHost console, CtlClient client, CancellationToken cancellation)
    {
        try
        {
            console.BeginRun(SeedOf(await client.SendAsync(SeedRequest, cancellation)));
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            // The mock is gone again. The console reports that, and notices the next restart.
            console.BeginRun(0);
        }
    }
}
