using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;
using MesosMock.Tests.Judging;
using MesosMock.Tests.Lint;

namespace MesosMock.Tests.Import;

/// <summary>Verdicts and findings about tasks from a saved state. Nobody has seen their launches,
/// and the state lacks their commands.</summary>
public sealed class CopiedWorkTests
{
    private const string Uncertain = "Unclear VersionChanged";
    private const string Fails = "ctl tasks force task(db.1) FAILED; 5s pass";
    private const string Moves = "F on S1 reserve create:other launch:db.2:other";

    [SampledTheory(2)]
    [InlineData("web-0 web-1", "launch web-2", "Pass")]
    [InlineData("web-0 web-1", "launch web-0@again", "Pass")]
    [InlineData("owl fox", "launch yak", Uncertain)]
    [InlineData("web-0 web-1", "launch spare", Uncertain)]
    [InlineData("web-0 mail-1", "launch mail-2", "Fail WorkMissing")]
    [InlineData("owl fox", "", "Fail WorkMissing")]
    public void The_unknown_command_of_a_copied_task_is_no_different_command(
        string names, string answer, string expected)
    {
        var run = Copy(names.Split(' '));

        run.Play($"wait 20; fail {names.Split(' ')[0]}", answer, "wait 130");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData("kill web-0", "Pass")]
    [InlineData("kill web-2", "Pass")]
    [InlineData("", "Fail WorkTwice")]
    public void A_copied_task_that_returns_must_not_run_beside_its_replacement(
        string answer, string expected)
    {
        var run = Copy(["web-0", "web-1"]);

        run.Play("wait 20; agents partition task:web-0 --detect 1s; wait 2; launch web-2");
        run.Play("wait 10; heal; wait 1", answer, "wait 130");

        Assert.Equal(expected, ScriptedRun.OutcomeOf(run.Hand.Stories[0]));
    }

    [Theory]
    [InlineData($"{Fails}; {Moves}", "db.1", true)]
    [InlineData($"ctl agents new-id agent(S0); 30s pass; {Moves}", "db.1", true)]
    [InlineData($"{Fails}; F on S0 launch:db.2:data", "db.1", false)]
    [InlineData($"{Fails}; {Moves}; 5s pass; F on S0 destroy:data", "db.1", false)]
    [InlineData($"ctl agents gone agent(S0); 5s pass; {Moves}", "db.1", false)]
    [InlineData($"F kills db.1; 10s pass; {Moves}", "db.1", false)]
    [InlineData($"{Fails}; {Moves}", "db.1 db.3", false)]
    public void The_volume_of_a_copied_task_must_not_be_abandoned(
        string steps, string ids, bool isFound)
    {
        var story = new LintStory("# with agents=3 capacity=finite", new());
        var agents = story.Cluster.Test.Simulator.AgentTable.All;
        foreach (var (id, agent) in ids.Split(' ').Zip([agents[0], agents[2]]))
        {
            story.Cluster.Test.Apply(new Command.Inherit(StateWithVolume(id, agent)));
        }

        story.Do("""F subscribes {"role":"db","id":{"value":"old"}}""");
        var told = story.Do($"{steps}; 20s pass");

        var framework = story.Cluster.Test.Simulator.FrameworkTable.Known.Single();
        Assert.True(framework.Tasks.Contains(new("db.2")), string.Join('\n', told));
        Assert.Equal(isFound, story.Findings.Any(finding => finding.Rule == "VOLUME-ABANDONED"));
    }

    /// <summary>Each task gets an agent of its own.</summary>
    private static ScriptedRun Copy(string[] names)
    {
        var run = new ScriptedRun();
        var resources = TestFramework.ResourcesOf("cpus:0.1;mem:32");
        var tasks = names.Zip(run.Simulator.AgentTable.All, (name, agent) => new TaskRecord
        {
            Name = name,
            TaskId = new(name),
            FrameworkId = run.Framework.Id,
            AgentId = agent.Id,
            State = TaskState.Running,
            Resources = resources,
        });
        run.Hand.Cluster.Apply(
            new Command.Inherit(new() { GetTasks = new() { Tasks = [.. tasks] } }));
        Assert.Equal(names.Length, run.Framework.Tasks.Count);
        return run;
    }

    private static GetStateResponse StateWithVolume(string id, Agent agent)
    {
        var volume = StoryOperations.VolumeOf("data");
        var framework = new GetFrameworksResponseFramework
        {
            FrameworkInfo = TestCluster.InfoOf("demo") with { Id = new("old"), Role = "db" },
            Active = false,
            Connected = false,
            Recovered = true,
        };
        var task = new TaskRecord
        {
            Name = "db",
            TaskId = new(id),
            FrameworkId = new("old"),
            AgentId = agent.Id,
            State = TaskState.Running,
            Resources = [.. TestFramework.ResourcesOf("cpus:0.1;mem:32"), volume],
        };
        var saved = new GetAgentsResponseAgent
        {
            AgentInfo = agent.Info,
            Active = true,
            Version = "",
            TotalResources = [volume],
        };
        return new()
        {
            GetAgents = new() { Agents = [saved] },
            GetFrameworks = new() { Frameworks = [framework] },
            GetTasks = new() { Tasks = [task] },
        };
    }
}
