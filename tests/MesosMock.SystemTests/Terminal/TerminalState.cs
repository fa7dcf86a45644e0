using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>Replays bytes into what a terminal keeps of them, apart from its text.</summary>
internal sealed partial class TerminalState
{
    private readonly SortedSet<string> _modes = ["?25", "?7"];
    private readonly SortedSet<string> _unknown = [];

    // Each screen has its own stack of keyboard flags. The shell has pushed one entry.
    private readonly Stack<string> _mainKeys = new(["1"]);
    private readonly Stack<string> _alternateKeys = new();
    private string _title = "my project";
    private string _cursorShape = "0";
    private bool _isTextPlain = true;

    private Stack<string> Keys => _modes.Contains("?1049") ? _alternateKeys : _mainKeys;

    public static string After(string bytes)
    {
        var state = new TerminalState();
        foreach (Match sequence in Sequences().Matches(bytes))
        {
            state.Apply(sequence.Value[1..]);
        }

        return state.ToString();
    }

    public override string ToString() =>
        $"modes {string.Join(' ', _modes)}; title {_title}; cursor {_cursorShape}; "
        + $"keys {string.Join(' ', _mainKeys)} / {string.Join(' ', _alternateKeys)}; "
        + $"plain {_isTextPlain}; unknown {string.Join(' ', _unknown)}";

    private void Apply(string sequence)
    {
        switch (sequence)
        {
            case ['[', .. var mode, 'h']:
                _modes.Add(mode);
                break;
            case ['[', .. var mode, 'l']:
                _modes.Remove(mode);
                break;
            case "=":
                _modes.Add("keypad");
                break;
            case ">":
                _modes.Remove("keypad");
                break;
            case ['[', '>', .. var flags, 'u']:
                Keys.Push(flags);
                break;
            case ['[', '=', .. var flags, 'u']:
                Keys.TryPop(out _);
                Keys.Push(flags);
                break;
            case "[<u":
                Keys.TryPop(out _);
                break;
            case ['[', .. var shape, ' ', 'q']:
                _cursorShape = shape;
                break;
            case ['[', .. var codes, 'm']:
                _isTextPlain = codes is "" or "0";
                break;
            case "]8;;\a" or "]8;;\e\\":
                _modes.Remove("link");
                break;
            case [']', '8', ';', ..]:
                _modes.Add("link");
                break;
            case [']', '0' or '1' or '2', ';', .. var title]:
                _title = title;
                break;
            case ['[', .., 'H' or 'J' or 'K' or 'c' or 'n'] or ['[', '1', _, 't'] or "[?u":
            case [']', '1', '0' or '1', ';', '?', ..]:
                // Moves, erasures and queries leave no state.
                break;
            default:
                _unknown.Add(sequence);
                break;
        }
    }

    [GeneratedRegex(@"\e(\[[0-?]*[ -/]*[@-~]|[\]P_][^\a\e]*(\a|\e\\)|[ -/]*[0-Z^`-~])")]
    private static partial Regex Sequences();
}
