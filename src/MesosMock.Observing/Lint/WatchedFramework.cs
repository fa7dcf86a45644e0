using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

/// <summary>What the linter knows of one framework id. All times are real.</summary>
internal sealed class WatchedFramework
{
    private const int StreamsMax = 8;

    /// <summary>A call that arrives within this time after an event may have been sent before the
    /// framework saw the event.</summary>
    public static readonly TimeSpan InFlight = TimeSpan.FromSeconds(2);

    private readonly Linter _linter;
    private readonly FrameworkRule[] _rules;
    private readonly List<SeenStream> _streams = [];

    // The lint rules with the traffic that each watches. Passing every call and event to every rule
    // makes the simulator 6 to 8 % slower per task (benchmark TaskLife).
    private readonly (Traffic Watches, FrameworkRule Rule)[] _watchers;

    // Since when the framework has been free to act on events. This may be in the future.
    private TimeSpan _unblockedSince;

    public WatchedFramework(Linter linter, Framework record, WatchedName caller)
    {
        _linter = linter;
        Record = record;
        Caller = caller;
        Tasks = new SeenTasks(this);
        Offers = new SeenOffers(this);
        Refusals = new SeenRefusals(this);
        _rules = [.. LintCatalogue.Create<FrameworkRule>()];
        foreach (var rule in _rules)
        {
            rule.Framework = this;
        }

        _watchers = Array.ConvertAll(_rules, rule => (rule.Watches, rule));
    }

    /// <summary>The framework's actual state in the master, which may differ from what the
    /// framework was told.</summary>
    public Framework Record { get; set; }

    public WatchedName Caller { get; }

    public FrameworkId Id => Record.Id;

    public string Name => Record.Info.Name;

    public TimeSpan Now => _linter.Now;

    public Observers Observers => _linter.Observers;

    public IClusterFacts Cluster => _linter.Cluster;

    public FindingTable Findings => _linter.Findings;

    public SeenTasks Tasks { get; }

    public SeenOffers Offers { get; }

    public SeenRefusals Refusals { get; }

    /// <summary>Whether the framework may have acted earlier without the linter seeing
    /// it.</summary>
    public bool HasUnseenHistory { get; set; }

    /// <summary>The framework's last streams, the newest last; never empty.</summary>
    public IReadOnlyList<SeenStream> Streams => _streams;

    /// <summary>The newest stream, whether it is open or not.</summary>
    public SeenStream LastStream => _streams[^1];

    /// <summary>The framework's subscription; null while it has none.</summary>
    public SeenStream? Stream =>
        _streams.Count > 0 && LastStream.EndedAt is null ? LastStream : null;

    /// <inheritdoc cref="Linter.IsAnyStarved"/>
    public bool IsAnyStarved => _linter.IsAnyStarved;

    public TimeSpan? LastCallAt { get; private set; }

    /// <summary>How long the framework has had the chance to act on an event. Limits restart at
    /// each SUBSCRIBED, and after anything that kept events from the framework.</summary>
    public TimeSpan Since(TimeSpan sent)
    {
        if (Stream is not { } stream || stream.IsBlocked || Now <= _unblockedSince)
        {
            return TimeSpan.Zero;
        }

        var start = sent > _unblockedSince ? sent : _unblockedSince;
        return Now - start - _linter.Stopped.Since(start);
    }

    /// <summary>Whether the framework must have received an event before it sent a call that
    /// arrives now.</summary>
    public bool HasReceived(TimeSpan sent) => Since(sent) > InFlight;

    /// <param name="after">How long from now on the framework is still kept from working.</param>
    public void RestartLimits(TimeSpan after = default) =>
        _unblockedSince = Durations.Max(_unblockedSince, Now + after);

    public void OnSubscribed(SeenStream stream)
    {
        if (Stream is { } replaced)
        {
            OnEnded(replaced, stream.SubscribedEntry, isByClient: false);
        }

        _streams.Add(stream);
        if (_streams.Count > StreamsMax)
        {
            _streams.RemoveAt(0);
        }

        RestartLimits();
        Refusals.OnSubscribed();
        Array.ForEach(_rules, rule => rule.OnSubscribed(stream));
    }

    public void OnCall(in SeenCall seen)
    {
        var kinds = seen.Kinds;
        foreach (var (watches, rule) in _watchers)
        {
            if ((watches & kinds) != Traffic.None)
            {
                rule.OnCall(seen);
            }
        }

        Refusals.OnCall(seen);
        LastCallAt = Now;
        if (seen.IsIntercepted && Stream is { } stream)
        {
            stream.WasDisturbed = true;
        }

        if (seen.Reply.Content is ReplyContent.Spoilt { After: var delay })
        {
            // Restart the lint time limits: a framework may block while it waits for this delayed
            // response, or for a retry.
            var limit = SeenRequest.Unanswered.Limit;
            RestartLimits(delay < limit ? delay : limit);
        }

        Tasks.OnCall(seen);
        Offers.OnCall(seen);
    }

