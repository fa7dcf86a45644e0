namespace MesosMock.Simulation.Actions;

/// <summary>What screens call the targets of an action.</summary>
/// <param name="Long">Such as <c>agent S3</c>, <c>rack r2 (10 agents)</c> or <c>3 tasks</c>.
/// </param>
/// <param name="Short">Such as <c>S3</c>, <c>rack r2</c> or <c>3 tasks</c>.</param>
/// <param name="Count">How many they are; 0 if only a selector is known.</param>
internal sealed record TargetNames(string Long, string Short, int Count)
{
    public static TargetNames None { get; } = new("", "", Count: 0);

    /// <summary>Whether a verb after the names has its plural form.</summary>
    public bool IsPlural { get; private init; }

    public static TargetNames OfOne(TargetKind kind, string name) =>
        new($"{SelectorParser.WordOf(kind)} {name}", name, Count: 1);

    public static TargetNames OfSeveral(TargetKind kind, int count)
    {
        var text = $"{count:N0} {SelectorParser.WordOf(kind)}s";
        return new(text, text, count) { IsPlural = true };
    }

    /// <summary>The agents of a group, or the offers or tasks on them.</summary>
    public static TargetNames OfGroup(TargetKind kind, string group, int count)
    {
        var text = GroupNames.WithCount(group, count, SelectorParser.WordOf(kind));
        var areAgents = kind == TargetKind.Agent;
        return new(text, areAgents ? group : text, count) { IsPlural = !areAgents };
    }

    /// <summary>The targets that an action has taken.</summary>
    public static TargetNames Of(
        TargetKind kind, IReadOnlyList<object> targets, ActionContext context)
    {
        var line = context.Line;
        var takesAll = line.Mode == TargetMode.All && context.Details.LeftOut == 0;
        return Of(kind, targets, takesAll ? line.Selectors : [], context.Simulator);
    }

    public static TargetNames Of(TargetKind kind, IReadOnlyList<object> targets) =>
        targets is [var only] ? OfOne(kind, NameOf(only)) : OfSeveral(kind, targets.Count);

    /// <summary>The targets of a rule. Its selector may also match some that come later.</summary>
    public static TargetNames Of(FaultRule rule) =>
        rule.Target is { } selector ? Of(rule, selector.Kind, [selector]) : None;

    /// <inheritdoc cref="Of(FaultRule)"/>
    public static TargetNames Of(
        FaultRule rule, TargetKind? kind, IReadOnlyList<Selector> selectors)
    {
        var takesAll = rule.Options.Mode == $"{TargetMode.All}";
        return Find(kind, selectors, rule.Simulator, all => takesAll ? all : rule.CountTargets());
    }

    /// <summary>The targets that a line would take now.</summary>
    public static TargetNames Find(ParsedAction line, Simulator simulator) =>
        Find(line.Action.Info.Targets, line.Selectors, simulator, line.Mode.Wanted);

    /// <summary>The targets of a line as it names them, without a look at the cluster.</summary>
    public static TargetNames OfLine(ParsedAction line)
    {
        var names = OfSelectors(line.Selectors);
        if (line.Action.Info.Targets is not { } kind || line.Selectors is [])
        {
            return names;
        }

        var all = names.Long == "all" ? $"all {SelectorParser.WordOf(kind)}s" : names.Long;
        var text = line.Mode == TargetMode.All ? all : $"{line.Mode} of {all}";
        return names with { Long = text };
    }

    /// <summary>Chooses the form of a verb that follows the names.</summary>
    public string Verb(string singular, string plural) => IsPlural ? plural : singular;

    private static TargetNames OfSelectors(IReadOnlyList<Selector> selectors)
    {
        if (selectors is [{ Kind: { } kind, Fields: [], Names: [{ IsOpen: false } name] }])
        {
            return OfOne(kind, ShortNames.Of(name.Text)) with { Count = 0 };
        }

        var text = ShortNames.Of(string.Join(' ', selectors));
        return new(text, text, Count: 0);
    }

    /// <summary>The targets of selectors that match nothing yet.</summary>
    private static TargetNames OfLaterTargets(TargetKind kind, IReadOnlyList<Selector> selectors)
    {
        var nouns = $"{SelectorParser.WordOf(kind)}s";
        var text = selectors switch
        {
            [{ Kind: null }] => $"all {nouns}",
            [{ Fields: [], Names: [{ IsOpen: true } names] } one] when one.Kind == kind =>
                $"{nouns} {ShortNames.Of(names.Text)}",
            _ => null,
        };
        return text is null
            ? OfSelectors(selectors)
            : new(text, text, Count: 0) { IsPlural = true };
    }

    private static TargetNames Find(
        TargetKind? kind,
        IReadOnlyList<Selector> selectors,
        Simulator simulator,
        Func<int, int> countTaken)
    {
        if (kind is not { } wanted || wanted == TargetKind.Stream)
        {
            return OfSelectors(selectors);
        }

        object[] matches =
            [.. selectors.SelectMany(one => simulator.ActionTargets.Find(wanted, one)).Distinct()];
        if (matches is [])
        {
            return OfLaterTargets(wanted, selectors);
        }

        var taken = countTaken(matches.Length);
        if (taken == 0 || taken >= matches.Length)
        {
            return Of(wanted, matches, selectors, simulator);
        }

        var text = $"{taken:N0} of {OfSeveral(wanted, matches.Length).Long}";
        return new(text, text, taken) { IsPlural = taken > 1 };
    }

    private static TargetNames Of(
        TargetKind kind,
        IReadOnlyList<object> targets,
        IReadOnlyList<Selector> selectors,
        Simulator simulator)
    {
        if (targets.Count != 1
            && selectors is [var selector]
            && GroupNames.Find(selector, simulator.AgentTable.All) is { } group)
        {
            // A range of ids has no field, and reads as a plural.
            var names = OfGroup(kind, group, targets.Count);
            return names with { IsPlural = names.IsPlural || selector.Fields is [] };
        }

        return targets is [ClusterTask task] && Owners.AreSeveral(simulator.FrameworkTable.Names)
            ? OfOne(kind, Owners.After(NameOf(task), task.Framework.Info.Name))
            : Of(kind, targets);
    }

    private static string NameOf(object target) => target switch
    {
        Agent agent => SelectorMatcher.ShortIdOf(agent),
        ClusterTask task => task.Label.Text,
        Offer offer => SelectorMatcher.ShortIdOf(offer),
        _ => ((Framework)target).Info.Name,
    };
}
