namespace MesosMock.Observing.Judging;

/// <summary>Says in a few words what the mock expects. No code parses them.</summary>
internal static class ExpectationText
{
    public const string NoTimeLimit = "no time limit";

    public const string NoRunTime =
        $"no task can finish; give {RunTimes.Flag} 10s, or set {RunTimes.Key}";

    /// <summary>Such as <c>expects 3 services back within 2 min</c>.</summary>
    public static string Of(Expectation expectation) => expectation.Stated.HasNoTimeLimit
        ? $"{WithoutLimit(expectation)}, with {NoTimeLimit}"
        : $"{WithoutLimit(expectation)} within {SpanText.Exact(expectation.Timeout)}";

    public static string WithoutLimit(Expectation expectation) => expectation switch
    {
        { IsHealthStated: true } => "expects the stated health",
        { Services: > 0 and var count } => $"expects {Counts.Of(count, "service")} back",
        { IsOfJobs: true, Stated: { RetriesJobs: true, RepeatsJobs: false } } =>
            "expects each job done once",
        { IsOfJobs: true, Stated.RepeatsJobs: false } => "expects no job twice, and calm",
        { IsOfJobs: true, Stated.RetriesJobs: true } => "expects failed jobs retried",
        { IsOfJobs: true, Stated.RetriesJobs: false } => "expects no retries, and calm",
        { IsOfJobs: true } => "expects jobs to go on",
        _ => "expects the framework back",
    };

    /// <summary>The warning for a cluster that is about to start; none if it has no reason.
    /// </summary>
    public static string[] WarningsOf(ClusterOptions options) =>
        Expectation.Of(options.Design, SeenWork.Of(options)).LacksRunTime
            ? [$"[{FrameworkDesign.Table}] states jobs, but {NoRunTime}"]
            : [];
}
