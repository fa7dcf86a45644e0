using System.Diagnostics;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests the mock as a test in another language starts it.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class SurroundingsTests
{
    [LinuxFact(Linux.Processes)]
    public async Task An_unread_stderr_blocks_neither_the_cluster_nor_its_shutdown()
    {
        var (mock, port) = await StartAsync();
        using var control = new RawControl(port);
        try
        {
            // Runs enough actions for their log lines to fill the pipe, which holds 64 KiB.
            for (var i = 0; i < 100; i++)
            {
                await control.ActAsync($"agents kill agent({new string('x', 900)})")
                    .WaitAsync(Patience.Max);
            }

            _ = NativeTerminal.Kill(mock.Id, 15);
            await mock.WaitForExitAsync().WaitAsync(Patience.Max);

            Assert.Equal(0, mock.ExitCode);
            Assert.InRange((await mock.StandardError.ReadToEndAsync()).Length, 40_000, 70_000);
        }
        finally
        {
            mock.Kill();
            mock.Dispose();
        }
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_mock_exits_when_the_process_given_to_its_exit_with_option_ends()
    {
        using var owner = Process.Start("sleep", "600");
        var (mock, _) = await StartAsync("--exit-with", $"{owner.Id}");
        using (mock)
        {
            owner.Kill();

            await mock.WaitForExitAsync().WaitAsync(Patience.Max);
            Assert.Equal(0, mock.ExitCode);
        }

        var (code, _, errors) =
            await MockProcess.RunAsync("--port", "0", "--exit-with", $"{int.MaxValue}");
        Assert.Equal((2, $"--exit-with: there is no process {int.MaxValue}\n"), (code, errors));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Closing_the_terminal_shuts_the_mock_down_cleanly()
    {
        using var port = new TemporaryFile(null);
        await using var mock = await MockProcess.StartAsync("--port-file", port.Path);

        var (code, _, _) = await mock.StopAsync("HUP");

        Assert.Equal((0, false), (code, File.Exists(port.Path)));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Config_explain_names_an_environment_variable_that_the_file_overrides()
    {
        using var file = new TemporaryFile("ip = '127.0.0.1'");

        var (_, _, errors) = await Programs.RunAsync(
            new(MockProgram.Path, ["config", "explain", file.Path])
            {
                Environment = { ["MESOSMOCK_IP"] = "0.0.0.0" },
            });

        Assert.Contains("ip: overrides MESOSMOCK_IP=0.0.0.0", errors);
    }

    private static async Task<(Process Mock, int Port)> StartAsync(params string[] options)
    {
        var mock = Process.Start(
            new ProcessStartInfo(MockProgram.Path, ["--json", "--port", "0", .. options])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!; // else it throws
        using var line = JsonDocument.Parse(
            await mock.StandardOutput.ReadLineAsync().WaitAsync(Patience.Max) ?? "");
        return (mock, line.RootElement.GetProperty("port").GetInt32());
    }
}
