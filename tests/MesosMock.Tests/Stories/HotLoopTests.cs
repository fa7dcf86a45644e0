using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Stories;

/// <summary>A framework that mends a failure, and floods the master from then on.</summary>
public sealed class HotLoopTests
{
    private readonly HandRun _run = new();

    public HotLoopTests() => _run.Act("tasks force task({task}) FAILED", 0);

    [Fact]
    public void The_time_limit_of_a_hot_loop_does_not_begin_anew_after_the_calm_time()
    {
        Flood(seconds: 126);

        Assert.Equal(Verdict.Fail, _run.Stories[0].Verdict);
        Assert.Contains("calls a second", _run.Stories[0].Summary);
    }

    [Fact]
    public void The_timeline_shows_a_hot_loop_for_as_long_as_it_lasts()
    {
        Flood(seconds: 140);
        var during = StateOfStream();
        _run.Wait(15);

        Assert.Equal(("hot loop", LaneStates.Connected), (during, StateOfStream()));
    }

    private string StateOfStream() =>
        _run.Cluster.ViewForConsole().Timeline!.Lanes[0].Stretches[^1].State;

    private void Flood(int seconds)
    {
        var framework = _run.Cluster.Simulator.FrameworkTable.Known.First();
        var call = new Call { Type = CallType.Revive, FrameworkId = framework.Id };
        for (var i = 0; i < seconds * 5; i++)
        {
            for (var j = 0; j < 12; j++)
            {
                _run.Cluster.Apply(new Command.Scheduler(framework.StreamId, call));
            }

            _run.Wait(0.2);
        }
    }
}
