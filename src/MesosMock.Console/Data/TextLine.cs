using System.Runtime.InteropServices;
using System.Text;

namespace MesosMock.Console.Data;

/// <summary>Start and style of a part of a line. The heat is the height of a graph, from 0 to 1;
/// below 0 if this is no graph.</summary>
internal readonly record struct TextRun(int Start, Tone Tone, float Heat = -1)
{
    /// <summary>The style of this part of a line, regardless of its row's style; null for
    /// none.</summary>
    public RowLook? RowLook { get; init; }
}

internal sealed record ToneText(string Text, TextRun[] Runs)
{
    public int Columns => TextColumns.Of(Text);

    public static ToneText Of(Tone tone, string text) => new TextLine().Add(tone, text).Finish();

    /// <summary>Wraps the text into lines with the same tones. Later lines are indented.</summary>
    public IEnumerable<ToneText> Wrap(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        const string Indent = "    ";
        var first = wrap(Text, width)[0];
        List<string> parts = [first];
        if (first.Length != Text.Length)
        {
            var rest = Text[first.Length..].TrimStart();
            parts.AddRange(wrap(rest, width - Indent.Length));
        }

        var end = 0;
        foreach (var part in parts)
        {
            var isFirstLine = end == 0;
            var indent = isFirstLine ? "" : Indent;
            var start = Text.IndexOf(part, end, StringComparison.Ordinal);
            end = start + part.Length;

            var shiftedRuns = Runs.Select(run => MoveIntoPart(run, start, indent.Length));
            yield return new ToneText(indent + part, [.. shiftedRuns]);
        }
    }

    /// <summary>Changes the text of each part, and keeps its tone.</summary>
    public ToneText Change(Func<string, string> change)
    {
        var line = new TextLine();
        foreach (var (place, run) in Runs.Index())
        {
            var end = place == Runs.Length - 1 ? Text.Length : Runs[place + 1].Start;
            line.Add(run.Tone, change(Text[run.Start..end]));
        }

        return line.Finish();
    }

    public override string ToString() => Text;

    private static TextRun MoveIntoPart(TextRun run, int partStart, int indent)
    {
        if (run.Start <= partStart)
        {
            return run with { Start = 0 };
        }

        var offsetInPart = run.Start - partStart;
        return run with { Start = indent + offsetInPart };
    }
}

/// <summary>A reusable builder for a line of text with tones. This is the only place that makes
/// user text safe for terminals.</summary>
internal sealed class TextLine
{
    /// <summary>Maximum number of characters; longer lines are cut.</summary>
    public const int LengthMax = 16_384;

    private const string Signs = ThemeMarks.All + "✓!→←▏▎▍▌▋▊▉█·";

    // Enough space for any formatted number.
    private const int RoomMin = 64;

    private char[] _text = new char[RoomMin];
    private readonly List<TextRun> _runs = [];
    private int _length;

    /// <summary>Available width, for graphs that fill it.</summary>
    public int Room { get; set; } = 20;

    public ReadOnlySpan<char> Span => _text.AsSpan(0, _length);

    /// <summary>The text without a leading symbol or bar.</summary>
    public ReadOnlySpan<char> Words
    {
        get
        {
            var words = Span.TrimStart(Signs).TrimStart();
            var prefixLength = Span.Length - words.Length;
            var isPrefixSetApart = Span[..prefixLength].EndsWith(' ');
            return isPrefixSetApart ? words : Span;
        }
    }

    public int Columns => TextColumns.Of(Span);

    public ToneText Finish() => new(ToString(), [.. _runs]);

    public TextLine Clear()
    {
        _length = 0;
        _runs.Clear();
        return this;
    }

    public TextLine In(Tone tone) => StartRun(new TextRun(_length, tone));

    public TextLine In(Tone tone, RowLook look) =>
        StartRun(new TextRun(_length, tone) { RowLook = look });

