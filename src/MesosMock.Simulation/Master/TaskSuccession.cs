using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Which task of one framework has replaced which. A task that replaces none begins a new replica,
/// which is numbered in the order of launches; a replacement continues the replica of the task that
/// it replaces. The wire does not say which task that is. It is the one whose own
/// <see cref="WorkSign"/> the launch has. Otherwise it is a guess: the most similar of the tasks
/// that await a replacement, and the oldest of those.
/// </summary>
internal sealed class TaskSuccession(Framework framework)
{
    // The most tasks that await a replacement; beyond this the oldest is forgotten.
    private const int WaitingMax = 1_000;

    // The most lost tasks, and the most killed ones, that are compared with a launch.
    private const int CandidatesMax = 64;

    private const int DoubtedMax = 8;

    private readonly LinkedDictionary<ClusterTask, Waiting> _waiting = new();
    private readonly Dictionary<string, Waiting>[] _bySign = [.. WorkSigns.All.Select(CreateIndex)];
    private readonly Dictionary<string, List<Waiting>> _byName = [];
    private readonly Dictionary<(double Cpus, double Mem), List<Waiting>> _bySize = [];

    // Tasks that count as replaced, although the launch would have suited another task as well.
    private readonly List<ClusterTask> _doubted = [];

    // The newest guesses, which a later launch with a sign of the old task corrects.
    private readonly List<(Waiting Old, ClusterTask New)> _guesses = [];

    // What the newest prepared task replaces; null for nothing.
    private Match? _prepared;

    /// <summary>How many pieces of work the framework has begun.</summary>
    public int Begun { get; private set; }

    /// <summary>The tasks that ended against the framework's will and have no replacement, the
    /// oldest first.</summary>
    public IEnumerable<ClusterTask> Unreplaced => Ended.Where(task => !task.IsKillAsked);

    /// <summary>The same, with those that the framework has killed.</summary>
    public IEnumerable<ClusterTask> Ended => _waiting.Select(waiting => waiting.Task);

    /// <summary>The unreplaced tasks, and those that may be unreplaced in their place.</summary>
    public IEnumerable<ClusterTask> Open => Unreplaced.Any() ? _doubted.Concat(Unreplaced) : [];

    /// <summary>How many launches that a ratio has refused await a replacement.</summary>
    public int RefusedCount { get; private set; }

    /// <summary>The sign that a service has passed on to its replacement; null before one has.
    /// </summary>
    public WorkSign? LastingSign { get; private set; }

    /// <summary>A task that was lost and runs again, and its replacement that runs too; none if
    /// there is no such pair.</summary>
    public static ClusterTask[] FindReturnedCopy(IReadOnlyList<ClusterTask> tasks)
    {
        var running = tasks.Where(task => task is { State: TaskState.Running, Kill: null });
        ILookup<(Framework, int), ClusterTask>? byReplica = null;
        foreach (var old in running.Where(task => task is { OverAt: not null, IsReplaced: true }))
        {
            byReplica ??= running.ToLookup(task => (task.Framework, task.Replica));
            var newest = byReplica[(old.Framework, old.Replica)]
                .LastOrDefault(task => task.LaunchedAt > old.LaunchedAt);
            if (newest is not null)
            {
                return [old, newest];
            }
        }

        return [];
    }

    public bool IsOpen(ClusterTask task) => task.IsReplaced
        ? _doubted.Contains(task) && Unreplaced.Any()
        : !task.IsKillAsked && _waiting.Contains(task);

    /// <summary>Tells a task which replica it will be. It does not count as launched yet, since a
    /// fault may still drop it.</summary>
    public void Prepare(ClusterTask task)
    {
        var mayReplace = _waiting.Count > 0 || _guesses.Count > 0;
        _prepared = mayReplace ? FindBySign(task) ?? Guess(task) : null;
        task.Replica = _prepared?.Old.Task.Replica ?? (Begun + 1);
        if (_prepared is { Old.Task: var old } match)
        {
            task.Replaces = new(old.Id, old.Subject, match.Sign is not null, match.IsAmbiguous);
            task.Marks.DownSince = old.Marks.DownSince;
        }
    }

    /// <summary>Records the launch of the task that was prepared last.</summary>
    public void Add(ClusterTask task)
    {
        if (_prepared is not { Old.Task: var old } match)
        {
            Begun++;
            return;
        }

        _prepared = null;
        CorrectGuess(match.Old);
        old.ReplacedAt = task.LaunchedAt;
        StopWaiting(old);
        if (match is { Sign: not null, Old.IsService: true })
        {
            LastingSign = match.Sign;
        }
        else if (match is { Sign: null, Old.Signs: not [] })
        {
            _guesses.Add((match.Old, task));
            _guesses.RemoveRange(0, Math.Max(0, _guesses.Count - DoubtedMax));
        }

        if (match.IsAmbiguous && !old.IsKillAsked && _doubted.Count < DoubtedMax
            && !_doubted.Exists(doubted => doubted.Replica == old.Replica))
        {
            _doubted.Add(old);
        }
    }

