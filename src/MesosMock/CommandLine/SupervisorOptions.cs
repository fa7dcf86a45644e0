using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options of every command that can start a framework.</summary>
internal sealed class SupervisorOptions
{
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

    private readonly ProcessOptions _process = new();

    public void AddTo(Command command)
    {
        command.AddOptions(_work, _reset, _probe, _supervise);
        _process.AddTo(command);
    }

    public FrameworkFlags Read(ParseResult line)
    {
        var flags = new FrameworkFlags(
            line.GetValue(_work),
            line.GetValue(_reset),
            line.GetValue(_probe),
            line.GetValue(_supervise));
        return _process.Complete(line, flags);
    }

    /// <inheritdoc cref="ProcessOptions.VariablesOf"/>
    public KeyValuePair<string, string>[] VariablesOf(ParseResult line) =>
        _process.VariablesOf(line);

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
        }

        if (line.GetValue(_supervise) && framework is null)
        {
            yield return $"{_supervise.Name}: needs the framework's command after --";
        }

        foreach (var problem in _process.FindProblems(line, framework))
        {
            yield return problem;
        }
    }
}
