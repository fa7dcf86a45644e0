namespace MesosMock.Simulation.Views;

/// <summary>Says in a few lines why frameworks launch nothing: the master refuses their tasks,
/// they decline their offers, or they get none.</summary>
internal sealed class LaunchReasons(OfferReasons reasons, Simulator simulator)
{
    private const int FrameworksMax = 3;
    private const int ReasonsMax = 4;

    // The time that a newly subscribed framework gets to answer its first offers before that is
    // reported.
    private static readonly TimeSpan FirstAnswerTime = TimeSpan.FromSeconds(2);

    /// <summary>The connected frameworks; the oldest comes first, which is the framework under
    /// test.</summary>
    private IEnumerable<Framework> Connected =>
        simulator.FrameworkTable.Known.Where(framework => framework.CanAnswer);

    /// <summary>The lines that say why frameworks launch nothing, for the web page and for a wait
    /// that has timed out.</summary>
    public static IReadOnlyList<OfferNote> Summarize(Simulator simulator)
    {
        var launches = new LaunchReasons(new OfferReasons(simulator), simulator);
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
            (framework, note) => note with { FrameworkId = framework.Id.Value });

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

    private bool IsLate(Framework framework)
    {
        var age = simulator.Now - framework.RegisteredAt;
        var hasHadTime = simulator.Clock.IsPaused || age >= FirstAnswerTime * simulator.Clock.Speed;
        return hasHadTime && !HasLaunched(framework);
    }

    private OfferNote? FindRefusal(Framework framework) =>
        framework.RefusedLaunch is { } launch && launch.IsCurrent(simulator)
            ? new($"{OfferWords.NameOf(framework)}: the master {OfferWords.Describe(launch)}")
            : null;

    private List<OfferNote> Explain(Framework framework)
    {
        List<OfferNote> notes = [];
        if (FindRefusal(framework) is { } refusal)
        {
            notes.Add(refusal);
        }
        else if (!HasLaunched(framework))
        {
            var name = OfferWords.NameOf(framework);
            notes.Add(new($"{name} has launched nothing; {DescribeAnswers(framework)}"));
            notes.AddRange(FindInterference(framework).Take(ReasonsMax));
        }

        var found = reasons.Of(framework, OfferReasons.WatchedPairsMax);
        var shown = found.Where((reason, place) => place < ReasonsMax || reason.Cause is null);
        notes.AddRange(shown.Select(reason => reason.Note));
        return notes;
    }

    /// <summary>Finds interference that may keep an offer from reaching the framework, or its
    /// answer from reaching the master.</summary>
    private IEnumerable<OfferNote> FindInterference(Framework framework)
    {
        if (simulator.Clock.IsPaused)
        {
            yield return new("the cluster's time is paused", "\"time resume\" ends that");
        }

        if (framework.Metrics.OffersSent == 0)
        {
            yield break;
        }

        if (framework.Metrics.OffersRescinded > 0 && simulator.Options.OfferTimeout is { } timeout)
        {
            yield return new(
                $"offers expire after {SpanText.Exact(timeout)}",
                "answer sooner, or raise [master] offer_timeout");
        }

        foreach (var rule in simulator.Faults.Rules)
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
