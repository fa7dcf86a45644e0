using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <param name="Job">The job that a launch belongs to.</param>
/// <param name="IsCertain">Whether more than one shared sign speaks for that.</param>
internal readonly record struct JobMatch(Job Job, bool IsCertain);

/// <summary>
/// Finds the job of a launch, for retries and copies alike. It is the job with the same
/// <see cref="JobSigns"/>. Otherwise it is a job that the framework may think lost, if the launch
/// shares a sign with it that no other job has.
/// </summary>
internal sealed class JobIndex
{
    /// <summary>The most jobs in doubt that are compared with each launch.</summary>
    public const int DoubtedMax = 128;

    // The most recent jobs that are searched for a shared sign.
    private const int RecentMax = 64;

    // So many jobs with a command each show that commands tell jobs apart.
    private const int CommandsMin = 3;

    private readonly Dictionary<JobSigns, Job> _bySigns = [];
    private readonly Queue<Job> _recent = new();
    private readonly List<Candidate> _doubted = [];

    // Null once two jobs have had the same command, or one has had none.
    private Dictionary<ulong, Job>? _byCommand = [];
    private bool _areAllNumbered = true;
    private bool _hasRenamed;

    // One launch may have a running job's command by chance, but hardly two in a row.
    private bool _wasLastRenamed;

    /// <summary>Whether jobs differ only in a number that may count their launches.</summary>
    public bool HasOnlyNumbers => _areAllNumbered && _byCommand is null;

    /// <param name="task">The launch.</param>
    /// <param name="signs">Its signs.</param>
    /// <param name="replaced">The lost job that <see cref="TaskSuccession"/> names; null for none.
    /// </param>
    /// <returns>Null for a new job.</returns>
    public JobMatch? Find(TaskInfo task, JobSigns signs, Job? replaced)
    {
        _areAllNumbered = _areAllNumbered && JobSigns.IsNumbered(task);
        if ((FindSame(signs) ?? FindRenamed(task, signs)) is { } same)
        {
            return new(same, IsCertain: true);
        }

        if (replaced is not null && SharesOwnSign(new(replaced), task, signs))
        {
            return MatchOf(replaced, signs);
        }

        foreach (var candidate in _doubted)
        {
            if (SharesOwnSign(candidate, task, signs))
            {
                return MatchOf(candidate.Job, signs);
            }
        }

        return null;
    }

    /// <summary>The job that has all these signs; null for none.</summary>
    public Job? FindSame(JobSigns signs) => _bySigns.GetValueOrDefault(signs);

    /// <summary>The job's name, or the id of its newest task if another job has that name.
    /// </summary>
    public string NameOf(Job job) => IsShared(job, other => other.Signs.Name == job.Signs.Name)
        ? job.Newest.Id
        : job.Newest.Name;

    public void Add(Job job)
    {
        _wasLastRenamed = false;
        Index(job);
        _recent.Enqueue(job);
        if (_recent.Count > RecentMax)
        {
            _recent.Dequeue();
        }
    }

    /// <summary>Knows a job by the signs of its new launch from now on. If the match was wrong, the
    /// true retry then counts as a new job, and not as a repeated one.</summary>
    public void OnLaunch(Job job, JobSigns signs)
    {
        EndDoubt(job);
        if (signs == job.Signs)
        {
            return;
        }

        _wasLastRenamed = signs.Command == job.Signs.Command;
        _hasRenamed |= job.IsLost && _wasLastRenamed;
        Remove(job);
        job.Signs = signs;
        Index(job);
    }

    /// <summary>The job is lost, or its framework has subscribed again while it ran.</summary>
    public void Doubt(Job job)
    {
        EndDoubt(job);
        if (_doubted.Count == DoubtedMax)
        {
            _doubted.RemoveAt(0);
        }

        _doubted.Add(new(job));
    }

    public void EndDoubt(Job job)
    {
        for (var i = _doubted.Count - 1; i >= 0; i--)
        {
            if (_doubted[i].Job == job)
            {
                _doubted.RemoveAt(i);
            }
        }
    }

    public void Remove(Job job)
    {
        if (_bySigns.GetValueOrDefault(job.Signs) == job)
        {
            _bySigns.Remove(job.Signs);
            _byCommand?.Remove(job.Signs.Command);
        }
    }

    public void RemoveAll(Func<Job, bool> isMeant) =>
        _bySigns.Values.Where(isMeant).ToList().ForEach(Remove);

