using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>Turns a lost or a repeated job into the problem that a verdict tells, with its
/// question.</summary>
internal sealed class JobProblems(JobFacts facts, Presence presence)
{
    private JobAccount Account => facts.Account;

    private string Name => presence.Framework.Info.Name;

    public Problem? FindAbandoned(Instant since)
    {
        var killed = Account.KilledWhenBack.FirstOrDefault(
            launch => launch.EndedAt >= since && facts.IsAbandoned(launch));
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
        if (Account.ChangedRetry is not var (launch, change) || launch.At < since
            || Account.IsAlike(launch.Job))
        {
            return null;
        }

        var app = OwnAppOf(launch.Job);
        var changed = new Problem(ProblemKind.VersionChanged, Name)
        {
            App = app,
            Detail = change,
            Question = Questions.OfMixing(app, AppVersions.Fixed),
        };

        return changed.About(presence.LabelsOf(Account.NameOf(launch.Job)));
    }

    public Problem DescribeMissing(List<Job> jobs)
    {
        var stated = facts.StatedOf(jobs[0]);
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
        var lost = new LostJob(job, facts);
        var mayBeRetried = lost.MayBeRetried;
        var (kind, question) = lost switch
        {
            _ when isGivenUp => (ProblemKind.JobGivenUp, Questions.OfAttempts(app, job.Failures)),
            { NeverStarted: true, MayBeRetried: false } =>
                (ProblemKind.JobNeverStarted, Questions.OfUnstarted(app)),
            _ => (ProblemKind.WorkMissing, Questions.OfRetry(app)),
        };
        return new(kind, Name)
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
                Guess = facts.Design.RepeatsJobs is null ? Guess.RunsJobsOnce : Guess.None,
            };
        }

        var isGuessed = repeat.Kind == RepeatKind.Copy && facts.Design.ReplacesHealthyTasks is null;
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
