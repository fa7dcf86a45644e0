using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The command-line options that say what <c>grade</c> does. The rerun command of a check
/// repeats them.</summary>
/// <param name="name">The command, <c>grade</c> or <c>explore</c>.</param>
/// <param name="context">Input and output.</param>
internal sealed class GradeOptions(string name, CommandContext context)
{
    private const int JobsMax = 256;

    private readonly Option<string?> _profile = TextOptions.Create(
        "--profile", "PROFILE", "The set of checks: quick, standard (the default) or full.");

    private readonly Option<string[]> _only = Patterns("--only", "Run only these checks.");
    private readonly Option<string[]> _skip = Patterns("--skip", "Leave these checks out.");

    private readonly Option<string?> _kind = TextOptions.Create(
        "--kind", "KIND", "Kind of framework: service, queue, batch or idle. Default: detected.");

    private readonly Option<string?> _replicas = TextOptions.Create(
        "--replicas", "N", "How many tasks a service keeps running. Default: detected.");

    private readonly Option<string?> _timeout = TextOptions.Create(
        "--timeout", "D", "Time limit for a recovery. After a quarter of it the verdict is weak. "
            + "Default 2m.");

    private readonly Option<string?> _framework = TextOptions.Create(
        "--framework", "NAME", "The framework to judge if several subscribe. Default: the first.");

    // Hides --like-mesos, since the cluster of grade behaves like Mesos even without it.
    private readonly ClusterFlags _cluster = new() { LikeMesos = { Hidden = true } };

    private readonly Option<string?> _seed = TextOptions.Create(
        "--seed", "N", "Seed of all IDs and random draws. Default 1.");

    private readonly Option<string?> _port = TextOptions.Create(
        "--port", "PORT", "Where the mock listens, on 127.0.0.1. Default: a free port.");

    private readonly Option<bool> _wait = new("--wait")
    {
        Description = "Say where the mock listens, and wait for a framework that you start.",
    };

    private readonly Option<string?> _jobs = TextOptions.Create(
        "--jobs", "N", "How many mocks and frameworks run in parallel. Default 1, because copies "
            + "must not share a port or state.");

    private readonly Option<string?> _output = TextOptions.Create(
        "--output", "DIR", $"Where the files of the run go. Default {name}-output.");

    private readonly SavedInput _saved = new(context);

    public FrameworkOptions Framework { get; } = new();

    private Option<string?>[] Settings => [_kind, _replicas, _timeout, _framework, _seed];

    /// <summary>The error message for a word that names no check of <c>grade</c>.</summary>
    public static string DescribeUnknownCheck(string id)
    {
        var suggestion = NearestName.Suggest(id, CheckCatalogue.All.Select(check => check.Id));
        var hint = suggestion.Length > 0 ? suggestion : "; --list shows all";
        return $"no check is called \"{id}\"{hint}";
    }

    public void AddTo(Command command)
    {
        _profile.CompletionSources.Add([.. Enum.GetValues<Profile>().Select(TextTypes.WordOf)]);
        _kind.CompletionSources.Add([.. Enum.GetValues<FrameworkKind>().Select(TextTypes.WordOf)]);
        if (name == GradeCommand.Name)
        {
            command.AddOptions(_profile, _only, _skip, _port, _wait);
        }

        command.AddOptions([_jobs, .. Settings, _output]);
        _cluster.AddTo(command);
        Framework.AddTo(command);
    }

    /// <summary>Whether the command line selects which checks of <c>grade</c> to run.</summary>
    public bool HasChoice(ParseResult line) =>
        line.GetResult(_profile) is not null
        || line.GetResult(_only) is not null
        || line.GetResult(_skip) is not null;

    /// <summary>The options for parallel mocks and their logs, which do not apply with
    /// <c>--console</c>.</summary>
    public IEnumerable<Option> HeadlessOptions => [_jobs, _output];

    public string? ConfigOf(ParseResult line) => line.GetValue(_cluster.Config);

    public string OutputOf(ParseResult line) => line.GetValue(_output) ?? $"{name}-output";

