using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Simulation;

namespace MesosMock.CommandLine;

/// <summary>
/// Finds variables and flags in shell lines, a systemd unit, a Dockerfile, an environment file or
/// <c>ps</c>. A shell parser would not work: <c>env</c> and <c>ps</c> print values with spaces and
/// without quotes.
/// </summary>
/// <param name="text">The text, with line feeds.</param>
/// <param name="firstLine">The line number in the file at which the text begins.</param>
internal sealed partial class ShellFlags(string text, int firstLine = 1)
{
    // The characters that a backslash escapes between double quotes.
    private const string EscapedInQuotes = "\"\\$`";

    // Patterns that end an unquoted value. Examples in order: --port or PORT=, 2>, nohup, a
    // newline.
    private const string NextAssignment = """["']?(--[a-z]|[A-Z][A-Z0-9_]*=)|-[a-zA-Z]\b""";
    private const string ShellSyntax = "[#&|;<]|[0-9]?>";
    private const string NextProgram = @"\S*mesos-master|(exec|nohup|sudo|env|setsid)[ \t]";
    private const string EndOfLineOrCommand = @"\\?[ \t]*(\n|\z)|;(\s|\z)";
    private const string NotAfterBlank = @"(?<![ \t])";
    private const string BlanksThenEnd = $@"(?>[ \t]*)({EndOfLineOrCommand})";
    private const string BlanksThenNextItem =
        $@"[ \t]+({NextAssignment}|{ShellSyntax}|{NextProgram})";

    // Patterns for the separators between words.
    private const string BlanksOrListMarks = @"[ \t\[\],]+";
    private const string Comment = "#.*";
    private const string LineContinuation = $@"\\[ \t]*\n([ \t]*{Comment}\n)*";
    private const string AfterIndentation = @"(?<=(\A|\n)[ \t]*)";
    private const string SystemdComment = $"{AfterIndentation};.*";

    // Patterns for the text before a value.
    private const string OptionalQuote = """(?<quote>["'])?""";
    private const string VariableName = @"(?<name>(MESOS|LIBPROCESS_SSL|SSL)_(?>\w+))";
    private const string BlanksAfterEnvName = @"(?<=ENV[ \t]+\w+)[ \t]+";

    // The options of docker run that take no value; all others take one.
    private static readonly string[] DockerSwitches =
    [
        "--detach", "--init", "--interactive", "--no-healthcheck", "--oom-kill-disable",
        "--privileged", "--publish-all", "--quiet", "--read-only", "--rm", "--sig-proxy", "--tty",
    ];

    private readonly ShellSubstitutions _substitutions = new(text);
    private readonly List<SavedWord> _words = [];

    // The flags and variables of agents, and of containers that run frameworks. They are used if no
    // others are found.
    private readonly List<SavedWord> _otherProgramWords = [];

    // Where the words of the current docker run or agent begin; null outside of one.
    private int? _commandStart;
    private bool _isInAgent;
    private bool _startsAgent;
    private bool _startsMaster;
    private int _position;
    private int _line = firstLine;
    private Place _place;

    // A quote around a whole command, as in sh -c "…"; null for none.
    private char? _outerQuote;

    // Caches the end position that each regex last found, since many values that end early at a
    // quote would search for that same position.
    private readonly Dictionary<Regex, int> _nextEnds = [];

    private enum Place
    {
        LineStart,
        Other,
        DockerOptions,
        DockerValue,

        /// <summary>The parser is among the arguments of a master or an agent.</summary>
        Flags,
    }

    /// <summary>Whether the text starts an agent with flags, and no master. Its variables are then
    /// the agent's, too.</summary>
    public bool StartsOnlyAgents => _startsAgent && !_startsMaster;

    /// <summary>The words of other programs that <see cref="Read"/> has left out.</summary>
    public List<SavedWord> SkippedWords => _words.Count > 0 ? _otherProgramWords : [];

    private bool CanFlagFollow => _place is Place.LineStart or Place.Flags;

    private bool IsAmongDockerOptions => _place is Place.DockerOptions or Place.DockerValue;

