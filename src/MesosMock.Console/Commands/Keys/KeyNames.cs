using System.Text;

namespace MesosMock.Console.Commands;

/// <summary>Names of keys, such as <c>x</c>, <c>Enter</c>, <c>F2</c>, <c>Shift-Left</c>,
/// <c>Ctrl-K</c>, used in the help, the configuration and the code.</summary>
internal static class KeyNames
{
    private static readonly string[] Named =
    [
        "Enter", "Tab", "Backspace", "Esc", "Up", "Down", "Left", "Right", "Home", "End", "PgUp",
        "PgDn", "Insert", "Delete", "Space", .. Enumerable.Range(1, 12).Select(i => $"F{i}"),
    ];

    private static readonly Dictionary<string, string> Aliases =
        new(StringComparer.OrdinalIgnoreCase)
        {
            ["Escape"] = "Esc",
            ["PageUp"] = "PgUp",
            ["PageDown"] = "PgDn",
            ["Del"] = "Delete",
            [" "] = "Space",
        };

    /// <summary>The standard name for spellings such as <c>ctrl-k</c>, <c>C-k</c> or <c>PageUp</c>;
    /// null for an unknown key.</summary>
    public static string? Find(string text)
    {
        var control = false;
        var alt = false;
        var shift = false;
        var rest = text;
        while (true)
        {
            // A dash or a plus at either end is the key itself, not a separator.
            var dash = rest.IndexOfAny(['-', '+']);
            if (dash <= 0 || dash == rest.Length - 1)
            {
                break;
            }

            switch (rest[..dash].ToUpperInvariant())
            {
                case "CTRL" or "C":
                    control = true;
                    break;
                case "ALT" or "M":
                    alt = true;
                    break;
                case "SHIFT" or "S":
                    shift = true;
                    break;
                default:
                    return null;
            }

            rest = rest[(dash + 1)..];
        }

        if (IsCharacter(rest))
        {
            return Of(rest, control, alt, shift: false);
        }

        var known = Aliases.GetValueOrDefault(rest)
            ?? Named.FirstOrDefault(name => name.Equals(rest, StringComparison.OrdinalIgnoreCase));
        return known is null ? null : Of(known, control, alt, shift);
    }

    /// <summary>Combines a key with its modifiers. Characters already include Shift.</summary>
    public static string Of(string name, bool control, bool alt, bool shift)
    {
        if (!control && !alt && !shift)
        {
            return name;
        }

        if (control && IsCharacter(name))
        {
            name = name.ToUpperInvariant();
        }

        var controlPrefix = control ? "Ctrl-" : "";
        var altPrefix = alt ? "Alt-" : "";
        var shiftPrefix = shift ? "Shift-" : "";
        return controlPrefix + altPrefix + shiftPrefix + name;
    }

    /// <summary>Whether the key types a character into a text field.</summary>
    public static bool IsCharacter(string name)
    {
        var status = Rune.DecodeFromUtf16(name, out var rune, out var length);
        var isOneRune = status == System.Buffers.OperationStatus.Done && length == name.Length;
        return isOneRune && rune.Value != ' ' && !Rune.IsControl(rune);
    }

    /// <summary>The list position that a key moves to, possibly out of range; null if the key does
    /// not move.</summary>
    public static int? PlaceOf(string key, int place, int page, int count) => key switch
    {
        "Up" or "k" => place - 1,
        "Down" or "j" => place + 1,
        "PgUp" => place - page,
        "PgDn" => place + page,
        "Home" or "g" => 0,
        "End" or "G" => count,
        _ => null,
    };
}
