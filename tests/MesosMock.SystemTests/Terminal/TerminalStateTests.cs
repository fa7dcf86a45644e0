using System.Text.RegularExpressions;
using MesosMock.EndToEndTests.RealTasks;
using MesosMock.SystemTests.MacOS;

namespace MesosMock.SystemTests.Terminal;

/// <summary>The program uses its terminal only while it has it, and leaves it as it was.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TerminalStateTests(ImitatedMac mac) : IClassFixture<ImitatedMac>
{
    private const string Mock = "--port 0";
    private const string Check = "grade --console --only baseline -- sleep 600";

    public static TheoryData<string, string> Endings()
    {
        TheoryData<string, string> endings = new() { { "Linux", "TSTP" } };
        foreach (var ending in (string[])["q", "C-c", "TERM", "INT", "HUP", "QUIT", "KILL"])
        {
            endings.Add("Linux", ending);
            endings.Add("macOS", ending);
        }

        return endings;
    }

    [TheoryWith("tmux", "gcc")]
    [MemberData(nameof(Endings))]
    public async Task Each_ending_leaves_the_terminal_as_it_was(string system, string ending)
    {
        // The UI library waits only a second for kitty's answer, so it is there from the start.
        await using var shell = await StartAsync(system, Mock, input: "\e[?0u");
        await shell.WaitForPortAsync();

        // The palette has a title and a text cursor.
        await shell.Screen.TypeAsync(":");
        await shell.WaitForSentAsync(@"(?s)\e\[>\d+u.*\e\[5 q");
        await shell.Screen.TypeAsync("\e[27u3");
        await shell.Screen.WaitForAsync("[3 Agents]");
        var isKey = ending is "q" or "C-c";
        await (isKey ? shell.Screen.PressAsync(ending) : shell.SignalAsync(ending));
        await shell.Screen.WaitUntilLeftAsync();

        var sent = await shell.ReadSentAsync();
        Assert.Equal(TerminalState.After(""), TerminalState.After(sent));
        Assert.Contains("\e[=5u", sent, StringComparison.Ordinal);
    }

    [FactWith("tmux")]
    public async Task A_console_that_has_shown_no_text_cursor_leaves_its_shape_alone()
    {
        await using var shell = await StartAsync("Linux", Mock);
        await shell.WaitForPortAsync();

        await shell.Screen.PressAsync("q");
        await shell.Screen.WaitUntilLeftAsync();

        Assert.DoesNotMatch(@"\e\[\d* q", await shell.ReadSentAsync());
    }

    [FactWith("tmux")]
    public async Task The_mock_ignores_SIGTTOU_but_its_framework_does_not()
    {
        const ulong SigTtouMask = 1UL << 21;
        const string Ignored = @"SigIgn:.*?([0-9a-f]{16})";
        await using var shell = await StartAsync(
            "Linux", $"{Mock} --headless -- sh -c \"grep SigIgn /proc/self/status; sleep 600\"");

        var framework = await shell.WaitForSentAsync(Ignored);
        var status = await File.ReadAllTextAsync($"/proc/{shell.ProgramId}/status");
        await EndAsync(shell, "TERM");

        Assert.Equal((0UL, SigTtouMask), (BitOf(framework), BitOf(Regex.Match(status, Ignored))));

        static ulong BitOf(Match mask) => Convert.ToUInt64(mask.Groups[1].Value, 16) & SigTtouMask;
    }

    [TheoryWith("tmux", "gcc")]
    [InlineData("Linux", "--port 0 --port-file /dev/full", "cannot be written")]
    [InlineData("macOS", "--port 0 --port-file /dev/full", "cannot be written")]
    [InlineData("Linux", "doctor --port 0", "120x35")]
    [InlineData("macOS", "--version", @"\d\.\d+\.\d")]
    public async Task A_failed_start_or_a_short_command_leaves_the_terminal_as_it_was(
        string system, string arguments, string output)
    {
        await using var shell = await StartAsync(system, arguments);

        await shell.WaitForSentAsync($@"(?s)pid \d.*{output}.*plain\$");

        await shell.Screen.WaitUntilLeftAsync();
        Assert.Equal(TerminalState.After(""), TerminalState.After(await shell.ReadSentAsync()));
    }

    [TheoryWith("tmux", "gcc")]
    [InlineData("Linux", "# &")]
    [InlineData("Linux", "(timeout 600 #; true)")]
    [InlineData("macOS", "# &")]
    public async Task A_mock_that_starts_in_the_background_runs_headless(string system, string line)
    {
        await using var shell = await StartAsync(system, Mock, line);

        await shell.Screen.WaitForAsync("running headless: the process is in the background");
        var port = await shell.WaitForPortAsync();

        // A mock under dotnet run gets these two signals at bg.
        await shell.SignalAsync("CONT");
        await shell.SignalAsync("TTOU");
        await AssertServesAsync(port);
        await EndAsync(shell, "TERM");

        Assert.DoesNotContain('\e', await shell.ReadSentAsync());
    }

    [TheoryWith("tmux")]
    [InlineData("console")]
    [InlineData(Check)]
    public async Task A_command_that_needs_its_console_does_not_start_in_the_background(
        string arguments)
    {
        await using var shell = await StartAsync("Linux", arguments, "# & wait $!; echo exit $?");

        await shell.WaitForSentAsync("(?s)the process is in the background.*exit 2");

        Assert.DoesNotContain('\e', await shell.ReadSentAsync());
    }

    [TheoryWith("tmux")]
    [InlineData(Mock, "TERM")]
    [InlineData(Mock, "KILL")]
    [InlineData(Check, "TERM")]
    public async Task After_bg_the_mock_serves_and_ends_without_an_escape_sequence(
        string arguments, string signal)
    {
        await using var shell = await StartAsync("Linux", arguments);
        var port = await shell.WaitForPortAsync();
        await shell.SignalAsync("TSTP");
        await shell.WaitForSentAsync("Stopped");
        var before = await shell.ReadSentAsync();

        await shell.Screen.EnterAsync("bg");
        await AssertServesAsync(port);
        await EndAsync(shell, signal);

        Assert.DoesNotContain('\e', (await shell.ReadSentAsync())[before.Length..]);
    }

    [TheoryWith("tmux", "gcc")]
    [InlineData("Linux", "TSTP")]
    [InlineData("Linux", "STOP")]
    [InlineData("macOS", "STOP")]
    public async Task After_bg_the_shell_has_the_terminal_until_fg(string system, string signal)
    {
        await using var shell = await StartAsync(system, Mock);
        var port = await shell.WaitForPortAsync();
        await shell.SignalAsync(signal);
        await shell.WaitForSentAsync("Stopped");

        // Ctrl-U erases the terminal's answer to a query that SIGSTOP has overtaken.
        await shell.Screen.EnterAsync("\u0015bg");
        await shell.Screen.WaitUntilLeftAsync();
        await AssertServesAsync(port);
        await shell.Screen.EnterAsync("fg");
        await shell.WaitForPortAsync();
        await shell.Screen.PressAsync("3");
        await shell.Screen.WaitForAsync("[3 Agents]");

        // The guard has returned with the console.
        await shell.SignalAsync("KILL");
        await shell.Screen.WaitUntilLeftAsync();
    }

    [TheoryWith("tmux", "gcc")]
    [InlineData("Linux", Mock)]
    [InlineData("macOS", Mock)]
    [InlineData("Linux", Check)]
    public async Task A_closed_terminal_ends_the_run_although_SIGHUP_is_ignored(
        string system, string arguments)
    {
        await using var shell =
            await StartAsync(system, arguments, "(trap '' HUP; #; echo $? > new; mv new exit)");
        var exit = Path.Combine(shell.Screen.Folder, "exit");
        await shell.WaitForPortAsync();

        await shell.Screen.CloseAsync();

        await Patience.UntilAsync(() => Task.FromResult(File.Exists(exit) ? null : "it runs on"));
        Assert.Equal(arguments == Check ? "130\n" : "0\n", await File.ReadAllTextAsync(exit));
    }

    private static async Task AssertServesAsync(int port) =>
        Assert.Equal(200, (await RawConnection.AskAsync(port, "GET", "/health")).Status);

    private static async Task EndAsync(RecordedShell shell, string signal)
    {
        await shell.SignalAsync(signal);
        await RealScheduler.WaitForStateAsync('Z', shell.ProgramId);
    }

    private async Task<RecordedShell> StartAsync(
        string system, string arguments, string line = "#", string input = "")
    {
        var program = system == "macOS"
            ? string.Join(' ', await mac.CommandOfAsync(mac.PathOf("mesosmock")))
            : MockProgram.Path;
        var shell = await RecordedShell.OpenAsync();
        await shell.StartAsync($"{program} {arguments}", line, input);
        return shell;
    }
}
