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

    /// <summary>Cuts an id at its random part, so that its words stay, or else in its middle. Text
    /// that may have wide characters is left for the screen to cut.</summary>
    public static string Fit(string id, int width)
    {
        if (id.Length <= width || width < WidthMin || !SafeText.IsPlain(id.Replace('…', '.')))
        {
            return id;
        }

        var kept = width - 1;
        var end = Math.Min(EndLength, kept / 2);
        var head = Math.Clamp(ShortNames.FindUncutNumber(id) ?? width / 2, end, kept - end);
        return $"{id[..head]}…{id[^(kept - head)..]}";
    }

    /// <summary>Cuts a name so that it keeps the part in which it differs from the most similar of
    /// the others.</summary>
    public static string FitAmong(string name, int width, IEnumerable<string> others)
    {
        if (name.Length <= width || width < WidthMin)
        {
            return name;
        }

        var usual = Fit(name, width);
        if (name.Any(char.IsSurrogate) || usual.Length > width)
        {
            return TextLengths.Clip(name, width - 1);
        }

        if (width < WindowWidthMin || ShortNames.FindUncutNumber(name) is not null)
        {
            return usual;
        }

        // A task's id often begins with its name, and is then no other name.
        var difference = others
            .Select(other => (Shared: name.AsSpan().CommonPrefixLength(other), other.Length))
            .Where(other => other.Shared < Math.Min(other.Length, name.Length - EndLength))
            .Select(other => other.Shared)
            .DefaultIfEmpty()
            .Max();
        var tailLength = usual.Length - usual.LastIndexOf('…') - 1;
        if (difference < usual.IndexOf('…') || difference >= name.Length - tailLength)
        {
            return usual;
        }

        var end = difference + EndLength;
        var tail = $"…{name[^EndLength..]}";
        if (end + tail.Length <= width)
        {
            return name[..(width - tail.Length)] + tail;
        }

        var kept = end + tail.Length < name.Length ? name[..end] + tail : name;
        return $"…{kept[^(width - 1)..]}";
    }
}
