using System.Buffers;
using System.Text;

namespace MesosMock.Simulation.Actions;

/// <summary>Parses one line of the action language.</summary>
internal sealed class ActionLineParser(ClusterAction action, IReadOnlyList<string> words, int start)
{
    private const string Option = "--";

    private static readonly SearchValues<char> KeyCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-");

    private readonly List<Selector> _selectors = [];
    private readonly ActionArguments _arguments = new();
    private readonly List<KeyValuePair<string, string>> _pairs = [];
    private int _position = start;

    private ActionInfo Info => action.Info;

    /// <summary>Parses a line.</summary>
    /// <param name="line">For example <c>agents kill agent(S2)</c>.</param>
    /// <param name="parsed">The parsed line; null if it is refused.</param>
    /// <returns>Why the line is invalid; null if it is valid.</returns>
    public static ActionRefusal? Parse(string line, out ParsedAction? parsed)
    {
        parsed = null;
        if (ActionLexer.Split(line) is not { } words)
        {
            return ActionRefusal.Bad("a quote or a parenthesis is not closed");
        }

        var refusal = ActionNames.Parse(words, out var action, out var wordsInName);
        if (refusal is not null)
        {
            return refusal;
        }

        var parser = new ActionLineParser(action!, words, wordsInName); // found, or refused above
        return parser.ReadWords() ?? parser.Complete(out parsed);
    }

