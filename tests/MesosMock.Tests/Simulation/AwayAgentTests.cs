using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests every action and fault on an agent during its outage, and across a master
/// failover.</summary>
[Trait(Tier.Name, Tier.Fuzz)]
public sealed class AwayAgentTests
{
    private const int Seeds = 4;
    private const string Failover = "master failover";
    private const string Kill = "agents kill agent:S0 --detect 0s";
    private const string Reboot = "agents reconfigure agent:S0 --reboot --down 20s";

    private static readonly string[][] FirstTroubles =
    [
        [Kill],
        [Reboot],
        [Failover],
        [Kill, Failover],
        [Kill, "agents maintenance agent:S0 --in 0s"],
        ["agents maintenance agent:S0 --in 1s", Failover],
        [Kill, "agents new-id agent:S0 --down 0s"],
        ["agents partition agent:S0 --detect 0s"],
        ["agents partition agent:S0 --detect 30s"],
        ["agents deactivate agent:S0", "agents restart agent:S0 --down 20s"],
    ];

    public static TheoryData<string> Lines =>
    [
        Failover,
        Reboot,
        .. ActionCatalogue.Infos.Where(info => info.Targets is not null).Select(LineOf),
        .. FaultCatalogue.All.Select(fault => $"fault add {fault.Id} --max 2"),
    ];

    [Theory]
    [MemberData(nameof(Lines))]
    public void A_second_fault_on_a_failed_agent_is_refused_or_keeps_the_state_consistent(
        string line)
    {
        foreach (var first in FirstTroubles)
        {
            for (var seed = 0; seed < Seeds; seed++)
            {
                var failure = Record.Exception(() => Play(first, line, seed));

                Assert.True(failure is null, $"seed {seed}, {string.Join("; ", first)}: {failure}");
            }
        }
    }

    private static string LineOf(ActionInfo info)
    {
        var target = info.Targets == TargetKind.Agent ? "agent:S0" : "all";
        var values = info.Parameters.Where(one => one.IsRequired)
            .Select(one => one.Type == ParameterType.State ? "FAILED" : "cpus:2");
        return $"{info.Name} {target} {string.Join(' ', values)}";
    }

    private static void Play(string[] first, string line, int seed)
    {
        var random = new Random(seed);
        var options = TaskStory.Options(CapacityMode.Finite).KeepingTasksRunning() with
        {
            Seed = (ulong)seed,
            AllocationInterval = TimeSpan.FromSeconds(10),
        };
        FrameworkInfoCapabilityType[] capabilities = seed == 2 ? [] : [TaskStory.Aware];
        var story = new TaskStory(capabilities, checkpoint: seed != 3, options: options);
        story.Launch(task => Preconditions.TaskFor("tasks unready", task)).Advance(20);
        SecondTroubleTests.LaunchPod(story).Advance(random.Next(200));
        var info = story.Framework.Record.Info with { Id = story.Framework.Id };
        foreach (var trouble in first)
        {
            story.Cluster.Act(trouble);
            story.Advance(random.NextDouble());
        }

        var isDone = TryAct(story, line);
        if (seed % 2 == 1)
        {
            TryAct(story.Advance(random.Next(70)), Failover);
        }

        TryAct(story.Advance(random.Next(100)), "heal");
        TryAct(story.Advance(700), "agents heal all");
        story.Cluster.Subscribe(info).Acknowledges = true;
        story.Advance(700);
        AssertSound(story, hasRebooted: first.Contains(Reboot) || (isDone && line == Reboot));
    }

    /// <summary>Tries an action. If it is refused, asserts that nothing changed and that any agent
    /// state in the refusal is the actual one.</summary>
    private static bool TryAct(TaskStory story, string line)
    {
        story.Clear();
        var reply = story.Cluster.Apply(new Command.Act(line));
        if (reply.IsSuccess)
        {
            return true;
        }

        Assert.Empty(story.Framework.Events);
        Assert.NotEqual("agent S0 is deactivated", reply.Body);
        foreach (var other in Enum.GetValues<AgentStatus>().Except([story.Agent.Status]))
        {
            Assert.DoesNotContain($"S0 is {other}", reply.Body, StringComparison.OrdinalIgnoreCase);
        }

        return false;
    }

    private static void AssertSound(TaskStory story, bool hasRebooted)
    {
        var agents = story.Cluster.Simulator.AgentTable.All
            .Where(agent => agent.IsPresent && !agent.IsReplaced)
            .ToList();
        Assert.Distinct(agents.Select(agent => agent.Hostname));
        foreach (var agent in agents)
        {
            var living = agent.Tasks.Where(task => task.Stage != TaskStage.Ended).ToList();
            var held = agent.Used.Concat(agent.Offers.Select(offer => offer.Resources));
            var booked = held.Aggregate(agent.Unallocated, (sum, one) => sum.Add(one));
            Assert.True(agent.IsReachable, "an agent stays away");
            Assert.False(hasRebooted && living.Count > 0, "a task has outlived a reboot");
            Assert.False(living.Count(task => task.Group is not null) == 1, "half a pod runs");
            Assert.All(living, task => Assert.Equal(TaskPlace.Tracked, task.Place));
            Assert.Equal(agent.Total, booked);
        }
    }
}
