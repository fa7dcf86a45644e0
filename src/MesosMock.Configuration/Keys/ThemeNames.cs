namespace MesosMock.Configuration.Keys;

/// <summary>The values of <c>[console] theme</c>.</summary>
internal static class ThemeNames
{
    public const string Suffix = ".toml";

    /// <summary>Names of the built-in themes, the default one first.</summary>
    public static IReadOnlyList<string> All { get; } =
        ["terminal", "dark", "light", "high-contrast", "deuteranopia", "mono", "paper"];

    /// <summary>Whether a theme name is a file path, whether or not the file exists.</summary>
    public static bool IsPath(string name) =>
        name.Contains('/') || name.EndsWith(Suffix, StringComparison.Ordinal);
}
