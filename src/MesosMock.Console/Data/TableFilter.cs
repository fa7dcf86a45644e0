using System.Globalization;

namespace MesosMock.Console.Data;

/// <summary>Matches table rows against a search text, and reports errors in that text.</summary>
internal sealed class TableFilter<TRow>
{
    private const int AllColumns = -1;

    private readonly IReadOnlyList<TableColumn<TRow>> _columns;
    private readonly List<Word> _words = [];
    private readonly TextLine _line = new();

    public TableFilter(IReadOnlyList<TableColumn<TRow>> columns, string filter)
    {
        _columns = columns;

        // Rows are searched as they are shown, where an emoji has lost its variation selector.
        foreach (var word in SafeText.Of(filter).Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (word is not ("&" or "!"))
            {
                _words.Add(Read(word));
            }
        }
    }

    /// <summary>Error in the table's search text; empty if there is none.</summary>
    public string Problem { get; private set; } = "";

    public bool IsEmpty => _words.Count == 0;

    public bool Matches(TRow row)
    {
        foreach (var word in _words)
        {
            var isFound = RowContains(row, word);
            var isMet = word.IsNegated ? !isFound : isFound;
            if (!isMet)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Completes a column name at the end of the filter, if one matches.</summary>
    public static string Complete(IReadOnlyList<TableColumn<TRow>> columns, string filter)
    {
        var start = filter.LastIndexOfAny([' ', '!']) + 1;
        var typed = filter[start..];
        if (typed.Length == 0 || typed.Contains(':'))
        {
            return filter;
        }

        var found = columns.FirstOrDefault(
            column => NameOf(column).StartsWith(typed, StringComparison.OrdinalIgnoreCase));
        return found is null ? filter : $"{filter[..start]}{NameOf(found)}:";
    }

    private static string NameOf(TableColumn column) =>
        column.Title.Split(' ')[0].ToLowerInvariant();

    private Word Read(string word)
    {
        var isNegated = word[0] == '!';
        var text = isNegated ? word[1..] : word;
        var colon = text.IndexOf(':');
        if (colon <= 0)
        {
            return new(text, isNegated, AllColumns);
        }

        var columnName = text[..colon];
        for (var i = 0; i < _columns.Count; i++)
        {
            if (_columns[i].Title.StartsWith(columnName, StringComparison.OrdinalIgnoreCase))
            {
                return ReadForColumn(text[(colon + 1)..], isNegated, i);
            }
        }

        // No column has this name. Addresses and IDs contain colons, too, so the word is searched
        // as plain text.
        if (columnName.All(char.IsAsciiLetterLower))
        {
            var names = _columns.Select(NameOf).ToArray();
            var nearest = NearestName.Suggest(columnName, names);
            var hint = nearest.Length > 0 ? nearest : $": {string.Join(", ", names)}";
            Problem = $"unknown column {columnName}{hint}";
        }

        return new(text, isNegated, AllColumns);
    }

    private Word ReadForColumn(string text, bool isNegated, int place)
    {
        var column = _columns[place];
        if (text is not ['>' or '<', ..])
        {
            return new(text, isNegated, place);
        }

        if (column.Number is null)
        {
            Problem = $"{NameOf(column)} has no numbers for {text[0]} to compare";
        }
        else if (text.Length > 1)
        {
            var bound = column.IsDuration ? ParseMilliseconds(text[1..]) : ParseNumber(text[1..]);
            if (bound is not null)
            {
                return new(text, isNegated, place, bound);
            }

            Problem = column.IsDuration
                ? $"{text[1..]} is not a duration; use 500ms, 5s, 2m or 1h"
                : $"{text[1..]} is not a number; use 10, 1.5, 10k or 2m";
        }

        return new(text, isNegated, place);
    }

    private bool RowContains(TRow row, Word word)
    {
        if (word.Bound is { } bound)
        {
            // Not null: only a search word for a numeric column has a bound.
            var readNumber = _columns[word.Column].Number!;
            var number = readNumber(row);
            return word.Text[0] == '>' ? number > bound : number < bound;
        }

        if (word.Column != AllColumns)
        {
            return CellMatches(_columns[word.Column], row, word);
        }

        foreach (var column in _columns)
        {
            var hasText = !column.IsOfOtherObject && CellMatches(column, row, word);
            if (hasText || HasAttribute(column, row, word.Text))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether a word such as <c>rack:r5</c> or <c>rack:=r5</c> finds an attribute.
    /// </summary>
    private static bool HasAttribute(TableColumn<TRow> column, TRow row, string word)
    {
        const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;
        var colon = word.IndexOf(':');
        if (colon <= 0 || column.Attributes is not { } attributesOf)
        {
            return false;
        }

        var wanted = word.AsSpan(colon + 1);
        foreach (var (name, value) in attributesOf(row))
        {
            var hasValue = wanted is ['=', .. var whole]
                ? whole.Equals(value, AnyCase)
                : value.AsSpan().StartsWith(wanted, AnyCase);
            if (hasValue && word.AsSpan(0, colon).Equals(name, AnyCase))
            {
                return true;
            }
        }

        return false;
    }

    private bool CellMatches(TableColumn<TRow> column, TRow row, Word word)
    {
        column.Write(row, _line.Clear());
        if (LineMatches(word) || (column.Tasks?.Invoke(row) is { } tasks && Finds(word, tasks)))
        {
            return true;
        }

        if (column is { SearchesShown: true, WriteShown: { } writeShown })
        {
            writeShown(row, _line.Clear());
            return LineMatches(word);
        }

        if (!(column.HasShortNames || column.HasWholeIds) || !word.MayBeShortName)
        {
            return false;
        }

        foreach (var form in ShortNames.FormsOf(_line.ToString()))
        {
            _line.Clear().Add(form);
            if (LineMatches(word))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Each word of a task's label is part of its name or its id.</summary>
    private static bool Finds(Word word, IReadOnlyList<TaskLabel> tasks)
    {
        const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;
        var isWhole = word is { Column: not AllColumns, Text: ['=', ..] };
        return tasks.Any(task => Has(task.Name ?? "") || Has(task.Id));

        bool Has(string text) =>
            isWhole ? text.Equals(word.Text[1..], AnyCase) : text.Contains(word.Text, AnyCase);
    }

    private bool LineMatches(Word word) => word is { Column: not AllColumns, Text: ['=', ..] }
        ? LineEquals(word.Text.AsSpan(1))
        : LineContains(word.Text);

    private bool LineContains(string text)
    {
        var line = ThemeMarks.HasPlainMark(text) ? ThemeMarks.ToPlain($"{_line}") : _line.Span;
        return line.Contains(text, StringComparison.OrdinalIgnoreCase);
    }

    private bool LineEquals(ReadOnlySpan<char> text)
    {
        // A cell may name several things, such as "dead · unreachable".
        var words = _line.Words.TrimEnd();
        foreach (var part in words.Split(" · "))
        {
            if (words[part].Equals(text, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }

    private static double? ParseMilliseconds(string text)
    {
        // A number without a unit is in milliseconds, like the column.
        if (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        if (DurationText.TryParse(text, out TimeSpan time, out _))
        {
            return time.TotalMilliseconds;
        }

        return null;
    }

    /// <summary>Parses <c>1.5</c>, <c>10k</c> or <c>2m</c>; null for other text.</summary>
    private static double? ParseNumber(string text)
    {
        var digits = text.TrimEnd('k', 'm', 'K', 'M');
        var isNumber = double.TryParse(
            digits, NumberStyles.Float, CultureInfo.InvariantCulture, out var number);
        if (!isNumber || double.IsNaN(number))
        {
            return null;
        }

        return text[digits.Length..] switch
        {
            "" => number,
            "k" or "K" => number * 1_000,
            "m" or "M" => number * 1_000_000,
            _ => null,
        };
    }

    /// <summary>A word of a table's search text. Without a numeric bound, its text is
    /// matched.</summary>
    private readonly record struct Word(
        string Text, bool IsNegated, int Column, double? Bound = null)
    {
        public bool MayBeShortName { get; } = ShortNames.MayBeShort(Text);
    }
}
