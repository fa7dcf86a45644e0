using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Scenarios.Export;

/// <summary>The part of the mock's history that is exported as a scenario.</summary>
/// <param name="Actions">The numbers of the exported actions; empty for all.</param>
/// <param name="Stories">The stories that the scenario tests, oldest first; empty unless the user
/// chose a story. Earlier actions then only prepare the cluster.</param>
internal sealed record ExportScope(IReadOnlySet<long> Actions, IReadOnlyList<ActionStory> Stories)
{
    public bool IsWholeRun => Actions.Count == 0;

    public TestedChoice Tested { get; init; } = TestedChoice.None;

    /// <summary>The replicas whose earlier failures are exported, too, since a framework may count
    /// them.</summary>
    public IReadOnlySet<int> Replicas { get; private init; } = new HashSet<int>();

    /// <summary>The app whose flow of jobs has stopped or slowed in the chosen story; null for
    /// none.</summary>
    public string? StalledApp { get; private init; }

    /// <summary>The numbers of the earlier stories that <see cref="Repetitions"/> has found.
    /// </summary>
    private HashSet<long> Repeated { get; init; } = [];

    /// <summary>The failures that are repeated of each ratio, rule or fault in the story's
    /// background, by the number of its story.</summary>
    private Dictionary<long, StoryHit[]> BackgroundHits { get; init; } = [];

    /// <param name="marked">The numbers of the exported actions; empty for all.</param>
    /// <param name="view">The cluster.</param>
    public static ExportScope Of(IReadOnlySet<long> marked, ObservedView view)
    {
        var scope = new ExportScope(marked, Stories: []);
        var stories = view.Stories.Where(story => scope.Includes(story.Sequence));
        return scope with { Tested = TestedChoice.Of(view, [.. stories]) };
    }

    public static ExportScope Of(ActionStory story, ObservedView view)
    {
        var background = new Background(story, view);
        var overlapping = StoryChoice.WithOverlapping(story, view);
        var tested = TestedChoice.Of(view, story.Sequence);
        var own = story.Told.Where(told => !tested.Others.Contains(told.Framework)).ToList();
        var open = own.FindAll(told => story.OpenTasks.Contains(told.Task));
        var works = (open is [] ? own : open).Select(WorkOf).ToHashSet();
        var earlier = view.Stories.Where(other =>
            other.Sequence < story.FirstEntry && other.Told.Select(WorkOf).Any(works.Contains));
        var repetitions = Repetitions.Find(story, tested, view);
        var actions = overlapping.Union(earlier).Union(repetitions)
            .SelectMany(chosen => chosen.Related.Append(chosen.Sequence))
            .ToHashSet();
        var replicas = works.Select(work => work.Replica).ToHashSet();
        var sources = view.Stories.Where(other => actions.Contains(other.Sequence)
            && background.Contains(other) && Background.KeepsFailing(other));
        return new ExportScope(actions, [.. overlapping.Where(one => !background.Contains(one))])
        {
            Tested = tested,
            Replicas = replicas,
            StalledApp = AgentsByTasks.FindStalledApp(story),
            Repeated = [.. repetitions.Select(one => one.Sequence)],
            BackgroundHits = sources.ToDictionary(
                source => source.Sequence,
                source => background.FindNeeded(source, replicas).ToArray()),
        };

        static (string Framework, int Replica) WorkOf(ToldFailure told) =>
            (told.Framework, told.Replica);
    }

    /// <summary>The replicas that the export is about; without a chosen story, those that any
    /// exported story misses.</summary>
    public IReadOnlySet<int> FindBlamedReplicas(ObservedView view)
    {
        var missing = from story in view.Stories
                      where Includes(story.Sequence)
                      from told in story.Told
                      where story.OpenTasks.Contains(told.Task)
                      select told.Replica;
        return Stories is [] ? missing.ToHashSet() : Replicas;
    }

