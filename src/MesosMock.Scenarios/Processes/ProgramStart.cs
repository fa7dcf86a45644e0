using System.Diagnostics;
using System.Text.RegularExpressions;
using MesosMock.Server.Common;

namespace MesosMock.Scenarios.Processes;

/// <summary>How a command of the user is started on this system.</summary>
internal static partial class ProgramStart
{
    /// <summary>A program with its arguments.</summary>
    public static ProcessStartInfo Of(IReadOnlyList<string> words) =>
        new(ProgramFinder.Complete(words[0]), words.Skip(1));

    /// <summary>A line for the system's shell.</summary>
    /// <param name="line">The line, with places such as <c>{ca_file}</c>.</param>
    /// <param name="fill">Gives a place its value, which the shell must take as text.</param>
    public static ProcessStartInfo OfShell(string line, Func<string, string> fill) =>
        OperatingSystem.IsWindows()
            // cmd.exe does not know the escapes that .NET writes for a list of arguments.
            ? new("cmd.exe", $"/s /c \"{Fill(line, fill, isOfWindows: true)}\"")
            : new("/bin/sh", ["-c", Fill(line, fill, isOfWindows: false)]);

    /// <summary>Fills in the places, each as the quotes around it need.</summary>
    public static string Fill(string line, Func<string, string> fill, bool isOfWindows)
    {
        char? open = null;

        // Inside $(…) the quotes begin anew.
        var outer = new Stack<char?>();
        return Token().Replace(line, token =>
        {
            if (token.Value is [.., '}'])
            {
                var value = fill(token.Value);
                return value == token.Value || Plain().IsMatch(value) ? value
                    : !isOfWindows ? Quote(value, open)
                    : open is null ? $"\"{value}\""
                    : value;
            }

            open = After(token.Value);
            return token.Value;
        });

        char? After(string token)
        {
            switch (token)
            {
                case [.., not '"'] when isOfWindows:
                    return open;
                case "$(" when open != '\'':
                    outer.Push(open);
                    return null;
                case ")" when open is null:
                    return outer.TryPop(out var around) ? around : null;
                case [.., ('"' or '\'') and var quote]
                    when isOfWindows || open == '\'' || token.Length % 2 == 1:
                    return open is null ? quote : open == quote ? null : open;
                default:
                    return open;
            }
        }
    }

    /// <summary>Ends the user's quotes, adds the value in single ones, and opens them again.
    /// </summary>
    private static string Quote(string value, char? open) =>
        $"{open}'{value.Replace("'", @"'\''", StringComparison.Ordinal)}'{open}";

    // A place, an end of $(…), or a quote with the backslashes before it.
    [GeneratedRegex("""\{[a-z_]+\}|\$\(|\)|\\*['"]""")]
    private static partial Regex Token();

    [GeneratedRegex(@"^[A-Za-z0-9_./:,=@+-]*\z")]
    private static partial Regex Plain();
}
