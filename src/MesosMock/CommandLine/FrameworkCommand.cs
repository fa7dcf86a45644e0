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
        return arguments is [ScenarioCommand.Name, "run", ..] or [GradeCommand.Name, ..]
            && own.Length < arguments.Count
                ? (own, [.. arguments.Skip(own.Length + 1)])
                : (arguments, null);
    }

    /// <summary>What keeps a mock and its framework from starting.</summary>
    public static IEnumerable<string> FindProblems(string[]? framework)
    {
        if (framework is [] or ["", ..])
        {
            yield return "--: the framework's command is missing after it";
        }

        // PowerShell hands a script block on as these words.
        if (framework is [_, .. var words] && words.Contains("-encodedCommand")
            && words.Contains("-inputFormat"))
        {
            yield return "--: PowerShell took braces for a script block; write '{url}' in quotes";
        }

        if (MockAddress.FindTokenProblem(MockAddress.Token) is { } problem)
        {
            yield return $"MESOSMOCK_TOKEN: {problem}";
        }
    }
}
