namespace MesosMock.Scenarios.Reports;

/// <summary>The command that repeats a test.</summary>
/// <param name="Words">The program and its arguments, without secrets; empty for none.</param>
/// <param name="Notes">Sentences that say what the user must add.</param>
internal sealed record PrintedCommand(IReadOnlyList<string> Words, IReadOnlyList<string> Notes)
{
    public static PrintedCommand None { get; } = new([], []);

    public string Line => Shell.Current.LineOf(Words);

    /// <summary>The command that opens the test in the console.</summary>
    public PrintedCommand InConsole()
    {
        if (Words is [])
        {
            return this;
        }

        string[] own = [.. Words.TakeWhile(word => word != "--")];
        return new([.. own, TerminalLines.ConsoleFlag, .. Words.Skip(own.Length)], Notes);
    }
}
