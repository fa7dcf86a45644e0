using CallType = MesosMock.Protocol.V1.Scheduler.CallType;

namespace MesosMock.Observing.Stories;

/// <summary>What a framework has done about offers while one of its tasks or jobs was missing. Each
/// fact is a step of the story, and keeps the time at which it was first seen.</summary>
internal sealed class OfferEvidence
{
    // The most names of a problem's tasks that are searched for.
    private const int NamesMax = 20;

    // A framework may decline or hold offers for this long on its way to a replacement.
    private static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(3);

    // Twice Mesos's default for refuse_seconds.
    private static readonly TimeSpan UsualFilterMax = TimeSpan.FromSeconds(10);

    private readonly Framework _framework;
    private readonly ClusterTask? _missing;
    private readonly Observers _observers;
    private readonly Instant _since;
    private readonly long _offersBefore;
    private readonly (long Revives, long Launches) _before;
    private readonly OfferTally _declined = new();
    private readonly OfferTally _expired = new();
    private (Instant At, long Reconciles)? _lostLaunch;
    private Instant? _suppressedAt;
    private Instant? _filteredAt;
    private Instant? _heldAt;

    private OfferEvidence(Framework framework, ClusterTask? missing, Observers observers)
    {
        _framework = framework;
        _missing = missing;
        _observers = observers;
        _since = observers.Cluster.Now;
        _offersBefore = framework.Metrics.OffersSent - framework.Offers.Count;
        _before = (framework.Metrics.Calls(CallType.Revive), framework.Launches);
    }

    /// <summary>The facts at the last poll.</summary>
    public IReadOnlyList<(Instant At, string Text)> Facts { get; private set; } = [];

    private string Name => OfferWords.NameOf(_framework);

    private TimeSpan Patience => UsualDelay * Cluster.Clock.Speed;

    private IClusterFacts Cluster => _observers.Cluster;

    /// <summary>Whether a problem is one that an offer could help with.</summary>
    public static bool Explains(Problem? problem) =>
        problem is { Damage: Damage.Lost, EndsByItself: false };

    /// <summary>Brings a story's evidence up to date after a poll. It begins anew for each task.
    /// </summary>
    /// <param name="before">The evidence so far; null for none.</param>
    /// <param name="story">The story, which has the judgement of that poll.</param>
    /// <param name="observers">The cluster's observers.</param>
    /// <returns>Null if nothing is missing.</returns>
    public static OfferEvidence? Follow(
        OfferEvidence? before, StoryDraft story, Observers observers)
    {
        if (story.End.Problem is not { } problem)
        {
            // A task whose absence may be a design is still missing.
            return story.End.Difference is { Damage: Damage.Lost, IsOnlySlow: false }
                ? before
                : null;
        }

        if (!Explains(problem))
        {
            // Another problem may only hide the missing task for a while.
            return before;
        }

        var framework = observers.Cluster.FrameworkTable.Known
            .LastOrDefault(known => known.CanAnswer && known.Info.Name == problem.Framework);
        if (framework is null)
        {
            return null;
        }

        var missing = FindMissing(framework, problem, story.Head.Time);
        var evidence = before?._framework == framework && before._missing == missing
            ? before
            : new(framework, missing, observers);
        evidence.Update(story.End.Judgement);
        return evidence;
    }

    /// <summary>A framework has declined an offer, or has let it expire.</summary>
    public void OnUnused(Offer offer)
    {
        if (offer.Framework == _framework && _missing is not { IsReplaced: true }
            && Fits(offer.Subscription, offer.Agent, offer.Resources))
        {
            var tally = offer.Outcome == OfferOutcome.Expired ? _expired : _declined;
            tally.Add(offer.Agent, Cluster.Now);
        }
    }

    /// <returns>The last task of the work that has been missing longest; null if it is not known.
    /// </returns>
    private static ClusterTask? FindMissing(Framework framework, Problem problem, Instant start)
    {
        var names = problem.Tasks.Take(NamesMax).ToHashSet();
        var succession = framework.Succession;
        return succession.Ended.FirstOrDefault(IsNamed)
            ?? succession.Unreplaced.FirstOrDefault(task => task.OverAt >= start);

        bool IsNamed(ClusterTask task) =>
            names.Contains(task.Id.Value) || names.Contains(task.Info.Name);
    }

