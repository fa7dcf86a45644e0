namespace MesosMock.Simulation.Views;

/// <summary>The process of a real task, or of its custom executor.</summary>
/// <param name="Sandbox">The sandbox directory; null until the process is started.</param>
/// <param name="Id">The process id; null unless it runs.</param>
/// <param name="IsPaused">Whether the process received SIGSTOP.</param>
internal sealed record ProcessView(string? Sandbox, int? Id, bool IsPaused);

/// <summary>The tail of the output of a real task, or of its custom executor.</summary>
/// <param name="Sandbox">The directory with the whole files.</param>
/// <param name="Stdout">The end of <c>stdout</c>.</param>
/// <param name="Stderr">The end of <c>stderr</c>.</param>
internal sealed record TaskOutput(string Sandbox, string Stdout, string Stderr)
{
    /// <summary>The lines of a task's output file, made safe to print in a terminal.</summary>
    public static IEnumerable<string> LinesOf(string text)
    {
        if (text.Length == 0)
        {
            return [];
        }

        var lines = EscapeFilter.Strip(text).ReplaceLineEndings("\n").TrimEnd('\n').Split('\n');
        return lines
            .Select(line => line.Replace("\t", "    ", StringComparison.Ordinal))
            .Select(line => SafeText.Of(line));
    }
}

/// <summary>Gives a console the output of real tasks.</summary>
internal interface ITaskOutputs
{
    /// <param name="task">A real task.</param>
    /// <param name="take">Receives the output, on any thread; null if there is none.</param>
    void ReadOutput(TaskView task, Action<TaskOutput?> take);
}