    /// <summary>Whether the scenario may repeat a story's failures one by one. An export of all
    /// actions leaves them to the seed, unless placement has decided which tasks they hit.
    /// </summary>
    public bool Repeats(ActionStory story)
    {
        if (!IsWholeRun)
        {
            return Includes(story.Sequence);
        }

        var dependsOnPlacement = story.Hits.Any(hit => hit.Line is not null
            && hit.Facts is { Agents: not [] } or { Tasks.Count: > 1 });
        return story.Source == StorySource.Operator || (dependsOnPlacement && !story.HasMoreHits);
    }

    /// <summary>The single failures of an exported story that the scenario repeats.</summary>
    public IEnumerable<StoryHit> HitsOf(ActionStory story)
    {
        if (BackgroundHits.TryGetValue(story.Sequence, out var needed))
        {
            return needed;
        }

        return Stories is [] || Stories.Contains(story) || story.Source == StorySource.Operator
            ? story.Hits
            : story.Hits.Where(hit => hit.Sequence < Stories.Min(StartOf)
                && hit.Facts.Tasks.Any(task => Replicas.Contains(task.Replica)));
    }

    /// <summary>Whether a story is that of a ratio, a rule or a fault of which the export leaves
    /// out failures, since they only came before or beside the chosen story.</summary>
    public bool Shortens(ActionStory source) =>
        BackgroundHits.TryGetValue(source.Sequence, out var needed)
        && (source.HasMoreHits || needed.Length < source.Hits.Count);

    /// <summary>Whether the exported part of a story has failed a job.</summary>
    public bool HitsJob(ActionStory story) =>
        BackgroundHits.TryGetValue(story.Sequence, out var needed)
            ? needed.Any(Background.HitsJob)
            : story.Told.Any(told => !told.IsService);

    public bool Includes(long action) => IsWholeRun || Actions.Contains(action);

    /// <summary>Whether an earlier action is exported only because its effect was still active when
    /// the chosen story began.</summary>
    public bool IsPreparation(long action) => Stories is not [] && action < Stories.Min(StartOf);

    /// <summary>The time that the framework needed to recover from an action. One that had failed
    /// no task has only shared the recovery from the chosen story, however late that came. Nor does
    /// an earlier action wait for the later failures that have kept its story open.</summary>
    public TimeSpan FindRecovery(DoneAction action, ActionStory? story)
    {
        var isEarlier = IsPreparation(action.Entry.Sequence);
        var ofOwnWork = isEarlier ? story?.TimeToRecover : null;
        var recovery =
            action.Hit?.ReplacedAfter ?? ofOwnWork ?? story?.RecoveredAfter ?? TimeSpan.Zero;
        var isShared = isEarlier && story is { Told: [] }
            && action.Entry.Time + recovery >= Stories[0].FailedAt;
        return isShared ? TimeSpan.Zero : recovery;
    }

    /// <summary>Whether a story's failure of a replica may have led to what is tested.</summary>
    public bool IsPartOfCause(long story, int replica) =>
        !IsPreparation(story) || Stories.Any(own => own.Sequence == story)
        || Replicas.Contains(replica) || Repeated.Contains(story);

    /// <summary>Counts the earlier actions' stories that the export omits. Reproducing the bug may
    /// still need them.</summary>
    public int CountEarlierLeftOut(ObservedView view) =>
        view.Stories.Count(story => story.Source != StorySource.Configuration
            && IsPreparation(story.Sequence)
            && !Includes(story.Sequence));

    /// <summary>Keeps only the lint findings of the exported stories, with their times in those
    /// stories.</summary>
    public IEnumerable<Finding> Narrow(IEnumerable<Finding> findings)
    {
        if (Stories.Count == 0)
        {
            return findings;
        }

        var inStories = Stories.SelectMany(story => story.Findings).ToLookup(seen => seen.Rule);
        return from finding in findings
               where inStories.Contains(finding.Rule)
               let last = inStories[finding.Rule].MaxBy(seen => seen.Time)
               select finding with { First = last.Time, Last = last.Time, Waited = last.Waited };
    }

    private static long StartOf(ActionStory story) =>
        story is { Source: StorySource.Configuration, Hits: [var first, ..] }
            ? first.Sequence
            : story.Sequence;
}
