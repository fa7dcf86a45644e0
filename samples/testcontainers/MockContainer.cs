// The mock in a container, for tests. Needs the packages Testcontainers and MesosMock.Testing, and
// the image: `docker build -t mesosmock CHECKOUT_OR_GIT_URL`.
// Tests compile it and run its commands. It has not been run with a container engine.

using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Containers;
using MesosMock.Testing;

internal static class MockContainer
{
    private const int Port = 5050;

    // The engine may be on another host. The mock does not know its name, and so wants a token.
    private static readonly string Token = Guid.NewGuid().ToString("N");

    public static Dictionary<string, string> Variables => new() { ["MESOSMOCK_TOKEN"] = Token };

    public static string[] Arguments => ["--headless", "--like-mesos", "--seed", "7"];

    public static string[] HealthCheck => ["mesosmock", "ctl", "state", "--only", "clock"];

    public static IContainer Build() => new ContainerBuilder("mesosmock:latest")
        .WithCommand(Arguments)
        .WithEnvironment(Variables)
        .WithPortBinding(Port, assignRandomHostPort: true)
        .WithWaitStrategy(Wait.ForUnixContainer().UntilCommandIsCompleted(HealthCheck))
        .Build();

    /// <summary>Where frameworks find the master.</summary>
    public static Uri UrlOf(IContainer container) =>
        new($"http://{container.Hostname}:{container.GetMappedPublicPort(Port)}");

    public static Task<MockCluster> ConnectAsync(Uri url) =>
        MockCluster.ConnectAsync(url, new MockClusterOptions { Token = Token });

    /// <summary>How a test uses it.</summary>
    public static async Task ExampleAsync(Action<Uri> startFramework)
    {
        await using var container = MockContainer.Build();
        await container.StartAsync();
        await using var cluster = await MockContainer.ConnectAsync(MockContainer.UrlOf(container));

        startFramework(MockContainer.UrlOf(container));
        await MockContainer.SurvivesFailoverAsync(cluster, within: TimeSpan.FromMinutes(2));
    }

    /// <summary>How a test uses a container that the whole suite shares.</summary>
    public static async Task SharedExampleAsync(Uri url)
    {
        await using var cluster = await MockContainer.ConnectAsync(url);
        await cluster.ResetAsync();
        cluster.StartDemoFramework(); // or StartFramework with your program
        await MockContainer.SurvivesFailoverAsync(cluster, within: TimeSpan.FromMinutes(2));
    }

    /// <summary>Fails the master over, and then a task, since only a launch shows that the
    /// framework still works. Throws unless the framework recovers from each in time.</summary>
    public static async Task SurvivesFailoverAsync(MockCluster cluster, TimeSpan within)
    {
        await cluster.ExpectRecoveryAsync("master failover --gap 1s", within);
        await cluster.ExpectRecoveryAsync(
            "tasks force task(state=RUNNING) FAILED --mode one", within);
    }
}
