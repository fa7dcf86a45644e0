using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Reports;

/// <summary>Formats trouble at the framework's start for a terminal.</summary>
internal static class StartText
{
    private const int RunningLinesMax = 5;

    /// <summary>The notice that is printed as soon as the trouble is known.</summary>
    /// <param name="trouble">The trouble.</param>
    /// <param name="logFile">The file with the whole output; null for none.</param>
    public static List<string> Notice(StartTrouble trouble, string? logFile)
    {
        var output = trouble.Output;
        var wait = trouble.HasCrashed ? "" : "; still waiting";
        var wrote = output.Count == 0 ? "It wrote nothing." : "It wrote last:";
        var shown = trouble.ExitCode is null ? output.TakeLast(RunningLinesMax) : output;
        return
        [
            .. Wrap("", $"the framework {trouble.Text}{wait}. {wrote}"),
            .. QuoteOutput(shown),
            .. Advise("  ", trouble.LikelyCause, output.Count == 0 ? null : logFile),
        ];
    }

    /// <summary>The lines of a report that follow the framework's output.</summary>
    /// <param name="indent">Begins each line.</param>
    /// <param name="cause">The likely cause; null for none.</param>
    /// <param name="logFile">The file with the whole output; null for none.</param>
    public static List<string> Advise(string indent, string? cause, string? logFile)
    {
        List<string> lines = cause is null ? [] : [.. Wrap(indent, $"likely cause: {cause}")];
        if (logFile is not null)
        {
            // The path is not wrapped, so that it can be copied.
            lines.Add(SafeText.Of($"{indent}log: {logFile}"));
        }

        return lines;
    }
}
