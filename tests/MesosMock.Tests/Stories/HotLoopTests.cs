using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A framework that mends a failure, and floods the master from then on.</summary>
public sealed class HotLoopTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    private HandRun _run = new();

    [Fact]
    public void The_time_limit_of_a_hot_loop_does_not_begin_anew_after_the_calm_time()
    {
        // This calm time ends between two polls of the judge.
        var design = new FrameworkDesign { CalmTime = TimeSpan.FromSeconds(4.9) };
        var cluster = TestCluster.Options(3).KeepingTasksRunning() with { Design = design };
        _run = new(new FrameworkTraits(), new MasterServerOptions { Cluster = cluster });
        _run.Act(Fail, 0);

        Flood(seconds: 126);

        Assert.Equal(Verdict.Fail, _run.Stories[0].Verdict);
        Assert.Contains("calls a second", _run.Stories[0].Summary);
    }

    [Fact]
    public void The_timeline_shows_a_hot_loop_for_as_long_as_it_lasts()
    {
        _run.Act(Fail, 0);

        Flood(seconds: 140);
        var during = StateOfStream();
        _run.Wait(15);

        Assert.Equal(("hot loop", LaneStates.Connected), (during, StateOfStream()));
    }

    [Fact]
    public void The_calls_of_a_start_that_was_a_moment_ago_do_not_hide_a_hot_loop()
    {
        _run = new(new FrameworkTraits(), seconds: 1);
        Flood(seconds: 0.25);
        _run.Act(Fail, 0);

        Flood(seconds: 130);

        Assert.Contains("calls a second", _run.Stories[0].Summary);
    }

    private string StateOfStream() =>
        _run.Cluster.ViewForConsole().Timeline!.Lanes[0].Stretches[^1].State;

    private void Flood(double seconds)
    {
        var framework = _run.Cluster.Simulator.FrameworkTable.Known.First();
        var call = new Call { Type = CallType.Revive, FrameworkId = framework.Id };
        for (var i = 0; i < seconds * 4; i++)
        {
            for (var j = 0; j < 15; j++)
            {
                _run.Cluster.Apply(new Command.Scheduler(framework.StreamId, call));
            }

            _run.Wait(0.25);
        }
    }
}
