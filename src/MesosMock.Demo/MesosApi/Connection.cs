using System.Text.Json;

namespace MesosMock.Demo.MesosApi;

/// <summary>An event stream, from SUBSCRIBE to its end.</summary>
/// <param name="client">Opens the stream.</param>
/// <param name="time">Real time, because heartbeats follow it.</param>
internal sealed class Connection(MasterClient client, TimeProvider time) : IDisposable
{
    private const int EventsAtOnceMax = 1000;

    private readonly CancellationTokenSource _stop = new();
    private readonly long _openedAt = time.GetTimestamp();
    private long _lastReadAt = time.GetTimestamp();

    /// <summary>Stream ID for all other calls; null until the stream is open.</summary>
    public string? StreamId { get; private set; }

    /// <summary>Whether the SUBSCRIBED event has arrived.</summary>
    public bool IsSubscribed { get; set; }

    /// <summary>Real time since the last byte arrived on the event stream.</summary>
    public TimeSpan Silence => time.GetElapsedTime(Volatile.Read(ref _lastReadAt));

    /// <summary>Real time since the stream was requested.</summary>
    public TimeSpan Age => time.GetElapsedTime(_openedAt);

    /// <summary>Opens the stream and reads it until it ends.</summary>
    /// <param name="frameworkId">Our ID; null before the first registration.</param>
    /// <param name="onEvents">Handles the events that have arrived together.</param>
    /// <returns>Why the stream ended, and how long to wait before a retry.</returns>
    public async Task<(string Reason, TimeSpan? RetryAfter)> RunAsync(
        string? frameworkId, Func<List<JsonElement>, Task> onEvents)
    {
        try
        {
            using var response = await client.SubscribeAsync(frameworkId, _stop.Token)
                .ConfigureAwait(false);
            if (!response.IsSuccessStatusCode)
            {
                var text = await response.Content.ReadAsStringAsync(_stop.Token)
                    .ConfigureAwait(false);
                return (client.Describe(response, text), MasterClient.RetryAfterOf(response));
            }

            StreamId = MasterClient.StreamIdOf(response);
            await using var body = await response.Content.ReadAsStreamAsync(_stop.Token)
                .ConfigureAwait(false);
            await ReadAsync(body, onEvents).ConfigureAwait(false);
            return ("the stream ended", null);
        }
        catch (OperationCanceledException)
        {
            return ("given up", null);
        }
        catch (Exception error) when (
            error is HttpRequestException or IOException or InvalidDataException or JsonException)
        {
            // Broken, reset or unreadable: open a new stream.
            return (error.Message, null);
        }
    }

    /// <summary>Closes the stream.</summary>
    public void Close() => _stop.Cancel();

    public void Dispose() => _stop.Dispose();

    /// <summary>Passes on all events that have arrived at once. A framework that acted between them
    /// would replace a lost task on an offer that the next event rescinds.</summary>
    private async Task ReadAsync(Stream body, Func<List<JsonElement>, Task> onEvents)
    {
        var reader = new RecordReader(
            body, () => Volatile.Write(ref _lastReadAt, time.GetTimestamp()));
        List<JsonElement> arrived = [];
        var next = ReadEventAsync(reader);
        while (await next.ConfigureAwait(false) is { } message)
        {
            arrived.Add(message);
            next = ReadEventAsync(reader);
            var hasArrived = next is { IsCompletedSuccessfully: true, Result: not null };
            if (!hasArrived || arrived.Count == EventsAtOnceMax)
            {
                await onEvents(arrived).WaitAsync(_stop.Token).ConfigureAwait(false);
                arrived = [];
            }
        }
    }

    /// <returns>Null at the end of the stream.</returns>
    private async Task<JsonElement?> ReadEventAsync(RecordReader reader) =>
        await reader.ReadAsync(_stop.Token).ConfigureAwait(false) is { } record
            ? JsonElement.Parse(record)
            : null;
}
