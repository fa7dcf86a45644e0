using System.CommandLine;
using MesosMock.Server.Processes;

namespace MesosMock.CommandLine;

/// <summary>The options that let tasks run as processes. No file has keys for them.</summary>
internal sealed class RealTaskFlags
{
    private readonly Option<bool> _run = new("--run-tasks")
    {
        Description = "Run commands and custom executors as processes of this computer, without "
            + "isolation. Linux only.",
    };

    private readonly Option<string[]> _environment = new("--task-env")
    {
        Description = "Give real tasks a variable; they inherit only PATH. NAME alone passes its "
            + "value on. Repeat it for more.",
        HelpName = "NAME=VALUE",
    };

    private readonly Option<string?> _sandboxes = TextOptions.Create(
        "--sandboxes", "DIR", "Keep the sandboxes of real tasks in this folder.");

    public void AddTo(Command command) =>
        Array.ForEach<Option>([_run, _environment, _sandboxes], command.Add);

    public bool RunsTasks(ParseResult line) => line.GetValue(_run);

    public MasterServerOptions Apply(ParseResult line, MasterServerOptions server) => server with
    {
        Cluster = server.Cluster with { RunsTasks = RunsTasks(line) },
        SandboxFolder = line.GetValue(_sandboxes),
        TaskEnvironment =
        [
            .. VariablesOf(line).Select(parts => KeyValuePair.Create(
                parts[0],
                parts.ElementAtOrDefault(1) ?? Environment.GetEnvironmentVariable(parts[0]) ?? "")),
        ],
    };

    /// <summary>The same options for another run. Reports are shared, so values are left out.
    /// </summary>
    public IEnumerable<string> Again(ParseResult line) =>
    [
        .. RunsTasks(line) ? [_run.Name] : (string[])[],
        .. VariablesOf(line).SelectMany(parts => (string[])[_environment.Name, parts[0]]),
        .. FrameworkOptions.WordsOf(line, [_sandboxes]),
    ];

    /// <param name="line">The command line.</param>
    /// <param name="server">The options of the mock; null if it is confined to the loopback.
    /// </param>
    public IEnumerable<string> FindProblems(ParseResult line, MasterServerOptions? server)
    {
        foreach (var option in (Option[])[_environment, _sandboxes])
        {
            if (!RunsTasks(line) && line.GetResult(option) is { Implicit: false })
            {
                yield return $"{option.Name}: needs {_run.Name}";
            }
        }

        foreach (var parts in VariablesOf(line))
        {
            if (parts[0].Length == 0)
            {
                yield return $"{_environment.Name}: has no name; allowed: NAME=VALUE, or NAME";
            }
            else if (parts is [var name] && Environment.GetEnvironmentVariable(name) is null)
            {
                yield return $"{_environment.Name}: {name} is not set; give it as {name}=VALUE";
            }
        }

        if (line.GetValue(_sandboxes) is { } folder && (folder.Length == 0 || File.Exists(folder)))
        {
            yield return $"{_sandboxes.Name}: \"{folder}\" is no folder";
        }

        if (RealTaskSetup.FindProblem(Apply(line, server ?? new())) is { } problem)
        {
            yield return problem;
        }
    }

    private IEnumerable<string[]> VariablesOf(ParseResult line) =>
        (line.GetValue(_environment) ?? []).Select(pair => pair.Split('=', 2));
}
