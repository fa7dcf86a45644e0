namespace MesosMock.Simulation.Common;

/// <summary>Limits texts, since frameworks and users choose texts of any length.</summary>
internal static class TextLengths
{
    /// <summary>The last character of a clipped text.</summary>
    public const char Mark = '…';

    /// <summary>The text itself if it is short enough; else its beginning, and an ellipsis.
    /// </summary>
    public static string Clip(string text, int lengthMax)
    {
        if (text.Length <= lengthMax)
        {
            return text;
        }

        var splitsSurrogatePair = char.IsLowSurrogate(text[lengthMax]);
        var length = splitsSurrogatePair ? lengthMax - 1 : lengthMax;
        return $"{text[..length]}{Mark}";
    }
}
