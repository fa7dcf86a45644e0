using System.Diagnostics;

namespace MesosMock.SystemTests.Documentation;

/// <summary>
/// Every block of commands in a page is run, in the order of the page and in one shell, against
/// a mock; unless a comment right above it says otherwise: <c>not run: why</c>, or
/// <c>run by: TestClass</c>. With <c>shows: text</c> the output must have the text.
/// </summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PageCommandTests
{
    // The port that the documentation uses; the test replaces it with a free one.
    private const string Port = "5050";

    public static TheoryData<string> PagesWithCommands =>
        [.. Pages.Blocks.Where(IsRunHere).Select(block => block.Page).Distinct()];

    [TheoryWith("bash", "curl", "python3")]
    [MemberData(nameof(PagesWithCommands))]
    public async Task The_commands_on_each_manual_page_work_as_documented(string page)
    {
        var blocks = Pages.Blocks.Where(block => block.Page == page && IsRunHere(block)).ToArray();
        using var folder = LikeCheckout();
        await using var mock = await MockProcess.StartAsync("--seed", "7", "-logLevel=error");

        var script = ScriptOf(blocks).Replace(Port, $"{mock.Port}", StringComparison.Ordinal);
        var start = new ProcessStartInfo("bash", ["-c", script])
        {
            WorkingDirectory = folder.Path,
            Environment =
            {
                ["MESOSMOCK_URL"] = $"http://127.0.0.1:{mock.Port}",
                ["PATH"] = MockProgram.SearchPath,
            },
        };
        var (exitCode, output, _) = await Programs.RunAsync(start);

        Assert.True(exitCode == 0, $"exit code {exitCode} after:\n{output}");
        foreach (var block in blocks.Where(block => block.Shows is not null))
        {
            Assert.Contains(block.Shows!, OutputOf(block, output)); // as just selected
        }
    }

    /// <summary>A folder with links to everything in the checkout; new files stay in the
    /// folder.</summary>
    private static TemporaryFolder LikeCheckout()
    {
        var folder = new TemporaryFolder();
        foreach (var entry in Directory.EnumerateFileSystemEntries(Checkout.Root))
        {
            File.CreateSymbolicLink(folder.PathOf(Path.GetFileName(entry)), entry);
        }

        return folder;
    }

    private static bool IsRunHere(CodeBlock block) =>
        block is { IsCommand: true, Excuse: null, OtherTest: null };

    private static string ScriptOf(IEnumerable<CodeBlock> blocks) =>
        "exec 2>&1\nset -e\ntrap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n"
        + string.Concat(blocks.Select(block =>
            $"echo '{TitleOf(block)}'\n"
            + (block.IsPython
                ? $"python3 - <<'END_OF_PYTHON'\n{block.Text}\nEND_OF_PYTHON\n"
                : block.Text + "\n")));

    private static string TitleOf(CodeBlock block) => $"== {block.Place}";

    private static string OutputOf(CodeBlock block, string output)
    {
        var rest = output[output.IndexOf(TitleOf(block), StringComparison.Ordinal)..];
        var end = rest.IndexOf("\n== ", StringComparison.Ordinal);
        return end < 0 ? rest : rest[..end];
    }
}
