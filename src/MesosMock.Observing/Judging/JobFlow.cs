namespace MesosMock.Observing.Judging;

/// <summary>When a framework's newest jobs began and finished, and how many ran side by side. It
/// holds facts, and no opinion.</summary>
internal sealed class JobFlow
{
    /// <summary>A queue begins its next job this soon after one has finished. A filter may delay it
    /// by 5 s.</summary>
    public static readonly TimeSpan FollowingTime = TimeSpan.FromSeconds(7);

    // The events cover at least two jobs in each place of the widest queue so far.
    private const int EventsMin = 96;
    private const int EventsPerPlace = 4;

    // So many jobs that have begun after another had finished show a flow.
    private const int LaterJobsMin = 2;

    // So many names without a number in them show that each job has a name of its own.
    private const int OwnNamesMin = 4;

    // A queue that refills its places has most of them taken on average.
    private const double EvenShare = 2.0 / 3;

    // A queue with so many places may lack one in WideSlack of them at its fullest.
    private const int WideMin = 50;
    private const int WideSlack = 25;

    private readonly Queue<FlowEvent> _events = new();
    private int _eventsMax = EventsMin;
    private bool _hasFinish;
    private long _laterJobs;
    private long _eventsSinceFailure;

    // How many jobs ran side by side before the failures among the events; null if unknown. More
    // than that may run only until the backlog of those failures is gone.
    private int? _usualLevel;

    /// <summary>Whether new jobs have kept following finished ones.</summary>
    public bool HasFlowed => _laterJobs >= LaterJobsMin;

    public JobSchedules Schedules { get; } = new();

    /// <summary>When the newest job began; null before the first.</summary>
    public Instant? BeganAt { get; private set; }

    /// <summary>The name of the newest job; null before the first.</summary>
    public string? Newest { get; private set; }

    /// <param name="at">The present.</param>
    /// <param name="live">How many jobs run now.</param>
    /// <param name="isAmidFailure">Whether the failure of an action may be holding jobs up.
    /// Those of the configuration never end, so their backlog is usual.</param>
    /// <param name="newJob">The name of the job that has begun; null for none.</param>
    /// <param name="isFinish">Whether a job has finished.</param>
    public void Add(
        Instant at, int live, bool isAmidFailure, string? newJob = null, bool isFinish = false)
    {
        if (isAmidFailure && _eventsSinceFailure > 0)
        {
            _usualLevel ??= FindUsualLevel(until: at);
        }

        _eventsSinceFailure = isAmidFailure ? 0 : _eventsSinceFailure + 1;

        // A backlog outlasts its story, and must have left the events, too.
        if (_eventsSinceFailure >= 2 * _eventsMax)
        {
            _usualLevel = null;
        }

        _hasFinish |= isFinish;
        _laterJobs += _hasFinish && newJob is not null ? 1 : 0;
        BeganAt = newJob is null ? BeganAt : at;
        Newest = newJob ?? Newest;
        _events.Enqueue(new(at, live, newJob, isFinish));
        _eventsMax = Math.Max(_eventsMax, EventsPerPlace * live);
        if (_events.Count > _eventsMax)
        {
            _events.Dequeue();
        }

        if (newJob is not null)
        {
            Schedules.Add(at, newJob);
        }
    }

    /// <summary>The app that a statement about a job names: all, if each job has its own name.
    /// </summary>
    public string AppOf(string job)
    {
        var titles = _events.TakeLast(EventsMin).Select(one => one.NewJob).OfType<string>()
            .Distinct()
            .Select(WorkLikeness.TitleOf)
            .ToList();
        var title = WorkLikeness.TitleOf(job);
        var isShared = titles.Count < OwnNamesMin || titles.Count(one => one == title) > 1;

        return isShared ? title : AppDesign.All;
    }

    /// <returns>Null unless new jobs have kept coming until a moment.</returns>
    public JobPace? FindPace(Instant until)
    {
        var events = _events.TakeWhile(one => one.At < until).ToList();
        var begins = events.FindAll(one => one.NewJob is not null);
        var later = events.SkipWhile(one => !one.IsFinish).Count(one => one.NewJob is not null);
        if (later < LaterJobsMin || begins[^1].At == begins[0].At)
        {
            return null;
        }

        var span = begins[^1].At - begins[0].At;
        var gap = begins.Zip(begins.Skip(1), (first, next) => next.At - first.At).Max();
        var level = FindEvenLevel(events, until);
        var first = begins.Count - later;
        var usual = first > 0 ? span / later : span / (later - 1);

        return new(begins[^1].NewJob ?? "", begins[^1].At, usual, gap, level);
    }

    /// <summary>The most tasks that have run side by side since a new job has followed a finish
    /// after a moment.</summary>
    /// <param name="since">The moment.</param>
    /// <param name="needsFinish">False if no job ran at that moment.</param>
    /// <returns>Null if no new job has followed.</returns>
    public int? FindMostSince(Instant since, bool needsFinish) => _events
        .SkipWhile(one => one.At <= since || (needsFinish && !one.IsFinish))
        .SkipWhile(one => one.NewJob is null)
        .Max(one => (int?)one.Live);

    public bool HasFinishSince(Instant since) => _events.Any(one => one.IsFinish && one.At > since);

    /// <returns>0 unless the number of jobs at a time was even.</returns>
    private int FindEvenLevel(List<FlowEvent> events, Instant until)
    {
        var most = events.Max(one => one.Live);
        var refilled = events.SkipWhile(one => !one.IsFinish).Max(one => one.Live);

        // Some jobs of a wide queue end while it launches others, so it is never quite full.
        var isRefilled = refilled == most || (most >= WideMin && refilled >= EvenShare * most);
        var level = refilled >= WideMin ? refilled - (refilled / WideSlack) : refilled;
        return isRefilled && FindAverageLevel(until) >= EvenShare * refilled
            ? Math.Min(level, _usualLevel ?? level)
            : 0;
    }

    private int? FindUsualLevel(Instant until) => FindPace(until) switch
    {
        null => null,
        { Level: > 0 and var level } => level,
        _ => (int)Math.Ceiling(FindAverageLevel(until)),
    };

    private double FindAverageLevel(Instant until)
    {
        var events = _events.TakeWhile(one => one.At < until).ToList();
        var ends = events.Skip(1).Select(one => one.At).Append(until);
        var work = events.Zip(ends, (one, end) => one.Live * (end - one.At).TotalSeconds).Sum();

        return work / (until - events[0].At).TotalSeconds;
    }

    private readonly record struct FlowEvent(Instant At, int Live, string? NewJob, bool IsFinish);
}

/// <summary>How new jobs have come, in the cluster's time.</summary>
/// <param name="Newest">The name of the newest job.</param>
/// <param name="BeganAt">When that began.</param>
/// <param name="Usual">The average time from one job to the next; zero if unknown.</param>
/// <param name="Gap">The longest such time.</param>
/// <param name="Level">How many jobs ran side by side, apart from the backlog of a failure; 0
/// unless that number was even.</param>
internal sealed record JobPace(
    string Newest, Instant BeganAt, TimeSpan Usual, TimeSpan Gap, int Level)
{
    /// <summary>After this time without a new job, the flow has stopped.</summary>
    /// <param name="runTime">How long a job takes; null if that is not known.</param>
    /// <param name="speed">The speed of the cluster's clock.</param>
    public TimeSpan FindPatience(TimeSpan? runTime, double speed) =>
        Durations.Max(Gap, runTime.GetValueOrDefault())
            + Durations.Max(Gap, JobFlow.FollowingTime * speed);
}
