using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>Asks about a problem that the judge blames on the framework, but that a check allows as
/// a policy.</summary>
internal sealed class CheckQuestions(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    private JobsView? Jobs => result.Framework.Jobs;

    private IEnumerable<Lane> Tasks =>
        result.Timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task);

    /// <summary>The question about work that is still missing at the end of a round.</summary>
    public CheckPolicy OfMissing(Problem problem)
    {
        if (file.IsTimeoutTooShort)
        {
            return new(Question: null, IsAllowed: null);
        }

        var lost = (Jobs?.Listed ?? []).Where(job => job.Fate == JobFate.Lost).ToList();
        var job = lost.Find(one => problem.Tasks.Contains(one.Name))
            ?? (facts.IsOfJobs ? lost.LastOrDefault() : null);
        var name = job?.Launches[^1].TaskName ?? FindHitTask()?.TaskName ?? "";
        var app = problem.App is "" ? WorkLikeness.TitleOf(name) : problem.App;
        var isOfJob = job is not null || facts.IsOfJobs;
        if (check is { Ending: Ending.SteadyOrWaiting, HitsAgents: true })
        {
            return OfWait(app, isOfJob);
        }

        return isOfJob ? OfJob(app, job) : OfService(app);
    }

    private Lane? FindHitTask() =>
        Tasks.Where(lane => lane.HasEnded || lane.WasLost).MaxBy(lane => lane.Stretches[^1].From);

    /// <summary>The judge has waited as long as the user has stated, so no answer excuses a task
    /// that is still missing.</summary>
    private CheckPolicy OfWait(string app, bool isOfJob)
    {
        var question = Questions.OfWait(app, CountReplicas(app));
        question = isOfJob ? question with { No = Questions.OfRetry(app).No } : question;
        var stated = file.Design.Of(app);
        var isStated = stated.UnreachableWait is not null || stated.Replicas is not null
            || file.Design.Includes(question.No);

        return new(question, IsAllowed: isStated ? false : null);
    }

    /// <param name="app">The name of the job without its number.</param>
    /// <param name="job">Null if the jobs cannot be told apart, or none is lost.</param>
    private CheckPolicy OfJob(string app, JobView? job)
    {
        var stated = file.Design.Of(app);
        var failures = job?.Failures ?? Jobs?.FailedTasks ?? 0;
        var mayBeLimit = JobRules.MayBeLimit(failures);
        bool? isAllowed = stated switch
        {
            { RetriesJobs: false } => true,
            { MaxAttempts: { } attempts } => failures >= attempts,
            { RetriesJobs: true } when !mayBeLimit => false,
            _ => null,
        };
        var ofLimit = job is null ? null : Questions.OfAttempts(app, job.Failures);

        return new(mayBeLimit ? ofLimit : Questions.OfRetry(app), isAllowed);
    }

    private CheckPolicy OfService(string app) => new(
        Questions.OfGivingUp(app, CountReplicas(app)),
        IsAllowed: file.Design.Of(app).Replicas is { } stated ? stated == AppReplicas.Any : null);

    private int CountReplicas(string app) => Math.Max(
        1, Tasks.Count(lane => !lane.IsLaunch && WorkLikeness.TitleOf(lane.TaskName) == app));
}

/// <summary>What may explain a problem.</summary>
/// <param name="Question">Null if no statement about one app decides it.</param>
/// <param name="IsAllowed">What the user's statements say; null if they say nothing.</param>
internal sealed record CheckPolicy(Question? Question, bool? IsAllowed);
