using MesosMock.EndToEndTests.RealTasks;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>What becomes of the framework's processes when the mock ends.</summary>
[Trait(Tier.Name, Tier.Fast)]
[Trait(Tier.Name, Tier.Native)]
public sealed class KilledMockTests
{
    private const string Inner = "sh -c 'echo $$ > $IDS; exec sleep 600'";

    [LinuxTheory(Linux.Processes)]
    [InlineData("KILL", $"{Inner}; true")]
    [InlineData("KILL", $"timeout 600 {Inner}; true")]
    [InlineData("KILL", $"setsid {Inner}; true")]
    [InlineData("KILL", $"(timeout 600 {Inner} &); sleep 600")]
    [InlineData("TERM", $"timeout 600 {Inner}; true")]
    public async Task No_descendant_of_the_framework_outlives_the_mock(string signal, string line)
    {
        using var file = new TemporaryFile("");
        await using var mock =
            await MockProcess.StartAsync("--env", $"IDS={file.Path}", "--", "sh", "-c", line);
        await Patience.UntilAsync(async () =>
            await File.ReadAllTextAsync(file.Path) is [.., '\n'] ? null : "it has not started");
        var id = int.Parse(await File.ReadAllTextAsync(file.Path));

        // The mock takes this action only once it has finished starting the framework.
        await Patience.UntilAsync(async () =>
            await MockProcess.RunAsync("ctl", "--port", $"{mock.Port}", "scheduler", "pause")
                is (not 0, _, var errors) ? errors : null);
        await MockProcess.RunAsync("ctl", "--port", $"{mock.Port}", "scheduler", "resume");

        await mock.StopAsync(signal);

        await RealScheduler.WaitForStateAsync('Z', id);
    }
}
