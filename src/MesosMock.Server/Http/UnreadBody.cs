using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>The beginning of a body that the answer to its request does not depend on.</summary>
/// <param name="Head">The first bytes, as they were sent.</param>
/// <param name="Size">The whole body's size in bytes, as far as it is known.</param>
internal sealed record UnreadBody(byte[] Head, int Size)
{
    // A client may never send the body that it has announced, and must still get its answer.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMilliseconds(500);

    /// <summary>Whether a request announces a body.</summary>
    public static bool Exists(HttpRequest request) =>
        request.ContentLength > 0 || request.Headers.TransferEncoding.Count > 0;

    /// <summary>The Content-Length of a request; 0 without one.</summary>
    public static int AnnouncedSizeOf(HttpRequest request) =>
        (int)Math.Min(request.ContentLength ?? 0, int.MaxValue);

    /// <summary>Looks at a body without consuming it. If the master ends meanwhile, the connection
    /// breaks, so no answer is sent.</summary>
    public static async ValueTask<UnreadBody> PeekAsync(HttpContext context, int bytesMax)
    {
        // Reading would send "100 Continue", which is not part of the answer.
        var request = context.Request;
        if (!Exists(request) || request.Headers.Expect.Count > 0)
        {
            return new([], AnnouncedSizeOf(request));
        }

        try
        {
            var reader = request.BodyReader;
            var bytes = await AwaitBytesAsync(reader, bytesMax + 1);
            var head = bytes.Slice(0, Math.Min(bytes.Length, bytesMax)).ToArray();
            var size = Math.Max(AnnouncedSizeOf(request), bytes.Length);
            reader.AdvanceTo(bytes.Start);
            MasterLifetime.AbortIfOver(context);
            return new(head, (int)size);
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            // The client has gone, or its chunks are invalid. The web server deals with both.
            return new([], AnnouncedSizeOf(request));
        }
    }

    private static async ValueTask<ReadOnlySequence<byte>> AwaitBytesAsync(
        PipeReader reader, int count)
    {
        // This is the system's clock, since a hosting program may pause the server's.
        using var patience = new CancellationTokenSource(WaitMax);
        await using var atEnd = patience.Token.Register(reader.CancelPendingRead);
        while (true)
        {
            var read = await reader.ReadAsync();
            if (read.IsCompleted || read.IsCanceled || read.Buffer.Length >= count)
            {
                return read.Buffer;
            }

            reader.AdvanceTo(consumed: read.Buffer.Start, examined: read.Buffer.End);
        }
    }
}
