namespace MesosMock.SystemTests.Bindings;

/// <summary>The bindings as on macOS and Windows: no package has a program that runs there, and a
/// signal does not shut the mock down cleanly.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OtherSystemTests
{
    private const string AsOnMacOS = """
        echo 'Object.defineProperty(process, "platform", { value: "darwin" })' >macos.cjs
        export NODE_OPTIONS="--require $PWD/macos.cjs"
        """;

    private const string InstallWheel = """
        python3 -m pip download --find-links "$packages" --no-deps --platform win_amd64 mesosmock
        python3 -m venv --without-pip --system-site-packages venv
        venv/bin/python3 -m pip install --find-links . mesosmock
        """;

    private const string InstallByNpm = $$"""
        {{AsOnMacOS}}
        echo {} >package.json
        npm install --save-dev "$packages"/mesosmock-*-npm-$cpu.tgz
        """;

    private static readonly BindingCase Passes = new(
        "with the program",
        [["start", "3", "--seed 1", "sh", "../idle.sh", "{url}"], ["wait_for", "refusal(*)"]],
        Bug: null,
        Prints: null,
        ExitCode: 0);

    private static readonly BindingCase Advises = Passes with
    {
        Name = "without the program",
        Prints = ["PATH.*install it as a .NET tool.*INSTALL.md"],
        ExitCode = 1,
    };

    private static readonly BindingCase Refuses = Passes with
    {
        Name = "with an older program",
        Prints = [@"the mock .* is version 0\.2\.0, this binding [\d.]+: upgrade the mock"],
        ExitCode = 1,
    };

    [FactAfterPacking]
    public Task On_other_platforms_pip_finds_a_wheel_that_uses_the_mesosmock_on_PATH() =>
        AssertUsesPathAsync(Find("python") with { Install = InstallWheel });

    [FactAfterPacking]
    public async Task On_other_platforms_each_npm_package_installs_and_uses_mesosmock_on_PATH()
    {
        var node = Find("node");

        // As in npm test, the package's own mesosmock launcher comes first on PATH.
        var run = $"""
            {AsOnMacOS}
            PATH=$PWD/../node_modules/.bin:$PATH
            {node.RunSteps}
            mesosmock --version
            """;

        node = node with { RunSteps = run };
        await AssertUsesPathAsync(node with { Install = $"cpu=x64\n{InstallByNpm}" });
        await AssertUsesPathAsync(node with { Install = $"cpu=any\n{InstallByNpm}" });
    }

    [FactAfterPacking]
    public async Task On_other_platforms_the_Go_and_Java_bindings_use_the_mesosmock_on_PATH()
    {
        await AssertUsesPathAsync(Find("go"));
        await AssertUsesPathAsync(Find("java"));
    }

    private static Binding Find(string name) => Binding.All.Single(one => one.Name == name);

    private static async Task AssertUsesPathAsync(Binding binding)
    {
        using var project = new BindingProject(binding with { NeedsProgramOnPath = false });
        await project.InstallAsync();
        await AssertAsync(project, Advises);

        // Wraps the mock in a script, so that a binding that stops it by a signal gets an error and
        // leaves the mock running.
        var script = Path.Combine(project.CreateFolder("bin"), "mesosmock");
        await File.WriteAllTextAsync(script, $"#!/bin/sh\n'{MockProgram.Path}' \"$@\"\nexit $?\n");
        await Programs.RunAsync(new("chmod", ["+x", script]));

        await AssertAsync(project, Passes);

        await File.WriteAllTextAsync(script, "#!/bin/sh\nexec python3 ../stale.py\n");
        await AssertAsync(project, Refuses);
    }

    private static async Task AssertAsync(BindingProject project, BindingCase expected)
    {
        var folder = project.CreateFolder("case");

        var (exitCode, output) = await project.PlayAsync(expected, folder);

        var problem = expected.FindProblem(exitCode, output) ?? BindingTests.FindSurvivor(folder);
        Assert.True(problem is null, $"{expected.Name}: {problem}\n{output}");
    }
}