    public void OnEvent(in SeenEvent seen)
    {
        var kind = seen.Kind;
        foreach (var (watches, rule) in _watchers)
        {
            if ((watches & kind) != Traffic.None)
            {
                rule.OnEvent(seen);
            }
        }

        Tasks.OnEvent(seen);
        Offers.OnEvent(seen);
    }

    public IEnumerable<Owed> FindOwed() => Stream is { } stream
        ? from rule in _rules
          let owed = rule.FindOwed(stream)
          where owed is not null && !Findings.IsIgnored(rule.Info, Name)
          select owed with { IsError = rule.FindTimeToError(stream) is not null }
        : [];

    /// <summary>Whether a rule may yet report that the framework is too late. Any rule may while it
    /// is away, since a limit such as that for a RECONCILE begins only with SUBSCRIBED.</summary>
    public bool IsWaiting(string ruleId) => Stream is not { } stream
        || Array.Exists(_rules, rule => rule.Info.Id == ruleId && rule.IsWaiting(stream));

    /// <inheritdoc cref="FrameworkRule.FindTimeToError"/>
    public TimeSpan? FindTimeToError() => Stream is { } stream
        ? _rules.Where(rule => !Findings.IsIgnored(rule.Info, Name))
            .Min(rule => rule.FindTimeToError(stream))
        : null;

    public void OnRequest(SeenRequest request)
    {
        Array.ForEach(_rules, rule => rule.OnRequest(request));
        if (request is SeenRequest.Malformed malformed)
        {
            Refusals.OnMalformed(malformed);
        }
    }

    public void OnEnded(SeenStream stream, long entry, bool isByClient)
    {
        if (stream.EndedAt is not null)
        {
            return;
        }

        stream.EndedAt = Now;
        stream.EndEntry = entry;
        stream.IsEndedByClient = isByClient && !stream.IsKilled;
        stream.RunningAtEnd = Record.TaskCounts.Tracked(TaskState.Running);

        // A rival scheduler that a fault simulates acts under the framework's id, unseen by the
        // linter.
        HasUnseenHistory |= Record.IsPhantom;
        Array.ForEach(_rules, rule => rule.OnEnded(stream));
        Offers.InvalidateAll();
    }

    public void OnTick(SeenStream stream)
    {
        if (stream.IsBlocked)
        {
            RestartLimits();
        }

        if (Cluster.Masters.RefusesCallsOf(Record))
        {
            // Restart the lint time limits, since the framework may back off before it retries, or
            // resubscribe.
            RestartLimits(SeenRequest.Unanswered.Limit);
            stream.WasDisturbed = true;
        }

        Array.ForEach(_rules, rule => rule.OnTick(stream));
        Caller.OnTick();
    }
}

/// <summary>What the linter knows of the frameworks that subscribe under one name.</summary>
internal sealed class WatchedName
{
    private const int FrameworksMax = 16;

    private readonly AttemptRule[] _rules = [.. LintCatalogue.Create<AttemptRule>()];
    private readonly List<WatchedFramework> _frameworks = [];

    public WatchedName(string name, FindingTable findings)
    {
        Name = name;
        Findings = findings;
        foreach (var rule in _rules)
        {
            rule.Caller = this;
        }
    }

    public string Name { get; }

    public FindingTable Findings { get; }

    /// <summary>The last frameworks that subscribed under this name, the newest last.</summary>
    public IReadOnlyList<WatchedFramework> Frameworks => _frameworks;

    /// <summary>Whether two frameworks of this name were ever connected together.</summary>
    public bool IsShared { get; private set; }

    /// <summary>When the last SUBSCRIBE with this framework name arrived, in real time.</summary>
    public TimeSpan LastAttemptAt { get; set; }

    public void OnAttempt(Attempt attempt)
    {
        if (attempt.Framework is { } framework)
        {
            _frameworks.Remove(framework);
            if (_frameworks.Exists(other => other.Stream is not null))
            {
                IsShared = true;
            }

            _frameworks.Add(framework);
            if (_frameworks.Count > FrameworksMax)
            {
                _frameworks.RemoveAt(0);
            }
        }

        Array.ForEach(_rules, rule => rule.OnAttempt(attempt));
    }

    public void OnTick() => Array.ForEach(_rules, rule => rule.OnTick());

    public void Forget(WatchedFramework framework) => _frameworks.Remove(framework);
}
