namespace MesosMock.Simulation.Judging;

/// <summary>The part of the judge that finds a poll's problem: of a framework that starts, of one
/// with a baseline, and of a batch framework whose whole work is known.</summary>
internal sealed partial class Judge
{
    private Problem? Examine(Problem? absence, HostFacts host) =>
        ExpectsWholeJob ? ExamineBatchJob(absence, host) : ExamineService(absence);

    private Problem? ExamineService(Problem? absence)
    {
        var hasLeft = Expectation.MayFinish && absence
            is { Kind: ProblemKind.Left }
            or { Kind: ProblemKind.ProcessEnded, Found: 0 };
        if (_workload is not { } workload)
        {
            var hasWorked = Expectation is { IsKindKnown: true, Seen.HasFinishedJob: true };
            return hasLeft && hasWorked && !Undone.Any() ? null : absence ?? ExamineStart();
        }

        workload.TakesCensus = TakesCensus;
        FollowUpgrades(workload.Baseline);
        var shouldRunWork = absence is null && (!IsIdle || HasStatedHealth);
        var workProblem = shouldRunWork ? workload.Examine(Framework, _tasks, Jobs.Problem) : null;
        _workProblem = workProblem;
        var harm = TrackHarm(workload.Baseline, workProblem);
        var hasOnlyJobs = (HasJobs || !IsIdle) && workload.Baseline.Replicas == 0;
        if (hasOnlyJobs && hasLeft && absence is not null)
        {
            // A framework that has only jobs may leave or exit when they are done.
            var isDone = HasNoWork || (Jobs.HasGivenUp && absence.Kind == ProblemKind.Left);
            var undone = isDone ? null : absence.About(_presence.LabelsOf(Undone));
            return undone ?? Jobs.Harm ?? FindUnmetCondition();
        }

        var hasLastingWorkProblem = workProblem is { EndsByItself: false };
        if (!hasLastingWorkProblem && FindAgentAway() is { } agentAway)
        {
            workProblem = agentAway;
        }

        var problem = absence ?? harm ?? workProblem;
        if (problem is not null)
        {
            RestartCalmTime();
            return problem;
        }

        Jobs.OnHealthy(_tasks);

        // A recovery may have a burst of calls, so a flood counts only after the calm time.
        var wasFlooding = Problem is { Kind: ProblemKind.CallFlood };
        var silence = FindSilence();
        return _answers.FindLateAcknowledgement()
            ?? (wasFlooding ? _calls.FindFlood(Name) : null)
            ?? (silence is { Kind: ProblemKind.Unanswered } ? silence : null)
            ?? FindRecentChange(Design.CalmTime)
            ?? silence
            ?? _calls.FindFlood(Name);
    }

    /// <summary>An upgrade kills healthy tasks on purpose, and takes time for each of them.
    /// </summary>
    private void FollowUpgrades(WorkComparison baseline)
    {
        var upgrades = baseline.Upgrades;
        var killsBefore = upgrades.Kills;
        upgrades.Update(_tasks, TakesCensus);
        if (upgrades.Kills > killsBefore && _upgradeStepsLeft > 0)
        {
            _upgradeStepsLeft--;
            _recorder.RestartLimit();
        }

        // What begins after the failure may be a scheduler that has forgotten its tasks, and puts
        // its new port into their copies.
        var isUpgrading = baseline.IsUpgrading && upgrades.HadBegunBy(_actionAt);
        if (isUpgrading && Design.ReplacesHealthyTasks is not false)
        {
            _healthy.AllowReplacing();
        }
    }

    /// <summary>Asks for a sign of life from a failure until the framework is steady after its last
    /// step. At other times the judge learns how the framework answers.</summary>
    private Problem? FindSilence()
    {
        if (_recorder.IsInFailure)
        {
            return _answers.FindProblem();
        }

        _answers.Learn();
        return null;
    }

