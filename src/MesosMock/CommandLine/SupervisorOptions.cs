using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options of every command that can start a framework.</summary>
internal sealed class SupervisorOptions
{
    public const string VariablesName = "--env";

    private readonly Option<string?> _work = TextOptions.Create(
        "--work", "CMD", "Shell command that gives work to a framework that works on demand.");

    private readonly Option<string?> _reset = TextOptions.Create(
        "--reset", "CMD", "Shell command that deletes the framework's state, before each new mock. "
            + "State in {state_dir} needs none.");

    private readonly Option<string?> _probe = TextOptions.Create(
        "--probe", "CMD", "Shell command that exits with 0 when the framework is healthy.");

    private readonly Option<bool> _supervise = new("--supervise")
    {
        Description = "Start the framework again 1 s after it has exited, as a supervisor does.",
    };

    private readonly Option<string?> _folder =
        TextOptions.Create("--cwd", "DIR", "Folder in which the framework's command starts.");

    private readonly Option<string[]> _variables = new(VariablesName)
    {
        Description = "Set a variable for the framework's command. NAME alone passes yours on. "
            + "Repeat it for more.",
        HelpName = "NAME=VALUE",
    };

    public void AddTo(Command command) =>
        command.AddOptions(_work, _reset, _probe, _supervise, _folder, _variables);

    /// <summary>Reads the flags, without the values of variables that may be secrets.</summary>
    public FrameworkFlags Read(ParseResult line) => new(
        line.GetValue(_work),
        line.GetValue(_reset),
        line.GetValue(_probe),
        line.GetValue(_supervise))
    {
        Folder = line.GetValue(_folder),
        Variables = [.. Parse(line).Select(variable => variable.Shown)],
    };

    /// <summary>The variables with all their values, which only the process may get.</summary>
    public KeyValuePair<string, string>[] VariablesOf(ParseResult line) =>
        [.. Parse(line).Select(variable => variable.Resolve())];

    public IEnumerable<string> FindProblems(ParseResult line, string[]? framework)
    {
        foreach (var option in new[] { _work, _reset, _probe })
        {
            // Rejects a blank command: a shell exits with 0 for it, so such a health probe would
            // always pass.
            var command = line.GetValue(option);
            if (command is "" || (option == _probe && command?.Trim() is ""))
            {
                yield return $"{option.Name}: is empty";
            }

            // With the mask for a password, a correct framework would fail.
            var masked = Secrets.MaskIn([option.Name, command ?? ""]).Hidden;
            foreach (var (name, _) in masked.Where(secret => secret.Value == Secrets.Mask))
            {
                yield return SafeText.Of(
                    $"{option.Name}: replace {Secrets.Mask} with the secret of {name}");
            }
        }

        if (line.GetValue(_supervise) && framework is null)
        {
            yield return $"{_supervise.Name}: needs the framework's command after --";
        }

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

        if (framework is null && (folder is not null || variables.Length > 0))
        {
            var name = folder is null ? _variables.Name : _folder.Name;
            yield return $"{name}: needs the framework's command after --";
        }
    }

    private FrameworkVariable[] Parse(ParseResult line) => Array.ConvertAll(
        line.GetValue(_variables) ?? [], text => FrameworkVariable.Parse(VariablesName, text));
}
