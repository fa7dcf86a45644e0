using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Keys;

/// <summary>Brings the values of a stored configuration to today's form.</summary>
internal static partial class ConfigurationMigration
{
    /// <summary>A line of <c>[keys]</c>, in which the pane <c>overview</c> is the board.</summary>
    public static string MigrateKeyLine(string line) =>
        OverviewPane().Replace(line, "${start}board");

    [GeneratedRegex(@"\A(?<start>\s*(pane\s+)?)overview(?=\s*(/|$))", RegexOptions.IgnoreCase)]
    private static partial Regex OverviewPane();
}
