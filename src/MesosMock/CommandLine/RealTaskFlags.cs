using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The command-line options that let tasks run as real processes. No configuration file
/// can set them.</summary>
internal sealed class RealTaskFlags
{
    public const string EnvironmentName = "--task-env";

    private readonly Option<bool> _run = new("--run-tasks")
    {
        Description = "Run commands and custom executors as processes of this computer, without "
            + "isolation. Linux only.",
    };

    private readonly Option<bool> _images = new("--ignore-images")
    {
        Description = "Also run the commands of tasks that name an image, on this computer.",
    };

    private readonly Option<string[]> _environment = new(EnvironmentName)
    {
        Description = "Give real tasks a variable; they inherit only PATH. NAME alone passes its "
            + "value on. Repeat it for more.",
        HelpName = "NAME=VALUE",
    };

    private readonly Option<string?> _sandboxes = TextOptions.Create(
        "--sandboxes", "DIR", "Keep the sandboxes of real tasks in this folder.");

    public void AddTo(Command command) =>
        command.AddOptions(_run, _images, _environment, _sandboxes);

    public bool RunsTasks(ParseResult line) => line.GetValue(_run);

    public bool IgnoresImages(ParseResult line) => line.GetValue(_images);

    public MasterServerOptions Apply(ParseResult line, MasterServerOptions server) => server with
    {
        Cluster = server.Cluster with
        {
            RunsTasks = RunsTasks(line),
            IgnoresImages = IgnoresImages(line),
        },
        SandboxFolder = line.GetValue(_sandboxes),
        TaskEnvironment = [.. VariablesOf(line).Select(variable => variable.Resolve())],
    };

    /// <summary>The real-task options for a generated script, which may be started in any
    /// folder.</summary>
    public List<string> ScriptArguments(ParseResult line)
    {
        List<string> words = [.. SwitchesOf(line)];
        foreach (var variable in line.GetValue(_environment) ?? [])
        {
            words.AddRange([_environment.Name, variable]);
        }

        if (line.GetValue(_sandboxes) is { } folder)
        {
            words.AddRange([_sandboxes.Name, Path.GetFullPath(folder)]);
        }

        return words;
    }

    /// <param name="line">The command line.</param>
    /// <param name="server">The options of the mock; null if it is confined to the loopback.
    /// </param>
    public IEnumerable<string> FindProblems(ParseResult line, MasterServerOptions? server)
    {
        Option[] dependentOptions = [_images, _environment, _sandboxes];
        foreach (var option in dependentOptions)
        {
            var isGiven = line.GetResult(option) is { Implicit: false };
            if (isGiven && !RunsTasks(line))
            {
                yield return $"{option.Name}: needs {_run.Name}";
            }
        }

        foreach (var variable in VariablesOf(line))
        {
            var name = variable.Name;
            if (name.Length == 0)
            {
                yield return $"{_environment.Name}: has no name; allowed: NAME=VALUE, or NAME";
            }
            else if (variable.FindValue() is null)
            {
                yield return $"{_environment.Name}: {name} is not set; give it as {name}=VALUE";
            }
        }

        var folder = line.GetValue(_sandboxes);
        if (folder is "" || File.Exists(folder))
        {
            yield return $"{_sandboxes.Name}: \"{folder}\" is no folder";
        }

        var options = Apply(line, server ?? new MasterServerOptions());
        if (RealTaskSetup.FindProblem(options) is { } problem)
        {
            yield return problem;
        }
    }

    private IEnumerable<string> SwitchesOf(ParseResult line)
    {
        Option<bool>[] switches = [_run, _images];
        return switches.Where(option => line.GetValue(option)).Select(option => option.Name);
    }

    private IEnumerable<FrameworkVariable> VariablesOf(ParseResult line) =>
        (line.GetValue(_environment) ?? []).Select(FrameworkVariable.Parse);
}
