using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Bindings;

/// <summary>Each binding is installed with the commands of docs/guides/TESTING.md, and runs
/// bindings/cases.json in its language's test runner.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class BindingTests
{
    // This case of 0.11.0 expects that an action is repeated, which could run it twice.
    private const string RepeatsAnAction =
        "connect waits for a port that refuses at first, and a call for a proxy's 502";

    internal static readonly BindingCase[] Cases = CasesIn(Checkout.Root);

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
        AssertPassAsync(Binding.All.Select(binding => FindProblemsAsync(binding, Cases)));

    [FactAfterPacking]
    public async Task Each_released_language_binding_passes_its_test_cases_with_the_current_mock()
    {
        using var copies = new TemporaryFolder();
        HashSet<string> played = [];
        foreach (var commit in ReleasedFiles.With("bindings/"))
        {
            var release = ReleasedFiles.Copy(commit, copies.Path);
            await AssertPassAsync(
                from binding in Binding.All
                let released = binding.ReleasedIn(release)
                select FindProblemsAsync(released, ChooseCases(released, "", played)));
        }
    }

    /// <summary>Skips the slow cases that run a sample framework, and unchanged cases of unchanged
    /// tests, since the current binding tests cover them. Skips Java, which has no
    /// package.</summary>
    [FactAfterPacking]
    public async Task Binding_tests_of_earlier_releases_pass_with_the_current_binding_packages()
    {
        using var copies = new TemporaryFolder();
        HashSet<string> played = [];
        foreach (var commit in ReleasedFiles.With("bindings/"))
        {
            var release = ReleasedFiles.Copy(commit, copies.Path);
            await AssertPassAsync(
                from binding in Binding.All
                where binding.Name != "java"
                let earlier = binding.WithTestsOf(release)
                let cases = ChooseCases(earlier, "tests", played)
                    .Where(one => !one.RunsSample && one.Name != RepeatsAnAction)
                select FindProblemsAsync(earlier, [.. cases]));
        }
    }

    private static BindingCase[] CasesIn(string root) => JsonSerializer.Deserialize<BindingCase[]>(
        File.ReadAllText(Path.Combine(root, "bindings", "cases.json")),
        JsonSerializerOptions.Web)!; // it is a list

    /// <summary>
    /// Chooses a released binding's test cases, skipping those that the current binding or an
    /// earlier release runs with identical files. One short case stays, so that the installation is
    /// always tested. Beside the manual's first test, which passes and fails, only Python plays
    /// cases with a sample.
    /// </summary>
    /// <param name="released">The binding, whose root is the folder of a release.</param>
    /// <param name="part">The binding's folder that comes from the release; empty for all.</param>
    /// <param name="played">The cases so far, each with its files; gains the chosen ones.</param>
    private static BindingCase[] ChooseCases(Binding released, string part, HashSet<string> played)
    {
        var files = ListFiles(released, part);
        var sample = Path.Combine("samples", released.Sample);
        played.UnionWith(Cases.Select(one => Identify(one, Checkout.Root)));

        var cases = Array.FindAll(
            CasesIn(released.Root),
            one => released.Name == "python" || one.Steps is null || !one.RunsSample);
        var unplayed = cases.Where(one => played.Add(Identify(one, released.Root)));
        var shortCase = cases.First(one => !one.RunsSample && !one.Except.Contains(released.Name));
        return [.. unplayed.Union([shortCase])];

        string Identify(BindingCase one, string root)
        {
            var checksums =
                from file in one.RunsSample ? files.Append(sample) : files
                let path = Path.Combine(root, file)
                select File.Exists(path) ? $"{file} {ReleasedFiles.ChecksumOf(path)}" : "";
            return string.Join('\n', checksums.Append(JsonSerializer.Serialize(one)));
        }
    }

    /// <summary>The files that each case of a binding needs, relative to its root.</summary>
    private static string[] ListFiles(Binding released, string part)
    {
        var folder = Path.Combine(released.Root, "bindings");
        var shared = Directory.GetFiles(folder)
            .Where(file => Path.GetFileName(file) != "cases.json");
        var own = Directory.GetFiles(
            Path.Combine(folder, released.Name, part), "*", SearchOption.AllDirectories);
        var files = shared.Concat(own).Select(file => Path.GetRelativePath(released.Root, file));
        return [.. files.Order(StringComparer.Ordinal)];
    }

    private static async Task AssertPassAsync(IEnumerable<Task<string?[]>> runs)
    {
        var problems = await Task.WhenAll(runs);

        var text = string.Join("\n\n", problems.SelectMany(some => some).OfType<string>());
        Assert.All(problems, Assert.NotEmpty);
        Assert.True(text.Length == 0, text);
    }

    private static async Task<string?[]> FindProblemsAsync(Binding binding, BindingCase[] cases)
    {
        using var project = new BindingProject(binding);
        await project.InstallAsync();
        cases = Array.FindAll(cases, one => !one.Except.Contains(binding.Name));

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
