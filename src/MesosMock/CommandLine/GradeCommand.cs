using System.CommandLine;
using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.CommandLine;

/// <summary><c>mesosmock grade</c>, which runs failure checks against a framework.</summary>
internal sealed class GradeCommand(CommandContext context, string[]? framework)
{
    public const string Name = "grade";

    private static readonly TimeSpan ManualStartTimeout = TimeSpan.FromMinutes(10);

    private readonly GradeOptions _options = new(Name, context);
    private readonly ReportOptions _reports = new();
    private readonly ConsoleOption _console = new("check");

    private readonly Option<bool> _list = new("--list") { Description = "List the checks." };

    private readonly Option<string?> _show =
        TextOptions.Create("--show", "ID", "Print a check as a scenario file.");

    private readonly FailOnOption _failOn = new("check");

    private readonly Option<string?> _baseline = TextOptions.Create(
        "--baseline", "FILE", "Known failures, which do not cause exit code 1.");

    private readonly Option<string?> _writeBaseline = TextOptions.Create(
        "--write-baseline", "FILE", "Write the failures of this run as known ones.");

    private readonly Option<bool> _github = new("--github")
    {
        Description = "Write annotations for GitHub. The default where GITHUB_ACTIONS is true.",
    };

    /// <param name="context">Input and output.</param>
    /// <param name="framework">The arguments after <c>--</c>; null if that separator is
    /// missing.</param>
    public static Command Create(CommandContext context, string[]? framework)
    {
        var handler = new GradeCommand(context, framework);
        var command = new Command(
            Name, "Find out which failures a framework survives. Its command follows --.");
        handler._options.AddTo(command);
        handler._console.AddTo(command);
        handler._reports.AddTo(command);
        command.AddOptions(
            handler._github,
            handler._failOn.Option,
            handler._baseline,
            handler._writeBaseline,
            handler._list,
            handler._show);
        command.SetAction(
            (line, token) => FrameworkCommand.RunAsync(context, handler.RunAsync, line, token));
        return command;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        List<string> problems = [];
        List<string> warnings = [];

        // Reads the inputs on another thread, so that Ctrl-C works even if a pipe blocks.
        var reading = Task.Run(
            () => (
                _options.Read(line, framework, problems, warnings),
                ReadBaseline(line, problems)),
            CancellationToken.None);
        var (plan, baseline) = await reading.WaitAsync(cancellationToken);
        var failOn = _failOn.Read(line, problems);
        var idToShow = line.GetValue(_show) is { } id ? CheckIds.Current(id) : null;
        var shown = CheckCatalogue.All.FirstOrDefault(check => check.Id == idToShow);
        var runsChecks = idToShow is null && !line.GetValue(_list);
        Option[] ofRun = [.. _reports.Options, _github, _failOn.Option, _baseline, _writeBaseline];
        using var locks = new OutputLocks();
        if (idToShow is not null && shown is null)
        {
            problems.Add($"{_show.Name}: {GradeOptions.DescribeUnknownCheck(idToShow)}");
        }
        else if (runsChecks)
        {
            problems.AddRange(FindRunProblems(line, plan));
            problems.AddRange(_options.FindRunProblems(line, plan, framework));
            problems.AddRange(_reports.Lock(line, locks, BaselineOutput(line)));
            problems.AddRange(_console.FindProblems(line, plan.Checks.Count, "give --only ID"));
            warnings.AddRange(_console.WarnOfIgnored(line, ofRun.Concat(_options.HeadlessOptions)));
        }
        else
        {
            warnings.AddRange(TextOptions.WarnOfIgnored(line, ofRun, "with --list or --show"));
        }

        Print(context.Error, problems.Concat(warnings).Select(SafeText.Of));
        if (problems.Count > 0)
        {
            return ExitCodes.Usage;
        }

        if (line.GetValue(_list))
        {
            var checks = _options.HasChoice(line) ? plan.Checks : CheckCatalogue.All;
            Print(context.Output, GradeText.List(checks));
            return ExitCodes.Good;
        }

        if (shown is not null)
        {
            var file = new CheckFile(shown, FrameworkFacts.Typical, plan.For(shown));
            await context.Output.WriteAsync(file.Show());
            return ExitCodes.Good;
        }

        try
        {
            return _console.IsGiven(line)
                ? await PlayInConsoleAsync(line, plan, cancellationToken)
                : await JudgeAsync(line, plan with { Known = baseline }, failOn, cancellationToken);
        }
        catch (SocketException error)
        {
            Print(context.Error, [$"cannot listen on port {plan.Server.Port}: {error.Message}"]);
            return ExitCodes.Usage;
        }
    }

