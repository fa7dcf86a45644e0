using System.Text;

namespace MesosMock.Configuration.Import;

/// <summary>A saved state as keys of the configuration.</summary>
internal static class ImportedConfiguration
{
    private const int ColumnsMax = 100;

    /// <summary>The keys of <c>[master]</c>, by their paths, with their values.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> KeysOf(SavedState state)
    {
        var keys = new List<KeyValuePair<string, string>>();
        Add("version", System.Version.TryParse(state.Version, out _) ? state.Version : null);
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

    /// <summary>Writes a file.</summary>
    public static string Write(SavedState state, string source)
    {
        var groups = AgentGroups.Of(state.Agents);
        var text = new StringBuilder($"# From {string.Concat(source.Where(IsPrinted))}.\n");
        if (KeysOf(state) is { Count: > 0 } keys)
        {
            text.Append("\n[master]\n");
            foreach (var (path, value) in keys)
            {
                text.Append($"{path[(path.IndexOf('.') + 1)..]} = {TomlText.Quote(value)}\n");
            }
        }

        text.Append("\n[mesos]\ncapacity = \"finite\"\n");
        foreach (var group in groups)
        {
            text.Append("\n[[agents]]\n");
            foreach (var (key, value) in AgentGroupReader.SavedKeysOf(group))
            {
                var isLong = key is "hostname" or "advertise_ip"
                    && key.Length + value.Length > ColumnsMax - " = ".Length;
                text.Append($"{key} = {(isLong ? Fold(value.Trim('"')) : value)}\n");
            }
        }

        return text.ToString();
    }

    private static bool IsPrinted(char character) => !char.IsControl(character);

    /// <summary>Writes names or addresses on several lines; none has a character to escape.
    /// </summary>
    private static string Fold(string names)
    {
        var text = new StringBuilder("\"\"\"\n");
        var column = 0;
        foreach (var name in names.Split(' '))
        {
            if (column > 0)
            {
                column += 1 + name.Length;
                text.Append(column > ColumnsMax ? '\n' : ' ');
            }

            column = column is 0 or > ColumnsMax ? name.Length : column;
            text.Append(name);
        }

        return text.Append("\"\"\"").ToString();
    }
}
