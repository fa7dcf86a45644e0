using System.Diagnostics;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Recipes;

/// <summary>One run of a container or CI recipe, in a folder with either the correct sample
/// framework or a broken one.</summary>
internal sealed class RecipeRun : IDisposable
{
    private RecipeRun(SampleBug bug, bool isBroken)
    {
        IsBroken = isBroken;

        // Save the sample framework twice, since recipes refer to it by its path in a checkout or
        // by its file name.
        var source = isBroken ? bug.BrokenSource : Recipe.TextOf(bug.Sample);
        new FileInfo(Folder.PathOf(bug.Sample)).Directory?.Create();
        Save(bug.Sample, source);
        Save(Path.GetFileName(bug.Sample), source);
    }

    public bool IsBroken { get; }

    public TemporaryFolder Folder { get; } = new();

    /// <summary>
    /// Runs a recipe twice in parallel. It must pass the sample, and fail the sample with the bug.
    /// </summary>
    public static async Task AssertFindsAsync(
        SampleBug bug, Func<RecipeRun, Task<(int ExitCode, string Output)>> recipe,
        int failureCode = 1)
    {
        using var correct = new RecipeRun(bug, isBroken: false);
        using var broken = new RecipeRun(bug, isBroken: true);

        var results = await Task.WhenAll(recipe(correct), recipe(broken));

        Assert.True(results[0].ExitCode == 0, $"the correct sample failed:\n{results[0].Output}");
        var (exitCode, output) = results[1];
        Assert.True(
            exitCode == failureCode && Regex.IsMatch(output, bug.Symptom),
            $"expected code {failureCode} and '{bug.Symptom}', got {exitCode} and:\n{output}");
    }

    /// <summary>
    /// Shortens a recipe's time limit for the broken sample only. The limit must still be enough
    /// for the correct sample on an idle computer, or the failure would prove nothing.
    /// </summary>
    public string Shorten(string recipe, string old, string replacement) =>
        IsBroken ? recipe.ReplaceOnce(old, replacement) : recipe;

    public void Save(string name, string text) => File.WriteAllText(Folder.PathOf(name), text);

    /// <summary>Returns when the program and all processes that share its output have
    /// ended.</summary>
    public Task<(int ExitCode, string Output)> RunAsync(params string[] command) =>
        RunAsync(Folder, command);

    public static async Task<(int ExitCode, string Output)> RunAsync(
        TemporaryFolder folder, string[] command)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = folder.Path,
            Environment = { ["PATH"] = MockProgram.SearchPath, ["GITHUB_ACTIONS"] = "" },
        };
        var (exitCode, output, errors) =
            await Programs.RunAsync(start, timeMax: TimeSpan.FromMinutes(10));
        return (exitCode, output + errors);
    }

    public Task<(int ExitCode, string Output)> RunScenarioAsync(
        string scenario, string script = "framework.py", params string[] options)
    {
        Save("a.toml", scenario);
        return RunAsync(
            [MockProgram.Path, "scenario", "run", "a.toml", .. options, "--", "python3", script,
                "{url}"]);
    }

    public void Dispose() => Folder.Dispose();
}
