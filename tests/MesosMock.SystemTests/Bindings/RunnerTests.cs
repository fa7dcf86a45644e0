namespace MesosMock.SystemTests.Bindings;

/// <summary>In each common test runner, a sample framework passes, and fails once it is changed to
/// forget its framework id. The tests are in each binding's folder <c>runners</c>.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RunnerTests
{
    private const string Pytest = "../venv/bin/python3 -m pytest";

    private static readonly string NodeRunners =
        Path.Combine(Checkout.Root, "bindings", "node_modules");

    private static readonly BindingCase Correct =
        new("correct", Steps: null, Bug: null, Prints: null, ExitCode: 0) { Lacks = ["journal"] };

    private static readonly BindingCase Broken = new(
        "broken",
        Steps: null,
        BindingTests.Cases.First(one => one.Bug is not null).Bug,
        Prints: ["seen: .*new id", "output of .*running", @"journal \(seed 1\): /"]);

    [Theory]
    [InlineData("python/runners/test_jobs.py")]
    [InlineData("node/runners/jest.test.js")]
    [InlineData("node/runners/vitest.test.mjs")]
    [InlineData("node/runners/mocha.test.mjs")]
    public void The_manual_shows_the_example_test_for_each_supported_test_runner(
        string file) => Assert.Contains(
        Recipe.TextOf($"bindings/{file}"), Recipe.TextOf("docs/guides/TESTING.md"));

    [FactAfterPacking]
    public async Task The_Python_binding_works_in_pytest_with_asyncio_with_workers_and_on_Ctrl_C()
    {
        using var project = await InstallAsync("python");
        var interrupted = new BindingCase(
            "interrupted", Steps: null, Bug: null, ["the earlier failure", "1 failed"], ExitCode: 2)
        {
            Lacks = ["Traceback"],
        };

        await Task.WhenAll(
            AssertJudgesAsync(project, "asyncio", $"{Pytest} test_asyncio.py"),
            AssertJudgesAsync(project, "workers", $"{Pytest} -n 2 test_jobs.py"),
            AssertAsync(project, "signal", $"setsid -w {Pytest} test_interrupt.py", interrupted));
    }

    [FactAfterPacking]
    public async Task The_Node_binding_works_with_the_default_settings_of_Jest_Vitest_and_Mocha()
    {
        using var project = await InstallAsync("node");
        var bin = $"'{NodeRunners}'/.bin";
        var vitest = $"ln -sf '{NodeRunners}/vitest' ../node_modules; {bin}/vitest run vitest.test";
        var lateCrash = new BindingCase(
            "late crash", Steps: null, Bug: null, ["code 7", "✔ shares one hook", "1 failing"]);

        await Task.WhenAll(
            AssertJudgesAsync(project, "jest", $"{bin}/jest jest/jest.test.js"),
            AssertJudgesAsync(project, "vitest", vitest),
            AssertJudgesAsync(project, "mocha", $"{bin}/mocha mocha.test.mjs"),
            AssertAsync(project, "hooks", $"{bin}/mocha -t 0 hooks.test.mjs", lateCrash),
            AssertAsync(project, "unclosed", "node --test unclosed.test.mjs", Correct));
    }

    [FactAfterPacking]
    public async Task A_framework_edit_invalidates_the_Go_test_cache_and_the_module_imports()
    {
        using var project = await InstallAsync("go");

        // All files get the same modification time in both runs, so that Go's test cache sees only
        // the change of the framework.
        const string Test = """
            mkdir -p ../cmd/scheduler ../e2e
            cp framework.go ../cmd/scheduler
            cp e2e_test.go ../e2e
            rm *.go
            touch -h -d 2020-01-01 . .. ../* ../*/* ../cmd/*/*
            go test -vet=off ../e2e
            go test -vet=off ../e2e
            """;
        const string Import = """
            rm *.go
            echo 'package e2e' >../e2e/library.go
            echo 'package user; import _ "example.com/scheduler/e2e"' >user.go
            go mod init example.com/user
            go mod edit -replace example.com/scheduler=../
            go mod tidy
            go build
            """;

        await AssertAsync(project, ".work", Test, Correct with { Prints = [@"\(cached\)"] });
        await AssertAsync(project, ".work", Test, Broken);
        await AssertAsync(project, "user", Import, Correct);
    }

    [FactAfterPacking]
    public async Task Editing_an_input_file_relative_to_Dir_invalidates_the_Go_test_cache()
    {
        using var project = await InstallAsync("go");
        const string Test = """
            mkdir ../e2e
            cp inputs_test.go ../e2e
            echo 'exit 0' >job
            touch -h -d 2020-01-01 job . .. ../* ../*/*
            go test -vet=off ../e2e
            go test -vet=off ../e2e
            echo 'exit 17' >job
            go test -vet=off ../e2e
            """;

        var expected = Broken with { Prints = [@"\(cached\)", "exit code 17"] };
        await AssertAsync(project, ".work", Test, expected);
    }

    private static async Task<BindingProject> InstallAsync(string name)
    {
        var project = new BindingProject(Binding.All.Single(binding => binding.Name == name));
        await project.InstallAsync();
        return project;
    }

    private static async Task AssertJudgesAsync(BindingProject project, string name, string script)
    {
        await AssertAsync(project, name, script, Correct);
        await AssertAsync(project, name, script, Broken);
    }

    private static async Task AssertAsync(
        BindingProject project, string name, string script, BindingCase expected)
    {
        var folder = project.CreateFolder(name);

        var (exitCode, output) = await project.PlayInRunnerAsync(expected, folder, script);

        var problem = expected.FindProblem(exitCode, output);
        Assert.True(problem is null, $"{name}, {expected.Name}: {problem}\n{output}");
        await Patience.UntilAsync(() => Task.FromResult(BindingTests.FindSurvivor(folder)));
    }
}
