namespace MesosMock.Simulation.Configuration;

/// <summary>What the user has stated about one app, or about the jobs of one name: the table
/// <c>[framework.apps.web]</c>. Null means that a key is not stated.</summary>
internal sealed record AppDesign
{
    public const string Table = "apps";
    public const string VersionsKey = "versions";
    public const string KeepsUnhealthyTasksKey = "keeps_unhealthy_tasks";
    public const string MaxAttemptsKey = "max_attempts";
    public const string ConstantFlowKey = "constant_flow";
    public const string MovesDataKey = "moves_data";

    /// <summary>The name that stands for all apps.</summary>
    public const string All = "*";

    /// <summary>The value of <see cref="MaxAttempts"/> for <c>"any"</c>.</summary>
    public const int AnyAttempts = int.MaxValue;

    /// <summary>The most apps that a file, or the action <c>expect set</c>, may name.</summary>
    public const int AppsMax = 200;

    public const string Any = "any";

    public static AppDesign None { get; } = new();

    /// <summary>The values of <c>max_attempts</c>.</summary>
    public static TextType<int> AttemptsType => field ??= TextTypes
        .Integer(1, FrameworkDesign.CountMax)
        .Or(Any, count => (int?)count)
        .To(count => count ?? AnyAttempts);

    public AppReplicas? Replicas { get; init; }

    public AppVersions? Versions { get; init; }

    /// <summary>Whether the framework leaves a task running that fails its health check.</summary>
    public bool? KeepsUnhealthyTasks { get; init; }

    /// <inheritdoc cref="FrameworkDesign.GangSize"/>
    public int? GangSize { get; init; }

    /// <inheritdoc cref="FrameworkDesign.ReplacesHealthyTasks"/>
    public bool? ReplacesHealthyTasks { get; init; }

    /// <inheritdoc cref="FrameworkDesign.UnreachableWait"/>
    public TimeSpan? UnreachableWait { get; init; }

    /// <inheritdoc cref="FrameworkDesign.RetriesJobs"/>
    public bool? RetriesJobs { get; init; }

    /// <inheritdoc cref="FrameworkDesign.RepeatsJobs"/>
    public bool? RepeatsJobs { get; init; }

    /// <summary>After how many failed runs the framework gives a job up.</summary>
    public int? MaxAttempts { get; init; }

    /// <summary>Whether new jobs keep coming, as many and as often as before.</summary>
    public bool? ConstantFlow { get; init; }

    /// <summary>Whether a task may start on a new volume if the agent of its old one is away.
    /// </summary>
    public bool? MovesData { get; init; }

    /// <summary>These keys, and those of another design where these are not stated.</summary>
    public AppDesign Over(AppDesign other) => new()
    {
        Replicas = Replicas ?? other.Replicas,
        Versions = Versions ?? other.Versions,
        KeepsUnhealthyTasks = KeepsUnhealthyTasks ?? other.KeepsUnhealthyTasks,
        GangSize = GangSize ?? other.GangSize,
        ReplacesHealthyTasks = ReplacesHealthyTasks ?? other.ReplacesHealthyTasks,
        UnreachableWait = UnreachableWait ?? other.UnreachableWait,
        RetriesJobs = RetriesJobs ?? other.RetriesJobs,
        RepeatsJobs = RepeatsJobs ?? other.RepeatsJobs,
        MaxAttempts = MaxAttempts ?? other.MaxAttempts,
        ConstantFlow = ConstantFlow ?? other.ConstantFlow,
        MovesData = MovesData ?? other.MovesData,
    };

    /// <summary>The stated keys, each with its value in TOML.</summary>
    public IEnumerable<(string Key, string Value)> List()
    {
        (string Key, string? Value)[] all =
        [
            (FrameworkDesign.ReplicasKey, Replicas?.Toml),
            (VersionsKey, Versions is { } versions ? $"\"{TextTypes.WordOf(versions)}\"" : null),
            (KeepsUnhealthyTasksKey, TomlOf(KeepsUnhealthyTasks)),
            (FrameworkDesign.GangSizeKey, TomlOf(GangSize)),
            (FrameworkDesign.ReplacesHealthyTasksKey, TomlOf(ReplacesHealthyTasks)),
            (FrameworkDesign.UnreachableWaitKey, TomlOf(UnreachableWait)),
            (FrameworkDesign.RetriesJobsKey, TomlOf(RetriesJobs)),
            (FrameworkDesign.RepeatsJobsKey, TomlOf(RepeatsJobs)),
            (MaxAttemptsKey, MaxAttempts == AnyAttempts ? "\"any\"" : TomlOf(MaxAttempts)),
            (ConstantFlowKey, TomlOf(ConstantFlow)),
            (MovesDataKey, TomlOf(MovesData)),
        ];

        foreach (var (key, value) in all)
        {
            if (value is not null)
            {
                yield return (key, value);
            }
        }
    }

