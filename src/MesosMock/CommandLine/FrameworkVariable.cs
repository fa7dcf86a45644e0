namespace MesosMock.CommandLine;

/// <summary>An argument of <c>--env</c> or <c>--task-env</c>.</summary>
/// <param name="Name">The variable's name.</param>
/// <param name="Value">The value with its placeholders; null for that of this process.</param>
internal sealed record FrameworkVariable(string Name, string? Value)
{
    /// <summary>The argument for a printed command: only the name, if the value may be a
    /// secret.</summary>
    public string Shown => IsHidden ? Name : $"{Name}={Value}";

    public bool IsHidden => Value is null || !Secrets.IsPrinted(Name, Value);

    public static FrameworkVariable Parse(string text)
    {
        var parts = text.Split('=', 2);
        return new(Name: parts[0], Value: parts.ElementAtOrDefault(1));
    }

    /// <summary>An argument of <c>--env</c> may also have its value in a variable, see
    /// <see cref="ChildProcess.PassedPrefix"/>.</summary>
    public static FrameworkVariable Parse(string option, string text)
    {
        var variable = Parse(text);
        var passed = option == SupervisorOptions.VariablesName
            ? Environment.GetEnvironmentVariable(ChildProcess.PassedPrefix + variable.Name)
            : null;
        return variable with { Value = variable.Value ?? passed };
    }

    /// <returns>Null if no value is given, and this process has no such variable.</returns>
    public string? FindValue() => Value ?? Environment.GetEnvironmentVariable(Name);

    public KeyValuePair<string, string> Resolve() => new(Name, FindValue() ?? "");
}
