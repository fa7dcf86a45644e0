using System.Collections.Immutable;

namespace MesosMock.Simulation.Configuration;

/// <summary>What the user has changed with <c>expect set</c>. The changes outlast a reload, a
/// replay and <c>cluster reset --keep</c>.</summary>
/// <param name="Values">The newest text of each changed key.</param>
internal sealed record ExpectationChanges(ImmutableArray<KeyValuePair<string, string>> Values)
{
    public static ExpectationChanges None { get; } = new([]);

    /// <summary>The run time that the configuration had when the user changed it; null for none.
    /// </summary>
    public DurationDistribution? ConfiguredRunTime { get; init; }

    /// <summary>The stated time limit that <c>never</c> has replaced; null for none.</summary>
    public TimeSpan? EarlierTimeout { get; init; }

    /// <summary>The run time of the tasks that no rule covers; null if it is unchanged.</summary>
    public DurationDistribution? RunTime =>
        Values.FirstOrDefault(pair => pair.Key == RunTimes.Key).Value is { } text
        && RunTimes.Type.Read(text, out var time) is null
            ? time
            : null;

    /// <summary>The run times of tasks with like names, the oldest first.</summary>
    public IEnumerable<NamedRunTime> ListNamedRunTimes()
    {
        foreach (var (key, text) in Values.Reverse())
        {
            if (NamedRunTime.FindPattern(key) is { } pattern
                && RunTimes.Type.Read(text, out var time) is null)
            {
                yield return new(pattern, time);
            }
        }
    }

    /// <summary>Adds valid values, which replace earlier ones of their keys.</summary>
    public ExpectationChanges With(
        IReadOnlyList<KeyValuePair<string, string>> values, ClusterOptions options) =>
        new([.. values.Concat(Values).DistinctBy(pair => pair.Key)])
        {
            ConfiguredRunTime =
                RunTime is null ? RunTimes.Find(options.TaskRules) : ConfiguredRunTime,
            EarlierTimeout =
                options.Design.HasNoTimeLimit ? EarlierTimeout : options.Design.Timeout,
        };

    /// <summary>The changes that stay when the configuration is read again. A new run time in the
    /// file wins.</summary>
    public ExpectationChanges After(LiveOptions configured) =>
        RunTimes.Find(configured.TaskRules) == ConfiguredRunTime
            ? this
            : new(Values.RemoveAll(pair => pair.Key == RunTimes.Key))
            {
                EarlierTimeout = EarlierTimeout,
            };

    /// <summary>The same changes for a test, which has the default of a story in place of
    /// <c>never</c> and <c>auto</c>. That of a scenario is shorter.</summary>
    public ExpectationChanges WithTimeLimit(TimeSpan usual) => this with
    {
        Values = ImmutableArray.CreateRange(Values, pair =>
            pair.Key == FrameworkDesign.TimeoutKey
            && pair.Value is FrameworkDesign.Never or FrameworkDesign.Unstated
                ? KeyValuePair.Create(pair.Key, DurationText.Format(usual))
                : pair),
    };

    public FrameworkDesign ApplyTo(FrameworkDesign design) => Values.Aggregate(
        design, (known, pair) => ExpectationKey.Find(pair.Key)?.Write(known, pair.Value) ?? known);

    public ClusterOptions ApplyTo(ClusterOptions options)
    {
        var rules =
            RunTime is { } time ? RunTimes.With(options.TaskRules, time) : options.TaskRules;

        return options with
        {
            Changes = this,
            Design = ApplyTo(options.Design),
            TaskRules = ListNamedRunTimes().Aggregate(rules, (known, one) => one.AddTo(known)),
        };
    }

    public bool Equals(ExpectationChanges? other) => other is not null
        && ConfiguredRunTime == other.ConfiguredRunTime
        && EarlierTimeout == other.EarlierTimeout
        && Values.SequenceEqual(other.Values);

    public override int GetHashCode() => Values.Length;
}

