using static MesosMock.Observing.Judging.RulingKind;
using LostRow = MesosMock.Observing.Judging.VerdictRow<MesosMock.Observing.Judging.LostJob>;
using RepeatRow = MesosMock.Observing.Judging.VerdictRow<MesosMock.Observing.Judging.SecondRun>;

namespace MesosMock.Observing.Judging;

/// <summary>The table that says what a lost or a repeated job means for a verdict. Where the run
/// cannot tell a correct design from a bug, it says unclear.</summary>
internal static class JobRules
{
    private const string Retries = FrameworkDesign.RetriesJobsKey;
    private const string Repeats = FrameworkDesign.RepeatsJobsKey;
    private const string Restarts = FrameworkDesign.ReplacesHealthyTasksKey;
    private const string Attempts = AppDesign.MaxAttemptsKey;

    /// <summary>The time that a framework has to kill one of two runs after a lost one has come
    /// back.</summary>
    public static readonly TimeSpan KillTime = TimeSpan.FromSeconds(10);

    public static LostRow[] OfLost { get; } =
    [
        new("job-not-retried", Pass, Retries,
            "A job that has run is not retried, as you have stated.")
        {
            When = one => one.Stated.RetriesJobs is false
                && (!one.NeverStarted || one.MayBeRetried),
        },
        new("job-may-be-retried", Pass, Retries,
            "A job fails, and jobs differ only in a number, so `job-9` may be the retry.")
        {
            When = one => one.MayBeRetried && one.Stated.RetriesJobs is null,
        },
        new("job-retry-unknown", UnclearIfItLasts, Retries,
            "Jobs differ only in a number, and you have stated that they are retried.")
        {
            When = one => one.MayBeRetried,
        },
        new("job-at-limit", Pass, Attempts, "A job is given up after the attempts that you stated.")
        {
            When = one => one.Job.Failures >= one.Stated.MaxAttempts,
        },
        new("job-given-up", UnclearIfItLasts, Attempts,
            "A job is given up after two or more failures.")
        {
            When = one => one.Stated.MaxAttempts is null && MayBeGivenUp(one.Job),
        },
        new("job-owed", FailIfItLasts, $"{Retries} {Attempts}",
            "A job does not run again, although you have stated that it does.")
        {
            When = one => one.Stated is { RetriesJobs: true } or { MaxAttempts: not null },
        },
        new("job-lost-and-stopped", FailIfItLasts, Retries,
            "A job does not run again, and the framework stops launching, though it had work.")
        {
            When = one => one.HasStopped && one.Stated.RetriesJobs is null,
        },
        new("job-never-started", UnclearIfItLasts, Attempts,
            "The master has dropped a launch, and the job is not launched again.")
        {
            When = one => one.NeverStarted,
        },
        new("job-lost", UnclearIfItLasts, Retries,
            "[A job](#jobs) has failed, and does not run again."),
    ];

    public static RepeatRow[] OfRepeat { get; } =
    [
        new("job-back-beside-retry", FailIfItLasts, "",
            "A lost job is back, and runs beside its retry.")
        {
            When = one => one.IsReturn && one.RunSideBySide,
        },
        new("job-back-explained", Pass, Repeats,
            "A lost job is back. One run is killed, both end within 10 s, or the job is periodic.")
        {
            When = one => one.IsReturn && !one.IsReturnIgnored,
        },
        new("job-back-ignored", Fail, Repeats,
            "A lost job is back, and it and its retry finish after 10 s side by side.")
        {
            When = one => one.IsReturn && one.IsCertain
                && (one.HadTimeToKill || one.Stated.RepeatsJobs is false),
        },
        new("job-retried-after-return", Unclear, Repeats,
            "A job is retried after its lost run has come back, and both finish.")
        {
            When = one => one.IsReturn || (one.IsNeedlessRetry && one.Stated.RepeatsJobs is false),
        },
        new("job-again-explained", Pass, $"{Repeats} {Restarts}",
            "A job runs again since it seemed lost, as you have stated, or as without a failure.")
        {
            When = one => one.Repeat.First.WasLost
                || (one.IsCopy ? one.IsCopyAllowed : one.IsRerunAllowed),
        },
        new("job-may-be-other", Unclear, $"{Repeats} {Restarts}",
            "A launch shares only some signs with an earlier job, so it may be another job.")
        {
            When = one => !one.IsCertain,
        },
        new("job-copy-runs", FailIfItLasts, Restarts, "A job runs beside its healthy first run.")
        {
            When = one => one.IsCopy && one.AreBothKept && !one.HaveBothFinished,
        },
        new("job-copy-speculative", Unclear, Restarts,
            "A job has run beside its healthy first run, and may have been a speculative copy.")
        {
            When = one => one.IsCopy && one.MayBeSpeculative && !one.IsCopyForbidden,
        },
        new("job-copied", Fail, Restarts, "A job has run beside its healthy first run.")
        {
            When = one => one.IsCopy,
        },
        new("job-rerun-of-queue", Fail, Repeats,
            "A finished job runs again, though the others each ran once, or you ruled it out.")
        {
            // A stage is computed again if its result was on the agent.
            When = one => !one.Repeat.WasAgentLost
                && (one.Stated.RepeatsJobs is false || one.IsOfQueue),
        },
        new("job-rerun", Unclear, Repeats, "A finished job runs again."),
    ];

    /// <summary>Whether the framework has retried a job, and so may have reached its limit.
    /// </summary>
    public static bool MayBeGivenUp(Job job) => job.Width == 1 && MayBeLimit(job.Failures);

    public static bool MayBeLimit(long failures) => failures > 1;

    /// <summary>The row for a job if no retry comes.</summary>
    public static VerdictRow Rule(Job job, JobFacts facts) =>
        Ruling.Of(OfLost, new LostJob(job, facts)).Row;

    public static VerdictRow Rule(JobRepeat repeat, JobFacts facts) =>
        Ruling.Of(OfRepeat, new SecondRun(repeat, facts)).Row;
}
