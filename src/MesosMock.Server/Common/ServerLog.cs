using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Common;

/// <summary>
/// Everything that the server logs; the methods cost nothing while their level is off. Web pages
/// can read these lines; see <see cref="ServedLog.Category"/>.
/// </summary>
internal static partial class ServerLog
{
    public const int AuthenticationFailedId = 40;
    public const int HandshakeFailedId = 41;

    [LoggerMessage(1, LogLevel.Information, "{Text}")]
    public static partial void MasterNotes(this ILogger logger, string text);

    [LoggerMessage(2, LogLevel.Warning, "{Text}")]
    public static partial void MasterWarns(this ILogger logger, string text);

    [LoggerMessage(29, LogLevel.Warning, "{" + ServedLog.PrivateProperty + "}")]
    public static partial void MasterWarnsOwner(this ILogger logger, string privateText);

    [LoggerMessage(3, LogLevel.Debug, "stream {StreamId} opened by {Peer} ({Format})")]
    public static partial void StreamOpened(
        this ILogger logger, string streamId, string peer, string format);

    [LoggerMessage(4, LogLevel.Debug, "stream {StreamId} is over: {End}")]
    public static partial void StreamOver(this ILogger logger, string streamId, string end);

    [LoggerMessage(
        5,
        LogLevel.Warning,
        "stream {StreamId} was cut: its client reads too slowly and more than "
            + "{BytesMax} bytes wait for it (max_stream_backlog_bytes)")]
    public static partial void StreamCut(this ILogger logger, string streamId, long bytesMax);

    [LoggerMessage(
        70,
        LogLevel.Warning,
        "the connection of {Peer} was cut: it is the slowest client, and more than {BytesMax} "
            + "bytes wait for all clients together (max_stream_backlog_bytes)")]
    public static partial void ClientDropped(this ILogger logger, string peer, long bytesMax);

    [LoggerMessage(6, LogLevel.Trace, "stream {StreamId} <- {Event}")]
    public static partial void EventSent(this ILogger logger, string streamId, string @event);

    [LoggerMessage(7, LogLevel.Debug, "{Type} of framework {FrameworkId}: {Status} {Text}")]
    public static partial void CallAnswered(
        this ILogger logger, string type, string frameworkId, int status, string text);

    [LoggerMessage(8, LogLevel.Trace, "stream {StreamId} -> {Call}")]
    public static partial void CallReceived(this ILogger logger, string streamId, string call);

    [LoggerMessage(9, LogLevel.Debug, "{Method} {Path} refused: {Status} {Text}")]
    public static partial void RequestRefused(
        this ILogger logger, string method, string path, int status, string text);

    [LoggerMessage(EventId = 10, Message = "{Cause:l}; {Remedy:l}")]
    public static partial void RequestIsWrong(
        this ILogger logger, LogLevel level, string cause, string remedy);

    [LoggerMessage(11, LogLevel.Debug, "{Type} of an operator: {Status} {Text}")]
    public static partial void OperatorAnswered(
        this ILogger logger, string type, int status, string text);

    [LoggerMessage(12, LogLevel.Trace, "operator -> {Call}")]
    public static partial void OperatorCalled(this ILogger logger, string call);

    [LoggerMessage(50, LogLevel.Information, "fault {Rule} {Id} {Moment} {Subject}")]
    public static partial void FaultHappened(
        this ILogger logger, int rule, string id, FaultMoment moment, string subject);

    [LoggerMessage(15, LogLevel.Error, "{Failure}")]
    public static partial void WriteFailed(this ILogger logger, string failure);

    [LoggerMessage(
        60,
        LogLevel.Information,
        "The record {Path} is complete: it ends with its cluster, at journal entry {Entry}")]
    public static partial void RecordIsComplete(this ILogger logger, string path, long entry);

    [LoggerMessage(
        61,
        LogLevel.Warning,
        "conn.refused has kept the tests out for {Seconds} s, so the mock ends it; {Remedy:l}")]
    public static partial void RefusalHealed(this ILogger logger, int seconds, string remedy);

    [LoggerMessage(
        19,
        LogLevel.Warning,
        "{Method} {Path} is answered 413: its body is longer than [master] max_body_bytes = {Max}")]
    public static partial void BodyTooLong(
        this ILogger logger, string method, string path, long max);

    [LoggerMessage(
        20, LogLevel.Error, "Agent {Id} cannot listen on {Ip}:{Port}: {Reason}; see agent_port")]
    public static partial void AgentCannotListen(
        this ILogger logger, string id, string ip, int port, string reason);

    [LoggerMessage(EventId = 30, Message = "lint {Rule}: {Message}. {Remedy}")]
    public static partial void LintFinds(
        this ILogger logger, LogLevel level, string rule, string message, string remedy);

    [LoggerMessage(EventId = 31, Message = "lint {Rule}, {Count} times now: {Message}")]
    public static partial void LintRepeats(
        this ILogger logger, LogLevel level, string rule, long count, string message);

    [LoggerMessage(
        AuthenticationFailedId, LogLevel.Warning, "realm {Realm} answers {Status}: {Why}")]
    public static partial void AuthenticationFailed(
        this ILogger logger, string realm, int status, string why);

    [LoggerMessage(17, LogLevel.Error, "{Method} {Path} broke")]
    public static partial void ControlBroke(
        this ILogger logger, Exception error, string method, string path);
}
