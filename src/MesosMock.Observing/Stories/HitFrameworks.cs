using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>A framework that a story's failure has hit.</summary>
/// <param name="Name">Its name.</param>
/// <param name="IsBlamed">Whether the story fails, is weak, or still waits because of it.</param>
internal sealed record StoryFramework(string Name, bool IsBlamed);

/// <summary>The frameworks that one story's failure has hit; the story is about them. They are
/// known by name, as in the journal, so one that comes back under a new id is still among them.
/// </summary>
internal sealed class HitFrameworks(Observers observers)
{
    // A failure that hits more frameworks is about all of them.
    private const int CountMax = HealthLines.LinesMax;

    // Findings have only the beginning of a longer name.
    private const int KeyLengthMax = 200;

    // Every framework hears of a lost agent. Trouble that begins so soon afterwards is a reaction.
    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(2);

    private readonly Instant _start = observers.Cluster.Now;
    private readonly OrderedDictionary<string, Member> _hit = [];

    // When the other frameworks have last heard of the failure, if that was lately.
    private readonly Dictionary<string, TimeSpan> _told = [];

    // Those of them that had no trouble at the last poll.
    private HashSet<string> _calm = [];

    // Whether the failure is one of the whole cluster, such as a master's.
    private bool _isOfCluster;

    public bool IsEmpty => _hit.Count == 0;

    private TimeSpan Now => observers.RealTime.Now;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Whether the story is about a framework. Until the failure has hit one, it is about
    /// the tested one.</summary>
    public bool Includes(string name) => _hit.Count switch
    {
        0 => KeyOf(observers.Tested?.Info.Name ?? name) == KeyOf(name),
        CountMax => true,
        _ => _hit.ContainsKey(KeyOf(name)),
    };

    public bool Includes(Judge judge) => Includes(judge.Framework.Info.Name);

    public bool Overlaps(HitFrameworks others) =>
        IsEmpty || others.IsEmpty || _hit.Keys.Any(others.Includes);

    /// <summary>Whether what a framework does now cannot be an answer to the failure.</summary>
    public bool Spares(string? name) => name is not null && !Includes(name) && !MayReact(name);

    /// <summary>Whether a finding counts for the story.</summary>
    public bool Includes(Finding finding) =>
        Includes(finding.Framework) || (finding.Count == 1 && MayReact(finding.Framework));

    public void Add(Framework framework)
    {
        var key = KeyOf(framework.Info.Name);
        if (_hit.TryGetValue(key, out var member))
        {
            member.WasAway &= !framework.CanAnswer;
        }
        else if (!framework.IsPhantom && _hit.Count < CountMax)
        {
            _hit.Add(key, new(framework));
        }
    }

    /// <summary>Adds the frameworks of a target that is about to be hit.</summary>
    public void Add(in FaultSubject target)
    {
        if (target.Framework is { } framework)
        {
            Add(framework);
        }
        else if (target.Agent is { } agent)
        {
            AddOwners(agent.Tasks);
        }
        else
        {
            AddCluster();
        }
    }

    public void Add(FailureHit hit)
    {
        AddOwners(hit.Tasks);
        if (hit is { Tasks: [], Agents: [], Fault: null })
        {
            AddCluster();
        }
    }

    public void Add(HitFrameworks others)
    {
        _isOfCluster |= others._isOfCluster;

        // By now a scheduler inside the mock may have taken a framework's id.
        foreach (var (key, member) in others._hit.Take(CountMax - _hit.Count))
        {
            _hit.TryAdd(key, new(member.Framework));
        }
    }

    public void Add(Finding finding)
    {
        if (!Includes(finding.Framework))
        {
            AddByName(finding.Framework);
        }
    }

    /// <summary>Adds all frameworks that are subscribed.</summary>
    public void AddCluster()
    {
        _isOfCluster = true;
        foreach (var framework in Cluster.FrameworkTable.Known.Where(known => known.CanAnswer))
        {
            Add(framework);
        }
    }

    /// <param name="entry">A journal entry that the story's failure has caused.</param>
    /// <param name="cause">The failure.</param>
    public void OnEffect(in JournalEntry entry, StoryCause cause)
    {
        var isMessage = entry.Kind is JournalKind.Event or JournalKind.End or JournalKind.Refusal;
        if (!isMessage || entry.Framework is not { } name || _hit.ContainsKey(KeyOf(name)))
        {
            return;
        }

        // A newcomer finds the cluster as it is, and only its tasks or its stream can still be hit.
        var isNews = IsNewsForAll(entry);
        var isOfAgent = isNews || entry.EventType == EventType.Rescind;
        if (isOfAgent && !cause.MayRepeat && Find(name)?.RegisteredAt > _start)
        {
            return;
        }

        if (isNews)
        {
            _told[KeyOf(name)] = Now;
        }
        else
        {
            AddByName(name);
        }
    }

