namespace MesosMock.SystemTests.Bindings;

/// <summary>The shell commands that install one language binding and run its tests.</summary>
/// <param name="Name">The binding's folder in <c>bindings</c>.</param>
/// <param name="Language">The language of the binding's code fences in the manual.</param>
/// <param name="Sample">The binding's sample framework, below <c>samples</c>.</param>
/// <param name="FirstTest">The file that the manual shows.</param>
internal sealed record Binding(string Name, string Language, string Sample, string FirstTest)
{
    private const string Jars = "printf '/usr/share/java/%s.jar:'";

    private const string JUnitApi =
        $"$({Jars} junit-jupiter-api junit-platform-commons apiguardian-api opentest4j)";

    private const string JUnit = $"{JUnitApi}$({Jars} junit-jupiter-engine picocli "
        + "junit-platform-{console,engine,launcher,reporting})";

    private const string RunJUnit = $"java -cp {JUnit}.. org.junit.platform.console.ConsoleLauncher"
        + " --fail-if-no-tests --details=summary -c";

    // Python's virtual environment is not activated, so mesosmock is not on PATH.
    private const string RunPytest = "../venv/bin/python3 -m pytest";

    public static CodeBlock[] Blocks { get; } =
    [
        .. Pages.Blocks.Where(
            block => block is { Page: "docs/guides/TESTING.md", OtherTest: nameof(BindingTests) }),
    ];

    public static Binding[] All { get; } =
    [
        new("python", "python", "python/framework.py", "tests/test_recovery.py")
        {
            Install = $"""
                python3 -m venv --without-pip --system-site-packages venv
                . venv/bin/activate
                {CommandsWith("pip install")}
                mesosmock --version
                {HasNotices("venv/lib/*/site-packages/mesosmock-*.dist-info/licenses")}
                """,
            RunFirstTest = $"{RunPytest} ../test_recovery.py",
            RunSteps = $"{RunPytest} -s -W error ../test_case.py",
            RunSample = "python3 framework.py",
        },
        new("node", "javascript", "javascript/framework.mjs", "tests/recovery.test.mjs")
        {
            Install = $$"""
                echo {} >package.json
                {{CommandsWith("npm install")}}
                node_modules/.bin/mesosmock --version
                ls node_modules/mesosmock/types.d.ts
                {{HasNotices("node_modules/mesosmock")}}
                """,
            RunFirstTest = "node --test --test-reporter=spec ../recovery.test.mjs",
            RunSteps = "node --test-reporter=spec ../case.test.mjs",
            RunSample = "node framework.mjs",
        },
        new("go", "go", "go/framework.go", "tests/recovery_test.go")
        {
            Install = $"""
                go mod init example.com/scheduler
                {CommandsWith("-go.tar.gz")}
                ls internal/mesosmock/LICENSE
                go test -c -vet=off -o example.test
                """,
            NeedsProgramOnPath = true,
            RunFirstTest = "../example.test -test.run Survives",
            RunSteps = "../example.test -test.v -test.run Case",
            RunSample = "go run framework.go",
        },
        new("java", "java", "java/Framework.java", "RecoveryTest.java")
        {
            Install = $"javac -Xlint -Werror -cp {JUnitApi}. *.java",
            NeedsProgramOnPath = true,
            RunFirstTest = $"{RunJUnit} RecoveryTest",
            RunSteps = $"{RunJUnit} CaseTest",
            RunSample = "java Framework.java",
        },
    ];

    public required string Install { get; init; }

    public bool NeedsProgramOnPath { get; init; }

    public required string RunFirstTest { get; init; }

    public required string RunSteps { get; init; }

    /// <summary>The command that <c>{sample}</c> stands for in a step of a binding's test
    /// case.</summary>
    public required string RunSample { get; init; }

    private static string CommandsWith(string words) =>
        Blocks.Single(block => block.Text.Contains(words)).Text;

    private static string HasNotices(string folder) =>
        $"ls {folder}/{{LICENSE,THIRD_PARTY.md,notices/Microsoft.{{NET,AspNet}}Core.App.*}}";
}
