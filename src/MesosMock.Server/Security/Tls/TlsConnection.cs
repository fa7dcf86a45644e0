using System.Buffers;
using System.IO.Pipelines;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;

namespace MesosMock.Server.Security;

/// <summary>Decrypts what a socket's connection receives, and encrypts what is sent.</summary>
/// <remarks>
/// Streams must behave as without TLS. So this class buffers no flushed bytes: they wait in the
/// socket's own output, and a flush is delayed exactly when that output is full. The class also
/// reads continuously, since a client may end TLS while the web server only writes.
/// </remarks>
internal sealed class TlsConnection : IDuplexPipe, IAsyncDisposable
{
    // The maximum payload of one TLS record.
    private const int RecordBytesMax = 16 * 1024;

    private static readonly PipeOptions InlineScheduling = new(
        readerScheduler: PipeScheduler.Inline,
        writerScheduler: PipeScheduler.Inline,
        useSynchronizationContext: false);

    private readonly Pipe _received = new(InlineScheduling);
    private readonly CancellationTokenSource _disposed = new();
    private readonly IDuplexPipe _socket;

    // Guards the socket's output and the flags.
    private readonly Lock _sending = new();
    private bool _isOpen;
    private bool _isEnded;
    private Task _receiving = Task.CompletedTask;

    public TlsConnection(IDuplexPipe socket)
    {
        _socket = socket;
        var encryptedInput = socket.Input.AsStream(leaveOpen: true);
        Ssl = new SslStream(new SocketStream(this, encryptedInput));
        Output = new EncryptingWriter(this);
    }

    /// <summary>Exposed for the handshake; afterwards only this class reads and writes the
    /// stream.</summary>
    public SslStream Ssl { get; }

    public PipeReader Input => _received.Reader;

    public PipeWriter Output { get; }

    /// <summary>Whether the client has closed the connection without sending anything.</summary>
    public bool WasLeftUnused { get; private set; }

    /// <summary>Starts reading and decrypting the connection's input after the TLS
    /// handshake.</summary>
    public void Open()
    {
        _isOpen = true;
        _receiving = ReceiveAsync();
    }

    /// <summary>Sends what was flushed and then TCP FIN; later writes are dropped.</summary>
    /// <param name="isAnnounced">Whether TLS is ended first, which a broken network omits.</param>
    public void End(bool isAnnounced)
    {
        lock (_sending)
        {
            if (_isEnded)
            {
                return;
            }

            if (isAnnounced && _isOpen)
            {
                SendCloseNotify();
            }

            _isEnded = true;
        }

        // Outside the lock: Kestrel may be called back on this thread and take its own lock.
        _socket.Output.Complete();
    }

    public async ValueTask DisposeAsync()
    {
        await _disposed.CancelAsync().ConfigureAwait(false);
        End(isAnnounced: true);
        await _receiving.ConfigureAwait(false);
        await _received.Reader.CompleteAsync().ConfigureAwait(false);
        await Ssl.DisposeAsync().ConfigureAwait(false);
        _disposed.Dispose();
    }

    private void SendCloseNotify()
    {
        try
        {
            // The TLS shutdown does not block, since SocketStream never waits.
            Ssl.ShutdownAsync().GetAwaiter().GetResult();
        }
        catch (Exception error) when (IsBroken(error))
        {
            // The connection is closed without a TLS shutdown.
        }
    }

    private static bool IsBroken(Exception error) => error is IOException or AuthenticationException
        or CryptographicException or InvalidOperationException or OperationCanceledException;

    private async Task ReceiveAsync()
    {
        var writer = _received.Writer;
        var hasReceivedData = false;
        var wasEndedByServer = false;
        try
        {
            while (true)
            {
                var count =
                    await Ssl.ReadAsync(writer.GetMemory(), _disposed.Token).ConfigureAwait(false);
                if (count == 0)
                {
                    break;
                }

                hasReceivedData = true;
                writer.Advance(count);
                await writer.FlushAsync(_disposed.Token).ConfigureAwait(false);
            }
        }
        catch (Exception error) when (IsBroken(error))
        {
            // A reset, or bytes that are not TLS: either way this connection is over.
            wasEndedByServer = error is OperationCanceledException;
        }

        WasLeftUnused = !hasReceivedData && !wasEndedByServer;
        End(isAnnounced: true);
        await writer.CompleteAsync().ConfigureAwait(false);
    }

    private void Encrypt(ReadOnlySpan<byte> bytes)
    {
        lock (_sending)
        {
            try
            {
                if (!_isEnded)
                {
                    Ssl.Write(bytes);
                }
            }
            catch (Exception error) when (IsBroken(error))
            {
                // A write fails only after a read has failed, and ReceiveAsync ends the connection.
            }
        }
    }

    private void Send(ReadOnlySpan<byte> encrypted)
    {
        lock (_sending)
        {
            if (!_isEnded)
            {
                _socket.Output.Write(encrypted);
            }
        }
    }

    private ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken)
    {
        lock (_sending)
        {
            return _isEnded
                ? ValueTask.FromResult(new FlushResult(isCanceled: false, isCompleted: true))
                : _socket.Output.FlushAsync(cancellationToken);
        }
    }

    /// <summary>The pipe that the web server writes to.</summary>
    private sealed class EncryptingWriter(TlsConnection connection) : PipeWriter
    {
        private byte[] _buffer = [];
        private int _length;
        private long _unflushed;

        public override bool CanGetUnflushedBytes => true;

        public override long UnflushedBytes => _unflushed;

        public override Memory<byte> GetMemory(int sizeHint = 0)
        {
            var freeBytes = _buffer.Length - _length;
            if (freeBytes < Math.Max(1, sizeHint))
            {
                DrainBuffer();
                _buffer = ArrayPool<byte>.Shared.Rent(Math.Max(sizeHint, RecordBytesMax));
            }

            return _buffer.AsMemory(_length);
        }

        public override Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

        public override void Advance(int bytes)
        {
            _length += bytes;
            _unflushed += bytes;
        }

        public override ValueTask<FlushResult> FlushAsync(
            CancellationToken cancellationToken = default)
        {
            DrainBuffer();
            _unflushed = 0;
            return connection.FlushAsync(cancellationToken);
        }

        public override void CancelPendingFlush() => connection._socket.Output.CancelPendingFlush();

        public override void Complete(Exception? exception = null)
        {
            connection.Encrypt(_buffer.AsSpan(0, _length));
            connection.End(isAnnounced: exception is null);
        }

        private void DrainBuffer()
        {
            if (_length > 0)
            {
                connection.Encrypt(_buffer.AsSpan(0, _length));
            }

            if (_buffer.Length > 0)
            {
                ArrayPool<byte>.Shared.Return(_buffer);
            }

            _buffer = [];
            _length = 0;
        }
    }

    /// <summary>The stream that TLS reads from and writes to.</summary>
    private sealed class SocketStream(TlsConnection connection, Stream input)
        : SequentialStream(FileAccess.ReadWrite)
    {
        public override ValueTask<int> ReadAsync(
            Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            input.ReadAsync(buffer, cancellationToken);

        public override void Write(ReadOnlySpan<byte> buffer) => connection.Send(buffer);

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            connection.Send(buffer.Span);
            return default;
        }

        // After the handshake only the web server flushes: a pipe lets just one caller wait.
        // The handshake writes asynchronously, so the synchronous Flush has nothing to do.
        public override Task FlushAsync(CancellationToken cancellationToken) => connection._isOpen
            ? Task.CompletedTask
            : connection.FlushAsync(cancellationToken).AsTask();
    }
}
