using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>A shell in a terminal of its own, whose screen can be read.</summary>
internal sealed class TmuxScreen : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private string _settings = "";
    private int _settingsTaken;
    private string? _server;
    private string? _device;

    /// <summary>Files that the shell writes, and the socket of its tmux.</summary>
    public string Folder => _folder.Path;

    /// <summary>Where the mock in the terminal listens.</summary>
    public Uri Url { get; private set; } = new("http://127.0.0.1");

    /// <summary>The process id of the mock in the terminal.</summary>
    public int MockId { get; private set; }

    public static async Task<TmuxScreen> OpenAsync(int width = 120, int height = 35)
    {
        var screen = new TmuxScreen();
        _ = await screen.RunAsync(
            "-f", "/dev/null", "new-session", "-d", "-x", $"{width}", "-y", $"{height}",
            "env", "LC_ALL=C.UTF-8", "PS1=$ ", "bash", "--norc", "--noprofile");
        return screen;
    }

    /// <summary>Opens a terminal with the console of a mock.</summary>
    public static async Task<TmuxScreen> OpenMockAsync(string options = "", string variables = "")
    {
        var screen = await OpenAsync();
        await screen.StartMockAsync(options, variables);
        return screen;
    }

    /// <summary>Starts a mock, and waits for its console.</summary>
    public async Task StartMockAsync(string options = "", string variables = "")
    {
        await EnterMockAsync(options, variables);
        var url = await WaitForMatchAsync(@"MesosMock  (http://127\.0\.0\.1:\d+)");
        Url = new(url.Groups[1].Value);
        MockId = int.Parse(
            await File.ReadAllTextAsync(Path.Combine(Folder, "pid")), CultureInfo.InvariantCulture);
    }

    /// <param name="options">Further options for the mock.</param>
    /// <param name="variables">Environment variables for the mock, in the form that env
    /// takes.</param>
    public async Task EnterMockAsync(string options, string variables = "")
    {
        await NoteSettingsAsync();
        await EnterAsync(
            $"bash -c 'echo $$ > {Path.Combine(Folder, "pid")}; "
            + $"PATH={Path.GetDirectoryName(MockProgram.Path)}:$PATH; "
            + $"exec env {variables} {MockProgram.Path} --port 0 {options}'");
    }

    /// <summary>Notes the line settings that <see cref="WaitUntilLeftAsync"/> expects.</summary>
    public async Task NoteSettingsAsync() => _settings = await SettingsAsync();

    public async Task EnterAsync(string line)
    {
        await TypeAsync(line);
        await PressAsync("Enter");
    }

    public Task PressAsync(params string[] keys) => RunAsync(["send-keys", .. keys]);

    /// <summary>Sends bytes as they are: text, or what keys and mice send.</summary>
    public Task TypeAsync(string bytes) => RunAsync("send-keys", "-l", bytes);

    /// <summary>Pastes a text as terminals do it.</summary>
    public async Task PasteAsync(string text)
    {
        var file = Path.Combine(Folder, "paste");
        await File.WriteAllTextAsync(file, text);
        _ = await RunAsync("load-buffer", file);
        _ = await RunAsync("paste-buffer", "-p");
    }

    public Task ResizeAsync(int width, int height) =>
        RunAsync("resize-window", "-x", $"{width}", "-y", $"{height}");

    /// <summary>Shrinks the terminal and restores its size, faster than a program can look.
    /// </summary>
    public Task ShrinkBrieflyAsync(int width, int height) => RunAsync(
        "resize-window", "-x", $"{width / 2}", "-y", $"{height / 2}", ";",
        "resize-window", "-x", $"{width}", "-y", $"{height}");

    /// <summary>Writes all that the terminal is sent from now on into a file.</summary>
    public Task RecordAsync(string file) => RunAsync("pipe-pane", $"cat > {file}");

    /// <summary>Closes the terminal, whatever runs in it.</summary>
    public Task CloseAsync() => RunAsync("kill-session");

    public Task WaitForAsync(string text) => WaitForMatchAsync(Regex.Escape(text));

    /// <summary>Waits until the screen shows a text that matches, and returns the match.</summary>
    public async Task<Match> WaitForMatchAsync(string pattern)
    {
        var match = Match.Empty;
        await Patience.UntilAsync(async () =>
        {
            var screen = await RunAsync("capture-pane", "-p");
            match = Regex.Match(screen, pattern);
            return match.Success ? null : $"\"{pattern}\" did not appear on\n{screen}";
        });
        return match;
    }

    /// <summary>The screen with its colours as escape sequences.</summary>
    public Task<string> CaptureAsync() => RunAsync("capture-pane", "-p", "-e");

    /// <summary>Suspends or resumes the terminal emulator; while suspended it reads no
    /// output.</summary>
    public async Task FreezeAsync(bool isFrozen)
    {
        _server ??= (await RunAsync("display", "-p", "#{pid}")).Trim();
        _device ??= (await RunAsync("display", "-p", "#{pane_tty}")).Trim();
        _ = await Programs.RunAsync(new("kill", [isFrozen ? "-STOP" : "-CONT", _server]));
    }

    /// <summary>Resizes a frozen terminal without its knowledge.</summary>
    public Task ResizeFrozenAsync(int width, int height) => Programs.RunAsync(
        new("stty", ["-F", _device ?? "", "cols", $"{width}", "rows", $"{height}"]));

    /// <summary>Waits until the shell shows an empty prompt.</summary>
    public Task WaitForPromptAsync() => WaitForMatchAsync(@"\n\$\s*$");

    /// <summary>
    /// Waits until the mock has left the terminal, and asserts that the terminal is restored: the
    /// alternate screen and the mouse are off, the cursor is on, and the line settings are as
    /// before.
    /// </summary>
    public async Task WaitUntilLeftAsync()
    {
        await Patience.UntilAsync(async () =>
        {
            // Waits for the shell to get the terminal back, since until then the mock may still
            // consume typed input.
            var flags = await RunAsync(
                "display", "-p",
                "#{alternate_on}#{mouse_any_flag}#{cursor_flag} #{pane_current_command}");
            return flags.Trim() == "001 bash" ? null : $"the terminal was left as {flags}";
        });
        Assert.Equal(_settings, await SettingsAsync());
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await FreezeAsync(isFrozen: false);
        }

        _ = await RunAsync("kill-server");
        await Patience.UntilAsync(() => Task.FromResult(TryDeleteFolder()));
    }

    /// <summary>A mock writes its reports when it loses its terminal, so a new file may appear
    /// while the folder is deleted.</summary>
    /// <returns>Why the folder is still there; null if it is gone.</returns>
    private string? TryDeleteFolder()
    {
        try
        {
            _folder.Dispose();
            return null;
        }
        catch (IOException error) when (Directory.Exists(Folder))
        {
            return error.Message;
        }
    }

    /// <summary>The terminal's line settings, as the shell's next command finds them.</summary>
    private async Task<string> SettingsAsync()
    {
        var file = Path.Combine(Folder, $"settings-{_settingsTaken++}");

        // Ctrl-U erases an answer that a busy tmux has given after the program had ended.
        await EnterAsync($"\u0015stty -g > {file}.new; mv {file}.new {file}");
        await Patience.UntilAsync(async () => File.Exists(file)
            ? null
            : $"the shell tells no settings on\n{await RunAsync("capture-pane", "-p")}");
        return await File.ReadAllTextAsync(file);
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo(
            "tmux", ["-S", Path.Combine(Folder, "tmux"), .. arguments]);
        start.Environment.Remove("TMUX");
        return (await Programs.RunAsync(start)).Output;
    }
}
