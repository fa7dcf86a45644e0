namespace MesosMock.Snapshots.Views;

/// <summary>Says in a few lines why frameworks launch nothing: the master refuses their tasks,
/// they decline their offers, or they get none.</summary>
internal sealed class LaunchReasons(OfferReasons reasons, Observers observers)
{
    private const int FrameworksMax = 3;
    private const int ReasonsMax = 4;
    private const string StreamAdvice = "the response to SUBSCRIBE is an endless RecordIO stream: "
        + "read it without buffering. Each event is its length, a newline and that many bytes of "
        + "JSON or protobuf, as the Accept header asks";

    // Beside a connected framework, the hint about one that has left is shown for this long.
    private static readonly TimeSpan LeftShownFor = TimeSpan.FromMinutes(1);

    // The time that a newly subscribed framework gets to answer its first offers before that is
    // reported.
    private static readonly TimeSpan FirstAnswerTime = TimeSpan.FromSeconds(2);

    /// <summary>The connected frameworks; the oldest comes first, which is the framework under
    /// test.</summary>
    private IEnumerable<Framework> Connected =>
        Cluster.FrameworkTable.Known.Where(framework => framework.CanAnswer);

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>The lines that say why frameworks launch nothing, for the web page and for a wait
    /// that has timed out.</summary>
    public static IReadOnlyList<OfferNote> Summarize(Observers observers)
    {
        var launches = new LaunchReasons(observers.ExplainOffers(), observers);
        return [.. launches.Connected.Take(FrameworksMax).SelectMany(launches.Explain)];
    }

    /// <summary>The warnings about missing launches that a console shows without being asked.
    /// Frameworks that lack offers are listed before those that hold some.</summary>
    public IEnumerable<OfferNote> FindWarnings() => Connected
        .Where(framework => IsLate(framework) || FindRefusal(framework) is not null)
        .OrderBy(framework => framework.Offers.Count > 0)
        .Take(FrameworksMax)
        .SelectMany(
            framework => !IsLate(framework) && FindRefusal(framework) is { } note
                ? [note]
                : Explain(framework),
            (framework, note) => note with { FrameworkId = framework.Id.Value })
        .Concat(FindEarlyEnd());

    private static bool HasLaunched(Framework framework) =>
        framework.Launches > 0 || framework.Tasks.Count > 0;

    private static string DescribeAnswers(Framework framework)
    {
        var metrics = framework.Metrics;
        if (metrics.OffersSent == 0)
        {
            return "it has had no offer";
        }

        (long Count, string Verb)[] answers =
        [
            (metrics.OffersDeclined, "declined"),
            (metrics.OffersAccepted, "accepted"),
            (metrics.OffersRescinded, "rescinded or expired"),
            (framework.Offers.Count, "unanswered"),
        ];
        var counts = answers.Where(answer => answer.Count > 0)
            .Select(answer => $"{answer.Count:N0} {answer.Verb}");
        return $"its offers: {string.Join(", ", counts.DefaultIfEmpty("all discarded"))}";
    }

    private static OfferSymptom SymptomOf(OfferReason reason) => reason.Cause switch
    {
        NoOfferCause.Filtered => OfferSymptom.Filtered,
        NoOfferCause.Unanswered => OfferSymptom.Unanswered,
        _ => OfferSymptom.None,
    };

    private bool IsLate(Framework framework)
    {
        var age = Cluster.Now - framework.RegisteredAt;
        var hasHadTime = Cluster.Clock.IsPaused || age >= FirstAnswerTime * Cluster.Clock.Speed;
        return hasHadTime && !HasLaunched(framework);
    }

    private OfferNote? FindRefusal(Framework framework)
    {
        var name = OfferWords.NameOf(framework);
        if (FindMistake(framework) is { } mistake)
        {
            var cause = mistake.Cause.TrimEnd('.');
            return new($"{name}: the master refused {cause}. {mistake.Remedy}");
        }

        return framework.RefusedLaunch is { } launch && launch.IsCurrent(Cluster)
            ? new($"{name}: the master {OfferWords.Describe(launch)}")
            : null;
    }

    /// <summary>Until a first launch, a refused answer to an offer stays the likeliest cause, even
    /// if the framework has declined others since.</summary>
    private FrameworkRefusal? FindMistake(Framework framework)
    {
        var refusals = observers.FindRefusals(framework);
        var earlier = HasLaunched(framework) ? null : refusals?.Latest;
        return refusals?.Current ?? earlier?.FirstOrDefault(one => one.MayAnswerOffers);
    }

    /// <summary>A scheduler that cannot parse its stream usually crashes at the first event.
    /// </summary>
    private OfferNote[] FindEarlyEnd()
    {
        var table = Cluster.FrameworkTable;
        var newest = table.Completed.Concat(table.Known).Where(one => !one.IsPhantom)
            .MaxBy(one => one.RegisteredAt);
        if (newest is null || observers.Linter?.Find(newest.Id) is not
            { LastStream.IsEndedByClient: true, Refusals.HasNeverCalled: true } watched)
        {
            return [];
        }

        var isOld = watched.Now - watched.LastStream.EndedAt > LeftShownFor;
        var text = $"{OfferWords.NameOf(newest)} left without a call, perhaps at its first event";
        return isOld && Connected.Any() ? [] : [new(text, StreamAdvice)];
    }

    private List<OfferNote> Explain(Framework framework)
    {
        List<OfferNote> notes = [];
        if (FindRefusal(framework) is { } refusal)
        {
            notes.Add(refusal);

            // Its filters and its unanswered offers only follow from the refusal.
            if (FindMistake(framework) is { } mistake
                && !(mistake.IsOfLaunches && HasLaunched(framework)))
            {
                return notes;
            }
        }
        else if (!HasLaunched(framework))
        {
            var name = OfferWords.NameOf(framework);
            notes.Add(new($"{name} has launched nothing; {DescribeAnswers(framework)}"));
            notes.AddRange(FindInterference(framework).Take(ReasonsMax));
            if (observers.Silences.IsSilentFromStart(framework))
            {
                notes.Insert(0, new($"{name} has made no call yet", StreamAdvice));
            }
        }

        var found = reasons.Of(framework, OfferReasons.WatchedPairsMax);
        var shown = found.Where((reason, place) => place < ReasonsMax || reason.Cause is null);
        notes.AddRange(shown.Select(reason => reason.Note with { Symptom = SymptomOf(reason) }));
        return notes;
    }

    /// <summary>Finds interference that may keep an offer from reaching the framework, or its
    /// answer from reaching the master.</summary>
    private IEnumerable<OfferNote> FindInterference(Framework framework)
    {
        if (Cluster.Clock.IsPaused)
        {
            yield return new("the cluster's time is paused", "\"time resume\" ends that");
        }

        if (framework.Metrics.OffersSent == 0)
        {
            yield break;
        }

        if (framework.Metrics.OffersRescinded > 0 && Cluster.Options.OfferTimeout is { } timeout)
        {
            yield return new(
                $"offers expire after {SpanText.Exact(timeout)}",
                "answer sooner, or raise [master] offer_timeout");
        }

        foreach (var rule in Cluster.Faults.Rules)
        {
            if (!rule.IsOver && rule.LastHitOf(framework) is not null)
            {
                yield return new(
                    $"fault {rule.Number} {rule.Definition.Id} has hit it: {rule.Definition.Title}",
                    $"\"fault heal {rule.Number}\" ends that");
            }
        }
    }
}
