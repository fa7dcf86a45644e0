using System.Diagnostics;

namespace MesosMock.SystemTests.Commands;

/// <summary>Tests the demo framework as the command after <c>--</c>, while mesosmock is not on the
/// PATH.</summary>
public sealed class DemoFrameworkCommandTests
{
    [Theory]
    [InlineData("--profile quick --jobs 11", "", 0)]
    [InlineData("--only task-failed --timeout 10s", "--bug no-relaunch", 1)]
    [InlineData("--only stream-closed --timeout 10s", "--bug forgets-id", 1)]
    public async Task The_demo_framework_passes_grading_unless_a_deliberate_bug_is_enabled(
        string checks, string bug, int expected)
    {
        using var folder = new TemporaryFolder();
        var line = $"grade {checks} --kind service -- mesosmock demo-framework {{url}} {bug}";
        var start = new ProcessStartInfo(MockProgram.Path, line)
        {
            WorkingDirectory = folder.Path,
        };

        var run = await Programs.RunAsync(start, timeMax: TimeSpan.FromMinutes(6));

        Assert.True(run.ExitCode == expected, run.Output + run.Errors);
    }
}
