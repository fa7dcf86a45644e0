using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The working directory and environment variables of the framework's process.</summary>
internal sealed class ProcessOptions
{
    private readonly Option<string?> _folder =
        TextOptions.Create("--cwd", "DIR", "Folder in which the framework's command starts.");

    private readonly Option<string[]> _variables = new("--env")
    {
        Description = "Set a variable for the framework's command. NAME alone passes yours on. "
            + "Repeat it for more.",
        HelpName = "NAME=VALUE",
    };

    public void AddTo(Command command) => command.AddOptions(_folder, _variables);

    /// <summary>Adds the folder and the variables, without the values that may be
    /// secrets.</summary>
    public FrameworkFlags Complete(ParseResult line, FrameworkFlags flags) => flags with
    {
        Folder = line.GetValue(_folder),
        Variables = [.. Parse(line).Select(variable => variable.Shown)],
    };

    /// <summary>The variables with all their values, which only the process may get.</summary>
    public KeyValuePair<string, string>[] VariablesOf(ParseResult line) =>
        [.. Parse(line).Select(variable => variable.Resolve())];

    public IEnumerable<string> FindProblems(ParseResult line, string[]? command)
    {
        var folder = line.GetValue(_folder);
        var variables = Parse(line);
        if (folder is not null && !Directory.Exists(folder))
        {
            yield return SafeText.Of($"{_folder.Name}: there is no folder \"{folder}\"");
        }

        foreach (var variable in variables)
        {
            var name = SafeText.Of(variable.Name);
            if (name.Length == 0)
            {
                yield return $"{_variables.Name}: has no name; allowed: NAME=VALUE, or NAME";
            }
            else if (variable.FindValue() is null)
            {
                yield return
                    $"{_variables.Name}: {name} is not set; export it, or give it as {name}=VALUE";
            }
        }

        if (command is null && (folder is not null || variables.Length > 0))
        {
            var name = folder is null ? _variables.Name : _folder.Name;
            yield return $"{name}: needs the framework's command after --";
        }
    }

    private FrameworkVariable[] Parse(ParseResult line) =>
        [.. (line.GetValue(_variables) ?? []).Select(FrameworkVariable.Parse)];
}