    /// <param name="areArguments">Whether the text begins among the master's arguments.</param>
    /// <exception cref="FormatException">A quote is not closed.</exception>
    public List<SavedWord> Read(bool areArguments = false)
    {
        _place = areArguments ? Place.Flags : Place.LineStart;
        while (_position < text.Length)
        {
            var start = _position;
            ReadNext();
            var end = Math.Min(_position, text.Length);
            _line += text.AsSpan(start..end).Count('\n');
        }

        EndCommand();
        return _words.Count > 0 ? _words : _otherProgramWords;
    }

    /// <summary>Whether a value has something that a shell would replace.</summary>
    public static bool HasVariable(string value)
    {
        var isJson = value.StartsWith('{');
        return !isJson && Variable().IsMatch(value);
    }

    private void ReadNext()
    {
        if (Gap().Match(text, _position) is { Success: true } gap)
        {
            _position += gap.Length;
        }
        else if (CommandEnd().Match(text, _position) is { Success: true } end)
        {
            EndCommand();
            _position += end.Length;
            _place = Place.LineStart;
            if (end.Value == "\n")
            {
                _outerQuote = null;
            }
        }
        else if (VariableStart().Match(text, _position) is { Success: true } variable)
        {
            ReadValue(variable, variable.Groups["name"].Value + "=");
            if (_place == Place.DockerValue)
            {
                _place = Place.DockerOptions;
            }
        }
        else if (CanFlagFollow && FlagStart().Match(text, _position) is { Success: true } flag)
        {
            ReadValue(flag, flag.Groups["name"].Value);
            _place = Place.Flags;
            _startsMaster |= _commandStart is null;
        }
        else
        {
            SkipWord();
        }
    }

    private void SkipWord()
    {
        var word = ReadWord();
        var isDocker = word.EndsWith("docker", StringComparison.Ordinal) || word == "podman";
        if (isDocker && !IsAmongDockerOptions)
        {
            SkipDockerRun();
        }
        else if (!IsAmongDockerOptions && IsAgent(word))
        {
            _place = Place.Flags;
            _isInAgent = true;
        }
        else
        {
            _place = FindPlaceAfter(word);
            _startsMaster |= !_isInAgent && Master().IsMatch(word);
        }

        if (IsAmongDockerOptions || _isInAgent)
        {
            _commandStart ??= _words.Count;
        }

        UpdateOuterQuote(word);
    }

    /// <returns>The next word. Among arguments, a dollar sign stands for each substitution.
    /// Other substitutions are read on, since <c>id=$(docker run …)</c> starts a master.</returns>
    private string ReadWord()
    {
        var isArgument = IsAmongDockerOptions || _place == Place.Flags;
        var separators = IsAmongDockerOptions ? " \t\n" : " \t\n,";
        var word = new StringBuilder();
        char? quote = null;
        do
        {
            if (isArgument && quote != '\'' && _substitutions.FindEnd(_position) is { } end)
            {
                word.Append('$');
                _position = end;
            }
            else
            {
                quote = FindQuoteAfterNext(quote);
                word.Append(text[_position]);
                _position++;
            }
        }
        while (_position < text.Length
            && !(quote is null ? separators : "\n").Contains(text[_position]));

        return word.ToString();
    }

    /// <summary>The quote that is open after the next character; null for none. The options of
    /// Docker may have quoted parts with blanks, such as <c>--label="a b"</c>.</summary>
    private char? FindQuoteAfterNext(char? open)
    {
        var next = text[_position];
        if (open is not null)
        {
            return next == open ? null : open;
        }

        if (!IsAmongDockerOptions || !IsQuote(next))
        {
            return null;
        }

        var rest = text.AsSpan(_position + 1);
        var end = rest.IndexOfAny(next, '\n');
        return end >= 0 && rest[end] == next ? next : null;
    }

    private void UpdateOuterQuote(string word)
    {
        var closesQuote = _outerQuote is { } quote && word.Contains(quote);
        var first = word[0];
        var opensQuote = IsQuote(first) && !word[1..].Contains(first);
        if (closesQuote)
        {
            _outerQuote = null;
        }
        else if (opensQuote)
        {
            _outerQuote = first;
        }
    }

