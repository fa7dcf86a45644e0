using System.Text;
using System.Text.Json.Nodes;

namespace MesosMock.CommandLine;

/// <summary>
/// <c>ctl --file</c>: runs lines one after the other, and stops at the first that fails. A file is
/// checked as a whole first. Lines of standard input run as they come.
/// </summary>
internal sealed class CtlScript(CtlSender sender, CtlPrinter printer, CommandContext context)
{
    public const string StandardInput = "-";

    /// <summary>The maximum length of a line of standard input, which may be endless.</summary>
    public const int LineLengthMax = 2_000_000;

    // The reported mistakes are limited: a file that is no ctl script has one in every line.
    private const int MistakesMax = 20;

    // The prefix of ctl script lines that were copied from the manual or from a shell.
    private const string Command = $"{CommandLineProgram.Name} {CtlCommand.Name} ";

    private readonly CtlFailures _failures = new();
    private JsonNode? _lastActionSequence;

    /// <summary>Whether no line of the ctl script was run.</summary>
    public bool IsEmpty { get; private set; } = true;

    /// <returns>The exit code: that of the line that failed, if one did.</returns>
    public async Task<int> RunAsync(string path, CancellationToken cancellationToken)
    {
        var code = await (path == StandardInput
            ? RunInputAsync(cancellationToken)
            : RunFileAsync(path, cancellationToken));
        if (code != ExitCodes.Good || _failures is not { LastWait: { } wait, Place: { } place })
        {
            return code;
        }

        var answer = await sender.SendAsync(wait, cancellationToken);
        if (answer.IsGood)
        {
            return ExitCodes.Good;
        }

        code = (printer with { Place = place }).Print(wait, answer);
        var outcome = new RunOutcome(code, $"the mock saw no recovery from the failure of {place}");
        await context.Error.WriteLineAsync(outcome.Line);
        return outcome.ExitCode;
    }

    /// <returns>The request; null for an empty line or a comment.</returns>
    private static CtlRequest? Read(string text)
    {
        var line = text.Trim();
        if (line.Contains('\r'))
        {
            // A comment would hide all the commands after it.
            return CtlRequest.Refused("the lines end with CR alone; save the file with LF or CRLF");
        }

        if (line.StartsWith(Command, StringComparison.Ordinal))
        {
            line = line[Command.Length..];
        }

        line = WithoutComment(line);
        if (line.Length == 0)
        {
            return null;
        }

        var request = CtlRequest.FromLine(line);
        if (request.Problem is not null && line.AsSpan().ContainsAny("“”‘’"))
        {
            return request with { Problem = "the line has curly quotes; use \" or '" };
        }

        return request;
    }

    /// <summary>A # begins a comment where a word could begin, unless a number follows.</summary>
    private static string WithoutComment(string line)
    {
        if (line.StartsWith('#'))
        {
            return "";
        }

        char? openQuote = null;
        for (var i = 1; i < line.Length; i++)
        {
            var previous = line[i - 1];
            var current = line[i];
            var next = line.ElementAtOrDefault(i + 1);
            if (openQuote is not null)
            {
                if (current == openQuote)
                {
                    openQuote = null;
                }
            }
            else if (OpensQuote(previous, current))
            {
                openQuote = current;
            }
            else if (current == '#' && char.IsWhiteSpace(previous) && !char.IsDigit(next))
            {
                return line[..i].TrimEnd();
            }
        }

        return line;
    }

    private static bool OpensQuote(char previous, char current) => current switch
    {
        '"' => true,
        '\'' => char.IsWhiteSpace(previous) || previous == '=',
        _ => false,
    };

    /// <summary>Reads on another thread, so that Ctrl-C can stop a read that blocks.</summary>
    private static Task<string?> ReadLineAsync(
        StreamReader input, CancellationToken cancellationToken) =>
        Task.Run(() => TextFile.Read(() => ReadLine(input))).WaitAsync(cancellationToken);

    /// <returns>The line, which is cut if it is too long; null at the end.</returns>
    private static string? ReadLine(StreamReader input)
    {
        const int EndOfInput = -1;
        var line = new StringBuilder();
        var character = input.Read();
        while (character is not (EndOfInput or '\n') && line.Length <= LineLengthMax)
        {
            line.Append((char)character);
            character = input.Read();
        }

        return character == EndOfInput && line.Length == 0 ? null : line.ToString();
    }

    private async Task<int> RunFileAsync(string path, CancellationToken cancellationToken)
    {
        // Reads on another thread, so that Ctrl-C works even if a pipe blocks.
        var problem = "";
        var reading = Task.Run(() => ScenarioReader.ReadText(path, out problem));
        if (await reading.WaitAsync(cancellationToken) is not { } text)
        {
            return Refuse(problem);
        }

        var lines = text.Split('\n')
            .Select((line, index) => (Place: $"{path}:{index + 1}", Request: Read(line)));
        string[] mistakes =
        [
            .. lines.Where(line => line.Request?.Problem is not null).Take(MistakesMax)
                .Select(line => $"{line.Place}: {line.Request?.Problem}"),
        ];
        if (mistakes.Length > 0)
        {
            return Refuse(mistakes);
        }

        foreach (var (place, request) in lines)
        {
            var code = await RunLineAsync(place, request, cancellationToken);
            if (code != ExitCodes.Good)
            {
                return code;
            }
        }

        return ExitCodes.Good;
    }

    private async Task<int> RunInputAsync(CancellationToken cancellationToken)
    {
        using var input = TextFile.Open(context.OpenInput());
        for (var number = 1; ; number++)
        {
            var place = $"standard input:{number}";
            string? line;
            try
            {
                line = await ReadLineAsync(input, cancellationToken);
            }
            catch (FormatException error)
            {
                return Refuse($"{place}: {error.Message}");
            }

            if (line is null)
            {
                return ExitCodes.Good;
            }

            if (line.Length > LineLengthMax)
            {
                return Refuse($"{place}: a line has at most {LineLengthMax} characters");
            }

            var code = await RunLineAsync(place, Read(line), cancellationToken);
            if (code != ExitCodes.Good)
            {
                return code;
            }
        }
    }

    private async Task<int> RunLineAsync(
        string place, CtlRequest? request, CancellationToken cancellationToken)
    {
        if (request is null)
        {
            return ExitCodes.Good;
        }

        IsEmpty = false;
        if (request.Problem is { } problem)
        {
            return Refuse($"{place}: {problem}");
        }

        // A wait searches the journal from the script's last action on, since that action's effects
        // may be over before the wait begins.
        if (request.IsWait && _lastActionSequence is not null)
        {
            request.Body?.TryAdd("after", _lastActionSequence.DeepClone());
        }

        var answer = await sender.SendAsync(request, cancellationToken);
        var code = (printer with { Place = place }).Print(request, answer);
        if (code != ExitCodes.Good)
        {
            return code;
        }

        if (request.IsAction)
        {
            _lastActionSequence = JsonNode.Parse(answer.Text)?["seq"];
        }

        _failures.Add(place, request);
        return code;
    }

    private int Refuse(params string[] mistakes)
    {
        ConfigCommands.WriteLines(context.Error, mistakes.Select(SafeText.Of));
        return ExitCodes.Usage;
    }
}
