using System.Collections.Immutable;

namespace MesosMock.Console.Themes;

/// <summary>Builds a theme from settings and a base theme. An invalid setting is reported and
/// ignored.</summary>
internal sealed class ThemeBuilder
{
    private static readonly Dictionary<string, Tone> Tones =
        Enum.GetValues<Tone>().ToDictionary(KeyOf, StringComparer.Ordinal);

    private readonly Dictionary<string, ThemeColor> _palette = new(StringComparer.Ordinal);
    private readonly List<string> _problems = [];
    private readonly ThemeStyle[] _styles = [.. Theme.Plain.Styles.AsSpan()];
    private readonly TextAttributes[] _mono = [.. Theme.Plain.Mono.AsSpan()];
    private readonly string[] _marks = [.. Theme.Plain.Marks.AsSpan()];
    private ImmutableArray<ThemeColor> _gradient = Theme.Plain.Gradient;
    private GraphSymbols _symbols = Theme.Plain.Symbols;

    // The settings of the file that is being read.
    private ThemeEntry[] _file = [];

    public static Theme Build(
        string name,
        IReadOnlyList<ThemeEntry> entries,
        Theme baseTheme,
        out IReadOnlyList<string> problems)
    {
        var builder = new ThemeBuilder();
        foreach (var entry in entries.Where(entry => entry.Values.Length == 0))
        {
            builder.AddProblem(entry, $"{entry.Key}: is empty");
        }

        ThemeEntry[] filled = [.. entries.Where(entry => entry.Values.Length > 0)];
        var files = baseTheme.Files.Add(filled);
        foreach (var entry in files.SelectMany(file => file).Where(IsPaletteEntry))
        {
            builder.ReadPalette(entry);
        }

        foreach (var file in files)
        {
            builder._file = file;
            Array.ForEach(file, builder.Read);
        }

        problems = [.. builder._problems.Distinct()];
        return new()
        {
            Name = name,
            Files = files,
            Styles = ImmutableArray.Create(builder._styles),
            Mono = ImmutableArray.Create(builder._mono),
            Marks = ImmutableArray.Create(builder._marks),
            Gradient = builder._gradient,
            Symbols = builder._symbols,
        };
    }

    private static bool IsPaletteEntry(ThemeEntry entry) =>
        entry.Key.StartsWith("palette.", StringComparison.Ordinal);

    private static string KeyOf(Tone tone)
    {
        var table = tone >= Tone.Running ? "state." : "ui.";
        var name = tone == Tone.BorderFocus ? "border_focus" : tone.ToString().ToLowerInvariant();
        return table + name;
    }

    private void Read(ThemeEntry entry)
    {
        var key = entry.Key;
        var text = entry.Values[0];
        if (IsPaletteEntry(entry) || key is "name" or "base")
        {
            return;
        }

        if (key == "graph.gradient")
        {
            _gradient = ImmutableArray.Create(
                Array.ConvertAll(entry.Values, name => ColorOf(entry, name)));
        }
        else if (key == "graph.symbols")
        {
            ReadSymbols(entry, text);
        }
        else if (Tones.TryGetValue(key, out var tone))
        {
            _styles[(int)tone] = StyleOf(entry, text);
        }
        else if (ToneBefore(key, ".style") is { } styled)
        {
            _styles[(int)styled] = StyleOf(entry, text);
        }
        else if (ToneBefore(key, ".mark") is { } marked)
        {
            _marks[(int)marked] = text;
        }
        else if (key.StartsWith("mono.", StringComparison.Ordinal)
            && ToneOf(key["mono.".Length..]) is { } plain)
        {
            _mono[(int)plain] = StyleOf(entry, text).Attributes;
        }
        else
        {
            AddProblem(entry, $"{key}: is unknown{NearestName.Suggest(key, KnownKeys())}");
        }
    }

    private static Tone? ToneBefore(string key, string ending)
    {
        if (!key.EndsWith(ending, StringComparison.Ordinal))
        {
            return null;
        }

        return FindTone(key[..^ending.Length]);
    }

    private static Tone? ToneOf(string name) => FindTone("ui." + name) ?? FindTone("state." + name);

    private static Tone? FindTone(string key) => Tones.TryGetValue(key, out var tone) ? tone : null;

    private static IEnumerable<string> KnownKeys()
    {
        var monoKeys = Tones.Keys.Select(key => "mono." + key.Split('.')[1]);
        return [.. Tones.Keys, .. monoKeys, "graph.gradient", "graph.symbols", "name", "base"];
    }

    private void ReadPalette(ThemeEntry entry)
    {
        var text = entry.Values[0];
        if (ThemeColor.Parse(text) is { } color)
        {
            _palette[entry.Key["palette.".Length..]] = color;
        }
        else
        {
            AddProblem(entry, $"{entry.Key}: \"{text}\" is not a colour; allowed: \"#rrggbb\", "
                + "\"0\" to \"255\", a name such as \"bright-red\", or \"default\"");
        }
    }

    private void ReadSymbols(ThemeEntry entry, string text)
    {
        // Enum.TryParse would also accept a number.
        var isWord = text.Length > 0 && text[0] > '9';
        if (isWord && Enum.TryParse<GraphSymbols>(text, ignoreCase: true, out var symbols))
        {
            _symbols = symbols;
        }
        else
        {
            AddProblem(entry, $"{entry.Key}: \"{text}\" is unknown; "
                + "allowed: \"braille\", \"block\", \"ascii\"");
        }
    }

    /// <summary>Parses <c>COLOUR [on COLOUR] [bold] …</c>.</summary>
    private ThemeStyle StyleOf(ThemeEntry entry, string text)
    {
        var style = new ThemeStyle();
        var isBackground = false;
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (word == "on")
            {
                isBackground = true;
            }
            else if (FindAttribute(word) is { } attribute)
            {
                style = style with { Attributes = style.Attributes | attribute };
            }
            else
            {
                var color = ColorOf(entry, word);
                style = isBackground
                    ? style with { Background = color }
                    : style with { Foreground = color };
            }
        }

        return style;
    }

    /// <summary>The attribute that a word such as <c>bold</c> names; null for none.</summary>
    private TextAttributes? FindAttribute(string word)
    {
        // A number or a name of the palette is a colour, even if Enum.TryParse would accept it.
        var isColor = !char.IsLetter(word[0]) || IsInOwnPalette(word);
        if (isColor)
        {
            return null;
        }

        return Enum.TryParse<TextAttributes>(word, ignoreCase: true, out var found) ? found : null;
    }

    private ThemeColor ColorOf(ThemeEntry entry, string name)
    {
        ThemeColor? named = _palette.TryGetValue(name, out var found) ? found : null;
        var own = IsInOwnPalette(name) ? named : null;
        if ((own ?? ThemeColor.Parse(name) ?? named) is { } color)
        {
            return color;
        }

        AddProblem(entry, $"{entry.Key}: unknown colour \"{name}\""
            + NearestName.Suggest(name, _palette.Keys.Union(ThemeColor.AnsiNames)));
        return default;
    }

    /// <summary>Only a file's own palette changes the meaning of a word such as <c>blue</c> or
    /// <c>dim</c>. Users' themes rely on that for the terminal's colours and attributes.</summary>
    private bool IsInOwnPalette(string name)
    {
        var key = $"palette.{name}";
        return Array.Exists(_file, entry => entry.Key == key);
    }

    private void AddProblem(ThemeEntry entry, string message) =>
        _problems.Add($"{entry.Place}: {message}");
}
