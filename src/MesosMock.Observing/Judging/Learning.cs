namespace MesosMock.Observing.Judging;

/// <summary>What a judge waits for before it takes a framework's workload as its baseline.
/// </summary>
internal readonly struct Learning(Judge judge, TaskKinds kinds)
{
    /// <summary>How long the workload must stay unchanged.</summary>
    public TimeSpan FindTime()
    {
        if (judge.Expected.Replicas is not null)
        {
            return Steadiness.StartTime;
        }

        if (!judge.Design.NeedsLearning())
        {
            // Wait a little if there are jobs: a health condition on finished jobs first holds just
            // as the other jobs are ending.
            return kinds.HasJobs ? Steadiness.StartTime : TimeSpan.Zero;
        }

        // Wait before learning the baseline even if a probe passes: the framework may not have
        // launched its tasks yet.
        return judge.IsWorkStated ? judge.Design.CalmTime : Steadiness.LearningTime;
    }

    public Problem? FindWrongReplicas(TaskSurvey tasks)
    {
        var name = judge.Framework.Info.Name;
        var learned = judge.HasStatedHealth ? null : judge.Expected.Replicas;
        if ((judge.Design.Replicas ?? learned) is { } replicas and > 0)
        {
            return ServiceJudge.CompareCount(tasks, replicas, name);
        }

        var hasRunTasks = tasks.Running > 0 || (kinds.HasJobs && !kinds.TakesJobsAsServices);
        return hasRunTasks || judge.IsWorkStated ? null : new(ProblemKind.NoTask, name);
    }
}
