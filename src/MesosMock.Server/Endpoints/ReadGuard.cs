using System.Buffers;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Endpoints;

/// <summary>Lets faults change the responses to read requests at a master or an agent. Without such
/// a fault, a request needs no simulator command.</summary>
internal sealed class ReadGuard(EndpointServices services)
{
    /// <summary>Lets faults change an endpoint's responses if it serves read requests.</summary>
    public RequestDelegate Guard(EndpointRow row, RequestDelegate answer)
    {
        if (ReadEndpoints.OfPath(row.Path) is not { } endpoint)
        {
            return answer;
        }

        return context => IsRead(row, context.Request.Method)
            ? AnswerAsync(context, endpoint, answer)
            : answer(context);
    }

    /// <summary>Answers a request that only reads.</summary>
    /// <param name="context">The request.</param>
    /// <param name="endpoint">One of <see cref="ReadEndpoints.All"/>; null if the request changes
    /// something.</param>
    /// <param name="answer">Gives the usual answer.</param>
    public Task AnswerAsync(HttpContext context, string? endpoint, RequestDelegate answer) =>
        endpoint is not null && services.Hub.AsksBeforeRead
            ? AskAsync(context, endpoint, answer)
            : answer(context);

    /// <summary>The current snapshot, or an older one if this request gets a stale state.</summary>
    public static ClusterView ViewFor(HttpContext context, ClusterView current) =>
        context.Features.Get<ReplyContent.Older>()?.Cluster ?? current;

    /// <summary>The current metrics, or older ones if this request gets a stale state.</summary>
    public static IReadOnlyList<MetricGroup> MetricsFor(
        HttpContext context, IReadOnlyList<MetricGroup> current) =>
        context.Features.Get<ReplyContent.Older>()?.Groups ?? current;

    /// <summary>Endpoints that list no HTTP methods only read, whatever the request's
    /// method.</summary>
    private static bool IsRead(EndpointRow row, string method) =>
        row.Methods.Length == 0 || HttpMethods.IsGet(method);

    private async Task AskAsync(HttpContext context, string endpoint, RequestDelegate answer)
    {
        var time = services.Streams.Time;
        Command command = context.Features.Get<AgentConnection>() is { } agent
            ? new Command.AskAtAgent(endpoint, agent.AgentId)
            : new Command.Ask(endpoint);
        var reply = await services.PostAsync(context, command);
        switch (reply.Content)
        {
            case ReplyContent.Spoilt spoilt when !reply.IsSuccess:
                await CorruptedResponse.SendAsync(context, reply, spoilt, time);
                return;
            case ReplyContent.Spoilt { After: var delay }:
                var isConnected = await CorruptedResponse.WaitAsync(context, delay, time);
                if (isConnected)
                {
                    await answer(context);
                }

                return;
            case ReplyContent.CutShort cut:
                await CutResponse.SendAsync(context, cut, answer, time);
                return;

            // A master that does not lead keeps its own snapshot of the cluster.
            case ReplyContent.Older older when context.Features.Get<MasterStatus>() is null:
                context.Features.Set(older);
                await answer(context);
                return;
            default:
                await answer(context);
                return;
        }
    }
}

/// <summary>Sends only the beginning of an HTTP response, for a fault that truncates it.</summary>
internal static class CutResponse
{
    // At most this much of a response is buffered. A longer response is cut within this prefix.
    private const int BytesMax = 1024 * 1024;

    public static async Task SendAsync(
        HttpContext context, ReplyContent.CutShort cut, RequestDelegate answer, TimeProvider time)
    {
        var features = context.Features;
        var body = features.GetRequiredFeature<IHttpResponseBodyFeature>();
        using var beginning = new PrefixStream(BytesMax);
        var capture = new StreamResponseBodyFeature(beginning);
        features.Set<IHttpResponseBodyFeature>(capture);
        try
        {
            await answer(context);
            await capture.CompleteAsync();
        }
        catch (OperationCanceledException) when (beginning.IsFull)
        {
            // A fault truncates the response, so the rest is not needed.
        }
        finally
        {
            features.Set(body);
        }

        var sentLength = (int)(beginning.Written.Length * cut.Share);
        var sent = beginning.Written[..sentLength];
        if (cut.End == AnswerEnd.Short)
        {
            context.Response.ContentLength = sent.Length;
        }

        await body.Writer.WriteAsync(sent);
        if (cut.End == AnswerEnd.Fin)
        {
            await BrokenConnection.CloseAsync(context, time);
        }
        else if (cut.End == AnswerEnd.Rst)
        {
            await BrokenConnection.ResetAfterSendingAsync(context, time);
        }
    }

    /// <summary>Keeps the first bytes written, up to a limit, and accepts no more.</summary>
    private sealed class PrefixStream(int bytesMax) : SequentialStream(FileAccess.Write)
    {
        private readonly ArrayBufferWriter<byte> _written = new();

        public bool IsFull => _written.WrittenCount == bytesMax;

        public ReadOnlyMemory<byte> Written => _written.WrittenMemory;

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var length = Math.Min(buffer.Length, bytesMax - _written.WrittenCount);
            _written.Write(buffer[..length]);
            if (IsFull)
            {
                throw new OperationCanceledException();
            }
        }

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Write(buffer.Span);
            return default;
        }

        public override Task WriteAsync(
            byte[] buffer, int offset, int count, CancellationToken cancellationToken)
        {
            Write(buffer.AsSpan(offset, count));
            return Task.CompletedTask;
        }
    }
}
