using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A framework is not blamed for a state that Mesos would never send it.</summary>
public sealed class MissingCapabilityTests
{
    private const string Raw = "--follow-capabilities=false";
    private const string ForceAll = "tasks force task(state=RUNNING)";

    private static readonly TaskState[] OfCapabilities =
    [
        TaskState.Dropped, TaskState.Gone, TaskState.GoneByOperator, TaskState.Unreachable,
        TaskState.Unknown, TaskState.Killing,
    ];

    /// <summary>Without the capability, a framework that ignores DROPPED or crashes at it is
    /// correct.</summary>
    public static TheoryData<string, Bug, string> Cases => new()
    {
        { "DROPPED", Bug.IgnoresDropped, "Pass" },
        { "DROPPED", Bug.IgnoresLost, "Fail" },
        { "DROPPED", Bug.CrashesAtSecondEnd, "Fail" },
        { $"DROPPED {Raw}", Bug.None, "Pass" },
        { $"DROPPED {Raw}", Bug.IgnoresDropped, "Unclear" },
        { $"DROPPED {Raw}", Bug.CrashesAtSecondEnd, "Unclear" },
        { $"FAILED {Raw}", Bug.IgnoresFailed, "Fail" },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_story_blames_only_for_what_Mesos_would_send(
        string given, Bug bug, string expected)
    {
        var story = Start(bug).Act($"{ForceAll} {given}", 300);

        Assert.Equal(expected, $"{story.Verdict}");
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_test_blames_only_for_what_Mesos_would_send(string given, Bug bug, string expected)
    {
        var judgement = Start(bug).ExpectRecovery(30, $"{ForceAll} {given}");

        Assert.Equal(expected, $"{judgement.Verdict}");
        Assert.Equal(ReasonOf(expected), judgement.Doubt?.Text);
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_scenario_blames_only_for_what_Mesos_would_send(
        string given, Bug bug, string expected)
    {
        var scenario =
            $$"""
            step = [
              { wait = "steady" },
              { do = "{{ForceAll}} {{given}}" },
              { expect = "steady", within = "30s" },
            ]
            """;

        var result = await HandRun.PlayAsync(scenario, Unaware(bug));

        Assert.Equal(expected, $"{result.Judgement.Verdict}");
        Assert.Equal(ReasonOf(expected), result.Steps[^1].Doubt?.Text);
    }

    [Theory]
    [InlineData(false, "Unclear")]
    [InlineData(true, "Fail")]
    public void A_ratio_keeps_its_state_and_blames_only_a_framework_that_knows_it(
        bool isAware, string expected)
    {
        var traits = new FrameworkTraits(Bug.IgnoresDropped) { IsPartitionAware = isAware };
        var run = new HandRun(traits, Plain());

        var story = run.Act("ratio set task_dropped=0.3 for 5s", 600);

        Assert.Contains(story.Steps, step => step.Text.Contains("1 task DROPPED"));
        Assert.Equal(expected, $"{story.Verdict}");
        Assert.Equal(ReasonOf(expected), story.Judgement?.Doubt?.Text);
    }

    [Fact]
    public void A_state_that_the_framework_has_survived_excuses_no_later_bug()
    {
        var run = Start(Bug.IgnoresFailed);
        var first = run.Act($"{ForceAll} DROPPED {Raw}", 30);

        var second = run.Act("tasks force task:{task} FAILED", 300);

        Assert.Equal((Verdict.Pass, Verdict.Fail), (first.Verdict, second.Verdict));
    }

    [Theory]
    [InlineData("fault add update.rare-states")]
    [InlineData("fault add agent.black-hole parameters.state=gone --mode all")]
    [InlineData("")]
    public void Faults_and_rules_send_no_state_of_a_capability_that_the_framework_lacks(string line)
    {
        var rule = new TaskRuleOptions
        {
            Match = "task(*)",
            End = [new("DROPPED", 0.25), new("GONE", 0.25), new("UNREACHABLE", 0.5)],
        };
        var options = TestCluster.Options() with { TaskRules = line is "" ? [rule] : [] };
        var cluster = new TestCluster(options);
        var framework = cluster.Subscribe("old");
        framework.Acknowledges = true;
        if (line is not "")
        {
            cluster.Act(line);
        }

        var offer = framework.Offers.Last();
        var tasks = Enumerable.Range(0, 16)
            .Select(i => TestFramework.TaskOf(offer, $"t{i}", "cpus:0.1;mem:32"));
        framework.Accept(offer, TestFramework.LaunchOf([.. tasks]));
        cluster.Advance(60);

        var states = framework.Updates.Select(update => update.State).ToList();
        Assert.Contains(TaskState.Lost, states);
        Assert.Empty(states.Intersect(OfCapabilities));
    }

    private static string? ReasonOf(string verdict) => verdict == "Unclear"
        ? "Mesos would not send DROPPED: flawed lacks PARTITION_AWARE"
        : null;

    private static FrameworkTraits Unaware(Bug bug) => new(bug) { IsPartitionAware = false };

    private static MasterServerOptions Plain() =>
        new() { Cluster = TestCluster.Options(3).KeepingTasksRunning() };

    private static HandRun Start(Bug bug) => new(Unaware(bug), Plain());
}
