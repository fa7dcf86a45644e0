using System.Collections.Concurrent;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Demo;

/// <summary>Observes what a framework sends and receives.</summary>
internal sealed class FrameworkTap() : DelegatingHandler(new SocketsHttpHandler())
{
    private readonly ConcurrentQueue<string> _launched = [];
    private readonly ConcurrentDictionary<Task, bool> _calls = [];
    private volatile TappedStream? _stream;

    /// <summary>Ids of tasks in the order of their launches.</summary>
    public IReadOnlyCollection<string> Launched => _launched;

    /// <summary>The requests that have no answer yet.</summary>
    public Task[] OpenCalls => [.. _calls.Keys.Where(call => !call.IsCompleted)];

    /// <summary>Completes at the next heartbeat, or when there is no stream.</summary>
    public Task ExpectHeartbeatAsync() => _stream?.ExpectHeartbeatAsync() ?? Task.CompletedTask;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var call = ForwardAsync(request, cancellationToken);
        _calls[call] = true;
        try
        {
            return await call;
        }
        finally
        {
            _calls.TryRemove(call, out _);
        }
    }

    private async Task<HttpResponseMessage> ForwardAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var call = request.Content is null
            ? JsonElement.Parse("{}")
            : JsonElement.Parse(await request.Content.ReadAsByteArrayAsync(cancellationToken));
        if (call.TryGetProperty("accept", out var accept))
        {
            foreach (var task in accept.GetProperty("operations").EnumerateArray()
                .SelectMany(operation =>
                    operation.GetProperty("launch").GetProperty("task_infos").EnumerateArray()))
            {
                _launched.Enqueue(task.Id("task_id"));
            }
        }

        var response = await base.SendAsync(request, cancellationToken);
        if (call.TryGetProperty("subscribe", out _) && response.IsSuccessStatusCode)
        {
            _stream = new(await response.Content.ReadAsStreamAsync(cancellationToken));
            response.Content = new StreamContent(_stream);
        }

        return response;
    }
}
