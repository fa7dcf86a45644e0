using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options that say how the framework under test is run.</summary>
internal sealed class FrameworkOptions
{
    // The placeholders whose values differ from mock to mock.
    private static readonly string[] PerMockPlaceholders =
        ["{port}", "{url}", "{address}", "{state_dir}", "{zk}", "{free_port}"];

    private readonly SupervisorOptions _supervisor = new();
    private readonly ZooKeeperOption _zk = new();
    private readonly RealTaskFlags _realTasks = new();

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
        _supervisor.AddTo(command);
        _zk.AddTo(command);
        _realTasks.AddTo(command);
    }

    /// <summary>Applies to a mock the options that only the command line may set.</summary>
    public MasterServerOptions Apply(
        ParseResult line, string[]? framework, MasterServerOptions server)
    {
        var rerun = PrintedOptions.OfExport(line, _zk.GivenIn(line), framework);
        return _realTasks.Apply(line, server with
        {
            ZooKeeper = _zk.Read(line, out _),
            Cluster = server.Cluster with { Rerun = rerun },
        });
    }

    /// <summary>The warning that tasks run as real processes; none if they do not.</summary>
    public IEnumerable<string> Warnings(ParseResult line) =>
        _realTasks.RunsTasks(line) ? [RealTaskSetup.WarningOf(_realTasks.IgnoresImages(line))] : [];

    public bool HasWork(ParseResult line) => _supervisor.Read(line).Work is not null;

    public bool HasProbe(ParseResult line) => _supervisor.Read(line).Probe is not null;

    public bool IsSupervised(ParseResult line) => _supervisor.Read(line).IsSupervised;

    /// <summary>Whether the command of <c>--reset</c> is the same for all mocks.</summary>
    public bool HasSharedReset(ParseResult line) =>
        _supervisor.Read(line).Reset is { } command
        && !PerMockPlaceholders.Any(placeholder => Placeholders.IsIn(command, placeholder));

    public RunPlan Read(ParseResult line, string[]? framework, PrivateFolder folder) => new()
    {
        Framework = PlanOf(line, framework),
        Folder = folder,
        Token = MockAddress.Token,
    };

    /// <summary>Appends the arguments that run the framework in the same way.</summary>
    public PrintedCommand CompleteCommand(
        IEnumerable<string> start, ParseResult line, string[]? framework)
    {
        var options = PrintedOptions.Of(line, _zk.GivenIn(line), framework);
        var secrets = PrintedOptions.SecretsOf(line, framework);
        var own = secrets.MaskCommand(start);
        string[] end = framework is null ? [] : ["--", .. secrets.MaskCommand(framework).Words];
        return new(
            [.. own.Words, .. options.Words, .. end],
            [.. PrintedOptions.AskFor(own.Hidden), .. options.Notes]);
    }

    /// <summary>The problems that keep a mock and its framework from starting.</summary>
    public IEnumerable<string> FindProblems(ParseResult line, string[]? framework)
    {
        List<string> problems =
        [
            .. _realTasks.FindProblems(line, server: null),
            .. _supervisor.FindProblems(line, framework),
        ];
        var url = _zk.Read(line, out var mistake);
        if (mistake is not null)
        {
            problems.Add(mistake);
        }
        else if (url is null && PlanOf(line, framework).MentionsZooKeeper)
        {
            problems.Add(ZooKeeperOption.Missing);
        }

        problems.AddRange(FrameworkCommand.FindProblems(framework));
        if (MockAddress.FindTokenProblem(MockAddress.Token) is { } problem)
        {
            problems.Add($"MESOSMOCK_TOKEN: {problem}");
        }

        return problems;
    }

    private FrameworkPlan PlanOf(ParseResult line, string[]? framework) =>
        HostedCluster.PlanOf(framework, _supervisor.Read(line), _supervisor.VariablesOf(line));
}
