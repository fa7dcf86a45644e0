using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests that the cluster stops when a breakpoint's expression becomes true, and then
/// resumes in the original order.</summary>
public sealed class BreakpointTests
{
    private readonly TestCluster _cluster =
        new(TestCluster.Options(agents: 2).KeepingTasksRunning(), new KeptJournal());

    private readonly TestFramework _framework;

    public BreakpointTests()
    {
        _framework = _cluster.Subscribe();
        _framework.Acknowledges = true;
        _framework.Launch(_framework.Offers.First(), "web-1");
        _cluster.Advance(15);
    }

    private bool IsPaused => _cluster.Simulator.Clock.IsPaused;

    private string[] Waiting => [.. _cluster.Cluster.View.HeldMessages.Select(held => held.Text)];

    private TaskState LastState => _framework.Updates.Last().State;

    [Fact]
    public void Stepping_at_a_breakpoint_delivers_one_message_and_stops_at_the_next()
    {
        _cluster.Act("break event(UPDATE, state=FAILED)");
        _cluster.Act("tasks force task(web-1) FAILED");
        Assert.Equal(["UPDATE web-1 TASK_FAILED"], Waiting);
        Assert.Equal(TaskState.Running, LastState);

        _cluster.Act("break step");

        Assert.Equal(TaskState.Failed, LastState);
        Assert.Equal(["ACKNOWLEDGE web-1"], Waiting);
        Assert.True(IsPaused);
    }

    [Fact]
    public void Resuming_stops_at_the_next_waiting_message_that_hits_a_breakpoint()
    {
        _cluster.Act("break call(KILL, task=web-*)");
        _framework.Kill("db");
        Assert.False(IsPaused);
        _framework.Kill("web-2");
        _framework.Send(CallType.Suppress);
        _framework.Kill("web-3");
        Assert.Equal(["KILL web-2", "SUPPRESS", "KILL web-3"], Waiting);

        Assert.Equal("stopped again at KILL web-3 of demo", _cluster.Act("time resume"));
        Assert.Equal("time goes on", _cluster.Act("time resume"));

        var answered = _framework.Updates.TakeLast(3).Select(status => status.TaskId.Value);
        Assert.Equal(["db", "web-2", "web-3"], answered);
        Assert.False(IsPaused);
    }

    [Theory]
    [InlineData("undo")]
    [InlineData("heal")]
    [InlineData("break clear")]
    [InlineData("break clear 1")]
    public void Removing_a_breakpoint_delivers_all_messages_and_resumes_time(string line)
    {
        _cluster.Act("break call(KILL)");
        _framework.Kill("other");
        _framework.Kill("web-1");

        _cluster.Act(line);
        _cluster.Advance(5);

        Assert.Equal(TaskState.Killed, LastState);
        Assert.Empty(_cluster.Cluster.View.ActiveChanges);
    }

    [Fact]
    public void A_breakpoint_on_a_task_count_stops_once_when_its_condition_becomes_true()
    {
        _cluster.Act("break count(task(state=RUNNING)) == 2");
        _framework.Launch(_framework.Offers.Last(), "web-2");
        var end = _cluster.Now + TimeSpan.FromHours(1);

        _cluster.Cluster.AdvanceTo(end);

        Assert.True(IsPaused);
        Assert.True(_cluster.Now < end);
        _cluster.Act("time resume");
        _cluster.Advance(5);
        Assert.False(IsPaused);
    }

    [Theory]
    [InlineData("call(ACCEPT, task=\"a,b\")", true)]
    [InlineData("call(ACCEPT, task=other)", false)]
    [InlineData("call(ACCEPT) >= 2", false)]
    [InlineData("call(SUBSCRIBE, framework=second)", true)]
    [InlineData("copies(task(*)) > 5", false)]
    public void A_breakpoint_stops_only_at_messages_that_match_it(string expression, bool stops)
    {
        _cluster.Act(ActionRequest.ToLine(["break", expression]));

        _framework.Launch(_framework.Offers.Last(), "a,b");
        _cluster.Subscribe("second");

        Assert.Equal(stops, IsPaused);
    }

    [Theory]
    [InlineData("", TaskState.Failed)]
    [InlineData("--for-good", TaskState.Running)]
    internal void An_update_dropped_at_a_breakpoint_is_resent_unless_dropped_permanently(
        string option, TaskState known)
    {
        _cluster.Act("break event(UPDATE) and count(framework(*)) == 1");
        _cluster.Act("tasks force task(web-1) FAILED");
        _cluster.Subscribe("second");

        _cluster.Act($"messages drop 1 {option}");
        _cluster.Act("time resume");
        _cluster.Advance(60);

        Assert.Equal(known, LastState);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_remote_console_sees_a_breakpoint_hit()
    {
        _cluster.Act("break call(KILL)");
        _framework.Kill("web-1");
        var reader = new SnapshotReader();
        List<ClusterSnapshot> snapshots = [];

        foreach (var piece in new SnapshotWriter().Write(new() { View = _cluster.Cluster.View }))
        {
            reader.Read(piece.Span, snapshots);
        }

        var view = Assert.Single(snapshots).View;
        Assert.True(view.Breaks is { Current: 1, IsAtMessage: true });
        Assert.Equal(
            ["breakpoint at KILL", "paused"], view.ActiveChanges.Select(item => item.Text));
    }

    [Theory]
    [InlineData("break steady", "depend on real time")]
    [InlineData("break lint(error)", "depend on real time")]
    [InlineData("break event(HEARTBEAT)", "heartbeats go on")]
    [InlineData("break not call(KILL)", "holds before anything has happened")]
    [InlineData("break call(KIL)", "did you mean")]
    [InlineData("break step", "no message waits")]
    [InlineData("break clear 7", "there is no breakpoint 7")]
    public void An_invalid_breakpoint_action_is_refused_with_the_reason(string line, string reason)
    {
        var reply = _cluster.Apply(new Command.Act(line));

        Assert.Contains(reason, reply.Body);
        Assert.Empty(_cluster.Cluster.View.ActiveChanges);
    }
}
