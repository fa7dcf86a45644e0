using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>The control API and <c>ctl</c> tell of a job that its framework has dropped.</summary>
[LongTests]
public sealed class JobsApiTests
{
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
        using var file = new TemporaryFile("""
            lint.enabled = false
            framework = { kind = 'queue', calm_time = '1s', timeout = '12s' }
            task_rule = [
              { match = 'task(held)', run_for = '1h' }, { match = 'all', run_for = '2s' }]
            """);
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

        await control.DoAsync("tasks force task(held) FAILED");
        var (_, _, notes) = await MockCommand.RunAsync(
            [.. ctl, "wait", "steady", "--timeout", $"{Patience.Max.TotalSeconds}s"]);
        var (_, printed, _) = await MockCommand.RunAsync([.. ctl, "state", "--only", "jobs"]);
        var (_, state) = await control.GetAsync("state?only=jobs");
        var typed = (await cluster.Control.GetStateAsync()).Jobs!;
        await stop.CancelAsync();
        await work;

        Assert.True(Regex.IsMatch(notes, "^weak: .*held.* set retries_jobs"), notes);
        Assert.Matches(@"(?s)^jobs: .* 1 lost.*held is lost.*on S\d: TASK_FAILED", printed);
        Assert.Equal(1, state.GetProperty("jobs").GetProperty("lost").GetInt32());
        Assert.Equal("held", Assert.Single(typed.Listed).Launches[0].TaskId);
        var api = new ApiDescription((await control.ReadAsync("openapi.json")).Text);
        var content = api.Operations["GET state"]["responses"]!["200"]!["content"]!;
        api.Check(content, "application/json", $"{state}");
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