    public MockLauncher CreateLauncher(
        ParseResult line, GradePlan plan, RunPlan run, TextWriter errors) =>
        new(plan, run, new FrameworkLogs(OutputOf(line), errors), TimeProvider.System);

    /// <summary>The problems that keep <c>grade</c> from starting with this plan and this framework
    /// command.</summary>
    public IEnumerable<string> FindRunProblems(
        ParseResult line, GradePlan plan, string[]? framework)
    {
        List<string> problems = [];
        var needsSingleMock = plan.IsByHand || plan.Server.Port != 0;
        if (plan.Jobs > 1 && needsSingleMock)
        {
            var conflicting = plan.IsByHand ? _wait.Name : _port.Name;
            problems.Add(
                $"{_jobs.Name}: needs a port and a process for each mock, so it cannot be "
                + $"combined with {conflicting}");
        }

        if (plan.Jobs > 1 && Framework.HasSharedReset(line))
        {
            problems.Add(
                $"{_jobs.Name}: --reset would delete the state of the copies that run; give each "
                + "copy a store of its own, and name it by {port} in both commands");
        }

        if (AddressSpace.FindProblem(plan.Jobs) is { } lack)
        {
            problems.Add($"{_jobs.Name} {plan.Jobs} is too many: {lack}");
        }

        var folder = line.GetValue(_output);
        if (folder is "" || File.Exists(folder))
        {
            problems.Add($"{_output.Name}: \"{folder}\" is no directory");
        }
        else if (NeedsOutput(line) && UserFile.FindFolderProblem(OutputOf(line)) is { } problem)
        {
            problems.Add($"{_output.Name}: {OutputOf(line)}: {problem}; name another directory");
        }

        var logs = new FrameworkLogs(OutputOf(line), TextWriter.Null);
        problems.AddRange(logs.FindProblems().Select(problem => $"{_output.Name} {problem}"));
        problems.AddRange(Framework.FindProblems(line, framework));
        return problems;
    }

    /// <param name="line">The command line.</param>
    /// <param name="framework">The command after <c>--</c>; null for none.</param>
    /// <param name="problems">Receives the errors.</param>
    /// <param name="warnings">Receives warnings about settings that have no effect.</param>
    /// <returns>A plan that must not be run if there are mistakes.</returns>
    public GradePlan Read(
        ParseResult line, string[]? framework, List<string> problems, List<string> warnings)
    {
        var loaded = GradeCluster.Load(
            ConfigOf(line), line.GetValue(_seed), _cluster.Read(line), context.ReadInput);
        problems.AddRange(loaded.Problems);
        var design = ReadDesign(line, loaded.Settings?.Cluster.Design ?? new(), problems);
        var hasRunTime = loaded.Rows.Any(
            row => row.Path == RunTimes.Key && row.Source != ConfigurationRow.DefaultSource);
        var keepsRunTimes =
            hasRunTime || GradeCluster.KeepsRunTimes(design, Framework.HasProbe(line));
        warnings.AddRange(loaded.Warnings);
        warnings.AddRange(GradeCluster.WarnOfIgnored(loaded, keepsRunTimes));
        var profile = TextOptions.Read(line, _profile, TextTypes.Choice<Profile>(), problems)
            ?? Profile.Standard;
        var port = TextOptions.Read(line, _port, OptionTypes.Port.Text, problems) ?? 0;
        var calm = ScenarioReader.WithDesign(GradeCluster.ServerOf(loaded, keepsRunTimes), design);
        var server = Framework.Apply(line, framework, calm with { Port = port });
        warnings.AddRange(Framework.Warnings(line));
        if (line.GetValue(_framework) is "")
        {
            problems.Add($"{_framework.Name}: is empty");
        }

        return new GradePlan(server, SelectChecks(line, profile, problems))
        {
            Profile = profile,
            IsSelection = line.GetValue(_only) is { Length: > 0 },
            Framework = line.GetValue(_framework),
            IgnoresRunTimes = !keepsRunTimes && loaded.Settings is { Cluster.HasJobRule: true },
            HasWork = Framework.HasWork(line),
            IsSupervised = Framework.IsSupervised(line),
            Jobs = TextOptions.Read(line, _jobs, TextTypes.Integer(1, JobsMax), problems) ?? 1,
            IsByHand = line.GetValue(_wait),
        };
    }

