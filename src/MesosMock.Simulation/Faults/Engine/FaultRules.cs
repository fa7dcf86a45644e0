namespace MesosMock.Simulation.Faults;

/// <summary>The fault rules of a cluster by number. Each injection point has a list here, which is
/// null while no living rule intercepts there, so that asking costs one comparison.</summary>
internal sealed class FaultRules(Simulator simulator) : IFaultFacts
{
    /// <summary>The most living fault rules at one time; further ones are refused.</summary>
    public const int AliveMax = 1000;

    /// <summary>The most fault rules that are listed; beyond that the oldest healed ones are
    /// removed.</summary>
    public const int ListedMax = 2000;

    private readonly List<FaultRule> _rules = [];
    private readonly List<FaultRule> _configured = [];
    private readonly SortedDictionary<string, long> _fired = new(StringComparer.Ordinal);
    private int _lastNumber;

    public IReadOnlyList<FaultRule> Rules => _rules;

    /// <summary>How often each fault fired, without dry runs.</summary>
    public IReadOnlyDictionary<string, long> Fired => _fired;

    /// <summary>How often any fault fired, without dry runs.</summary>
    public long FiredTotal { get; private set; }

    /// <summary>How the fault rules change the schedulers' event streams.</summary>
    public StreamFaults Shapes { get; } = new(simulator);

    public bool ShapesStreams => !Shapes.IsEmpty;

    /// <summary>What a fault did to the call that is being handled; null for nothing.</summary>
    public Interference? Interference { get; set; }

    public ICallFault[]? Calls { get; private set; }

    public IEventFault[]? Events { get; private set; }

    public ILaunchFault[]? Launches { get; private set; }

    public bool MayHitLaunches => Launches is not null;

    public IKillFault[]? Kills { get; private set; }

    public ITaskStageFault[]? TaskStages { get; private set; }

    public IOfferFault[]? Offers { get; private set; }

    public IStreamFault[]? Streams { get; private set; }

    public ISubscribeFault[]? Subscribes { get; private set; }

    public IReadFault[]? Reads { get; private set; }

    public bool IsSilent(string? streamId) => Shapes.IsSilent(streamId);

    /// <summary>Applies the configuration's fault rules, which are already validated. Rules that it
    /// no longer has are healed, new ones are added, and the others stay as they are.</summary>
    public void Reconfigure(IReadOnlyList<FaultOptions> faults)
    {
        var wanted = faults.ToList();
        foreach (var rule in _configured.ToArray())
        {
            var unchangedIndex = wanted.FindIndex(fault => IsSame(fault, rule.Options));
            if (unchangedIndex >= 0)
            {
                wanted.RemoveAt(unchangedIndex);
            }
            else
            {
                rule.Heal();
                _configured.Remove(rule);
            }
        }

        foreach (var fault in wanted)
        {
            var (rule, problem) = Add(fault, isConfigured: true);
            if (rule is not null)
            {
                _configured.Add(rule);
            }
            else
            {
                // Each configured fault rule is valid, but together with the manually added ones
                // they exceed the limit.
                simulator.Warn($"{fault.Fault}: {problem?.Message}");
            }
        }
    }

    /// <summary>Adds a fault rule, and arms it if its options say so.</summary>
    /// <param name="options">The rule's options.</param>
    /// <param name="isConfigured">Whether the configuration has the rule, and not an action.
    /// </param>
    /// <returns>The rule, or the error.</returns>
    public (FaultRule? Rule, FaultProblem? Problem) Add(
        FaultOptions options, bool isConfigured = false)
    {
        if (FaultCatalogue.Check(options) is [var problem, ..])
        {
            return (null, problem);
        }

        if (_rules.Count(rule => !rule.IsOver) >= AliveMax)
        {
            var message = $"is one too many: {AliveMax} are there; heal some first";
            return (null, new FaultProblem("fault", message));
        }

        _lastNumber++;
        var definition = FaultCatalogue.Find(options.Fault)!; // just checked
        var rule = new FaultRule(_lastNumber, definition, options, simulator)
        {
            IsConfigured = isConfigured,
        };
        _rules.Add(rule);
        if (_rules.Count > ListedMax)
        {
            var oldestHealed = _rules.FindIndex(listed => listed.IsOver);
            _rules.RemoveAt(oldestHealed);
        }

        var canFire = options.Probability > 0;
        if (canFire && definition.FindMissingRequirement(simulator.Options) is { } lack)
        {
            simulator.Warn($"Fault {rule.Number}: {lack}");
        }

        if (canFire && definition.NeedsFiniteCapacity is { } part)
        {
            simulator.WarnOfInfiniteCapacity($"Fault {rule.Number}: {part}");
        }

        if (isConfigured)
        {
            simulator.FailureSources.OnConfigured(rule);
        }

        if (options.IsArmed)
        {
            rule.Arm();
        }

        return (rule, null);
    }