    private static JobMatch MatchOf(Job job, JobSigns signs) =>
        new(job, IsCertain: signs.Name == job.Signs.Name && signs.Command == job.Signs.Command);

    private void Index(Job job)
    {
        _bySigns[job.Signs] = job;
        var command = job.Signs.Command;
        if (command == JobSigns.None || _byCommand?.TryAdd(command, job) is false)
        {
            _byCommand = null;
        }
    }

    /// <summary>If "task 7" is retried as "task 12", only the command identifies the job.</summary>
    private Job? FindRenamed(TaskInfo task, JobSigns signs)
    {
        if (_byCommand is not { Count: >= CommandsMin }
            || !_byCommand.TryGetValue(signs.Command, out var job))
        {
            return null;
        }

        var countsLaunches = _areAllNumbered || _hasRenamed || _wasLastRenamed
            || SharesOwnText(new(job), task);
        return countsLaunches ? job : null;
    }

    private bool SharesOwnSign(Candidate candidate, TaskInfo task, JobSigns signs)
    {
        var job = candidate.Job;
        var hasSameCommand = signs.Command == job.Signs.Command;

        // The next job of a stage shares a stem, too. Only other jobs can show that it does not.
        var mayDifferInBoth = job.IsLost && _recent.Count > 1;
        if (!hasSameCommand && signs.Name != job.Signs.Name && !mayDifferInBoth)
        {
            return false;
        }

        // Beside the very first job, job-2 with the same command is only the next one.
        if (_recent.Count == 1 && !job.IsLost && task.Name != job.Newest.Name
            && NamePattern.Of(task.Name) == NamePattern.Of(job.Newest.Name))
        {
            return false;
        }

        return (hasSameCommand && HasOwnCommand(candidate))
            || (signs.IdStem == job.Signs.IdStem && HasOwnStem(candidate))
            || (SharesOwnText(candidate, task) && !MayBeginStage(job));
    }

    /// <summary>Whether a job that no failure has hit is the first of its sort. The next one of its
    /// stage then shares a text that no other job has.</summary>
    private bool MayBeginStage(Job job)
    {
        if (job.IsLost || !job.IsLater)
        {
            return false;
        }

        var pattern = NamePattern.Of(job.Newest.Name);
        return !IsShared(job, other => NamePattern.Of(other.Newest.Name) == pattern);
    }

    private bool HasOwnCommand(Candidate candidate) =>
        candidate.HasOwnCommand ??= IsOwn(candidate.Job, static signs => signs.Command);

    private bool HasOwnStem(Candidate candidate) =>
        candidate.HasOwnStem ??= IsOwn(candidate.Job, static signs => signs.IdStem);

    private bool SharesOwnText(Candidate candidate, TaskInfo task) =>
        HasOwnBeginning(candidate.Job, candidate.Names, task.Name, static launch => launch.Name)
        || HasOwnBeginning(candidate.Job, candidate.Ids, task.TaskId.Value, static one => one.Id);

    /// <summary>Also removes the beginnings that turn out to be shared.</summary>
    private bool HasOwnBeginning(
        Job job, List<string> beginnings, string text, Func<JobLaunch, string> textOf)
    {
        for (var i = beginnings.Count - 1; i >= 0; i--)
        {
            if (!JobSigns.Begins(text, beginnings[i]))
            {
                continue;
            }

            if (IsOwn(job, beginnings[i], textOf))
            {
                return true;
            }

            beginnings.RemoveAt(i);
        }

        return false;
    }

    private bool IsOwn(Job job, string beginning, Func<JobLaunch, string> textOf) =>
        !IsShared(job, other => JobSigns.Begins(textOf(other.Newest), beginning));

    private bool IsOwn(Job job, Func<JobSigns, ulong> signOf) => signOf(job.Signs) != JobSigns.None
        && !IsShared(job, other => signOf(other.Signs) == signOf(job.Signs));

    private bool IsShared(Job job, Func<Job, bool> hasSign) =>
        _recent.Any(other => other != job && hasSign(other));

    /// <summary>A job with the signs that may be its own; null where that is not known yet.
    /// </summary>
    private sealed class Candidate(Job job)
    {
        public Job Job => job;

        public List<string> Names => field ??= [.. JobSigns.BeginningsOf(job.Newest.Name)];

        public List<string> Ids => field ??= [.. JobSigns.BeginningsOf(job.Newest.Id)];

        public bool? HasOwnCommand { get; set; }

        public bool? HasOwnStem { get; set; }
    }
}
