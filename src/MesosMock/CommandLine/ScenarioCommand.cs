using System.CommandLine;
using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.CommandLine;

/// <summary><c>scenario run</c> and <c>scenario check</c>.</summary>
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

    private readonly Option<string?> _seed = new("--seed")
    {
        Description = "Seed of all IDs and random draws, in place of the file's.",
        HelpName = "N",
    };

    private readonly FrameworkOptions _programs = new();
    private readonly ReportOptions _reports = new();

    /// <param name="context">Input and output.</param>
    /// <param name="framework">The words after <c>--</c>; null without it.</param>
    public static Command Create(CommandContext context, string[]? framework)
    {
        var own = new ScenarioCommand(context, framework);
        var run = new Command(
            "run", "Run scenario files against a framework, whose command follows --.")
        {
            own._files, own._set, own._seed,
        };
        own._programs.AddTo(run);
        own._reports.AddTo(run);
        run.SetAction((line, token) => FrameworkCommand.RunAsync(
            context, stop => own.RunAsync(line, stop), token));
        var check = new Command("check", "Find all mistakes in scenario files; run nothing.")
        {
            own._files, own._set,
        };
        check.SetAction(own.Check);
        return new(Name, "Test a framework with a file of failures and "
            + "expectations.") { run, check };
    }

    private int Check(ParseResult line)
    {
        var problems = new List<string>();
        var scenarios = Load(line, null, problems);
        Print(context.Error, problems.Select(SafeText.Of));
        Print(context.Output, scenarios.Select(scenario => SafeText.Of($"{scenario.File}: ok")));
        return problems.Count > 0 ? ExitCodes.Usage : ExitCodes.Good;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        var problems = new List<string>();
        var seed = TextOptions.Read(line, _seed, TextTypes.Long(0, long.MaxValue), problems);

        // Reading a pipe may block; this lets Ctrl-C stop it.
        var scenarios = await Task.Run(() => Load(line, seed, problems), CancellationToken.None)
            .WaitAsync(cancellationToken);
        problems.AddRange(_programs.FindProblems(line, framework));
        problems.AddRange([.. FindRunProblems(line, scenarios), .. _reports.FindProblems(line)]);
        if (problems.Count > 0)
        {
            Print(context.Error, problems.Select(SafeText.Of));
            return ExitCodes.Usage;
        }

        Print(context.Error, _programs.Announce(line));
        using var commands = WorkflowCommands.Stop(context.Output, WorkflowCommands.IsGitHub);
        using var folder = new PrivateFolder();
        var plan = _programs.Read(line, framework, folder) with
        {
            OnStep = step => Print(context.Output, TextReport.Progress(step)),
            OnListening = url => Print(
                context.Output,
                framework is null ? [$"listening on {url}; start the framework now"] : []),
        };
        var results = new List<ScenarioResult>();
        foreach (var scenario in scenarios.TakeWhile(
            _ => results.Count == 0 || !cancellationToken.IsCancellationRequested))
        {
            Print(context.Output, TextReport.Begin(scenario));
            var server = _programs.Apply(line, scenario.Server);
            var assumptions =
                scenario.Assumptions with { IsSupervised = _programs.IsSupervised(line) };
            await using (var runner = await ScenarioRunner.StartAsync(
                server, plan, TimeProvider.System, cancellationToken))
            {
                results.Add(await runner.PlayAsync(
                    scenario with { Assumptions = assumptions }, cancellationToken));
            }

            Print(context.Output, TextReport.End(results[^1], Again(line, scenario)));
        }

        Print(context.Output, TextReport.Total(results, scenarios.Count));
        var reports = new ScenarioReports(results, scenario => Again(line, scenario));
        var areWritten = _reports.Write(line, reports, context.Error);
        var code = ScenarioResult.ExitCodeOf(results);
        return cancellationToken.IsCancellationRequested ? ExitCodes.Interrupted
            : code == ExitCodes.Good && !areWritten ? ExitCodes.Usage
            : code;
    }

    /// <returns>The files without a mistake.</returns>
    private List<Scenario> Load(ParseResult line, long? seed, List<string> problems)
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

        LoadedScenario[] loaded =
        [
            .. line.GetRequiredValue(_files).SelectMany(Expand)
                .Select(path => ScenarioReader.Load(path, new(values, seed))),
        ];
        string[] known = [.. loaded.SelectMany(file => file.Variables)];
        problems.AddRange(loaded.SelectMany(file => file.Problems));
        problems.AddRange(values.Keys.Except(known).Select(name =>
            $"{_set.Name}: no file has a variable \"{name}\"{NearestName.Suggest(name, known)}"));
        Print(context.Error, loaded.SelectMany(file => file.Warnings).Select(SafeText.Of));
        return [.. loaded.Select(file => file.Scenario).OfType<Scenario>()];
    }

    /// <summary>The shells of Windows leave a pattern such as <c>*.toml</c> to the program.
    /// </summary>
    private static string[] Expand(string path)
    {
        var (folder, name) = (Path.GetDirectoryName(path) ?? "", Path.GetFileName(path));
        var parent = folder.Length == 0 ? "." : folder;
        return name.AsSpan().ContainsAny('*', '?') && !File.Exists(path) && Directory.Exists(parent)
            && Directory.GetFiles(parent, name, new EnumerationOptions()) is [_, ..] found
                ? [.. found.Select(match => Path.Combine(folder, Path.GetFileName(match))).Order()]
                : [path];
    }

    private IEnumerable<string> FindRunProblems(ParseResult line, List<Scenario> scenarios)
    {
        var files = line.GetRequiredValue(_files);
        if (framework is null && files.Any(path => !path.EndsWith(".toml", StringComparison.Ordinal)
            && !scenarios.Exists(scenario => scenario.File == path)))
        {
            yield return "all these words were taken for files; the framework's command follows --";
        }

        var hasWork = _programs.HasWork(line);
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

    /// <summary>The words of the command that repeats one scenario.</summary>
    private string[] Again(ParseResult line, Scenario scenario) =>
    [
        CommandLineProgram.Name, Name, "run", scenario.File,
        _seed.Name, $"{scenario.Server.Cluster.Seed}",
        .. (line.GetValue(_set) ?? [])
            .Where(pair => scenario.Variables.ContainsKey(pair.Split('=')[0]))
            .SelectMany(pair => (string[])[_set.Name, pair]),
        .. _programs.Again(line, framework),
    ];
}
