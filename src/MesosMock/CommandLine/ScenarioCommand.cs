using System.CommandLine;
using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.CommandLine;

/// <summary>The commands <c>scenario run</c> and <c>scenario check</c>, which play and validate
/// scenario files.</summary>
internal sealed class ScenarioCommand(CommandContext context, string[]? framework)
{
    public const string Name = "scenario";

    private readonly Argument<string[]> _files = new("FILE")
    {
        Description = "Scenario files (TOML).",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _set = new("--set")
    {
        Description = "Replace the value of a variable; may be given several times.",
        HelpName = "NAME=VALUE",
    };

    private readonly Option<string?> _seed = TextOptions.Create(
        "--seed", "N", "Seed of all IDs and random draws, in place of the file's.");

    private readonly Option<string?> _attempts = TextOptions.Create(
        "--attempts",
        "N",
        "The most runs of an export that misses its story, in place of the file's; default 5.");

    private readonly FailOnOption _failOn = new("scenario");
    private readonly ClusterFlags _cluster = new();
    private readonly FrameworkOptions _frameworkOptions = new();
    private readonly ReportOptions _reports = new();
    private readonly ConsoleOption _console = new("file");
    private readonly SavedInput _saved = new(context);

    /// <param name="context">Input and output.</param>
    /// <param name="framework">The arguments after <c>--</c>; null if that separator is
    /// missing.</param>
    public static Command Create(CommandContext context, string[]? framework)
    {
        var handler = new ScenarioCommand(context, framework);
        var run = new Command(
            "run", "Run scenario files against a framework, whose command follows --.")
        {
            handler._files, handler._set, handler._seed, handler._attempts,
        };
        run.Add(handler._failOn.Option);
        handler._console.AddTo(run);
        handler._cluster.AddTo(run);
        handler._frameworkOptions.AddTo(run);
        handler._reports.AddTo(run);
        run.SetAction(
            (line, token) => FrameworkCommand.RunAsync(context, handler.RunAsync, line, token));
        var check = new Command("check", "Find all mistakes in scenario files; run nothing.")
        {
            handler._files, handler._set,
        };
        handler._cluster.AddTo(check);
        check.SetAction(handler.Check);
        return new Command(Name, "Test a framework with a file of failures and expectations.")
        {
            run, check,
        };
    }

    private int Check(ParseResult line)
    {
        var problems = new List<string>();
        var scenarios = Load(line, ScenarioOverrides.None, problems, context.Error);
        Print(context.Error, problems.Select(SafeText.Of));
        Print(context.Output, scenarios.Select(scenario => SafeText.Of($"{scenario.File}: ok")));
        return problems.Count > 0 ? ExitCodes.Usage : ExitCodes.Good;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        var problems = new List<string>();
        var given = ScenarioOverrides.None with
        {
            Seed = TextOptions.Read(line, _seed, TextTypes.Long(0, long.MaxValue), problems),
            Attempts = TextOptions.Read(
                line, _attempts, TextTypes.Integer(1, Attempts.Limit), problems),
        };
        var failOn = _failOn.Read(line, problems);

        // Loads the scenarios on another thread, so that Ctrl-C works even if a pipe blocks.
        var loading =
            Task.Run(() => Load(line, given, problems, context.Error), CancellationToken.None);
        var scenarios = await loading.WaitAsync(cancellationToken);
        problems.AddRange(_console.FindProblems(line, scenarios.Count, "name only one"));
        problems.AddRange(_frameworkOptions.FindProblems(line, framework));
        using var locks = new OutputLocks();
        problems.AddRange([.. FindRunProblems(line, scenarios), .. _reports.Lock(line, locks)]);
        if (problems.Count > 0)
        {
            Print(context.Error, problems.Select(SafeText.Of));
            return ExitCodes.Usage;
        }

        Print(context.Error, _frameworkOptions.Warnings(line));
        Print(context.Error, scenarios.SelectMany(scenario => WarningsOf(line, scenario)));
        if (_console.IsGiven(line))
        {
            return await PlayInConsoleAsync(line, scenarios[0], given, cancellationToken);
        }

        var outcome = await PlayAllAsync(line, scenarios, failOn, cancellationToken);
        return FrameworkCommand.End(context, outcome);
    }

    private async Task<RunOutcome> PlayAllAsync(
        ParseResult line,
        List<Scenario> scenarios,
        Verdict failOn,
        CancellationToken cancellationToken)
    {
        using var commands = WorkflowCommands.Stop(context.Output, WorkflowCommands.IsGitHub);
        using var folder = new PrivateFolder();
        var run = _frameworkOptions.Read(line, framework, folder);
        var plan = run with
        {
            Framework = run.Framework with { OnStartTrouble = OnStartTrouble },
            OnStep = step => Print(context.Output, TextReport.Progress(step)),
            OnListening = OnListening,
            WorkAdvice = RunPlan.WorkAdviceForFile,
        };
        var results = new List<ScenarioResult>();
        try
        {
            foreach (var scenario in scenarios)
            {
                // A run that is killed must not leave the passing reports of an earlier one.
                _reports.WriteInterim(line, ReportsOf(RunOutcome.Interrupted));
                Print(context.Output, TextReport.Begin(scenario));
                var result = await PlayAsync(line, scenario, plan, cancellationToken);
                results.Add(result);
                var again = result.Verdict == Verdict.Pass ? null : RerunCommandOf(line, scenario);
                Print(context.Output, TextReport.End(result, again));
                cancellationToken.ThrowIfCancellationRequested();
            }
        }
        catch (Exception error)
        {
            // The callers print the last line for each kind of error.
            Conclude(FrameworkCommand.OutcomeOf(error));
            throw;
        }

        return Conclude(ScenarioOutcome.Of(results, failOn));

        RunOutcome Conclude(RunOutcome outcome)
        {
            Print(context.Output, TextReport.Total(results, scenarios.Count));
            return _reports.Write(line, outcome, ReportsOf, context.Error);
        }

        ScenarioReports ReportsOf(RunOutcome shown) =>
            new(results, scenario => RerunCommandOf(line, scenario))
            {
                Outcome = shown,
                FailOn = failOn,
                NotRun = scenarios[results.Count..],
            };
    }

    private IEnumerable<string> WarningsOf(ParseResult line, Scenario scenario) =>
        ExpectationText.WarningsOf(Prepare(line, scenario).Server.Cluster)
            .Select(warning => SafeText.Of($"{scenario.File}: {warning}"));

    private void OnListening(string url)
    {
        if (framework is null)
        {
            Print(context.Output, [$"listening on {url}; start the framework now"]);
        }
    }

    private void OnStartTrouble(StartTrouble trouble)
    {
        // A crash ends the scenario, whose report says the same.
        if (!trouble.HasCrashed)
        {
            Print(context.Output, StartText.Notice(trouble, logFile: null));
        }
    }

    private Task<ScenarioResult> PlayAsync(
        ParseResult line, Scenario scenario, RunPlan plan, CancellationToken cancellationToken)
    {
        return AttemptLoop.RunAsync(
            Prepare(line, scenario),
            PlayOnceAsync,
            onMiss: result => Print(context.Output, TextReport.Miss(result)),
            cancellationToken);

        async Task<ScenarioResult> PlayOnceAsync(Scenario attempt)
        {
            await using var runner = await ScenarioRunner.StartAsync(
                attempt.Server, plan, TimeProvider.System, cancellationToken);
            return await runner.PlayAsync(attempt, cancellationToken);
        }
    }

    private async Task<int> PlayInConsoleAsync(
        ParseResult line,
        Scenario first,
        ScenarioOverrides given,
        CancellationToken cancellationToken)
    {
        Print(context.Error, _console.WarnOfIgnored(line, [.. _reports.Options, _failOn.Option]));
        using var folder = new PrivateFolder();
        return await ConsoleOption.PlayAsync(
            new PlayableScenario(Prepare(line, first), Reload),
            _frameworkOptions.Read(line, framework, folder),
            line.GetValue(_cluster.Config),
            context.Output,
            cancellationToken);

        LoadedScenario Reload()
        {
            List<string> problems = [];
            var scenarios = Load(line, given, problems, TextWriter.Null);
            problems.AddRange(FindRunProblems(line, scenarios));
            return new(problems.Count == 0 ? Prepare(line, scenarios[0]) : null, problems);
        }
    }

    /// <summary>Adds the settings that only the command line may set.</summary>
    private Scenario Prepare(ParseResult line, Scenario scenario) => scenario with
    {
        Server = _frameworkOptions.Apply(line, framework, scenario.Server),
        Assumptions =
            scenario.Assumptions with { IsSupervised = _frameworkOptions.IsSupervised(line) },
        Attempts = framework is null ? Attempts.One : scenario.Attempts,
    };

    /// <returns>The files without a mistake.</returns>
    private List<Scenario> Load(
        ParseResult line, ScenarioOverrides given, List<string> problems, TextWriter warnings)
    {
        var values = new Dictionary<string, string>();
        foreach (var pair in line.GetValue(_set) ?? [])
        {
            if (pair.Split('=', 2) is [var name, var value])
            {
                values[name] = value;
            }
            else
            {
                problems.Add($"{_set.Name}: \"{pair}\" is not NAME=VALUE");
            }
        }

        var overrides = given with
        {
            Variables = values,
            ConfigFile = line.GetValue(_cluster.Config),
            ReadInput = context.ReadInput,
            Flags = [.. _cluster.Read(line)],
        };
        var paths = line.GetRequiredValue(_files).SelectMany(Expand);
        var loaded = paths.Select(path => ScenarioReader.Load(path, overrides)).ToArray();
        string[] known = [.. loaded.SelectMany(file => file.Variables)];
        problems.AddRange(loaded.SelectMany(file => file.Problems));
        foreach (var unknown in values.Keys.Except(known))
        {
            var suggestion = NearestName.Suggest(unknown, known);
            problems.Add($"{_set.Name}: no file has a variable \"{unknown}\"{suggestion}");
        }

        Print(warnings, loaded.SelectMany(file => file.Warnings).Select(SafeText.Of));
        return [.. loaded.Select(WithChangedKeys).OfType<Scenario>()];
    }

    /// <summary>A scenario exported from the console must repeat the cluster settings of the
    /// scenario file.</summary>
    private static Scenario? WithChangedKeys(LoadedScenario file)
    {
        if (file.Scenario is not { Server: var server } scenario)
        {
            return null;
        }

        var cluster = server.Cluster with { ChangedKeys = ChangedKeys.Of(file.Rows) };
        return scenario with { Server = server with { Cluster = cluster } };
    }

    /// <summary>Expands a file pattern such as <c>*.toml</c>, which the shells of Windows do not
    /// do.</summary>
    private static string[] Expand(string path)
    {
        var folder = Path.GetDirectoryName(path) ?? "";
        var name = Path.GetFileName(path);
        var parent = folder.Length == 0 ? "." : folder;
        var isPattern = name.AsSpan().ContainsAny('*', '?') && !File.Exists(path);
        if (!isPattern || !Directory.Exists(parent))
        {
            return [path];
        }

        var matches = Directory.GetFiles(parent, name, new EnumerationOptions());
        if (matches.Length == 0)
        {
            return [path];
        }

        return [.. matches.Select(match => Path.Combine(folder, Path.GetFileName(match))).Order()];
    }

    private IEnumerable<string> FindRunProblems(ParseResult line, List<Scenario> scenarios)
    {
        var unread = line.GetRequiredValue(_files).Except(scenarios.Select(loaded => loaded.File));
        var hasStrayWord = unread.Any(path => !path.EndsWith(".toml", StringComparison.Ordinal));
        if (framework is null && hasStrayWord)
        {
            yield return $"all these words were taken for files; {FrameworkCommand.PutSeparator}";
        }

        var hasWork = _frameworkOptions.HasWork(line);
        foreach (var scenario in scenarios.Where(file => file.NeedsWork && !hasWork))
        {
            yield return $"{scenario.File}: do = \"work\" needs --work CMD";
        }

        foreach (var scenario in scenarios.Where(file => file.NeedsProcess && framework is null))
        {
            yield return $"{scenario.File}: process(…) or restart needs the framework's command "
                + "after --, and so do pause and crash";
        }
    }

    private PrintedCommand RerunCommandOf(ParseResult line, Scenario scenario)
    {
        const string Folder = $"{Name}-output";
        var file = _saved.Keep(scenario.File, Folder);
        List<string> words = [.. OwnProgram.Printed, Name, "run", file];
        words.AddRange([_seed.Name, $"{scenario.Server.Cluster.Seed}"]);
        words.AddRange(FrameworkOptions.WordsOf(line, [_failOn.Option, _attempts]));
        words.AddRange(_cluster.RerunArguments(line, _saved, Folder));
        foreach (var pair in line.GetValue(_set) ?? [])
        {
            var variable = pair.Split('=')[0];
            if (scenario.Variables.ContainsKey(variable))
            {
                words.AddRange([_set.Name, pair]);
            }
        }

        return _frameworkOptions.CompleteCommand(words, line, framework);
    }
}
