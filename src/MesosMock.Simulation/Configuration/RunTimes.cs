namespace MesosMock.Simulation.Configuration;

/// <summary>How long the tasks run that no other rule covers: the key <c>run_for</c>. It is kept as
/// the first task rule that matches all tasks, so records and snapshots need nothing new.</summary>
internal static class RunTimes
{
    public const string Key = "run_for";
    public const string Flag = "--run-for";

    private const string Never = "never";
    private const string AllTasks = "task(*)";

    private static readonly string[] MatchesOfAll = [AllTasks, "task:*", "all"];

    /// <summary>The run time of a task that keeps running.</summary>
    public static DurationDistribution Endless { get; } =
        DurationDistribution.Constant(TimeSpan.FromDays(365));

    public static TextType<DurationDistribution> Type { get; } =
        new($"a duration such as 10s, a distribution such as 5s +- 2s, or {Never}", Read);

    /// <summary>Whether a task with this run time keeps running, in practice until it is killed.
    /// </summary>
    public static bool KeepsRunning(DurationDistribution time) => time.Sample(0).TotalHours >= 1;

    public static string Format(DurationDistribution time) => time == Endless ? Never : $"{time}";

    public static TaskRuleOptions RuleOf(DurationDistribution time) =>
        new() { Match = AllTasks, RunFor = time };

    /// <summary>Whether a rule decides how all tasks end, so that no later rule is read.</summary>
    public static bool CoversAll(TaskRuleOptions rule) =>
        MatchesAll(rule.Match) && rule is { RunFor: not null } or { End.Count: > 0 };

    public static bool MatchesAll(string match) => MatchesOfAll.Contains(match);

    /// <returns>Null if no rule gives all tasks a run time.</returns>
    public static DurationDistribution? Find(IEnumerable<TaskRuleOptions> rules) =>
        rules.FirstOrDefault(CoversAll)?.RunFor;

    /// <summary>The rules with another run time for the tasks that no other rule covers.</summary>
    public static IReadOnlyList<TaskRuleOptions> With(
        IReadOnlyList<TaskRuleOptions> rules, DurationDistribution time)
    {
        var ofSome = rules.TakeWhile(rule => !CoversAll(rule));
        var ofAll = rules.FirstOrDefault(CoversAll) ?? RuleOf(time);
        return [.. ofSome, ofAll with { RunFor = time }];
    }

    /// <summary>The rules with further ones after them. Those go before the rule that keeps all
    /// other tasks running, since no rule after that is read.</summary>
    public static IReadOnlyList<TaskRuleOptions> Add(
        IReadOnlyList<TaskRuleOptions> rules, IEnumerable<TaskRuleOptions> further)
    {
        return [.. rules.TakeWhile(IsBefore), .. further, .. rules.SkipWhile(IsBefore)];

        static bool IsBefore(TaskRuleOptions rule) =>
            !MatchesAll(rule.Match) || rule.RunFor != Endless || rule.End.Count > 0;
    }

    /// <summary>Whether the configuration lets no task end by itself.</summary>
    public static bool KeepsAllRunning(ClusterOptions options) =>
        options is { RunsTasks: false, AllowTaskDirectives: false, HasJobRule: false }
        && Find(options.TaskRules) is not null;

    /// <summary>Whether the configuration allows tasks that do not end by themselves.</summary>
    public static bool AllowsServices(ClusterOptions options)
    {
        var ofSome = options.TaskRules.TakeWhile(rule => !CoversAll(rule));
        var times = ofSome.Select(rule => rule.RunFor).Append(Find(options.TaskRules));
        return options.RunsTasks
            || options.AllowTaskDirectives
            || times.Any(time => time is not null && KeepsRunning(time));
    }

    private static string? Read(string text, out DurationDistribution value)
    {
        value = Endless;
        return DurationText.IsNone(text) ? null : TextTypes.Distribution.Read(text, out value);
    }
}

/// <summary>The run time of the tasks with like names, as in
/// <c>expect set run_for.thumb-*=10s</c>. It is kept as a task rule before all others.</summary>
/// <param name="Pattern">A glob of names.</param>
/// <param name="Time">How long those tasks run.</param>
internal sealed record NamedRunTime(string Pattern, DurationDistribution Time)
{
    /// <summary>Precedes the pattern in the name of the key.</summary>
    public const string Prefix = $"{RunTimes.Key}.";

    private const string MatchStart = "task(name=";

    public string Match => $"{MatchStart}{Pattern})";

    /// <returns>Null for another key.</returns>
    public static string? FindPattern(string key) =>
        key.StartsWith(Prefix, StringComparison.Ordinal) ? key[Prefix.Length..] : null;

    /// <summary>A valid pattern for a glob, with <c>?</c> for each character that needs quotes.
    /// </summary>
    public static string PatternOf(string glob)
    {
        var letters = glob.Select(letter => IsPlain(letter) ? letter : '?');

        return glob is "" ? "*" : string.Concat(letters);
    }

    /// <returns>Null for a valid pattern.</returns>
    public static string? FindProblem(string pattern) => pattern is not "" && pattern.All(IsPlain)
        ? Glob.FindProblem(pattern)
        : $"\"{pattern}\" is not a pattern such as thumb-*; allowed: letters, digits and - _ . * ?";

    /// <summary>Puts this rule first. An earlier one for the same tasks keeps its other keys.
    /// </summary>
    public IReadOnlyList<TaskRuleOptions> AddTo(IReadOnlyList<TaskRuleOptions> rules)
    {
        var own = rules.FirstOrDefault(rule => rule.Match == Match) ?? new() { Match = Match };

        return [own with { RunFor = Time }, .. rules.Where(rule => rule.Match != Match)];
    }

    /// <summary>Whether a selector may match one of these tasks. Only names that begin differently
    /// rule that out.</summary>
    public bool MayOverlap(string match)
    {
        var isOfNames = match.StartsWith(MatchStart, StringComparison.Ordinal)
            && match.EndsWith(')')
            && match[MatchStart.Length..^1].All(IsPlain);
        return !isOfNames || Pattern.Zip(match[MatchStart.Length..^1])
            .TakeWhile(pair => pair is not (('*' or '?', _) or (_, '*' or '?')))
            .All(pair => pair.First == pair.Second);
    }

    private static bool IsPlain(char letter) =>
        char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.' or '*' or '?';
}
