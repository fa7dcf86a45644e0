namespace MesosMock.Console.Data;

internal static class IdText
{
    private const int WidthMin = 5;

    // Ids often differ only at one end, so each end keeps this many characters.
    private const int EndLength = 4;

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
}
