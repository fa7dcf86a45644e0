using System.Text.Json;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>What status updates say about containers, their addresses and their ends.</summary>
public sealed class ContainerTests
{
    private const string AgentAddress = "10.0.0.1";

    // src/slave/slave.cpp, Slave::_statusUpdate.
    [Fact]
    [Trait("Fact", "P-104")]
    public void A_container_on_the_host_network_reports_the_agent_IP_and_an_executor_pid()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);

        var container = story.Last.ContainerStatus!;
        Assert.Equal(36, container.ContainerId!.Value.Length);
        Assert.Null(container.ContainerId.Parent);
        Assert.NotNull(container.ExecutorPid);
        Assert.Equal([AgentAddress], AddressesOf(story.Last));
    }

    // src/slave/slave.cpp, Slave::statusUpdate: the container is unknown.
    [Fact]
    [Trait("Fact", "P-105")]
    public void A_task_that_never_reached_an_executor_has_no_container_status()
    {
        var story = new TaskStory([]).Launch();

        story.Framework.Kill("t");

        Assert.Equal(TaskState.Killed, story.Last.State);
        Assert.Null(story.Last.ContainerStatus);
    }

    // src/slave/containerizer/mesos/isolators/network/cni/cni.cpp, status.
    [Fact]
    [Trait("Fact", "P-106")]
    public void Task_statuses_report_named_networks_with_the_addresses_of_the_container()
    {
        var wanted = new NetworkInfo
        {
            Name = "net1",
            Groups = ["g"],
            Labels = new() { Items = [new() { Key = "k", Value = "v" }] },
            PortMappings = [new() { HostPort = 31000, ContainerPort = 80 }],
        };

        var story = new TaskStory([])
            .Launch(task => task with
            {
                Container = new()
                {
                    Type = ContainerInfoType.Mesos,
                    NetworkInfos = [wanted, new(), wanted with { Name = "net2" }],
                },
            })
            .Advance(TaskStory.UntilRunning);

        var networks = story.Last.ContainerStatus!.NetworkInfos;
        Assert.Equal(["net1", "net2"], networks.Select(network => network.Name));
        Assert.Equal(wanted, networks[0] with { IpAddresses = [] });
        Assert.Equal(["172.18.0.2", "172.18.0.3"], AddressesOf(story.Last));
        Assert.Equal(
            story.Framework.Updates.First().ContainerStatus, story.Last.ContainerStatus);
    }

    [Fact]
    public void A_network_without_a_name_is_the_host_network()
    {
        var story = new TaskStory([])
            .Launch(task => task with
            {
                Container = new()
                {
                    Type = ContainerInfoType.Mesos,
                    NetworkInfos = [new() { Groups = ["g"] }],
                },
            })
            .Advance(TaskStory.UntilRunning);

        var network = Assert.Single(story.Last.ContainerStatus!.NetworkInfos);
        Assert.True(network.Groups.IsEmpty);
        Assert.Equal([AgentAddress], AddressesOf(story.Last));
    }

    // src/docker/executor.cpp, launchTask; src/docker/docker.cpp, Docker::Container::create.
    [Fact]
    [Trait("Fact", "P-107")]
    [Trait("Fact", "P-108")]
    [Trait("Fact", "P-109")]
    [Trait("Fact", "P-110")]
    public void A_Docker_task_reports_the_docker_inspect_output_once()
    {
        var story = Docker(new()
        {
            Image = "nginx",
            Network = ContainerInfoDockerInfoNetwork.Bridge,
            PortMappings = [new() { HostPort = 31000, ContainerPort = 80 }],
        });
        story.Advance(TaskStory.UntilRunning).Advance(200);

        var updates = story.Framework.Updates.ToArray();
        Assert.Equal(
            [TaskState.Starting, TaskState.Running, TaskState.Finished],
            updates.Select(status => status.State));
        Assert.Equal(
            [AgentAddress, "172.17.0.2", AgentAddress],
            updates.Select(status => Assert.Single(AddressesOf(status))));
        Assert.All(updates, status => Assert.Null(status.ContainerStatus!.ExecutorPid));
        Assert.Equal([false, true, false], updates.Select(status => status.Data is not null));
        Assert.Equal("Container exited with status 0", updates[^1].Message);

        var inspected = Assert.Single(Inspected(updates[1]).EnumerateArray());
        var container = updates[1].ContainerStatus!.ContainerId!.Value;
        Assert.Equal($"/mesos-{container}", inspected.GetProperty("Name").GetString());
        Assert.Equal(64, inspected.GetProperty("Id").GetString()!.Length);
        Assert.Equal(
            "bridge",
            inspected.GetProperty("HostConfig").GetProperty("NetworkMode").GetString());
        Assert.NotEqual(0, inspected.GetProperty("State").GetProperty("Pid").GetInt32());
        var settings = inspected.GetProperty("NetworkSettings");
        Assert.Equal("172.17.0.2", settings.GetProperty("Networks").GetProperty("bridge")
            .GetProperty("IPAddress").GetString());
        Assert.Equal("31000", settings.GetProperty("Ports").GetProperty("80/tcp")[0]
            .GetProperty("HostPort").GetString());
        Assert.Contains(
            $"MESOS_CONTAINER_NAME=mesos-{container}",
            inspected.GetProperty("Config").GetProperty("Env").EnumerateArray()
                .Select(variable => variable.GetString()));
    }

    [Fact]
    public void Docker_task_on_the_hosts_network_has_the_agents_address()
    {
        var story = Docker(new() { Image = "nginx" }).Advance(TaskStory.UntilRunning);

        Assert.Equal([AgentAddress], AddressesOf(story.Last));
        Assert.Equal("", Inspected(story.Last)[0].GetProperty("NetworkSettings")
            .GetProperty("Networks").GetProperty("host").GetProperty("IPAddress").GetString());
    }

    // src/docker/executor.cpp, launchTask: the first NetworkInfo only.
    [Fact]
    public void A_Docker_task_on_a_user_network_reports_that_network_with_an_address()
    {
        var story = Docker(
            new() { Image = "nginx", Network = ContainerInfoDockerInfoNetwork.User },
            new NetworkInfo { Name = "overlay" });

        story.Advance(TaskStory.UntilRunning);

        var network = Assert.Single(story.Last.ContainerStatus!.NetworkInfos);
        Assert.Equal("overlay", network.Name);
        Assert.Equal(["172.18.0.2"], AddressesOf(story.Last));
        Assert.Equal("172.18.0.2", Inspected(story.Last)[0].GetProperty("NetworkSettings")
            .GetProperty("Networks").GetProperty("overlay").GetProperty("IPAddress").GetString());
    }

    // src/docker/executor.cpp, _reaped; src/launcher/executor.cpp, reaped.
    [Theory]
    [Trait("Fact", "P-112")]
    [Trait("Fact", "P-113")]
    [InlineData(true, "Container exited with status 143")]
    [InlineData(false, "Command terminated with signal Terminated")]
    public void TASK_KILLED_has_the_status_message_of_the_command_or_Docker_executor(
        bool isDocker, string message)
    {
        var story = isDocker ? Docker(new() { Image = "nginx" }) : new TaskStory([]).Launch();
        story.Advance(TaskStory.UntilRunning);

        story.Framework.Kill("t");
        story.Advance(10);

        Assert.Equal((TaskState.Killed, message), (story.Last.State, story.Last.Message));
        Assert.Equal(TaskStatusSource.Executor, story.Last.Source);
        Assert.Null(story.Last.Reason);
    }

    // src/docker/docker.cpp, Docker::RunOptions::create; src/docker/executor.cpp, launchTask.
    [Theory]
    [Trait("Fact", "P-111")]
    [InlineData(ContainerInfoDockerInfoNetwork.Bridge, 31002u,
        "Port [31002] not included in resources")]
    [InlineData(ContainerInfoDockerInfoNetwork.Host, 31000u,
        "Port mappings are only supported for bridge and user-defined networks")]
    [InlineData(ContainerInfoDockerInfoNetwork.User, 31000u,
        "No network info found in container info")]
    internal void Docker_task_with_wrong_ports_or_networks_fails_before_it_runs(
        ContainerInfoDockerInfoNetwork network, uint port, string message)
    {
        var story = Docker(new()
        {
            Image = "nginx",
            Network = network,
            PortMappings = [new() { HostPort = port, ContainerPort = 80 }],
        }).Advance(TaskStory.UntilRunning);

        Assert.Equal([TaskState.Starting, TaskState.Failed], story.States);
        Assert.Equal($"Failed to create docker run options: {message}", story.Last.Message);
        Assert.Equal(TaskStatusSource.Executor, story.Last.Source);
    }

    // src/docker/executor.cpp, launchCheck; src/slave/containerizer/docker.cpp, ____destroy.
    [Fact]
    [Trait("Fact", "P-126")]
    public void A_Docker_task_with_a_CheckInfo_crashes_its_executor()
    {
        var story = new TaskStory([])
            .Launch(task => task with
            {
                Container = new()
                {
                    Type = ContainerInfoType.Docker,
                    Docker = new() { Image = "nginx" },
                },
                Check = new() { Type = CheckInfoType.Tcp, Tcp = new() { Port = 80 } },
            })
            .Advance(TaskStory.UntilRunning);

        Assert.Equal([TaskState.Starting, TaskState.Running, TaskState.Failed], story.States);
        Assert.Equal(
            (TaskStatusReason.ExecutorTerminated, "Container terminated"),
            (story.Last.Reason!.Value, story.Last.Message));
    }

    [Fact]
    public void Operators_see_Docker_task_statuses_without_their_data()
    {
        var story = Docker(new() { Image = "nginx" }).Advance(TaskStory.UntilRunning);

        Assert.NotNull(story.Last.Data);
        Assert.NotEmpty(story.Task.Statuses);
        Assert.All(story.Task.Statuses, status => Assert.Null(status.Data));
        story.Clear();
        story.Reconcile();
        Assert.Null(story.Last.Data);
        Assert.NotNull(story.Last.ContainerStatus);
    }

    // src/launcher/default_executor.cpp, _launchGroup, createTaskStatus and waited.
    [Fact]
    [Trait("Fact", "P-130")]
    public void Containers_of_a_task_group_are_nested_in_the_container_of_their_executor()
    {
        var story = new TaskStory([]);
        Launch(story, "a", "b");
        story.Advance(TaskStory.UntilRunning);

        var running = story.Framework.Updates
            .Where(status => status.State == TaskState.Running).ToArray();
        Assert.Equal(2, running.Length);
        var ids = running.Select(status => status.ContainerStatus!.ContainerId!).ToArray();
        Assert.NotNull(ids[0].Parent);
        Assert.Equal(ids[0].Parent, ids[1].Parent);
        Assert.NotEqual(ids[0].Value, ids[1].Value);
        Assert.Equal(["172.18.0.2"], AddressesOf(running[0]));
        Assert.Equal(["172.18.0.2"], AddressesOf(running[1]));

        story.Advance(200);
        Assert.Equal(
            new ContainerStatus { ContainerId = ids[1] },
            story.Framework.Updates.Last(status => status.TaskId.Value == "b").ContainerStatus);
    }

    // src/slave/slave.cpp, Slave::statusUpdate: the container is the executor's.
    [Fact]
    [Trait("Fact", "P-130")]
    public void Tasks_of_a_custom_executor_share_its_container()
    {
        var story = new TaskStory([]);
        var offer = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(offer, TestFramework.LaunchOf(
            TaskStory.WithExecutor(TestFramework.TaskOf(offer, "a")),
            TaskStory.WithExecutor(TestFramework.TaskOf(offer, "b"))));

        story.Advance(TaskStory.UntilRunning);

        var container = Assert.Single(
            story.Framework.Updates.Select(status => status.ContainerStatus).Distinct());
        Assert.Null(container!.ContainerId!.Parent);
    }

    private static void Launch(TaskStory story, params string[] tasks)
    {
        var offer = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(offer, new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new("e"),
                    FrameworkId = story.Framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                    Container = new()
                    {
                        Type = ContainerInfoType.Mesos,
                        NetworkInfos = [new() { Name = "net" }],
                    },
                },
                TaskGroup = new()
                {
                    Tasks = [.. tasks.Select(id => TestFramework.TaskOf(offer, id))],
                },
            },
        });
    }

    private static TaskStory Docker(
        ContainerInfoDockerInfo docker, params Repeated<NetworkInfo> networks) =>
        new TaskStory([]).Launch(task => task with
        {
            Resources = TestFramework.ResourcesOf("cpus:0.5;mem:64;ports:[31000-31001]"),
            Container = new()
            {
                Type = ContainerInfoType.Docker,
                Docker = docker,
                NetworkInfos = networks,
            },
        });

    private static IEnumerable<string?> AddressesOf(TaskStatusInfo status) =>
        status.ContainerStatus!.NetworkInfos.SelectMany(
            network => network.IpAddresses.Select(address => address.IpAddress));

    private static JsonElement Inspected(TaskStatusInfo status) =>
        JsonDocument.Parse(status.Data!.Value.Span.ToArray()).RootElement;
}
