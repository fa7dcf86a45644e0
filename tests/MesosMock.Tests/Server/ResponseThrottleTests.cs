namespace MesosMock.Tests.Server;

public sealed class ResponseThrottleTests
{
    private readonly SetTime _time = new();
    private long _calls = 7;

    [Fact]
    public async Task An_answer_rests_after_a_while_of_work_during_which_there_were_calls()
    {
        using var end = new CancellationTokenSource();
        var pace = new ResponseThrottle(() => _calls, _time);

        _calls++;
        _time.Milliseconds = 8;
        var rest = pace.RestAsync(end.Token);

        Assert.Equal(1, _time.Pauses);
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => rest);
    }

    [Theory]
    [InlineData(1, 7)]
    [InlineData(0, 60_000)]
    public async Task It_does_not_rest_earlier_or_without_calls(int calls, int milliseconds)
    {
        var pace = new ResponseThrottle(() => _calls, _time);

        _calls += calls;
        _time.Milliseconds = milliseconds;
        var rest = pace.RestAsync(CancellationToken.None);

        Assert.Equal(0, _time.Pauses);
        await rest;
    }

    /// <summary>Counts pauses, which never end.</summary>
    private sealed class SetTime : TimeProvider
    {
        public long Milliseconds { get; set; }

        public int Pauses { get; private set; }

        public override long TimestampFrequency => 1000;

        public override long GetTimestamp() => Milliseconds;

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Pauses++;
            return new FrozenTime().CreateTimer(callback, state, dueTime, period);
        }
    }
}