    /// <summary>Adds the frameworks that have come into a failure of the cluster, that have a new
    /// name, or that have reacted badly to the news of the failure.</summary>
    /// <param name="judges">The judges of all frameworks, which have just polled.</param>
    /// <param name="cause">The failure.</param>
    public void OnPoll(IReadOnlyList<Judge> judges, StoryCause cause)
    {
        var hitsAll = _isOfCluster && cause.FindRest() is not null;
        HashSet<string> calm = [];
        foreach (var judge in judges)
        {
            var framework = judge.Framework;
            var key = KeyOf(framework.Info.Name);
            var hasTrouble =
                judge.Problem is { EndsByItself: false } || judge.Differences is not [];
            if (_hit.TryGetValue(key, out var member))
            {
                member.Framework = framework;
            }
            else if (hitsAll || (hasTrouble && MayReact(key))
                || _hit.Values.Any(other => other.Framework.Id == framework.Id))
            {
                Add(framework);
            }
            else if (!hasTrouble)
            {
                calm.Add(key);
            }
        }

        _calm = calm;
        _told.Keys.Where(key => !MayReact(key)).ToList().ForEach(key => _told.Remove(key));
        foreach (var member in _hit.Values)
        {
            member.OnPoll(judges);
        }
    }

    /// <summary>The judgement on the story's framework that does worst.</summary>
    /// <param name="all">The judgements on the frameworks of all open stories.</param>
    /// <param name="cause">The failure.</param>
    public Judgement Judge(IReadOnlyList<(Judge Judge, Judgement Judgement)> all, StoryCause cause)
    {
        var own = all.Where(one => Includes(one.Judge)).ToList();
        foreach (var (judge, judgement) in own)
        {
            var member = _hit.GetValueOrDefault(KeyOf(judge.Framework.Info.Name));
            member?.WasWeak |= judgement.Verdict == Verdict.Weak || judgement.IsAsked;
        }

        var worst = Verdicts.Worst(own.ConvertAll(one => one.Judgement));
        return worst.IsSuccess && FindUntested(cause) is { } untested
            ? Verdicts.OfUntested(untested.Framework.Info.Name)
            : worst;
    }

    /// <param name="verdict">The story's verdict.</param>
    /// <param name="blamed">The frameworks that its problem and its findings name.</param>
    public StoryFramework[] Describe(Verdict verdict, params string?[] blamed)
    {
        var keys = blamed.OfType<string>().Select(KeyOf).ToList();
        return
        [
            .. _hit.Select(pair => new StoryFramework(
                TextLengths.Clip(pair.Value.Framework.Info.Name, StorySteps.KeptCharactersMax),
                keys.Contains(pair.Key)
                    || (verdict is Verdict.Weak or Verdict.Unclear && pair.Value.WasWeak))),
        ];
    }

    private static string KeyOf(string name) => name[..Math.Min(name.Length, KeyLengthMax)];

    /// <summary>Every framework hears that an agent is lost, and gets the offers of one that is
    /// back.</summary>
    private static bool IsNewsForAll(in JournalEntry entry) =>
        entry is { EventType: EventType.Failure, Detail: null } or { EventType: EventType.Offers };

    private bool MayReact(string name) => _calm.Contains(KeyOf(name))
        && _told.TryGetValue(KeyOf(name), out var toldAt) && Now - toldAt <= ReactionTime;

    private void AddOwners(IEnumerable<ClusterTask> tasks)
    {
        foreach (var owner in tasks.Select(task => task.Framework).Distinct())
        {
            Add(owner);
        }
    }

    private void AddByName(string name)
    {
        if (Find(name) is { } hit)
        {
            Add(hit);
        }
    }

    private Framework? Find(string name) =>
        Cluster.FrameworkTable.Known.LastOrDefault(known => known.Info.Name == name);

    /// <summary>The steadiness of other frameworks is no pass for one that nobody judges.</summary>
    /// <returns>One of those that were all away at the failure, or one that has gone before the
    /// failure's next step; null for neither.</returns>
    private Member? FindUntested(StoryCause cause)
    {
        var members = _hit.Values;
        if (members.All(member => member.WasAway || member.IsMissed))
        {
            return members.FirstOrDefault();
        }

        return members.FirstOrDefault(member => !cause.MayRepeat
            && member is { IsMissed: true, WasJudged: true, Framework.HasLeft: false });
    }

    private sealed class Member(Framework framework)
    {
        public Framework Framework { get; set; } = framework;

        /// <summary>Whether it had no judge at the last poll, although others had.</summary>
        public bool IsMissed { get; private set; }

        public bool WasJudged { get; private set; }

        /// <summary>Whether it had work and no judge when it was hit, so that nobody knows what it
        /// has lost.</summary>
        public bool WasAway { get; set; }

        public bool WasWeak { get; set; }

        public void OnPoll(IReadOnlyList<Judge> judges)
        {
            var isJudged = judges.Any(judge => judge.Framework.Id == Framework.Id);
            var hadWork = Framework.Launches > 0 || Framework.IsCopied;
            IsMissed = !isJudged && judges.Count > 0;
            WasAway |= IsMissed && !WasJudged && hadWork;
            WasJudged |= isJudged;
        }
    }
}
