using System.Net.Sockets;
using System.Text.Json;

namespace MesosMock.Load.Clients;

/// <summary>The concurrent parts of a load test, which run until it ends.</summary>
internal sealed class LoadParts : IDisposable
{
    private readonly CancellationTokenSource _ending = new();

    /// <summary>A token that is cancelled when the load test ends, which closes every
    /// connection.</summary>
    public CancellationToken Ending => _ending.Token;

    /// <summary>Runs a concurrent part of the load test, and counts an error if it throws before
    /// the test ends.</summary>
    public async Task GuardAsync(Tally tally, Func<Task> part)
    {
        try
        {
            await part();
        }
        catch (Exception exception) when (exception is IOException or SocketException
            or JsonException or OperationCanceledException or ObjectDisposedException)
        {
            // At the end, connections are closed while in use, which can raise any of these
            // exceptions.
            if (!Ending.IsCancellationRequested)
            {
                tally.AddError(exception.Message);
            }
        }
    }

    public Task EndAsync() => _ending.CancelAsync();

    public void Dispose() => _ending.Dispose();
}
