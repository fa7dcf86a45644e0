using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The words for an account of jobs. Names and ids are the framework's own text, so the
/// caller escapes them.</summary>
internal static class JobsText
{
    public const string Advice = "unless they are copies, give each job its own name or command";

    public const string MayBeRetried =
        "unless a later job is its retry; give each job its own name or command";

    private const int NamesMax = 3;

    // A shorter time between two jobs would read as "0 s".
    private static readonly TimeSpan PaceMin = TimeSpan.FromSeconds(0.1);

    /// <summary>Such as <c>jobs: 41 finished, 3 retried, 1 lost</c>, without what is 0.</summary>
    public static string Of(JobsView jobs)
    {
        var line = string.Concat(PartsOf(jobs, isTwiceWrong: false).Select(part => part.Text));
        return jobs.AreAlike ? $"{line}; {Advice}" : line;
    }

    /// <summary>The line without <see cref="Advice"/>, for a screen that has colours.</summary>
    /// <param name="jobs">The account.</param>
    /// <param name="isTwiceWrong">Whether a judge objects to a second run. Even a correct framework
    /// repeats a job that has seemed lost.</param>
    public static (string Text, bool IsWarning)[] PartsOf(JobsView jobs, bool isTwiceWrong)
    {
        if (jobs.AreAlike)
        {
            var tasks = $"{jobs.FinishedTasks:N0} finished, {jobs.FailedTasks:N0} failed";
            return [($"jobs cannot be told apart; tasks: {tasks}", false)];
        }

        var finished = jobs.Finished > 0 ? $"{jobs.Finished:N0} finished" : "none finished";
        return
        [
            ($"jobs: {finished}", false),
            .. PartOf(jobs.Retried, "retried", isWarning: false),
            .. PartOf(jobs.Overdue, "lost", isWarning: true),
            .. PartOf(jobs.Twice, "finished twice", isTwiceWrong),
            .. PartOf(jobs.Waiting, "to retry", isWarning: false),
        ];

        static (string, bool)[] PartOf(long count, string words, bool isWarning) =>
            count > 0 ? [(", ", false), ($"{count:N0} {words}", isWarning)] : [];
    }

    /// <summary>Such as <c>no new job for 5 min; before, one every 4 s</c>.</summary>
    public static string Of(PaceView pace) => pace.StoppedFor is { } time
        ? $"{OfStop(time)}; before, {OfPace(pace.Usual)}"
        : OfPace(pace.Usual, one: "a new one");

    public static string OfStop(TimeSpan time) => $"no new job for {SpanText.Rough(time)}";

    /// <summary>Such as <c>one every 4 s</c>.</summary>
    public static string OfPace(TimeSpan usual, string one = "one") => usual >= PaceMin
        ? $"{one} every {SpanText.Rough(usual)}"
        : "over 10 a second";

    /// <summary>The line, and the names of a few lost or repeated jobs.</summary>
    public static string WithNames(JobsView jobs) => Of(jobs)
        + NamesOf(jobs, JobFate.Lost, jobs.Overdue)
        + NamesOf(jobs, JobFate.Twice, jobs.Twice);

    /// <summary>Such as <c>2 jobs finished twice, since a run seemed lost</c>.</summary>
    public static string OfTwice(int count, TwiceReason reason, bool isPartial)
    {
        var why = reason switch
        {
            TwiceReason.RepeatsJobs => Allows($"{FrameworkDesign.RepeatsJobsKey} = true"),
            TwiceReason.SeemedLost => ", since the first run seemed lost",
            TwiceReason.LateKill => ", since a KILL came too late",
            TwiceReason.ReplacesHealthyTasks =>
                Allows($"{FrameworkDesign.ReplacesHealthyTasksKey} = true"),
            TwiceReason.Usual => ", as without a failure",
            TwiceReason.Gang => Allows(FrameworkDesign.GangSizeKey),
            TwiceReason.AfterRecovery => ", long after the recovery",
            _ => "",
        };

        // Only the account knows the number of so many.
        var jobs = isPartial ? "jobs" : Counts.Of(count, "job");
        return $"{jobs} finished twice{why}";
    }

