using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>Runs an action once, however often its request arrives. A browser repeats a POST by
/// itself if a kept connection closes without an answer, and a page cannot forbid that.</summary>
internal sealed class RepeatedRequests
{
    private const string Header = "Idempotency-Key";

    // A browser repeats a request at once, so few other requests come between.
    private const int AnswersMax = 16;

    private readonly Lock _lock = new();
    private readonly Queue<(string Key, string Line, Task<ControlAnswer?> Answer)> _known = [];

    /// <summary>Gives the first request's answer to each repeat of it.</summary>
    public async Task<ControlAnswer?> RunOnceAsync(
        HttpContext context, string line, Func<Task<ControlAnswer?>> run)
    {
        var key = context.Request.Headers[Header].ToString();
        if (key is "")
        {
            return await run();
        }

        var own = new TaskCompletionSource<ControlAnswer?>();
        if (FindOrAdd(key, line, own.Task) is { } earlier)
        {
            return await earlier ?? ControlAnswer.Refuse(
                StatusCodes.Status409Conflict,
                "the action may or may not have run: its first request has broken off");
        }

        ControlAnswer? answer = null;
        try
        {
            answer = await run();
            return answer;
        }
        finally
        {
            own.SetResult(answer);
        }
    }

    /// <returns>The answer to an earlier request; null if this one is the first.</returns>
    private Task<ControlAnswer?>? FindOrAdd(string key, string line, Task<ControlAnswer?> answer)
    {
        lock (_lock)
        {
            foreach (var known in _known)
            {
                if (known.Key == key && known.Line == line)
                {
                    return known.Answer;
                }
            }

            if (_known.Count == AnswersMax)
            {
                _known.Dequeue();
            }

            _known.Enqueue((key, line, answer));
            return null;
        }
    }
}
