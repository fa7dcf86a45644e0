using MesosMock.Protocol.V1;

namespace MesosMock.Observing;

/// <summary>What came before a cluster in the same mock. Only observers read it.</summary>
/// <param name="Resets">How often <c>cluster reset</c> has replaced the cluster.</param>
/// <param name="EarlierFrameworks">The newest ids that frameworks had in earlier clusters; none if
/// the mock has ended the framework with its cluster.</param>
internal sealed record ClusterOrigin(long Resets, IReadOnlyList<FrameworkId> EarlierFrameworks)
{
    public const int EarlierFrameworksMax = 64;

    /// <summary>The origin of a mock's first cluster.</summary>
    public static ClusterOrigin None { get; } = new(Resets: 0, EarlierFrameworks: []);
}
