using System.Diagnostics;

namespace MesosMock.SystemTests.Documentation;

/// <summary>The command of docs/GRADE.md, in real time.</summary>
public sealed class GradeTests
{
    /// <summary>The block of the page in a language.</summary>
    public static string BlockOf(string language) => Pages.Blocks.Single(block =>
        block is { Page: "docs/GRADE.md", OtherTest: nameof(GradeTests) }
        && block.Language == language).Text;

    [FactWith("python3", "sh")]
    public async Task The_sample_framework_survives_the_quick_profile()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateSymbolicLink(
            Path.Combine(folder.Path, "samples"), Path.Combine(Checkout.Root, "samples"));
        var start = new ProcessStartInfo("sh", ["-c", BlockOf("sh")])
        {
            WorkingDirectory = folder.Path,
            Environment = { ["PATH"] = MockProgram.SearchPath, ["GITHUB_ACTIONS"] = "" },
        };

        var (exitCode, output, errors) =
            await Programs.RunAsync(start, timeMax: TimeSpan.FromMinutes(10));

        Assert.True(exitCode == 0, output + errors);
        Assert.Contains("sample-python is a service: keeps 3 tasks running", output);
        Assert.Contains("survived  11 of 11", output);
        Assert.Contains("TASK_LOST", Read("grade-output/task-lost.log"));
        Assert.Contains("<h2>agent-returns", Read("report.html"));

        string Read(string name) => File.ReadAllText(Path.Combine(folder.Path, name));
    }
}
