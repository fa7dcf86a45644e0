namespace MesosMock.Simulation.Actions;

/// <summary>The labels that forms and messages have for parameters, whose own names are clear only
/// within an action line.</summary>
internal static class FieldText
{
    private const string For = "for";

    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        [For] = "duration",
        ["parameters.for"] = "timeout",
        ["in"] = "starts in",
        ["after"] = "delay",
        ["max"] = "hits at most",
        ["to"] = "next leader",
        ["gap"] = "time without a master",
        ["down"] = "downtime",
        ["detect"] = "detection time",
        ["agents-back"] = "agents back after",
        ["grace"] = "grace period",
        ["next"] = "message to lose",
        ["seq"] = "story number",
        ["rate"] = "updates per second",
        ["illegal"] = "also ended tasks",
        ["silent"] = "without RESCIND",
        ["revocable"] = "revocable resources",
        ["error"] = "error text",
        ["share"] = "share taken",
        ["every"] = "repeat on services every",
        ["expr"] = "stop when",
        ["n"] = "number",
        ["d"] = "time to skip",
        ["x"] = "speed",
    };

    // The keys of the action expect set.
    private static readonly Dictionary<string, string> Expectations = new(StringComparer.Ordinal)
    {
        [RunTimes.Key] = "run time of jobs",
        [FrameworkDesign.KindKey] = "kind of framework",
        [FrameworkDesign.ReplicasKey] = "number of services",
        [FrameworkDesign.RetriesJobsKey] = "retries failed jobs",
        [FrameworkDesign.RepeatsJobsKey] = "may rerun finished jobs",
        [FrameworkDesign.TimeoutKey] = "time limit",
        [FrameworkDesign.HealthyKey] = "own condition of health",
        [FrameworkDesign.ReplacesHealthyTasksKey] = "may replace healthy tasks",
        [FrameworkDesign.UnreachableWaitKey] = "replaces unreachable after",
        [FrameworkDesign.GangSizeKey] = "tasks that restart together",
        [FrameworkDesign.CalmTimeKey] = "calm time",
        [AppDesign.VersionsKey] = "versions",
        [AppDesign.KeepsUnhealthyTasksKey] = "keeps unhealthy tasks",
        [AppDesign.MaxAttemptsKey] = "attempts for each job",
        [AppDesign.ConstantFlowKey] = "new jobs keep coming",
        [AppDesign.MovesDataKey] = "moves its data",
    };

    /// <summary>The label of a parameter of an action.</summary>
    public static string LabelOf(string name) =>
        Labels.GetValueOrDefault(name) ?? name.Replace('-', ' ');

    /// <summary>A parameter or a setting in a sentence. The label of a setting is a sentence
    /// itself, and so needs quotes.</summary>
    public static string SubjectOf(string name) =>
        SettingText.FindLabel(name) is { } label ? $"\"{label}\"" : LabelOf(name);

    public static string LabelOfExpectation(string key) => AppKey.Parse(key) switch
    {
        null when NamedRunTime.FindPattern(key) is { } pattern =>
            $"run time of tasks like {pattern}",
        null => Expectations[key],
        { App: AppDesign.All } ofAll => $"all apps, {Expectations[ofAll.Key]}",
        { } ofOne => $"{ofOne.App}, {Expectations[ofOne.Key]}",
    };

    /// <summary>A value of the expectation, such as <c>time limit: 10s</c>.</summary>
    public static string Describe(KeyValuePair<string, string> expected)
    {
        var value = expected.Value switch
        {
            FrameworkDesign.Unstated => "not set",
            "true" => "yes",
            "false" => "no",
            var text => text,
        };
        return $"{LabelOfExpectation(expected.Key)}: {value}";
    }

    /// <summary>Such as <c> for 30s</c>; empty if the line's action does not end by itself.
    /// </summary>
    public static string DescribeLength(ParsedAction line) =>
        line.Arguments.OptionalDuration(For) is null ? "" : $" for {line.Arguments.Words(For)}";

    /// <summary>The share of a resource shortage.</summary>
    public static string PercentOf(ParsedAction line) =>
        SettingText.Percent(line.Arguments.Ratio(ShortageAction.Share));

    /// <summary>The values that a line gives, for the end of its title.</summary>
    public static string DescribeGiven(ParsedAction line)
    {
        var given = line.Action.Info.Parameters
            .Where(parameter => line.Arguments.Given.Contains(parameter.Name))
            .Where(parameter => !IsInDeed(parameter, line))
            .OrderBy(parameter => parameter.Name is not (For or AgentAction.ReturnAfter))
            .Select(parameter => Describe(parameter, line));
        var pairs = line.Pairs.Select(pair => $", {pair.Key} {pair.Value}");
        return string.Concat(given.Concat(pairs)).ReplaceLineEndings(" ");
    }

    /// <summary>Whether the start of the title has the value already, or it means nothing to a
    /// reader, like the number of a rule.</summary>
    private static bool IsInDeed(ActionParameter parameter, ParsedAction line) =>
        parameter.Type is ParameterType.State or ParameterType.Json or ParameterType.Mode
        || parameter is { IsPositional: true, Type: ParameterType.Integer }
        || parameter.Name is FaultShortcut.Next or ShortageAction.Share or AddFault.Id
            or AddFault.Target or BreakActions.Expression or TaskAction.FollowCapabilities
        || line.Action is UndoAction
        || ShortageAction.IsEnd(line);

    private static string Describe(ActionParameter parameter, ParsedAction line)
    {
        var value = line.Arguments.Required(parameter.Name);

        // The interval of a rule is not that of a ratio.
        var label = parameter.Name == "every" ? parameter.Name : LabelOf(parameter.Name);
        return parameter switch
        {
            { Name: For or AgentAction.ReturnAfter } when DurationText.IsNone(value) =>
                " until undone",
            { Name: For or AgentAction.ReturnAfter } => $" for {value}",
            { IsPositional: true } => $": {value}",
            { Type: ParameterType.Flag } when line.Arguments.Flag(parameter.Name) => $", {label}",
            { Type: ParameterType.Flag } => parameter.Default is null ? "" : $", not {label}",
            _ => $", {label} {value}",
        };
    }
}
