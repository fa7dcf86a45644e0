using MesosMock.Server.Loop;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Replaces the cluster for <c>scheduler replay</c> and <c>cluster reset</c>.</summary>
internal interface IClusterHost
{
    const string NotStarted = "the fresh cluster has not started; the mock prints the cause";
    const string IsStarting = "a fresh cluster is starting already";

    /// <summary>Completes with null when the fresh cluster takes requests, or with why it has not
    /// started. Null before the first request.</summary>
    Task<string?>? FreshCluster { get; }

    /// <inheritdoc cref="ISchedulerHost.Replay"/>
    string? Replay(ObservedView view, long? story);

    /// <inheritdoc cref="ISchedulerHost.Reset"/>
    string? Reset(bool keeps);
}
