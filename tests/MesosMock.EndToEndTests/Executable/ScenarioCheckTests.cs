using System.Diagnostics;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests what <c>mesosmock scenario</c> does before it starts a framework.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class ScenarioCheckTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [LinuxFact(Linux.Processes)]
    public async Task The_sample_scenarios_are_valid()
    {
        var samples = Directory.GetFiles(Path.Combine(Checkout.Root, "samples", "scenarios"));

        var (exitCode, output, errors) = await RunAsync(["check", .. samples]);

        Assert.Equal((0, ""), (exitCode, errors));
        Assert.Equal(samples.Length, output.Split(": ok\n").Length - 1);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("do = 'panik'", "--seed=1", "a.toml:1: step 1: do: ")]
    [InlineData("do = 'work'", "--seed=1", "needs --work CMD")]
    [InlineData("wait = 'process(EXITED)'", "--seed=1", "needs the framework's command")]
    [InlineData("do = 'heal'", "python3", "put -- before your framework's command")]
    [InlineData("do = 'heal'", "--set=a=1", "no file has a variable \"a\"")]
    [InlineData("do = 'heal'", "--json-file=a.toml", "a.toml: the file is not a JSON report")]
    public async Task An_invalid_scenario_exits_with_2_before_anything_starts(
        string step, string option, string expected)
    {
        File.WriteAllText(_folder.PathOf("a.toml"), $"step = [{{ {step} }}]");

        var (exitCode, output, errors) = await RunAsync("run", "a.toml", option);

        Assert.Equal((2, ""), (exitCode, output));
        Assert.Contains(expected, errors);
    }

    private Task<(int ExitCode, string Output, string Errors)> RunAsync(params string[] words) =>
        Programs.RunAsync(new ProcessStartInfo(MockProgram.Path, ["scenario", .. words])
        {
            WorkingDirectory = _folder.Path,
        });
}
