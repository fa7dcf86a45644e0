using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Snapshots.Transfer;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests <c>mesosmock replay FILE</c> on files that the executable wrote with
/// <c>--record</c>.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed partial class ReplayCommandTests
{
    private const string Configuration = Lives.ShortLives +
        """
        ratio_task_failed = 0.3
        delay_task_staging = "uniform(1ms,9ms)"
        [emulation.agent]
        interval = "200ms"
        ratio_agent_restarted = 0.1
        [[fault]]
        fault = "update.duplicate"
        mode = "all"
        probability = 0.5

        """;

    [LinuxFact(Linux.Processes)]
    public async Task The_replay_command_reproduces_a_recording_and_detects_a_changed_call()
    {
        using var file = new TemporaryFile();
        await RecordAsync(file.Path, "TERM");
        var lines = await File.ReadAllLinesAsync(file.Path);
        var accept = Array.FindIndex(lines, line =>
            line.Contains("\"ACCEPT\"") && line.Contains("alpha-0"));

        var (same, output, _) = await MockCommand.RunAsync("replay", file.Path);
        lines[accept] = lines[accept].Replace("alpha-0", "alpha-X");
        await File.WriteAllLinesAsync(file.Path, lines);
        var (differs, difference, _) = await MockCommand.RunAsync("replay", file.Path);

        Assert.Equal((0, 1), (same, differs));
        Assert.Matches(
            $"^{file.Path}: the same: [0-9]+ commands, [0-9]+ effects, digest [0-9a-f]{{16}}\n$",
            output);
        Assert.Contains(lines, line => line.Contains("\"command\":\"Act\""));
        Assert.Contains(lines, line => line.Contains("UPDATE_WEIGHTS"));
        Assert.Contains(lines, line => line.Contains("\"command\":\"Watch\""));
        Assert.Contains("\"end\":true", lines[^1]);
        Assert.StartsWith($"{file.Path}:{accept + 1}: differs: a framework's ACCEPT", difference);

        lines[0] = lines[0].Replace(
            $"\"version\":\"{ProgramVersion.Text}\"", "\"version\":\"99.0.0\"");
        await File.WriteAllLinesAsync(file.Path, lines);
        var (ofOther, toItsEnd, _) = await MockCommand.RunAsync("replay", file.Path);

        Assert.Equal(0, ofOther);
        Assert.Equal(CommandsOf(output), CommandsOf(toItsEnd));
        Assert.Contains(
            $"; recorded by version 99.0.0; line {accept + 1} is the first that differs", toItsEnd);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_replay_of_a_record_without_digests_says_what_it_could_compare()
    {
        var path = ReleasedFiles.PathOf("76fc905", "record.jsonl");

        var (exitCode, output, _) = await MockCommand.RunAsync("replay", path);

        Assert.Equal(0, exitCode);
        Assert.StartsWith($"{path}: replayed to its end: ", output);
        Assert.EndsWith(
            "; recorded by version 0.12.0 or earlier; compared by count only, not by content; "
                + "each line had as many effects as recorded\n",
            output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_recording_of_a_killed_mock_is_replayed_as_far_as_it_goes()
    {
        using var file = new TemporaryFile();
        await RecordAsync(file.Path, "KILL");

        var (asItIs, output, _) = await MockCommand.RunAsync("replay", file.Path);
        var bytes = await File.ReadAllBytesAsync(file.Path);
        await File.WriteAllBytesAsync(file.Path, bytes[..^20]);
        var (cut, cutOutput, _) = await MockCommand.RunAsync("replay", file.Path);

        Assert.Equal((0, 0), (asItIs, cut));
        Assert.Contains("; cut short", output);
        Assert.Equal(CommandsOf(output) - 1, CommandsOf(cutOutput));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("", ":1: not a valid recording: the file is empty")]
    [InlineData("hello\n", ":1: not a valid recording: it is not JSON\n")]
    [InlineData("{\"seq\":1}\n", ":1: not a valid recording: it is JSON of another kind")]
    [InlineData("{\"format\":1}\n", ":1: not a valid recording: format 1 is not known")]
    [InlineData(
        "{\"format\":2,\"start\":5,\"cluster\":WHOLE}\n{\"at\":4}\n{}\n",
        ":2: not a valid recording: the time goes back")]
    [InlineData(
        "{\"format\":2,\"start\":5,\"cluster\":{\"Sed\":1}}\n",
        ":1: not a valid recording: this program does not know ClusterOptions.Sed\n")]
    [InlineData(
        "{\"format\":2,\"start\":5,\"cluster\":WHOLE}\n"
            + "{\"at\":6,\"effects\":0,\"digest\":\"\",\"command\":\"Destroy\"}\n",
        ":2: not a valid recording: \"Destroy\" is no command")]
    public async Task Replaying_an_invalid_record_gives_a_one_line_error_and_exit_code_2(
        string content, string problem)
    {
        var whole = JsonSerializer.Serialize(
            new ClusterOptions(), RecordContext.Default.ClusterOptions);
        using var file = new TemporaryFile(content.Replace("WHOLE", whole));

        var (exitCode, _, errors) = await MockCommand.RunAsync("replay", file.Path);

        Assert.Equal(2, exitCode);
        Assert.StartsWith(file.Path + problem, errors);
        Assert.Single(errors.TrimEnd().Split('\n'));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("/nowhere/at/all", "there is no such file")]
    [InlineData("/tmp", "cannot be read: ")]
    public async Task Replaying_an_unreadable_file_gives_a_one_line_error_and_exit_code_2(
        string path, string problem)
    {
        var (exitCode, _, errors) = await MockCommand.RunAsync("replay", path);

        Assert.Equal(2, exitCode);
        Assert.StartsWith($"{path}: {problem}", errors);
        Assert.Single(errors.TrimEnd().Split('\n'));
    }

    /// <summary>Records a run with two frameworks, an operator, actions, faults and jumps of
    /// time.</summary>
    private static async Task RecordAsync(string path, string signal)
    {
        using var configuration = new TemporaryFile(Configuration);
        await using var mock = await MockProcess.StartAsync(
            $"-config={configuration.Path}", "-logLevel=error", "--seed", "7", "--record", path);
        using var watching = new RawConnection(mock.Port);
        watching.Send(
            "POST", "/api/v1", """{"type":"SUBSCRIBE"}""", Subscriber.Json);
        await watching.ReadToAsync("SUBSCRIBED");
        await RawConnection.AskAsync(
            mock.Port,
            "POST",
            "/api/v1",
            """
            {"type":"UPDATE_WEIGHTS","update_weights":{"weight_infos":[{"role":"r","weight":2}]}}
            """,
            Subscriber.Json);
        var runs = Task.WhenAll(
            TaskRunner.RunAsync(mock.Port, "alpha", Lives.Ids("alpha", 5)),
            TaskRunner.RunAsync(mock.Port, "beta", Lives.Ids("beta", 20)));
        Assert.Equal(400, (await mock.Control.ActAsync("agents kil all")).Status);
        foreach (var line in (string[])
            [
                "ratio set failed=0.5 for 10s",
                "fault add time.skew target=framework(beta)",
                "time step 30s",
                "agents add 1",
                "expect set run_for=30ms timeout=9s run_for.a*=20ms apps.*.replicas=any",
                "fault add kill.lost",
                "undo",
            ])
        {
            await mock.Control.DoAsync(line);
        }

        await runs;
        await mock.StopAsync(signal);
    }

    private static int CommandsOf(string output) =>
        int.Parse(CommandCount().Match(output).Groups[1].Value);

    [GeneratedRegex("([0-9]+) commands")]
    private static partial Regex CommandCount();
}
