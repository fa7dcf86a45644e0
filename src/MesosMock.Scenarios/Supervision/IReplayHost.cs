using MesosMock.Server.Loop;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Replaces the cluster for <c>scheduler replay</c>.</summary>
internal interface IReplayHost
{
    const string NotStarted = "the fresh cluster has not started; the mock prints the cause";

    /// <summary>Completes with null when the fresh cluster takes requests, or with why it has not
    /// started. Null before the first replay.</summary>
    Task<string?>? FreshCluster { get; }

    /// <inheritdoc cref="ISchedulerHost.Replay"/>
    string? Replay(ClusterView view, IClusterJournal journal, long? story);
}
