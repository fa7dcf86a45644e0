using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>An unbroken time in which a framework has owed an answer, and has made no call.
/// </summary>
/// <param name="Since">The real time of its start.</param>
/// <param name="Began">The cluster's time then.</param>
internal readonly record struct Silence(TimeSpan Since, Instant Began);

/// <summary>Follows the silences of the subscribed frameworks, across stories and their judges. A
/// debugger and a hang look the same, so a silence fails no framework. The framework's line shows
/// it, and an export may leave its time out. It can change a verdict when the time limits are off:
/// the linter withdraws its timed findings, and a scenario waits for its end.</summary>
internal sealed class Silences(Observers observers, Judges judges)
{
    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(250);

    private Dictionary<FrameworkId, Caller> _callers = [];
    private TimeSpan _nextPollAt;
    private Instant _polledAt;

    private TimeSpan Now => observers.RealTime.Now;

    private IClusterFacts Cluster => observers.Cluster;

    /// <returns>Null unless the framework is silent.</returns>
    public Silence? Find(Framework framework)
    {
        // No turn ends while the cluster's time stands still.
        Update();
        return _callers.TryGetValue(framework.Id, out var caller) && !caller.HasCalled(framework)
            ? caller.Silence
            : null;
    }

    /// <summary>Whether a silent framework has never called, as if it did not read its stream.
    /// </summary>
    public bool IsSilentFromStart(Framework framework) =>
        observers.FindRefusals(framework) is { HasNeverCalled: true }
        && Find(framework) is not null;

    /// <inheritdoc cref="Caller.IsAsked"/>
    public bool IsAsked(Framework framework) =>
        _callers.GetValueOrDefault(framework.Id) is { IsAsked: true };

    public void Update()
    {
        if (Now < _nextPollAt)
        {
            return;
        }

        _nextPollAt = Now + PollPause;
        var frameworks = Cluster.FrameworkTable.Known.Where(known => !known.IsPhantom);
        _callers = frameworks.Take(HealthLines.LinesMax).ToDictionary(known => known.Id, Poll);
        _polledAt = Cluster.Now;
    }

    private Caller Poll(Framework framework)
    {
        var caller = _callers.GetValueOrDefault(framework.Id) ?? new();
        if (caller.HasCalled(framework))
        {
            caller.OnCall(framework, _polledAt);
        }

        caller.HoldsOffers |= HoldsOffer(framework);
        var canAnswer = CanAnswer(framework, caller);
        caller.IsAsked = canAnswer && (caller.IsAsked || OwesAnswer(framework, caller));

        // The master's own updates need no acknowledgement, and a suppressed framework gets no
        // offer. Then only the missing recovery shows a silence.
        var owesRecovery = canAnswer
            && framework.Metrics.HasUpdatesSinceLastCall
            && judges.Lines.OwesRecovery(framework);
        caller.Silence = caller.IsAsked || owesRecovery
            ? caller.Silence ?? new(Now, Cluster.Now)
            : null;
        return caller;
    }

    /// <summary>Whether a framework keeps an offer although it has gone on, or has never declined
    /// one.</summary>
    private bool HoldsOffer(Framework framework) =>
        framework.Metrics is { HasOffersSinceLastCall: false } or { OffersDeclined: 0 }
        && Cluster.Now - framework.Offers.First?.MadeAt
            >= Responsiveness.HoldTime * Cluster.Clock.Speed;

    private bool CanAnswer(Framework framework, Caller caller)
    {
        var process = observers.Scheduler;
        var isPaused = process.View is { IsStopped: true } && process.Name == framework.Info.Name;
        return framework is { CanAnswer: true, StreamId: { } stream }
            && !isPaused
            && !Cluster.IsAtBreakpoint
            && !Cluster.Faults.IsSilent(stream)
            && !Cluster.Faults.Rules.Any(rule =>
                Responsiveness.MayHaveSwallowedMessage(rule, framework, caller.CalledAfter));
    }

    private bool OwesAnswer(Framework framework, Caller caller)
    {
        var declinesAtOnce = framework.Metrics.OffersDeclined > 0 && !caller.HoldsOffers;
        var hasAnsweredNoOffer =
            framework is { Offers.Count: > 0, Metrics: { OffersDeclined: 0, OffersAccepted: 0 } };
        return hasAnsweredNoOffer
            || (declinesAtOnce && Responsiveness.HasUnansweredOffers(framework))
            || Responsiveness.HasUnansweredUpdates(framework, Cluster);
    }

    private sealed class Caller
    {
        private (long Calls, string? Stream) _seen;

        /// <summary>The time of the poll before the framework's last call.</summary>
        public Instant CalledAfter { get; private set; }

        public bool HoldsOffers { get; set; }

        /// <summary>Whether an offer or an update has waited for an answer since the last call.
        /// </summary>
        public bool IsAsked { get; set; }

        public Silence? Silence { get; set; }

        public bool HasCalled(Framework framework) => _seen != StateOf(framework);

        public void OnCall(Framework framework, Instant after)
        {
            _seen = StateOf(framework);
            CalledAfter = after;
            IsAsked = false;
            Silence = null;
        }

        private static (long Calls, string? Stream) StateOf(Framework framework) =>
            (framework.Metrics.CallsButSubscribe, framework.StreamId);
    }
}
