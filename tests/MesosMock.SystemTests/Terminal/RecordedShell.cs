using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>A shell with job control that writes no escape sequences itself, and a record of all
/// that its terminal gets.</summary>
internal sealed class RecordedShell(TmuxScreen screen) : IAsyncDisposable
{
    private int _marks;

    public TmuxScreen Screen => screen;

    /// <summary>The process of the last <see cref="StartAsync"/>.</summary>
    public int ProgramId { get; private set; }

    private string RecordFile => Path.Combine(screen.Folder, "sent");

    public static async Task<RecordedShell> OpenAsync()
    {
        var shell = new RecordedShell(await TmuxScreen.OpenAsync());
        var screen = shell.Screen;
        await screen.EnterAsync(
            $"cd {screen.Folder}; PS1='plain''$ ' exec bash --norc --noediting");
        await screen.WaitForAsync("plain$");
        await File.WriteAllTextAsync(shell.RecordFile, "");
        await screen.RecordAsync(shell.RecordFile);
        return shell;
    }

    /// <param name="program">The command of the program.</param>
    /// <param name="line">The shell's line, with # for the program.</param>
    /// <param name="input">What waits in the terminal when the program starts.</param>
    public async Task StartAsync(string program, string line, string input)
    {
        await screen.NoteSettingsAsync();
        var command = line.Replace("#", $"sh -c 'echo pid $$.; exec {program}'");
        await screen.TypeAsync($"{command}\r{input}");
        ProgramId = int.Parse((await WaitForSentAsync(@"pid (\d+)\.")).Groups[1].Value);
    }

    /// <summary>Waits for the mock's address, in a console or in a line.</summary>
    public async Task<int> WaitForPortAsync()
    {
        var address = await screen.WaitForMatchAsync(
            @"(?:MesosMock |listening on) http://127\.0\.0\.1:(\d+)[ ,;\n]");
        return int.Parse(address.Groups[1].Value);
    }

    public Task SignalAsync(string signal) =>
        Programs.RunAsync(new("kill", [$"-{signal}", $"{ProgramId}"]));

    public async Task<Match> WaitForSentAsync(string pattern)
    {
        var match = Match.Empty;
        await Patience.UntilAsync(async () =>
        {
            match = Regex.Match(await File.ReadAllTextAsync(RecordFile), pattern);
            return match.Success ? null : $"{pattern} was not sent\n{await screen.CaptureAsync()}";
        });
        return match;
    }

    /// <summary>All that the terminal has got, once the shell has answered one more line.</summary>
    public async Task<string> ReadSentAsync()
    {
        _marks++;
        await screen.EnterAsync($"echo mark''{_marks}");
        return (await WaitForSentAsync($"(?s)^.*mark{_marks}")).Value;
    }

    public ValueTask DisposeAsync() => screen.DisposeAsync();
}
