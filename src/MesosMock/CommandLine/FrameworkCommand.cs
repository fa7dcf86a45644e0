namespace MesosMock.CommandLine;

/// <summary>The framework's command, which follows <c>--</c>.</summary>
internal static class FrameworkCommand
{
    /// <summary>Takes it off the arguments.</summary>
    /// <returns>Null for it if there is no <c>--</c>, or if no framework is started.</returns>
    public static (IReadOnlyList<string> Own, string[]? Framework) Split(
        IReadOnlyList<string> arguments)
    {
        string[] own = [.. arguments.TakeWhile(word => word != "--")];
        return arguments is [ScenarioCommand.Name, "run", ..]
                or [GradeCommand.Name or ExploreCommand.Name, ..]
            && own.Length < arguments.Count
                ? (own, [.. arguments.Skip(own.Length + 1)])
                : (arguments, null);
    }

    /// <summary>Runs a command that starts mocks, and reports why one could not be started.
    /// </summary>
    public static async Task<int> RunAsync(
        CommandContext context,
        Func<CancellationToken, Task<int>> run,
        CancellationToken cancellationToken)
    {
        try
        {
            return await HangUp.RunAsync(run, cancellationToken);
        }
        catch (IOException error)
        {
            await context.Error.WriteLineAsync(SafeText.Of(error.Message));
            return ExitCodes.Usage;
        }
    }
}
