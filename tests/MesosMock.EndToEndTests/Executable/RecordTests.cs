using System.Text.Json;
using MesosMock.Snapshots.Transfer;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests the log of simulator commands that <c>--record FILE</c> writes.</summary>
public sealed class RecordTests
{
    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_record_file_has_a_header_and_then_one_line_per_cluster_command()
    {
        using var configuration = new TemporaryFile(Lives.ShortLives);
        using var file = new TemporaryFile();
        await using var mock = await MockProcess.StartAsync(
            $"-config={configuration.Path}", "--seed", "7", "--record", file.Path);
        await TaskRunner.RunAsync(mock.Port, "f", ["t"]);
        await mock.Control.WaitAsync("count(framework(state=connected)) == 0");

        await mock.StopAsync("TERM");

        var lines = (await File.ReadAllLinesAsync(file.Path))
            .Select(line => JsonDocument.Parse(line).RootElement).ToList();
        var header = lines[0];
        var commands = lines.Skip(1).SkipLast(1).Select(Describe).ToList();
        Assert.Equal(3, header.GetProperty("format").GetInt32());
        Assert.Equal(ProgramVersion.Text, header.GetProperty("version").GetString());
        Assert.Equal(7, header.GetProperty("seed").GetInt32());
        Assert.Equal(mock.Port, header.GetProperty("cluster").GetProperty("Port").GetInt32());
        Assert.Equal(
            [
                "Subscribe SUBSCRIBE",
                "Scheduler ACCEPT",
                "Scheduler ACKNOWLEDGE",
                "StreamClosed",
            ],
            commands.Distinct());

        // Allow extra ACKNOWLEDGE calls: on a slow machine an update is resent, and acknowledged
        // again.
        Assert.InRange(commands.Count(one => one == "Scheduler ACKNOWLEDGE"), 3, int.MaxValue);
        var moments = lines.Skip(1).Select(line => line.GetProperty("at").GetInt64())
            .Prepend(header.GetProperty("start").GetInt64()).ToList();
        Assert.Equal(moments.Order(), moments);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("/", "this is a folder, not a file")]
    [InlineData("/nowhere/at/all/log", "the folder does not exist")]
    [Trait(Tier.Name, Tier.Native)]
    public async Task An_unwritable_record_file_gives_a_one_line_error_and_exit_code_2(
        string path, string reason)
    {
        var (exitCode, _, errors) =
            await MockProcess.RunAsync("--headless", "--port", "0", "--record", path);

        Assert.Equal(2, exitCode);
        Assert.StartsWith($"--record {path}: {reason}", errors);
        Assert.Single(errors.TrimEnd().Split('\n'));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Killing_the_mock_loses_no_answered_call_from_the_record_file()
    {
        using var file = new TemporaryFile();
        await using var mock = await MockProcess.StartAsync("--record", file.Path);
        using var framework = await Subscriber.SubscribeAsync(mock.Port, Subscriber.IdleInfo);

        await mock.StopAsync("KILL");

        var lines = await File.ReadAllLinesAsync(file.Path);
        Assert.Contains("SUBSCRIBE", lines[1]);
    }

    private static string Describe(JsonElement line)
    {
        var command = line.Text("command");
        return line.TryGetProperty("call", out var call)
            ? $"{command} {call.Text("type")}"
            : command;
    }
}
