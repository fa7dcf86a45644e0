using System.Collections.Concurrent;
using Serilog.Core;
using Serilog.Events;

namespace MesosMock.Hosting;

/// <summary>
/// Writes the log on its own thread, so that a standard error that nobody reads cannot block the
/// cluster or the process's exit. Lines that do not fit in the queue are dropped and counted.
/// </summary>
internal sealed class QueuedLogSink : ILogEventSink, IDisposable
{
    public const int LinesMax = 10_000;

    // At shutdown, the remaining lines are dropped if the reader takes no line for this long.
    private static readonly TimeSpan StallTimeout = TimeSpan.FromSeconds(1);

    private readonly BlockingCollection<LogEvent> _queue = new(LinesMax);
    private readonly CancellationTokenSource _end = new();
    private readonly Logger _target;
    private readonly Thread _writer;
    private long _dropped;
    private long _written;

    public QueuedLogSink(Logger target)
    {
        _target = target;
        _writer = new Thread(Write) { IsBackground = true, Name = "log" };
        _writer.Start();
    }

    public void Emit(LogEvent logEvent)
    {
        if (!_queue.TryAdd(logEvent))
        {
            Interlocked.Increment(ref _dropped);
        }
    }

    public void Dispose()
    {
        _end.Cancel();
        while (true)
        {
            var writtenBefore = Interlocked.Read(ref _written);
            var hasEnded = _writer.Join(StallTimeout);
            var isStalled = Interlocked.Read(ref _written) == writtenBefore;
            if (hasEnded || isStalled)
            {
                return;
            }
        }
    }

    private void Write()
    {
        while (TakeNext() is { } line)
        {
            _target.Write(line);
            Interlocked.Increment(ref _written);
            if (_queue.Count == 0)
            {
                ReportDropped();
            }
        }
    }

    private void ReportDropped()
    {
        var count = Interlocked.Exchange(ref _dropped, 0);
        if (count > 0)
        {
            _target.Warning(
                "{Count} log lines were dropped: standard error was read too slowly", count);
        }
    }

    /// <returns>Null after the last line.</returns>
    private LogEvent? TakeNext()
    {
        try
        {
            return _queue.Take(_end.Token);
        }
        catch (OperationCanceledException)
        {
            // At shutdown, the log lines that are already queued are still written.
            return _queue.TryTake(out var rest) ? rest : null;
        }
    }
}
