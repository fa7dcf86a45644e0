using System.Net;
using System.Runtime.InteropServices;
using MesosMock.Server.Agents;
using MesosMock.Simulation.Agents;

namespace MesosMock.CommandLine;

/// <summary>The process of a stand-in for <c>mesos-agent</c>. The agent itself lives in the
/// master's process, for as long as this process keeps its connection.</summary>
internal sealed class AgentStandIn(string name, AgentStartFlags flags, TextWriter log)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    // How long the agent stand-in waits for the master at shutdown, so that a hung master cannot
    // block its exit.
    private static readonly TimeSpan LastAnswerTime = TimeSpan.FromSeconds(5);

    // SIGUSR1, which .NET has no name for. macOS and the BSDs have another number.
    private static readonly PosixSignal UserSignal =
        (PosixSignal)(OperatingSystem.IsLinux() ? 10 : 30);

    private readonly AgentWorkDirectory? _directory =
        flags.WorkDirectory is { } root ? new(root) : null;

    private readonly HashSet<string> _linesSinceRegistration = [];

    public static async Task<int> RunAsync(StandIn standIn, TextWriter log)
    {
        using var shutdown = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(UserSignal, context =>
        {
            context.Cancel = true;
            shutdown.Cancel();
        });
        try
        {
            var flags = new AgentStartFlags(standIn.ReadFlags());
            return await new AgentStandIn(standIn.Name, flags, log).RunAsync(shutdown.Token);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            log.WriteLine(SafeText.Of($"{standIn.Name}: {error.Message}"));
            return ExitCodes.Usage;
        }
    }

    private async Task<int> RunAsync(CancellationToken shutdown)
    {
        flags.Problems.ForEach(Log);
        if (flags.Problems.Count > 0)
        {
            return ExitCodes.Usage;
        }

        if (string.Join(", ", flags.FindIgnored()) is { Length: > 0 } ignored)
        {
            Log($"no effect here: {ignored}");
        }

        try
        {
            while (true)
            {
                if (await TryRegisterAsync(shutdown) is { } exitCode)
                {
                    return exitCode;
                }

                await Task.Delay(RetryInterval, shutdown);
            }
        }
        catch (OperationCanceledException)
        {
            // SIGUSR1 arrived while there was no master to notify.
            return ShutDown();
        }
    }

    /// <returns>The exit code; null if the master is not there, or no longer.</returns>
    private async Task<int?> TryRegisterAsync(CancellationToken shutdown)
    {
        var saved = _directory?.Read() ?? new SavedAgentState(Exists: false, Id: null);
        if (await flags.FindMasterAsync(shutdown) is not { } master)
        {
            Log("Waiting for a master in ZooKeeper");
            return null;
        }

        using var http = flags.Access.CreateClient(master, handler => handler.UseProxy = false);
        using var response = await TryConnectAsync(http, master, shutdown);
        if (response is null or { StatusCode: >= HttpStatusCode.InternalServerError })
        {
            return null;
        }

        if (response.StatusCode != HttpStatusCode.SwitchingProtocols)
        {
            Log($"--master: {master.Authority} is no stand-in for mesos-master on this computer, "
                + "or needs its MESOSMOCK_TOKEN");
            return ExitCodes.Usage;
        }

        var link = new StandInLink(await response.Content.ReadAsStreamAsync(shutdown));
        await link.SendAsync(new(StandInMessageKind.Start, Flags: flags.ForMaster, Saved: saved));
        return await FollowAsync(link, master, saved.Id, shutdown);
    }

    private async Task<HttpResponseMessage?> TryConnectAsync(
        HttpClient http, Uri master, CancellationToken shutdown)
    {
        var url = new Uri(master, StandInLink.Path);
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        request.Headers.Connection.Add("Upgrade");
        request.Headers.Upgrade.ParseAdd(StandInLink.Protocol);
        try
        {
            return await http.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, shutdown);
        }
        catch (HttpRequestException error)
        {
            if (error is AccessException)
            {
                // Alternates between TLS and plain HTTP: the master's configuration file may turn
                // TLS on without the test suite knowing.
                flags.TriesTls = !flags.TriesTls;
            }

            // Retries until the master listens, since test suites start the master and the agent at
            // the same time.
            Log($"Waiting for the master at {master.Authority}: {error.Message}");
            return null;
        }
    }

    /// <returns>The exit code; null if the connection has ended.</returns>
    private async Task<int?> FollowAsync(
        StandInLink link, Uri master, string? savedId, CancellationToken shutdown)
    {
        using var deadline = new CancellationTokenSource();
        using var countdown = shutdown.Register(() => deadline.CancelAfter(LastAnswerTime));
        string? knownId = null;
        while (await link.ReceiveAsync(deadline.Token) is { } answer)
        {
            if (answer.Kind == StandInMessageKind.Refused)
            {
                Log($"{answer.Text}");
                return ExitCodes.Refused;
            }

            if (answer is not { Kind: StandInMessageKind.Registered, Text: { } id })
            {
                return answer.Kind == StandInMessageKind.Shutdown ? ShutDown() : null;
            }

            if (id != knownId)
            {
                knownId = id;
                _directory?.Save(id);
                _linesSinceRegistration.Clear();
                if (answer.Warning is { } warning)
                {
                    Log(warning);
                }

                // Test suites wait for these log lines of src/slave/slave.cpp.
                Log(id == savedId
                    ? $"Re-registered with master master@{master.Authority}"
                    : $"Registered with master master@{master.Authority}; given agent ID {id}");
            }

            await Task.Delay(StandInLink.PingInterval, shutdown)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var next = shutdown.IsCancellationRequested
                ? StandInMessageKind.Shutdown
                : StandInMessageKind.Ping;
            await link.SendAsync(new(next));
        }

        return null;
    }

    private int ShutDown()
    {
        _directory?.Forget();
        Log("Agent terminating");
        return ExitCodes.Good;
    }

    /// <summary>Logs a line, except those that each new attempt to reach the master would
    /// repeat.</summary>
    private void Log(string line)
    {
        if (_linesSinceRegistration.Add(line))
        {
            log.WriteLine(SafeText.Of($"{name}: {line}"));
        }
    }
}
