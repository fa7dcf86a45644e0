using System.Diagnostics;

namespace MesosMock.SystemTests.Commands;

/// <summary>Test suites and <c>stand-ins</c> scripts from earlier releases still work after an
/// upgrade.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ReleasedStandInTests
{
    [FactWith("python3")]
    public async Task The_suite_and_stand_in_scripts_of_a_past_release_pass_on_the_current_mock()
    {
        foreach (var commit in ReleasedFiles.With("stand-ins/"))
        {
            using var copies = new TemporaryFolder();
            using var folder = new TemporaryFolder();
            var release = ReleasedFiles.Copy(commit, copies.Path);
            var suite = Path.Combine(release, "stand-ins", "suite.py");
            var start = new ProcessStartInfo("python3", [suite, MockProgram.Path])
            {
                WorkingDirectory = folder.Path,
            };

            var (exitCode, output, errors) =
                await Programs.RunAsync(start, timeMax: TimeSpan.FromMinutes(10));

            Assert.True(exitCode == 0, output + errors);
            Assert.EndsWith("passed\n", output);
        }
    }
}
