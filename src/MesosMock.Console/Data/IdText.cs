namespace MesosMock.Console.Data;

internal static class IdText
{
    /// <summary>How many names of a list show where its names differ.</summary>
    public const int OthersMax = 8;

    private const int WidthMin = 5;
    private const int FrameworkWidth = 25;

    // A narrower name has no room for a piece of its middle.
    private const int WindowWidthMin = 12;

    // Ids often differ only at one end, so each end keeps this many characters.
    private const int EndLength = 4;

    /// <summary>A framework's name for a title or a heading.</summary>
    public static string Of(FrameworkView framework, IEnumerable<FrameworkView> all) => FitAmong(
        SafeText.Of(framework.Info.Name), FrameworkWidth, all.Select(other => other.Info.Name));

    /// <summary>Cuts an id at its random part, so that its words stay, or else in its middle.
    /// </summary>
    public static string Fit(string id, int width)
    {
        if (TextColumns.Of(id) <= width || width < WidthMin)
        {
            return id;
        }

        var kept = width - 1;
        var end = Math.Min(EndLength, kept / 2);
        var cut = ShortNames.FindUncutNumber(id) is { } number ? ColumnOf(id, number) : width / 2;
        var head = TextColumns.Head(id, Math.Clamp(cut, end, kept - end));
        return $"{head}…{TextColumns.Tail(id, kept - TextColumns.Of(head))}";
    }

    /// <summary>Cuts a name so that it keeps the part in which it differs from the most similar of
    /// the others.</summary>
    public static string FitAmong(string name, int width, IEnumerable<string> others)
    {
        var columns = TextColumns.Of(name);
        if (columns <= width || width < WidthMin)
        {
            return name;
        }

        var usual = Fit(name, width);
        if (width < WindowWidthMin || ShortNames.FindUncutNumber(name) is not null)
        {
            return usual;
        }

        // A task's id often begins with its name, and is then no other name.
        var difference = others
            .Select(other => (Shared: name.AsSpan().CommonPrefixLength(other), other.Length))
            .Where(other => other.Shared < other.Length)
            .Select(other => ColumnOf(name, other.Shared))
            .Where(column => column < columns - EndLength)
            .DefaultIfEmpty()
            .Max();
        var tailWidth = TextColumns.Of(usual.AsSpan(usual.LastIndexOf('…') + 1));
        if (difference < ColumnOf(usual, usual.IndexOf('…')) || difference >= columns - tailWidth)
        {
            return usual;
        }

        var end = difference + EndLength;
        var tail = $"…{TextColumns.Tail(name, EndLength)}";
        var needed = end + TextColumns.Of(tail);
        if (needed <= width)
        {
            return TextColumns.Head(name, width - TextColumns.Of(tail)) + tail;
        }

        var kept = needed < columns ? TextColumns.Head(name, end) + tail : name;
        return $"…{TextColumns.Tail(kept, width - 1)}";
    }

    private static int ColumnOf(string text, int index) => TextColumns.Of(text.AsSpan(0, index));
}