    private ActionRefusal? ReadWords()
    {
        while (_position < words.Count)
        {
            var word = NextWord();
            if (ReadWord(word) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    private string NextWord() => words[_position++];

    private ActionRefusal? ReadWord(string word)
    {
        if (word.StartsWith(Option, StringComparison.Ordinal) && word.Length > Option.Length)
        {
            return ReadOption(word[Option.Length..]);
        }

        // "for 30s" needs no dashes.
        if (FindParameter(word) is { Name: "for" } && _position < words.Count)
        {
            return Set(word, NextWord());
        }

        if (Info.Targets is not null && SelectorParser.IsMeant(word))
        {
            return ReadSelector(word);
        }

        var equals = IndexOfEquals(word);
        if (equals > 0)
        {
            var name = word[..equals];
            if (Info.TakesPairs || FindParameter(name) is not null)
            {
                return Set(name, word[(equals + 1)..]);
            }
        }

        return ReadPositional(word, equals);
    }

    /// <summary><c>--name=value</c>, <c>--name value</c>, or a flag alone.</summary>
    private ActionRefusal? ReadOption(string word)
    {
        var equals = IndexOfEquals(word);
        if (equals >= 0)
        {
            return Set(word[..equals], word[(equals + 1)..]);
        }

        if (FindParameter(word) is { Type: ParameterType.Flag })
        {
            return Set(word, "true");
        }

        if (FindParameter(word) is null && !Info.TakesPairs)
        {
            return UnknownParameter(word);
        }

        return _position < words.Count
            ? Set(word, NextWord())
            : ActionRefusal.Bad($"--{word} needs a value");
    }

    private ActionRefusal? ReadSelector(string word)
    {
        if (SelectorParser.Parse(word, out var selector) is { } problem)
        {
            return problem;
        }

        _selectors.Add(selector!); // set if there is no problem
        return null;
    }

    private ActionRefusal? ReadPositional(string word, int equals)
    {
        var next = Info.Parameters.FirstOrDefault(
            parameter => parameter.IsPositional && !_arguments.Has(parameter.Name));
        if (next is null)
        {
            var looksLikeParameter = equals >= 0 && !IsField(word[..equals]);
            return looksLikeParameter ? UnknownParameter(word[..equals]) : Unexpected(word);
        }

        if (!next.IsRest)
        {
            return Set(next.Name, word);
        }

        var rest = string.Join(' ', words.Skip(_position).Prepend(word));
        _position = words.Count;
        return Set(next.Name, rest);
    }

    private ActionRefusal Unexpected(string word)
    {
        if (word is "selected" or "marked")
        {
            return ActionRefusal.Bad($"nothing is {word} in a list of the console");
        }

        if (Info.Targets is { } kind && _selectors.Count == 0)
        {
            var meant = SelectorParser.Guess(kind, word)
                ?? $"{SelectorParser.WordOf(kind)}:{word}";
            return ActionRefusal.Bad(
                $"\"{word}\" is not a selector; did you mean \"{meant}\"?", [meant]);
        }

        return ActionRefusal.Bad(
            $"\"{word}\" is not expected here; usage: {ActionNames.UsageOf(Info)}");
    }

    private ActionRefusal? Set(string written, string raw)
    {
        var parameter = FindParameter(written);
        var isJsonObject = parameter?.Type == ParameterType.Json && raw.StartsWith('{');
        var keepsQuotes = parameter is { HasOwnQuotes: true } && !raw.StartsWith('"');
        var value = isJsonObject || keepsQuotes ? raw : ActionLexer.Unquote(raw);
        if (parameter is null)
        {
            var isPair = Info.TakesPairs && !written.AsSpan().ContainsAnyExcept(KeyCharacters);
            if (!isPair)
            {
                return UnknownParameter(written);
            }

            _pairs.Add(new(written, value));
            return null;
        }

        if (!_arguments.Given.Add(parameter.Name))
        {
            return ActionRefusal.Bad($"{parameter.Name} is given more than once");
        }

        _arguments.Set(parameter.Name, value);
        return ParameterValues.Check(parameter, value);
    }

    private ActionRefusal? Complete(out ParsedAction? parsed)
    {
        parsed = null;
        if (Info.Targets is { } kind && _selectors.Count == 0)
        {
            return ActionRefusal.Bad($"{Info.Name} needs a selector such as "
                + $"{SelectorParser.WordOf(kind)}(…) or all; usage: {ActionNames.UsageOf(Info)}");
        }

        foreach (var parameter in Info.Parameters.Where(expected => !_arguments.Has(expected.Name)))
        {
            if (parameter.IsRequired)
            {
                return ActionRefusal.Bad($"{Info.Name} needs {parameter.Name.ToUpperInvariant()}; "
                    + $"usage: {ActionNames.UsageOf(Info)}");
            }

            if (parameter.Default is { } value)
            {
                _arguments.Set(parameter.Name, value);
            }
        }

        var mode = TargetMode.All;
        if (_arguments.Text(ActionNames.Mode.Name) is { } text)
        {
            var isValid = TargetMode.TryParse(text, out mode);
            Invariant.Holds(isValid); // the text was checked when it was read
        }

        parsed = new(action, _selectors, mode, _arguments, _pairs);
        return null;
    }

    private ActionParameter? FindParameter(string written)
    {
        var name = written.Replace('_', '-');
        return Info.Targets is not null && name == ActionNames.Mode.Name
            ? ActionNames.Mode
            : Info.Parameters.FirstOrDefault(parameter => parameter.Name == name);
    }

    /// <summary>Whether a name selects targets and is not a parameter.</summary>
    private bool IsField(string name) => Info.Targets is { } kind
        && _selectors.Count == 0
        && TargetFields.TryParse(name, out var field, out _)
        && TargetFields.Has(kind, field);

    private ActionRefusal UnknownParameter(string written)
    {
        var known = Info.Parameters.Select(parameter => parameter.Name).ToList();
        if (Info.Targets is not null)
        {
            known.Add(ActionNames.Mode.Name);
        }

        var message = $"\"{written}\" is no parameter of {Info.Name}";
        if (known.Count > 0)
        {
            message += $"; allowed: {string.Join(", ", known)}";
        }

        return ActionRefusal.Unknown(message, written.Replace('_', '-'), known);
    }

    /// <summary>The first equals sign before any quote or parenthesis; negative for none.</summary>
    private static int IndexOfEquals(string word)
    {
        var at = word.AsSpan().IndexOfAny("=\"(");
        return at >= 0 && word[at] == '=' ? at : -1;
    }
}

/// <summary>
/// Splits a line into words. Quotes and parentheses hold a word together; the quotes stay in it.
/// JSON is one word up to the end of the line.
/// </summary>
internal static class ActionLexer
{
    private static readonly SearchValues<char> Special = SearchValues.Create("\"()");

    /// <summary>Splits a line; null if a quote or a parenthesis is not closed.</summary>
    public static IReadOnlyList<string>? Split(string line)
    {
        var words = new List<string>();
        var word = new StringBuilder();
        var isQuoted = false;
        var depth = 0;
        for (var i = 0; i < line.Length; i++)
        {
            var character = line[i];
            if (character == '{' && word.Length == 0 && TakesJson(words))
            {
                // JSON has quotes and spaces of its own.
                words.Add(line[i..].TrimEnd());
                return words;
            }

            var isTopLevel = !isQuoted && depth == 0;
            if (isTopLevel && char.IsWhiteSpace(character))
            {
                Finish(word, words);
                continue;
            }

            if (isTopLevel && character == '\'' && FindClosingSingleQuote(line, i) is { } end)
            {
                // If the whole line is in double quotes, single ones are easier to type.
                word.Append(QuotedText.Of(line[(i + 1)..end]));
                i = end;
                continue;
            }

            word.Append(character);
            if (character == '"')
            {
                isQuoted = !isQuoted;
            }
            else if (!isQuoted && character == '(')
            {
                depth++;
            }
            else if (!isQuoted && character == ')' && depth > 0)
            {
                depth--;
            }
        }

        Finish(word, words);
        return isQuoted || depth > 0 ? null : words;
    }

    /// <summary>Removes the quotes around or in a word; two quotes in quotes are one.</summary>
    public static string Unquote(string word)
    {
        if (!word.Contains('"', StringComparison.Ordinal))
        {
            return word;
        }

        var text = new StringBuilder();
        var isQuoted = false;
        for (var i = 0; i < word.Length; i++)
        {
            if (word[i] != '"')
            {
                text.Append(word[i]);
            }
            else if (isQuoted && i + 1 < word.Length && word[i + 1] == '"')
            {
                text.Append('"');
                i++;
            }
            else
            {
                isQuoted = !isQuoted;
            }
        }

        return text.ToString();
    }

    /// <summary>Writes a text as one word of a line.</summary>
    public static string Quote(string text) =>
        QuotedText.IsWord(text, Special) && text[0] != '-' ? text : QuotedText.Of(text);

    /// <summary>The end of a value in single quotes; null if this is an apostrophe.</summary>
    private static int? FindClosingSingleQuote(string line, int start)
    {
        var isStart = start == 0 || line[start - 1] is '=' || char.IsWhiteSpace(line[start - 1]);
        if (!isStart)
        {
            return null;
        }

        var end = line.IndexOf('\'', start + 1);
        if (end < 0)
        {
            return null;
        }

        var endsWord = end + 1 == line.Length || char.IsWhiteSpace(line[end + 1]);
        return endsWord ? end : null;
    }

    /// <summary>Whether the line may end in a JSON object.</summary>
    private static bool TakesJson(List<string> words)
    {
        if (words is not [var noun, var verb, ..])
        {
            return false;
        }

        var action = ActionCatalogue.Find($"{noun} {verb}");
        return action is not null
            && action.Info.Parameters.Any(parameter => parameter.Type == ParameterType.Json);
    }

    private static void Finish(StringBuilder word, List<string> words)
    {
        if (word.Length > 0)
        {
            words.Add(word.ToString());
            word.Clear();
        }
    }
}

/// <summary>Finds actions by the first words of a line, and describes their usage.</summary>
internal static class ActionNames
{
    /// <summary>The parameter that every action with a selector has.</summary>
    public static ActionParameter Mode { get; } =
        new("mode", ParameterType.Mode, "how many of the selected targets")
        {
            Default = "all",
            Range = "one|all|N|N%",
        };

    public static ActionRefusal? Parse(
        IReadOnlyList<string> words, out ClusterAction? action, out int wordsInName)
    {
        action = null;
        wordsInName = 0;
        if (words.Count == 0)
        {
            return ActionRefusal.Bad("an action is missing; for example: agents kill agent(S2)");
        }

        // A name has two words or one, and the longer name wins.
        for (var count = Math.Min(2, words.Count); count > 0; count--)
        {
            if (ActionCatalogue.Find(string.Join(' ', words.Take(count))) is { } found)
            {
                action = found;
                wordsInName = count;
                return null;
            }
        }

        return Unknown(words);
    }

    public static string UsageOf(ActionInfo info)
    {
        var parts = new List<string> { info.Name };
        if (info.Targets is { } kind)
        {
            parts.Add($"{SelectorParser.WordOf(kind)}(…)");
        }

        parts.AddRange(info.Parameters.Select(UsageOf));
        if (info.TakesPairs)
        {
            parts.Add("KEY=VALUE…");
        }

        return string.Join(' ', parts);
    }

    private static string UsageOf(ActionParameter parameter)
    {
        var value = parameter.Name.ToUpperInvariant();
        var form = parameter switch
        {
            { IsPositional: true } => value,
            { Type: ParameterType.Flag } => $"--{parameter.Name}",
            _ => $"--{parameter.Name} {parameter.Default ?? value}",
        };
        return parameter.IsRequired ? form : $"[{form}]";
    }

    private static ActionRefusal Unknown(IReadOnlyList<string> words)
    {
        var noun = words[0] + " ";
        var verbs = ActionCatalogue.Infos.Select(info => info.Name)
            .Where(name => name.StartsWith(noun, StringComparison.Ordinal))
            .Select(name => name[noun.Length..])
            .ToArray();
        if (verbs.Length > 0)
        {
            var verb = words.Count > 1 ? words[1] : "";
            var nearest = NearestName.FindAll(verb, verbs).Select(similar => noun + similar);
            var problem = verb.Length > 0
                ? $"\"{verb}\" is no action of {words[0]}"
                : $"{words[0]} needs a verb";
            var allowed = string.Join(", ", verbs);
            var suggestion = NearestName.Suggest(verb, verbs);
            return ActionRefusal.Bad($"{problem}; allowed: {allowed}{suggestion}", [.. nearest]);
        }

        var nouns = ActionCatalogue.Infos.Select(info => info.Noun).Distinct().ToArray();
        return ActionRefusal.Unknown(
            $"\"{words[0]}\" is no action; allowed: {string.Join(", ", nouns)}", words[0], nouns);
    }
}

/// <summary>A valid line.</summary>
/// <param name="Action">Its action.</param>
/// <param name="Selectors">Its selectors, in its order.</param>
/// <param name="Mode">How many of the selected targets are taken.</param>
/// <param name="Arguments">Its parameters by name, checked; defaults filled in.</param>
/// <param name="Pairs">Its pairs with keys that the action checks itself, in its order.</param>
internal sealed record ParsedAction(
    ClusterAction Action,
    IReadOnlyList<Selector> Selectors,
    TargetMode Mode,
    ActionArguments Arguments,
    IReadOnlyList<KeyValuePair<string, string>> Pairs);
