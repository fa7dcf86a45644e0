using MesosMock.Protocol.V1;
using AcceptCall = MesosMock.Protocol.V1.Scheduler.AcceptCall;

namespace MesosMock.Observing.Judging;

/// <summary>Marks the tasks whose framework has preferred their agent to one without a task of
/// their app. A framework that pauses declines all offers, and one without a preference takes the
/// first. So only an offer counts that it has declined while it had the one which it then accepted.
/// </summary>
internal sealed class DeclinedOffers(IClusterFacts cluster)
{
    private const int OffersMax = 16;

    // A framework may still count a job that has finished this long ago.
    private static readonly TimeSpan UpdateTime = TimeSpan.FromSeconds(5);

    private readonly Queue<(Offer Offer, Instant At)> _declined = new();
    private Instant? _declinedAt;

    // When the offer of the present ACCEPT was made; null if none was declined since.
    private Instant? _offeredAt;

    public void OnDeclined(Offer offer)
    {
        _declinedAt = cluster.Now;
        _declined.Enqueue((offer, cluster.Now));
        if (_declined.Count > OffersMax)
        {
            _declined.Dequeue();
        }
    }

    public void BeforeAccept(AcceptCall accept) => _offeredAt =
        _declinedAt is not null && accept.OfferIds is [var id, ..]
        && cluster.Offers.TryFind(id, out var offer) && offer.MadeAt <= _declinedAt
            ? offer.MadeAt
            : null;

    public void AfterAccept() => _offeredAt = null;

    public void OnLaunch(ClusterTask task)
    {
        if (_offeredAt is { } since && task.KeepsRunning(cluster))
        {
            var free = FindFreeAgents(task, since);
            task.Marks.HasPassedOverAgent = free.Any();
            task.Marks.HasPassedOverBetterAgent =
                task.Replaces is not null && free.Any(agent => IsBetter(agent, task));
        }
    }

    private IEnumerable<Agent> FindFreeAgents(ClusterTask task, Instant since) => _declined
        .Where(one => one.At >= since && one.Offer.Framework == task.Framework
            && one.Offer.Role == task.Role
            && !one.Offer.Agent.Tasks.Any(other => other.Framework == task.Framework
                && Steadiness.IsLive(other) && other.App == task.App)
            && Obstacles.Fits(task, one.Offer.Agent, one.Offer.Resources))
        .Select(one => one.Offer.Agent);

    /// <summary>Many frameworks spread no app, but prefer the agent with the fewest of their tasks,
    /// and avoid one with maintenance or with failed tasks.</summary>
    private bool IsBetter(Agent declined, ClusterTask task)
    {
        var lead = CountOn(task.Agent) - CountOn(declined);
        if (lead <= 0 || declined.Unavailability is not null)
        {
            return false;
        }

        var ended = task.Framework.CompletedTasks.Where(old => old.Agent == declined).ToList();
        var recent = UpdateTime * cluster.Clock.Speed;
        return !declined.Tasks.Concat(ended).Any(HasFailed)
            && ended.Count(old => cluster.Now - old.OverAt <= recent) < lead;

        int CountOn(Agent agent) =>
            agent.Tasks.Count(other => other.Framework == task.Framework && other != task);

        bool HasFailed(ClusterTask old) => old.Framework == task.Framework
            && old is { OverAt: not null, State: not TaskState.Finished, IsKillAsked: false };
    }
}
