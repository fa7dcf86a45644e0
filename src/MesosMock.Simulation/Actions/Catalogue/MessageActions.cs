namespace MesosMock.Simulation.Actions;

/// <summary>Actions on messages that are held on their way.</summary>
internal static class MessageActions
{
    private const int ListedMax = 50;

    private const string Number = "number";
    private const string Json = "json";
    private const string ForGood = "for-good";

    private static readonly ActionParameter NumberParameter = ClusterAction.Required(
        Number, ParameterType.Integer, "the message's number in messages list");

    public static readonly PlainAction[] All =
    [
        new(new(
            "messages list",
            "list held messages",
            "Lists the held messages, the oldest first.")
        {
            Danger = Danger.None,
            IsQuestion = true,
        })
        {
            Act = List,
        },
        new(new(
            "messages send",
            "send on",
            "Delivers a held message, or the given JSON instead.")
        {
            Parameters =
            [
                NumberParameter,
                new(Json, ParameterType.Json, "the message to send instead")
                {
                    IsPositional = true,
                    IsRest = true,
                },
            ],
            WhyNoUndo = "it has arrived",
        })
        {
            Refuse = RefuseMissing,
            Act = Send,
        },
        new(new(
            "messages drop",
            "drop",
            "Drops a held message. The agent's retry of an update still arrives, unless --for-good "
            + "drops retries until the fault heals.")
        {
            Parameters =
            [
                NumberParameter,
                new(ForGood, ParameterType.Flag, "also drop the agent's retries"),
            ],
            WhyNoUndo = "it is lost",
        })
        {
            Refuse = RefuseMissing,
            Act = Drop,
        },
    ];

    private static ActionOutcome List(ActionContext context)
    {
        var held = context.Simulator.Messages.Views;
        if (held.Count == 0)
        {
            return ActionOutcome.Done("no messages are held");
        }

        var told = held.Take(ListedMax).Select(message =>
            $"{message.Number} {message.Text} {message.Way}, held "
            + SpanText.Rough(context.Simulator.Now - message.Since));
        return ActionOutcome.Done(string.Join("; ", told)
            + (held.Count > ListedMax ? $"; and {held.Count - ListedMax} more" : ""));
    }

    private static ActionOutcome Send(ActionContext context)
    {
        var held = Find(context)!; // not refused
        TrafficMessage? changed = null;
        if (context.Arguments.Text(Json) is { } json
            && ChangedMessage.Read(held.View, json, out changed) is { } refusal)
        {
            return refusal;
        }

        var reply = context.Simulator.Messages.Send(held, changed);
        return Done(
            held,
            $"sent on{(changed is null ? "" : ", changed")}"
                + (reply.IsSuccess ? "" : $"; the master refuses it: {reply.Status} {reply.Body}"));
    }

    private static ActionOutcome Drop(ActionContext context)
    {
        var held = Find(context)!; // not refused
        context.Simulator.Messages.Remove(held);
        var uuid = (held.View.Message as TrafficMessage.ToScheduler)?.ResentUuid;
        var isForGood = context.Arguments.Flag(ForGood);
        if (isForGood && uuid is { } lost)
        {
            held.Holder.Lose(lost);
        }

        return Done(
            held, $"dropped{(uuid is null || isForGood ? "" : "; its agent sends it again")}");
    }

    /// <summary>The outcome, with the message's framework as the target.</summary>
    private static ActionOutcome Done(HeldMessage held, string effect) =>
        ActionOutcome.Done($"{held.View.Text} {held.View.Way} {effect}") with
        {
            Touched = [new(TargetKind.Framework, held.Framework.Id.Value)],
        };

    private static string? RefuseMissing(ActionContext context) => Find(context) is null
        ? $"no message {context.Arguments.Integer(Number)} is held"
        : null;

    private static HeldMessage? Find(ActionContext context) =>
        context.Simulator.Messages.Find(context.Arguments.Integer(Number));
}
