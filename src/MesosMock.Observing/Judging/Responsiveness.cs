namespace MesosMock.Observing.Judging;

/// <summary>
/// Finds out whether a framework still answers after a failure. Its tasks may look healthy while it
/// hangs or is suspended; then it leaves offers and updates without any call. A framework that has
/// been seen to hold offers, or to answer slowly, need not answer before its verdict.
/// </summary>
internal sealed class Responsiveness(Presence presence, Observers observers)
{
    /// <summary>A framework that keeps an offer for this long without a failure does so by design.
    /// </summary>
    public static readonly TimeSpan HoldTime = TimeSpan.FromSeconds(3);

    // A framework that is silent for this long has stood still.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(1);

    private bool _hasAnsweredLate;
    private bool _hasAnsweredOfferLate;
    private TimeSpan _steppedAt;

    // The offer that it has kept for too long since the failure's step; null for none.
    private Offer? _held;
    private long _launchesAtStep;
    private Instant _answeredAt;

    // The framework's oldest offer, and since when the framework could certainly have answered it.
    private (Offer Offer, TimeSpan Since)? _oldest;

    // The real time since which the framework has been asked and silent, and its calls until then.
    private (TimeSpan Since, long Calls)? _silence;

    // The real time since which it has had offers and answered none, and its answers until then.
    private (TimeSpan Since, long Answers)? _unanswered;

    // The real time of its last answer to an offer since the failure's step; null before.
    private TimeSpan? _offerAnsweredAt;

    /// <summary>Whether the framework has made no call since offers or updates that came a while
    /// ago.</summary>
    public bool IsSilent => Now - _silence?.Since >= AnswerTime;

    /// <summary>Whether the framework has been seen to hold offers by design.</summary>
    public bool HoldsOffers { get; set; }

    private Framework Framework => presence.Framework;

    private FrameworkMetrics Metrics => Framework.Metrics;

    private TimeSpan Now => observers.RealTime.Now;

    private IClusterFacts Cluster => observers.Cluster;

    public static bool HasUnansweredOffers(Framework framework) =>
        framework.Metrics.HasOffersSinceLastCall && framework.Offers.Count > 0;

    public static bool HasUnansweredUpdates(Framework framework, IClusterFacts cluster) =>
        framework.Metrics.HasUpdatesSinceLastCall
        && cluster.PendingStatuses.Views.Any(wait => wait.FrameworkId == framework.Id);

    /// <summary>Whether a fault may have kept a question from a framework, or its answer from the
    /// master.</summary>
    public static bool MayHaveSwallowedMessage(
        FaultRule rule, Framework framework, Instant answeredAt)
    {
        if (!rule.IsOver && rule.Fault.BlocksNow(framework) != Blocks.Nothing)
        {
            return true;
        }

        return rule.Fault.BlocksWhenFiring != Blocks.Nothing
            && rule.LastHitOf(framework) is { } hit
            && hit >= answeredAt
            && hit >= framework.ReregisteredAt;
    }

    /// <summary>A failure has taken a step, or the framework has a new stream, so it must show
    /// again that it runs.</summary>
    public void OnStep()
    {
        _hasAnsweredLate = false;
        _hasAnsweredOfferLate = false;
        _held = null;
        _steppedAt = Now - observers.RealTime.Lost;
        _launchesAtStep = Framework.Launches;
        _silence = null;
        _unanswered = null;
        _offerAnsweredAt = null;
    }

    /// <summary>Learns how the framework treats offers. Call it only while there is no failure.
    /// </summary>
    public void Learn()
    {
        if (Framework.Offers.First is not { } offer)
        {
            return;
        }

        // An offer also grows old while the mock or the framework stands still.
        var time = observers.RealTime;
        var ran = Now - time.Lost;
        if (_oldest?.Offer != offer)
        {
            var age = (Cluster.Now - offer.MadeAt) / Cluster.Clock.Speed;
            _oldest = (offer, ran - Durations.Max(TimeSpan.Zero, age - time.Stalled - time.Lost));
        }

        HoldsOffers |= ran - _oldest.Value.Since >= HoldTime;
    }

    /// <summary>Tracks the framework's silence; call it at each poll.</summary>
    public void Update()
    {
        UpdateOffers();
        var isAsked = presence.IsListening()
            && (HasUnansweredOffers(Framework) || HasUnansweredUpdates(Framework, Cluster));
        if (_silence is { } silence && (!isAsked || silence.Calls != Metrics.CallsButSubscribe))
        {
            // One late answer is enough, or a framework with a slow loop would never be calm.
            _hasAnsweredLate |= IsSilent && silence.Calls != Metrics.CallsButSubscribe;
            _silence = null;
        }

        if (isAsked)
        {
            _silence ??= (Now, Metrics.CallsButSubscribe);
        }
        else
        {
            _answeredAt = Cluster.Now;
        }
    }

    /// <summary>A framework that hangs keeps its tasks, so after a failure it must also answer its
    /// offers. Otherwise this learns whether it holds them by design.</summary>
    /// <param name="isInFailure">Whether it has not been steady since a failure's last step.
    /// </param>
    /// <param name="failedAt">When it last lost a task or its stream; null if never.</param>
    /// <returns>Null unless the verdict must wait for an answer.</returns>
    public Problem? FindProblem(bool isInFailure, Instant? failedAt)
    {
        if (isInFailure)
        {
            return FindSilence() ?? FindUnansweredOffers() ?? FindHeldOffers();
        }

        // After long filters, the first offers that a hung framework ignores come late.
        if (Cluster.Now - failedAt < Steadiness.RecoveryTimeout * Cluster.Clock.Speed)
        {
            return FindUnansweredOffers() is { Damage: Damage.Dead } late ? late : null;
        }

        Learn();
        return null;
    }