    /// <summary>A task has ended, is unreachable, or is to be killed.</summary>
    /// <param name="task">The task.</param>
    /// <param name="isService">Whether it was meant to keep running.</param>
    /// <param name="needsReplacement">False for a job that has finished.</param>
    public void OnOver(ClusterTask task, bool isService, bool needsReplacement = true)
    {
        framework.Replicas.OnChange(task);
        if (!needsReplacement || task.IsReplaced || _waiting.Contains(task))
        {
            return;
        }

        _guesses.RemoveAll(guess => guess.New == task);
        if (FindReturned(task) is { } returned)
        {
            // The framework keeps the old task, and gives up its replacement.
            returned.ReplacedAt = null;
            task.ReplacedAt = task.LaunchedAt;
            return;
        }

        if (_doubted.Count > 0 && !Unreplaced.Any())
        {
            _doubted.Clear();
        }

        // A task that its framework has killed may need no replacement, so none is certain.
        Wait(new(task, isService, task.IsKillAsked ? [] : WorkSigns.FindOwn(task, Unreplaced)));
    }

    /// <summary>The master lists a task, perhaps one that it had lost.</summary>
    public void OnListed(ClusterTask task)
    {
        framework.Replicas.OnChange(task);
        if (_waiting.Count > 0 && !task.State.IsTerminal() && !task.IsKillAsked)
        {
            StopWaiting(task);
        }
    }

    /// <summary>Awaits no replacement of a task any more.</summary>
    public void Forget(ClusterTask task)
    {
        StopWaiting(task);
        framework.Replicas.OnChange(task);
    }

    private static Dictionary<string, Waiting> CreateIndex(WorkSign _) =>
        new(StringComparer.Ordinal);

    private static void Index<TKey>(
        Dictionary<TKey, List<Waiting>> index, TKey key, Waiting waiting)
        where TKey : notnull
    {
        index.TryAdd(key, []);
        index[key].Add(waiting);
    }

    private static void Remove<TKey>(
        Dictionary<TKey, List<Waiting>> index, TKey key, Waiting waiting)
        where TKey : notnull
    {
        if (index.TryGetValue(key, out var list) && list.Remove(waiting) && list is [])
        {
            index.Remove(key);
        }
    }

    /// <summary>Ranks a candidate for being replaced by a task; each sign outweighs all later ones.
    /// A task that its framework has killed may need no replacement.</summary>
    private static int RankOf(ClusterTask old, ClusterTask task, string stem)
    {
        ReadOnlySpan<bool> signs =
        [
            old.Id == task.Id,
            stem is not "" && WorkSigns.Has(old, WorkSign.IdStem, stem),
            old.Info.Command == task.Info.Command,
            old.Info.Labels == task.Info.Labels,
            !old.IsKillAsked,
        ];
        var rank = 0;
        foreach (var sign in signs)
        {
            rank = (2 * rank) + (sign ? 1 : 0);
        }

        return rank;
    }

    /// <summary>The tasks of one ACCEPT are no answer to the refusal of an earlier one among them.
    /// </summary>
    private static bool MayAnswer(ClusterTask task, Waiting old) =>
        !old.Task.IsRefused || old.Task.LaunchedAt < task.LaunchedAt;

    private ClusterTask? FindReturned(ClusterTask task) =>
        task.Replaces is { } old
        && framework.Tasks.Find(old.Id) is { IsReplaced: true, IsKillAsked: false } copy
        && copy.Replica == task.Replica
        && copy.State == TaskState.Running
            ? copy
            : null;

    private Match? FindBySign(ClusterTask task)
    {
        foreach (var sign in WorkSigns.All)
        {
            var index = _bySign[(int)sign].GetAlternateLookup<ReadOnlySpan<char>>();
            if (index.Dictionary.Count > 0
                && index.TryGetValue(WorkSigns.Of(task, sign), out var old) && MayAnswer(task, old))
            {
                return new(old, sign, IsAmbiguous: false);
            }
        }

        foreach (var (old, _) in _guesses)
        {
            foreach (var (sign, text) in old.Signs)
            {
                if (WorkSigns.Has(task, sign, text))
                {
                    return new(old, sign, IsAmbiguous: false);
                }
            }
        }

        return null;
    }

