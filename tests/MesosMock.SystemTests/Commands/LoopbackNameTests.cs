namespace MesosMock.SystemTests.Commands;

/// <summary>Tests the program in a network namespace that has only 127.0.0.1, as macOS
/// does.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LoopbackNameTests
{
    private const string Script = """
        ip link set lo up
        ip address del 127.0.0.1/8 dev lo
        ip address add 127.0.0.1/32 dev lo
        echo '127.0.0.1 localhost mesos-agent-0.localhost' >hosts
        mount --bind hosts /etc/hosts
        "$0" demo --headless --like-mesos --port 0 --port-file port --record record --exit-with $$ &
        until [ -s port ]; do kill -0 $!; sleep 0.1; done
        "$0" ctl --port "$(cat port)" wait 'count(task(*)) > 0' --timeout 2m
        "$0" ctl --port "$(cat port)" agents kill 'agent(mesos-agent-0.localhost)'
        kill $!
        wait $!
        """;

    [FactWith("unshare", "mount", "ip")]
    public async Task Agents_get_loopback_names_and_the_recording_replays_on_another_computer()
    {
        using var folder = new TemporaryFolder();
        string[] words = ["-rmn", "sh", "-ec", Script, MockProgram.Path];

        var run = await Programs.RunAsync(new("unshare", words) { WorkingDirectory = folder.Path });
        var replay = await MockProcess.RunAsync("replay", folder.PathOf("record"));

        Assert.True(run.ExitCode == 0, run.Errors);
        Assert.True(replay.ExitCode == 0, replay.Output + replay.Errors);
    }
}