    private void Update(Judgement judgement)
    {
        var suppressed = _framework.Roles.Find(role => role.IsSuppressed && IsOfMissing(role));
        _suppressedAt = suppressed is null ? null : _suppressedAt ?? Cluster.Now;
        var ofLostLaunch = DescribeLostLaunch();
        if (Cluster.Now - _since < Patience && judgement.Verdict != Verdict.Fail)
        {
            return;
        }

        // The framework believes in that launch, so no offer would help.
        if (ofLostLaunch is { } lost)
        {
            Facts = [lost];
            return;
        }

        List<(Instant At, string Text)> facts = [];
        if (_declined.FirstAt is { } declinedAt)
        {
            facts.Add((declinedAt, $"{Name} declined {Describe(_declined)}"));
        }

        if (_expired.FirstAt is { } expiredAt)
        {
            facts.Add((expiredAt, $"{Name} did not answer {Describe(_expired)} in time"));
        }

        if (suppressed is not null && _suppressedAt is { } suppressedAt)
        {
            var words = NoOfferText.OfSuppressed(suppressed);
            facts.Add((suppressedAt, $"{words.Text}; {words.Advice}"));
        }

        // Filters keep nothing from a framework that keeps reviving, or launches other tasks.
        if (_framework.Metrics.Calls(CallType.Revive) <= _before.Revives + 1
            && _framework.Launches == _before.Launches)
        {
            AddLongFilters(facts);
        }

        // A fault may have kept the offers from the framework, or its answers from the master.
        if (judgement.Doubt is null)
        {
            AddHeldOffers(facts);
        }

        if (facts is [] && _framework.Metrics.OffersSent == _offersBefore)
        {
            facts.Add((_since, DescribeNoOffer(judgement)));
        }

        Facts = facts;
    }

    /// <returns>Null unless a fault has lost the launch of a replacement, and the framework has not
    /// asked about it.</returns>
    private (Instant At, string Text)? DescribeLostLaunch()
    {
        var lostAt = Cluster.Faults.Rules.Where(rule => rule.Fault is LaunchLost)
            .Max(rule => rule.LastHitOf(_framework));
        if (lostAt is not { } at || at < (_missing?.OverAt ?? _since))
        {
            return null;
        }

        var reconciles = _framework.Metrics.Calls(CallType.Reconcile);
        _lostLaunch = _lostLaunch?.At == at ? _lostLaunch : (at, reconciles);
        return _lostLaunch.Value.Reconciles == reconciles
            ? (at, $"{Name} launched a task; that launch was lost, and it has not reconciled since")
            : null;
    }

    private bool IsOfMissing(RoleSubscription role) =>
        _missing is null || _missing.Role == role.Role;

    /// <summary>Without a known task, every offer counts.</summary>
    private bool Fits(RoleSubscription role, Agent agent, ResourceSet offered) => _missing is null
        || (IsOfMissing(role) && Obstacles.Fits(_missing, agent, offered));

    /// <summary>Such as <c>12 offers that fit cache-0 (S0, S1, S2)</c>.</summary>
    private string Describe(OfferTally offers)
    {
        var counted = Counts.Of(offers.Count, "offer");
        if (_missing is null)
        {
            return $"{counted} ({offers.Agents})";
        }

        var task = _missing.Info.Name is "" ? _missing.Label.Text : _missing.Info.Name;
        var verb = offers.Count == 1 ? "fits" : "fit";
        return $"{counted} that {verb} {OfferWords.Clip(task)} ({offers.Agents})";
    }