    public PrintedCommand RerunCommandOf(
        ParseResult line, GradePlan plan, Check check, FailOnOption failOn, string[]? framework)
    {
        List<string> words = [.. OwnProgram.Printed, GradeCommand.Name, _only.Name, check.Id];
        if (plan.Profile == Profile.Full)
        {
            words.AddRange(FrameworkOptions.WordsOf(line, [_profile]));
        }

        words.AddRange(FrameworkOptions.WordsOf(line, [.. Settings, _port, failOn.Option]));
        words.AddRange(_cluster.RerunArguments(line, _saved, OutputOf(line)));
        if (line.GetValue(_wait))
        {
            words.Add(_wait.Name);
        }

        return Framework.CompleteCommand(words, line, framework);
    }

    private static Option<string[]> Patterns(string name, string description) => new(name)
    {
        Description = $"{description} Separate ids by commas; * is a wildcard.",
        HelpName = "ID,…",
    };

    /// <summary>Whether the output folder must be writable. <c>grade</c> writes only logs there,
    /// and skips them if necessary unless the user asked for them.</summary>
    private bool NeedsOutput(ParseResult line) =>
        name != GradeCommand.Name || line.GetValue(_output) is not null;

    /// <summary>Reads the settings of <c>[framework]</c>, overridden by the command-line
    /// options.</summary>
    private FrameworkDesign ReadDesign(
        ParseResult line, FrameworkDesign stated, List<string> problems)
    {
        var kind = TextOptions.Read(line, _kind, TextTypes.Choice<FrameworkKind>(), problems);
        var replicas = TextOptions.Read(line, _replicas, TextTypes.Integer(1, 1_000_000), problems);
        var isOtherKind = kind is not (null or FrameworkKind.Service);
        if (replicas is not null && isOtherKind)
        {
            problems.Add($"{_replicas.Name}: only a service has replicas");
        }

        var limit = TextTypes.DurationFrom(FrameworkDesign.TimeoutMin);
        var timeout = TextOptions.Read(line, _timeout, limit, problems);
        if (timeout > FrameworkDesign.TimeoutMax)
        {
            var longest = DurationText.Format(FrameworkDesign.TimeoutMax);
            problems.Add($"{_timeout.Name}: is longer than {longest}");
        }

        return stated.WithTimeLimit() with
        {
            Kind = replicas is null ? kind ?? stated.Kind : FrameworkKind.Service,
            Replicas = isOtherKind ? null : replicas ?? stated.Replicas,
            Timeout = timeout ?? stated.Timeout,
        };
    }

    private Check[] SelectChecks(ParseResult line, Profile profile, List<string> problems)
    {
        var problemsBefore = problems.Count;
        var only = MatchChecks(line, _only, problems);
        var skipped = MatchChecks(line, _skip, problems);
        var wanted = only.Count > 0
            ? CheckCatalogue.All.Where(only.Contains)
            : CheckCatalogue.Of(profile);
        var checks = wanted.Except(skipped).ToArray();
        var arePatternsValid = problems.Count == problemsBefore;
        if (checks.Length == 0 && arePatternsValid)
        {
            problems.Add($"{_skip.Name}: leaves no check");
        }

        return checks;
    }

    private static HashSet<Check> MatchChecks(
        ParseResult line, Option<string[]> option, List<string> problems)
    {
        var values = line.GetValue(option) ?? [];
        var patterns = values.SelectMany(text => text.Split(',', StringSplitOptions.TrimEntries));
        var checks = new HashSet<Check>();
        foreach (var pattern in patterns)
        {
            var glob = new Glob(pattern);
            var matches = CheckCatalogue.All
                .Where(check => glob.Matches(check.Id, ignoreCase: true)
                    || glob.Matches(CheckIds.InFiles(check.Id), ignoreCase: true))
                .ToArray();
            if (matches.Length == 0)
            {
                problems.Add($"{option.Name}: {DescribeUnknownCheck(pattern)}");
            }

            checks.UnionWith(matches);
        }

        return checks;
    }
}
