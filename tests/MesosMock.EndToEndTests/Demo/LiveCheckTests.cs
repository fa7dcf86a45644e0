using System.Net;
using MesosMock.Console.Data;
using MesosMock.Scenarios.Grading;
using MesosMock.Scenarios.Live;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Demo;

/// <summary>Tests the console's <c>grade</c> checks on the demo framework, whose jobs start
/// and end all the time.</summary>
public sealed class LiveCheckTests
{
    private const double Speed = 10;

    [Fact]
    public void Every_task_selector_of_a_grading_check_can_be_narrowed_to_service_tasks()
    {
        var withTasks = CheckCatalogue.All
            .SelectMany(check => check.Steps)
            .SelectMany(step => step.Step.Lines)
            .Where(line => line.Contains("task("))
            .ToList();

        Assert.NotEmpty(withTasks);
        Assert.All(withTasks, line => Assert.DoesNotMatch(@"task[(:](?!\{task\}\)|state=)", line));
    }

    [Fact]
    public async Task Live_grading_detects_use_of_offer_operations_from_their_status_updates()
    {
        var options = new MasterServerOptions { Address = IPAddress.Loopback, Port = 0 };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, TimeProvider.System);
        var port = server.EndPoint.Port;
        await using var scheduler = await RealTasks.RealScheduler.SubscribeAsync(port, new(port));
        var framework = new LiveFramework(new(scheduler.Framework.FrameworkId));
        await framework.RefreshAsync(server);
        var hadOperations = framework.Facts.Seen.HasOperations;

        await scheduler.AcceptAsync(() => """
            {"type":"RESERVE","id":{"value":"first"},
            "reserve":{"resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":1}}]}}
            """);
        await scheduler.NextAsync("UPDATE_OPERATION_STATUS");
        await framework.RefreshAsync(server);

        Assert.Equal((false, true), (hadOperations, framework.Facts.Seen.HasOperations));
    }

    [Theory]
    [InlineData("service", 1)]
    [InlineData("queue", 0)]
    public async Task A_live_check_follows_the_kind_that_the_user_has_set(string kind, int services)
    {
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = new ClusterOptions().KeepingTasksRunning(),
        };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, TimeProvider.System);
        var port = server.EndPoint.Port;
        var control = new RawControl(port);
        await using var scheduler = await RealTasks.RealScheduler.SubscribeAsync(port, control);
        await scheduler.LaunchAsync(RealTasks.RealScheduler.Shell("sleep 9"));
        await control.WaitAsync("count(task(*)) == 1");
        var framework = new LiveFramework(new(scheduler.Framework.FrameworkId));

        await control.DoAsync($"expect set kind={kind}");
        await framework.RefreshAsync(server);

        Assert.Equal(services, framework.Facts.Seen.Replicas);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    public async Task The_demo_framework_passes_a_live_grading_check_and_its_fault_is_healed()
    {
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Speed = Speed,
            Cluster = DemoCluster.Prepare(new() { Cluster = new() { Seed = 1 } }).Cluster,

            // The linter counts in real time, so at this pace the demo's usual reconciliation is a
            // storm as soon as the test lasts a minute.
            Lint = new() { Ignore = ["RECON-STORM"] },
        };
        var time = TimeProvider.System;
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, time);
        using var setup = new ClientSetup(options, server);
        await using var checks = new ConsoleChecks(new(server, options, time));
        using var stop = new CancellationTokenSource(Patience.Max);
        var demo = new DemoFramework(new() { Master = new(setup.Masters[0]), Pace = Speed })
            .RunAsync(stop.Token);
        await Patience.UntilAsync(async () =>
            (await server.TakeViewAsync()).Frameworks is [{ RunningTasks: > 5 }]
                ? null
                : "the demo does not run its services and a job");

        checks.Play(new("update-lost", ""), (await server.TakeViewAsync()).Frameworks[0]);
        await checks.Playing.WaitAsync(stop.Token);

        var run = checks.Runs[0];
        var view = await server.TakeViewAsync();
        await stop.CancelAsync();
        await demo;
        var findings = view.Lint.Findings.Select(finding => $"\n{finding.Rule}: {finding.Message}");
        Assert.True(run.State == CheckState.Pass, CheckText.TextOf(run) + string.Concat(findings));
        Assert.Matches(
            "^tasks force .*(web|api|db)",
            view.Stories.Single(story => story.Sequence == run.Story).Line);
        Assert.DoesNotContain(view.ActiveChanges, item => item.Kind == ActiveChangeKind.Fault);
    }
}
