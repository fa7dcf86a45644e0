using System.Text;

namespace MesosMock.EndToEndTests.Demo;

/// <summary>Wraps a framework's event stream to observe its progress: the framework is at most one
/// read ahead of what it has handled.</summary>
internal sealed class TappedStream(Stream events) : MemoryStream
{
    private const string Heartbeat = "HEARTBEAT";

    private readonly TaskCompletionSource _closed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private volatile TaskCompletionSource? _expected;
    private TaskCompletionSource? _read;

    // The end of the previous read, searched again because the word HEARTBEAT may be split between
    // two reads.
    private string _tail = "";

    public Task ExpectHeartbeatAsync()
    {
        _expected = new(TaskCreationOptions.RunContinuationsAsynchronously);
        return Task.WhenAny(_expected.Task, _closed.Task);
    }

    public override async ValueTask<int> ReadAsync(
        Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _read?.TrySetResult();
        var count = await events.ReadAsync(buffer, cancellationToken);
        var text = _tail + Encoding.Latin1.GetString(buffer.Span[..count]);
        _read = text.Contains(Heartbeat, StringComparison.Ordinal) ? _expected : null;

        var tailLength = Math.Min(text.Length, Heartbeat.Length - 1);
        _tail = text[^tailLength..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        _closed.TrySetResult();
        events.Dispose();
        base.Dispose(disposing);
    }
}
