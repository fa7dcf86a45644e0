using System.Net;
using System.Net.Sockets;

namespace MesosMock.Server.Processes;

internal sealed class TaskCheckRunner(ProcessTrees trees) : IDisposable
{
    // The results of a TCP check.
    private const int Connected = 0;
    private const int NotConnected = 1;

    // .NET timers cannot wait much longer, so a longer timeout counts as none.
    private static readonly TimeSpan TimeoutMax = TimeSpan.FromDays(30);

    private readonly HttpClient _http = LocalHttp.Create(isTrusting: true);

    /// <returns>The result, as in <see cref="Command.CheckDone"/>.</returns>
    public async Task<int?> RunAsync(CheckTarget target, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        if (target.Timeout > TimeSpan.Zero && target.Timeout < TimeoutMax)
        {
            limit.CancelAfter(target.Timeout);
        }

        try
        {
            var check = target switch
            {
                { Program: { } program } => RunProgramAsync(program, limit.Token),
                { Url: { } url } => GetAsync(url, limit.Token),
                _ => ConnectAsync(target, limit.Token),
            };
            return await check.ConfigureAwait(false);
        }
        catch (Exception error) when (error is OperationCanceledException or HttpRequestException
            or FormatException or ArgumentException or NotSupportedException or Win32Exception
            or IOException)
        {
            // The simulator decides what a check without a result means for its task.
            return null;
        }
    }

    public void Dispose() => _http.Dispose();

    private static async Task<int?> ConnectAsync(
        CheckTarget target, CancellationToken cancellationToken)
    {
        try
        {
            var address = target.IsIPv6 ? IPAddress.IPv6Loopback : IPAddress.Loopback;
            using var socket = await LocalHttp
                .ConnectAsync([address], int.CreateSaturating(target.Port), cancellationToken)
                .ConfigureAwait(false);
            return Connected;
        }
        catch (SocketException)
        {
            return NotConnected;
        }
    }

    private async Task<int?> RunProgramAsync(
        ProgramLaunch program, CancellationToken cancellationToken)
    {
        var tree = trees.Start(program, output: null, errors: null);
        var status =
            await trees.WaitAsync(tree, linger: null, cancellationToken).ConfigureAwait(false);
        return WaitStatus.ExitCodeOf(status);
    }

    private async Task<int?> GetAsync(string url, CancellationToken cancellationToken)
    {
        using var response =
            await LocalHttp.GetAsync(_http, new Uri(url), cancellationToken).ConfigureAwait(false);

        // curl fails if the body hangs or is cut (src/checks/checker_process.cpp, httpCheck).
        await response.Content.CopyToAsync(Stream.Null, cancellationToken).ConfigureAwait(false);
        return (int)response.StatusCode;
    }
}
