using System.Text.Json.Nodes;

namespace MesosMock.Demo.MesosApi;

/// <summary>
/// The calls of one subscription. Several are sent in parallel, so that a slow one does not block
/// the others. Repeatable calls are retried with exponential backoff while the subscription lasts.
/// </summary>
internal sealed class Outbox : IDisposable
{
    /// <summary>Maximum number of calls in parallel.</summary>
    public const int CallsOutMax = 16;

    /// <summary>
    /// Maximum number of waiting calls. Further ones are dropped: agents send updates again, and
    /// reconciliation covers the rest.
    /// </summary>
    public const int WaitingMax = 10_000;

    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(10);

    private readonly Func<JsonObject, CancellationToken, Task<CallResult>> _callAsync;
    private readonly Action<Action> _post;
    private readonly Func<TimeSpan> _clock;
    private readonly Action<CallResult, string> _onFailed;
    private readonly CancellationTokenSource _stop = new();
    private readonly Queue<Item> _waiting = [];
    private readonly List<Item> _retries = [];
    private readonly CancellationToken _stopToken;
    private int _callsInFlight;
    private bool _isClosed;

    /// <summary>Creates an outbox.</summary>
    /// <param name="call">Makes a call.</param>
    /// <param name="post">Runs an action on the scheduler's event loop.</param>
    /// <param name="clock">The scheduler's clock.</param>
    /// <param name="failed">Gets each failed call with its type.</param>
    public Outbox(
        Func<JsonObject, CancellationToken, Task<CallResult>> call,
        Action<Action> post,
        Func<TimeSpan> clock,
        Action<CallResult, string> failed)
    {
        _callAsync = call;
        _post = post;
        _clock = clock;
        _onFailed = failed;
        _stopToken = _stop.Token;
    }

    /// <summary>Queues a call.</summary>
    /// <param name="call">The call.</param>
    /// <param name="answered">Gets the result.</param>
    /// <param name="repeats">Whether to retry the call if the master may have missed it.</param>
    public void Send(
        JsonObject call, Action<CallResult>? answered = null, bool repeats = false)
    {
        if (!_isClosed && _waiting.Count < WaitingMax)
        {
            var backoff = repeats ? new Backoff(FirstPause, LongestPause) : null;
            _waiting.Enqueue(new Item(call, answered, backoff));
            SendWaiting();
        }
    }

    /// <summary>Retries the calls that are due.</summary>
    public void Tick()
    {
        var now = _clock();
        foreach (var item in _retries.Where(item => item.Due <= now).ToArray())
        {
            _retries.Remove(item);
            _waiting.Enqueue(item);
        }

        SendWaiting();
    }

    public void Dispose()
    {
        _isClosed = true;
        _stop.Cancel();
        _stop.Dispose();
        _waiting.Clear();
        _retries.Clear();
    }

    private void SendWaiting()
    {
        while (_callsInFlight < CallsOutMax && _waiting.TryDequeue(out var item))
        {
            _callsInFlight++;
            _ = SendAsync(item, _stopToken);
        }
    }

    private async Task SendAsync(Item item, CancellationToken stop)
    {
        try
        {
            var result = await _callAsync(item.Call, stop).ConfigureAwait(false);
            _post(() => OnAnswered(item, result));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The subscription is over. Reconciliation after the next subscription covers this
            // call.
        }
    }

    private void OnAnswered(Item item, CallResult result)
    {
        _callsInFlight--;
        item.Answered?.Invoke(result);
        if (_isClosed)
        {
            return;
        }

        if (result.Outcome != CallOutcome.Accepted)
        {
            _onFailed(result, $"{item.Call["type"]}");
            var mayRetryHelp = result.Outcome is CallOutcome.Busy or CallOutcome.Unknown;
            if (mayRetryHelp && item.RetryPauses is { } pauses)
            {
                var pause = pauses.Next();
                if (result.RetryAfter is { } requested && requested > pause)
                {
                    pause = requested;
                }

                item.Due = _clock() + pause;
                _retries.Add(item);
            }
        }

        SendWaiting();
    }

    /// <summary>A queued call. Without retry pauses, it is sent only once.</summary>
    private sealed record Item(JsonObject Call, Action<CallResult>? Answered, Backoff? RetryPauses)
    {
        public TimeSpan Due { get; set; }
    }
}