    /// <summary>Detects that the framework has killed or relaunched healthy tasks that no failure
    /// affected.</summary>
    private Problem? TrackHarm(WorkComparison baseline, Problem? workProblem)
    {
        if (Expected.MayReplaceTasks)
        {
            return null;
        }

        var harm = _healthy.Poll(_presence, _tasks, baseline.Copies);
        if (harm is not { Guess: not Guess.None } || !HasStatedHealth)
        {
            return harm;
        }

        Evidence.ToleratedKills = harm.Tasks;
        return _healthy.HasHurtStatedHealth(Framework, workProblem) ? harm : null;
    }

    /// <summary>Why the framework's steady workload cannot be learned yet; null if it
    /// can.</summary>
    private Problem? ExamineStart()
    {
        _answers.Learn();
        _kinds.Learn(Expected.IgnoresJobs);
        _tasks = new TaskSurvey(Framework, _simulator, IsService);
        if (HasStatedHealth && _health.FindProblem(Name) is { } unhealthy)
        {
            RestartCalmTime();
            return unhealthy;
        }

        var learning = new Learning(this, _kinds);
        if (!IsIdle && learning.FindWrongReplicas(_tasks) is { } wrong)
        {
            return wrong;
        }

        if (_tasks.Busy is { } busy)
        {
            return WorkComparison.Changing(busy);
        }

        return _answers.FindLateAcknowledgement() ?? FindRecentChange(learning.FindTime());
    }

    private Problem? ExamineBatchJob(Problem? absence, HostFacts host)
    {
        var batch = new BatchJob(_presence, Expected.Job, Jobs.DescribeRun(host.ExitCode));
        var harm = Expected.Job is null ? null : Jobs.Harm;
        if ((harm ?? batch.Examine(absence, host)) is { } problem)
        {
            return problem;
        }

        var hasExited = absence is { Kind: ProblemKind.ProcessEnded };
        if (hasExited || (Framework.HasLeft && !host.HasProcess))
        {
            return FindUnmetCondition();
        }

        var unhealthy = HasStatedHealth ? _health.FindProblem(Name) : null;
        var quietTime = Expected.Job is null ? Steadiness.JobEndTime : Design.CalmTime;
        return unhealthy ?? FindRecentChange(quietTime);
    }

    /// <summary>Checks the health condition of a framework that has left. It can no longer be
    /// probed, so a probe that passed earlier is enough.</summary>
    private Problem? FindUnmetCondition()
    {
        var unmet = HasStatedHealth ? _health.FindProblem(Name) : null;
        return unmet is { Kind: ProblemKind.ProbeFailed } && _health.HasProbeHeld ? null : unmet;
    }

    private Problem? FindAgentAway() => _tasks.Away is { } task
        ? new Problem(ProblemKind.AgentAway, Name).About(task.Label)
        : null;

    private Problem? FindRecentChange(TimeSpan calm)
    {
        if (_recorder.FindLackOfCalm(calm, this) is { } lack)
        {
            _health.OnCalmTimeLeft(_tasks);
            return lack;
        }

        var pending = HasStatedHealth ? _health.TrackPending() : null;
        return pending is null ? null : new(ProblemKind.RecentChange, Name) { Detail = pending };
    }

    private Doubt? FindDoubt(Problem problem, HostFacts host)
    {
        var tasks = _healthy.Tasks.Union(Lost);
        var agents = tasks.Select(task => task.Agent).Concat(Jobs.AgentsOfLost);
        var doubt = _excuses.Find(problem, host, _tasks, tasks, Steady?.Known)
            ?? _excuses.FindWait(problem, Design, agents);
        var mayBeDone = problem.Kind == ProblemKind.NotSubscribed && HasJobs && HasNoWork
            && !IsWorkStated && !Design.SpeaksOfJobs();
        return doubt is null && mayBeDone ? new Doubt(DoubtKind.MayBeDone, Name) : doubt;
    }
}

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
            return ExpectedWork.CompareCount(tasks, replicas, name);
        }

        var hasRunTasks = tasks.Running > 0 || (kinds.HasJobs && !kinds.TakesJobsAsServices);
        return hasRunTasks || judge.IsWorkStated ? null : new(ProblemKind.NoTask, name);
    }
}
