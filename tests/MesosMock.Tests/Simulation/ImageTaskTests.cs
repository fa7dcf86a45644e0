using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests tasks that name an image, without and with <c>--ignore-images</c>.</summary>
public sealed class ImageTaskTests
{
    private static readonly ContainerInfo Docker = new()
    {
        Type = ContainerInfoType.Docker,
        Docker = new() { Image = "nginx" },
        Volumes = [new() { Mode = VolumeMode.Rw, ContainerPath = "/data", HostPath = "/srv" }],
    };

    [Fact]
    public void With_images_ignored_a_task_runs_locally_with_its_arguments_and_no_mounts()
    {
        var cluster = Launch(new() { Shell = false, Value = "echo", Arguments = ["a"] }).Cluster;

        var start = Assert.Single(cluster.Effects.OfType<Effect.StartProcess>());
        Assert.Equal(["echo", "a"], start.Program.Arguments);
        Assert.Empty(start.Volumes);
        Assert.Contains("are run on this computer", Assert.Single(cluster.Warnings));
    }

    [Fact]
    public void A_task_that_needs_the_entrypoint_of_its_image_is_simulated_and_not_run()
    {
        var cluster = Launch(new() { Shell = false }).Cluster;

        Assert.Empty(cluster.Effects.OfType<Effect.StartProcess>());
        Assert.Contains("only their image knows", Assert.Single(cluster.Warnings));
    }

    [Theory]
    [InlineData(false, "simulated", "Starting Running Finished")]
    [InlineData(true, "refused", "Failed")]
    public void Unless_images_are_ignored_a_real_task_with_one_is_simulated_or_refused(
        bool isRefused, string word, string states)
    {
        var story = Launch(new() { Value = "true" }, ignoresImages: false, isRefused).Advance(1000);

        Assert.Empty(story.Cluster.Effects.OfType<Effect.StartProcess>());
        Assert.Equal(states, string.Join(' ', story.States));
        Assert.Contains($", are {word}", Assert.Single(story.Cluster.Warnings));
    }

    private static TaskStory Launch(
        CommandInfo command, bool ignoresImages = true, bool isRefused = false)
    {
        var options = TaskStory.Options() with
        {
            RunsTasks = true,
            IgnoresImages = ignoresImages,
            RealTasks = new() { RefusesContainers = isRefused },
            AgentPort = 5051,
            WorkDirectory = "/sandboxes",
        };
        var story = new TaskStory([], options: options)
            .Launch(task => task with { Container = Docker, Command = command });
        return story.Advance(1);
    }
}
