namespace MesosMock.Scenarios.Export;

/// <summary>What the exported stories have recorded of the framework's work before their failures.
/// The scenario waits for that state, and so need not learn it.</summary>
internal sealed class StartState
{
    // A job that began later than this is not waited for, unless its place in the queue matters.
    private static readonly TimeSpan JobWaitMax = TimeSpan.FromMinutes(1);

    private readonly ClusterView _view;

    public StartState(ExportScope scope, ClusterView view)
    {
        _view = view;
        var stories = view.Stories.Where(story => story.Work is not null
            && scope.Includes(story.Sequence)
            && !(scope.IsWholeRun && story.Source == StorySource.Configuration)).ToList();
        var main = stories.Find(story => scope.Stories.Contains(story)) ?? stories.FirstOrDefault();
        if (main?.Work is not { } work)
        {
            return;
        }

        // An earlier action during the framework's start says nothing about its work.
        var place = stories.IndexOf(main);
        var works = stories.Select(story => story.Work).OfType<SeenWork>().ToList();
        var settled = works[..place].Where(earlier => !earlier.MayGrow).Append(work).ToList();
        var later = works[place..];
        var running = settled.Min(seen => seen.Running);
        var isSame = settled.Concat(later)
            .All(seen => !seen.MayGrow && seen.Services == work.Services);
        var isComplete = running == work.Services || main.Hits is not [];

        // Real tasks may yet finish, so their number is stated only where a surplus is the bug.
        var mayBeJobs = view.Options.RunsTasks && main.Judgement?.Problem?.Damage != Damage.Twice;
        IsExact = isSame && work.Services > 0 && isComplete && !mayBeJobs;
        Work = work with { Running = running, MayGrow = !IsExact };
        Time = work.StartTime;

        var jobs = stories.SelectMany(story => story.Told).Where(told => !told.IsService).ToList();
        var lacksJob = (main.Judgement?.Problem ?? main.Judgement?.Weakness)
            is { Kind: ProblemKind.WorkMissing or ProblemKind.JobGivenUp or ProblemKind.Left }
            or { IsExit: true, Found: 0 };
        if (work.HasOnlyJobs && jobs is not [] && (lacksJob || jobs.Count > 1))
        {
            var first = main.Hits is [var hit, ..] ? hit.Time : main.Time;
            var wait = (first - view.StartedAt) / view.Options.Speed;
            var skips = !lacksJob && wait > JobWaitMax;
            JobsSkipped = skips ? jobs.Min(job => job.Replica) - 1 : 0;
            Time = skips ? TimeSpan.Zero : wait;
        }
    }

    /// <summary>Null if the scenario must learn the work, or the user has stated it.</summary>
    public SeenWork? Work { get; }

    /// <summary>Whether the framework had all its services, so that the scenario states their
    /// number.</summary>
    public bool IsExact { get; }

    /// <summary>Whether the scenario may wait for a steady framework before its first failure. Jobs
    /// may all be done by then.</summary>
    public bool AwaitsSteady => Work is null
        ? Expectation is not { IsOfJobs: true, MayFinish: true, IsHealthStated: false }
        : IsExact;

    /// <summary>The real time that the framework needed to reach the state.</summary>
    public TimeSpan Time { get; }

    /// <summary>How many early jobs the scenario subtracts from each job's number; null if it does
    /// not select jobs by number.</summary>
    public int? JobsSkipped { get; }

    /// <summary>What the stories expected, by what is stated now.</summary>
    public Expectation Expectation => field ??= Expectation.Of(
        _view.Options.Design,
        Work ?? SeenWork.Of(_view.Options) with
        {
            End = PastRun.IsFinishedJob(_view) ? WorkEnd.Reached : WorkEnd.Unknown,
        });
}
