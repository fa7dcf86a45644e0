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

    /// <summary>The most characters of a line of standard input, which may be endless.</summary>
    public const int LineLengthMax = 2_000_000;

    // A file of another type has a mistake in every line.
    private const int MistakesMax = 20;

    // As lines are copied from the manual or from a shell.
    private const string Command = $"{CommandLineProgram.Name} {CtlCommand.Name} ";

    private JsonNode? _lastAction;

    /// <summary>Whether no line was run.</summary>
    public bool IsEmpty { get; private set; } = true;

    /// <returns>The exit code: that of the line that failed, if one did.</returns>
    public Task<int> RunAsync(string path, CancellationToken cancellationToken) =>
        path == StandardInput
            ? RunInputAsync(cancellationToken)
            : RunFileAsync(path, cancellationToken);

    /// <returns>The request; null for an empty line or a comment.</returns>
    private static CtlRequest? Read(string text)
    {
        var line = text.TrimStart('\uFEFF').Trim();
        line = line.StartsWith(Command, StringComparison.Ordinal) ? line[Command.Length..] : line;
        line = WithoutComment(line);
        var request = line.Length == 0 ? null : CtlRequest.Of(line);
        return request?.Problem is not null && line.AsSpan().ContainsAny("“”‘’")
            ? request with { Problem = "the line has curly quotes; use \" or '" }
            : request;
    }

    /// <summary>A # begins a comment where a word could begin, unless a number follows.</summary>
    private static string WithoutComment(string line)
    {
        if (line.StartsWith('#'))
        {
            return "";
        }

        var quote = '\0';
        for (var i = 1; i < line.Length; i++)
        {
            var beginsWord = char.IsWhiteSpace(line[i - 1]);
            if (quote != '\0')
            {
                quote = line[i] == quote ? '\0' : quote;
            }
            else if (line[i] == '"' || (line[i] == '\'' && (beginsWord || line[i - 1] == '=')))
            {
                quote = line[i];
            }
            else if (line[i] == '#' && beginsWord && !char.IsDigit(line.ElementAtOrDefault(i + 1)))
            {
                return line[..i].TrimEnd();
            }
        }

        return line;
    }

    /// <returns>The line, which is cut if it is too long; null at the end.</returns>
    private static string? ReadLine(StreamReader input)
    {
        var line = new StringBuilder();
        var character = input.Read();
        for (; character is not (-1 or '\n') && line.Length <= LineLengthMax;
            character = input.Read())
        {
            _ = line.Append((char)character);
        }

        return character == -1 && line.Length == 0 ? null : line.ToString();
    }

    private async Task<int> RunFileAsync(string path, CancellationToken cancellationToken)
    {
        string text;
        try
        {
            // A pipe may block; this lets Ctrl-C stop it.
            text = TextFile.Decode(await Task.Run(() => InputFile.Read(path))
                .WaitAsync(cancellationToken));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return Refuse($"{path}: {InputFile.DescribeError(path, error)}");
        }
        catch (FormatException error)
        {
            return Refuse($"{path}: {error.Message}");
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
            if (await RunLineAsync(place, request, cancellationToken) is > 0 and var code)
            {
                return code;
            }
        }

        return ExitCodes.Good;
    }

    private async Task<int> RunInputAsync(CancellationToken cancellationToken)
    {
        using var input = new StreamReader(context.OpenInput());
        var number = 0;
        while (await Task.Run(() => ReadLine(input)).WaitAsync(cancellationToken) is { } line)
        {
            var place = $"standard input:{++number}";
            var code = line.Length > LineLengthMax
                ? Refuse($"{place}: a line has at most {LineLengthMax} characters")
                : await RunLineAsync(place, Read(line), cancellationToken);
            if (code != ExitCodes.Good)
            {
                return code;
            }
        }

        return ExitCodes.Good;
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

        // What an action causes may be over before the next line begins to wait for it.
        if (request is { IsWait: true, Body: { } body } && _lastAction is not null)
        {
            _ = body.TryAdd("after", _lastAction.DeepClone());
        }

        var answer = await sender.SendAsync(request, cancellationToken);
        var code = (printer with { Place = place }).Print(request, answer);
        if (code == ExitCodes.Good && request.IsAction)
        {
            _lastAction = JsonNode.Parse(answer.Text)?["seq"];
        }

        return code;
    }

    private int Refuse(params string[] mistakes)
    {
        ConfigCommands.WriteLines(context.Error, mistakes.Select(SafeText.Of));
        return ExitCodes.Usage;
    }
}
