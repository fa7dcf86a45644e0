using System.Text.Json.Nodes;

namespace MesosMock.CommandLine;

/// <summary>Sends the requests of one <c>ctl</c>. If the first one is a wait, it also waits for a
/// mock that is still starting. Later, a refused connection means that the mock has ended, unless
/// a fault may be the reason.</summary>
internal sealed class CtlSender(ControlClient client, TimeProvider time)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    // The default timeout of <c>ctl wait</c>, the same as in the control API.
    private static readonly TimeSpan TimeoutDefault = TimeSpan.FromSeconds(30);

    private bool _hasSent;
    private bool _hasRefusedConnections;

    /// <exception cref="HttpRequestException">The mock cannot be reached.</exception>
    /// <exception cref="ControlException">The server is an older mock, or none.</exception>
    public Task<ControlResponse> SendAsync(CtlRequest request, CancellationToken cancellationToken)
    {
        var isFirst = !_hasSent;
        _hasSent = true;

        // Only these lines wait for a closed port, so that a wrong address is reported at once.
        var action = request.Action;
        client.Session ??= new(time);
        client.Session.WaitsOutRefusals =
            _hasRefusedConnections || action?.Action.Info.Name == ClusterActions.Reset;
        _hasRefusedConnections |=
            action is not null && AddFault.FindOptions(action)?.Fault == ConnRefused.Id;

        var waitsForStart = isFirst && request.IsWait;
        if (waitsForStart)
        {
            var body = request.Body!; // every wait has a body
            if (TryReadTimeout(body, out var timeout))
            {
                return RetryUntilListeningAsync(body, timeout, cancellationToken);
            }
        }

        return client.SendAsync(request.Path, request.Body, cancellationToken);
    }

    private static bool TryReadTimeout(JsonObject body, out TimeSpan timeout)
    {
        if (body["timeout"] is { } given)
        {
            return DurationText.TryParse(given.ToString(), out timeout, out _);
        }

        timeout = TimeoutDefault;
        return true;
    }

    /// <summary>Whether the wait's timeout is left to the mock, which alone knows the setting
    /// <c>[framework] timeout</c>.</summary>
    private static bool LeavesTimeoutToMock(JsonObject body) =>
        body["timeout"] is null
        && WaitExpression.TryParse($"{body["expr"]}", out var expression, out _)
        && expression is { Steady: not null };

    private async Task<ControlResponse> RetryUntilListeningAsync(
        JsonObject body, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        while (true)
        {
            try
            {
                return await client.SendAsync(CtlQuery.Wait, body, cancellationToken);
            }
            catch (HttpRequestException error) when (TestSession.IsRefused(error))
            {
                // Retrying is safe: nothing listens yet, so no mock has seen the request.
                await Task.Delay(RetryInterval, time, cancellationToken);
            }

            var left = timeout - time.GetElapsedTime(start);
            if (left <= TimeSpan.Zero)
            {
                throw new HttpRequestException(
                    $"nothing began to listen there within {DurationText.Format(timeout)}");
            }

            if (!LeavesTimeoutToMock(body))
            {
                body["timeout"] = left.TotalSeconds;
            }

            // The mock was not yet running when ctl began to wait, so the wait searches its journal
            // from the start.
            body["after"] ??= 0;
        }
    }
}