    /// <summary>Such as <c>4 jobs finished twice: etl-3, etl-7, etl-8, etl-9</c>.</summary>
    /// <returns>Null for no jobs.</returns>
    public static string? NameTwice(IReadOnlyList<string> names) => names.Count switch
    {
        0 => null,
        < JobsView.ListedMax =>
            $"{Counts.Of(names.Count, "job")} finished twice: {string.Join(", ", names)}",
        _ => $"jobs finished twice, the last of them: {string.Join(", ", names)}",
    };

    /// <summary>Such as <c>job-1 ran again after 46 s, behind 10 other jobs</c>. The problem's
    /// state is TASK_STAGING for a retry, and else that of the lost task at its return.</summary>
    public static string OfLateRetry(Problem retry)
    {
        var time = SpanText.Rough(TimeSpan.FromSeconds(retry.Found));
        var job = retry.ListTasks(NamesMax);
        if (retry.State != TaskState.Staging)
        {
            var truth = retry.State == TaskState.Finished ? "had finished" : "was still running";
            return $"{job} seemed lost for {time}, but {truth}";
        }

        var text = $"{job} ran again after {time}";
        var ahead = (int)retry.Expected;
        return ahead > 0 ? $"{text}, behind {Counts.Of(ahead, "other job")}" : text;
    }

    public static string OfLostWithoutRetries(int count)
    {
        var jobs = count == 1 ? "1 job is" : $"{count:N0} jobs are";
        return $"{jobs} lost{Allows($"{FrameworkDesign.RetriesJobsKey} = false")}";
    }

    public static string TasksOf(JobsView jobs) =>
        $"tasks: {jobs.RunningTasks:N0} live, {jobs.FinishedTasks:N0} finished, "
        + $"{jobs.FailedTasks:N0} failed or lost, {jobs.KilledTasks:N0} killed by the framework";

    /// <summary>The listed jobs, each with its launches below it.</summary>
    /// <param name="jobs">The account.</param>
    /// <param name="timeOf">Spells a time as the text around the list does.</param>
    public static IEnumerable<string> List(JobsView jobs, Func<Instant, string> timeOf)
    {
        foreach (var job in jobs.Listed)
        {
            yield return Of(job);
            foreach (var launch in job.Launches)
            {
                yield return $"  {timeOf(launch.At)}  {Of(launch)}";
            }
        }

        if (!jobs.AreAlike && Math.Max(jobs.Lost, jobs.Twice) > JobsView.ListedMax)
        {
            yield return $"only the newest {JobsView.ListedMax} jobs of each kind are listed";
        }
    }

    public static string Of(JobView job) => job switch
    {
        { IsWaiting: true } => $"{job.Title} waits for its retry",
        { Fate: JobFate.Lost, Failures: > 1 } =>
            $"{job.Title} is lost: no further retry so far, after {job.Failures} failures",
        { Fate: JobFate.Lost } => $"{job.Title} is lost: no retry so far",
        _ => $"{job.Title} has finished more than once",
    };

    /// <summary>Such as <c>job-3.1 on S2: TASK_FAILED after 2.5 s</c>.</summary>
    public static string Of(JobLaunchView launch)
    {
        var task = launch.Label.Text + (launch.Agent is "" ? "" : $" on {launch.Agent}");
        if (launch.State is not { } state)
        {
            return $"{task}: the master has not accepted the launch";
        }

        var text = $"{task}: {EnumNames<TaskState>.Name(state)}";
        return launch.EndedAt is { } end
            ? $"{text} after {SpanText.Tenths(end - launch.At)}"
            : text;
    }

    private static string Allows(string statement) => $", as {statement} allows";

    private static string NamesOf(JobsView jobs, JobFate fate, long count)
    {
        var names = jobs.Listed
            .Where(job => job.Fate == fate && !job.IsWaiting)
            .Select(job => job.Title)
            .TakeLast(NamesMax)
            .ToList();
        var more = count > names.Count ? $" and {count - names.Count:N0} more" : "";
        return names is [] ? "" : $"; {TextTypes.WordOf(fate)}: {string.Join(", ", names)}{more}";
    }
}
