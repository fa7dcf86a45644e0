using System.Diagnostics;

namespace MesosMock.SystemTests.Samples;

/// <summary>The fixtures for other languages, each with its first test.</summary>
public sealed class FixtureTests
{
    [FactWith("pytest")]
    public Task The_fixture_for_pytest_runs_its_test() =>
        RunAsync("python", "1 passed", "pytest", "-p", "no:cacheprovider");

    [FactWith("node")]
    public Task The_fixture_for_node_runs_its_test() =>
        RunAsync("javascript", "pass 1", "node", "--test", "framework.test.mjs");

    private static async Task RunAsync(string language, string expected, params string[] command)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = Path.Combine(Checkout.Root, "samples", language),
            Environment = { ["PATH"] = MockProgram.SearchPath, ["PYTHONDONTWRITEBYTECODE"] = "1" },
        };

        var (exitCode, output, errors) = await Programs.RunAsync(start);

        Assert.True(exitCode == 0, output + errors);
        Assert.Contains(expected, output);
    }
}
