namespace MesosMock.Simulation.Actions;

internal static class MessageActions
{
    public const string Json = "json";

    private const int ListedMax = 50;
    private const string Number = "number";
    private const string ForGood = "for-good";

    private static readonly ActionParameter NumberParameter = ClusterAction.Required(
        Number, ParameterType.Integer, "the message's number in messages list");

    public static readonly PlainAction[] All =
    [
        new(new ActionInfo(
            "messages list",
            "list held messages",
            "Lists the held messages, the oldest first.")
        {
            Role = ActionRole.Query,
            Danger = Danger.None,
            IsQuestion = true,
        })
        {
            Act = List,
        },
        new(new ActionInfo(
            "messages send",
            "send message on",
            "Delivers a held message, or the given JSON instead.")
        {
            Role = ActionRole.HeldMessage,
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
        new(new ActionInfo(
            "messages drop",
            "lose message",
            "Loses a held message. The agent's retry of an update still arrives, unless --for-good "
            + "loses retries until the fault is undone or the breakpoint is removed.")
        {
            Role = ActionRole.HeldMessage,
            Parameters =
            [
                NumberParameter,
                new(ForGood, ParameterType.Flag, "also lose the agent's retries"),
            ],
            DescribeIgnored = DescribeNoRetries,
            WhyNoUndo = "it is lost",
        })
        {
            Refuse = RefuseMissing,
            Act = Drop,
        },
    ];

    /// <summary>The outcome of delivering a held call or event, with the master's reply if it
    /// refused the call.</summary>
    public static ActionOutcome Sent(HeldMessage held, CallReply reply, ActionContext context)
    {
        if (!reply.IsSuccess)
        {
            context.Remark($"the master refuses it: {reply.Status} {reply.Body}");
        }

        return Done(held, context);
    }

    /// <summary>The action as the journal has it, which anybody may read. An edited ACCEPT has the
    /// secrets of its tasks, so its JSON is left out.</summary>
    public static ParsedAction WithoutSecrets(ParsedAction action, Simulator simulator)
    {
        var given = action.Arguments;
        if (action.Action.Info.Role != ActionRole.HeldMessage || given.Text(Json) is null)
        {
            return action;
        }

        var message = simulator.Messages.Find(given.Integer(Number))?.View.Message;
        return message is null or TrafficMessage.OfScheduler { Call.Accept: not null }
            ? action with { Arguments = given.With(Json, TaskSecrets.Mask) }
            : action;
    }

    private static ActionOutcome List(ActionContext context)
    {
        var held = context.Simulator.Messages.Views;
        context.Details.Messages = [.. held.Take(ListedMax)];
        context.Details.Count = held.Count;
        return ActionOutcome.Done;
    }

    private static ActionOutcome Send(ActionContext context)
    {
        var held = Find(context)!; // not refused
        TrafficMessage? changed = null;
        if (context.Arguments.Text(Json) is { } json)
        {
            var refusal = ChangedMessage.Read(held.View, json, out changed);
            if (refusal is not null)
            {
                return refusal;
            }
        }

        var reply = context.Simulator.Messages.Send(held, changed);
        return Sent(held, reply, context);
    }

    private static ActionOutcome Drop(ActionContext context)
    {
        var held = Find(context)!; // not refused
        context.Simulator.Messages.Remove(held);
        var uuid = (held.View.Message as TrafficMessage.ToScheduler)?.ResentUuid;
        var isForGood = context.Arguments.Flag(ForGood);
        if (isForGood && uuid is { } lost)
        {
            DropRetries(held, lost, context.Simulator);
        }

        if (!isForGood && uuid is not null)
        {
            context.Remark("its agent sends it again");
        }

        return Done(held, context);
    }

    private static ActionSentence? DescribeNoRetries(ActionContext context) =>
        context.Arguments.Flag(ForGood)
        && Find(context)?.View.Message is not TrafficMessage.ToScheduler { ResentUuid: not null }
            ? ActionSentence.OfField(
                ForGood, " has no effect, since nobody sends this message again")
            : null;

    private static void DropRetries(HeldMessage held, Protocol.Bytes uuid, Simulator simulator)
    {
        if (held.Holder is { } fault)
        {
            fault.Lose(uuid);
        }
        else
        {
            simulator.Breakpoints.Current?.LostUpdates.Add(uuid);
        }
    }

    /// <summary>The outcome of an action on a held call or event, with its framework as the
    /// target.</summary>
    private static ActionOutcome Done(HeldMessage held, ActionContext context)
    {
        context.Details.Messages = [held.View];
        return ActionOutcome.Done with
        {
            Touched = [new(TargetKind.Framework, held.Framework.Id.Value)],
        };
    }

    private static ActionSentence? RefuseMissing(ActionContext context) =>
        Find(context) is null ? $"no message {context.Arguments.Integer(Number)} is held" : null;

    private static HeldMessage? Find(ActionContext context) =>
        context.Simulator.Messages.Find(context.Arguments.Integer(Number));
}
