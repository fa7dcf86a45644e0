namespace MesosMock.Tests.Console;

/// <summary>How often the console asks for a snapshot of the cluster.</summary>
public sealed class ViewFeedTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly FakeTimeProvider _time = new();
    private readonly CountingConsole _cluster = new();
    private readonly ViewFeed _feed;

    public ViewFeedTests() => _feed = new(_cluster, _time);

    [Theory]
    [InlineData(0, 100)]
    [InlineData(4, 400)]
    [InlineData(50, 2_000)]
    public void The_console_waits_longer_for_the_next_snapshot_after_an_expensive_one(
        int cost, int next)
    {
        _time.Advance(Interval);
        _feed.Ask(Interval);
        Assert.NotNull(_feed.Take());
        _feed.Rest(TimeSpan.FromMilliseconds(cost));

        _time.Advance(TimeSpan.FromMilliseconds(next - 1));
        _feed.Ask(Interval);
        Assert.Equal(1, _cluster.Views);

        _time.Advance(TimeSpan.FromMilliseconds(1));
        _feed.Ask(Interval);
        Assert.Equal(2, _cluster.Views);
    }

    [Fact]
    public void After_an_action_the_console_gets_the_next_snapshot_without_an_extra_pause()
    {
        _time.Advance(Interval);
        _feed.Ask(Interval);
        _feed.Rest(TimeSpan.FromSeconds(1));

        _feed.EndPause();
        _time.Advance(Interval);
        _feed.Ask(Interval);

        Assert.Equal(2, _cluster.Views);
    }

    private sealed class CountingConsole : IClusterConsole
    {
        private readonly ObservedView _view =
            new ObservedCluster(new ClusterOptions(), Instant.Epoch).View;

        public int Views { get; private set; }

        public void TakeView(Action<ObservedView> take)
        {
            Views++;
            take(_view);
        }

        public void FindRefusals(
            IReadOnlyList<string> lines, Action<IReadOnlyList<ActionRefusal?>> take) =>
            throw new NotSupportedException();

        public void Forecast(IReadOnlyList<string> lines, Action<IReadOnlyList<string?>> take) =>
            throw new NotSupportedException();

        public void ActForKey(string line, Action<CallReply> take) =>
            throw new NotSupportedException();

        public void Act(string line, Action<CallReply> take) => throw new NotSupportedException();
    }
}