    private void AddLongFilters(List<(Instant At, string Text)> facts)
    {
        OfferTally filters = new();
        var shortest = TimeSpan.MaxValue;
        var longest = TimeSpan.Zero;
        foreach (var (agent, filter) in FindLongFilters())
        {
            filters.Add(agent, filter.SetAt);
            shortest = Durations.Min(shortest, filter.Due - filter.SetAt);
            longest = Durations.Max(longest, filter.Due - filter.SetAt);
        }

        _filteredAt = KeepTime(_filteredAt, filters);
        if (_filteredAt is { } at)
        {
            var length = (shortest == longest ? "" : "up to ") + SpanText.Rough(longest);
            var text = filters.Count == 1
                ? $"keeps a filter of {length} ({filters.Agents}); REVIVE ends it"
                : $"keeps filters of {length} ({filters.Agents}); REVIVE ends them";
            facts.Add((at, $"{Name} {text}"));
        }
    }

    /// <summary>The framework's own filters that alone hold back an offer which would fit.
    /// </summary>
    private IEnumerable<(Agent Agent, FilterExpiry Filter)> FindLongFilters()
    {
        var reasons = _observers.ExplainOffers();
        var pairs = _framework.Roles.Where(role => role.Slots.FilterCount > 0 && IsOfMissing(role))
            .SelectMany(role => reasons.Agents.Select(agent => (role, agent)));
        foreach (var (role, agent) in pairs.Take(OfferReasons.WatchedPairsMax))
        {
            if (role.Slots.Filter(agent) is { } filters
                && reasons.Decide(role, agent) is { Cause: NoOfferCause.Filtered } decision
                && filters.FindLastExpiry(decision.Resources) is
                { Origin: OfferOutcome.Declined or OfferOutcome.Accepted } filter
                && filter.Due - filter.SetAt > UsualFilterMax
                && Fits(role, agent, decision.Resources))
            {
                yield return (agent, filter);
            }
        }
    }

    private void AddHeldOffers(List<(Instant At, string Text)> facts)
    {
        OfferTally held = new();
        foreach (var offer in _framework.Offers.Where(IsOverdue))
        {
            held.Add(offer.Agent, offer.MadeAt);
        }

        _heldAt = KeepTime(_heldAt, held);
        if (_heldAt is { } at)
        {
            var refusals = _observers.FindRefusals(_framework)?.Latest ?? [];
            var isRefused = refusals.Any(one => one.MayAnswerOffers && one.At >= held.FirstAt);
            var how = isRefused ? "after a refused call" : "without an answer";
            facts.Add((at, $"{Name} holds {Counts.Of(held.Count, "offer")} {how} ({held.Agents})"));
        }

        bool IsOverdue(Offer offer) => Cluster.Now - offer.MadeAt >= Patience;
    }

    /// <summary>What began before the task was missed gets the time of that.</summary>
    /// <returns>Null if the fact does not hold now.</returns>
    private Instant? KeepTime(Instant? known, OfferTally present)
    {
        if (present.FirstAt is not { } first)
        {
            return null;
        }

        return known ?? (first > _since ? first : _since);
    }

    /// <summary>With a doubt, the verdict has the reason.</summary>
    private string DescribeNoOffer(Judgement judgement)
    {
        var reasons = judgement.Doubt is null
            ? _observers.ExplainOffers().Of(_framework, OfferReasons.WatchedPairsMax)
            : [];
        var why = reasons is [var nearest, ..] ? $": {nearest.Note.Text}" : "";
        return $"{Name} got no offer{why}";
    }

    /// <summary>Counts offers or filters, and names the first few of their agents.</summary>
    private sealed class OfferTally
    {
        private const int AgentsMax = 3;

        private readonly List<Agent> _agents = [];
        private bool _hasMoreAgents;

        public int Count { get; private set; }

        /// <summary>The earliest time; null before the first.</summary>
        public Instant? FirstAt { get; private set; }

        public string Agents
        {
            get
            {
                var ids = _agents.OrderBy(agent => agent.Index).Select(SelectorMatcher.ShortIdOf);
                return string.Join(", ", _hasMoreAgents ? ids.Append("…") : ids);
            }
        }

        public void Add(Agent agent, Instant at)
        {
            Count++;
            FirstAt = FirstAt < at ? FirstAt : at;
            if (_agents.Contains(agent))
            {
                return;
            }

            if (_agents.Count < AgentsMax)
            {
                _agents.Add(agent);
            }
            else
            {
                _hasMoreAgents = true;
            }
        }
    }
}
