using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>The control API and <c>ctl</c> tell of a job that its framework has dropped.</summary>
[LongTests]
public sealed class JobsApiTests
{
    private const string Configuration = """
        lint.enabled = false
        framework = { kind = 'queue', calm_time = '1s', timeout = '12s' }
        task_rule = [{ match = 'task(held)', run_for = '1h' }, { match = 'all', run_for = '2s' }]
        """;

    private const string FailJob = "tasks force task(held) FAILED";

    // The fact, the question, and both answers.
    private const string Asks = @"(?s)held.*Does it leave failed jobs alone by design\?"
        + @".*apps\.\S+\.retries_jobs = false.*apps\.\S+\.retries_jobs = true";

    [Fact]
    public async Task The_jobs_are_null_without_a_job()
    {
        await using var master = await OwnMaster.StartAsync();

        var (_, text) = await master.Control.ReadAsync("state?only=jobs");

        Assert.Equal("""{"jobs":null}""", text.Trim());
    }

    [Fact]
    public async Task A_dropped_job_is_in_the_state_and_in_the_answer_of_a_wait()
    {
        using var file = new TemporaryFile(Configuration);
        await using var cluster =
            await MockCluster.StartAsync(new() { ConfigFile = file.Path, Speed = 10 });
        using var control = new RawControl(cluster.Url.Port);
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);
        using var stop = new CancellationTokenSource();

        // On xunit's few threads, the framework would wait for other tests.
        var work = Task.Run(() => RunJobsAsync(framework, stop.Token));
        await control.WaitAsync("event(UPDATE, state=FINISHED)");
        await cluster.ExpectSteadyAsync(Patience.Max);
        string[] ctl = ["ctl", "--url", $"{cluster.Url}"];

        await control.DoAsync(FailJob);
        var (code, _, notes) = await MockCommand.RunAsync(
            [.. ctl, "wait", "steady", "--timeout", $"{Patience.Max.TotalSeconds}s"]);
        var (_, printed, _) = await MockCommand.RunAsync([.. ctl, "state", "--only", "jobs"]);
        var (_, state) = await control.GetAsync("state?only=jobs");
        var typed = (await cluster.Control.GetStateAsync()).Jobs!;
        await stop.CancelAsync();
        await work;

        Assert.True(Regex.IsMatch(notes, Asks), notes);
        Assert.Equal(4, code);
        Assert.Matches(@"(?s)^jobs: .* 1 lost.*held is lost.*on S\d: TASK_FAILED", printed);
        Assert.Equal(1, state.GetProperty("jobs").GetProperty("lost").GetInt32());
        Assert.Equal("held", Assert.Single(typed.Listed).Launches[0].TaskId);
        var api = new ApiDescription((await control.ReadAsync("openapi.json")).Text);
        var content = api.Operations["GET state"]["responses"]!["200"]!["content"]!;
        api.Check(content, "application/json", $"{state}");
    }

    [Fact]
    public async Task A_dropped_job_fails_a_test_with_the_question_and_both_answers()
    {
        using var file = new TemporaryFile(Configuration);
        await using var cluster =
            await MockCluster.StartAsync(new() { ConfigFile = file.Path, Speed = 10 });
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);
        using var stop = new CancellationTokenSource();
        var work = Task.Run(() => RunJobsAsync(framework, stop.Token));
        await cluster.WaitForAsync("event(UPDATE, state=FINISHED)", Patience.Max);

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectRecoveryAsync(FailJob));
        await stop.CancelAsync();
        await work;

        Assert.True(Regex.IsMatch(error.Message, Asks), error.Message);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_headless_run_whose_story_asks_ends_with_4_and_prints_both_answers()
    {
        using var file = new TemporaryFile(Configuration);
        await using var mock = await MockProcess.StartAsync(
            "--config", file.Path, "--speed", "10", "--fail-on", "error");
        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        using var stop = new CancellationTokenSource();
        var work = Task.Run(() => RunJobsAsync(framework, stop.Token));
        await mock.Control.WaitAsync("event(UPDATE, state=FINISHED)");

        await mock.Control.DoAsync(FailJob);
        await Patience.UntilAsync(async () =>
        {
            var (_, stories) = await mock.Control.GetAsync("stories");
            var verdicts = stories.GetProperty("stories").EnumerateArray();
            var isAsked = verdicts.Any(story => story.Text("shown_verdict") == "unclear");
            return isAsked ? null : $"{stories}";
        });
        await stop.CancelAsync();
        await work;
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.True(Regex.IsMatch(log, Asks), log);
        Assert.Equal(4, code);
    }

    /// <summary>Launches a new job on each offer, and retries none.</summary>
    private static async Task RunJobsAsync(Subscriber framework, CancellationToken stop)
    {
        var count = 0;
        while (!stop.IsCancellationRequested)
        {
            var message = await framework.ReadEventAsync();
            if (message.TryGetProperty("offers", out var offers))
            {
                foreach (var offer in offers.GetProperty("offers").EnumerateArray())
                {
                    count++;
                    var name = count == 1 ? "held" : $"job-{count}";
                    await framework.CallAsync(LaunchOf(offer, name));
                }
            }
            else if (message.TryGetProperty("update", out var update))
            {
                // A status has all members of an acknowledgement.
                var status = update.GetProperty("status");
                await framework.CallAsync($"\"type\":\"ACKNOWLEDGE\",\"acknowledge\":{status}");
            }
        }
    }

    private static string LaunchOf(JsonElement offer, string name) => $$"""
        "type": "ACCEPT", "accept": { "offer_ids": [{{offer.GetProperty("id")}}], "operations": [
          { "type": "LAUNCH", "launch": { "task_infos": [{
            "name": "{{name}}", "task_id": { "value": "{{name}}" },
            "agent_id": {{offer.GetProperty("agent_id")}}, "command": { "value": "run {{name}}" },
            "resources": [{ "name": "cpus", "type": "SCALAR", "scalar": { "value": 0.01 } }]
          }] } }] }
        """;
}
