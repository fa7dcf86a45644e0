using System.Numerics;
using System.Text;

namespace MesosMock.Console.Themes;

/// <summary>ASCII replacements for the symbols of the console.</summary>
internal static class AsciiFallbacks
{
    // Pairs of a symbol and its replacement.
    private const string Pairs =
        "─-│|╭+╮+╰+╯+├+┤+┌+┐+└+┘+┬+┴+┼+═=║#╔#╗#╚#╝#╠#╣#╦#╩#╬#╞#╡#╤#╧#╟#╢#╥#╨#╌-╎:"
        + "┓+┗+┏+┛+━=■#█#▉#▊#▋#▌=▍=▎-▏|▕|▓%▒:░.▁.▂.▃:▄:▅|▆|▇#◇*"
        + "●+◐~✖x◌o▸>▾v▼v▲^▶>►>◀<◄<⟦[⟧]→>←<↑^↓v·.…~—-–-×x±~≈~‖=Δd┃!✓+⇧^∞~≤<≥>Σs“\"”\""
        + "„\"‟\"«\"»\"‘'’'‚'";

    private static readonly Dictionary<char, char> Fallbacks = Pairs.Chunk(2)
        .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>Returns the replacement; a question mark for other characters.</summary>
    public static char Of(Rune rune)
    {
        var code = rune.Value;
        if (rune.IsAscii)
        {
            // A letter with a combining accent loses only the accent.
            return (char)code;
        }

        if (code is >= 0x2800 and <= 0x28FF)
        {
            // The low byte of a Braille character has a bit for each of its eight dots.
            const string Densities = ".:|#";
            var dots = BitOperations.PopCount((uint)code & 0xFF);
            var density = Math.Max(0, dots - 1) / 2;
            return Densities[density];
        }

        return rune.IsBmp ? Fallbacks.GetValueOrDefault((char)code, '?') : '?';
    }
}
