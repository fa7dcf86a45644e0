using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace MesosMock.Server.Http;

/// <summary>
/// Adds an empty Host header to the HTTP/1.1 requests of a client that sends none, such as the
/// health check of a load balancer. A master does not look at that header (libprocess,
/// decoder.hpp), but Kestrel refuses a request without it. Other connections are not touched.
/// </summary>
internal static partial class MissingHost
{
    public static async Task ServeAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var transport = connection.Transport;
        var lifetime = connection.Features.Get<IConnectionLifetimeNotificationFeature>();
        var stopping = lifetime?.ConnectionClosedRequested ?? CancellationToken.None;
        var head = await PeekHeadAsync(transport.Input, stopping);
        if (head is null || HasHost(head))
        {
            await next(connection);
            return;
        }

        var pipe = new Pipe();
        using var end = new CancellationTokenSource();
        var copying = CopyRequestsAsync(transport.Input, pipe.Writer, end.Token);
        try
        {
            connection.Transport = new Duplex(pipe.Reader, transport.Output);
            await next(connection);
        }
        finally
        {
            await end.CancelAsync();
            await copying;
            connection.Transport = transport;
        }
    }

    /// <returns>
    /// The next request's line and headers; null for anything but HTTP/1.1, which Kestrel then
    /// answers.
    /// </returns>
    private static async Task<string?> PeekHeadAsync(
        PipeReader input, CancellationToken cancellationToken)
    {
        try
        {
            while (true)
            {
                var result = await input.ReadAsync(cancellationToken);
                var bytes = result.Buffer;
                var (head, isIncomplete) = FindHead(bytes);
                var hasEnded = result.IsCompleted || result.IsCanceled;
                var canReadMore = !hasEnded && bytes.Length < RequestHeader.BytesMax;
                if (isIncomplete && canReadMore)
                {
                    input.AdvanceTo(consumed: bytes.Start, examined: bytes.End);
                    continue;
                }

                input.AdvanceTo(bytes.Start);
                return head;
            }
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            // Kestrel will also see that the connection has ended.
            return null;
        }
    }

    private static (string? Head, bool IsIncomplete) FindHead(ReadOnlySequence<byte> bytes)
    {
        var reader = new SequenceReader<byte>(bytes);
        if (!reader.TryReadTo(out ReadOnlySpan<byte> requestLine, (byte)'\n'))
        {
            return (Head: null, IsIncomplete: true);
        }

        if (!requestLine.EndsWith(" HTTP/1.1\r"u8))
        {
            return (Head: null, IsIncomplete: false);
        }

        while (reader.TryReadTo(out ReadOnlySpan<byte> line, (byte)'\n'))
        {
            var isEmptyLine = line.Length <= "\r".Length;
            if (isEmptyLine)
            {
                var head = Encoding.Latin1.GetString(bytes.Slice(0, reader.Consumed));
                return (Head: head, IsIncomplete: false);
            }
        }

        return (Head: null, IsIncomplete: true);
    }

    private static bool HasHost(string head) =>
        head.Contains("\nHost:", StringComparison.OrdinalIgnoreCase);

    /// <summary>Copies a connection's requests, adding missing Host headers. From the first chunked
    /// body on, whose end is unknown here, all bytes are copied unchanged.</summary>
    private static async Task CopyRequestsAsync(
        PipeReader input, PipeWriter output, CancellationToken cancellationToken)
    {
        try
        {
            while (await PeekHeadAsync(input, cancellationToken) is { } head)
            {
                var requestLineLength = head.IndexOf('\n', StringComparison.Ordinal) + 1;
                await CopyAsync(input, output, requestLineLength, cancellationToken);
                if (!HasHost(head))
                {
                    output.Write("Host:\r\n"u8);
                }

                if (head.Contains("\nTransfer-Encoding:", StringComparison.OrdinalIgnoreCase))
                {
                    break;
                }

                var headersLength = head.Length - requestLineLength;
                var digits = ContentLength().Match(head).Groups[1].Value;
                var bodyLength = long.TryParse(digits, out var length) ? length : 0;
                await CopyAsync(input, output, headersLength + bodyLength, cancellationToken);
            }

            await input.CopyToAsync(output, cancellationToken);
            await output.CompleteAsync();
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            await output.CompleteAsync(error);
        }
    }

    private static async Task CopyAsync(
        PipeReader input, PipeWriter output, long count, CancellationToken cancellationToken)
    {
        var isAtEnd = false;
        while (count > 0 && !isAtEnd)
        {
            var result = await input.ReadAsync(cancellationToken);
            var length = Math.Min(count, result.Buffer.Length);
            var bytes = result.Buffer.Slice(0, length).ToArray();
            input.AdvanceTo(result.Buffer.GetPosition(bytes.Length));
            count -= bytes.Length;
            isAtEnd = result.IsCompleted;
            await output.WriteAsync(bytes, cancellationToken);
        }
    }

    // Captures the 42 of "Content-Length: 42". Up to 18 digits fit into a long.
    [GeneratedRegex(@"\nContent-Length:[ \t]*(\d{1,18})", RegexOptions.IgnoreCase)]
    private static partial Regex ContentLength();
}
