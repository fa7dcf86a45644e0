using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The framework's command, which follows <c>--</c>.</summary>
internal static class FrameworkCommand
{
    /// <summary>Separates the program's own arguments from the framework's command.</summary>
    /// <returns>The command is null without <c>--</c>, or if no framework is started.</returns>
    public static (IReadOnlyList<string> Own, string[]? Framework) Split(
        IReadOnlyList<string> arguments)
    {
        string[] own = [.. arguments.TakeWhile(word => word != "--")];
        var hasSeparator = own.Length < arguments.Count;
        var isScenarioRun = arguments is [ScenarioCommand.Name, "run", ..];
        var startsFramework =
            isScenarioRun || arguments is [GradeCommand.Name or ExploreCommand.Name, ..];
        if (!hasSeparator || !startsFramework)
        {
            return (arguments, null);
        }

        string[] framework = [.. arguments.Skip(own.Length + 1)];
        return (own, framework);
    }

    /// <summary>Runs a command that starts mocks, and reports why one could not be started.
    /// </summary>
    public static async Task<int> RunAsync(
        CommandContext context,
        Func<ParseResult, CancellationToken, Task<int>> run,
        ParseResult line,
        CancellationToken cancellationToken)
    {
        try
        {
            return await HangUp.RunAsync(token => run(line, token), cancellationToken);
        }
        catch (IOException error)
        {
            await context.Error.WriteLineAsync(SafeText.Of(error.Message));
            return ExitCodes.Usage;
        }
    }
}
