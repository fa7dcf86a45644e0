using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Processes;

/// <summary>The newest lines of a process, safe for a terminal. Any thread may call it.</summary>
internal sealed partial class OutputLog
{
    /// <summary>Lines that are kept; older ones are dropped.</summary>
    public const int LinesMax = 2_000;

    /// <summary>A longer line goes on in the next one.</summary>
    public const int LineLengthMax = 1_000;

    private readonly Lock _lock = new();
    private readonly Queue<OutputLine> _lines = new();

    // The lines whose ends have yet to come.
    private readonly StringBuilder _stdout = new();
    private readonly StringBuilder _stderr = new();
    private long _count;
    private OutputLine[]? _snapshot;

    /// <summary>The same object as long as no line is added.</summary>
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

    /// <summary>Adds a piece of output, which may begin and end inside a line.</summary>
    public void Append(string piece, bool isError)
    {
        var source = isError ? OutputSource.Stderr : OutputSource.Stdout;
        var line = isError ? _stderr : _stdout;
        lock (_lock)
        {
            foreach (var character in piece)
            {
                if (character is '\n' or '\r')
                {
                    EndLine(line, source);
                    continue;
                }

                if (line.Length >= LineLengthMax && !char.IsLowSurrogate(character))
                {
                    EndLine(line, source);
                }

                line.Append(character);
            }
        }
    }

    /// <summary>Takes unfinished lines as they are, since their process has ended.</summary>
    public void Flush()
    {
        lock (_lock)
        {
            EndLine(_stdout, OutputSource.Stdout);
            EndLine(_stderr, OutputSource.Stderr);
        }
    }

    /// <summary>Adds a line of the mock's own.</summary>
    public void Note(string text)
    {
        lock (_lock)
        {
            Flush();
            Add(OutputSource.Mock, text);
        }
    }

    private void EndLine(StringBuilder line, OutputSource source)
    {
        if (line.Length > 0)
        {
            Add(source, line.ToString());
            line.Clear();
        }
    }

    private void Add(OutputSource source, string text)
    {
        if (_lines.Count == LinesMax)
        {
            _lines.Dequeue();
        }

        var plain = ControlSequence().Replace(text, "");
        var spaced = plain.Replace("\t", "    ", StringComparison.Ordinal);
        _count++;
        _lines.Enqueue(new OutputLine(_count, source, SafeText.Of(spaced)));
        _snapshot = null;
    }

    // The sequences with which loggers colour their lines.
    [GeneratedRegex(@"\e\[[0-9;?]*[A-Za-z]")]
    private static partial Regex ControlSequence();
}
