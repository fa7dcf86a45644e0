namespace MesosMock.Scenarios.Reports;

/// <summary>Writes commands for a kind of shell. A command is one line of visible characters, so
/// that it stays whole in a terminal, a report and a comment.</summary>
internal abstract class Shell
{
    /// <summary>bash, dash and zsh.</summary>
    public static Shell Posix { get; } = new PosixSyntax();

    /// <summary>PowerShell from 7.3 on. Older ones drop the double quotes in an argument.</summary>
    public static Shell PowerShell { get; } = new PowerShellSyntax();

    /// <summary>The shell into which the user pastes. Git Bash sets <c>MSYSTEM</c>.</summary>
    public static Shell Current { get; } =
        OperatingSystem.IsWindows() && Environment.GetEnvironmentVariable("MSYSTEM") is null
            ? PowerShell
            : Posix;

    public abstract string Quote(string word);

    /// <summary>The command that sets variables for later commands.</summary>
    public abstract string Export(IEnumerable<(string Name, string Value)> variables);

    /// <summary>The command that starts a program with its arguments.</summary>
    public virtual string LineOf(IEnumerable<string> words) => Join(words);

    /// <summary>Arguments for the middle or the end of a command.</summary>
    public string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    private sealed class PosixSyntax : Shell
    {
        public override string Quote(string word) => PosixShell.Quote(word);

        public override string Export(IEnumerable<(string Name, string Value)> variables) =>
            "export " + string.Join(' ', variables.Select(one => $"{one.Name}={Quote(one.Value)}"));
    }

    private sealed class PowerShellSyntax : Shell
    {
        public override string Quote(string word) => PowerShellWords.Quote(word);

        public override string Export(IEnumerable<(string Name, string Value)> variables) =>
            string.Join("; ", variables.Select(
                one => $"$env:{one.Name} = {PowerShellWords.StringOf(one.Value)}"));

        public override string LineOf(IEnumerable<string> words)
        {
            // Without the call operator, a quoted program is only a string.
            var line = Join(words);
            return line.StartsWith('"') ? $"& {line}" : line;
        }
    }
}
