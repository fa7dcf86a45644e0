using System.Collections.Concurrent;

namespace MesosMock.EndToEndTests;

/// <summary>A fake for the server's wall clock, which stands still until the test advances
/// it.</summary>
internal sealed class TestClock() : FakeTimeProvider(DateTimeOffset.UtcNow)
{
    private readonly ConcurrentDictionary<TimeSpan, bool> _delays = new();

    public override ITimer CreateTimer(
        TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = base.CreateTimer(callback, state, dueTime, period);
        _delays[dueTime] = true;
        return timer;
    }

    /// <summary>Waits until the server has started a timer of exactly this duration. Timers started
    /// before this call count, too.</summary>
    public Task UntilDelayAsync(TimeSpan length) => Patience.UntilAsync(() => Task.FromResult(
        _delays.ContainsKey(length)
            ? null
            : $"no delay of {length} has begun, only {string.Join(", ", _delays.Keys)}"));

    /// <summary>Waits until the server starts a timer of this duration, and advances the clock so
    /// that it fires.</summary>
    public async Task EndDelayAsync(TimeSpan length)
    {
        await UntilDelayAsync(length);
        Advance(length);
    }

    /// <summary>Lets a connection reset happen, which the server delays so that the data it has
    /// written can arrive.</summary>
    public Task AllowResetAsync() => EndDelayAsync(Server.Http.BrokenConnection.UntilSent);

    /// <summary>Advances the clock in steps until a .NET task is done.</summary>
    public async Task<T> AdvanceUntilAsync<T>(Task<T> task, TimeSpan step)
    {
        await Patience.UntilAsync(() =>
        {
            var isDone = task.IsCompleted;
            Advance(isDone ? TimeSpan.Zero : step);
            return Task.FromResult(isDone ? null : "time passes, and the task does not end");
        });
        return await task;
    }
}
