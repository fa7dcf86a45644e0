namespace MesosMock.Tests.Released;

/// <summary>Tests console themes that people copied from earlier releases and changed.</summary>
public sealed class ReleasedThemeTests
{
    public static IEnumerable<object[]> Themes =>
        from name in ReleasedFiles.All.SelectMany(one => ReleasedFiles.NamesIn(one, "themes/"))
            .Distinct()
        from release in ReleasedFiles.ThatChanged(name)
        select new object[] { release, Path.GetFileNameWithoutExtension(name) };

    [Theory]
    [MemberData(nameof(Themes))]
    public void A_console_theme_of_an_earlier_release_loads_and_looks_the_same(
        string release, string name)
    {
        var released = ReleasedFiles.Read(release, "themes.txt").Split('\n')
            .Where(line => line.StartsWith($"{name} ", StringComparison.Ordinal));

        var looks = Describe(ReleasedFiles.PathOf(release, $"themes/{name}.toml"));

        Assert.NotEmpty(released);
        Assert.Empty(released.Except(looks));
    }

    /// <summary>Describes a console theme: one line for each setting of its TOML tables, and one
    /// for graphs.</summary>
    internal static IEnumerable<string> Describe(string path)
    {
        var (theme, problem) = new ThemeFiles().Find(path);
        Assert.Equal("", problem);
        var name = Path.GetFileNameWithoutExtension(path);
        return Describe(theme!).Select(line => $"{name} {line}"); // no problem, so there
    }

    private static IEnumerable<string> Describe(Theme theme) =>
    [
        .. Enum.GetValues<Tone>().Select(tone =>
        {
            var style = theme.StyleOf(tone);
            return $"{tone}: '{theme.MarkOf(tone)}' {Text(style.Foreground)} on "
                + $"{Text(style.Background)}; {style.Attributes}; mono {theme.Mono[(int)tone]}";
        }),
        $"Gradient: {string.Join(' ', theme.Gradient.Select(Text))}; {theme.Symbols}",
    ];

    private static string Text(ThemeColor color) => color.Kind switch
    {
        ThemeColorKind.Default => "default",
        ThemeColorKind.Indexed => $"{color.Red}",
        _ => $"#{color.Red:x2}{color.Green:x2}{color.Blue:x2}",
    };
}
