using System.Text.Json;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>How a script learns where the mock listens.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class AnnouncementTests
{
    [LinuxFact(Linux.Processes)]
    public async Task The_port_file_has_the_port_while_the_mock_runs()
    {
        using var file = new TemporaryFile("");
        await using var mock = await MockProcess.StartAsync("--port-file", file.Path);

        var written = await File.ReadAllTextAsync(file.Path);
        _ = await mock.StopAsync("TERM");

        Assert.Equal($"{mock.Port}\n", written);
        Assert.False(File.Exists(file.Path));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_port_file_may_be_a_stream_such_as_standard_output()
    {
        await using var mock = await MockProcess.StartAsync("--port-file", "/dev/fd/1");

        var (exitCode, output, _) = await mock.StopAsync("TERM");

        Assert.Equal((0, $"{mock.Port}\n"), (exitCode, output));
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_unwritable_port_file_gives_a_one_line_error_and_exit_code_2()
    {
        var (exitCode, _, errors) = await MockProcess.RunAsync(
            "--headless", "--port", "0", "--port-file", "no/such/port");

        Assert.Equal(
            (2, "--port-file no/such/port: the folder does not exist\n"),
            (exitCode, errors));
    }

    [LinuxFact(Linux.Processes)]
    public async Task With_the_json_flag_the_whole_output_is_one_line_of_JSON()
    {
        await using var mock = await MockProcess.StartAsync("--json", "--seed", "7");

        var (_, output, _) = await mock.StopAsync("TERM");

        var url = $"http://127.0.0.1:{mock.Port}";
        var pid = JsonDocument.Parse(output).RootElement.GetProperty("pid");
        Assert.Equal(
            $$"""
            {"url":"{{url}}","port":{{mock.Port}},"control_url":"{{url}}/mesosmock/v1",
            """ + $"\"seed\":7,\"pid\":{pid}}}\n",
            output);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("", "ip = \"127.0.0.2\" +# MESOSMOCK_IP")]
    [InlineData("--ip=127.0.0.3", "ip = \"127.0.0.3\" +# --ip")]
    [InlineData("FILE", "ip = \"127.0.0.4\" +# .*:1")]
    public async Task MESOSMOCK_IP_sets_the_address_unless_a_flag_or_the_configuration_file_does(
        string flag, string expected)
    {
        using var file = new TemporaryFile("ip = '127.0.0.4'");
        var line = $"config explain {flag.Replace("FILE", file.Path)}";

        var (_, output, _) = await Programs.RunAsync(new(MockProgram.Path, line)
        {
            Environment = { ["MESOSMOCK_IP"] = "127.0.0.2" },
        });

        Assert.Matches(expected, output);
    }
}