    /// <summary>Colours the following text like a graph at a height from 0 to 1.</summary>
    public TextLine InHeat(double share) =>
        StartRun(new TextRun(_length, Tone.Graph, (float)share));

    public TextLine Add(ReadOnlySpan<char> text)
    {
        if (SafeText.IsPlain(text))
        {
            return Copy(text);
        }

        var safe = new StringBuilder(text.Length);
        SafeText.Append(text[..Math.Min(text.Length, LengthMax)], safe);
        return Copy(safe.ToString());
    }

    public TextLine Add(Tone tone, ReadOnlySpan<char> text) => In(tone).Add(text);

    public TextLine Add(ToneText text)
    {
        foreach (var (place, run) in text.Runs.Index())
        {
            var isLast = place == text.Runs.Length - 1;
            var nextStart = isLast ? text.Text.Length : text.Runs[place + 1].Start;

            // A wrapped line may have styled parts that start beyond its end.
            var start = Math.Min(run.Start, text.Text.Length);
            var end = Math.Min(nextStart, text.Text.Length);
            StartRun(run with { Start = _length });
            Copy(text.Text.AsSpan(start, end - start));
        }

        return this;
    }

    public TextLine Add(char sign) => Copy([sign]);

    public TextLine Add<T>(T value, ReadOnlySpan<char> format = default)
        where T : ISpanFormattable
    {
        EnsureFirstRun();
        EnsureRoom(RoomMin);
        if (value.TryFormat(_text.AsSpan(_length), out var written, format, null))
        {
            _length += written;
        }

        return this;
    }

    /// <summary>Adds a number with thousands separators.</summary>
    public TextLine AddCount(long count) => Add(count, "N0");

    /// <summary>Adds a duration as on a clock: <c>00:41</c>, <c>1:02:03</c> or
    /// <c>3d 04h</c>.</summary>
    public TextLine AddTime(TimeSpan time)
    {
        if (time.TotalDays >= 1)
        {
            return Add((int)time.TotalDays).Add("d ").Add(time.Hours, "00").Add('h');
        }

        if (time.TotalHours >= 1)
        {
            Add((int)time.TotalHours).Add(':');
        }

        return Add(time.Minutes, "00").Add(':').Add(time.Seconds, "00");
    }

    public TextLine CutTo(int columns)
    {
        _length = Math.Min(_length, TextColumns.Head(ToString(), columns).Length);
        _runs.RemoveAll(run => run.Start > _length);
        return this;
    }

    public TextLine PadTo(int columns)
    {
        for (var column = Columns; column < Math.Min(columns, LengthMax); column++)
        {
            Add(' ');
        }

        return this;
    }

    /// <summary>Adds the content to a hash code that detects changes.</summary>
    public void AddTo(ref HashCode hash)
    {
        hash.AddBytes(MemoryMarshal.AsBytes(Span));
        foreach (var run in _runs)
        {
            hash.Add(run);
        }
    }

    public override string ToString() => Span.ToString();

    private TextLine StartRun(TextRun run)
    {
        if (_runs.Count > 0 && _runs[^1].Start == _length)
        {
            _runs.RemoveAt(_runs.Count - 1);
        }

        _runs.Add(run);
        return this;
    }

    private void EnsureFirstRun()
    {
        if (_runs.Count == 0)
        {
            _runs.Add(new(0, Tone.Text));
        }
    }

    private void EnsureRoom(int characters)
    {
        var needed = _length + characters;
        if (needed > _text.Length)
        {
            Array.Resize(ref _text, 2 * needed);
        }
    }

    private TextLine Copy(ReadOnlySpan<char> text)
    {
        EnsureFirstRun();
        var piece = text[..Math.Min(text.Length, LengthMax - _length)];
        EnsureRoom(piece.Length + RoomMin);
        piece.CopyTo(_text.AsSpan(_length));
        _length += piece.Length;
        return this;
    }
}