    /// <summary>Ends a shell command, and sets its flags aside if it runs an agent or a framework
    /// instead of a master.</summary>
    private void EndCommand()
    {
        if (_commandStart is not { } start)
        {
            return;
        }

        var own = _words[start..];
        if (_isInAgent || own.Exists(word => word.IsOfOtherProgram))
        {
            _otherProgramWords.AddRange(own);
            _words.RemoveRange(start, own.Count);
            _startsAgent |= _isInAgent && own.Count > 0;
        }
        else
        {
            _startsMaster |= own.Count > 0;
        }

        _commandStart = null;
        _isInAgent = false;
    }

    private static bool IsAgent(string word) =>
        Agent().IsMatch(word.Replace(WireNames.OldAgentWord, "agent", StringComparison.Ordinal));

    private Place FindPlaceAfter(string word)
    {
        if (_place == Place.DockerValue)
        {
            return Place.DockerOptions;
        }

        if (_place == Place.DockerOptions)
        {
            return FindPlaceAfterDockerWord(word);
        }

        if (Master().IsMatch(word) || word is "CMD" or "ENTRYPOINT")
        {
            return Place.Flags;
        }

        // The dash of a YAML list does not count as the first word of its line.
        var isFirstWord = _place == Place.LineStart && word != "-";
        return isFirstWord ? Place.Other : _place;
    }

    private static Place FindPlaceAfterDockerWord(string word)
    {
        var isImage = word[0] != '-';
        if (isImage)
        {
            return Place.Flags;
        }

        var isSwitch = DockerSwitches.Contains(word) || ShortSwitches().IsMatch(word);
        return isSwitch || word.Contains('=') ? Place.DockerOptions : Place.DockerValue;
    }

    private static bool IsQuote(char character) => character is '"' or '\'';

    /// <summary>Skips "run" or "create" after "docker".</summary>
    private void SkipDockerRun()
    {
        var run = DockerRun().Match(text, _position);
        _position += run.Length;
        _place = run.Success ? Place.DockerOptions : Place.Other;
    }

    /// <summary>Reads the value that follows the name of a flag or variable.</summary>
    private void ReadValue(Match start, string name)
    {
        _position += start.Length;
        var quoteBeforeName = start.Groups["quote"];
        var quote = quoteBeforeName.Success ? quoteBeforeName.Value[0] : ReadOpeningQuote();
        var valueStart = _position;
        var value = quote is null ? ReadBare(name) : ReadQuoted(quote.Value);
        var isLiteral = quote is '\'';
        _words.Add(new SavedWord(name + value, _line)
        {
            HasVariable = !isLiteral && HasVariable(text[valueStart.._position]),
        });
    }

    /// <returns>The quote that begins a value; null if the value has none.</returns>
    private char? ReadOpeningQuote()
    {
        if (_position == text.Length)
        {
            return null;
        }

        var next = text[_position];
        if (!IsQuote(next) || next == _outerQuote)
        {
            return null;
        }

        _position++;
        return next;
    }

    private string ReadBare(string name)
    {
        var isSwitch = !name.EndsWith('=');
        if (isSwitch)
        {
            return "";
        }

        // An unquoted JSON value may span several lines, as in the output of env.
        var jsonEnd = _position + FindJsonLength();
        var end = IsAmongDockerOptions ? WordEnd() : ValueEnd();
        var start = _position;
        while (_position < (jsonEnd ?? FindNext(end)) && text[_position] != _outerQuote)
        {
            var substitutionEnd = jsonEnd is null ? _substitutions.FindEnd(_position) : null;
            _position = substitutionEnd ?? _position + 1;
        }

        return text[start.._position];
    }

    private int FindNext(Regex end)
    {
        if (!_nextEnds.TryGetValue(end, out var next) || next < _position)
        {
            var match = end.Match(text, _position);
            next = match.Success ? match.Index : text.Length;
            _nextEnds[end] = next;
        }

        return next;
    }

