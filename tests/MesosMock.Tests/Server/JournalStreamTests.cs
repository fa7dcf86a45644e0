namespace MesosMock.Tests.Server;

public sealed class JournalStreamTests
{
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task A_new_journal_entry_cancels_the_keep_alive_timer_of_the_journal_stream()
    {
        var time = new WatchedClock();
        using var endpoints = new EndpointHarness(new TestCluster(), time: time);
        using var leave = new CancellationTokenSource();
        var stream = endpoints.StreamAsync(ControlEndpoint.Path + "/journal/stream", leave.Token);
        await time.Started.Task.WaitAsync(Limit);

        endpoints.Journal.Add(new JournalEntry { Sequence = 1, Type = "KILL" });

        await time.Ended.Task.WaitAsync(Limit);
        await leave.CancelAsync();
        await stream;
    }

    private sealed class WatchedClock : FakeTimeProvider
    {
        public TaskCompletionSource Started { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Ended { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            if (dueTime != KeepAlive)
            {
                return base.CreateTimer(callback, state, dueTime, period);
            }

            Started.TrySetResult();
            return new WatchedTimer(Ended);
        }
    }

    private sealed class WatchedTimer(TaskCompletionSource ended) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => true;

        public void Dispose() => ended.TrySetResult();

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
