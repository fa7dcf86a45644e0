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

    /// <summary>Whether a task's app may never stay the same.</summary>
    public bool IsFree(ClusterTask task) => judge.Steady?.Services.Pools.Contains(task.App)
        ?? judge.Design.Of(task.App).Replicas == AppReplicas.Any;

    /// <summary>A hash of the running services that must stay the same.</summary>
    public int FindFingerprint(TaskSurvey tasks)
    {
        var hasFreeApp = judge.Steady is { } steady
            ? steady.Services.Pools.Count > 0
            : judge.Design.CountsAnApp();
        if (!hasFreeApp)
        {
            return tasks.RunningFingerprint;
        }

        var learning = this;
        return tasks.Services.Where(task => ServiceDifferences.Runs(task) && !learning.IsFree(task))
            .Aggregate(0, (hash, task) => hash ^ task.GetHashCode());
    }

    /// <summary>The question if the framework's own kills keep it from staying the same.</summary>
    public Problem[] FindScaling(Observers observers)
    {
        var cluster = observers.Cluster;
        var kill = observers.ServicesOf(judge.Framework).Kills.LastOrDefault();
        if (judge.Problem is not { IsSettling: true } || kill is not { Task.App: var app }
            || cluster.Now - kill.At > 2 * Steadiness.LearningTime * cluster.Clock.Speed
            || judge.Design.Of(app).Replicas is not null)
        {
            return [];
        }

        var scaling = new Problem(ProblemKind.KeepsScaling, judge.Framework.Info.Name);
        return [scaling with { App = app, Question = Questions.OfScaling(app) }];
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
