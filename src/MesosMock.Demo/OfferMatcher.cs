using System.Text.Json;

namespace MesosMock.Demo;

/// <summary>
/// Launches jobs on offers. One unused offer per agent is held for some time, so that a lost task
/// is replaced at once. Then it is declined, so that other frameworks can use it.
/// </summary>
internal sealed class OfferMatcher(Workload workload, TaskTracker tasks, DemoOptions options)
{
    private static readonly TimeSpan RefuseTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RevivePauseMin = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RevivePauseMax = TimeSpan.FromSeconds(15);

    private readonly List<Offer> _offers = [];
    private readonly Backoff _revives = new(RevivePauseMin, RevivePauseMax);
    private TimeSpan _nextRevive;

    /// <summary>Drops the held offers, which a new subscription makes invalid.</summary>
    public void OnSubscribed(TimeSpan now)
    {
        _offers.Clear();
        PostponeRevive(now);
    }

    public void OnOffers(IEnumerable<JsonElement> offers, Outbox outbox, TimeSpan now)
    {
        _offers.AddRange(offers.Select(offer => Offer.Read(offer, now)).OfType<Offer>());
        PostponeRevive(now);
        LaunchJobs(outbox, now);

        // Declined together, offers of one agent return as one larger offer.
        var onSameAgent = _offers
            .GroupBy(offer => offer.AgentId)
            .Where(group => group.Count() > 1)
            .SelectMany(group => group);
        Decline(onSameAgent, outbox);
    }

    /// <summary>Drops a rescinded offer, since a launch on it would fail.</summary>
    public void OnRescind(string offerId) => _offers.RemoveAll(offer => offer.Id == offerId);

    /// <summary>Launches waiting jobs, and calls REVIVE if no offer fits.</summary>
    public void Tick(Outbox outbox, TimeSpan now)
    {
        LaunchJobs(outbox, now);
        Decline(_offers.Where(offer => now > offer.ReceivedAt + options.OfferPatience), outbox);
        if (now >= _nextRevive && workload.Wanted(now).Any())
        {
            _nextRevive = now + _revives.Next();
            outbox.Send(Calls.Revive(), repeats: true);
        }
    }

    private void PostponeRevive(TimeSpan now)
    {
        _revives.Reset();
        _nextRevive = now + _revives.Next();
    }

    /// <summary>Accepts the offers with jobs on them. If a job fits on no offer, declines the
    /// remaining offers to get larger ones.</summary>
    private void LaunchJobs(Outbox outbox, TimeSpan now)
    {
        var isRoomMissing = false;
        foreach (var job in workload.Wanted(now).ToArray())
        {
            if (!TryPlace(job, now))
            {
                isRoomMissing = true;
            }
        }

        foreach (var offer in _offers.Where(offer => offer.Jobs.Count > 0).ToArray())
        {
            _offers.Remove(offer);
            Accept(offer, outbox, now);
        }

        if (isRoomMissing)
        {
            Decline(_offers, outbox);
        }
    }

    /// <summary>Places a job on the best offer with enough free resources: prefers agents without
    /// maintenance, without crashes, and with few of our tasks.</summary>
    private bool TryPlace(Job job, TimeSpan now)
    {
        // False sorts before true.
        var bestFirst = _offers
            .OrderBy(offer => offer.HasUnavailability)
            .ThenBy(offer => tasks.Crashes.IsAvoided(offer.AgentId, now))
            .ThenBy(offer => tasks.CountOn(offer.AgentId) + offer.Jobs.Count);
        foreach (var offer in bestFirst)
        {
            if (offer.TryAdd(job))
            {
                return true;
            }
        }

        return false;
    }

    private void Accept(Offer offer, Outbox outbox, TimeSpan now)
    {
        List<TrackedTask> launched = [];
        foreach (var job in offer.Jobs)
        {
            launched.Add(tasks.Launch(job, offer.AgentId, now));
        }

        // Save the launch before sending it, or the framework would repeat it after a crash.
        tasks.Save();
        var call = Calls.Accept(
            offer.Id, launched.Select(task => Calls.TaskInfo(task.Job, task.Id, offer.AgentId)));
        outbox.Send(call, result =>
        {
            if (result.Outcome == CallOutcome.Accepted)
            {
                return;
            }

            // It is unknown whether the tasks exist. Ask the master, and do not launch them again
            // yet. Decline the offer in case it is still valid.
            foreach (var task in launched)
            {
                tasks.Reconcile(task, now);
            }

            outbox.Send(Calls.Decline([offer.Id], TimeSpan.Zero), repeats: true);
        });
    }

    private void Decline(IEnumerable<Offer> offers, Outbox outbox)
    {
        string[] ids = [.. offers.Select(offer => offer.Id)];
        if (ids.Length > 0)
        {
            _offers.RemoveAll(offer => ids.Contains(offer.Id));
            outbox.Send(Calls.Decline(ids, RefuseTime), repeats: true);
        }
    }
}
