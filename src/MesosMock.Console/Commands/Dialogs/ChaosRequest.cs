namespace MesosMock.Console.Commands;

/// <summary>An action with its targets, fixed when the key was pressed.</summary>
internal sealed record ChaosRequest(
    ActionInfo Action, string Kind, IReadOnlyList<TargetKey> Targets, string Arguments)
{
    private const int NamesMax = 8;

    // A lasting action on more tasks than this needs the same confirmation as an irreversible one.
    private const int LastingMax = 10;

    /// <summary>Whether the damage is permanent, so that Enter alone must not confirm it.</summary>
    public bool IsFinal => Action.Danger == Danger.Final
        || (Action.Danger == Danger.Lasting && Targets.Count > LastingMax);

    public string Line =>
        $"{Action.Name} {SelectorOf(Kind, Targets)} {Arguments}".TrimEnd();

    /// <summary>The title of a line's question; null for an invalid line.</summary>
    /// <param name="line">The line.</param>
    /// <param name="targets">Its targets; null to name them as the line does.</param>
    public static string? FindTitle(string line, TargetNames? targets = null)
    {
        ActionLineParser.Parse(line, out var parsed);
        if (parsed is null)
        {
            return null;
        }

        targets ??= TargetNames.OfLine(parsed);
        return ActionText.TitleOf(parsed, new() { Targets = targets });
    }

    /// <inheritdoc cref="FindTitle(string, TargetNames?)"/>
    public string? FindTitle(ConsoleContext context) =>
        FindTitle(Line, ChaosMenus.NamesOf(Kind, Targets, context));

    /// <summary>The first names of several targets; empty if the title names them.</summary>
    public string ListTargets(ConsoleContext context)
    {
        if (Targets is TargetGroup or { Count: 1 })
        {
            return "";
        }

        var kind = Enum.Parse<TargetKind>(Kind, ignoreCase: true);
        if (kind == TargetKind.Task)
        {
            return TaskLabel.List(context.LabelsOf([.. Targets.Select(key => key.Id)]), NamesMax);
        }

        var names = Targets.Take(NamesMax).Select(key => ChaosMenus.NameOf(kind, key, context));
        return string.Join(", ", names) + (Targets.Count > NamesMax ? ", …" : "");
    }

    /// <summary>Selectors of the targets: one, or one per framework if frameworks must be
    /// named.</summary>
    public static string SelectorOf(string kind, IReadOnlyList<TargetKey> targets)
    {
        if (targets is TargetGroup { Group.Condition: { } condition })
        {
            return $"{kind}({condition})";
        }

        var idsByFramework = targets.GroupBy(target => target.Framework, target => target.Id);
        var selectors = idsByFramework.Select(ids => $"{kind}({MatchesOf(ids.Key, ids)})");
        return string.Join(' ', selectors);
    }

    /// <summary>Quotes text unless it is plain, as IDs usually are.</summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(IsPlain) ? text : QuotedText.Of(text);

    private static string MatchesOf(string framework, IEnumerable<string> ids)
    {
        if (framework.Length == 0)
        {
            return string.Join(',', ids.Select(Quote));
        }

        var idMatches = string.Join(',', ids.Select(id => $"id={Quote(id)}"));
        return $"{idMatches},framework={Quote(framework)}";
    }

    private static bool IsPlain(char character) =>
        char.IsLetterOrDigit(character) || "-_.:/".Contains(character);
}
