using System.Buffers;

namespace MesosMock.Simulation.Actions;

internal sealed class ActionLineParser(
    ClusterAction action, string line, IReadOnlyList<LineWord> words, int start)
{
    private const string Option = "--";

    private static readonly SearchValues<char> KeyCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-");

    private readonly List<Selector> _selectors = [];
    private readonly ActionArguments _arguments = new();
    private readonly List<KeyValuePair<string, string>> _pairs = [];
    private int _position = start;

    // The last duration without a unit, and the position after it.
    private (ActionParameter Parameter, int End)? _bareDuration;

    private ActionInfo Info => action.Info;

    private LineWord Current => words[_position - 1];

    /// <summary>Parses an action line.</summary>
    /// <param name="line">For example <c>agents kill agent(S2)</c>.</param>
    /// <param name="parsed">The parsed line; null if it is refused.</param>
    /// <returns>Why the line is invalid; null if it is valid.</returns>
    public static ActionRefusal? Parse(string line, out ParsedAction? parsed)
    {
        parsed = null;
        if (ActionLexer.Read(line) is not { } words)
        {
            return ActionRefusal.Bad("a quote or a parenthesis is not closed; put a text with one "
                + "in double quotes, and double each quote in it");
        }

        string[] texts = [.. words.Select(word => word.Text)];
        var refusal = ActionNames.Parse(texts, out var action, out var wordsInName);
        if (refusal is not null)
        {
            return refusal;
        }

        var parser = new ActionLineParser(action!, line, words, wordsInName); // not refused
        return parser.ReadWords() ?? parser.Complete(out parsed);
    }

    private ActionRefusal? ReadWords()
    {
        while (_position < words.Count)
        {
            var word = NextWord();
            var unitRefusal = RefuseAsUnit(word);
            if (ReadWord(word) is { } refusal)
            {
                return unitRefusal ?? refusal;
            }
        }

        return null;
    }

    /// <summary>The refusal for a word that fits nowhere, and was probably meant as the unit of the
    /// number before it; null if it was not.</summary>
    private ActionRefusal? RefuseAsUnit(string word)
    {
        var maySelect = Info.Targets is not null && _selectors.Count == 0;
        var mayBeUnit = word.All(char.IsLetter) && FindParameter(word) is null && !maySelect;
        return mayBeUnit && _bareDuration is var (parameter, end) && end == _position - 1
            ? ParameterValues.Check(parameter, $"{_arguments.Text(parameter.Name)} {word}")
            : null;
    }

    private string NextWord() => line[words[_position++].Place];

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

        if (Info.Targets is not null && SelectorParser.IsMeant(word) && !BeginsText(word))
        {
            return ReadSelector(Current.Text);
        }

        // A pair may be written as in a configuration file.
        if (Info.TakesPairs && _position + 1 < words.Count && words[_position].Text == "=")
        {
            _position++;
            return Set(word, NextWord());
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

    /// <summary>After a selector, words such as "all is lost" are a text argument, and not the
    /// selector "all".</summary>
    private bool BeginsText(string word) => word == "all"
        && _selectors.Count > 0
        && Info.Parameters.Any(parameter => parameter.IsRest);

    /// <summary>Reads an option in an action line: <c>--name=value</c>, <c>--name value</c>, or a
    /// flag alone.</summary>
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

        return next.IsRest ? ReadRest(next) : Set(next.Name, word);
    }

    /// <summary>Reads from the current word to the end of the line, with its spaces.</summary>
    private ActionRefusal? ReadRest(ActionParameter parameter)
    {
        var typed = line[Current.Place.Start..words[^1].Place.End];
        string[] rest = [.. words.Skip(_position - 1).Select(word => word.Text)];
        _position = words.Count;
        if (Array.Find(rest, word => ActionNames.IsOption(Info, word)) is { } option)
        {
            var name = parameter.Name.ToUpperInvariant();
            return ActionRefusal.Bad(
                $"{option} follows {name}; put it before, or put all of {name} in quotes");
        }

        if (parameter.HasOwnQuotes && rest[0].StartsWith('"'))
        {
            // An expression may be quoted in parts, as in a shell.
            typed = QuotedText.Of(ActionLexer.Unquote(string.Join(' ', rest)));
        }

        return Set(parameter.Name, typed);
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

    private ActionRefusal? Set(string written, string typed)
    {
        var parameter = FindParameter(written);
        var value = ActionLexer.ValueOf(typed);
        if (Info.TakesPairs || parameter is { IsDuration: true })
        {
            value = ReadRestOfDuration(value);
        }

        if (parameter is null)
        {
            var isPair = Info.TakesPairs && !written.AsSpan().ContainsAnyExcept(KeyCharacters);

            // An app or a pattern may have other characters, which the action checks.
            var hasName = action is SetExpectation
                && (AppKey.Parse(written)?.App ?? NamedRunTime.FindPattern(written)) is not null;
            if (!isPair && !hasName)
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

        if (parameter.IsDuration && value is [.., >= '0' and <= '9'])
        {
            _bareDuration = (parameter, _position);
        }

        _arguments.Set(parameter.Name, value);
        return ParameterValues.Check(parameter, value);
    }

    private string ReadRestOfDuration(string first)
    {
        var following = words.Skip(_position).Select(word => word.Text);
        var count = DurationWords.CountFollowing(first, following);
        var duration = string.Join(' ', following.Take(count).Prepend(first));
        _position += count;
        return duration;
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
                var message = $"{Info.Name} needs {parameter.Name.ToUpperInvariant()}; "
                    + $"usage: {ActionNames.UsageOf(Info)}";
                var label = FieldText.LabelOf(parameter.Name);
                return ActionRefusal.Invalid(
                    new(message) { FormText = $"type a value for \"{label}\"" });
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

    private ActionParameter? FindParameter(string written) =>
        ActionNames.FindParameter(Info, written);

    /// <summary>Whether a name in an action line is a selector field and not a parameter.</summary>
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
        var at = word.AsSpan().IndexOfAny("=\"'(");
        return at >= 0 && word[at] == '=' ? at : -1;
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

        // Stored records, scenarios and key bindings have this name of heal.
        words = words[0] == "panic" ? [HealAllAction.Name, .. words.Skip(1)] : words;

        // An action's name has one or two words, and the two-word match wins.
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

    /// <summary>Finds an action's parameter by its name, spelled with dashes or underscores; null
    /// if there is none.</summary>
    public static ActionParameter? FindParameter(ActionInfo info, string written)
    {
        var name = written.Replace('_', '-');
        return info.Targets is not null && name == Mode.Name
            ? Mode
            : info.Parameters.FirstOrDefault(parameter => parameter.Name == name);
    }

    /// <summary>Whether a word is <c>--name</c> or <c>--name=value</c> of a parameter.</summary>
    public static bool IsOption(ActionInfo info, string word) =>
        word.StartsWith("--", StringComparison.Ordinal)
        && FindParameter(info, word[2..].Split('=')[0]) is not null;

    /// <summary>Whether a word is <c>name=value</c> of a parameter.</summary>
    public static bool IsPair(ActionInfo info, string word) =>
        word.Split('=', 2) is [var name, _] && FindParameter(info, name) is not null;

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
            { Type: ParameterType.Flag, Default: "true" } => $"--{parameter.Name}=false",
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

/// <summary>A valid action line, parsed.</summary>
/// <param name="Action">The line's action.</param>
/// <param name="Selectors">The line's selectors, in order.</param>
/// <param name="Mode">How many of the selected targets are taken.</param>
/// <param name="Arguments">The line's parameters by name, validated and with defaults filled
/// in.</param>
/// <param name="Pairs">The line's key-value pairs that the action validates itself, in
/// order.</param>
internal sealed record ParsedAction(
    ClusterAction Action,
    IReadOnlyList<Selector> Selectors,
    TargetMode Mode,
    ActionArguments Arguments,
    IReadOnlyList<KeyValuePair<string, string>> Pairs)
{
    /// <summary>Whether the line makes its tasks fail, and leaves their agents alone.</summary>
    public bool EndsTasks => Action is TaskAction action && action.Ends(Arguments);

    /// <summary>Whether the line ends the tasks that happen to run on certain agents.</summary>
    public bool EndsTasksOfAgents => EndsTasks && Selectors.Any(selector =>
        selector.Kind == TargetKind.Agent || selector.Fields.Any(one => IsOfAgent(one.Field)));

    private static bool IsOfAgent(TargetField field) =>
        field is TargetField.Agent or TargetField.Host or TargetField.Rack or TargetField.Attribute;
}
