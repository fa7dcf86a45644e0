namespace MesosMock.Simulation.Actions;

/// <summary>A call or event at which a breakpoint stops. Null stands for any value.</summary>
internal sealed record AwaitedMessage(
    string Type, string? State, TaskLabel? Task, string? Framework);

internal static class BreakpointText
{
    /// <summary>Such as <c>UPDATE or KILL of task web-1</c>. The keys set only breakpoints of this
    /// kind, and another one keeps the expression that the user has typed.</summary>
    /// <param name="expression">The breakpoint's expression.</param>
    /// <param name="messages">The messages that are all that it asks for; else none.</param>
    public static string Describe(string expression, IReadOnlyList<AwaitedMessage> messages)
    {
        var owners = messages.Select(message => (message.Task, message.Framework)).Distinct();
        if (owners.ToList() is not [var (task, framework)]
            || messages.Any(message => message.Type.Contains('*')))
        {
            return expression;
        }

        var types = messages.Select(message => $"{message.Type} {message.State}".TrimEnd());
        var ofTask = task is { Text: var label } ? $" of task {label}" : "";
        var ofFramework = framework is null ? "" : $" of framework {ShortNames.Of(framework)}";
        return string.Join(" or ", types) + ofTask + ofFramework;
    }
}
