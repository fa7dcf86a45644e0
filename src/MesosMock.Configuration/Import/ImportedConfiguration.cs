using System.Text;

namespace MesosMock.Configuration.Import;

/// <summary>Converts a real master's saved state to configuration keys.</summary>
internal static class ImportedConfiguration
{
    private const int ColumnsMax = 100;

    /// <summary>The keys of <c>[master]</c>, by their paths, with their values.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> KeysOf(SavedState state)
    {
        var keys = new List<KeyValuePair<string, string>>();
        if (Version.TryParse(state.Version, out _))
        {
            Add("version", state.Version);
        }

        Add("region", state.Domain.Region);
        Add("zone", state.Domain.Zone);
        return [.. keys, .. state.Flags];

        void Add(string key, string? value)
        {
            if (value is not null)
            {
                keys.Add(new($"master.{key}", value));
            }
        }
    }

    /// <summary>Formats a saved state as a configuration file.</summary>
    public static string Write(SavedState state, string source)
    {
        var groups = AgentGroups.Of(state.Agents);
        var printableSource = string.Concat(source.Where(letter => !char.IsControl(letter)));
        var text = new StringBuilder($"# From {printableSource}.\n");
        if (KeysOf(state) is { Count: > 0 } keys)
        {
            text.Append("\n[master]\n");
            foreach (var (path, value) in keys)
            {
                var key = path[(path.IndexOf('.') + 1)..];
                text.Append($"{key} = {TomlText.Quote(value)}\n");
            }
        }

        text.Append("\n[mesos]\ncapacity = \"finite\"\n");
        foreach (var group in groups)
        {
            text.Append("\n[[agents]]\n");
            foreach (var (key, value) in AgentGroupReader.SavedKeysOf(group))
            {
                var isList = key is "hostname" or "advertise_ip";
                var isTooLong = key.Length + " = ".Length + value.Length > ColumnsMax;
                var written = isList && isTooLong ? Fold(value.Trim('"')) : value;
                text.Append($"{key} = {written}\n");
            }
        }

        return text.ToString();
    }

    /// <summary>Writes names or addresses on several lines; none has a character to escape.
    /// </summary>
    private static string Fold(string names)
    {
        var text = new StringBuilder("\"\"\"\n");
        var column = 0;
        foreach (var name in names.Split(' '))
        {
            if (column > 0 && column + 1 + name.Length > ColumnsMax)
            {
                text.Append('\n');
                column = 0;
            }
            else if (column > 0)
            {
                text.Append(' ');
                column++;
            }

            text.Append(name);
            column += name.Length;
        }

        return text.Append("\"\"\"").ToString();
    }
}
