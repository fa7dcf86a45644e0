namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests the demo as a user starts it without a terminal.</summary>
[Trait(Tier.Name, Tier.Races)]
[Trait(Tier.Name, Tier.Native)]
public sealed class DemoCommandTests
{
    private const string ServicesRun = "count(task(state=RUNNING,name=web-*)) == 3";

    [LinuxFact(Linux.Processes)]
    public async Task The_demo_keeps_its_services_running_after_injected_failures()
    {
        // Runs at normal speed: at a higher one, a short stall makes the demo framework time a task
        // out before the test fails it.
        await using var mock = await MockProcess.StartAsync("demo");
        await mock.Control.WaitAsync(ServicesRun);

        await mock.Control.DoAsync("tasks force task:web-1 FAILED");
        await mock.Control.WaitAsync("count(task(state=RUNNING,name=web-1)) == 1");
        await mock.Control.DoAsync("agents partition agent:S1 --return-after 60s");
        await mock.Control.DoAsync("fault add update.duplicate for 60s");
        await mock.Control.DoAsync("heal");
        await mock.Control.WaitAsync(ServicesRun);

        var (code, _, errors) = await mock.StopAsync("TERM");
        Assert.Equal(0, code);
        Assert.Matches(@"scheduler: web-1\.\d+ is TASK_FAILED: it is replaced", errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_demo_restarts_like_any_framework_and_keeps_its_tasks()
    {
        await using var mock = await MockProcess.StartAsync("demo");
        await mock.Control.WaitAsync(ServicesRun);

        await mock.Control.DoAsync("scheduler restart");

        await mock.Control.WaitAsync("event(SUBSCRIBED) >= 2");
        await mock.Control.WaitAsync("event(UPDATE, task=web-1.1, reason=RECONCILIATION)");
        await mock.Control.WaitAsync($"steady and {ServicesRun} and count(framework(*)) == 1");
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_demo_uses_its_token_beside_the_credentials_of_others()
    {
        using var key = new TemporaryFile("a secret of the master");
        using var credentials = new TemporaryFile("ann hush");
        using var file = new TemporaryFile($"""
            [master]
            authenticate_http_frameworks = true
            http_framework_authenticators = ["jwt"]
            jwt_secret_key = "{key.Path}"
            credentials = "{credentials.Path}"
            """);

        await using var mock = await MockProcess.StartAsync("demo", "-c", file.Path);

        await Patience.UntilAsync(
            () => Task.FromResult(mock.Errors.Contains("subscribed as") ? null : mock.Errors));
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_unknown_bug_is_refused_with_the_known_ones()
    {
        var (code, _, errors) = await MockProcess.RunAsync("demo", "--bug", "crash");

        Assert.Equal(2, code);
        Assert.Matches("^--bug.*crashes.*\n$", errors);
    }
}
