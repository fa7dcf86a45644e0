using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>A real task that finishes by itself is a job. The test stands in for the processes.
/// </summary>
public sealed class RealJobTests
{
    private readonly KeptJournal _journal = new();
    private readonly TestCluster _cluster;
    private readonly TestFramework _framework;
    private int _processes;

    public RealJobTests()
    {
        var options = TestCluster.Options().KeepingTasksRunning() with
        {
            RunsTasks = true,
            AgentPort = 5051,
            WorkDirectory = "/sandboxes",
        };
        _cluster = new(options, _journal);
        _framework = _cluster.Subscribe(TestCluster.InfoOf("f", null));
        _framework.Acknowledges = true;
    }

    [Theory]
    [InlineData(0, "Batch")]
    [InlineData(1, "Service")]
    public void Real_tasks_count_as_jobs_once_one_of_them_has_finished(
        int exitCode, string expected)
    {
        Launch("job-1");
        Launch("job-2");

        End(process: 1, exitCode);

        Assert.Equal(expected, $"{_cluster.Cluster.ViewForConsole().FindExpectation()?.Kind}");
    }

    [Fact]
    public void A_real_service_beside_a_finished_job_stays_a_service()
    {
        Launch("job-1");
        Launch("job-2");
        Launch("web-1");

        End(process: 1, exitCode: 0);

        Assert.Equal(1, _cluster.Cluster.ViewForConsole().FindExpectation()?.Services);
    }

    [Theory]
    [InlineData("task_failed=0", TaskState.Finished)]
    [InlineData("task_failed=1", TaskState.Failed)]
    [InlineData("task_lost=1", TaskState.Lost)]
    [InlineData("task_lost=1 task_lost_recovered=1", TaskState.Lost)]
    [InlineData("task_gone=1", TaskState.Gone)]
    [InlineData("task_gone_by_operator=1", TaskState.GoneByOperator)]
    [InlineData("task_unreachable=1", TaskState.Unreachable)]
    internal void A_ratio_fails_a_real_job_at_its_end(string ratios, TaskState expected)
    {
        _cluster.Act($"ratio set {ratios}");
        Launch("job-1");

        End(process: 1, exitCode: 0);
        _cluster.Advance(seconds: 30);

        Assert.Equal(expected, _framework.Updates.Last().State);
    }

    [Fact]
    public void A_ratio_that_spares_services_waits_for_real_jobs()
    {
        Launch("job-1");

        _cluster.Act("ratio set task_failed=0.5 --every never");
        _cluster.Advance(seconds: 2);

        var story = Assert.Single(_cluster.Cluster.ViewForConsole().Stories);
        Assert.StartsWith("no task was hit yet", story.End);
    }

    [Fact]
    public void The_timeline_does_not_call_a_finished_real_job_missing()
    {
        Launch("job-1");
        _cluster.Act("tasks force task:job-1 FAILED");
        Launch("job-2");

        End(process: 2, exitCode: 0);

        var lanes = _cluster.Cluster.ViewForConsole().Timeline!.Lanes;
        Assert.False(lanes.Single(lane => lane.Name == "job-2").IsService);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_export_of_a_failure_in_a_later_stage_waits_for_that_stage(bool hasOtherFinished)
    {
        Launch("extract-1");
        End(process: 1, exitCode: 0);
        Launch("load-1");
        Launch("load-2");

        _cluster.Act("tasks force task:load-1 FAILED");
        if (hasOtherFinished)
        {
            End(process: 3, exitCode: 0);
        }

        var text = Export();
        Assert.True(text.Contains("count(task(load-1,else_job=2,state=RUNNING)) > 0"), text);
    }

    [Fact]
    public void The_export_of_jobs_that_are_said_to_be_retried_does_not_wait_until_they_are_done()
    {
        _cluster.Act("expect set retries_jobs=true");
        Launch("load-1");

        _cluster.Act("tasks force task:load-1 FAILED");

        var text = Export();
        Assert.Contains("when = ", text);
        Assert.DoesNotContain("wait = \"steady\"", text);
    }

    private string Export()
    {
        var view = _cluster.Cluster.View;
        var source = new ScenarioSource("a.toml", view, new HashSet<long>());
        return ScenarioWriter.Write(source).Scenario!.Text;
    }

    private void Launch(string name)
    {
        _framework.Send(CallType.Revive);
        _cluster.Advance(seconds: 1);
        var offer = _framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, name) with
        {
            Name = name,
            Command = new() { Value = $"run {name}" },
        };
        _framework.Accept(offer, TestFramework.LaunchOf(task));
        _cluster.Advance(seconds: 0);
        _processes++;
        _cluster.Apply(new Command.ProcessStarted(_processes, 4700 + _processes));
        _cluster.Advance(seconds: 1);
    }

    private void End(int process, int exitCode)
    {
        // A process ends with a wait status, whose second byte is the exit code.
        _cluster.Apply(new Command.ProcessEnded(process, exitCode << 8));
        _cluster.Advance(seconds: 1);
    }
}
