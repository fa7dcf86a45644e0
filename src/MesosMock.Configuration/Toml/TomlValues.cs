namespace MesosMock.Configuration.Toml;

/// <summary>A value of a TOML document: one of the types in this file.</summary>
/// <param name="span">Position of the value; for a table with a header, of the header.</param>
internal abstract class TomlValue(TomlSpan span)
{
    public TomlSpan Span { get; protected set; } = span;

    /// <summary>The TOML type's name with "a" or "an", for error messages.</summary>
    public abstract string TypeName { get; }
}

internal sealed class TomlString(string value, TomlSpan span) : TomlValue(span)
{
    /// <summary>The text, which the migration of a stored file may replace.</summary>
    public string Value { get; set; } = value;

    public override string TypeName => "a string";
}

internal sealed class TomlInteger(long value, TomlSpan span) : TomlValue(span)
{
    public long Value => value;

    public override string TypeName => "an integer";
}

internal sealed class TomlFloat(double value, TomlSpan span) : TomlValue(span)
{
    public double Value => value;

    public override string TypeName => "a float";
}

internal sealed class TomlBoolean(bool value, TomlSpan span) : TomlValue(span)
{
    public bool Value => value;

    public override string TypeName => "a boolean";
}

/// <summary>A date, a time, or both, with or without an offset.</summary>
/// <param name="kind">Type name in the TOML test suite, such as <c>date-local</c>.</param>
/// <param name="value">RFC 3339 text.</param>
/// <param name="span">Position of the value.</param>
internal sealed class TomlDateTime(string kind, string value, TomlSpan span) : TomlValue(span)
{
    public string Kind => kind;

    public string Value => value;

    public override string TypeName => "a date or time";
}

/// <summary>A value with a syntax error, which the document lists.</summary>
internal sealed class TomlUnreadable(TomlSpan span) : TomlValue(span)
{
    public override string TypeName => "no value";
}

/// <summary>An array, written as a value or with <c>[[headers]]</c>. With headers, the items are
/// tables.</summary>
internal sealed class TomlArray(bool isOfHeaders, TomlSpan span) : TomlValue(span)
{
    public bool IsOfHeaders => isOfHeaders;

    public List<TomlValue> Items { get; } = [];

    public override string TypeName => isOfHeaders ? "an array of tables" : "an array";
}

/// <summary>How a table was defined, which decides what can be added to it.</summary>
internal enum TomlTableOrigin
{
    /// <summary>The table was only named as the parent of another table; a header can still define
    /// it.</summary>
    Implicit,

    /// <summary>The table is the document's root, or was defined by a <c>[header]</c> or
    /// <c>[[header]]</c>.</summary>
    Header,

    /// <summary>The table was defined by the left part of a dotted key.</summary>
    DottedKey,

    /// <summary>An inline table; nothing can be added.</summary>
    Inline,
}

/// <summary>A table with its keys in the order of the text.</summary>
internal sealed class TomlTable(TomlTableOrigin origin, TomlSpan span, TomlInsertion insertion)
    : TomlValue(span)
{
    private readonly OrderedDictionary<string, TomlEntry> _byKey = [];

    public IReadOnlyList<TomlEntry> Entries => _byKey.Values;

    public TomlTableOrigin Origin { get; private set; } = origin;

    /// <summary>Where to add a new key.</summary>
    public TomlInsertion Insertion { get; set; } = insertion;

    public override string TypeName => "a table";

    /// <returns>The entry; null if the table has no such key.</returns>
    public TomlEntry? Find(string key) => _byKey.GetValueOrDefault(key);

    /// <summary>Adds a key that the table does not have yet.</summary>
    public void Add(TomlEntry entry) => _byKey.Add(entry.Key, entry);

    /// <summary>Adds a key, unless the name exists.</summary>
    public bool TryAdd(TomlEntry entry) => _byKey.TryAdd(entry.Key, entry);

    /// <summary>Marks an implicit table as defined.</summary>
    public void Define(TomlTableOrigin origin, TomlSpan span, TomlInsertion insertion)
    {
        Origin = origin;
        Span = span;
        Insertion = insertion;
    }

    /// <summary>Forbids adding keys to this table and to the subtables that its dotted keys
    /// define.</summary>
    public void Freeze()
    {
        Origin = TomlTableOrigin.Inline;
        foreach (var entry in Entries)
        {
            if (entry.Value is TomlTable { Origin: TomlTableOrigin.DottedKey } child)
            {
                child.Freeze();
            }
        }
    }
}

/// <summary>A key of a table with its value.</summary>
/// <param name="Key">The key without quotes and escapes.</param>
/// <param name="KeySpan">First position of the key, without the dots around it.</param>
/// <param name="Value">The value.</param>
internal sealed record TomlEntry(string Key, TomlSpan KeySpan, TomlValue Value);

/// <summary>Start and end of a part of a text. The end is exclusive.</summary>
internal readonly record struct TomlSpan(int Start, int End);

/// <summary>Where and how to add a new key to a table.</summary>
/// <param name="Form">How to write the key.</param>
/// <param name="Offset">Offset in the text.</param>
/// <param name="Prefix">Text before the key: indentation and dotted parents.</param>
internal readonly record struct TomlInsertion(TomlInsertionForm Form, int Offset, string Prefix);

/// <summary>How to write a new key of a table.</summary>
internal enum TomlInsertionForm
{
    /// <summary>The table has no text: add a header at the end of the document.</summary>
    NewHeader,

    /// <summary>Insert the key on a new line, before the text at the offset.</summary>
    LineBefore,

    /// <summary>Insert the key on a new line, after the line that ends at the offset.</summary>
    LineAfter,

    /// <summary>Insert the key as the first one of an inline table.</summary>
    FirstInBraces,

    /// <summary>Append the key to an inline table that already has keys.</summary>
    NextInBraces,
}
