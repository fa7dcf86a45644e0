using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace MesosMock.Server.Control;

/// <summary>Runs an action once, however often its request arrives. A browser repeats a POST by
/// itself if a kept connection closes without an answer, and a page cannot forbid that. One object
/// serves all ports and all clusters of a mock, since a reset closes such connections.</summary>
internal sealed class RepeatedRequests
{
    private const string Header = "Idempotency-Key";

    // A browser repeats a request at once, so few other requests come between.
    private const int AnswersMax = 16;

    private readonly Lock _lock = new();
    private readonly Queue<KnownRequest> _known = [];

    /// <summary>Gives the first request's answer to each repeat of it.</summary>
    /// <param name="context">The request.</param>
    /// <param name="action">What the request asks for.</param>
    /// <param name="run">Runs the action.</param>
    public async Task<ControlAnswer?> RunOnceAsync(
        HttpContext context, (string Line, bool IsTyped) action, Func<Task<ControlAnswer?>> run)
    {
        var key = context.Request.Headers[Header].ToString();
        if (key is "")
        {
            return await run();
        }

        var own = new TaskCompletionSource<FirstAnswer?>();
        if (FindOrAdd(new(key, action, own.Task)) is { } earlier)
        {
            // draft-ietf-httpapi-idempotency-key-header asks for 422.
            return earlier.Action == action
                ? Repeat(context, await earlier.Answer)
                : ControlAnswer.Refuse(
                    StatusCodes.Status422UnprocessableEntity,
                    $"another request has had this {Header}; give each request its own key");
        }

        ControlAnswer? answer = null;
        try
        {
            answer = await run();
            return answer;
        }
        finally
        {
            own.SetResult(answer is null ? null : new(answer, [.. context.Response.Headers]));
        }
    }

    private static ControlAnswer Repeat(HttpContext context, FirstAnswer? first)
    {
        if (first is null)
        {
            return ControlAnswer.Refuse(
                StatusCodes.Status409Conflict,
                "the action may or may not have run: its first request has broken off");
        }

        // The answer to a reset has the fresh cluster's id in a header.
        foreach (var (name, value) in first.Headers)
        {
            context.Response.Headers[name] = value;
        }

        return first.Answer;
    }

    /// <returns>The earlier request with the same key; null if this one is the first.</returns>
    private KnownRequest? FindOrAdd(KnownRequest request)
    {
        lock (_lock)
        {
            if (_known.FirstOrDefault(known => known.Key == request.Key) is { } earlier)
            {
                return earlier;
            }

            if (_known.Count == AnswersMax)
            {
                _known.Dequeue();
            }

            _known.Enqueue(request);
            return null;
        }
    }

    private sealed record KnownRequest(
        string Key, (string Line, bool IsTyped) Action, Task<FirstAnswer?> Answer);

    private sealed record FirstAnswer(
        ControlAnswer Answer, KeyValuePair<string, StringValues>[] Headers);
}
