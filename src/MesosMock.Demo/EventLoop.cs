using System.Threading.Channels;

namespace MesosMock.Demo;

/// <summary>
/// Runs posted actions one by one, and a regular tick. Its clock runs at a configurable speed. The
/// queue stays short: a stream waits until its event is handled, a tick until the previous one is,
/// and the number of open calls is limited.
/// </summary>
/// <param name="time">Real time.</param>
/// <param name="readPace">Reads the speed of the loop's clock, relative to real time.</param>
internal sealed class EventLoop(TimeProvider time, Func<double> readPace)
{
    private static readonly TimeSpan TickPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan TickPauseMin = TimeSpan.FromMilliseconds(10);

    private readonly Channel<Action> _actions = Channel.CreateUnbounded<Action>();

    // Replaced as a whole when the pace changes, since other threads read the time.
    private volatile Reading _reading = new(TimeSpan.Zero, time.GetTimestamp(), readPace());

    /// <summary>The event loop's source of real time.</summary>
    public TimeProvider Time => time;

    /// <summary>Time since the start on the event loop's clock, which may run faster than real
    /// time.</summary>
    public TimeSpan Now
    {
        get
        {
            var reading = _reading;
            return reading.Time + (time.GetElapsedTime(reading.Timestamp) * reading.Pace);
        }
    }

    public double Pace => _reading.Pace;

    private TimeSpan TickPeriod =>
        TickPause / Pace > TickPauseMin ? TickPause / Pace : TickPauseMin;

    /// <summary>Queues a callback on the event loop.</summary>
    public void Post(Action action) => _actions.Writer.TryWrite(action);

    /// <summary>Queues a callback on the event loop and waits until it has run.</summary>
    public Task PostAsync(Action action)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(() =>
        {
            action();
            done.SetResult();
        });
        return done.Task;
    }

    /// <summary>Runs queued callbacks until cancelled.</summary>
    public async Task RunAsync(Action tick, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(TickPeriod, time);
        var ticking = TickAsync(timer, tick, cancellationToken);
        await foreach (var action in _actions.Reader.ReadAllAsync(cancellationToken)
            .ConfigureAwait(false))
        {
            if (readPace() is var pace && pace != Pace)
            {
                _reading = new(Now, time.GetTimestamp(), pace);
                timer.Period = TickPeriod;
            }

            action();
        }

        await ticking.ConfigureAwait(false);
    }

    private async Task TickAsync(PeriodicTimer timer, Action tick, CancellationToken stop)
    {
        do
        {
            await PostAsync(tick).WaitAsync(stop).ConfigureAwait(false);
        }
        while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false));
    }

    /// <summary>The loop's time at a timestamp of real time, and its pace from then on.</summary>
    private sealed record Reading(TimeSpan Time, long Timestamp, double Pace);
}
