using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// Something that the cluster waits for a framework to do; <see cref="WaitWords"/> describes it.
/// Immutable.
/// </summary>
/// <param name="Kind">The calls that would end the wait.</param>
/// <param name="FrameworkId">The framework.</param>
/// <param name="FrameworkName">The framework's name.</param>
/// <param name="Since">When the wait began. For a status: when it was first sent, not counting the
/// time in which the framework or the agent was disconnected.</param>
internal sealed record FrameworkWait(
    WaitKind Kind, FrameworkId FrameworkId, string FrameworkName, Instant Since)
{
    /// <summary>The most overdue framework calls that a snapshot lists; it keeps those awaited
    /// longest.</summary>
    public const int ListedMax = 100;

    /// <summary>The usual time until an acknowledgement or SUBSCRIBE, in real time.</summary>
    public static readonly TimeSpan UsualForCalls = TimeSpan.FromSeconds(1);

    /// <summary>The usual time until an answer to an offer, in real time.</summary>
    public static readonly TimeSpan UsualForOffers = TimeSpan.FromSeconds(30);

    /// <summary>The number of unanswered offers or inverse offers, or of live tasks of a
    /// disconnected framework; 1 for other kinds of wait.</summary>
    public int Count { get; init; } = 1;

    /// <summary>
    /// The agent that sends the status, or that of the oldest inverse offer; null for other waits.
    /// </summary>
    public AgentId? AgentId { get; init; }

    /// <summary>The task whose update is not acknowledged; null without one.</summary>
    public TaskId? TaskId { get; init; }

    /// <summary>The task's name; null without a task.</summary>
    internal string? TaskName { get; init; }

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    internal bool TaskHasTwin { get; init; }

    /// <summary>Whether the master has since refused a call that may have been the answer.
    /// </summary>
    internal bool IsAnswerRefused { get; init; }

    internal TaskLabel Label => new(TaskId?.Value ?? "", TaskName, TaskHasTwin);

    /// <summary>The task state in the unacknowledged update; null without one.</summary>
    public TaskState? State { get; init; }

    /// <summary>The reason in the unacknowledged update; null if it has none.</summary>
    public TaskStatusReason? Reason { get; init; }

    /// <summary>The operation whose status is not acknowledged; null without one.</summary>
    public OperationId? OperationId { get; init; }

    /// <summary>How often the unacknowledged status was resent.</summary>
    public int TimesSentAgain { get; init; }

    /// <summary>How many further updates of the task are queued behind the unacknowledged
    /// one.</summary>
    public int HeldBack { get; init; }

    /// <summary>
    /// How many acknowledgements named the task or operation, but another uuid or agent.
    /// </summary>
    public int WrongAcknowledgements { get; init; }

    /// <summary>
    /// When a disconnected framework is removed and its tasks are killed; null for never, and for
    /// other waits.
    /// </summary>
    public Instant? Until { get; init; }

    /// <summary>How long the cluster may wait for a framework's call before that is reported, in
    /// real time.</summary>
    public static TimeSpan UsualFor(WaitKind kind) =>
        kind is WaitKind.AnswerOffers or WaitKind.AnswerInverseOffers
            ? UsualForOffers
            : UsualForCalls;
}

/// <summary>What the cluster waits for: the calls that would end the wait.</summary>
internal enum WaitKind
{
    /// <summary>The cluster waits for the ACKNOWLEDGE of a task's update.</summary>
    Acknowledge,

    /// <summary>The cluster waits for the ACKNOWLEDGE_OPERATION_STATUS of an operation's
    /// status.</summary>
    AcknowledgeOperationStatus,

    /// <summary>The cluster waits for the ACCEPT or DECLINE of offers.</summary>
    AnswerOffers,

    /// <summary>The cluster waits for ACCEPT_INVERSE_OFFERS or DECLINE_INVERSE_OFFERS.</summary>
    AnswerInverseOffers,

    /// <summary>The cluster waits for the SUBSCRIBE of a disconnected framework.</summary>
    Subscribe,
}

