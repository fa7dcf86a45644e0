namespace MesosMock.Console.Data;

internal static class IdText
{
    private const int WidthMin = 5;

    /// <summary>Cuts an id in its middle, since ids often differ only at one end. Text that may
    /// have wide characters is left for the screen to cut.</summary>
    public static string Fit(string id, int width)
    {
        if (id.Length <= width || width < WidthMin || !SafeText.IsPlain(id.Replace('…', '.')))
        {
            return id;
        }

        var tail = (width - 1) / 2;
        var head = width - 1 - tail;
        return $"{id[..head]}…{id[^tail..]}";
    }
}
