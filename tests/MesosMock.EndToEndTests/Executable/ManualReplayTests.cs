using System.Diagnostics;
using System.Text.RegularExpressions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests <c>scheduler replay</c> with a framework that the mock does not start.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class ManualReplayTests
{
    private const string Stated = "framework = { replicas = 8, calm_time = '1s' }\n";
    private const string Asked = "start your framework now, at http";

    [LinuxFact(Linux.Processes)]
    public async Task A_replay_keeps_the_old_process_out_and_plays_with_the_new_one()
    {
        using var config = new TemporaryFile(Stated);
        await using var mock = await MockProcess.StartAsync("--like-mesos", "-c", config.Path);
        using (new Demo(mock))
        {
            await mock.Control.WaitAsync("count(task(state=RUNNING)) == 8");
            await mock.Control.DoAsync("tasks force task(web-1) FAILED", "scheduler replay");
            await UntilLoggedAsync(mock, "demo has come back with its id of an earlier cluster");
            await mock.Control.WaitAsync("count(framework(*)) == 0");
        }

        using var fresh = new Demo(mock);
        await UntilLoggedAsync(mock, "replay, ");

        Assert.Contains("replay, pass: fail task web-1", mock.Errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_further_attempt_asks_for_the_framework_again()
    {
        using var config = new TemporaryFile(Stated);
        await using var mock = await MockProcess.StartAsync("--like-mesos", "-c", config.Path);
        using (new Demo(mock))
        {
            // No replay has the second framework, so its step finds nothing. The pause keeps the
            // replay independent of this test's pace.
            await mock.Control.WaitAsync("count(task(state=RUNNING)) == 8");
            await mock.Control.DoAsync("time pause");
            using var other = await Subscriber.SubscribeAsync(mock.Port, Subscriber.DemoTwinInfo);
            await mock.Control.DoAsync(
                "tasks force task(web-1) FAILED",
                "frameworks remove framework(role=twin)",
                "scheduler replay");
        }

        await UntilLoggedAsync(mock, Asked);
        using var fresh = new Demo(mock);

        await UntilLoggedAsync(mock, $"attempt 2 of 5.*{Asked}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_replay_without_a_failure_does_not_claim_that_the_framework_survived_one()
    {
        using var config = new TemporaryFile(Stated);
        await using var mock = await MockProcess.StartAsync("--like-mesos", "-c", config.Path);
        await mock.Control.DoAsync("scheduler replay");

        using var fresh = new Demo(mock);
        await UntilLoggedAsync(mock, "replay, ");

        Assert.Matches("replay, pass: .*only the start is tested", mock.Errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_replay_asks_for_the_stop_of_its_story()
    {
        using var config = new TemporaryFile(Stated);
        await using var mock = await MockProcess.StartAsync("--like-mesos", "-c", config.Path);
        using (new Demo(mock))
        {
            await mock.Control.WaitAsync("count(task(state=RUNNING)) == 8");
        }

        await mock.Control.WaitAsync("count(framework(state=connected)) == 0");
        await mock.Control.DoAsync("tasks force task(web-1) FAILED", "scheduler replay");
        using (new Demo(mock))
        {
            await UntilLoggedAsync(mock, "replay: stop your framework now");
        }

        await UntilLoggedAsync(mock, "replay: start your framework again now");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_replay_asks_for_a_stop_that_came_while_the_framework_was_disconnected()
    {
        using var config = new TemporaryFile(Stated);
        await using var mock = await MockProcess.StartAsync("--like-mesos", "-c", config.Path);
        using (new Demo(mock))
        {
            await mock.Control.WaitAsync("count(task(state=RUNNING)) == 8");
            await mock.Control.DoAsync("master failover --gap 6s");

            // An earlier end of the process would look like a crash.
            await UntilToldAsync(mock, "leads in 0:0[0-4]|sent SUBSCRIBE");
        }

        using (new Demo(mock))
        {
            await mock.Control.WaitAsync("count(framework(state=connected)) == 1");
        }

        await mock.Control.DoAsync("scheduler replay");
        using var fresh = new Demo(mock);

        await UntilLoggedAsync(mock, "replay: (stop|restart) your framework now");
    }

    private static Task UntilToldAsync(MockProcess mock, string pattern) =>
        Patience.UntilAsync(async () =>
        {
            var stories = (await mock.Control.ReadAsync("stories")).Text;
            return Regex.IsMatch(stories, pattern) ? null : $"no {pattern} in {stories}";
        });

    private static Task UntilLoggedAsync(MockProcess mock, string pattern) =>
        Patience.UntilAsync(() => Task.FromResult(
            Regex.IsMatch(mock.Errors, pattern) ? null : $"no {pattern} in {mock.Errors}"));

    /// <summary>The demo framework, started apart from the mock.</summary>
    private sealed class Demo : IDisposable
    {
        private readonly Process _process;

        public Demo(MockProcess mock)
        {
            string[] arguments = ["demo-framework", $"http://127.0.0.1:{mock.Port}"];
            _process = Process.Start(new ProcessStartInfo(MockProgram.Path, arguments)
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!; // else it throws
            _process.BeginOutputReadLine();
            _process.BeginErrorReadLine();
        }

        public void Dispose()
        {
            _process.Kill();
            _process.WaitForExit();
            _process.Dispose();
        }
    }
}
