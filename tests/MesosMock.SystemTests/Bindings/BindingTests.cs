using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Bindings;

/// <summary>
/// Each binding is installed in the words of docs/TESTING.md, and plays bindings/cases.json in its
/// language's test runner.
/// </summary>
public sealed class BindingTests
{
    private static readonly BindingCase[] Cases = JsonSerializer.Deserialize<BindingCase[]>(
        Recipe.TextOf("bindings/cases.json"), JsonSerializerOptions.Web)!; // it is a list

    [Fact]
    public void The_manual_shows_each_first_test() => Assert.All(Binding.All, binding =>
    {
        var shown = Binding.Blocks.Single(block => block.Language == binding.Language).Text;
        var source = Recipe.TextOf($"bindings/{binding.Name}/{binding.FirstTest}");

        Assert.Contains(Regex.Replace(shown, @"\s+", " "), Regex.Replace(source, @"\s+", " "));
    });

    /// <summary>The cases mostly wait, so all languages run at once.</summary>
    [FactAfterPacking]
    public async Task Each_binding_passes_all_cases_without_dotnet()
    {
        var problems = await Task.WhenAll(Binding.All.Select(FindProblemsAsync));

        var text = string.Join("\n\n", problems.SelectMany(some => some).OfType<string>());
        Assert.NotEmpty(Cases);
        Assert.True(text.Length == 0, text);
    }

    private static async Task<string?[]> FindProblemsAsync(Binding binding)
    {
        using var project = new BindingProject(binding);
        await project.InstallAsync();

        var firstTests = Task.WhenAll(Cases.Where(one => one.Steps is null).Select(PlayAsync));
        var problems = new List<string?>();
        foreach (var one in Cases.Where(one => one.Steps is not null))
        {
            problems.Add(await PlayAsync(one));
        }

        return [.. await firstTests, .. problems];

        async Task<string?> PlayAsync(BindingCase one)
        {
            var folder = project.CreateFolder($"case{Array.IndexOf(Cases, one)}");
            var (exitCode, output) = await project.PlayAsync(one, folder);
            if (one.Steps is [.., ["die"]])
            {
                await Patience.UntilAsync(() => Task.FromResult(FindSurvivor(folder)));
            }

            var problem = FindSurvivor(folder) ?? one.FindProblem(exitCode, output);
            return problem is null ? null : $"{binding.Name}: {one.Name}: {problem}\n{output}";
        }
    }

    private static string? FindSurvivor(string folder)
    {
        foreach (var process in Directory.EnumerateDirectories("/proc"))
        {
            try
            {
                if (new FileInfo($"{process}/cwd").LinkTarget == folder)
                {
                    return $"{File.ReadAllText($"{process}/comm").Trim()} has outlived the test";
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The process has ended, or it is of another user.
            }
        }

        return null;
    }
}

/// <param name="Name">What the case shows.</param>
/// <param name="Steps">Verbs with their arguments; null for the manual's first test. The arguments
/// of <c>start</c> are the number of agents, flags, and the framework's command.</param>
/// <param name="Bug">For each binding, a text of its sample and its replacement.</param>
/// <param name="Prints">Patterns for the runner's output.</param>
/// <param name="ExitCode">The runner's exit code. The step <c>die</c> exits with 9.</param>
internal sealed record BindingCase(
    string Name,
    string[][]? Steps,
    Dictionary<string, string[]>? Bug,
    string[]? Prints,
    int ExitCode = 1)
{
    public string? FindProblem(int exitCode, string output)
    {
        if (exitCode != ExitCode)
        {
            return $"the runner exited with {exitCode}";
        }

        var missing = Prints?.FirstOrDefault(pattern => !Regex.IsMatch(output, pattern));
        return missing is null ? null : $"the output lacks '{missing}'";
    }
}
