using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>Keys and lines send only the states that Mesos would send to a framework. With an
/// option a line sends what it says, and its story tells that Mesos would not.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class CapabilityKeyTests
{
    private const string GetsLost = "flawed lacks PARTITION_AWARE, so it gets LOST, not DROPPED";

    private static readonly FrameworkTraits Unaware = new() { IsPartitionAware = false };

    [Theory]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("DROPPED")]
    [InlineData("GONE")]
    [InlineData("GONE_BY_OPERATOR")]
    [InlineData("UNREACHABLE")]
    [InlineData("UNKNOWN")]
    [InlineData("GONE --reason CONTAINER_PREEMPTED")]
    [InlineData("DROPPED --after 1s")]
    public void A_key_sends_each_framework_the_state_that_it_knows(string given)
    {
        var cluster = StartMixed(out var aware, out var unaware);

        var reply = Press($"tasks force all {given}", cluster);
        cluster.Advance(2);

        Assert.True(reply.IsSuccess, reply.Body);
        Assert.Equal(given.Split(' ')[0], LastStateOf(aware));
        Assert.Equal("LOST", LastStateOf(unaware));
        Assert.Contains("(TASK_LOST for old, which lacks PARTITION_AWARE)", reply.Body);
    }

    [Fact]
    public void A_key_sends_the_chosen_state_if_capabilities_are_not_followed()
    {
        var cluster = StartMixed(out _, out var unaware);

        Press("tasks force all DROPPED --follow-capabilities=false", cluster);
        cluster.Advance(2);

        Assert.Equal("DROPPED", LastStateOf(unaware));
    }

    [Fact]
    public void A_key_sends_KILLING_only_to_a_framework_with_that_capability()
    {
        var cluster = StartMixed(out var aware, out var unaware);

        var refused = Press("tasks force task:b KILLING", cluster);
        Press("tasks force all KILLING", cluster);

        Assert.Equal(
            "Mesos would not send KILLING: old lacks TASK_KILLING_STATE; "
                + "--follow-capabilities=false sends it all the same",
            refused.Body);
        Assert.Equal(("KILLING", "RUNNING"), (LastStateOf(aware), LastStateOf(unaware)));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_menu_the_answer_and_the_story_say_why_a_dropped_task_is_lost()
    {
        const string Lost = "TASK_LOST (flawed lacks PARTITION_AWARE)";
        var console = new PlayedConsole(traits: Unaware);

        var menu = console.Press("f Down Down").Screen;
        var answer = console.Press("d").Screen;
        var story = console.Wait(15).Screen;

        Assert.Contains($"as {Lost}", menu);
        Assert.Contains($"forced to {Lost}", answer);
        Assert.Contains("told flawed: 1 task LOST", story);
        Assert.Contains(GetsLost, story);
        Assert.Equal(Verdict.Pass, console.Run.Stories[^1].Verdict);
    }

    [Fact]
    public void A_key_needs_no_option_for_a_framework_with_the_capability()
    {
        var console = new PlayedConsole().Press("f d").Wait(1);

        Assert.EndsWith(" DROPPED", Assert.Single(console.Lines));
        Assert.DoesNotContain("PARTITION_AWARE", console.Screen);
    }

    [Theory]
    [InlineData("DROPPED", "PARTITION_AWARE")]
    [InlineData("KILLING", "TASK_KILLING_STATE")]
    public void A_line_with_the_option_sends_its_state_and_its_story_says_that_Mesos_would_not(
        string state, string capability)
    {
        var line = $"tasks force task:{{task}} {state} --follow-capabilities=false";

        var story = new HandRun(Unaware).Act(line, 1);

        Assert.Contains(story.Steps, step => step.Text.Contains($"1 task {state}"));
        Assert.Contains(
            $"Mesos would not send {state}: flawed lacks {capability}",
            story.Steps.Select(step => step.Text));
    }

    [Theory]
    [InlineData(true, "LOST", GetsLost)]
    [InlineData(false, "DROPPED", "Mesos would not send DROPPED: flawed lacks PARTITION_AWARE")]
    public void The_story_of_a_ratio_names_the_missing_capability(
        bool follows, string told, string expected)
    {
        var run = new HandRun(Unaware);
        run.Act($"ratio set follow_capabilities={(follows ? "true" : "false")}", 0);

        var story = run.Act("ratio set task_dropped=0.3 --every 1m", 1);

        Assert.Contains(story.Steps, step => step.Text.Contains($"1 task {told}"));
        Assert.Contains(expected, story.Steps.Select(step => step.Text));
    }

    [Theory]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.IgnoresLost, "Fail")]
    public async Task The_export_of_a_key_sends_what_the_key_has_sent(Bug bug, string expected)
    {
        var console = new PlayedConsole(traits: Unaware).Press("f d").Wait(15);
        var text = console.Run.Export(console.Run.Stories[^1].Sequence);

        var result = await HandRun.PlayAsync(text, Unaware with { Bug = bug });

        Assert.Contains("DROPPED", text);
        Assert.Equal(expected, $"{result.Judgement.Verdict}");
    }

    private static CallReply Press(string line, TestCluster cluster)
    {
        var (chosen, refusal) = KeyActions.Choose(line, cluster.Cluster);
        return refusal ?? cluster.Apply(new Command.Act(chosen));
    }

    private static string LastStateOf(TestFramework framework) =>
        EnumNames<TaskState>.ShortName(framework.Updates.Last().State);

    /// <summary>The framework <c>new</c> runs the task a, and <c>old</c> the task b.</summary>
    private static TestCluster StartMixed(out TestFramework aware, out TestFramework unaware)
    {
        var cluster = new TestCluster(TestCluster.Options().KeepingTasksRunning());
        aware = cluster.Subscribe(
            "new",
            roles: null,
            FrameworkInfoCapabilityType.PartitionAware,
            FrameworkInfoCapabilityType.TaskKillingState);
        unaware = cluster.Subscribe("old");
        aware.Acknowledges = true;
        unaware.Acknowledges = true;
        cluster.Advance(2);
        aware.Launch(aware.Offers.Last(), "a");
        cluster.Advance(10);
        unaware.Launch(unaware.Offers.Last(), "b");
        cluster.Advance(60);
        return cluster;
    }
}
