using static MesosMock.Scenarios.Grading.CheckStep;

namespace MesosMock.Scenarios.Grading;

/// <summary>Adapts the steps of a check to a queue or a batch framework, whose tasks end by
/// themselves.</summary>
internal sealed class JobSteps(Check check, FrameworkFacts facts, GradePlan plan)
{
    private const string Finished = "count(task(state=FINISHED,framework={framework}))";
    private const string AnyTask = "task(state=RUNNING,framework={framework})";
    private const string KeptId = "kept";
    private const double Median = 0.5;

    // A task that runs for an hour or more counts as a service.
    private static readonly DurationDistribution KeptTime =
        DurationDistribution.Constant(TimeSpan.FromMinutes(50));

    // Long or rare jobs delay a check by this much, at most twice.
    private static readonly TimeSpan WarmUpTime = TimeSpan.FromSeconds(10);

    // Longer than the judge allows for the KILL of a job that has come back.
    private static readonly TimeSpan KillTime = JobRules.KillTime + TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Lets a queue finish some jobs and start another. The judge then knows whether it
    /// repeats jobs without a failure, and the job that is hit has its run time ahead.</summary>
    public IReadOnlyList<CheckStep> WarmUp
    {
        get
        {
            // A fault sequence becomes a scenario file, which has no optional wait.
            if (check.IsBurst)
            {
                return [Sleep(WarmUpTime)];
            }

            if (facts.NeedsWork)
            {
                return [Wait($"{Finished} > 0", WarmUpTime).Optional()];
            }

            const string Id = "warm";
            const string Starts = "event(UPDATE, state=RUNNING, framework={framework})";
            return
            [
                Wait($"{Finished} >= 2", WarmUpTime).Optional().Named(Id),
                Wait($"{Starts} or {Finished} == 0", WarmUpTime).Optional().Since(Id),
            ];
        }
    }

    /// <summary>A queue must finish jobs to recover between two rounds.</summary>
    public KeptJobs Kept =>
        IsBatch || (facts.IsOfJobs && !check.IsTwice) ? check.KeepsJobs : KeptJobs.Never;

    /// <summary>Gives the jobs their usual run time again, from this moment.</summary>
    public CheckStep Release => SetRunTime(UsualRunTime);

    /// <summary>Roughly how long the jobs that were kept take after their release.</summary>
    public TimeSpan RestOfRunTime => Kept == KeptJobs.Never
        ? TimeSpan.Zero
        : Durations.Min(Durations.RoundUpToSeconds(UsualRunTime.Sample(Median)), plan.Timeout);

    private DurationDistribution UsualRunTime =>
        RunTimes.Find(GradeCluster.For(facts.Kind, plan.Server).Cluster.TaskRules)
        ?? RunTimes.Endless;

    private bool IsBatch => facts.Kind == FrameworkKind.Batch;

    public IEnumerable<CheckStep> Adapt(IEnumerable<CheckStep> steps)
    {
        if (!facts.IsOfJobs || check.IsBurst || !check.BreaksSomething)
        {
            return steps;
        }

        var adapted = AdaptRounds(steps.Where(step => !step.IsLastForJobs));
        if (check.IsFromStart && !IsBatch)
        {
            // The judge looks at the jobs once it has seen the queue steady.
            var runs = Expect(CheckFile.Runs, TimeLimit.Timeout).Because("no task ran");
            var steady = Expect(Steady, TimeLimit.Timeout);
            return [.. adapted, runs with { Damage = Damage.Lost }, steady, Sleep(Moment)];
        }

        // An agent resends an unacknowledged update when it returns, and so would tell of a job
        // that the framework must find by itself.
        CheckStep[] settling = check.HitsAgents ? [Sleep(Moment)] : [];
        return Kept == KeptJobs.Never
            ? adapted
            : [SetRunTime(KeptTime).Named(KeptId), .. settling, .. adapted, .. AwaitEnd(), Release];
    }

    private static CheckStep SetRunTime(DurationDistribution time)
    {
        var text = RunTimes.Format(time);
        var value = text.Contains(' ', StringComparison.Ordinal) ? $"\"{text}\"" : text;
        return Do($"{SetExpectation.Name} {RunTimes.Key}={value}");
    }

    private static bool HitsAnyTask(CheckStep step) => !step.Step.IsOptional && step.Step.Lines.Any(
        line => line.Contains(AnyTask, StringComparison.Ordinal)
            && line.EndsWith("--mode one", StringComparison.Ordinal));

    /// <summary>Lets each round hit another job, so that none reaches a retry limit.</summary>
    private IEnumerable<CheckStep> AdaptRounds(IEnumerable<CheckStep> steps)
    {
        var followsRecovery = false;
        foreach (var step in steps)
        {
            if (followsRecovery && !IsBatch && (HitsAnyTask(step) || check.HitsAgents))
            {
                if (facts.NeedsWork)
                {
                    yield return CheckFile.Work;
                }

                yield return Need(CheckFile.Runs, TimeLimit.Timeout).Because("no further job ran");
            }

            followsRecovery = step.Step is { Verb: Verb.Expect, IsOnlySteady: true };
            if (followsRecovery && IsBatch)
            {
                if (Kept == KeptJobs.Never)
                {
                    yield return AwaitOtherJob();
                }

                yield return AwaitNextTask(step.Step.After ?? TimeSpan.Zero);
                continue;
            }

            yield return HitsAnyTask(step) ? step.AimedAtOwnTask() : step;
        }
    }

    /// <summary>Lets a batch framework get to a task that was not hit, unless it runs enough of
    /// them already, or might come to its end.</summary>
    private CheckStep AwaitOtherJob()
    {
        const int RoundsMax = 5;
        const int TasksLeftMin = 8;
        const string Finishes = "event(UPDATE, state=FINISHED, framework={framework})";
        var spare = Math.Max(0, facts.Seen.Job.Finished.Count - TasksLeftMin);
        var isReady = $"{Finishes} or count({AnyTask}) >= {RoundsMax} or {Finished} >= {spare}";
        return Wait(isReady, WarmUpTime).Optional();
    }

    /// <summary>Stands in for a recovery, since a batch framework is steady only at its end.
    /// </summary>
    private CheckStep AwaitNextTask(TimeSpan after)
    {
        const string IsBack = "count(framework({framework},state=connected)) > 0";
        var wait = Expect($"{CheckFile.Runs} and {IsBack}", TimeLimit.Timeout)
            .After(after + Moment)
            .Because("it did not go on with its work");
        var calm = Kept == KeptJobs.Never ? TimeSpan.Zero : plan.Design.CalmTime;
        return wait with { Step = wait.Step with { Hold = calm }, AwaitsRetry = true };
    }

    private IEnumerable<CheckStep> AwaitEnd()
    {
        if (Kept != KeptJobs.ToTheEnd)
        {
            yield break;
        }

        yield return Sleep(check.Lasts);
        if (!check.HitsAgents)
        {
            yield break;
        }

        const string Killed = "event(UPDATE, state=KILLED, framework={framework})";
        yield return Wait(Killed, KillTime).Optional().Since(KeptId);

        // Once both runs have finished, nothing shows whether the framework could have known.
        const string HasNoCopy = "copies(task(framework={framework})) <= 1";
        var hasOneRun = Expect($"{Killed} or {HasNoCopy}", TimeLimit.Timeout)
            .Since(KeptId)
            .Because("a job came back beside its retry, and both ran on");
        yield return hasOneRun with { Damage = Damage.Twice };
    }
}