    private Match? Guess(ClusterTask task)
    {
        // Some frameworks give each launch a new name.
        if (!_byName.TryGetValue(task.Info.Name, out var like)
            && !_bySize.TryGetValue(task.Size, out like))
        {
            return null;
        }

        var known = like.Where(one => MayAnswer(task, one));
        var lost = known.Where(one => !one.Task.IsKillAsked).Take(CandidatesMax);
        var killed = known.Where(one => one.Task.IsKillAsked).Take(CandidatesMax);
        var stem = WorkSigns.Of(task, WorkSign.IdStem).ToString();
        Waiting? best = null;
        var bestRank = -1;
        var isAmbiguous = false;
        foreach (var candidate in lost.Concat(killed))
        {
            var rank = RankOf(candidate.Task, task, stem);
            var changesAnswer = rank > bestRank || (rank == bestRank && !isAmbiguous);
            if (!changesAnswer || IsOtherWork(candidate.Task))
            {
                continue;
            }

            isAmbiguous = rank == bestRank;
            if (rank > bestRank)
            {
                best = candidate;
                bestRank = rank;
            }
        }

        // The last of several equal tasks is as uncertain as the first.
        return best is null ? null : new(best, Sign: null, isAmbiguous || _doubted is not []);

        bool IsOtherWork(ClusterTask old) =>
            old.Info.Name != task.Info.Name && !WorkLikeness.MayBeSame(old, task);
    }

    /// <summary>A task that was taken for the replacement of another one begins its own replica.
    /// </summary>
    private void CorrectGuess(Waiting old)
    {
        var place = _guesses.FindIndex(guess => guess.Old == old);
        if (place >= 0)
        {
            var task = _guesses[place].New;
            _guesses.RemoveAt(place);
            _doubted.Remove(old.Task);
            framework.Replicas.OnChange(task);
            Begun++;
            task.Replica = Begun;
            task.Replaces = null;
        }
    }

    private void Wait(Waiting waiting)
    {
        var task = waiting.Task;
        _waiting.Add(task, waiting);

        // Only some tasks were searched for a shared sign, so a waiting one may have it.
        waiting.Signs.RemoveAll(own => !_bySign[(int)own.Sign].TryAdd(own.Text, waiting));

        // Do not guess if the replacement will carry a sign. A retry keeps its job's own sign, and
        // a service keeps the sign that an earlier replacement has kept.
        var awaitsSign = waiting.Signs.Exists(own => waiting.IsService
            ? own.Sign == LastingSign
            : own.Text != task.Id.Value && own.Sign != WorkSign.Id);
        if (!awaitsSign)
        {
            Index(_byName, task.Info.Name, waiting);
        }

        // A name that several tasks have, and that has no counter, is not new at each launch.
        var mayBeRenamed = waiting.Signs.Exists(own => own.Sign == WorkSign.Name)
            || WorkKey.StemOf(task.Info.Name).Length < task.Info.Name.Length;
        if (!awaitsSign && waiting.IsService && (mayBeRenamed || task.IsKillAsked))
        {
            Index(_bySize, task.Size, waiting);
        }

        RefusedCount += task.IsRefused ? 1 : 0;
        if (_waiting.Count > WaitingMax && _waiting.First is { } oldest)
        {
            oldest.Task.IsUntraced = true;
            Forget(oldest.Task);
        }
    }

    private void StopWaiting(ClusterTask task)
    {
        if (_waiting.Find(task) is not { } waiting)
        {
            return;
        }

        _waiting.Remove(task);
        waiting.Signs.ForEach(own => _bySign[(int)own.Sign].Remove(own.Text));
        Remove(_byName, task.Info.Name, waiting);
        Remove(_bySize, task.Size, waiting);
        RefusedCount -= task.IsRefused ? 1 : 0;
    }

    /// <summary>A task that awaits a replacement, with the signs that only it has.</summary>
    private sealed record Waiting(
        ClusterTask Task, bool IsService, List<(WorkSign Sign, string Text)> Signs);

    /// <param name="Old">The task that a launch replaces.</param>
    /// <param name="Sign">What shows that; null for a guess.</param>
    /// <param name="IsAmbiguous">Whether the launch suits another task as well.</param>
    private sealed record Match(Waiting Old, WorkSign? Sign, bool IsAmbiguous);
}

/// <summary>The task that another one replaces. It refers to no task, since a chain of all
/// predecessors would never be freed.</summary>
/// <param name="Id">The id of the replaced task.</param>
/// <param name="Subject">The key of its random draws.</param>
/// <param name="IsCertain">Whether a sign shows the relation.</param>
/// <param name="IsAmbiguous">Whether the launch suits another task as well.</param>
internal sealed record ReplacedTask(TaskId Id, ulong Subject, bool IsCertain, bool IsAmbiguous);