    /// <summary>Reads up to the closing quote, and skips that.</summary>
    private string ReadQuoted(char quote)
    {
        var value = new StringBuilder();
        while (_position < text.Length && text[_position] != quote)
        {
            if (quote == '"' && _substitutions.FindEnd(_position) is { } end)
            {
                value.Append(text.AsSpan(_position..end));
                _position = end;
                continue;
            }

            if (quote == '"' && IsAtEscape())
            {
                _position++;
            }

            value.Append(text[_position]);
            _position++;
        }

        if (_position == text.Length)
        {
            throw new FormatException($"line {_line} has a quote without an end");
        }

        _position++;
        return value.ToString();
    }

    private bool IsAtEscape() =>
        text.AsSpan(_position) is ['\\', var escaped, ..] && EscapedInQuotes.Contains(escaped);

    /// <returns>The length of a JSON object; null if none begins here.</returns>
    private int? FindJsonLength()
    {
        if (text.AsSpan(_position) is not ['{', ..])
        {
            return null;
        }

        try
        {
            // Encodes only part of the remaining text: encoding all of it for each JSON value would
            // take quadratic time.
            var rest = text.Length - _position;
            for (var length = 1; ; length = Math.Min(rest, 2 * length))
            {
                var bytes = Encoding.UTF8.GetBytes(text, _position, length);
                var json = new Utf8JsonReader(bytes, isFinalBlock: length == rest, state: default);
                if (json.Read() && json.TrySkip())
                {
                    return Encoding.UTF8.GetCharCount(bytes, 0, (int)json.BytesConsumed);
                }
            }
        }
        catch (JsonException)
        {
            // Invalid JSON is reported later, by the code that interprets the flag.
            return null;
        }
    }

    [GeneratedRegex($@"\G({BlanksOrListMarks}|{LineContinuation}|{Comment}|{SystemdComment})")]
    private static partial Regex Gap();

    [GeneratedRegex(@"\G[\n;|&]")]
    private static partial Regex CommandEnd();

    // Matches a variable up to its value, such as MESOS_QUORUM= or Environment="MESOS_QUORUM=.
    // A Dockerfile also has the form ENV NAME VALUE.
    [GeneratedRegex(
        $@"\G(Environment=|--env=)?{OptionalQuote}{VariableName}(=|{BlanksAfterEnvName})")]
    private static partial Regex VariableStart();

    [GeneratedRegex($@"\G{OptionalQuote}(?<name>--[a-z][a-z0-9_-]*=?)")]
    private static partial Regex FlagStart();

    [GeneratedRegex("""mesos-master(\.sh)?[)`]?["']?\z|\Amaster\z""")]
    private static partial Regex Master();

    [GeneratedRegex("""mesos-agent(\.sh)?[)`]?["']?\z""")]
    private static partial Regex Agent();

    [GeneratedRegex(@"\G[ \t]+(container[ \t]+)?(run|create)\b")]
    private static partial Regex DockerRun();

    [GeneratedRegex(@"\A-[ditPq]+\z")]
    private static partial Regex ShortSwitches();

    [GeneratedRegex(@"\s|\z")]
    private static partial Regex WordEnd();

    // A value without quotes may contain blanks, as in --cluster=My Cluster. This finds its end.
    [GeneratedRegex($"{NotAfterBlank}({BlanksThenNextItem}|{BlanksThenEnd})")]
    private static partial Regex ValueEnd();

    // Matches the start of $NAME, ${NAME}, $(command), `command` or <(command), unless escaped.
    [GeneratedRegex(@"(?<![\\$])(\$[({A-Za-z_]|`|\A<\()")]
    private static partial Regex Variable();
}

/// <summary>A word such as <c>MESOS_QUORUM=2</c> or <c>--quorum=2</c>, without its quotes.
/// </summary>
/// <param name="Text">The word.</param>
/// <param name="Line">The word's line number; null if the format is not made of lines.</param>
internal sealed partial record SavedWord(string Text, int? Line)
{
    /// <summary>Whether only an agent or a framework has such a flag.</summary>
    public bool IsOfOtherProgram => OfOtherProgram().IsMatch(Text);

    /// <summary>Whether the word's value is unknown, because a shell would expand part of
    /// it.</summary>
    public bool HasVariable { get; init; }

    [GeneratedRegex(@"\A(MESOS_|--)(master|containerizers)(=|\z)", RegexOptions.IgnoreCase)]
    private static partial Regex OfOtherProgram();
}