/// <summary>A key of the configuration that <c>expect set</c> changes.</summary>
/// <param name="Name">The key.</param>
/// <param name="Type">Its values.</param>
/// <param name="Normalize">Spells a valid value as the configuration shows it.</param>
/// <param name="Write">Puts a valid value into <c>[framework]</c>, if it belongs there.</param>
internal sealed record ExpectationKey(
    string Name,
    TextType Type,
    Func<string, string> Normalize,
    Func<FrameworkDesign, string, FrameworkDesign> Write)
{
    private static readonly TextType<string?> Condition = TextTypes
        .Text(FrameworkDesign.HealthyAllowed, ClusterExpression.FindProblemOfHealthy)
        .Or(FrameworkDesign.Unstated, text => text);

    public static IReadOnlyList<ExpectationKey> All { get; } =
    [
        OfRunTime(RunTimes.Key),
        OfDesign(
            FrameworkDesign.KindKey,
            TextTypes.Choice<FrameworkKind>(),
            TextTypes.WordOf,
            (design, value) => design with { Kind = value }),
        OfCount(FrameworkDesign.ReplicasKey, (design, value) => design with { Replicas = value }),
        OfFact(
            FrameworkDesign.RetriesJobsKey, (design, value) => design with { RetriesJobs = value }),
        OfFact(
            FrameworkDesign.RepeatsJobsKey, (design, value) => design with { RepeatsJobs = value }),
        OfDesign(
            FrameworkDesign.TimeoutKey,
            FrameworkDesign.TimeoutType,
            FrameworkDesign.FormatTimeout,
            (design, value) => design.WithTimeout(value)),
        new(
            FrameworkDesign.HealthyKey,
            Condition,
            text => text,
            (design, text) => design with { Healthy = Read(Condition, text) }),
        OfFact(
            FrameworkDesign.ReplacesHealthyTasksKey,
            (design, value) => design with { ReplacesHealthyTasks = value }),
        OfWait(
            FrameworkDesign.UnreachableWaitKey,
            (design, value) => design with { UnreachableWait = value }),
        OfCount(FrameworkDesign.GangSizeKey, (design, value) => design with { GangSize = value }),
        OfDesign(
            FrameworkDesign.CalmTimeKey,
            TextTypes.DurationBetween(FrameworkDesign.CalmTimeMin, FrameworkDesign.CalmTimeMax),
            DurationText.Format,
            (design, value) => design with { CalmTime = value ?? FrameworkDesign.CalmTimeDefault }),
    ];

    public static ExpectationKey? Find(string name)
    {
        if (NamedRunTime.FindPattern(name) is not null)
        {
            return OfRunTime(name);
        }

        var keys = AppKey.Parse(name) is { } ofApp ? AllOf(ofApp.App) : All;
        return keys.FirstOrDefault(key => key.Name == name);
    }

    /// <summary>The keys of one app, such as <c>apps.web.replicas</c>.</summary>
    public static IReadOnlyList<ExpectationKey> AllOf(string app)
    {
        return
        [
            OfDesign(
                NameOf(FrameworkDesign.ReplicasKey),
                AppReplicas.Type,
                replicas => replicas.Text,
                Writer<AppReplicas?>((keys, value) => keys with { Replicas = value })),
            OfDesign(
                NameOf(AppDesign.VersionsKey),
                TextTypes.Choice<AppVersions>(),
                TextTypes.WordOf,
                Writer<AppVersions?>((keys, value) => keys with { Versions = value })),
            OfFact(
                NameOf(AppDesign.KeepsUnhealthyTasksKey),
                Writer<bool?>((keys, value) => keys with { KeepsUnhealthyTasks = value })),
            OfCount(
                NameOf(FrameworkDesign.GangSizeKey),
                Writer<int?>((keys, value) => keys with { GangSize = value })),
            OfFact(
                NameOf(FrameworkDesign.ReplacesHealthyTasksKey),
                Writer<bool?>((keys, value) => keys with { ReplacesHealthyTasks = value })),
            OfWait(
                NameOf(FrameworkDesign.UnreachableWaitKey),
                Writer<TimeSpan?>((keys, value) => keys with { UnreachableWait = value })),
            OfFact(
                NameOf(FrameworkDesign.RetriesJobsKey),
                Writer<bool?>((keys, value) => keys with { RetriesJobs = value })),
            OfFact(
                NameOf(FrameworkDesign.RepeatsJobsKey),
                Writer<bool?>((keys, value) => keys with { RepeatsJobs = value })),
            OfDesign(
                NameOf(AppDesign.MaxAttemptsKey),
                AppDesign.AttemptsType,
                count => count == AppDesign.AnyAttempts ? AppDesign.Any : $"{count}",
                Writer<int?>((keys, value) => keys with { MaxAttempts = value })),
            OfFact(
                NameOf(AppDesign.ConstantFlowKey),
                Writer<bool?>((keys, value) => keys with { ConstantFlow = value })),
            OfFact(
                NameOf(AppDesign.MovesDataKey),
                Writer<bool?>((keys, value) => keys with { MovesData = value })),
        ];

        string NameOf(string key) => new AppKey(app, key).Path;

        Func<FrameworkDesign, T, FrameworkDesign> Writer<T>(Func<AppDesign, T, AppDesign> write) =>
            (design, value) => design.WithApp(app, keys => write(keys, value));
    }

    private static ExpectationKey OfRunTime(string name) => new(
        name,
        RunTimes.Type,
        text => RunTimes.Format(Read(RunTimes.Type, text)),
        (design, _) => design);

    private static ExpectationKey OfCount(
        string name, Func<FrameworkDesign, int?, FrameworkDesign> write) =>
        OfDesign(name, TextTypes.Integer(1, FrameworkDesign.CountMax), count => $"{count}", write);

    private static ExpectationKey OfFact(
        string name, Func<FrameworkDesign, bool?, FrameworkDesign> write) =>
        OfDesign(name, TextTypes.Boolean, isTrue => isTrue ? "true" : "false", write);

    private static ExpectationKey OfWait(
        string name, Func<FrameworkDesign, TimeSpan?, FrameworkDesign> write) => OfDesign(
        name,
        TextTypes.DurationBetween(TimeSpan.Zero, FrameworkDesign.TimeoutMax),
        DurationText.Format,
        write);

    private static ExpectationKey OfDesign<T>(
        string name,
        TextType<T> type,
        Func<T, string> format,
        Func<FrameworkDesign, T?, FrameworkDesign> write)
        where T : struct
    {
        var optional = type.Or(FrameworkDesign.Unstated, value => (T?)value);
        return new(
            name,
            optional,
            text => Read(optional, text) is { } value ? format(value) : FrameworkDesign.Unstated,
            (design, text) => write(design, Read(optional, text)));
    }

    private static T Read<T>(TextType<T> type, string text)
    {
        Invariant.Holds(type.Read(text, out var value) is null);
        return value;
    }
}

/// <summary>The name of a key about one app, such as <c>apps.web.replicas</c>.</summary>
internal readonly record struct AppKey(string App, string Key)
{
    public const string Prefix = $"{AppDesign.Table}.";

    /// <summary>The whole name, without quotes. No valid app has a dot in its name.</summary>
    public string Path => $"{Prefix}{App}.{Key}";

    /// <summary>Splits a name, whose app may have quotes as in TOML.</summary>
    /// <returns>Null for a name of another form.</returns>
    public static AppKey? Parse(string name)
    {
        var lastDot = name.LastIndexOf('.');

        return name.StartsWith(Prefix, StringComparison.Ordinal) && lastDot >= Prefix.Length
            ? new(name[Prefix.Length..lastDot].Trim('"', '\''), name[(lastDot + 1)..])
            : null;
    }
}