    private async Task<int> PlayInConsoleAsync(
        ParseResult line, GradePlan plan, CancellationToken cancellationToken)
    {
        using var folder = new PrivateFolder();
        var run = _options.Framework.Read(line, framework, folder);
        var limited = run.Framework with { CommandTimeMax = FrameworkPlan.CommandTimeUsual };
        return await ConsoleOption.PlayAsync(
            new PlayableCheck(plan),
            run with { Framework = limited },
            _options.ConfigOf(line),
            context.Output,
            cancellationToken);
    }

    private async Task<int> JudgeAsync(
        ParseResult line, GradePlan plan, Verdict failOn, CancellationToken cancellationToken)
    {
        var isGitHub = line.GetValue(_github) || WorkflowCommands.IsGitHub;
        GradeResult grade;
        using (WorkflowCommands.Stop(context.Output, isGitHub))
        {
            grade = await GradeAsync(line, plan, failOn, cancellationToken);
            var hasSkippedChecks = grade.Count(Verdict.Skipped) > 0;
            grade = grade with
            {
                IsInterrupted = cancellationToken.IsCancellationRequested && hasSkippedChecks,
            };
            Print(context.Output, GradeText.Summary(grade));
        }

        if (line.GetValue(_writeBaseline) is not null)
        {
            grade = grade with { Baseline = plan.Known.After(grade) };
        }

        var isBaselineWritten = WriteBaseline(line, grade);
        var outcome = isBaselineWritten ? grade.Outcome : grade.Outcome.WithUnwrittenFile();
        outcome = _reports.Write(line, outcome, ReportsOf, context.Error);
        if (isGitHub)
        {
            Print(context.Output, ReportsOf(outcome).Annotations());
        }

        context.Output.WriteLine();
        return FrameworkCommand.End(context, outcome);

        GradeReports ReportsOf(RunOutcome shown) => new(grade) { Outcome = shown };
    }

    private async Task<GradeResult> GradeAsync(
        ParseResult line, GradePlan plan, Verdict failOn, CancellationToken cancellationToken)
    {
        var time = TimeProvider.System;
        var start = time.GetTimestamp();
        using var folder = new PrivateFolder();
        using var progress =
            new GradeProgress(plan, context.Output, context.IsOutputTerminal(), time);
        var run = _options.Framework.Read(line, framework, folder) with
        {
            ManualStartTimeout = ManualStartTimeout,
            OnListening = url =>
            {
                if (plan.IsByHand)
                {
                    progress.OnLine($"listening on {url}; start the framework now");
                }
            },
        };
        progress.OnStart();
        progress.OnNote(GradeText.Observing);
        var launcher = _options.CreateLauncher(line, plan, run, context.Error);
        launcher.OnStartTrouble = OnStartTrouble;
        plan = plan with { HasStatePerMock = launcher.HasStatePerMock };
        var soFar = new GradeResult(plan, FrameworkFacts.Unknown, Checks: []);
        var grader = new Grader(plan, launcher.StartAsync, progress, cancellationToken)
        {
            OnFinding = WriteInterim,
        };

        // A run that is killed must not leave the passing reports of an earlier one.
        WriteInterim(soFar);
        try
        {
            return Complete(await grader.RunAsync());
        }
        catch (Exception error)
        {
            // The callers print the last line for each kind of error.
            _reports.Write(line, FrameworkCommand.OutcomeOf(error), ReportsSoFar, context.Error);
            throw;
        }

        void WriteInterim(GradeResult results)
        {
            soFar = results;
            _reports.WriteInterim(line, ReportsSoFar(RunOutcome.Interrupted));
        }

        GradeReports ReportsSoFar(RunOutcome shown) => new(Complete(soFar)) { Outcome = shown };

        void OnStartTrouble(StartTrouble trouble, string logFile)
        {
            // A crash at the very first start ends the run, whose summary says the same.
            if (!trouble.HasCrashed || run.Framework.History.HasSubscribed)
            {
                progress.OnStartTrouble(trouble, logFile);
            }
        }

        GradeResult Complete(GradeResult grade) => grade with
        {
            Baseline = plan.Known,
            FailOn = failOn,
            Duration = time.GetElapsedTime(start),
            Again = check => _options.RerunCommandOf(line, plan, check, _failOn, framework),
        };
    }

