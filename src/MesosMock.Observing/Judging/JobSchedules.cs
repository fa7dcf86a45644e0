namespace MesosMock.Observing.Judging;

/// <summary>When the newest jobs of each app began. It holds facts, and no opinion.</summary>
internal sealed class JobSchedules
{
    /// <summary>A pace is another one if it is this many times as fast, or as slow.</summary>
    public const double Spread = 1.5;

    private const int AppsMax = 1_000;
    private const int BeginsMax = 8;

    // An app's jobs are regular if so many have begun, with pauses within the spread.
    private const int BeginsMin = 3;

    // Shares of the usual pause. A timer fires a little early at times, and two timers for one job
    // may fire close together.
    private const double WholePause = 0.9;
    private const double SameMoment = 0.2;

    private readonly LinkedDictionary<string, App> _apps = new();
    private App? _newest;

    public void Add(Instant at, string name)
    {
        // Most jobs differ from the one before only in a number, which shows without a regex.
        var app = _newest is { } newest && StemOf(newest.Name).SequenceEqual(StemOf(name))
            ? newest
            : Renew(WorkLikeness.TitleOf(name));
        _newest = app;
        app.IsPeriodic = app.Name == name;
        app.Name = name;
        if (app.Begins is [.., var last] && last.At == at)
        {
            app.Begins[^1] = last with { Jobs = last.Jobs + 1 };
            return;
        }

        app.Begins.Add(new(at, Jobs: 1));
        if (app.Begins.Count > BeginsMax)
        {
            app.Begins.RemoveAt(0);
        }

        static ReadOnlySpan<char> StemOf(string name) => name.AsSpan().TrimEnd("0123456789");
    }

    /// <summary>The apps whose jobs have begun regularly until now. The flow of all jobs speaks for
    /// a single such app if that keeps an even number of different jobs running.</summary>
    public List<JobSchedule> FindRegular(Instant now, bool isEven)
    {
        var regular = _apps.Where(app => IsRegular(app.Begins, now)).ToList();
        return isEven && regular is [{ IsPeriodic: false }] ? [] : regular.ConvertAll(Describe);

        static JobSchedule Describe(App app)
        {
            var begins = app.Begins;
            var gaps = GapsOf(begins);
            var perJob = (begins[^1].At - begins[0].At) / begins[1..].Sum(one => one.Jobs);
            var pace = new JobPace(app.Name, begins[^1].At, perJob, gaps.Max(), Level: 0);
            return new(app.Title, pace, gaps.Min());
        }
    }

    public bool HasBegunSince(Instant since, JobSchedule schedule) =>
        _apps.Find(schedule.App)?.Begins[^1].At > since;

    /// <summary>The time for each job of an app over its last whole pause after a moment.</summary>
    /// <returns>Null if its jobs since then do not span such a pause.</returns>
    public TimeSpan? FindTimePerJob(Instant since, JobSchedule schedule)
    {
        var begins = _apps.Find(schedule.App)?.Begins.FindAll(one => one.At > since) ?? [];
        var pause = schedule.Shortest;
        var first = begins.FindLastIndex(one => begins[^1].At - one.At >= WholePause * pause);
        if (first < 0)
        {
            // So many jobs have begun that the list does not reach back a whole pause.
            first = begins.Count == BeginsMax ? 0 : -1;
        }

        while (first > 0 && begins[first].At - begins[first - 1].At < SameMoment * pause)
        {
            first--;
        }

        return first < 0
            ? null
            : (begins[^1].At - begins[first].At) / begins[first..^1].Sum(one => one.Jobs);
    }

    private static List<TimeSpan> GapsOf(List<Begin> begins) =>
        [.. begins.Zip(begins.Skip(1), (first, next) => next.At - first.At)];

    private static bool IsRegular(List<Begin> begins, Instant now) =>
        begins.Count >= BeginsMin && GapsOf(begins) is var gaps
        && gaps.Max() <= Spread * gaps.Min() && now - begins[^1].At <= Spread * gaps.Max();

    /// <summary>Makes an app the newest, and forgets the oldest beyond the bound.</summary>
    private App Renew(string title)
    {
        var app = _apps.Find(title) ?? new(title);
        _apps.Remove(title);
        _apps.Add(title, app);
        if (_apps.Count > AppsMax && _apps.First is { } oldest)
        {
            _apps.Remove(oldest.Title);
        }

        return app;
    }

    private readonly record struct Begin(Instant At, int Jobs);

    private sealed class App(string title)
    {
        public string Title => title;

        /// <summary>The name of its newest job.</summary>
        public string Name { get; set; } = "";

        /// <summary>Whether its last two jobs had one name.</summary>
        public bool IsPeriodic { get; set; }

        public List<Begin> Begins { get; } = [];
    }
}

/// <summary>An app whose jobs have begun regularly.</summary>
/// <param name="App">Its title.</param>
/// <param name="Pace">Its pace.</param>
/// <param name="Shortest">The shortest pause between its jobs.</param>
internal sealed record JobSchedule(string App, JobPace Pace, TimeSpan Shortest);
