using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Grading;

/// <summary>Finds a mistake in the launches of the affected job. The other calls of its framework
/// are about other jobs, and explain nothing.</summary>
internal sealed partial class MistakeFinder
{
    private readonly LaunchCalls _calls = new(result);

    private bool IsOfJobs => result.Played?.Framework.Expectation is { IsOfJobs: true };

    private IReadOnlyList<JobView> Jobs => result.Played?.Framework.Jobs?.Listed ?? [];

    private Blame? FindByJob() => result.Problem switch
    {
        { Kind: ProblemKind.JobRepeated, Tasks: [var name, ..] } => FindRerun(name),
        { Kind: ProblemKind.WorkFinishedTwice } => FindSecondFinish(),
        { Kind: ProblemKind.HealthyTaskCopied, Tasks: [var first, var copy] } when IsOfJobs =>
            FindJobCopy(first, copy),
        { Kind: ProblemKind.Removed or ProblemKind.NewId } => null,
        { Damage: Damage.Lost, Tasks: var names } => FindLostJob(names),
        null when result.Rule == "LAUNCH-UNCONFIRMED" => FindLostJob(names: []),
        _ => null,
    };

    /// <summary>Whether a task was not killed. A job has finished since, unlike a service.
    /// </summary>
    private bool HasRunOn(Lane lane) => lane.Stretches is [.., { Phase: Phase.Well }]
        || (IsOfJobs && lane.Stretches is [.., { Phase: Phase.Well }, { State: "TASK_FINISHED" }]);

    /// <summary>Whether the framework has launched other jobs, and so had offers.</summary>
    private bool HasGoneOn(TaskEnd end) => IsOfJobs && FindLaunchesAfter(end) is not [];

    private Blame? FindJobCopy(string first, string copy) =>
        _calls.Find(copy) is { } accept ? BlameLaunch(accept) with { JobTasks = [first] } : null;

    private Blame FindRerun(string name)
    {
        var runs = Tasks.Where(lane => lane.TaskName == name || lane.Name == name);
        return BlameRerun([.. runs.Select(lane => lane.Name)]);
    }

    private Blame? FindSecondFinish()
    {
        var job = Jobs.FirstOrDefault(one => one.Fate == JobFate.Twice
            && (result.Problem?.Tasks is not [_, ..] names || names.Contains(one.Name)));
        if (job?.Launches is not [.., var first, var second])
        {
            return null;
        }

        return first.EndedAt <= second.At
            ? BlameRerun([first.Task, second.Task])
            : FindJobCopy(first.Task, second.Task);
    }

    private Blame BlameRerun(string[] tasks)
    {
        var kind = result.HasRestart ? MistakeKind.RepeatedJobAtRestart : MistakeKind.RepeatedJob;
        var accept = tasks is [.., var last] ? _calls.Find(last) : null;
        return Found(kind, accept) with { JobTasks = tasks };
    }

    private Blame? FindLostJob(IReadOnlyList<string> names)
    {
        var lost = Jobs.Where(job => job.Fate == JobFate.Lost).ToList();
        var job = lost.Find(one => names.Contains(one.Name))
            ?? (IsOfJobs ? lost.LastOrDefault() : null);
        if (job is null)
        {
            return null;
        }

        var newest = job.Launches[^1];
        var blame = newest.State is null
            ? Found(MistakeKind.NoLaunchTimeout, _calls.FindUnanswered(newest))
            : FindMissingRetry(job);
        return blame is null
            ? null
            : blame with { JobTasks = [.. job.Launches.Select(launch => launch.Task)] };
    }

    private Blame? FindMissingRetry(JobView job)
    {
        var task = job.Launches[^1].Task;
        var updates = Entries.Where(
            entry => entry.Is(EventType.Update) && entry.Task == task && TaskEnds.IsEnd(entry));
        if (updates.ToList() is not [var first, ..] ends)
        {
            return FindUnreportedEnd();
        }

        var end = new TaskEnd(job.Name, ends[^1]) { First = first };
        var ofOffers = HasGoneOn(end) ? null : FindRefusal(first) ?? FindStarvation(end);

        // A state that it has never retried explains more than a limit would.
        var hasRetriedState = job.Launches.SkipLast(1).Any(one => one.State == first.TaskState);
        var mayBeLimit = JobRules.MayBeLimit(job.Failures) && (hasRetriedState
            || handled.Any(other => other.Update.State == first.State));
        return ofOffers ?? (mayBeLimit
            ? Found(MistakeKind.GaveUpJob, end.Update) with { Job = job }
            : FindIgnoredEnd(end));
    }
}

/// <summary>Finds the ACCEPT of a launch, whose journal entry names no task id.</summary>
internal sealed class LaunchCalls(CheckResult result)
{
    // The timeline and the journal round their times differently.
    private const double MarginSeconds = 0.1;

    private WireLog Wire => result.Wire;

    public JournalEntry? Find(string task)
    {
        var lane = result.Timeline.Lanes.LastOrDefault(one => one.Name == task);
        return lane is null ? null : Wire.Entries.Latest(entry => entry.Is(CallType.Accept)
            && entry.LaunchedNames.Contains(lane.TaskName)
            && (entry.Time - Wire.Start).TotalSeconds <= lane.Stretches[0].From + MarginSeconds);
    }

    /// <summary>The refusal of a launch that has made no task, or else its call.</summary>
    public JournalEntry? FindUnanswered(JobLaunchView launch)
    {
        var calls = Wire.Entries.Where(entry => entry.Type == "ACCEPT" && entry.Time == launch.At);
        return calls.Earliest(entry => entry.Kind == JournalKind.Refusal)
            ?? calls.Earliest(_ => true);
    }
}
