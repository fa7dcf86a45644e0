namespace MesosMock.SystemTests.Recipes;

/// <summary>With real processes and a real probe, the verdicts are the same as in the simulated
/// tests.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class StatedHealthHostTests
{
    private const string Partition =
        "agents partition agent(framework=*) --mode one --detect 1s --return-after 12s";

    // A generous recovery timeout; only tests that expect it to run out shorten it.
    private const string Table = "[framework]\nkind = 'service'\ncalm_time = '2s'\ntimeout = '2m'";

    private const string Probe = """
        n=$(curl -s "$MESOSMOCK_URL/metrics/snapshot" | grep -o 'master.\?/tasks_running":[0-9]*')
        echo "${n#*:} running"
        test "${n#*:}" = 3
        """;

    private static readonly SampleBug KeepsOldCopy = new(
        "self.strays.setdefault(task_id, 0)",
        "pass",
        "probe: [4-6] running");

    private static readonly Dictionary<string, string> Hosts = new()
    {
        ["scenario"] = "mesosmock scenario run a.toml \"$@\"",
        ["grade"] = "mesosmock grade --only agent-returns \"$@\"",
        ["run"] = $$"""
            mesosmock --headless --like-mesos --port 0 --port-file port "$@" > log 2>&1 &
            trap "kill $!; wait" EXIT
            until test -s port; do sleep 0.1; done
            curl -s --fail-with-body -H 'Content-Type: application/json' \
              -d '{"action": "{{Partition}}"}' \
              "http://127.0.0.1:$(cat port)/mesosmock/v1/recovery" || exit 1
            """,
    };

    [TheoryWith("python3", "curl")]
    [InlineData("scenario")]
    [InlineData("grade")]
    [InlineData("run")]
    public Task A_health_probe_detects_a_duplicate_task_left_after_its_agent_has_returned(
        string host) =>
        RecipeRun.AssertFindsAsync(KeepsOldCopy, run =>
        {
            run.Save("probe.sh", Probe);
            run.Save("c.toml", $"like_mesos = true\n{run.Shorten(Table, "2m", "15s")}");
            run.Save(
                "a.toml",
                $"step = [{{wait = 'steady'}}, {{do = '{Partition}'}}, {{expect = 'steady'}}]");
            return run.RunAsync(
                "sh", "-c", Hosts[host], "sh", "--config", "c.toml", "--probe", "sh probe.sh",
                "--", "python3", "framework.py", "{url}");
        });
}
