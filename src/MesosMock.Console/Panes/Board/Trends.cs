using MesosMock.Observing.Judging;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>What the console has seen of each framework in the last minutes, and the actions of
/// that time. Its seconds are the cluster's at speed 1, so they stand still during a pause.
/// </summary>
internal sealed class Trends
{
    private const int MarksMax = 100;

    private readonly List<Trend> _trends = [];
    private readonly Queue<TrendMark> _marks = new();
    private Instant? _seenAt;
    private double _seconds;
    private long _lastAction;

    /// <summary>The actions, the oldest first.</summary>
    public IReadOnlyCollection<TrendMark> Marks => _marks;

    private long Second => (long)_seconds;

    public Trend? Find(FrameworkId id) => _trends.Find(trend => trend.Id == id);

    public void Watch(ObservedView view)
    {
        var speed = view.Clock.Speed;
        _seconds += Math.Max(0, (view.Now - (_seenAt ?? view.Now)).TotalSeconds / speed);
        _seenAt = view.Now;
        AddMarks(view);

        // A framework with a new id keeps its history.
        var ids = view.Health.Select(health => health.Id).ToHashSet();
        var vacant = _trends.FindAll(trend => !ids.Contains(trend.Id));
        _trends.RemoveAll(vacant.Contains);
        foreach (var health in view.Health)
        {
            if (Find(health.Id) is not { } trend)
            {
                trend = vacant.Find(old => old.Name == health.Name) ?? new Trend(health, Second);
                vacant.Remove(trend);
                _trends.Add(trend);
            }

            trend.Add(health, Second);
        }
    }

    private void AddMarks(ObservedView view)
    {
        var stories = view.Stories
            .Where(story => story.Source != StorySource.Configuration)
            .Where(story => story.LastAction > _lastAction);
        var actions = stories.SelectMany(ActionsOf)
            .Where(action => action.Sequence > _lastAction)
            .DistinctBy(action => action.Sequence)
            .OrderBy(action => action.Sequence)
            .ToList();
        foreach (var (sequence, time, title) in actions)
        {
            var age = (view.Now - time).TotalSeconds / view.Clock.Speed;
            _lastAction = sequence;
            _marks.Enqueue(new TrendMark((long)Math.Floor(_seconds - age), title));
            if (_marks.Count > MarksMax)
            {
                _marks.Dequeue();
            }
        }
    }

    private static IEnumerable<(long Sequence, Instant Time, string Title)> ActionsOf(
        ActionStory story)
    {
        yield return (story.Sequence, story.Time, story.Title);
        if (story.Repair is { } repair)
        {
            yield return (repair.Sequence, repair.Time, repair.Title);
        }
    }
}

/// <summary>An action, and the second in which it ran.</summary>
internal sealed record TrendMark(long Second, string Title);

/// <summary>The history of one framework, with one sample for each second.</summary>
internal sealed class Trend(FrameworkHealth first, long firstSecond)
{
    /// <summary>The most seconds that are kept.</summary>
    public const int SecondsMax = 600;

    // The time before the first launches would look like an outage, so the history begins after
    // those of this many seconds.
    private const int StartSecondsMax = 30;

    private readonly long _seenSince = firstSecond;
    private readonly TrendSample[] _samples = new TrendSample[SecondsMax];
    private FrameworkHealth _newest = first;
    private long _firstSecond = firstSecond;

    public FrameworkId Id => _newest.Id;

    public string Name => _newest.Name;

    /// <summary>The newest second.</summary>
    public long Last { get; private set; } = firstSecond - 1;

    /// <summary>How many seconds are kept.</summary>
    public int Length => (int)Math.Min(SecondsMax, Last - _firstSecond + 1);

    /// <summary>Whether the framework has only jobs, so that it expects no number of tasks.
    /// </summary>
    public bool IsOfJobs => _newest is { HasServices: false, Jobs: not null };

    public void Add(FrameworkHealth health, long second)
    {
        // The snapshot before holds until this one.
        var held = TrendSample.Of(_newest, before: _newest);
        for (var gap = Math.Max(Last + 1, second - SecondsMax); gap < second; gap++)
        {
            _samples[gap % SecondsMax] = held;
        }

        var sample = TrendSample.Of(health, _newest);
        ref var kept = ref _samples[second % SecondsMax];
        var isStarting = second - _seenSince <= StartSecondsMax && health.Failures == 0
            && health.Running > _newest.Running && health.Running <= health.Expected;
        kept = second > Last || isStarting ? sample : kept.Merge(sample);
        _firstSecond = isStarting ? second : _firstSecond;
        Last = second;
        _newest = health;
    }

    /// <summary>One sample for several seconds; null if none of them is kept.</summary>
    public TrendSample? Read(long from, int count)
    {
        TrendSample? merged = null;
        var last = Math.Min(Last, from + count - 1);
        for (var second = Math.Max(from, Last - Length + 1); second <= last; second++)
        {
            var sample = _samples[second % SecondsMax];
            merged = merged?.Merge(sample) ?? sample;
        }

        return merged;
    }
}

/// <summary>A framework during a short time, at its worst moment.</summary>
/// <param name="Running">The services that ran, without the unconfirmed ones.</param>
/// <param name="Expected">The services that were expected.</param>
/// <param name="State">Its health.</param>
/// <param name="Failed">The tasks that failed in that time.</param>
/// <param name="Finished">The jobs that finished in that time.</param>
internal sealed record TrendSample(
    int Running, int Expected, HealthState State, long Failed, long Finished)
{
    /// <summary>How many services too few or too many ran.</summary>
    public int Distance => Math.Abs(Running - Expected);

    public static TrendSample Of(FrameworkHealth health, FrameworkHealth before)
    {
        var finished = health.Jobs?.FinishedTasks - (before.Jobs?.FinishedTasks ?? 0);
        return new(
            health.Running - health.Unconfirmed,
            health.Expected,
            health.State,
            Failed: Math.Max(0, health.Failures - before.Failures),
            Finished: Math.Max(0, finished ?? 0));
    }

    /// <summary>Keeps the larger distance from what is expected, so that a short fall stays in
    /// sight.</summary>
    public TrendSample Merge(TrendSample later)
    {
        var isWorse = Distance > later.Distance;
        return (isWorse ? this : later) with
        {
            State = State > later.State ? State : later.State,
            Failed = Failed + later.Failed,
            Finished = Finished + later.Finished,
        };
    }
}
