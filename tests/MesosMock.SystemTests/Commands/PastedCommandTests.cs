using System.Diagnostics;
using MesosMock.Scenarios.Export;
using MesosMock.Scenarios.Reports;
using MesosMock.Simulation.Common;

namespace MesosMock.SystemTests.Commands;

/// <summary>Real shells give a program the words of a printed command. Each starts once.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PastedCommandTests
{
    private const int Seed = 1;

    private static readonly string[] Pieces =
    [
        "grade", "-Dlog.level=debug", "--", "-url=http://a.b/c", "@opts", "@opts.txt", "-a:b", "",
        "curl -sf -u \"$LOGIN\" localhost:{free_port}/health", "a\nb", "\r", "\t", "\e[2J", "=ls",
        "C:\\my dir\\", "\\n", "\\c", "%s", "!!", "$(id)", "007", "1kb", "0x10", "1.0", "é", "😀",
        "\u2018", "\u2019", "\u201C", "\u201E", "\u2013", "\u00A0", "\u200D", "\u202E", "\u2028",
        .. " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~".Select(character => $"{character}"),
    ];

    // An interactive shell also expands "!".
    [FactWith("bash")]
    public Task Bash_passes_each_word_on() =>
        AssertPassesAsync(Shell.Posix, "bash --norc --noediting -i <pasted.ps1");

    [FactWith("dash")]
    public Task Dash_passes_each_word_on() => AssertPassesAsync(Shell.Posix, "dash <pasted.ps1");

    [FactWith("zsh")]
    public Task Zsh_passes_each_word_on() => AssertPassesAsync(Shell.Posix, "zsh -f <pasted.ps1");

    [FactWith("pwsh")]
    public Task PowerShell_passes_each_word_on() =>
        AssertPassesAsync(Shell.PowerShell, "pwsh -NoProfile pasted.ps1");

    private static async Task AssertPassesAsync(Shell shell, string start)
    {
        using var folder = new TemporaryFolder();
        Directory.CreateSymbolicLink(folder.PathOf("my bin"), "/usr/bin");
        string[] words = [.. Pieces, .. DrawWords()];
        string[] lines =
        [
            shell.LineOf(["printf", @"%s\0", .. words]),
            shell.LineOf(["./my bin/printf", @"%s\0", "quoted program"]),
            shell.Export([("FIRST", "/plain"), ("SECOND", "it's $5")]),
            shell.LineOf(["printenv", "-0", "FIRST", "SECOND"]),
        ];

        // Reports and exports treat their lines so.
        var printed = lines.Select(SafeText.Of).Select(ScenarioWriter.Visible);
        await File.WriteAllLinesAsync(folder.PathOf("pasted.ps1"), printed);

        // Without a session of its own, an interactive shell would take over the terminal.
        var (_, output, errors) = await Programs.RunAsync(
            new ProcessStartInfo("setsid", ["--wait", "sh", "-c", start])
            {
                WorkingDirectory = folder.Path,
                Environment =
                {
                    ["HISTFILE"] = folder.PathOf("history"),
                    ["POWERSHELL_TELEMETRY_OPTOUT"] = "1",
                    ["POWERSHELL_UPDATECHECK"] = "Off",
                },
            });

        Assert.True(output.Length > 0, errors);
        string[] expected = [.. words, "quoted program", "/plain", "it's $5", ""];
        Assert.Equal(expected, output.Split('\0'), StringComparer.Ordinal);
    }

    private static IEnumerable<string> DrawWords()
    {
        var random = new Random(Seed);
        return Enumerable.Range(0, 500)
            .Select(_ => string.Concat(random.GetItems(Pieces, random.Next(2, 5))))
            .Where(word => word != "--%"); // PowerShell takes it for itself, even in quotes.
    }
}