    /// <summary>Finds a fault rule by its number; null if there is none.</summary>
    public FaultRule? Find(int number) => _rules.Find(rule => rule.Number == number);

    /// <summary>Heals every rule that is not healed yet.</summary>
    /// <returns>The healed rules, in the order of their numbers.</returns>
    public IReadOnlyList<FaultRule> HealAll()
    {
        FaultRule[] rules = [.. _rules.Where(rule => !rule.IsOver)];
        foreach (var rule in rules)
        {
            rule.Heal();
        }

        return rules;
    }

    /// <summary>Updates the injection points' lists of fault rules after one rule has
    /// changed.</summary>
    public void Refresh(FaultRule changed)
    {
        Calls = RefreshList(Calls, changed);
        Events = RefreshList(Events, changed);
        Launches = RefreshList(Launches, changed);
        Kills = RefreshList(Kills, changed);
        TaskStages = RefreshList(TaskStages, changed);
        Offers = RefreshList(Offers, changed);
        Streams = RefreshList(Streams, changed);
        var hadSubscribes = Subscribes is not null;
        Subscribes = RefreshList(Subscribes, changed);
        var hasSubscribes = Subscribes is not null;
        if (hasSubscribes != hadSubscribes)
        {
            simulator.Emit(new Effect.AskBeforeSubscribe(hasSubscribes));
        }

        var hadReads = Reads is not null;
        Reads = RefreshList(Reads, changed);
        var hasReads = Reads is not null;
        if (hasReads != hadReads)
        {
            simulator.Emit(new Effect.AskBeforeRead(hasReads));
        }
    }

    public void CountFiring(string fault)
    {
        FiredTotal++;
        _fired[fault] = _fired.GetValueOrDefault(fault) + 1;
    }

    /// <summary>
    /// Makes the next allocation check all frameworks, since the agents they may see changed.
    /// </summary>
    public void ReconsiderOffers()
    {
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            simulator.Allocator.Reconsider(framework);
        }
    }

    /// <summary>Rescinds an offer unless it was answered meanwhile.</summary>
    public void RescindIfOpen(Offer offer, OfferOutcome outcome)
    {
        if (simulator.Offers.TryFind(offer.Id, out _))
        {
            simulator.Offers.Rescind(offer, outcome: outcome);
        }
    }

    private static bool IsSame(FaultOptions left, FaultOptions other)
    {
        // A C# record compares lists by reference, so the parameters are compared separately.
        var withOtherParameters = left with { Parameters = other.Parameters };
        return withOtherParameters == other && left.Parameters.SequenceEqual(other.Parameters);
    }

    private T[]? RefreshList<T>(T[]? listedFaults, FaultRule changed)
        where T : class
    {
        if (changed.Fault is not T fault)
        {
            return listedFaults;
        }

        // A new rule is only appended, so that adding many rules does not take quadratic time.
        var isNewest = changed == _rules[^1];
        var isListedLast = listedFaults is not null && listedFaults[^1] == fault;
        if (isNewest && changed.IsAlive && !isListedLast)
        {
            return [.. listedFaults ?? [], fault];
        }

        T[] alive = [.. _rules.Where(rule => rule.IsAlive).Select(rule => rule.Fault).OfType<T>()];
        return alive.Length == 0 ? null : alive;
    }
}
