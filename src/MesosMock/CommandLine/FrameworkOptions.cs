using System.CommandLine;
using MesosMock.Server.Processes;
using MesosMock.Server.ZooKeeper;

namespace MesosMock.CommandLine;

/// <summary>The options that say how the framework under test is run.</summary>
internal sealed class FrameworkOptions
{
    // The placeholders whose values differ from mock to mock.
    private static readonly string[] PerMockPlaceholders =
        ["{port}", "{url}", "{address}", "{state_dir}", "{zk}"];

    private readonly Option<string?> _work = TextOptions.Create(
        "--work", "CMD", "Shell command that gives work to a framework that works on demand.");

    private readonly Option<string?> _reset = TextOptions.Create(
        "--reset", "CMD", "Shell command that deletes the framework's state, before each new mock. "
            + "State in {state_dir} needs none.");

    private readonly Option<bool> _supervise = new("--supervise")
    {
        Description = "Start the framework again 1 s after it has exited, as a supervisor does.",
    };

    private readonly Option<string?> _zk = TextOptions.Create(
        "--zk", "URL", "A ZooKeeper, as in zk://localhost:2181/mesos, for a framework that is "
            + "given {zk}.");

    private readonly RealTaskFlags _realTasks = new();

    private Option<string?>[] Commands => [_work, _reset];

    /// <summary>The names and values of those options that were given.</summary>
    public static IEnumerable<string> WordsOf(ParseResult line, Option<string?>[] options)
    {
        foreach (var option in options)
        {
            if (line.GetValue(option) is { } value)
            {
                yield return option.Name;
                yield return value;
            }
        }
    }

    public void AddTo(Command command)
    {
        command.AddOptions(_work, _reset, _supervise, _zk);
        _realTasks.AddTo(command);
    }

    /// <summary>Gives a mock what only the command line may set.</summary>
    public MasterServerOptions Apply(ParseResult line, MasterServerOptions server) =>
        _realTasks.Apply(line, server with { ZooKeeper = ZooKeeperOf(line) });

    /// <summary>The line that says that real tasks are on; none if they are not.</summary>
    public IEnumerable<string> Warnings(ParseResult line) =>
        _realTasks.RunsTasks(line) ? [RealTaskSetup.WarningOf(_realTasks.IgnoresImages(line))] : [];

    public bool HasWork(ParseResult line) => line.GetValue(_work) is not null;

    public bool IsSupervised(ParseResult line) => line.GetValue(_supervise);

    public string? ZooKeeperOf(ParseResult line) => line.GetValue(_zk);

    /// <summary>Whether the command of <c>--reset</c> is the same for all mocks.</summary>
    public bool HasSharedReset(ParseResult line) =>
        line.GetValue(_reset) is { } command && !PerMockPlaceholders.Any(command.Contains);

    public RunPlan Read(ParseResult line, string[]? framework, PrivateFolder folder) =>
        new(framework, line.GetValue(_work))
        {
            Reset = line.GetValue(_reset),
            Folder = folder,
            Token = MockAddress.Token,
        };

    /// <summary>The last words of a command that runs the framework in the same way.</summary>
    public IEnumerable<string> RerunArguments(ParseResult line, string[]? framework)
    {
        List<string> words = [.. WordsOf(line, Commands)];
        if (IsSupervised(line))
        {
            words.Add(_supervise.Name);
        }

        words.AddRange(_realTasks.RerunArguments(line));
        if (ZooKeeperOf(line) is { } text && ZooKeeperUrl.TryParse(text, out var url, out _))
        {
            // Reports are shared, so the password is masked.
            words.AddRange([_zk.Name, $"{url}"]);
        }

        if (framework is not null)
        {
            words.AddRange(["--", .. framework]);
        }

        return words;
    }

    /// <summary>What keeps a mock and its framework from starting.</summary>
    public IEnumerable<string> FindProblems(ParseResult line, string[]? framework)
    {
        foreach (var taskProblem in _realTasks.FindProblems(line, server: null))
        {
            yield return taskProblem;
        }

        foreach (var option in Commands.Where(option => line.GetValue(option) is ""))
        {
            yield return $"{option.Name}: is empty";
        }

        if (ZooKeeperOf(line) is { } url && !ZooKeeperUrl.TryParse(url, out _, out var mistake))
        {
            yield return $"{_zk.Name}: {mistake}";
        }

        var allWords = WordsOf(line, Commands).Concat(framework ?? []);
        var needsZooKeeper = allWords.Any(word => word.Contains("{zk}", StringComparison.Ordinal));
        if (needsZooKeeper && ZooKeeperOf(line) is null)
        {
            yield return $"{{zk}} needs {_zk.Name} URL";
        }

        if (IsSupervised(line) && framework is null)
        {
            yield return $"{_supervise.Name}: needs the framework's command after --";
        }

        foreach (var ofCommand in FrameworkCommand.FindProblems(framework))
        {
            yield return ofCommand;
        }

        if (MockAddress.FindTokenProblem(MockAddress.Token) is { } problem)
        {
            yield return $"MESOSMOCK_TOKEN: {problem}";
        }
    }
}