    public Problem? FindLateAcknowledgement()
    {
        var limit = Steadiness.AcknowledgementTime * Cluster.Clock.Speed;
        var late = Cluster.PendingStatuses.Views
            .TakeWhile(wait => Cluster.Now - wait.Since > limit)
            .FirstOrDefault(wait => wait.FrameworkId == Framework.Id);
        if (late is null)
        {
            return null;
        }

        var subject = late.TaskId is null ? new("an operation") : late.Label;
        return new Problem(ProblemKind.UpdateUnacknowledged, Framework.Info.Name).About(subject);
    }

    /// <summary>The calm time is shorter than the time for an acknowledgement, so a pass also waits
    /// for those of the recovery. Later updates do not count, since they may never end.</summary>
    /// <param name="unchangedFor">The real time since the last change of its services.</param>
    public Problem? FindOpenAcknowledgement(TimeSpan unchangedFor)
    {
        var age = Durations.Max(unchangedFor - AnswerTime, AnswerTime) * Cluster.Clock.Speed;
        var isOpen = Cluster.PendingStatuses.Views
            .TakeWhile(wait => Cluster.Now - wait.Since >= age)
            .Any(wait => wait.FrameworkId == Framework.Id
                && !(wait.Since <= Framework.ReregisteredAt)
                && !Cluster.Faults.Rules.Any(rule => rule.LastFiredAt >= wait.Since));

        return isOpen
            ? new(ProblemKind.RecentChange, Framework.Info.Name)
            {
                Detail = "it has not acknowledged an update yet",
            }
            : null;
    }

    private Problem? FindSilence()
    {
        if (_silence is not { } silence || HoldsOffers || _hasAnsweredLate || !MustAnswer())
        {
            return null;
        }

        var name = Framework.Info.Name;
        return IsSilent
            ? new(ProblemKind.Unanswered, name) { Found = (Now - silence.Since).TotalSeconds }
            : new(ProblemKind.RecentChange, name) { Detail = "it has not answered yet" };
    }

    /// <summary>A framework that has declined its offers so far must go on answering them. Other
    /// calls are no answer.</summary>
    private Problem? FindUnansweredOffers()
    {
        if (_unanswered is not { } open || HoldsOffers || _hasAnsweredOfferLate
            || Metrics.OffersDeclined == 0 || MayHaveLostMessage())
        {
            return null;
        }

        // A busy framework may have some new offer at each poll, although it answers them all.
        if (Now - _offerAnsweredAt < AnswerTime)
        {
            return null;
        }

        var name = Framework.Info.Name;
        var time = Now - open.Since;

        return time >= AnswerTime
            ? new(ProblemKind.OffersUnanswered, name)
            {
                Found = time.TotalSeconds,
                Expected = Framework.Offers.Count,
            }
            : new(ProblemKind.RecentChange, name) { Detail = "it has not answered yet" };
    }

    /// <summary>A framework that answers other offers may still keep some.</summary>
    private Problem? FindHeldOffers()
    {
        // A framework with a slow loop answers each offer in the end.
        if (HoldsOffers || Metrics.OffersDeclined == 0
            || _held is { Outcome: OfferOutcome.Accepted or OfferOutcome.Declined }
            || Framework.Offers.First is not { } oldest || !presence.IsListening()
            || Cluster.Faults.Rules.Any(rule => rule.LastFiredAt >= oldest.MadeAt))
        {
            return null;
        }

        var ran = Now - observers.RealTime.Lost - _steppedAt;
        var time = Durations.Min(AgeOf(oldest), ran);
        if (time < HoldTime)
        {
            return time < AnswerTime
                ? null
                : new(ProblemKind.RecentChange, Framework.Info.Name)
                {
                    Detail = "it has not answered yet",
                };
        }

        _held = oldest;
        return new(ProblemKind.OffersUnanswered, Framework.Info.Name)
        {
            Found = time.TotalSeconds,
            Expected = Framework.Offers.Count(offer => AgeOf(offer) >= HoldTime),
        };

        TimeSpan AgeOf(Offer offer) => (Cluster.Now - offer.MadeAt) / Cluster.Clock.Speed;
    }

    private void UpdateOffers()
    {
        var answers = Metrics.OffersAccepted + Metrics.OffersDeclined;
        var hasOffers = presence.IsListening() && Framework.Offers.Count > 0;
        if (_unanswered is { } open && (!hasOffers || open.Answers != answers))
        {
            _hasAnsweredOfferLate |= open.Answers != answers && Now - open.Since >= AnswerTime;
            _hasAnsweredLate |= _hasAnsweredOfferLate;
            _offerAnsweredAt = open.Answers != answers ? Now : _offerAnsweredAt;
            _unanswered = null;
        }

        _unanswered ??= hasOffers ? (Now, answers) : null;
    }

    private bool MayHaveLostMessage()
    {
        var since = Framework.Offers.First?.MadeAt < _answeredAt
            ? Framework.Offers.First.MadeAt
            : _answeredAt;

        return Cluster.Faults.Rules.Any(rule => MayHaveSwallowedMessage(rule, Framework, since));
    }

    private bool MustAnswer()
    {
        // A framework that has just launched, or has never declined, may hold its next offers.
        var hasAnswered = Framework.Launches > _launchesAtStep
            || Metrics is { OffersDeclined: 0, HasCalledSinceSubscribe: true };
        var mayHold = hasAnswered && !HasUnansweredUpdates(Framework, Cluster);
        return !mayHold && !Cluster.Faults.Rules.Any(
            rule => MayHaveSwallowedMessage(rule, Framework, _answeredAt));
    }
}
