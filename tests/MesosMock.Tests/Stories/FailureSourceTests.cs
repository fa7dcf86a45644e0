using MesosMock.Protocol.V1;
using MesosMock.Simulation.Emulation;
using MesosMock.Tests.Grading;
using OperatorCall = MesosMock.Protocol.V1.Master.Call;
using OperatorCallType = MesosMock.Protocol.V1.Master.CallType;

namespace MesosMock.Tests.Stories;

/// <summary>A failure has a story, a verdict and a test, whatever its source.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FailureSourceTests
{
    private const string Services = """

        [[task_rule]]
        match = "task(*)"
        run_for = "8760h"

        [mesos]
        agent_count = 8
        """;

    private const string Quick = """
        [emulation.agent]
        interval = "30s"
        delay_agent_detected = "1s"
        delay_agent_return = "5s"

        """;

    private const string Ends = """
        [framework]
        retries_jobs = true

        [[task_rule]]
        match = "task(work-1)"
        run_for = "30s"

        """;

    private static readonly FrameworkTraits Forgetful = new() { ForgottenWork = "work-1" };

    // The keys are the names of the ratios, or of other sources.
    private static readonly Dictionary<string, (string File, string Line)> Sources = new()
    {
        ["task_failed"] = (OfTasks("failed"), "tasks force task(work-1) FAILED"),
        ["task_lost"] = (OfTasks("lost"), ") LOST"),
        ["task_gone"] = (OfTasks("gone"), ") GONE"),
        ["task_gone_by_operator"] = (OfTasks("gone_by_operator"), ") GONE_BY_OPERATOR"),
        ["task_unreachable"] = (OfTasks("unreachable"), ") UNREACHABLE"),
        ["task_dropped"] = ("[emulation.task_state]\nratio_task_dropped = 0.5", ") DROPPED"),
        ["task_error"] = ("[emulation.task_state]\nratio_task_error = 0.5", ") ERROR"),
        ["agent_killed"] = (Quick + "ratio_agent_killed = 0.3", "agents kill task(work-1"),
        ["agent_partitioned"] = (Quick + "ratio_agent_partitioned = 0.3", "agents partition task("),
        ["agent_new_id"] = (Quick + "ratio_agent_new_id = 0.3", "agents new-id task("),
        ["agent_gone"] = (Quick + "ratio_agent_gone = 0.3", "agents gone task("),
        ["task_rule"] = (Ends + "end = { TASK_FAILED = 1 }", ") FAILED"),
        ["executor_rule"] = (
            "[[executor_rule]]\nmatch = \"task(id=work-1.2)\"\nregister_after = \"61s\"",
            "FAILED --reason EXECUTOR_REGISTRATION_TIMEOUT"),
        ["self-acting fault"] = (
            "[[fault]]\nfault = \"agent.gone-by-operator\"\nat = \"40s\"",
            "fault add agent.gone-by-operator --target "),
        ["waiting fault"] = (
            "[[fault]]\nfault = \"task.crash-loop\"\nprobability = 0.5\nmax = 1",
            "wait = \"fault(task.crash-loop) >= 1\""),
    };

    public static TheoryData<string> SourceNames => [.. Sources.Keys];

    public static IEnumerable<object?[]> OperatorCalls => new TheoryData<OperatorCallType, string>
    {
        { OperatorCallType.MarkAgentGone, "agents gone" },
        { OperatorCallType.DrainAgent, "agents drain" },
        { OperatorCallType.StartMaintenance, "agents remove" },
    };

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Each_ratio_that_can_lose_a_task_is_a_case_of_these_tests()
    {
        var ratios = EmulationSettings.All.Where(key => key.Kind == EmulationSettingKind.Share);

        var others = ratios.Select(key => key.Name).Except(Sources.Keys);

        Assert.Equal(["task_lost_recovered", "agent_restarted", "resources_lost"], others);
    }

    [SampledTheory(0, VerdictCases = 5)]
    [MemberData(nameof(SourceNames))]
    public async Task A_failure_from_the_file_has_a_failed_story_and_a_test_with_two_sides(
        string source)
    {
        var (file, line) = Sources[source];
        var run = Enumerable.Range(1, 30)
            .Select(seed => Start($"seed = {seed}\n{file}", Forgetful, seconds: 300))
            .First(HasLostForgottenWork);

        var story = Assert.Single(run.Stories);
        var text = run.ExportFailed();

        Assert.StartsWith("configuration: ", story.Title);
        Assert.True(story.Outcome == StoryOutcome.Failed, $"{story.End}\n{text}");
        Assert.Contains(line, text);
        Assert.DoesNotContain("\nratio_", text);
        await AssertTwoSidesAsync(text);
    }

    [Theory]
    [MemberData(nameof(SourceNames))]
    public void A_failure_from_the_file_fails_no_correct_framework(string source)
    {
        var run = Start($"seed = 3\n{Sources[source].File}", new(), seconds: 200);

        var story = Assert.Single(run.Stories);

        Assert.True(story.FirstHit > 0, story.End);
        Assert.True(story.Outcome != StoryOutcome.Failed, story.End);
    }

    [Theory]
    [InlineData(Quick + "ratio_agent_restarted = 1", "agents restart task(")]
    [InlineData("[[fault]]\nfault = 'agents.mass-loss'\nat = '30s'", "parameters.percent=1 ")]
    [InlineData("[emulation.resources]\nratio_lost = 0.5", "resources shortage 0.5 --for ")]
    public void The_last_failure_from_the_file_is_exported_if_there_was_no_action(
        string file, string line)
    {
        var run = Start(file, new(), seconds: 80);

        Assert.Contains(line, run.Export());
    }

    [Fact]
    public void A_ratio_of_the_file_has_its_story_before_it_fails_anything()
    {
        var run = Start("[emulation.agent]\nratio_agent_killed = 0.5", new(), seconds: 20);

        var story = Assert.Single(run.Stories);

        Assert.Equal("configuration: ratio_agent_killed = 0.5", story.Title);
        Assert.Equal("no task was hit yet", story.End);
    }

    [Fact]
    public void A_story_that_lists_the_agents_that_a_ratio_has_hit_does_not_deny_it()
    {
        var idle = new FrameworkTraits(Purpose: Purpose.OnDemand);
        var run = Start(Quick + "ratio_agent_partitioned = 1", idle, seconds: 40);

        var story = Assert.Single(run.Stories);

        Assert.Contains(story.Steps, step => step.Text.Contains(" hits "));
        Assert.Equal("no task was hit yet", story.End);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_verdict_counts_from_the_failure_and_not_from_the_start_of_the_mock()
    {
        var run = Start("[[fault]]\nfault = 'agent.gone-by-operator'\ntarget = 'task(work-0)'\n"
            + "at = '90s'", new(), seconds: 120);

        Assert.Matches(@"^recovered after \d\.\d s", run.Stories[0].End);
    }

    [Fact]
    public void Failures_that_come_too_fast_to_be_listed_are_still_counted_and_judged()
    {
        var options = Load("[emulation.task_state]\nratio_task_dropped = 1");
        var unlimited = options with { Capacity = CapacityMode.Infinite };
        var world = new TestCluster(unlimited, new KeptJournal());
        var framework = world.Subscribe();
        world.Advance(1);
        var offer = framework.Offers.First();
        var tasks = Enumerable.Range(0, 80).Select(
            index => TestFramework.TaskOf(offer, $"web-{index}", "cpus:0.01;mem:1"));

        framework.Accept(offer, TestFramework.LaunchOf([.. tasks]));
        world.Advance(20);

        var story = Assert.Single(world.Cluster.View.Stories);
        Assert.StartsWith("0 of 80 recovered", story.End);
        Assert.Contains(story.Steps, step => step.Text.StartsWith("too many failures to list"));
    }

    [Fact]
    public void A_reloaded_file_begins_a_story_only_for_what_is_new()
    {
        var run = Start("", Forgetful, seconds: 25);
        var options = LiveOptions.Of(Load(Quick + "ratio_agent_gone = 1"));
        run.Cluster.Apply(new Command.Reconfigure(options));
        run.Cluster.Apply(new Command.Reconfigure(options));

        var story = run.Wait(50);

        Assert.Single(run.Stories);
        Assert.Contains(
            story.Steps, step => step.Text.Contains("the ratio \"agents are marked gone\" hits"));
        Assert.Contains("agents gone task(", run.Export(story.Sequence));
    }

    [Fact]
    public async Task A_failure_before_the_first_steady_state_is_played_at_the_start_again()
    {
        var run = Enumerable.Range(1, 30)
            .Select(seed => $"seed = {seed}\n{Sources["task_dropped"].File}")
            .Select(file => Start(file, Forgetful, seconds: 30))
            .First(HasLostForgottenWork);

        var text = run.ExportFailed();

        Assert.DoesNotContain("wait = \"steady\"", text);
        Assert.Contains("state=STAGING", text);
        await AssertTwoSidesAsync(text);
    }

    [Fact]
    public void The_story_of_a_key_is_chosen_while_the_framework_copes_with_the_files_ratio()
    {
        var file = Ends.Replace("work-1", "work-0").Replace("30s", "10s");
        var run = Start(file + "end = { TASK_FAILED = 1 }", Forgetful, seconds: 30);

        var story = run.Act("tasks force task:work-1 FAILED", 30);

        Assert.Equal(story.Sequence, StoryChoice.FindToReplay(run.Cluster.View)?.Sequence);
    }

    [Fact]
    public void A_wait_knows_nothing_of_a_ratio_that_has_hit_nothing()
    {
        var run = Start("[emulation.agent]\nratio_agent_killed = 0.000001", new(), seconds: 5);

        var judgement = run.Ask(new() { Timeout = TimeSpan.FromSeconds(60) });

        Assert.Equal(Verdict.Pass, judgement.Verdict);
        Assert.Empty(judgement.Unverified);
    }

    [Theory]
    [MemberData(nameof(OperatorCalls))]
    internal async Task A_call_of_the_operator_API_has_a_failed_story_and_a_test_with_two_sides(
        OperatorCallType type, string action)
    {
        var run = Start("", Forgetful, seconds: 25);
        var agent = run.Cluster.View.Frameworks[0].Tasks[1].AgentId;
        if (type == OperatorCallType.StartMaintenance)
        {
            Call(run, OperatorCallType.UpdateMaintenanceSchedule, agent);
        }

        Call(run, type, agent);
        var story = run.Wait(130);
        var text = run.ExportFailed();

        var name = EnumNames<OperatorCallType>.Name(type);
        Assert.StartsWith($"operator API: {name} of S", story.Title);
        Assert.Equal(StoryOutcome.Failed, story.Outcome);
        Assert.Matches($@"{action} task\(work-1(,replica=1)?\)", text);
        await AssertTwoSidesAsync(text);
    }

    [Theory]
    [InlineData(OperatorCallType.DeactivateAgent, "agents deactivate task(")]
    [InlineData(OperatorCallType.UpdateMaintenanceSchedule, "agents maintenance task(")]
    [InlineData(OperatorCallType.Teardown, "frameworks remove framework({framework})")]
    internal void The_export_of_a_whole_run_has_the_operators_call(
        OperatorCallType type, string line)
    {
        var run = Start("", new(), seconds: 25);

        Call(run, type, run.Cluster.View.Frameworks[0].Tasks[0].AgentId);
        run.Wait(5);

        Assert.Single(run.Stories);
        Assert.Contains(line, run.Export());
    }

    [Fact]
    public void A_drain_with_the_longest_grace_period_is_carried_out()
    {
        var run = Start("", new(), seconds: 25);
        var agent = run.Cluster.View.Frameworks[0].Tasks[0].AgentId;
        var call = CallOf(run, OperatorCallType.DrainAgent, agent);
        var drain = call.DrainAgent! with { MaxGracePeriod = new() { Seconds = long.MaxValue } };

        var reply = run.Cluster.Apply(new Command.Operator(call with { DrainAgent = drain }));

        Assert.True(reply.IsSuccess, reply.Body);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_export_of_an_operators_call_keeps_the_ratios_of_the_file()
    {
        var run = Start("[emulation.agent]\nratio_agent_killed = 0.01", new(), seconds: 25);
        var agent = run.Cluster.View.Frameworks[0].Tasks[0].AgentId;

        Call(run, OperatorCallType.DeactivateAgent, agent);

        Assert.Contains("\nratio_agent_killed = 0.01", run.Export());
    }

    [Fact]
    public void A_refused_launch_is_missing_although_its_name_runs_in_other_tasks()
    {
        var traits = Forgetful with { TaskName = "web" };
        var runs = Enumerable.Range(1, 30)
            .Select(seed => Start($"seed = {seed}\n{Sources["task_error"].File}", traits, 200));

        var run = runs.First(one => one.Cluster.View.Frameworks[0].Tasks.Count == 2);

        Assert.Equal(StoryOutcome.Failed, run.Stories[0].Outcome);
    }

    [Fact]
    public void A_refused_call_of_the_operator_API_has_no_story()
    {
        var run = Start("", new(), seconds: 25);
        var agent = run.Cluster.View.Frameworks[0].Tasks[0].AgentId;

        var reply = run.Cluster.Apply(
            new Command.Operator(CallOf(run, OperatorCallType.StartMaintenance, agent)));

        Assert.False(reply.IsSuccess);
        Assert.Empty(run.Stories);
    }

    private static string OfTasks(string state) =>
        $"[emulation.task_state]\nratio_task_{state} = 1\n"
        + $"every_task_{state} = 'never'\n\n{Ends}";

    private static ClusterOptions Load(string file)
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "mock.toml");
        File.WriteAllText(path, $"like_mesos = true\n{file}\n{Services}");
        var loaded = ConfigurationLoader.Load(path, []);
        Assert.Empty(loaded.Problems);
        return loaded.Settings!.Cluster;
    }

    private static HandRun Start(string file, FrameworkTraits traits, double seconds) =>
        new(traits, new MasterServerOptions { Cluster = Load(file) }, seconds);

    private static bool HasLostForgottenWork(HandRun run)
    {
        var names = run.Cluster.View.Frameworks[0].Tasks.Select(task => task.Info.Name);
        var story = run.Stories[0];
        var isEarly = story.Hits.All(hit => hit.Time - story.Time < TimeSpan.FromSeconds(100));
        var hasRoom = story.Judgement?.Doubt?.Kind is not DoubtKind.NoRoom;
        return !names.Contains(Forgetful.ForgottenWork) && isEarly && hasRoom;
    }

    private static async Task AssertTwoSidesAsync(string text)
    {
        var withBug = await HandRun.PlayAsync(text, Forgetful);
        var mended = await HandRun.PlayAsync(text, Bug.None);

        Assert.True(
            (withBug.Verdict, mended.Verdict) == (Verdict.Fail, Verdict.Pass),
            $"{withBug.Verdict} with the bug, {mended.Verdict} without\n{text}");
    }

    private static void Call(HandRun run, OperatorCallType type, AgentId agent)
    {
        var reply = run.Cluster.Apply(new Command.Operator(CallOf(run, type, agent)));
        Assert.True(reply.IsSuccess, reply.Body);
    }

    private static OperatorCall CallOf(HandRun run, OperatorCallType type, AgentId agent)
    {
        run.Cluster.Simulator.AgentTable.TryFind(agent, out var known);
        var machine = MesosMock.Simulation.Master.MaintenancePlan.MachineOf(known!);
        var start = (run.Cluster.Now + TimeSpan.FromHours(1)).ToTimeInfo();
        var schedule = new MesosMock.Protocol.V1.Maintenance.Schedule
        {
            Windows = [new() { MachineIds = [machine], Unavailability = new() { Start = start } }],
        };
        var call = new OperatorCall { Type = type };
        return type switch
        {
            OperatorCallType.MarkAgentGone =>
                call with { MarkAgentGone = new() { AgentId = agent } },
            OperatorCallType.DrainAgent => call with { DrainAgent = new() { AgentId = agent } },
            OperatorCallType.DeactivateAgent =>
                call with { DeactivateAgent = new() { AgentId = agent } },
            OperatorCallType.StartMaintenance =>
                call with { StartMaintenance = new() { Machines = [machine] } },
            OperatorCallType.Teardown =>
                call with { Teardown = new() { FrameworkId = run.Cluster.View.Frameworks[0].Id } },
            _ => call with { UpdateMaintenanceSchedule = new() { Schedule = schedule } },
        };
    }
}
