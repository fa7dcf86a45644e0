using System.CommandLine;
using MesosMock.Scenarios.Exploring;
using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.CommandLine;

/// <summary><c>mesosmock explore</c>, which searches for fault sequences that break a
/// framework.</summary>
internal sealed class ExploreCommand(CommandContext context, string[]? framework)
{
    public const string Name = "explore";

    private static readonly TimeSpan SearchTimeDefault = TimeSpan.FromMinutes(10);

    private readonly GradeOptions _options = new(Name, context);

    private readonly Option<string?> _searchTime = TextOptions.Create(
        "--for", "D", "How long new fault sequences are started. Default 10m.");

    /// <param name="context">Input and output.</param>
    /// <param name="framework">The arguments after <c>--</c>; null if that separator is
    /// missing.</param>
    public static Command Create(CommandContext context, string[]? framework)
    {
        var handler = new ExploreCommand(context, framework);
        var command = new Command(
            Name, "Search for failures with random faults. The framework's command follows --.")
        {
            handler._searchTime,
        };
        handler._options.AddTo(command);
        command.SetAction(
            (line, token) => FrameworkCommand.RunAsync(context, handler.RunAsync, line, token));
        return command;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        List<string> problems = [];
        List<string> warnings = [];

        // Reads the input on another thread, so that Ctrl-C works even if a pipe blocks.
        var plan = await Task.Run(
            () => _options.Read(line, framework, problems, warnings),
            CancellationToken.None).WaitAsync(cancellationToken);
        plan = plan with { Profile = Profile.Full, Checks = [] };
        var limit = TextOptions.Read(
            line, _searchTime, TextTypes.DurationFrom(TimeSpan.FromSeconds(1)), problems);
        problems.AddRange(_options.FindRunProblems(line, plan, framework));
        if (framework is null)
        {
            problems.Add("no framework: put its command after --, as in "
                + "mesosmock explore -- ./scheduler '{url}'");
        }

        Print(context.Error, problems.Concat(warnings).Select(SafeText.Of));
        if (problems.Count > 0)
        {
            return ExitCodes.Usage;
        }

        var outcome = await SearchAsync(line, plan, limit ?? SearchTimeDefault, cancellationToken);
        return FrameworkCommand.End(context, outcome);
    }

    private async Task<RunOutcome> SearchAsync(
        ParseResult line, GradePlan plan, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var commands = WorkflowCommands.Stop(context.Output, WorkflowCommands.IsGitHub);
        var files = new FindingFolder(_options.OutputOf(line), context.Error);
        Print(context.Output, files.DescribeOlderFiles());
        var result = await ExploreAsync(line, plan, limit, files, cancellationToken);
        var summary = result.Summarize(
            finding => RerunCommandOf(line, files.Write(finding.Number, finding.Text)));
        Print(context.Output, summary);
        return cancellationToken.IsCancellationRequested ? RunOutcome.Interrupted : result.Outcome;
    }

    private async Task<ExploreResult> ExploreAsync(
        ParseResult line,
        GradePlan plan,
        TimeSpan limit,
        FindingFolder files,
        CancellationToken cancellationToken)
    {
        var time = TimeProvider.System;
        using var folder = new PrivateFolder();
        using var progress =
            new GradeProgress(plan, context.Output, context.IsOutputTerminal(), time);
        var run = _options.Framework.Read(line, framework, folder);
        var launcher = _options.CreateLauncher(line, plan, run, context.Error);
        launcher.OnStartTrouble = progress.OnStartTrouble;
        plan = plan with { HasStatePerMock = launcher.HasStatePerMock };
        var explorer = new Explorer(plan, launcher.StartAsync, progress, cancellationToken)
        {
            OnFound = finding => files.Write(finding.Number, finding.Text),
            OnDropped = finding => files.Delete(finding.Number),
        };

        var searchStart = new Lazy<long>(time.GetTimestamp);
        progress.Status = DescribeStatus;
        var note = GradeText.Observing;
        if (plan.Jobs <= 1)
        {
            note += $". --jobs 16 searches 16 times as fast, {GradeText.IfCopiesAreApart}";
        }

        progress.OnNote(note);
        return await explorer.RunAsync(IsTimeUp);

        // The search's time limit starts at the first call, which the explorer makes before its
        // first fault sequence.
        bool IsTimeUp() => time.GetElapsedTime(searchStart.Value) > limit;

        string DescribeStatus()
        {
            var hasSearchBegun = searchStart.IsValueCreated;
            var elapsed = hasSearchBegun ? time.GetElapsedTime(searchStart.Value) : TimeSpan.Zero;
            var left = limit - elapsed;
            var timeText = left > TimeSpan.Zero ? $"{GradeProgress.Text(left)} left" : "finishing";
            return $"{Counts.Of(explorer.Judged, "sequence")}, "
                + $"{Counts.Of(explorer.Causes, "finding")}, {timeText}";
        }
    }

    private PrintedCommand? RerunCommandOf(ParseResult line, string? path)
    {
        if (path is null)
        {
            return null;
        }

        string[] words = [.. OwnProgram.Printed, ScenarioCommand.Name, "run", path];
        return _options.Framework.CompleteCommand(words, line, framework);
    }
}
