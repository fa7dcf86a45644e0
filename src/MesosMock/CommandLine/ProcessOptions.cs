using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The working directory and environment variables of the framework's process, for a
/// caller without a shell.</summary>
internal sealed class ProcessOptions
{
    private readonly Option<string?> _folder =
        TextOptions.Create("--cwd", "DIR", "Folder in which the framework's command starts.");

    private readonly Option<string[]> _variables = new("--env")
    {
        Description = "Set a variable for the framework's command; may be given several times.",
        HelpName = "NAME=VALUE",
    };

    public void AddTo(Command command) => command.AddOptions(_folder, _variables);

    /// <summary>As in a shell, a relative program path is resolved against the working
    /// directory.</summary>
    public string[]? Resolve(ParseResult line, string[]? command)
    {
        var folder = line.GetValue(_folder);
        if (command is null || !Directory.Exists(folder))
        {
            return command;
        }

        var isBareName = Path.GetFileName(command[0]) == command[0];
        return isBareName
            ? command
            : [Path.GetFullPath(Path.Combine(folder, command[0])), .. command[1..]];
    }

    public IEnumerable<string> FindProblems(ParseResult line, string[]? command)
    {
        var folder = line.GetValue(_folder);
        var pairs = line.GetValue(_variables) ?? [];
        if (folder is not null && !Directory.Exists(folder))
        {
            yield return SafeText.Of($"{_folder.Name}: there is no folder \"{folder}\"");
        }

        foreach (var pair in pairs.Where(pair => pair.Split('=', 2) is not [not "", _]))
        {
            yield return SafeText.Of($"{_variables.Name}: \"{pair}\" is not NAME=VALUE");
        }

        if (command is null && (folder is not null || pairs.Length > 0))
        {
            var name = folder is null ? _variables.Name : _folder.Name;
            yield return $"{name}: needs the framework's command after --";
        }
    }

    public Settings Apply(ParseResult line, Settings settings)
    {
        var pairs = (line.GetValue(_variables) ?? []).Select(pair => pair.Split('=', 2));
        return settings with
        {
            FrameworkFolder = line.GetValue(_folder),
            FrameworkVariables = [.. pairs.Select(pair => KeyValuePair.Create(pair[0], pair[1]))],
        };
    }
}
