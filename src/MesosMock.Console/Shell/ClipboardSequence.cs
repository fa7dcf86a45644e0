using System.Text;

namespace MesosMock.Console.Shell;

/// <summary>OSC 52 sets the clipboard. Terminals without support ignore it.</summary>
internal static class ClipboardSequence
{
    // Terminals ignore longer clipboard texts: the smallest known limit is 74,994 bytes of text.
    // This is that limit in Base64.
    private const int LengthMax = 99_992;

    /// <returns>Null if the text is too long.</returns>
    public static string? Find(string text)
    {
        var base64 = Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
        if (base64.Length > LengthMax)
        {
            return null;
        }

        // tmux needs the sequence wrapped.
        var sequence = $"\e]52;c;{base64}\a";
        var isInTmux = !string.IsNullOrEmpty(Environment.GetEnvironmentVariable("TMUX"));
        return isInTmux ? $"\ePtmux;\e{sequence}\e\\" : sequence;
    }
}
