using System.Diagnostics;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>No report, log or answer of the program has a secret that it can recognise.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class SecretReportTests : IDisposable
{
    // Each secret has this text.
    private const string Planted = "hush";

    // The pause splits a secret between two reads.
    private const string Script = """
        printf 'split %s' "${DB_PASSWORD%??}"; sleep 0.2; echo "${DB_PASSWORD#?????}"
        echo "got $* and $API_TOKEN" >&2
        exit 7
        """;

    private readonly TemporaryFolder _folder = new();

    public SecretReportTests()
    {
        File.WriteAllText(_folder.PathOf("fw.sh"), Script);
        File.WriteAllText(_folder.PathOf("a.toml"), "step = [{ wait = 'steady' }]");
    }

    private string[] Framework =>
    [
        "--cwd", _folder.Path, "--env", "API_TOKEN=hush-env",
        "--probe", "echo hush-env -u admin:hush-probe; false",
        "--reset", "true --password hush-reset", "--work", "true x://hush-work@host",
        "--", "sh", "fw.sh", "-p", "hush-db", "https://hush-url@host", "hush-env",
        "Server=db; Password=hush-text",
    ];

    [LinuxTheory(Linux.Processes)]
    [InlineData("scenario run a.toml --html r.html --junit r.xml --json-file r.json")]
    [InlineData("grade --only peace --output . --html r.html --junit r.xml --json-file r.json")]
    [InlineData("explore --for 1s --output .")]
    public async Task Reports_have_the_command_and_the_output_without_secrets(string command)
    {
        var start = new ProcessStartInfo(MockProgram.Path, [.. command.Split(' '), .. Framework])
        {
            WorkingDirectory = _folder.Path,
            Environment = { ["DB_PASSWORD"] = "hush-db", ["GITHUB_ACTIONS"] = "true" },
        };
        start.Environment["GITHUB_STEP_SUMMARY"] = _folder.PathOf("summary.md");

        var (_, output, errors) = await Programs.RunAsync(start);

        var files = Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories);
        Assert.Contains("split ***", output + errors);
        Assert.Equal(command.Contains("--html"), files.Contains(_folder.PathOf("r.html")));
        Assert.All(
            [output, errors, .. files.Select(File.ReadAllText)],
            text => Assert.DoesNotContain(Planted, text));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_log_the_control_API_and_the_page_of_a_plain_run_have_no_secret()
    {
        var page = _folder.PathOf("r.html");
        await using var mock = await MockProcess.StartUnderAsync(
            ["DB_PASSWORD=hush-db"], ["--html", page, .. Framework]);
        await Patience.UntilAsync(
            () => Task.FromResult(mock.Errors.Contains("code 7") ? null : mock.Errors));

        var (_, snapshot) = await mock.Control.ReadAsync("console");
        var (_, state) = await mock.Control.ReadAsync("state");
        var (_, wait) = await mock.Control.PostAsync("wait", """{"expr":"steady","timeout":0}""");
        var (_, output, log) = await mock.StopAsync("TERM");

        Assert.Contains("got -p *** https://***@host *** Server=db; Password=***", log);
        Assert.All(
            [snapshot, state, $"{wait}", output, log, await File.ReadAllTextAsync(page)],
            text => Assert.DoesNotContain(Planted, text));
    }

    public void Dispose() => _folder.Dispose();
}
