namespace MesosMock.Configuration.Toml;

/// <summary>
/// A parsed TOML text with the positions of its values. All configuration is read with this type;
/// only this folder uses the library behind it.
/// </summary>
internal sealed class TomlDocument
{
    /// <summary>Maximum nesting of tables and arrays.</summary>
    public const int DepthMax = 200;

    private readonly List<int> _lineStarts = [0];

    private TomlDocument(string text)
    {
        Text = text;
        for (var at = text.IndexOf('\n'); at >= 0; at = text.IndexOf('\n', at + 1))
        {
            _lineStarts.Add(at + 1);
        }

        (Root, Mistakes) = TomlReader.Read(text);
    }

    /// <summary>The TOML document's source text, with comments and layout.</summary>
    public string Text { get; }

    /// <summary>The parsed root table; values with a syntax error are
    /// <see cref="TomlUnreadable"/>.</summary>
    public TomlTable Root { get; }

    /// <summary>Syntax errors, in the order of the text.</summary>
    public IReadOnlyList<TomlMistake> Mistakes { get; }

    /// <summary>Parses TOML text, continuing after syntax errors where possible.</summary>
    public static TomlDocument Read(string text) => new(text);

    /// <summary>Parses TOML text.</summary>
    /// <exception cref="TomlSyntaxException">The text is not TOML.</exception>
    public static TomlDocument Parse(string text)
    {
        var document = new TomlDocument(text);
        if (document.Mistakes is [var first, ..])
        {
            throw new TomlSyntaxException(first.Message, document.PositionOf(first.Offset));
        }

        return document;
    }

    /// <summary>Line and column of an offset, as editors show them.</summary>
    public (int Line, int Column) PositionOf(int offset)
    {
        var lineIndex = _lineStarts.BinarySearch(offset);
        if (lineIndex < 0)
        {
            var nextLineIndex = ~lineIndex;
            lineIndex = nextLineIndex - 1;
        }

        var column = offset - _lineStarts[lineIndex] + 1;
        return (lineIndex + 1, column);
    }
}

/// <summary>A syntax error.</summary>
internal sealed record TomlMistake(int Offset, string Message);

/// <summary>Thrown for a text that is not valid TOML.</summary>
/// <param name="message">The first error.</param>
/// <param name="position">The error's position.</param>
internal sealed class TomlSyntaxException(string message, (int Line, int Column) position)
    : Exception(message)
{
    public (int Line, int Column) Position => position;
}
