using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Supervision;

/// <summary>The latest output lines of a process, safe for a terminal. Thread-safe.</summary>
/// <param name="isVerbatim">Keeps empty and long lines and control characters, for a test that
/// parses them.</param>
internal sealed partial class OutputLog(bool isVerbatim = false)
{
    /// <summary>The maximum number of output lines kept; older ones are dropped.</summary>
    public const int LinesMax = 2_000;

    /// <summary>A line longer than this continues on the next line.</summary>
    public const int LineLengthMax = 1_000;

    private const int VerbatimLengthMax = 100_000;

    private readonly Lock _lock = new();
    private readonly Queue<OutputLine> _lines = new();

    // The lines that are not terminated yet.
    private readonly OpenLine _stdout = new(OutputSource.Stdout);
    private readonly OpenLine _stderr = new(OutputSource.Stderr);
    private long _count;
    private OutputLine[]? _snapshot;

    /// <summary>Gives each line its place among the cluster's events.</summary>
    public Func<ClusterMoment> FindMoment { get; set; } = () => default;

    /// <summary>The kept output lines; the same list object as long as no line is added.</summary>
    public IReadOnlyList<OutputLine> Lines
    {
        get
        {
            lock (_lock)
            {
                _snapshot ??= [.. _lines];
                return _snapshot;
            }
        }
    }

    /// <summary>The unfinished line, if that is the prompt of a debugger; else null.</summary>
    public string? FindPrompt()
    {
        lock (_lock)
        {
            var match = DebuggerPrompt().Match(Clean($"{_stdout.Text}"));
            return match.Success ? match.Value.TrimEnd() : null;
        }
    }

    /// <summary>The process's output lines after the given line number, including unfinished
    /// lines.</summary>
    public List<OutputLine> WrittenAfter(long number)
    {
        lock (_lock)
        {
            var ended = _lines.Where(
                line => line.Number > number && line.Source != OutputSource.Mock);
            var open = from line in new[] { _stdout, _stderr }
                       where line.Text.Length > 0
                       select new OutputLine(_count + 1, line.Source, Clean($"{line.Text}"));
            return [.. ended, .. open];
        }
    }

    /// <summary>Adds a piece of output, which may begin and end inside a line.</summary>
    public void Append(string piece, bool isError)
    {
        var line = isError ? _stderr : _stdout;
        var lengthMax = isVerbatim ? VerbatimLengthMax : LineLengthMax;
        lock (_lock)
        {
            foreach (var character in piece)
            {
                if (!isVerbatim && !line.Escapes.Keeps(character))
                {
                    continue;
                }

                var completesCrLf = character == '\n' && line.Previous == '\r';
                line.Previous = character;
                if (character is '\n' or '\r')
                {
                    EndLine(line, keepsEmpty: isVerbatim && !completesCrLf);
                    continue;
                }

                if (line.Text.Length >= lengthMax && !char.IsLowSurrogate(character))
                {
                    EndLine(line);
                }

                line.Text.Append(character);
            }
        }
    }

    /// <summary>Adds unfinished lines as they are, since their process has ended.</summary>
    public void Flush()
    {
        lock (_lock)
        {
            EndLine(_stdout);
            EndLine(_stderr);
            _stdout.Escapes.Reset();
            _stderr.Escapes.Reset();
        }
    }

    /// <summary>Adds a line from the mock itself.</summary>
    /// <returns>The line's number.</returns>
    public long Note(string text)
    {
        lock (_lock)
        {
            Flush();
            Add(OutputSource.Mock, EscapeFilter.Strip(text));
            return _count;
        }
    }

    private void EndLine(OpenLine line, bool keepsEmpty = false)
    {
        if (line.Text.Length > 0 || keepsEmpty)
        {
            Add(line.Source, line.Text.ToString());
            line.Text.Clear();
        }
    }

    private void Add(OutputSource source, string text)
    {
        if (_lines.Count == LinesMax)
        {
            _lines.Dequeue();
        }

        _count++;
        _lines.Enqueue(new OutputLine(_count, source, Clean(text)) { At = FindMoment() });
        _snapshot = null;
    }

    private string Clean(string text)
    {
        if (isVerbatim)
        {
            return text;
        }

        return SafeText.Of(text.Replace("\t", "    ", StringComparison.Ordinal));
    }

    // Matches the prompts of the debuggers of Python, Ruby, C, Go and Node.
    [GeneratedRegex(@"^(\((Pdb\+*|byebug|rdbg|gdb|lldb|dlv)\)|ipdb>|debug>) \z")]
    private static partial Regex DebuggerPrompt();

    private sealed class OpenLine(OutputSource source)
    {
        public OutputSource Source => source;

        public StringBuilder Text { get; } = new();

        public EscapeFilter Escapes { get; } = new();

        public char Previous { get; set; }
    }
}
