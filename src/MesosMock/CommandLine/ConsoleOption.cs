using System.CommandLine;
using MesosMock.Server.Control;
using Serilog.Core;

namespace MesosMock.CommandLine;

/// <summary>The option <c>--console</c> of the commands <c>scenario run</c> and
/// <c>grade</c>.</summary>
/// <param name="noun">The noun for the kind of test that the console plays.</param>
internal sealed class ConsoleOption(string noun)
{
    private readonly Option<bool> _console = new(TerminalLines.ConsoleFlag)
    {
        Description = $"Play one {noun} in the console, to pause it and look at the cluster.",
    };

    /// <summary>Opens the console, and plays a scenario or a <c>grade</c> check in it until the
    /// user quits.</summary>
    /// <param name="test">The test.</param>
    /// <param name="plan">The framework's commands.</param>
    /// <param name="config">The file of <c>--config</c>, for theme and keys; null for none.</param>
    /// <param name="output">Gets the last verdict.</param>
    /// <param name="cancellationToken">Ends the run.</param>
    /// <returns>The exit code of the last verdict.</returns>
    public static async Task<int> PlayAsync(
        IPlayable test,
        RunPlan plan,
        string? config,
        TextWriter output,
        CancellationToken cancellationToken)
    {
        var settings = ConfigurationLoader.Load(config, []).Settings?.Console ?? new();
        var outcome = await ServeAsync(test, plan, settings, cancellationToken);
        var name = CheckText.NameOf(test.Entry);
        var word = CheckText.WordOf(ConsoleChecks.StateOf(outcome.Verdict));
        TerminalLines.Print(output, TerminalLines.Wrap("", $"{name}, {word}: {outcome.Sentence}"));
        return ExitCodeOf(outcome, test);
    }

    public void AddTo(Command command) => command.Add(_console);

    public bool IsGiven(ParseResult line) => line.GetValue(_console);

    /// <param name="line">The command line.</param>
    /// <param name="count">How many tests the command line names.</param>
    /// <param name="remedy">Advice on how to name a single test.</param>
    public IEnumerable<string> FindProblems(ParseResult line, int count, string remedy)
    {
        if (!IsGiven(line))
        {
            yield break;
        }

        if (count > 1)
        {
            yield return $"{_console.Name}: plays one {noun}, not {count}; {remedy}";
        }

        if (TerminalCapabilities.FindProblem(Environment.GetEnvironmentVariable("TERM")) is { } why)
        {
            yield return $"{_console.Name}: {why}; run the command in a terminal's foreground, "
                + $"or without {_console.Name}";
        }
    }

    public IEnumerable<string> WarnOfIgnored(ParseResult line, IEnumerable<Option> options) =>
        IsGiven(line) ? TextOptions.WarnOfIgnored(line, options, $"with {_console.Name}") : [];

    private static int ExitCodeOf(PlayOutcome outcome, IPlayable test) => outcome.Verdict switch
    {
        Verdict.Skipped => ExitCodes.Interrupted,
        Verdict.Fail => ExitCodes.Refused,
        Verdict.Unclear when test.Played is { HasNoFramework: true } => ExitCodes.NotReachable,
        Verdict.Pass or Verdict.Weak => ExitCodes.Good,
        _ => ExitCodes.Broken,
    };

    private static async Task<PlayOutcome> ServeAsync(
        IPlayable test,
        RunPlan plan,
        ConsoleSettings settings,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var facts = ConsoleSession.FactsOf(settings, seed: 0);
        using var console = ConsoleSession.Open(settings, facts);
        using var signals = RunCommand.HandleSignals(console, stop.Cancel);
        using var loggers = LoggerFactoryBuilder.Create(
            new LogSettings(), new LoggingLevelSwitch(), new ConsoleLogSink(console));
        await using var player = new TestPlayer(test, plan, console, loggers);
        var outcome = await player.ServeAsync(console.Ended.WaitAsync(stop.Token));
        if (console.Ended.IsFaulted)
        {
            await console.Ended;
        }

        return outcome;
    }
}
