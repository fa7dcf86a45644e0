using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Bindings;

/// <summary>Each binding is installed with the commands of docs/guides/TESTING.md, and runs
/// bindings/cases.json in its language's test runner.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class BindingTests
{
    internal static readonly BindingCase[] Cases = JsonSerializer.Deserialize<BindingCase[]>(
        File.ReadAllText(Path.Combine(Checkout.Root, "bindings", "cases.json")),
        JsonSerializerOptions.Web)!; // it is a list

    [Fact]
    public void The_manual_shows_the_first_test_of_each_language_binding() =>
        Assert.All(Binding.All, binding =>
        {
            var shown = Binding.Blocks.Single(block => block.Language == binding.Language).Text;
            var source = Recipe.TextOf($"bindings/{binding.Name}/{binding.FirstTest}");

            Assert.Contains(Regex.Replace(shown, @"\s+", " "), Regex.Replace(source, @"\s+", " "));
        });

    /// <summary>Tests all language bindings in parallel, since their test cases mostly
    /// wait.</summary>
    [FactAfterPacking]
    public Task Each_language_binding_passes_all_test_cases_without_dotnet() =>
        AssertPassAsync(Binding.All.Select(FindProblemsAsync));

    private static async Task AssertPassAsync(IEnumerable<Task<string?[]>> runs)
    {
        var problems = await Task.WhenAll(runs);

        var text = string.Join("\n\n", problems.SelectMany(some => some).OfType<string>());
        Assert.All(problems, Assert.NotEmpty);
        Assert.True(text.Length == 0, text);
    }

    private static async Task<string?[]> FindProblemsAsync(Binding binding)
    {
        using var project = new BindingProject(binding);
        await project.InstallAsync();
        var cases = Array.FindAll(Cases, one => !one.Except.Contains(binding.Name));

        var longCases = Task.WhenAll(cases.Where(one => one.RunsSample).Select(PlayAsync));
        var problems = new List<string?>();
        foreach (var one in cases.Where(one => !one.RunsSample))
        {
            problems.Add(await PlayAsync(one));
        }

        return [.. await longCases, .. problems];

        async Task<string?> PlayAsync(BindingCase one)
        {
            var folder = project.CreateFolder($"case{Array.IndexOf(cases, one)}");
            var (exitCode, output) = await project.PlayAsync(one, folder);
            if (one.Steps is [.., ["die"]])
            {
                await Patience.UntilAsync(() => Task.FromResult(FindSurvivor(folder)));
            }

            var problem = FindSurvivor(folder) ?? one.FindProblem(exitCode, output);
            return problem is null ? null : $"{binding.Name}: {one.Name}: {problem}\n{output}";
        }
    }

    internal static string? FindSurvivor(string folder)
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
                // Skip a process that has ended or belongs to another user.
            }
        }

        return null;
    }
}

/// <param name="Name">What the case shows.</param>
/// <param name="Steps">Verbs with their arguments; null for the manual's first test. The arguments
/// of <c>start</c> are the number of agents, flags, and the framework's command. Steps before it
/// set its other options. <c>shell</c> runs a script that has the started mock's URL as <c>$1</c>;
/// <c>connect</c> may have such a script, which prints the address.</param>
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
    /// <summary>Patterns that the output must not have.</summary>
    public string[] Lacks { get; init; } = [];

    /// <summary>The language bindings that skip this test case, because they lack the functions
    /// that it needs, or because another language shows the same verdict of the server.</summary>
    public string[] Except { get; init; } = [];

    /// <summary>Whether <c>MESOSMOCK_TOKEN</c> is set.</summary>
    public bool HasToken { get; init; } = true;

    public bool RunsSample => Steps is null || Steps.Any(step => step.Contains("{sample}"));

    public string? FindProblem(int exitCode, string output)
    {
        if (exitCode != ExitCode)
        {
            return $"the runner exited with {exitCode}";
        }

        if (Lacks.FirstOrDefault(pattern => Regex.IsMatch(output, pattern)) is { } unwanted)
        {
            return $"the output has '{unwanted}'";
        }

        var missing = Prints?.FirstOrDefault(pattern => !Regex.IsMatch(output, pattern));
        return missing is null ? null : $"the output lacks '{missing}'";
    }
}
