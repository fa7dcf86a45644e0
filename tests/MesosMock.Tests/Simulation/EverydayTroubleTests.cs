using MesosMock.Protocol.V1;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests common failures: readiness checks, exit statuses, slow image pulls and
/// maintenance windows.</summary>
public sealed class EverydayTroubleTests
{
    private const string TaskRule = "[[task_rule]]\nmatch = 'all'\n";
    private const string ExecutorRule = "[[executor_rule]]\nmatch = 'all'\n";
    private const string Window = "agents maintenance agent:S0 --in 10s --for 20s";

    [Theory]
    [InlineData(TaskRule + "ready_after = '40s'", "")]
    [InlineData("", "ready_after=40s")]
    public void The_CheckInfo_check_of_a_task_fails_until_its_configured_ready_time(
        string rule, string label)
    {
        var story = Launch(rule, label);

        Assert.Equal([false], Results(story.Advance(140)));
        Assert.Equal([false, true], Results(story.Advance(20)));
    }

    [Theory]
    [InlineData("ready_after = '40s'")]
    [InlineData("exit_status = 3")]
    public void A_task_rule_without_an_outcome_defers_to_the_next_rule(string key)
    {
        var story = Launch($"{TaskRule}{key}\n{TaskRule}run_for = '24h'");

        Assert.Equal(TaskState.Running, story.Advance(20_000).Last.State);
    }

    [Theory]
    [InlineData("tasks unready all --for 5s")]
    [InlineData("tasks unready all", "undo")]
    [InlineData("tasks unready all", "heal")]
    [InlineData("tasks unready all --for 5s", "tasks ready all")]
    public void An_action_makes_the_CheckInfo_check_of_a_task_fail_for_a_while(
        params string[] lines)
    {
        var story = Launch().Advance(120);

        Array.ForEach(lines, line => story.Cluster.Act(line));

        Assert.Equal([true, false, true], Results(story.Advance(30)));
    }

    [Theory]
    [InlineData(TaskRule + "exit_status = 3", "", "tasks crash-loop all")]
    [InlineData("", "exit_status=3", "tasks force all FAILED")]
    [InlineData("", "", "tasks crash all --exit-status 3")]
    public void A_task_fails_with_the_exit_status_that_a_rule_label_or_action_sets(
        string rule, string label, string line)
    {
        var story = Launch(rule, label).Advance(120);

        story.Cluster.Act(line);

        Assert.Equal("Command exited with status 3", story.Advance(10).Last.Message);
    }

    [Theory]
    [InlineData(ExecutorRule + "register_after = '3m'", "", TaskState.Failed)]
    [InlineData(ExecutorRule + "register_after = '60s'", "", TaskState.Starting)]
    [InlineData("", "staging=3m", TaskState.Failed)]
    [InlineData("", "executor_register_after=3m", TaskState.Failed)]
    internal void A_slow_image_pull_is_subject_to_the_executor_registration_timeout(
        string rule, string label, TaskState end)
    {
        var story = Launch(rule, label);

        Assert.Empty(story.Advance(59).States);
        Assert.Equal([end], story.Advance(2).States);
    }

    [Fact]
    public void The_tasks_stick_action_can_make_a_slow_image_pull_time_out()
    {
        var story = Launch(label: "staging=1s");

        story.Cluster.Act("tasks stick all --timeout 20s");

        Assert.Empty(story.Advance(19).States);
        Assert.Equal(TaskStatusReason.ExecutorRegistrationTimeout, story.Advance(3).Last.Reason);
    }

    [Fact]
    public void Maintenance_sends_inverse_offers_then_TASK_LOST_then_adds_a_new_agent()
    {
        var story = Launch().Advance(120);
        var agents = story.Cluster.Simulator.AgentTable;

        story.Cluster.Act(Window);

        Assert.Contains(story.Framework.Events, one => one.InverseOffers is not null);
        Assert.Equal(TaskState.Running, story.Advance(9).Last.State);
        Assert.Equal((TaskState.Lost, 2), (story.Advance(20).Last.State, agents.CountEver));
        Assert.Equal(story.Advance(2).Agent.Hostname, agents[2].Hostname);
    }

    [Fact]
    public void A_new_maintenance_schedule_cancels_the_window_that_an_action_scheduled()
    {
        var story = Launch();
        story.Cluster.Act(Window);

        story.Cluster.Simulator.Maintenance.Update(new());

        Assert.True(story.Advance(40).Agent.IsReachable);
    }

