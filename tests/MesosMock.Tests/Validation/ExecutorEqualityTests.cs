using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Validation;

/// <summary>
/// Which descriptions of an executor a master treats as equal (src/common/type_utils.cpp,
/// operator== of ExecutorInfo; src/master/validation.cpp, validateCompatibleExecutorInfo).
/// </summary>
public sealed class ExecutorEqualityTests
{
    private static readonly ExecutorInfo Known = new()
    {
        Type = ExecutorInfoType.Custom,
        ExecutorId = new("x"),
        FrameworkId = new FrameworkId("F"),
        Resources = TaskFixture.Wire("cpus:1;mem:32"),
        Command = new()
        {
            Value = "run",
            Arguments = ["a", "b"],
            Uris = [new() { Value = "http://one" }, new() { Value = "http://two" }],
            Environment = new()
            {
                Variables = [new() { Name = "A", Value = "1" }, new() { Name = "B", Value = "2" }],
            },
        },
        Container = new()
        {
            Type = ContainerInfoType.Docker,
            Volumes =
            [
                new() { ContainerPath = "/a", Mode = VolumeMode.Rw },
                new() { ContainerPath = "/b", Mode = VolumeMode.Ro },
            ],
            Docker = new()
            {
                Image = "image",
                Parameters = [new("k", "1"), new("l", "2")],
                PortMappings =
                [
                    new() { HostPort = 1, ContainerPort = 2 },
                    new() { HostPort = 3, ContainerPort = 4 },
                ],
            },
        },
        Discovery = new()
        {
            Visibility = DiscoveryInfoVisibility.Cluster,
            Labels = new() { Items = [new() { Key = "a" }, new() { Key = "b" }] },
            Ports = new() { Items = [new() { Number = 1 }, new() { Number = 2 }] },
        },
    };

    private static CommandInfo Command => Known.Command!;

    private static ContainerInfo Container => Known.Container!;

    private static ContainerInfoDockerInfo Docker => Container.Docker!;

    private static DiscoveryInfo Discovery => Known.Discovery!;

    public static IEnumerable<object?[]> SameOnes => new TheoryData<string, ExecutorInfo>
    {
        { "resources", Known with { Resources = Reverse(Known.Resources) } },
        { "uris", With(Command with { Uris = Reverse(Command.Uris) }) },
        {
            "variables",
            With(Command with
            {
                Environment = new() { Variables = Reverse(Command.Environment!.Variables) },
            })
        },
        { "volumes", With(Container with { Volumes = Reverse(Container.Volumes) }) },
        { "parameters", With(Docker with { Parameters = Reverse(Docker.Parameters) }) },
        { "port mappings", With(Docker with { PortMappings = Reverse(Docker.PortMappings) }) },
        {
            "ports",
            With(Discovery with { Ports = new() { Items = Reverse(Discovery.Ports!.Items) } })
        },
        {
            "labels",
            With(Discovery with { Labels = new() { Items = Reverse(Discovery.Labels!.Items) } })
        },
        {
            "defaults",
            Known with
            {
                Name = "",
                Source = "",
                Data = default(Bytes),
                Command = Command with { User = "", Shell = true },
                Container = Container with { Hostname = "" },
            }
        },
        { "grace", Known with { ShutdownGracePeriod = new DurationInfo(1) } },
        { "executor's labels", Known with { Labels = new() { Items = [new() { Key = "a" }] } } },
        {
            "cache",
            With(Command with
            {
                Uris = [new() { Value = "http://one", Cache = true }, Command.Uris[1]],
            })
        },
        {
            "networks",
            With(Container with { NetworkInfos = [new() { Name = "n" }], Mesos = new() })
        },
        { "volume driver", With(Docker with { VolumeDriver = "d" }) },
    };

    public static IEnumerable<object?[]> OtherOnes => new TheoryData<string, ExecutorInfo>
    {
        { "type", Known with { Type = null } },
        { "name", Known with { Name = "n" } },
        { "resources", Known with { Resources = TaskFixture.Wire("cpus:1;mem:33") } },
        { "arguments", With(Command with { Arguments = Reverse(Command.Arguments) }) },
        { "shell", With(Command with { Shell = false }) },
        { "fewer uris", With(Command with { Uris = [Command.Uris[0]] }) },
        {
            "a variable",
            With(Command with
            {
                Environment = new()
                {
                    Variables = [new() { Name = "A", Value = "1" }, new() { Name = "B" }],
                },
            })
        },
        { "container", Known with { Container = null } },
        { "image", With(Docker with { Image = "other" }) },
        { "visibility", With(Discovery with { Visibility = DiscoveryInfoVisibility.External }) },
    };

    [Theory]
    [MemberData(nameof(SameOnes))]
    internal void Equivalent_ExecutorInfos_are_equal(string what, ExecutorInfo executor) =>
        Assert.True(ExecutorEquality.AreSame(executor, Known), what);

    [Theory]
    [MemberData(nameof(OtherOnes))]
    internal void ExecutorInfos_that_differ_in_a_significant_field_are_not_equal(
        string what, ExecutorInfo executor) =>
        Assert.False(ExecutorEquality.AreSame(executor, Known), what);

    [Fact]
    public void Comparing_ExecutorInfos_treats_an_absent_field_like_an_empty_one() => Assert.True(
        ExecutorEquality.AreSame(
            new() { ExecutorId = new("x") },
            new()
            {
                ExecutorId = new("x"),
                Command = new() { Environment = new() },
                Container = new() { Type = ContainerInfoType.Docker },
                Discovery = new() { Visibility = DiscoveryInfoVisibility.Framework },
            }));

    private static ExecutorInfo With(CommandInfo command) => Known with { Command = command };

    private static ExecutorInfo With(ContainerInfo container) =>
        Known with { Container = container };

    private static ExecutorInfo With(ContainerInfoDockerInfo docker) =>
        With(Container with { Docker = docker });

    private static ExecutorInfo With(DiscoveryInfo discovery) =>
        Known with { Discovery = discovery };

    private static Repeated<T> Reverse<T>(Repeated<T> items) =>
        [.. Enumerable.Reverse(items)];
}
