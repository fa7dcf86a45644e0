using System.Text;

namespace MesosMock.Simulation.Actions;

/// <summary>Writes an action as a user would type it.</summary>
internal static class ActionFormatter
{
    public static string Of(ParsedAction parsed) =>
        WithSelectors(parsed, parsed.Selectors.Select(selector => selector.ToString()));

    /// <summary>Writes an action with the given selectors in place of its own.</summary>
    public static string WithSelectors(ParsedAction parsed, IEnumerable<string> selectors)
    {
        var info = parsed.Action.Info;
        var line = new StringBuilder().AppendJoin(' ', selectors.Prepend(info.Name));

        var positional = info.Parameters.Where(parameter => parameter.IsPositional);
        AppendGiven(line, parsed, positional.Where(parameter => !parameter.IsRest));
        foreach (var (key, value) in parsed.Pairs)
        {
            line.Append(' ').Append(key).Append('=').Append(ActionLexer.Quote(value));
        }

        var named = info.Parameters.Where(parameter => !parameter.IsPositional);
        AppendGiven(line, parsed, info.Targets is null ? named : named.Append(ActionNames.Mode));
        AppendGiven(line, parsed, info.Parameters.Where(parameter => parameter.IsRest));
        return line.ToString();
    }

    private static void AppendGiven(
        StringBuilder line, ParsedAction parsed, IEnumerable<ActionParameter> parameters)
    {
        foreach (var parameter in parameters)
        {
            if (parsed.Arguments.Given.Contains(parameter.Name))
            {
                line.Append(' ').Append(Write(parameter, parsed));
            }
        }
    }

    private static string JoinLines(string text) =>
        string.Concat(text.Split('\n').Select(line => line.Trim()));

    private static string Write(ActionParameter parameter, ParsedAction parsed)
    {
        var info = parsed.Action.Info;
        var arguments = parsed.Arguments;
        var given = arguments.Required(parameter.Name);
        var isJsonObject = parameter.Type == ParameterType.Json && given.StartsWith('{');
        var value = isJsonObject ? JoinLines(given) : ActionLexer.Quote(given);
        if (parameter.IsPositional)
        {
            var looksLikeSelector = info.Targets is not null && SelectorParser.IsMeant(given);
            var looksLikePair =
                info.TakesPairs ? given.Contains('=') : ActionNames.IsPair(info, given);
            return looksLikeSelector || looksLikePair ? QuotedText.Of(given) : value;
        }

        var option = $"--{parameter.Name}";
        if (parameter.Type == ParameterType.Flag)
        {
            return arguments.Flag(parameter.Name) ? option : $"{option}=false";
        }

        return $"{option} {value}";
    }
}