    /// <summary>Reads the baseline file of accepted failures, and also the file of
    /// <c>--write-baseline</c>, to keep the reasons written in it.</summary>
    private Baseline ReadBaseline(ParseResult line, List<string> problems)
    {
        if (line.GetValue(_baseline) is { } path)
        {
            return path.Length == 0 ? Baseline.None : Baseline.Load(path, problems);
        }

        var pathToWrite = line.GetValue(_writeBaseline);
        return IsFile(pathToWrite) ? Baseline.Load(pathToWrite, problems) : Baseline.None;
    }

    private static bool IsFile([NotNullWhen(true)] string? path) =>
        File.Exists(path) && UserFile.Holds(path, OutputKind.Any);

    /// <summary>Any content will do here, since <see cref="ReadBaseline"/> reads it.</summary>
    private OutputPath BaselineOutput(ParseResult line) =>
        new(_writeBaseline.Name, line.GetValue(_writeBaseline), OutputKind.Any);

    /// <returns>False if writing failed; true also if there is nothing to write.</returns>
    private bool WriteBaseline(ParseResult line, GradeResult grade)
    {
        var path = line.GetValue(_writeBaseline);
        var hasSeenFramework = grade.Facts.Seen.Info is not null;
        if (path is null || !hasSeenFramework)
        {
            return true;
        }

        // Reload the baseline file before updating it, since the user may have edited it during the
        // grade.
        List<string> problems = [];
        var isFile = IsFile(path);
        var before = isFile ? File.ReadAllBytes(path) : [];
        var baseline = isFile ? Baseline.Load(path, problems).After(grade) : grade.Baseline;
        if (problems.Count > 0)
        {
            ConfigCommands.WriteLines(context.Error, [.. problems, $"{path}: is not replaced"]);
            return false;
        }

        var text = baseline.WriteInto(TextFile.Decode(before));
        if (baseline.FindReadBackProblem(path, text) is { } cause)
        {
            ConfigCommands.WriteLines(context.Error, [$"{path}: is not written: {cause}"]);
            return false;
        }

        var bytes = TextFile.Encode(text, before);
        var kind = OutputKind.Unchanged(before);
        if (UserFile.WriteReport(path, kind, file => file.Write(bytes)) is { } problem)
        {
            context.Error.WriteLine(SafeText.Of(problem));
            return false;
        }

        var known = Counts.Of(baseline.Entries.Count, "known failure");
        Print(context.Output, ["", .. Wrap("", $"{path} now has {known}")]);
        return true;
    }

    private IEnumerable<string> FindRunProblems(ParseResult line, GradePlan plan)
    {
        if (framework is null && !plan.IsByHand)
        {
            yield return "no framework: put its command after --, as in "
                + "mesosmock grade -- ./scheduler '{url}', or give --wait and start it yourself";
        }

        if (framework is not null && plan.IsByHand)
        {
            yield return "--wait and a command after -- cannot be combined";
        }

        var pathToRead = line.GetValue(_baseline);
        var pathToWrite = line.GetValue(_writeBaseline);
        if (pathToRead is not null && pathToWrite is not null && pathToRead != pathToWrite)
        {
            yield return
                $"{_baseline.Name} and {_writeBaseline.Name} name different files; give one";
        }

        if (pathToRead is "")
        {
            yield return $"{_baseline.Name}: is empty";
        }
    }
}
