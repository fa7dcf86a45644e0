using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Packages;

/// <summary>
/// Copies of the xunit tests of the manual and of samples/KeepAlive.Tests, each with a broken
/// framework. They are added to the project made from the manual, so that they need no build of
/// their own.
/// </summary>
internal sealed class BrokenFrameworks(ReaderFolder reader)
{
    private const string Demo = "StartDemoFramework()";
    private const string Broken = """StartFramework("python3", "broken.py", "{url}")""";
    private const string Limit = "within: TimeSpan.FromSeconds(5)";

    private readonly List<string> _symptoms = [];

    public int Count => _symptoms.Count;

    public void AddTestsOfManual(string[] tests, string scenario)
    {
        var bug = SampleBug.ReplacesNoTask;
        reader.Save("broken.py", bug.BrokenSource);
        reader.Save("broken.toml", scenario.ReplaceOnce("60s\" },\n]", "10s\" },\n]"));

        Assert.Equal(3, tests.Length);
        Add(ShortenLastWaits(tests[0].ReplaceOnce(Demo, Broken)), @"agent=S1\S+ is [0-2], not");
        Add(
            tests[1].ReplaceOnce("framework.py", "broken.py").ReplaceOnce("(60)", "(5)"),
            bug.Symptom);
        Add(tests[2].ReplaceOnce(Demo, Broken).ReplaceOnce("agent-gone", "broken"), bug.Symptom);
    }

    public void AddTestsOfKeepAlive()
    {
        const string Condition = """
            (string?)status["state"] is not ("TASK_STAGING" or "TASK_STARTING" or "TASK_RUNNING")
            """;
        var source = Recipe.TextOf("samples/KeepAlive.Tests/KeepAliveFramework.cs");
        var replacesNoTask = source.ReplaceOnce(Condition, "id.Length == 0");
        var relaunchesOnDuplicate = source
            .ReplaceOnce(Condition, """!_seen.Add(id + status["state"])""")
            .ReplaceOnce("_alive = []", "_alive = [], _seen = []");

        AddKeepAlive("A_task_that_fails", replacesNoTask, @"web-1\S+ is 0, not");
        AddKeepAlive("Tasks_of_an_agent", replacesNoTask, @"web-\*\S+ is [0-2], not");
        AddKeepAlive("An_update", relaunchesOnDuplicate, @"expected: .*call\(ACCEPT\) > 2");
    }

    /// <param name="output">The output of <c>dotnet test</c>.</param>
    public void AssertEachFailed(string output) => Assert.All(_symptoms, (symptom, i) =>
    {
        var report = Regex.Match(output, $@"(?s)Failed Broken{i}\..*?Stack Trace").Value;
        Assert.True(Regex.IsMatch(report, symptom), $"Broken{i} lacks '{symptom}':\n{output}");
    });

    /// <summary>Shortens the timeout of the expectation in the last line of each test.</summary>
    private static string ShortenLastWaits(string code)
    {
        const string End = ");\n    }\n";
        Assert.Contains(End, code);
        return code.Replace(End, $", {Limit}{End}", StringComparison.Ordinal);
    }

    private void AddKeepAlive(string test, string framework, string symptom)
    {
        const string Namespace = "namespace KeepAlive.Tests;";
        var tests = Recipe.TextOf("samples/KeepAlive.Tests/KeepAliveFrameworkTests.cs")
            .ReplaceOnce(Namespace, "")
            .Replace("[Fact]\n    public", "private", StringComparison.Ordinal)
            .ReplaceOnce($"private async Task {test}", $"[Fact] public async Task {test}");
        reader.Save(
            $"Framework{Count}.cs", framework.ReplaceOnce(Namespace, $"namespace Broken{Count};"));
        Add(ShortenLastWaits(tests), symptom);
    }

    private void Add(string code, string symptom)
    {
        reader.Save($"Broken{Count}.cs", $"namespace Broken{Count};\n{code}");
        _symptoms.Add(symptom);
    }
}
