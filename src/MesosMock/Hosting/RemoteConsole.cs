using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Hosting;

/// <summary>A console for a mock master in another process, which keeps running when the console
/// closes.</summary>
internal static class RemoteConsole
{
    /// <summary>Runs the console until the user quits.</summary>
    /// <param name="settings">Settings of the console.</param>
    /// <param name="address">Address of the mock.</param>
    /// <param name="token">The token of its control API; null for none.</param>
    /// <param name="errors">Gets one line if no console can be opened.</param>
    /// <param name="cancellationToken">Cancelled by SIGINT and SIGTERM.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(
        ConsoleSettings settings,
        Uri address,
        string? token,
        TextWriter errors,
        CancellationToken cancellationToken)
    {
        if (TerminalCapabilities.Refuse(Environment.GetEnvironmentVariable("TERM")) is { } reason)
        {
            errors.WriteLine($"{CommandLineProgram.Name}: cannot open a console: {reason}; "
                + $"{CommandLineProgram.Name} {CtlCommand.Name} works without one");
            return ExitCodes.Usage;
        }

        try
        {
            // Report a wrong address here, before the console opens.
            using var client = new CtlClient(address, token);
            var facts = new ConsoleFacts
            {
                Seed = await ReadSeedAsync(client, cancellationToken),
                IsReadOnly = settings.IsReadOnly,
                IsRemote = true,
                Themes = ThemeFiles.Names,
            };
            if (await OpenAsync(
                settings, facts, client, (address, token), cancellationToken)
                is not { } fault)
            {
                return ExitCodes.Good;
            }

            errors.WriteLine($"stopped by an internal error: {fault.GetType().Name}: "
                + fault.Message.ReplaceLineEndings(" "));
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
    private static async Task<ulong> ReadSeedAsync(CtlClient client, CancellationToken cancellation)
    {
        var answer = await client.SendAsync(new("state?only=seed", null), cancellation);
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
        (Uri Address, string? Token) mock,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await using var cluster = new RemoteCluster(
            mock.Address, TimeProvider.System, mock.Token);
        using var console = ConsoleSession.Open(settings, facts);
        using var signals = OperatingSystem.IsLinux()
            ? new ConsoleSignals(console, stop.Cancel)
            : null;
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
            console.BeginRun(await ReadSeedAsync(client, cancellation));
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            // The mock is gone again. The console reports that, and notices the next restart.
            console.BeginRun(0);
        }
    }
}
