using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Times each lost task, each copy and a surplus on its own. Under a ratio the framework's
/// problem changes every few seconds, which must hide neither that <c>web-1</c> has been down for
/// minutes, nor that <c>web-2</c> ran twice until the ratio happened to end one copy.</summary>
internal sealed class ProblemClocks
{
    // Even a framework that kills a copy at once needs a moment for that.
    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(2);

    // The key is the oldest task of the work.
    private readonly LinkedDictionary<ClusterTask, Copies> _copies = new();

    // The copies that a failure has ended, by their task that runs on. The framework may launch the
    // other one again, and the time then adds up.
    private readonly Dictionary<ClusterTask, Copies> _interrupted = [];
    private Dictionary<ClusterTask, TimeSpan> _missingSince = [];
    private List<Copies> _running = [];
    private TimeSpan? _surplusSince;
    private bool _couldKill;
    private Problem? _longest;
    private (ClusterTask Returned, Problem Problem)? _unkilled;

    /// <summary>When the oldest of the present problems began; null without one.</summary>
    public TimeSpan? OldestSince => _missingSince.Values
        .Concat(_running.Select(copies => copies.Since))
        .Select(since => (TimeSpan?)since)
        .Append(_surplusSince)
        .Min();

    /// <summary>A returned task that its framework has left running, until a failure ended that
    /// task or its replacement; null for none.</summary>
    /// <remarks>A task that was only unreachable again may still get its KILL.</remarks>
    public Problem? UnkilledCopy =>
        _unkilled is ({ IsKillAsked: false }, var problem) ? problem : null;

    /// <summary>Whether a failure has ended a copy before the framework could.</summary>
    public bool HasUntestedCopy { get; private set; }

    /// <summary>The longest of the ended copies, if it has run for over a time.</summary>
    public Problem? FindCopyOver(TimeSpan time) =>
        _longest?.Found > time.TotalSeconds ? _longest : null;

    public void ForgetEnded()
    {
        _longest = null;
        _unkilled = null;
        _interrupted.Clear();
        HasUntestedCopy = false;
    }

    public void FollowMissing(IEnumerable<ClusterTask> missing, TimeSpan now) => _missingSince =
        missing.ToDictionary(task => task, task => _missingSince.GetValueOrDefault(task, now));

    public void FollowSurplus(bool hasTooMany, TimeSpan now) =>
        _surplusSince = hasTooMany ? _surplusSince ?? now : null;

    /// <param name="groups">The tasks of each piece of work that runs more than once.</param>
    /// <param name="now">The time of this poll.</param>
    /// <param name="ran">The time since the last poll in which the framework could run.</param>
    /// <param name="canKill">Whether nothing keeps it from killing a copy from now on.</param>
    public void FollowCopies(List<ClusterTask[]> groups, TimeSpan now, TimeSpan ran, bool canKill)
    {
        foreach (var copies in _running)
        {
            copies.Time += _couldKill ? ran : TimeSpan.Zero;
            if (copies.IsOver)
            {
                OnEnded(copies);
            }
        }

        // Equal tasks count as copies only while too many run, so a clock may pause and go on.
        foreach (var over in _copies.Where(copies => copies.IsOver).ToList())
        {
            _copies.Remove(over.Tasks[0]);
        }

        foreach (var ended in _interrupted.Keys.Where(task => !Steadiness.IsLive(task)).ToList())
        {
            _interrupted.Remove(ended);
        }

        _couldKill = canKill;
        _running = groups.ConvertAll(tasks => FindOrBegin(tasks, now));
    }

    private Copies FindOrBegin(ClusterTask[] tasks, TimeSpan now)
    {
        var earlier = tasks.Select(task => _interrupted.GetValueOrDefault(task))
            .FirstOrDefault(one => one is not null);
        var copies = _copies.Find(tasks[0]) ?? new(tasks, now)
        {
            Time = earlier?.Time ?? TimeSpan.Zero,
            HasReturnedTask = earlier is not null || tasks.Any(NeedlessKills.HasComeBack),
        };
        _copies.TryAdd(tasks[0], copies);
        return copies;
    }

    private void OnEnded(Copies copies)
    {
        var oldest = copies.Tasks[0];
        var ended = new Problem(ProblemKind.CopyLasted, oldest.Framework.Info.Name)
        {
            Found = copies.Time.TotalSeconds,
        }.About(oldest.Label);
        if (ended.Found > (_longest?.Found ?? 0))
        {
            _longest = ended;
        }

        var hasNoFailure = copies.Tasks.Any(
            task => task.IsKillAsked || task.State == TaskState.Finished);
        if (!copies.HasReturnedTask || hasNoFailure)
        {
            return;
        }

        foreach (var survivor in copies.Tasks.Where(Steadiness.IsLive))
        {
            _interrupted[survivor] = copies;
        }

        if (copies.Time < ReactionTime)
        {
            HasUntestedCopy = true;
            return;
        }

        if (UnkilledCopy is null)
        {
            _unkilled = (oldest, ended with { Kind = ProblemKind.CopyNotKilled });
        }
    }

    /// <summary>Tasks that do the same work, the oldest first.</summary>
    private sealed record Copies(ClusterTask[] Tasks, TimeSpan Since)
    {
        /// <summary>Without a returned task, a rolling restart may have meant the overlap.
        /// </summary>
        public bool HasReturnedTask { get; init; }

        /// <summary>How long the framework could have killed one.</summary>
        public TimeSpan Time { get; set; }

        public bool IsOver =>
            Tasks.Count(task => task is { State: TaskState.Running, Kill: null }) < 2;
    }
}
