namespace MesosMock.Simulation.Faults;

/// <summary>Replies that reach the client late or never.</summary>
internal static class FaultReplies
{
    private const int InternalServerError = 500;

    public static CallReply Reset =>
        new(InternalServerError, "", new ReplyContent.Spoilt(ReplySpoil.Reset));

    /// <summary>The request hangs for an hour, which stands for never.</summary>
    public static CallReply NoAnswer => Hang(TimeSpan.FromHours(1));

    /// <summary>The request gets no answer, and its connection is reset later.</summary>
    public static CallReply Hang(TimeSpan duration) =>
        new(InternalServerError, "", new ReplyContent.Spoilt(ReplySpoil.Hang, duration));

    /// <summary>The usual answer comes after a delay.</summary>
    public static CallReply Delayed(TimeSpan delay) =>
        CallReply.Accepted with { Content = new ReplyContent.Spoilt(ReplySpoil.None, delay) };
}