/// <summary>Describes what the cluster awaits from a framework, and what the framework has to
/// do.</summary>
internal static class WaitWords
{
    /// <summary>Describes what is waiting for a framework's call, and for how long.</summary>
    /// <param name="wait">The wait.</param>
    /// <param name="now">The current time.</param>
    /// <returns>For example <c>web-1 waits for ACKNOWLEDGE of TASK_STARTING (12 s)</c>.</returns>
    public static string Tell(FrameworkWait wait, Instant now)
    {
        return $"{Describe(wait)} ({SpanText.Rough(now - wait.Since)})";
    }

    /// <summary>Describes what the framework has to do, and what happens until then.</summary>
    /// <param name="wait">The wait.</param>
    /// <param name="now">The current time.</param>
    /// <returns>A sentence.</returns>
    public static string Advise(FrameworkWait wait, Instant now)
    {
        return wait.Kind switch
        {
            _ when wait.IsAnswerRefused =>
                "A call that the master refuses is no answer: correct it, and send it again.",
            WaitKind.Acknowledge => AdviseAcknowledge(wait),
            WaitKind.AcknowledgeOperationStatus =>
                "Call ACKNOWLEDGE_OPERATION_STATUS with the agent_id, operation_id and uuid of the "
                    + "status; until then the agent sends it again and again.",
            WaitKind.AnswerOffers =>
                "Call ACCEPT or DECLINE for each; until then their resources are not offered to "
                    + "it again, and with finite capacity to nobody else.",
            WaitKind.AnswerInverseOffers =>
                "Call ACCEPT_INVERSE_OFFERS or DECLINE_INVERSE_OFFERS; the maintenance does not "
                    + "wait for the answer.",
            _ => AdviseSubscribe(wait, now),
        };
    }

    private static string Describe(FrameworkWait wait) => wait.Kind switch
    {
        WaitKind.Acknowledge => $"{wait.Label.Text} waits for ACKNOWLEDGE of "
            + EnumNames<TaskState>.Name(wait.State ?? default),
        WaitKind.AcknowledgeOperationStatus =>
            $"operation {wait.OperationId?.Value} waits for ACKNOWLEDGE_OPERATION_STATUS",
        WaitKind.AnswerOffers when wait.IsAnswerRefused =>
            $"{wait.FrameworkName} still holds {Counts.Of(wait.Count, "offer")} after a refusal",
        WaitKind.AnswerOffers =>
            $"{wait.FrameworkName} holds {Counts.Of(wait.Count, "offer")} without an answer",
        WaitKind.AnswerInverseOffers =>
            $"{wait.FrameworkName} has not answered {Counts.Of(wait.Count, "inverse offer")}",
        _ => $"{wait.FrameworkName} is disconnected",
    };

    private static string AdviseAcknowledge(FrameworkWait wait)
    {
        if (wait.WrongAcknowledgements > 0)
        {
            var calls = Counts.Of(wait.WrongAcknowledgements, "ACKNOWLEDGE call");
            return $"{calls} did not fit: take agent_id and uuid from the status of the update.";
        }

        var consequence = wait.HeldBack > 0
            ? $"holds back {Counts.Of(wait.HeldBack, "further update")}"
            : "sends no other update";
        return "Call ACKNOWLEDGE with the agent_id, task_id and uuid of the update; until then the "
            + $"agent {consequence} of the task.";
    }

    private static string AdviseSubscribe(FrameworkWait wait, Instant now)
    {
        const string Advice = "Call SUBSCRIBE with the id that it had";
        if (wait.Until is not { } until)
        {
            return wait.Count switch
            {
                0 => $"{Advice}.",
                1 => $"{Advice}; its task runs on until then.",
                _ => $"{Advice}; its {wait.Count} tasks run on until then.",
            };
        }

        var removal = $"else it is removed in {SpanText.Rough(until - now)}";
        return wait.Count switch
        {
            0 => $"{Advice}; {removal}.",
            1 => $"{Advice}; {removal} and its task is killed.",
            _ => $"{Advice}; {removal} and its {wait.Count} tasks are killed.",
        };
    }
}
