using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MasterCall = MesosMock.Protocol.V1.Master.Call;
using MasterCallType = MesosMock.Protocol.V1.Master.CallType;

namespace MesosMock.Simulation.Journal;

internal static class CommandEntries
{
    public static JournalEntry Of(Command command, Simulator simulator) => command switch
    {
        Command.Subscribe subscribe => new()
        {
            Kind = JournalKind.Call,
            Type = "SUBSCRIBE",
            Framework = subscribe.Call.Subscribe?.FrameworkInfo.Name,
            Detail = subscribe.Call.FrameworkId?.Value,
        },
        Command.Knock knock => new()
        {
            Kind = JournalKind.Stream,
            Type = "attempt to subscribe",
            StreamChange = StreamChange.SubscribeAttempted,
            Framework = knock.Call.Subscribe?.FrameworkInfo.Name,
        },
        Command.Ask ask => new() { Kind = JournalKind.Operator, Type = $"read {ask.Endpoint}" },
        Command.AskAtAgent ask =>
            new() { Kind = JournalKind.Operator, Type = $"read {ask.Endpoint}", Agent = ask.Agent },
        Command.Scheduler scheduler => OfCall(
            scheduler.Call, NameOf(scheduler.Call.FrameworkId, simulator)),
        Command.AtDeposed { Call: var call, Master: var master } => new()
        {
            Kind = JournalKind.Stream,
            Type = $"{EnumNames<CallType>.Name(call.Type ?? CallType.Unknown)} without effect",
            StreamChange = StreamChange.CallAtDeposedMaster,
            Framework = call.Subscribe?.FrameworkInfo.Name ?? NameOf(call.FrameworkId, simulator),
            Detail = $"at the deposed master {master}",
        },
        Command.StreamClosed closed => new()
        {
            Kind = JournalKind.Stream,
            Type = "closed by client",
            StreamChange = StreamChange.ClosedByClient,
            Framework = simulator.FrameworkTable.FindByStream(closed.StreamId)?.Info.Name,
        },
        Command.Report report => new()
        {
            Kind = JournalKind.Lint,
            Type = report.Rule,
            Framework = report.Framework,
            State = report.SeverityName,
            Detail = report.Message,
        },
        Command.ShortenOutages { By: var span } => new()
        {
            Kind = JournalKind.Operator,
            Type = "skip of idle time",
            Detail = $"the outage is {SpanText.Rough(span)} shorter",
        },
        Command.SteerOffers { Agents: var agents } => new()
        {
            Kind = JournalKind.Operator,
            Type = "placement",
            Detail = $"offers {(agents is null ? "all agents" : Counts.Of(agents.Count, "agent"))}",
        },
        Command.StartAgent start => OfStandIn(start.Listener, "start"),
        Command.SignalAgent(var listener, var signal) =>
            OfStandIn(listener, $"{signal}".ToLowerInvariant()),
        _ => OfOtherCommand(command, simulator),
    };

    /// <summary>The journal entry of a refused scheduler call, with its status and the
    /// reason.</summary>
    public static JournalEntry OfRefusal(Call call, CallReply reply, Simulator simulator) => new()
    {
        Kind = JournalKind.Refusal,
        Type = EnumNames<CallType>.Name(call.Type ?? CallType.Unknown),
        Framework = NameOf(call.FrameworkId, simulator),
        Detail = $"{reply.Status} {reply.Body}",
    };

    public static JournalEntry Of(MasterCall call) => new()
    {
        Kind = JournalKind.Operator,
        Type = EnumNames<MasterCallType>.Name(call.Type ?? MasterCallType.Unknown),
    };

    /// <summary>The journal entry of a scheduler's call.</summary>
    /// <param name="call">The call.</param>
    /// <param name="framework">The caller's name; null if unknown.</param>
    public static JournalEntry OfCall(Call call, string? framework)
    {
        var entry = new JournalEntry
        {
            Kind = JournalKind.Call,
            Type = EnumNames<CallType>.Name(call.Type ?? CallType.Unknown),
            Framework = framework,
        };
        return call switch
        {
            { Accept: { } accept } => entry with
            {
                Count = accept.OfferIds.Count,
                Detail = accept.OfferIds.Count > 0 ? accept.OfferIds[0].Value : null,
                Operations = OperationTypes.Of(accept),
                LaunchedNames = TaskNames.LaunchedBy(accept).ConvertAll(task => task.Name),
            },
            { Decline: { } decline } => entry with { Count = decline.OfferIds.Count },
            { Kill: { } kill } => entry with
            {
                Task = kill.TaskId.Value,
                Agent = kill.AgentId?.Value,
            },
            { Acknowledge: { } acknowledge } => entry with
            {
                Task = acknowledge.TaskId.Value,
                Agent = acknowledge.AgentId.Value,
            },
            { Reconcile: { } reconcile } => entry with { Count = reconcile.Tasks.Count },
            _ => entry,
        };
    }

    private static JournalEntry OfStandIn(AgentEndPoint listener, string change) => new()
    {
        Kind = JournalKind.Operator,
        Type = $"{change} of mesos-agent",
        Detail = $"at {listener.Ip}:{listener.Port}",
    };

    private static JournalEntry OfOtherCommand(Command command, Simulator simulator)
    {
        if (simulator.RealTasks is { } real && ProcessEntries.OfCommand(command, real) is { } entry)
        {
            return entry;
        }

        return new()
        {
            Kind = JournalKind.Operator,
            Type = command.GetType().Name,
            Detail = command is Command.Reconfigure ? "(the mock has applied its settings)" : null,
        };
    }

    private static string? NameOf(FrameworkId? frameworkId, Simulator simulator) =>
        frameworkId is { Value: not null } id ? simulator.FrameworkTable.NameOf(id) : null;
}
