using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Recipes;

/// <summary>A copy of the Python sample with some edits, and a failure to test it with.</summary>
/// <param name="Action">The failure.</param>
/// <param name="Edits">Pairs of a text of the sample and its replacement.</param>
internal sealed record EditedRun(string Action, params string[] Edits)
{
    /// <summary>Starts a mock in a script, and defines the command <c>ctl</c>.</summary>
    public const string Start = """
        mesosmock --headless --port 0 --port-file port "$@" > log 2>&1 & mock=$!
        trap 'kill $mock; wait' EXIT
        until test -s port; do kill -0 $mock || exit 2; sleep 0.1; done
        port=$(cat port)
        ctl() { mesosmock ctl --port "$port" "$@"; }
        """;

    /// <summary>The keys of the table <c>[framework]</c>, and further tables.</summary>
    public string Stated { get; init; } = "replicas = 3\ncalm_time = '2s'\ntimeout = '15s'";

    /// <summary>Shell commands that run right after the action of <see cref="WaitAsync"/>.
    /// </summary>
    public string AfterAction { get; init; } = "";

    /// <summary>Options of the mock.</summary>
    public string[] Options { get; init; } = [];

    /// <summary>Asks the route <c>recovery</c>, as <c>expect_recovery</c> does.</summary>
    public Task ExpectRecoveryAsync(int exitCode, string pattern) => AssertAsync(
        $$"""
        {{Start}}
        curl -s --fail-with-body -H 'Content-Type: application/json' \
          -d '{"action": "{{Action}}"}' "http://127.0.0.1:$port/mesosmock/v1/recovery" || exit 1
        """,
        exitCode,
        pattern);

    public Task WaitAsync(int? exitCode, string pattern) => AssertAsync(
        $"""
        {Start}
        ctl wait steady --timeout 2m && ctl '{Action}' || exit 2
        {AfterAction}
        ctl wait steady
        """,
        exitCode,
        pattern);

    /// <param name="exitCode">The expected exit code.</param>
    /// <param name="pattern">What the output must have.</param>
    /// <param name="assertion">A further step before the action; may be empty.</param>
    public Task ScenarioAsync(int exitCode, string pattern, string assertion = "") => AssertAsync(
        $$"""
        cat > a.toml <<'END'
        step = [
          { wait = 'steady', within = '2m' }, {{assertion}}
          { never = 'lint(error)' }, { do = '{{Action}}' }, { expect = 'steady' },
        ]
        END
        mesosmock scenario run a.toml "$@"
        """,
        exitCode,
        pattern);

    public Task GradeAsync(string checks, int exitCode, string pattern) =>
        AssertAsync($"mesosmock grade --only {checks} \"$@\"", exitCode, pattern);

    /// <summary>Runs a script whose arguments are the mock's options and the framework's command.
    /// </summary>
    /// <param name="script">The shell commands.</param>
    /// <param name="exitCode">The expected exit code; null for that of fail or unclear.</param>
    /// <param name="pattern">What the output must have.</param>
    public async Task AssertAsync(string script, int? exitCode, string pattern)
    {
        using var folder = new TemporaryFolder();
        var source = Edits.Chunk(2).Aggregate(
            Recipe.TextOf("samples/python/framework.py"),
            (text, edit) => text.ReplaceOnce(edit[0], edit[1]));
        await File.WriteAllTextAsync(folder.PathOf("framework.py"), source);
        await File.WriteAllTextAsync(
            folder.PathOf("c.toml"),
            $"like_mesos = true\nmesos.agent_count = 3\n[framework]\n{Stated}");

        var (code, output) = await RecipeRun.RunAsync(
            folder,
            ["sh", "-c", script, "sh", "--config", "c.toml", .. Options, "--", "python3",
                "framework.py", "{url}"]);

        var unwrapped = Regex.Replace(output, @"\s+", " ");
        var hasCode = exitCode is null ? code is 1 or 4 : code == exitCode;
        Assert.True(
            hasCode && Regex.IsMatch(unwrapped, pattern),
            $"{script}\nexpected code {exitCode} and '{pattern}', got {code} and:\n{output}");
    }
}
