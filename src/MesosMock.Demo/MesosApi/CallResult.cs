namespace MesosMock.Demo.MesosApi;

/// <summary>Result of a call.</summary>
/// <param name="Outcome">What is known about the call.</param>
/// <param name="Text">Text of the response or of the error.</param>
/// <param name="RetryAfter">Time to wait before a retry; null if the response names none.</param>
internal sealed record CallResult(
    CallOutcome Outcome, string Text, TimeSpan? RetryAfter = null);

/// <summary>Outcome of a call, as far as the scheduler knows it.</summary>
internal enum CallOutcome
{
    /// <summary>202: the master accepted the call. Events show its effect.</summary>
    Accepted,

    /// <summary>The master does not accept our stream ID, or does not lead: subscribe again.
    /// </summary>
    NotSubscribed,

    /// <summary>The call is invalid; a retry does not help.</summary>
    Refused,

    /// <summary>A server is busy, or refuses our credential for now; a retry may succeed.
    /// </summary>
    Busy,

    /// <summary>It is unknown whether the master handled the call.</summary>
    Unknown,
}
