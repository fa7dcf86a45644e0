using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.CommandLine;

/// <summary>
/// Finds variables and flags in lines of a shell, a systemd unit, a Dockerfile, an environment
/// file or <c>ps</c>. A parser of shells would not do: <c>env</c> and <c>ps</c> print values with
/// blanks and without quotes.
/// </summary>
/// <param name="text">The text, with line feeds.</param>
/// <param name="firstLine">The number of its first line in the file.</param>
internal sealed partial class ShellFlags(string text, int firstLine = 1)
{
    // All other options of docker run take a value.
    private static readonly string[] DockerSwitches =
    [
        "--detach", "--init", "--interactive", "--no-healthcheck", "--oom-kill-disable",
        "--privileged", "--publish-all", "--quiet", "--read-only", "--rm", "--sig-proxy", "--tty",
    ];

    private readonly List<SavedWord> _words = [];

    // The words of containers that are agents or frameworks; they count only without others.
    private readonly List<SavedWord> _ofOthers = [];

    // Where the words of the current docker run begin; null outside of one.
    private int? _container;
    private int _at;
    private int _line = firstLine;
    private Place _place;

    // A quote around a whole command, as in sh -c "…"; 0 for none.
    private char _outerQuote;

    private enum Place
    {
        LineStart,
        Other,
        DockerOptions,
        DockerValue,

        /// <summary>Among the arguments of the master.</summary>
        Flags,
    }

    private bool IsAmongDockerOptions => _place is Place.DockerOptions or Place.DockerValue;

    /// <param name="areArguments">Whether the text begins among the master's arguments.</param>
    /// <exception cref="FormatException">A quote has no end.</exception>
    public List<SavedWord> Read(bool areArguments = false)
    {
        _place = areArguments ? Place.Flags : Place.LineStart;
        while (_at < text.Length)
        {
            var start = _at;
            ReadNext();
            _line += text.AsSpan(start, Math.Min(_at, text.Length) - start).Count('\n');
        }

        EndCommand();
        return _words.Count > 0 ? _words : _ofOthers;
    }

    /// <summary>Whether a value has something that a shell would replace.</summary>
    public static bool HasVariable(string value) =>
        !value.StartsWith('{') && Variable().IsMatch(value);

    private void ReadNext()
    {
        if (Gap().Match(text, _at) is { Success: true } gap)
        {
            _at += gap.Length;
        }
        else if (CommandEnd().Match(text, _at) is { Success: true } end)
        {
            EndCommand();
            (_at, _place) = (_at + end.Length, Place.LineStart);
            _outerQuote = end.Value == "\n" ? '\0' : _outerQuote;
        }
        else if (VariableStart().Match(text, _at) is { Success: true } variable)
        {
            Take(variable, variable.Groups["name"].Value + "=");
            _place = _place == Place.DockerValue ? Place.DockerOptions : _place;
        }
        else if (_place is Place.LineStart or Place.Flags
            && FlagStart().Match(text, _at) is { Success: true } flag)
        {
            Take(flag, flag.Groups["name"].Value);
            _place = Place.Flags;
        }
        else
        {
            SkipWord();
        }
    }

    private void SkipWord()
    {
        var word = (IsAmongDockerOptions ? DockerWord() : Word()).Match(text, _at).Value;
        _at += word.Length;
        _place = FindPlaceAfter(word);
        _container ??= IsAmongDockerOptions ? _words.Count : null;
        if (_outerQuote != '\0' && word.Contains(_outerQuote))
        {
            _outerQuote = '\0';
        }
        else if (word[0] is '"' or '\'' && word.Count(character => character == word[0]) == 1)
        {
            _outerQuote = word[0];
        }
    }

    private void EndCommand()
    {
        if (_container is { } first && _words.Skip(first).Any(word => word.IsOfOtherProgram))
        {
            _ofOthers.AddRange(_words.Skip(first));
            _words.RemoveRange(first, _words.Count - first);
        }

        _container = null;
    }

    private Place FindPlaceAfter(string word) => _place switch
    {
        Place.DockerValue => Place.DockerOptions,
        Place.DockerOptions when word[0] != '-' => Place.Flags,
        Place.DockerOptions => word.Contains('=') || DockerSwitches.Contains(word)
            || ShortSwitches().IsMatch(word) ? Place.DockerOptions : Place.DockerValue,
        _ when word.EndsWith("docker", StringComparison.Ordinal) || word == "podman" =>
            Skip(DockerRun()) ? Place.DockerOptions : Place.Other,
        _ when Master().IsMatch(word) || word is "CMD" or "ENTRYPOINT" => Place.Flags,
        Place.LineStart when word != "-" => Place.Other,
        _ => _place,
    };

    private bool Skip(Regex pattern)
    {
        var match = pattern.Match(text, _at);
        _at += match.Length;
        return match.Success;
    }

