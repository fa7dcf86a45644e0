using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.CommandLine;

public sealed class DoctorCommandTests
{
    [Fact]
    public async Task Without_problems_doctor_prints_only_ok_and_warn_lines()
    {
        var answer = await InvokeAsync("--port", "0");

        Assert.Equal((0, ""), (answer.Code, answer.Error));
        Assert.All(
            answer.Output.TrimEnd().Split('\n'),
            line => Assert.Matches("^(ok|warn) +[a-z ]+ .+", line));
        Assert.Contains($"mesosmock {ProgramVersion.Text}", answer.Output);
    }

    [Fact]
    public async Task Doctor_reports_a_port_in_use_with_the_remedy()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;

        var answer = await InvokeAsync("--port", $"{port}");

        Assert.Equal(1, answer.Code);
        Assert.Matches(
            $"problem +port +127.0.0.1:{port}: .*; choose another with --port", answer.Output);
    }

    [Fact]
    public async Task Doctor_reports_an_invalid_file_as_a_config_problem()
    {
        using var file = new TemporaryFile("prot = 1");

        var answer = await InvokeAsync("--port", "0", "-c", file.Path);

        Assert.Equal(2, answer.Code);
        var path = Regex.Escape(file.Path);
        Assert.Matches($"problem +config +{path}:1:1: prot: is unknown", answer.Output);
    }

    [Fact]
    public void Doctor_warns_if_there_is_no_terminal()
    {
        var finding = Assert.Single(new TerminalChecks(_ => null).Examine());

        Assert.Equal((Diagnosis.Warn, "terminal"), (finding.Diagnosis, finding.Subject));
    }

    [Fact]
    public async Task Doctor_does_not_probe_an_invalid_port()
    {
        var answer = await InvokeAsync("--port", "");

        Assert.Equal(ExitCodes.Usage, answer.Code);
        Assert.DoesNotContain("is free", answer.Output, StringComparison.Ordinal);
    }

    private static Task<CommandLineAnswer> InvokeAsync(params string[] arguments) =>
        CommandLineHarness.InvokeAsync(["doctor", .. arguments]);
}
