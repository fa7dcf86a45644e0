using System.Buffers;
using System.Text;
using Microsoft.AspNetCore.Connections;

namespace MesosMock.Server.Http;

/// <summary>What a client speaks, judging by its first bytes.</summary>
internal enum ClientProtocol
{
    /// <summary>The client has gone without a byte, as probes do.</summary>
    None,
    Tls,
    Http2,

    /// <summary>Plain HTTP from a web browser.</summary>
    Browser,
    Other,
}

/// <summary>Looks at the first bytes of a connection, without consuming them.</summary>
internal static class FirstBytes
{
    /// <summary>The start of every web browser's User-Agent.</summary>
    public const string BrowserAgent = "Mozilla/";

    // TLS begins with this byte, and no HTTP request does.
    private const byte HandshakeRecord = 0x16;

    private static readonly byte[] BrowserHeader =
        Encoding.ASCII.GetBytes($"\nUser-Agent: {BrowserAgent}");

    public static async Task<ClientProtocol> PeekAsync(
        ConnectionContext connection, CancellationToken cancellationToken)
    {
        try
        {
            var input = connection.Transport.Input;
            var read = await input.ReadAsync(cancellationToken).ConfigureAwait(false);
            var protocol = Classify(read.Buffer);
            input.AdvanceTo(read.Buffer.Start);
            return protocol;
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            return ClientProtocol.None;
        }
    }

    private static ClientProtocol Classify(ReadOnlySequence<byte> bytes) => bytes.FirstSpan switch
    {
        [] => ClientProtocol.None,
        [HandshakeRecord, ..] => ClientProtocol.Tls,
        var first when first.StartsWith("PRI * HTTP/2"u8) => ClientProtocol.Http2,
        var first when first.IndexOf(BrowserHeader) >= 0 => ClientProtocol.Browser,
        _ => ClientProtocol.Other,
    };
}
