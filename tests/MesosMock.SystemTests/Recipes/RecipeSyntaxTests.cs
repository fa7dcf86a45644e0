using System.Text.Json.Nodes;

namespace MesosMock.SystemTests.Recipes;

/// <summary>The recipes of docs/guides/CONTAINERS.md are well formed.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RecipeSyntaxTests
{
    [FactWith("actionlint", "shellcheck")]
    public async Task Workflows_pass_actionlint_with_shellcheck()
    {
        // Without shellcheck, actionlint silently leaves out the scripts.
        using var flawed = new TemporaryFile(
            "{on: push, jobs: {a: {runs-on: ubuntu-latest, steps: [run: unused=1]}}}");
        var (_, complaint, _) = await Programs.RunAsync(new("actionlint", [flawed.Path]));
        Assert.Contains("[shellcheck]", complaint);

        await PassesAsync("actionlint", Recipe.GitHub, ".github/workflows/build.yml");
    }

    [FactWith("docker-compose")]
    public Task Docker_Compose_accepts_the_sample_Compose_file() =>
        PassesAsync("docker-compose", "--file", Recipe.Compose, "config", "--quiet");

    [FactWith("dockerfile-utils")]
    public Task The_Dockerfile_passes_a_linter() =>
        PassesAsync("dockerfile-utils", "lint", Recipe.Dockerfile);

    [Fact]
    public void The_GitLab_jobs_have_the_structure_that_GitLab_requires()
    {
        var pipeline = Recipe.Read(Recipe.GitLab);
        var jobs = pipeline.AsObject().Select(job => job.Key).Where(key => key != "stages");

        Assert.NotEmpty(jobs);
        Assert.All(jobs.Select(name => pipeline.At(name)), job =>
        {
            HasOnly(job, "stage", "image", "services", "variables", "script");
            Assert.Contains($"{job.At("stage")}", pipeline.At("stages").Words());
            Assert.NotEmpty(job.At("script").AsArray());

            // YAML would parse a script line that contains a colon and a space as a mapping.
            Assert.All(job.At("script").AsArray(), line => Assert.True(line is JsonValue));
            foreach (var service in job.At("services").AsArray().OfType<JsonObject>())
            {
                HasOnly(service, "name", "alias", "command");
                Assert.NotEmpty($"{service.At("name")}");
            }
        });
    }

    /// <summary>The Docker build needs more than the code: the program embeds the manual, themes
    /// and the example configuration.</summary>
    [Fact]
    public void The_dockerignore_file_excludes_only_git_data_and_build_output() => Assert.Subset(
        new HashSet<string> { "**/bin", "**/obj", "**/node_modules", ".git", "artifacts", "out" },
        Recipe.TextOf(".dockerignore").Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .ToHashSet());

    private static void HasOnly(JsonNode node, params string[] keys) =>
        Assert.Empty(node.AsObject().Select(pair => pair.Key).Except(keys));

    private static async Task PassesAsync(string program, params string[] arguments)
    {
        var (exitCode, output, errors) = await Programs.RunAsync(
            new(program, arguments) { WorkingDirectory = Checkout.Root });

        Assert.True(exitCode == 0 && output.Trim().Length == 0, output + errors);
    }
}
