namespace MesosMock.Tests.Master;

/// <summary>How many statuses a framework owes; the server asks to see if it is busy.</summary>
public sealed class UnacknowledgedCountTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options(agents: 2));
    private readonly TestFramework _framework;

    public UnacknowledgedCountTests()
    {
        _framework = _cluster.Subscribe(TestCluster.InfoOf("demo") with { FailoverTimeout = 60 });
        _framework.Acknowledges = false;
        _framework.Launch(_framework.Offers.First(), "a");
        _framework.Launch(_framework.Offers.Last(), "b");
        _cluster.Advance(30);
    }

    private int Count => _cluster.Cluster.CountUnacknowledged(_framework.StreamId);

    [Fact]
    public void A_status_that_is_sent_again_counts_once() => Assert.Equal(2, Count);

    [Fact]
    public void A_task_whose_statuses_are_acknowledged_does_not_count()
    {
        for (var state = 0; state < 3; state++)
        {
            _framework.Acknowledge(_framework.Updates.Last(status => status.TaskId.Value == "a"));
        }

        Assert.Equal(1, Count);
    }

    [Fact]
    public void A_framework_without_a_stream_owes_nothing()
    {
        _framework.Close();

        Assert.Equal(0, _framework.Record.Unacknowledged);
    }
}
