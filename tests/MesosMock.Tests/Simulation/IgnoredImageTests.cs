using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tasks that name an image, with <c>--ignore-images</c>.</summary>
public sealed class IgnoredImageTests
{
    private static readonly ContainerInfo Docker = new()
    {
        Type = ContainerInfoType.Docker,
        Docker = new() { Image = "nginx" },
        Volumes = [new() { Mode = VolumeMode.Rw, ContainerPath = "/data", HostPath = "/srv" }],
    };

    [Fact]
    public void A_command_runs_with_the_arguments_of_Docker_and_without_mounts()
    {
        var cluster = Launch(new() { Shell = false, Value = "echo", Arguments = ["a"] });

        var start = Assert.Single(cluster.Effects.OfType<Effect.StartProcess>());
        Assert.Equal(["echo", "a"], start.Program.Arguments);
        Assert.Empty(start.Volumes);
        Assert.Contains("are run on this computer", Assert.Single(cluster.Warnings));
    }

    [Fact]
    public void A_task_that_relies_on_the_entrypoint_is_simulated()
    {
        var cluster = Launch(new() { Shell = false });

        Assert.Empty(cluster.Effects.OfType<Effect.StartProcess>());
        Assert.Contains("only their image knows", Assert.Single(cluster.Warnings));
    }

    private static TestCluster Launch(CommandInfo command)
    {
        var options = TaskStory.Options() with
        {
            RunsTasks = true,
            IgnoresImages = true,
            AgentPort = 5051,
            WorkDirectory = "/sandboxes",
        };
        var story = new TaskStory([], options: options)
            .Launch(task => task with { Container = Docker, Command = command });
        return story.Advance(1).Cluster;
    }
}
