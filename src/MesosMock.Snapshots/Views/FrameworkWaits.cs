namespace MesosMock.Snapshots.Views;

/// <summary>Finds the calls that frameworks have owed the cluster for unusually long. Visits each
/// framework once, and only as many unacknowledged statuses as it lists.</summary>
internal sealed class FrameworkWaits
{
    public FrameworkWaits(ObservedView view)
    {
        if (!view.HasLeader)
        {
            // Without a leading master no framework can make a call, so none is reported as late.
            return;
        }

        var others = view.Frameworks.SelectMany(FindWaits).Where(view.IsLong).ToArray();
        var statuses = view.Unacknowledged;
        Count = others.Length + CountLong(statuses, view);
        var longStatuses = statuses.Take(FrameworkWait.ListedMax).Where(view.IsLong);
        var oldestFirst = longStatuses.Concat(others).OrderBy(wait => wait.Since);
        Longest = [.. oldestFirst.Take(FrameworkWait.ListedMax).Select(view.WithRefusal)];
    }

    /// <summary>The framework calls that the cluster has awaited longest, in order.</summary>
    public IReadOnlyList<FrameworkWait> Longest { get; } = [];

    /// <summary>How many calls from frameworks are unusually late, whether or not the snapshot
    /// lists them.</summary>
    public int Count { get; }

    /// <summary>Counts the statuses whose acknowledgement is overdue, by binary search, since they
    /// are sorted by waiting time.</summary>
    private static int CountLong(ViewList<FrameworkWait> statuses, ObservedView view)
    {
        var from = 0;
        var to = statuses.Count;
        while (from < to)
        {
            var middle = (from + to) / 2;
            if (view.IsLong(statuses[middle]))
            {
                from = middle + 1;
            }
            else
            {
                to = middle;
            }
        }

        return from;
    }

    private static IEnumerable<FrameworkWait> FindWaits(FrameworkView framework)
    {
        if (framework.IsPhantom)
        {
            yield break;
        }

        if (framework.DisconnectedAt is { } disconnectedAt)
        {
            yield return new(WaitKind.Subscribe, framework.Id, framework.Info.Name, disconnectedAt)
            {
                Count = framework.LivingTasks,
                Until = framework.ExpiresAt,
            };
        }

        if (framework.Offers.Count > 0)
        {
            yield return new(
                WaitKind.AnswerOffers,
                framework.Id,
                framework.Info.Name,
                framework.Offers[0].MadeAt)
            {
                Count = framework.Offers.Count,
            };
        }

        if (framework.InverseOffers.Count > 0)
        {
            var oldest = framework.InverseOffers[0];
            yield return new(
                WaitKind.AnswerInverseOffers, framework.Id, framework.Info.Name, oldest.MadeAt)
            {
                Count = framework.InverseOffers.Count,
                AgentId = oldest.AgentId,
            };
        }
    }
}
