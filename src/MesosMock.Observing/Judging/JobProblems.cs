using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>Turns a lost or a repeated job into the problem that a verdict tells, with its
/// question.</summary>
internal sealed class JobProblems(JobRules rules, Presence presence)
{
    private JobAccount Account => rules.Account;

    private string Name => presence.Framework.Info.Name;

    public Problem? FindAbandoned(Instant since)
    {
        var killed = Account.KilledWhenBack.FirstOrDefault(
            launch => launch.EndedAt >= since && rules.OfKilledWhenBack(launch) == Verdict.Unclear);
        if (killed is null)
        {
            return null;
        }

        var abandoned = new Problem(ProblemKind.JobAbandoned, Name)
        {
            Question = Questions.OfRestart(OwnAppOf(killed.Job)),
        };

        return abandoned.About(presence.LabelsOf(Account.NameOf(killed.Job)));
    }

    public Problem? FindChangedRetry(Instant since)
    {
        if (Account.ChangedRetry is not var (launch, program, lost) || launch.At < since
            || Account.IsAlike(launch.Job))
        {
            return null;
        }

        var app = OwnAppOf(launch.Job);
        var changed = new Problem(ProblemKind.VersionChanged, Name)
        {
            App = app,
            Detail = DifferenceText.OfProgram(program, lost),
            Question = Questions.OfMixing(app, AppVersions.Fixed),
        };

        return changed.About(presence.LabelsOf(Account.NameOf(launch.Job)));
    }

    public Problem DescribeMissing(List<Job> jobs)
    {
        var stated = rules.StatedOf(jobs[0]);
        var mayStillRun = stated.UnreachableWait is null
            && jobs.TrueForAll(job => job.Failed?.State == TaskState.Unreachable);
        var ofRetries =
            stated is { RetriesJobs: null, MaxAttempts: null } ? Guess.RetriesJobs : Guess.None;
        var names = jobs.ConvertAll(Account.NameOf);
        return new(ProblemKind.WorkMissing, Name)
        {
            App = AppOf(jobs[0]),
            Tasks = names,
            Labels = presence.LabelsOf(names),
            Guess = mayStillRun ? Guess.ReplacesUnreachable : ofRetries,
        };
    }

    /// <remarks>If the jobs differ only in a number, no statement shows which one is a retry.
    /// </remarks>
    public Problem DescribeDifference(Job job)
    {
        var isGivenUp = JobRules.MayBeGivenUp(job);
        var app = AppOf(job);
        var question = isGivenUp ? Questions.OfAttempts(app, job.Failures) : Questions.OfRetry(app);
        var mayBeRetried = Account.HasOnlyNumbers && Account.LaunchedAt > job.Failed?.LostAt;

        return new(isGivenUp ? ProblemKind.JobGivenUp : ProblemKind.WorkMissing, Name)
        {
            App = app,
            Tasks = [Account.NameOf(job)],
            Labels = presence.LabelsOf(Account.NameOf(job)),
            Found = isGivenUp ? job.Failures : 0,
            Question = mayBeRetried ? null : question,
            Detail = mayBeRetried ? JobsText.MayBeRetried : "",
        };
    }

    public Problem DescribeDifference(JobRepeat repeat)
    {
        var job = repeat.First.Job;
        var app = AppOf(job);
        var problem = repeat.Kind == RepeatKind.Return
            ? new Problem(ProblemKind.WorkFinishedTwice, Name)
                .About(presence.LabelsOf(Account.NameOf(job)))
            : Describe(repeat);
        var isCopy = repeat.Kind == RepeatKind.Copy;
        var question = isCopy ? Questions.OfRestart(OwnAppOf(job)) : Questions.OfRepeat(app);

        // No statement forbids the retry of a run that has seemed lost.
        var isRetry = repeat is { First.WasLost: true, Kind: not RepeatKind.Return };

        return problem with
        {
            App = app,
            Guess = Guess.None,
            Question = isRetry ? null : question,
        };
    }

    public Problem Describe(JobRepeat repeat)
    {
        if (repeat.Kind == RepeatKind.Rerun)
        {
            return new(ProblemKind.JobRepeated, Name)
            {
                Tasks = [Account.NameOf(repeat.First.Job)],
                Labels = presence.LabelsOf(Account.NameOf(repeat.First.Job)),
                Guess = rules.Design.RepeatsJobs is null ? Guess.RunsJobsOnce : Guess.None,
            };
        }

        var isGuessed = repeat.Kind == RepeatKind.Copy && rules.Design.ReplacesHealthyTasks is null;
        var isCopy = repeat.Kind == RepeatKind.Copy;
        return new(isCopy ? ProblemKind.HealthyTaskCopied : ProblemKind.WorkTwice, Name)
        {
            Tasks = [repeat.First.Id, repeat.Second.Id],
            Labels = presence.LabelsOf(repeat.First.Id, repeat.Second.Id),
            Guess = isGuessed ? Guess.KeepsHealthyTasks : Guess.None,
        };
    }

    public string AppOf(Job job) => Account.Flow.AppOf(job.Newest.Name);

    /// <summary>An answer whose key also holds for services must not be about all apps.</summary>
    private static string OwnAppOf(Job job) => WorkLikeness.TitleOf(job.Newest.Name);
}