    private static string? TomlOf(bool? flag) => flag switch
    {
        true => "true",
        false => "false",
        null => null,
    };

    private static string? TomlOf(int? count) => count is null ? null : $"{count}";

    private static string? TomlOf(TimeSpan? span) =>
        span is { } time ? $"\"{DurationText.Format(time)}\"" : null;
}

/// <summary>How many tasks an app keeps running.</summary>
/// <param name="Count">The number; null unless it is stated.</param>
/// <param name="IsPerAgent">Whether the app has one task on each agent.</param>
/// <param name="IsFixed">Whether it keeps as many tasks as before a failure.</param>
internal readonly record struct AppReplicas(
    int? Count, bool IsPerAgent = false, bool IsFixed = false)
{
    private const string PerAgentWord = "per-agent";
    private const string FixedWord = "fixed";

    /// <summary>The framework scales the app as it likes.</summary>
    public static AppReplicas Any => new(Count: null);

    public static AppReplicas PerAgent => new(Count: null, IsPerAgent: true);

    public static AppReplicas Fixed => new(Count: null, IsFixed: true);

    public static TextType<AppReplicas> Type => field ??= new(
        $"an integer from 0 to {FrameworkDesign.CountMax}, \"{FixedWord}\", \"{PerAgentWord}\", "
        + $"\"{AppDesign.Any}\"",
        Read)
    {
        Words = [FixedWord, PerAgentWord, AppDesign.Any],
    };

    /// <summary>Whether the number may change.</summary>
    public bool Varies => Count is null && !IsFixed;

    /// <summary>The value without quotes.</summary>
    public string Text => this switch
    {
        { Count: { } count } => $"{count}",
        { IsPerAgent: true } => PerAgentWord,
        { IsFixed: true } => FixedWord,
        _ => AppDesign.Any,
    };

    public string Toml => Count is null ? $"\"{Text}\"" : Text;

    private static string? Read(string text, out AppReplicas value)
    {
        if (text is PerAgentWord or FixedWord or AppDesign.Any)
        {
            value = new(Count: null, IsPerAgent: text is PerAgentWord, IsFixed: text is FixedWord);
            return null;
        }

        var error = TextTypes.Integer(0, FrameworkDesign.CountMax).Read(text, out var count);
        value = new(count);
        return error;
    }
}

/// <summary>Whether the tasks of an app may differ from those before a failure, in any field or in
/// what they hold.</summary>
internal enum AppVersions
{
    Fixed,

    /// <summary>The app may be upgraded, and all its tasks must then get the new version.</summary>
    Rolling,

    /// <summary>Its tasks may differ for any time.</summary>
    Mixed,
}

/// <summary>Keys about one app.</summary>
/// <param name="App">The app's name without what marks an instance: <c>web</c> for
/// <c>web-1</c>.</param>
/// <param name="Keys">What is stated.</param>
internal sealed record AppStatement(string App, AppDesign Keys)
{
    /// <summary>Its lines for the table <c>[framework]</c>, such as
    /// <c>apps.web.replicas = 3</c>.</summary>
    public IEnumerable<string> Lines =>
        Keys.List().Select(key => $"{AppDesign.Table}.{TomlKey}.{key.Key} = {key.Value}");

    /// <summary>Its keys for <c>expect set</c>, such as <c>apps.web.replicas=3</c>.</summary>
    public IEnumerable<string> Pairs =>
        Keys.List().Select(key => $"{new AppKey(App, key.Key).Path}={key.Value.Trim('"')}");

    /// <summary>The line of a statement that has one key.</summary>
    public string Line => Lines.First();

    private string TomlKey =>
        App.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_')
            ? App
            : $"\"{App}\"";
}
