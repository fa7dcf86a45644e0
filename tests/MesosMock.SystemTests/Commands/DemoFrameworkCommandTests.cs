using System.Diagnostics;

namespace MesosMock.SystemTests.Commands;

/// <summary>Tests the demo framework as the command after <c>--</c>, while mesosmock is not on the
/// PATH.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DemoFrameworkCommandTests
{
    /// <summary>The runs mostly wait, so they run side by side.</summary>
    [Fact]
    public Task The_demo_framework_passes_grading_unless_a_deliberate_bug_is_enabled() =>
        Task.WhenAll(
            AssertGradeAsync("--profile quick --jobs 12", "", 0),
            AssertGradeAsync("--only task-failed --timeout 10s", "--bug no-relaunch", 1),
            AssertGradeAsync("--only stream-closed --timeout 10s", "--bug forgets-id", 1));

    private static async Task AssertGradeAsync(string checks, string bug, int expected)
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