    [Theory]
    [InlineData("undo")]
    [InlineData("heal")]
    [InlineData("master failover --gap 15s", "agents heal agent:S0")]
    public void Healing_or_undoing_a_maintenance_action_cancels_its_pending_window(
        params string[] lines)
    {
        var story = Launch();
        story.Cluster.Act(Window);

        Array.ForEach(lines, line => story.Cluster.Act(line));

        Assert.True(story.Advance(60).Agent.IsReachable);
        Assert.Null(story.Agent.Unavailability);
        Assert.Empty(story.Cluster.Simulator.Maintenance.Schedule.Windows);
    }

    [Theory]
    [InlineData("undo")]
    [InlineData("heal")]
    public void Undo_or_heal_brings_up_a_machine_that_a_maintenance_action_took_down(string line)
    {
        var story = Launch();
        var agents = story.Cluster.Simulator.AgentTable;
        story.Cluster.Act(Window);

        story.Advance(11).Cluster.Act(line);

        Assert.Equal(story.Advance(1).Agent.Hostname, agents[2].Hostname);
        Assert.Equal((false, 3), (story.Advance(60).Agent.IsPresent, agents.CountEver));
    }

    [Fact]
    public void The_heal_action_keeps_a_maintenance_window_that_an_operator_has_moved()
    {
        var story = Launch();
        var plan = story.Cluster.Simulator.Maintenance;
        story.Cluster.Act(Window);
        var moved = new Unavailability { Start = story.Cluster.Now.ToTimeInfo() };
        plan.Update(new() { Windows = [plan.Schedule.Windows[0] with { Unavailability = moved }] });

        story.Cluster.Act("heal");

        Assert.True(plan.IsScheduled(story.Agent));
    }

    [Fact]
    public void No_machine_goes_down_for_maintenance_while_no_master_leads()
    {
        var story = Launch();
        story.Cluster.Act(Window);

        story.Cluster.Act("fault add master.no-leader --for 15s");

        Assert.True(story.Advance(14).Agent.IsPresent);
        Assert.False(story.Advance(3).Agent.IsPresent);
    }

    [Theory]
    [InlineData("master failover --gap 5s", "gone")]
    [InlineData("master failover --gap 5s", "drain")]
    [InlineData("fault add master.no-leader --for 5s", "deactivate")]
    public void An_action_that_emulates_an_operator_call_waits_for_a_leading_master(
        string outage, string verb)
    {
        var story = Launch();
        story.Cluster.Act(outage);

        story.Advance(1).Cluster.Act($"agents {verb} agent:S0");

        Assert.True(story.Advance(3).Agent is { IsPresent: true, IsDeactivated: false });
        Assert.False(story.Advance(3).Agent is { IsPresent: true, IsDeactivated: false });
    }

    [Fact]
    public void An_operator_call_that_waits_for_a_leader_can_be_undone()
    {
        var story = Launch();
        story.Cluster.Act("master failover --gap 5s");
        story.Cluster.Act("agents deactivate agent:S0");

        story.Cluster.Act("undo");

        Assert.False(story.Advance(10).Agent.IsDeactivated);
    }

    [Fact]
    public void The_verdict_on_a_maintenance_action_waits_for_the_maintenance_window()
    {
        var run = new HandRun();

        var before = run.Act("agents maintenance agent({agent}) --in 3m", 170);
        var after = run.Wait(60);

        Assert.True(before.End.Contains("window begins in 0:10"), $"{before.End} / {after.End}");
        Assert.StartsWith("recovered", after.End);
    }

    [Fact]
    public void The_verdict_on_a_master_failover_waits_until_the_next_master_leads()
    {
        var story = new HandRun().Act("master failover --gap 20s", 10);

        Assert.EndsWith("no master leads yet", story.End);
    }

    private static IEnumerable<bool> Results(TaskStory story) =>
        story.Framework.Updates.Select(status => status.CheckStatus?.Tcp?.Succeeded).OfType<bool>();

    private static TaskStory Launch(string rules = "", string label = "")
    {
        using var file = new TemporaryFile(rules);
        var cluster = ConfigurationLoader.Load(file.Path, []).Settings!.Server.Cluster; // valid
        var options = TaskStory.Options() with
        {
            TaskRules = cluster.TaskRules,
            ExecutorRules = cluster.ExecutorRules,
            AllowTaskDirectives = true,
        };
        var labels = label.Split('=') is [var key, var value]
            ? new Labels { Items = [new() { Key = $"mesosmock.{key}", Value = value }] }
            : null;
        return new TaskStory([], options: options)
            .Launch(task => Preconditions.TaskFor("tasks unready", task) with { Labels = labels });
    }
}
