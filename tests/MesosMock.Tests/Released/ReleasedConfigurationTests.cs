namespace MesosMock.Tests.Released;

/// <summary>Configuration files that users wrote for earlier releases still work.</summary>
public sealed class ReleasedConfigurationTests
{
    public static IEnumerable<object?[]> Files =>
        from release in ReleasedFiles.All
        from file in (string?[])[null, "all-keys.toml", "config.example.toml"]
        select new object?[] { release, file };

    [Theory]
    [MemberData(nameof(Files))]
    public void A_released_config_file_loads_without_a_warning_and_keeps_its_values(
        string release, string? file)
    {
        var path = file is null ? null : ReleasedFiles.PathOf(release, file);

        var loaded = ConfigurationLoader.Load(path, []);

        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        Assert.NotNull(loaded.Settings);
        var values = ReadValues(release, file)
            .Select(one => file == "all-keys.toml" ? one : Correct(one));
        Assert.Empty(values.Except(loaded.Rows.Select(row => $"{row.Path} = {row.Value}")));
    }

    /// <summary>Each setting that a release had, with its section and the value that a
    /// configuration file gives it.</summary>
    private static IEnumerable<string> ReadValues(string release, string? file)
    {
        // Since 0.4.0 the example sets like_mesos, so its values are not the defaults.
        const string OfExample = "example-values.toml";
        var hasOwnValues =
            file == "config.example.toml" && ReleasedFiles.With(OfExample).Contains(release);
        var values = ReleasedFiles.Read(release, hasOwnValues ? OfExample : "all-keys.toml");
        var section = "";
        foreach (var line in values.Split('\n'))
        {
            if (line.StartsWith('['))
            {
                section = line.Trim('[', ']') + ".";
            }
            else if (line.Length > 0)
            {
                yield return section + line;
            }
        }
    }

    /// <summary>Adjusts the defaults that have changed: the theme was illegible on a light
    /// terminal, and JSONP let any site read. A file that states the old value still gets it.
    /// </summary>
    private static string Correct(string line) => line
        .Replace("theme = \"dark\"", "theme = \"terminal\"", StringComparison.Ordinal)
        .Replace("jsonp = true", "jsonp = false", StringComparison.Ordinal);
}
