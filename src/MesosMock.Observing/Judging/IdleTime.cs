namespace MesosMock.Observing.Judging;

/// <summary>Finds the part of an agent outage in which nothing happens until one of the mock's
/// timers fires, so that a test can skip it. Create it right after the action.</summary>
internal sealed class IdleTime(Observers observers)
{
    // The shortest idle time worth skipping, since each skip adds an entry to the journal.
    private static readonly TimeSpan SpanMin = TimeSpan.FromSeconds(1);

    private readonly int _tasksBefore =
        observers.Awaited.Judge?.Framework.TaskCounts.Living ?? 0;

    private Instant? _nextStep;
    private TimeSpan _lastStepAt;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Whether an action's idle time may be skipped. Not if the user gave the outage a
    /// length, which is then meant to be tested.</summary>
    public static bool MaySkip(string line)
    {
        ActionLineParser.Parse(line, out var action);
        if (action is null)
        {
            return false;
        }

        var ofAction = action.Action.Info.Parameters
            .Where(parameter => action.Arguments.Given.Contains(parameter.Name))
            .Select(parameter => parameter.DurationRole);
        var ofFault = action.Pairs.Select(pair => DurationRoles.Of(pair.Key));
        var given = ofAction.Concat(ofFault);
        return !given.Any(role => role is DurationRole.Length or DurationRole.OutageStep);
    }

    /// <summary>Looks for idle time of the outage that can be skipped. Call it several times a
    /// second.</summary>
    /// <returns>The simulated time until the outage's next step; null if it must pass.</returns>
    public TimeSpan? Track()
    {
        var now = observers.RealTime.Now;
        var next = OutageTimers.FindNext(Cluster);
        if (next != _nextStep)
        {
            _nextStep = next;
            _lastStepAt = now;
        }

        if (next is not { } at
            || at - Cluster.Now < SpanMin
            || observers.Awaited.Judge is not { } judge)
        {
            return null;
        }

        return IsAtRest(judge, now - _lastStepAt) && IsOnlyOutageLeft(at)
            ? at - Cluster.Now
            : null;
    }

    private bool IsAtRest(Judge judge, TimeSpan sinceLastStep)
    {
        var framework = judge.Framework;
        var calmTime = judge.Design.CalmTime;
        var ownWait =
            framework.UnreachableTasks.Max(task => judge.Design.Of(task.App).UnreachableWait);

        // The framework also counts as steady while the master has not noticed the missing agent,
        // since it knows of no failure yet.
        var isSteady = judge.Problem is null
            || (judge.Problem.Kind == ProblemKind.AgentAway && judge.UnchangedFor >= calmTime);
        return isSteady
            && sinceLastStep >= calmTime + ownWait.GetValueOrDefault()
            && HasReplacedTasks(judge)
            && !MayGetFinding(framework);
    }

    /// <summary>Whether the framework has replaced its lost tasks. It may meet the user's health
    /// condition and still be waiting to do so.</summary>
    private bool HasReplacedTasks(Judge judge)
    {
        var living = judge.Framework.TaskCounts.Living;
        var replicas = judge.Steady?.Replicas ?? 0;

        // The judge waits long for the retry of a job only if the user has stated retries_jobs.
        return judge.HasJobs
            ? judge.Design.RetriesJobs is not null && living >= replicas
            : living >= Math.Max(_tasksBefore, replicas);
    }

    /// <summary>Whether skipping time could hide a lint finding: the linter needs time to report an
    /// ignored update or reservation.</summary>
    private bool MayGetFinding(Framework framework) =>
        Cluster.PendingStatuses.Count > 0
        || framework.Tasks.Any(task => !task.Resources.Reserved.IsEmpty);

    /// <summary>Whether only the outage is pending. Otherwise no time is skipped: other frameworks
    /// and real tasks may need it, and other failures must keep their order.</summary>
    private bool IsOnlyOutageLeft(Instant next)
    {
        var planned = observers.Failures.State.Planned;
        return planned?.FindDelay(Cluster) <= RecoveryQuestion.HorizonMax
            && planned.At >= next
            && !Cluster.Options.RunsTasks
            && Cluster.FrameworkTable.Known.Count(framework => !framework.IsPhantom) == 1
            && Cluster.Faults.Rules.All(rule => rule.IsOver || !rule.GoesOn);
    }
}
