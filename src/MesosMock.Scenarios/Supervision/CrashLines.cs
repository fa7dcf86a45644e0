using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Chooses the few lines of a dead framework's output that a story has room for: the last
/// ones, but of a stack trace only the error and the frame that raised it.</summary>
internal static partial class CrashLines
{
    private const int LinesMax = 12;

    public static string[] Choose(IEnumerable<OutputLine> output)
    {
        // Lines such as Python's ^^^^ say nothing without their neighbours.
        var telling = output.Where(line => line.Text.Any(char.IsLetterOrDigit));
        var last = telling.GroupBy(line => line.Source)
            .SelectMany(WithoutLaterFrames)
            .OrderBy(line => line.Number)
            .TakeLast(LinesMax);

        // Two pipes have no common order, so the stack trace on stderr is put last.
        return [.. last.OrderBy(line => line.Source).Select(line => line.Text)];
    }

    /// <summary>Python prints the frame that raised the error last, so it needs no such care.
    /// </summary>
    private static IEnumerable<OutputLine> WithoutLaterFrames(IEnumerable<OutputLine> lines)
    {
        var isInTrace = false;
        foreach (var line in lines)
        {
            var isFrame = Frame().IsMatch(line.Text);
            var isSeparator = Separator().IsMatch(line.Text);
            if (!isSeparator && !(isFrame && isInTrace))
            {
                yield return line;
            }

            isInTrace = isFrame || (isInTrace && isSeparator);
        }
    }

    /// <summary>A frame of .NET, Java or Node.js, or the file and line of one of Go.</summary>
    [GeneratedRegex(@"^\s+(at \S|\S+\.go:\d+)")]
    private static partial Regex Frame();

    /// <summary>A line between frames, such as <c>--- End of stack trace ---</c> or
    /// <c>... 12 more</c>, or the function of a frame of Go.</summary>
    [GeneratedRegex(@"^\s*--- End of |^\s+\.\.\. \d+ |^goroutine \d+ \[|^created by "
        + @"|^[\w/]+\.[^\s(]*\(.*\)$")]
    private static partial Regex Separator();
}
