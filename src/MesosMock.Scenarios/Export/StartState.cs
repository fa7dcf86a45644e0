using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Export;

/// <summary>What the exported stories have recorded of the framework's work before their failures.
/// The scenario waits for that state, and so need not learn it.</summary>
internal sealed class StartState
{
    private readonly ObservedView _view;

    public StartState(ExportScope scope, ObservedView view)
    {
        _view = view;
        Tested = scope.Tested;
        var stories = view.Stories.Where(story => scope.Includes(story.Sequence)
            && (story.Source != StorySource.Configuration || scope.Repeats(story))).ToList();
        var withWork =
            stories.FindAll(story => story.Work is not null && !scope.Tested.HasOtherStart(story));
        if (FindMain(withWork) is { } first && FindFreshWork(first) is { } work)
        {
            ReadWork(withWork, first, work);
        }

        IsAboutFlow = stories.Exists(IsOfFlow);
        if (FindMain(stories) is { } main)
        {
            ReadJobs(stories, main, hitsJob: stories.Exists(scope.HitsJob));
        }

        ActionStory? FindMain(List<ActionStory> candidates) =>
            candidates.Find(scope.Stories.Contains) ?? candidates.FirstOrDefault();
    }

    public TestedChoice Tested { get; }

    /// <summary>Null if the scenario must learn the work, or the user has stated it.</summary>
    public SeenWork? Work { get; private set; }

    /// <summary>Whether the framework had all its services.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Whether an app's number of tasks may change by design. A count of all tasks would
    /// answer a story's question, or contradict the answer, so the scenario learns it.</summary>
    public bool HasNewNumber { get; private set; }

    /// <summary>Whether new jobs have stopped in a story, or have become fewer.</summary>
    public bool IsAboutFlow { get; }

    /// <summary>Whether the scenario may wait for a steady framework before its first failure. Jobs
    /// may all be done by then.</summary>
    public bool AwaitsSteady => Work is null
        ? Expectation is not { IsOfJobs: true, MayFinish: true, IsHealthStated: false }
        : IsComplete;

    /// <summary>The real time that the framework needed to reach the state.</summary>
    public TimeSpan Time { get; private set; }

    /// <summary>Whether the scenario hits each job at its age, and shortens no pause.</summary>
    public bool KeepsJobTimes { get; private set; }

    /// <summary>How many jobs must finish before a first failure that names no job.</summary>
    public int JobsBefore { get; private set; }

    public PastJobs Jobs => field ??= new(_view, this);

    /// <summary>The last field of a selector that must match no other framework; empty without
    /// others.</summary>
    public string OwnerField => Tested.StatedName is { } name && Glob.FindProblem(name) is null
        ? $",framework={SelectorWriter.Quote(name)}"
        : "";

    /// <summary>What the stories expected, by what is stated now.</summary>
    public Expectation Expectation => field ??= Expectation.Of(
        _view.Options.Design,
        Work ?? SeenWork.Of(_view.Options) with
        {
            End = PastRun.IsFinishedJob(_view) ? WorkEnd.Reached : WorkEnd.Unknown,
        });

    /// <summary>Counts the tested framework's tasks in a state, as an expression.</summary>
    public string CountOf(string state) => $"count(task(state={state}{OwnerField}))";

    /// <summary>A fresh framework lacks the tasks that it has added at earlier failures.</summary>
    public int CountAddedBefore(ActionStory? later)
    {
        var services = later?.Work?.Services ?? 0;
        var fresh = services;
        foreach (var story in _view.Stories.Where(one => one.Sequence < later?.Sequence).Reverse())
        {
            if (story is { Judgement.Difference: { } grown, Work: { } had }
                && grown.Kind == ProblemKind.AppGrown
                && had.Services + grown.Found - grown.Expected == fresh)
            {
                fresh = had.Services;
            }
        }

        return services - fresh;
    }

    private static bool IsOfFlow(ActionStory story) => story.Judgement is { } judgement
        && judgement.Differences.Append(judgement.Problem)
            .Any(problem => problem?.Kind is ProblemKind.JobsStopped or ProblemKind.FewerJobs);

    private static bool IsOfNewNumber(ActionStory story) => story.Judgement is { } judgement
        && (judgement is { Question: not null } or { Problem.AtWorst.IsOfNumber: true }
            || judgement.Differences.Any(difference => difference.IsOfNumber)
            || MayLoseDaemon(story));

    /// <summary>Whether an app with one task on each agent has lost an agent, and the story has
    /// not shown whether the framework replaces that task.</summary>
    private static bool MayLoseDaemon(ActionStory story) =>
        story.Work is { HasAppOnEachAgent: true } && story.Judgement?.Problem switch
        {
            { Kind: ProblemKind.AgentAway } => true,
            { Damage: Damage.Dead } => story.Told.Any(told => told.State is TaskState.Lost
                or TaskState.Unreachable or TaskState.Gone or TaskState.GoneByOperator),
            _ => false,
        };

    private void ReadWork(List<ActionStory> stories, ActionStory main, SeenWork work)
    {
        // An earlier action during the framework's start says nothing about its work.
        var place = stories.IndexOf(main);
        var works = stories.Select(FindFreshWork).OfType<SeenWork>().ToList();
        var settled = works[..place].Where(earlier => !earlier.MayGrow).Append(work).ToList();
        var later = works[place..];
        var running = settled.Min(seen => seen.Running);
        HasNewNumber = _view.Options.Design.CountsAnApp() || stories.Exists(IsOfNewNumber);
        var isSame = HasNewNumber
            ? !settled[0].IsStarting
            : settled.Concat(later).All(seen => !seen.MayGrow && seen.Services == work.Services);
        var hadAll = running == work.Services || main.Hits is not [];

        // Real tasks may yet finish, so their number is stated only where a surplus is the bug.
        var mayBeJobs = _view.Options.RunsTasks && main.Judgement?.Problem?.Damage != Damage.Twice;
        IsComplete = isSame && work.Services > 0 && (hadAll || HasNewNumber) && !mayBeJobs;
        Work = work with { Running = running, MayGrow = !IsComplete || HasNewNumber };
        Time = work.StartTime;
    }

    private SeenWork? FindFreshWork(ActionStory story)
    {
        var added = CountAddedBefore(story);
        return story.Work is { } work
            ? work with { Running = work.Running - added, Services = work.Services - added }
            : null;
    }

    private void ReadJobs(List<ActionStory> stories, ActionStory main, bool hitsJob)
    {
        var failedAt = main.Hits is [var hit, ..] ? hit.Time : main.Time;
        var wait = (failedAt - _view.StartedAt) / _view.Options.Speed;
        KeepsJobTimes = Work?.HasOnlyJobs ?? Expectation.IsOfJobs;

        // Neither real tasks nor a stated health say whether there are any services.
        var mayBeOnlyJobs = Work is null
            ? !Expectation.IsKindStated && Jobs.HasFinished
            : _view.Options.RunsTasks;
        var finished = stories[0].JobsBefore;
        JobsBefore = KeepsJobTimes || mayBeOnlyJobs
            ? finished
            : Math.Min(finished, Jobs.CountBeforeStage(failedAt));
        if (KeepsJobTimes || JobsBefore > 0 || hitsJob)
        {
            // Real jobs may take longer on another machine.
            Time = _view.Options.RunsTasks ? 2 * wait : wait;
        }

        if (main.HasRepeatedJobs)
        {
            // Two rounds of jobs show whether they run once.
            var rounds = 2 * Math.Max(2, (Work?.Running ?? 0) + 1);
            JobsBefore = Math.Max(JobsBefore, Math.Min(finished, rounds));
        }
    }
}
