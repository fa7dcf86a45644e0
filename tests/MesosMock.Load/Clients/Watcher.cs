using System.Net;
using MesosMock.Load.Http;

namespace MesosMock.Load.Clients;

/// <summary>A subscriber of the operator API that counts the task events it receives.</summary>
internal sealed class Watcher(LoadParts parts)
{
    private readonly TaskCompletionSource _subscribed = new(
        TaskCreationOptions.RunContinuationsAsynchronously);

    public Tally Tally { get; } = new();

    /// <summary>Completes when the stream has begun.</summary>
    public Task Subscribed => _subscribed.Task;

    /// <summary>Subscribes to the operator API and reads events until the load test ends; a stalled
    /// subscriber never reads.</summary>
    public Task StartAsync(IPEndPoint server, bool isStalled) => parts.GuardAsync(Tally, async () =>
    {
        using var connection = await Connection.SubscribeAsync(
            server, "/api/v1", """{"type":"SUBSCRIBE"}""", parts.Ending);
        _subscribed.SetResult();
        if (isStalled)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, parts.Ending);
        }

        await connection.ReadBodyAsync(new RecordSink(OnRecord));
        throw new IOException("an operator's event stream ended");
    });

    private void OnRecord(ReadOnlySpan<byte> record)
    {
        if (record.IndexOf("\"TASK_UPDATED\""u8) >= 0 || record.IndexOf("\"TASK_ADDED\""u8) >= 0)
        {
            Tally.WatcherEvents++;
        }
    }
}
