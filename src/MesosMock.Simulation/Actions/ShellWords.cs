namespace MesosMock.Simulation.Actions;

/// <summary>Quotes words that a shell has split, so that each value arrives unchanged.</summary>
/// <param name="info">The action.</param>
/// <param name="words">The words after its name.</param>
internal sealed class ShellWords(ActionInfo info, IEnumerable<string> words)
{
    private readonly Queue<string> _words = new(words);

    private readonly List<ActionParameter> _missing =
        [.. info.Parameters.Where(parameter => parameter.IsPositional)];

    private bool _needsSelector = info.Targets is not null;

    public string ToLine()
    {
        List<string> parts = [info.Name];
        while (_words.TryDequeue(out var word))
        {
            parts.Add(Write(word));
        }

        return string.Join(' ', parts);
    }

    private string Write(string word)
    {
        if (ActionNames.IsOption(info, word) || ActionNames.IsPair(info, word))
        {
            return WriteNamed(word);
        }

        if (BeginsRest(word))
        {
            return WriteRest(word);
        }

        if (info.Targets is not null && SelectorParser.IsMeant(word))
        {
            _needsSelector = false;
            return QuoteSelector(word);
        }

        if (HasDashes(word) || IsPair(word))
        {
            return WriteNamed(word);
        }

        if (_missing.Count > 0)
        {
            _missing.RemoveAt(0);
        }

        return ActionLexer.Quote(word);
    }

    /// <summary>Writes a named parameter of an action line. Its value may be the next shell
    /// word.</summary>
    private string WriteNamed(string word)
    {
        var pair = word.Split('=', 2);
        var parameter = ActionNames.FindParameter(info, pair[0].TrimStart('-'));
        _missing.RemoveAll(missing => missing == parameter);
        if (pair is [var name, var value])
        {
            // Without a parameter of that name, the whole word may be a positional value.
            var isNamed = parameter is not null || info.TakesPairs || HasDashes(word);
            return isNamed ? $"{name}={ActionLexer.Quote(value)}" : ActionLexer.Quote(word);
        }

        var takesNextWord = parameter?.Type != ParameterType.Flag && _words.Count > 0;
        return takesNextWord ? $"{word} {ActionLexer.Quote(_words.Dequeue())}" : word;
    }

    private bool BeginsRest(string word)
    {
        if (_needsSelector || _missing is not [{ IsRest: true }])
        {
            return false;
        }

        var isLast = _words.Count == 0;
        var isSelector = SelectorParser.IsMeant(word) && word != "all";
        return isLast || !(isSelector || HasDashes(word));
    }

    /// <summary>Joins the shell words up to the next option into one parameter value.</summary>
    private string WriteRest(string first)
    {
        List<string> rest = [first];
        while (_words.TryPeek(out var next) && !ActionNames.IsOption(info, next))
        {
            rest.Add(_words.Dequeue());
        }

        var name = _missing[0].Name;
        _missing.Clear();
        return $"{name}={QuotedText.Of(string.Join(' ', rest))}";
    }

    private static bool HasDashes(string word) => word.StartsWith("--", StringComparison.Ordinal);

    private static bool IsPair(string word) =>
        word.Split('=', 2) is [var name, _] && ActionLexer.Quote(name) == name;

    /// <summary>Quotes are part of the selector syntax, so only names with spaces are
    /// quoted.</summary>
    private static string QuoteSelector(string word)
    {
        var isOneWord = ActionLexer.Split(word) is [var whole] && whole == word;
        if (isOneWord)
        {
            return word;
        }

        return word.Split(':', 2) is [var kind, var names]
            ? $"{kind}:{string.Join(',', names.Split(',').Select(QuoteName))}"
            : ActionLexer.Quote(word);
    }

    private static string QuoteName(string word)
    {
        var valueStart = IsPair(word) ? word.IndexOf('=') + 1 : 0;
        return word[..valueStart] + ActionLexer.Quote(word[valueStart..]);
    }
}
