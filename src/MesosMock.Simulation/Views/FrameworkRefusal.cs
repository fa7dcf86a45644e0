using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Calls or launches that the master has refused for a mistake of their framework, and
/// not for a race or a fault. The texts are about the last of them.</summary>
/// <param name="Framework">The framework.</param>
/// <param name="At">When the last one was refused.</param>
/// <param name="Brief">The cause in a few words, for the framework's line.</param>
internal sealed record FrameworkRefusal(FrameworkId Framework, Instant At, string Brief)
{
    /// <summary>How many were refused since the framework last worked.</summary>
    public long Count { get; init; } = 1;

    /// <summary>Whether the master has accepted the calls, and has refused their tasks.</summary>
    public bool IsOfLaunches { get; init; }

    /// <summary>What was refused and why, as it follows "the master refused".</summary>
    public string Cause { get; init; } = "";

    public string Remedy { get; init; } = "";

    /// <summary>Whether the call may have been an answer to offers, which then stay outstanding.
    /// </summary>
    public bool MayAnswerOffers { get; init; }

    /// <summary>Whether the call may have been an acknowledgement.</summary>
    public bool MayAcknowledge { get; init; }

    /// <summary>Such as <c>2 calls refused</c>.</summary>
    public string Tally => (IsOfLaunches, Count) switch
    {
        (true, 1) => "1 launch refused",
        (true, _) => $"{Count:N0} launches refused",
        (_, 1) => "1 call refused",
        _ => $"{Count:N0} calls refused",
    };

    /// <summary>Whether the refused call may be the one that the cluster still waits for.</summary>
    public bool MayExplain(FrameworkWait wait) => wait.FrameworkId == Framework && At >= wait.Since
        && wait.Kind switch
        {
            WaitKind.AnswerOffers => MayAnswerOffers,
            WaitKind.Acknowledge or WaitKind.AcknowledgeOperationStatus => MayAcknowledge,
            _ => false,
        };
}
