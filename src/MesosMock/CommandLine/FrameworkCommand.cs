using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The framework's command, which follows <c>--</c>.</summary>
internal static class FrameworkCommand
{
    public const string PutSeparator = "put -- before your framework's command";

    /// <summary>Separates the program's own arguments from the framework's command.</summary>
    /// <returns>The command is null without <c>--</c>, or if no framework is started.</returns>
    public static (IReadOnlyList<string> Own, string[]? Framework) Split(
        IReadOnlyList<string> arguments)
    {
        string[] own = [.. arguments.TakeWhile(word => word != "--")];
        var hasSeparator = own.Length < arguments.Count;
        var isScenarioRun = arguments is [ScenarioCommand.Name, "run", ..];
        var hasNoCommandName = arguments is [var first, ..] && first.StartsWith('-');
        var startsFramework = isScenarioRun
            || hasNoCommandName
            || arguments is ["run" or GradeCommand.Name or ExploreCommand.Name, ..];
        if (!hasSeparator || !startsFramework)
        {
            return (arguments, null);
        }

        string[] framework = [.. arguments.Skip(own.Length + 1)];
        return (own, framework);
    }

    /// <summary>The errors in the framework's command, which follows <c>--</c>.</summary>
    public static IEnumerable<string> FindProblems(IReadOnlyList<string>? framework)
    {
        if (framework is [] or ["", ..])
        {
            yield return "--: the framework's command is missing after it";
        }

        // With the mask for a password, a correct framework would fail.
        foreach (var (name, value) in Secrets.MaskIn(framework ?? []).Hidden)
        {
            if (value == Secrets.Mask)
            {
                yield return SafeText.Of($"--: replace {Secrets.Mask} with the secret of {name}");
            }
        }

        // PowerShell passes a script block as these arguments.
        if (framework is not null && framework.Contains("-encodedCommand")
            && framework.Contains("-inputFormat"))
        {
            yield return "--: PowerShell took braces for a script block; write '{url}' in quotes";
        }
    }

    /// <summary>Why a command cannot be started; null if no problem is found.</summary>
    public static string? FindStartProblem(string[] framework, string? folder)
    {
        return FindProblems(framework).FirstOrDefault()
            ?? ProgramCheck.FindProblem(framework, folder);
    }

    /// <summary>Whether the tasks of a framework's command keep running, as they do in a scenario.
    /// They do not in a configuration of the original Mesosmock, whose ratios say how tasks end.
    /// </summary>
    public static bool KeepsTasksRunning(ClusterOptions configured) =>
        !configured.TaskState.NeedsRunTimes()
        || configured.TaskRules.Any(rule => rule.RunFor is not null);

    /// <summary>Runs a command that starts mocks, and reports why one could not be started.
    /// </summary>
    public static async Task<int> RunAsync(
        CommandContext context,
        Func<ParseResult, CancellationToken, Task<int>> run,
        ParseResult line,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var hangUp = new HangUp(stop);
        try
        {
            return await run(line, stop.Token);
        }
        catch (Exception error) when (error is IOException
            || (error is OperationCanceledException && stop.IsCancellationRequested))
        {
            return End(context, OutcomeOf(error));
        }
    }

    /// <summary>The outcome of a run that an exception has ended.</summary>
    public static RunOutcome OutcomeOf(Exception error) => error switch
    {
        OperationCanceledException => RunOutcome.Interrupted,
        IOException => new(ExitCodes.Usage, error.Message),
        _ when error.GetBaseException() is OutOfMemoryException =>
            new(ExitCodes.Usage, OutOfMemoryExit.Message),
        _ => RunOutcome.InternalError,
    };

    /// <summary>Prints the last line.</summary>
    /// <returns>The exit code.</returns>
    public static int End(CommandContext context, RunOutcome outcome)
    {
        var isMistake = outcome.ExitCode == ExitCodes.Usage;
        (isMistake ? context.Error : context.Output).WriteLine(outcome.Line);
        return outcome.ExitCode;
    }
}