    /// <summary>Reads the value that follows a name.</summary>
    private void Take(Match start, string name)
    {
        _at += start.Length;
        var quote = start.Groups["quote"].Value is [var opened] ? opened
            : text.AsSpan(_at) is [('"' or '\'') and var own, ..] && own != _outerQuote
                ? text[_at++]
            : '\0';
        var (from, value) = (_at, quote != '\0' ? Unquote(quote) : ReadBare(name));
        _words.Add(new(name + value, _line)
        {
            HasVariable = quote != '\'' && HasVariable(text[from.._at]),
        });
    }

    private string ReadBare(string name)
    {
        if (!name.EndsWith('='))
        {
            return "";
        }

        // The output of env has no quotes around JSON of several lines, either.
        var end = IsAmongDockerOptions ? WordEnd() : ValueEnd();
        var length = FindJsonLength() ?? end.Match(text, _at).Index - _at;
        var outer = _outerQuote == '\0' ? -1 : text.IndexOf(_outerQuote, _at, length);
        var value = text.Substring(_at, outer < 0 ? length : outer - _at);
        _at += value.Length;
        return value;
    }

    private string Unquote(char quote)
    {
        var value = new StringBuilder();
        for (; _at < text.Length && text[_at] != quote; _at++)
        {
            if (quote == '"' && text.AsSpan(_at) is ['\\', '"' or '\\' or '$' or '`', ..])
            {
                _at++;
            }

            value.Append(text[_at]);
        }

        return _at++ < text.Length
            ? value.ToString()
            : throw new FormatException($"line {_line} has a quote without an end");
    }

    /// <returns>The length of a JSON object; null if none begins here.</returns>
    private int? FindJsonLength()
    {
        if (text.AsSpan(_at) is not ['{', ..])
        {
            return null;
        }

        var bytes = Encoding.UTF8.GetBytes(text[_at..]);
        try
        {
            var json = new Utf8JsonReader(bytes);
            json.Read();
            json.Skip();
            return Encoding.UTF8.GetCharCount(bytes, 0, (int)json.BytesConsumed);
        }
        catch (JsonException)
        {
            // The reader of the flag says what is wrong with it.
            return null;
        }
    }

    // Blanks, a line that goes on, a comment (also of systemd), or the punctuation of a list.
    [GeneratedRegex(@"\G([ \t\[\],]+|\\[ \t]*\n([ \t]*#.*\n)*|#.*|(?<=(\A|\n)[ \t]*);.*)")]
    private static partial Regex Gap();

    [GeneratedRegex(@"\G[\n;|&]")]
    private static partial Regex CommandEnd();

    [GeneratedRegex(@"\G.[^ \t\n,]*", RegexOptions.Singleline)]
    private static partial Regex Word();

    [GeneratedRegex("""\G("[^"\n]*"|'[^'\n]*'|[^ \t\n])+""")]
    private static partial Regex DockerWord();

    // A Dockerfile also has the form ENV NAME VALUE.
    [GeneratedRegex(
        """\G(Environment=|--env=)?(?<quote>["'])?(?<name>(MESOS|LIBPROCESS_SSL|SSL)_\w+)"""
        + @"(=|(?<=ENV[ \t]+\w+)[ \t]+)")]
    private static partial Regex VariableStart();

    [GeneratedRegex("""\G(?<quote>["'])?(?<name>--[a-z][a-z0-9_-]*=?)""")]
    private static partial Regex FlagStart();

    [GeneratedRegex("""mesos-master(\.sh)?["']?\z|\Amaster\z""")]
    private static partial Regex Master();

    [GeneratedRegex(@"\G[ \t]+(container[ \t]+)?(run|create)\b")]
    private static partial Regex DockerRun();

    [GeneratedRegex(@"\A-[ditPq]+\z")]
    private static partial Regex ShortSwitches();

    [GeneratedRegex(@"\s|\z")]
    private static partial Regex WordEnd();

    // A value without quotes ends before whatever cannot be a part of a name with blanks.
    [GeneratedRegex(
        """(?<![ \t])([ \t]+(["']?(--[a-z]|[A-Z][A-Z0-9_]*=)|-[a-zA-Z]\b|[#&|;<]|[0-9]?>"""
        + @"|\S*mesos-master|(exec|nohup|sudo|env|setsid)[ \t])"
        + @"|(?>[ \t]*)(\\?[ \t]*(\n|\z)|;(\s|\z)))")]
    private static partial Regex ValueEnd();

    [GeneratedRegex(@"(?<![\\$])(\$[({A-Za-z_]|`)")]
    private static partial Regex Variable();
}

/// <summary>A word such as <c>MESOS_QUORUM=2</c> or <c>--quorum=2</c>, without its quotes.
/// </summary>
/// <param name="Text">The word.</param>
/// <param name="Line">Its line; null if the file has no lines to speak of.</param>
internal sealed partial record SavedWord(string Text, int? Line)
{
    /// <summary>Whether only an agent or a framework has such a flag.</summary>
    public bool IsOfOtherProgram => OfOtherProgram().IsMatch(Text);

    /// <summary>Whether its value is unknown, because a shell would replace a part of it.</summary>
    public bool HasVariable { get; init; }

    [GeneratedRegex(@"\A(MESOS_|--)(master|containerizers)(=|\z)", RegexOptions.IgnoreCase)]
    private static partial Regex OfOtherProgram();
}
