using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Executor;

namespace MesosMock.Simulation.Agents;

/// <summary>Passes the calls of real executors to their connections (src/slave/http.cpp,
/// Http::executor).</summary>
internal sealed class ExecutorCalls(Simulator simulator)
{
    private readonly Dictionary<(AgentId, FrameworkId, ExecutorId), ExecutorConnection>
        _connections = [];

    /// <summary>Validates an executor's call (src/common/validation.cpp,
    /// validateExecutorCall).</summary>
    /// <returns>The error; null if the call is valid.</returns>
    public static string? Validate(Call call) => call.Type switch
    {
        null => "Expecting 'type' to be present",
        CallType.Subscribe when call.Subscribe is null => "Expecting 'subscribe' to be present",
        CallType.Message when call.Message is null => "Expecting 'message' to be present",
        CallType.Update => call.Update is { } update
            ? ValidateStatus(call, update.Status)
            : "Expecting 'update' to be present",
        _ => null,
    };

    /// <summary>Validates the task status in an executor's call.</summary>
    /// <returns>The error; null if the status is valid.</returns>
    public static string? ValidateStatus(Call call, TaskStatusInfo status)
    {
        var sender = $"executor {call.ExecutorId.Value} of framework {call.FrameworkId.Value}";
        return status switch
        {
            { Uuid: null } => "Expecting 'uuid' to be present",
            { Uuid: { } uuid } when CallValidation.ValidateUuid(uuid) is { } mistake => mistake,
            { ExecutorId: { } id } when id != call.ExecutorId =>
                $"ExecutorID in Call: {call.ExecutorId.Value} does not match ExecutorID in "
                    + $"TaskStatus: {id.Value}",
            { Source: not TaskStatusSource.Executor } =>
                $"Received Call from {sender} with invalid source, expecting 'SOURCE_EXECUTOR'",
            { State: TaskState.Staging } =>
                $"Received TASK_STAGING from {sender} which is not allowed",
            { CheckStatus: { } check } => ValidateCheck(check),
            _ => null,
        };
    }

    /// <summary>Why an agent refuses a well-formed executor call; null if it accepts the call.
    /// Changes nothing.</summary>
    public static CallReply? Refuse(AgentId agentId, Call call, Simulator simulator)
    {
        if (simulator.RealTasks?.Calls.Find(agentId, call) is { } connection)
        {
            if (call.Type == CallType.Subscribe)
            {
                return null;
            }

            if (!connection.IsRegistered)
            {
                return CallReply.Forbidden("Executor is not subscribed");
            }

            return call.Type == CallType.Unknown ? CallReply.NotImplemented() : null;
        }

        var knowsFramework = simulator.AgentTable.TryFind(agentId, out var agent)
            && agent.Frameworks.Any(framework => framework.Id == call.FrameworkId);
        return CallReply.BadRequest(
            knowsFramework ? "Executor cannot be found" : "Framework cannot be found");
    }

    public void Add(ExecutorConnection connection) => _connections[KeyOf(connection)] = connection;

    /// <summary>Forgets an executor's connection, unless a newer executor has its id.</summary>
    public void Remove(ExecutorConnection connection)
    {
        if (_connections.GetValueOrDefault(KeyOf(connection)) == connection)
        {
            _connections.Remove(KeyOf(connection));
        }
    }

    public ExecutorConnection? Find(AgentId agentId, Call call) =>
        _connections.GetValueOrDefault((agentId, call.FrameworkId, call.ExecutorId));

    public ExecutorConnection? FindByStream(string streamId) =>
        _connections.Values.FirstOrDefault(connection => connection.StreamId == streamId);

    public CallReply Handle(Command.Executor command)
    {
        var (agentId, streamId, call) = command;
        if (Refuse(agentId, call, simulator) is { } refusal)
        {
            // Close the refused executor's stream: the executor or its agent ended after the stream
            // was accepted.
            if (streamId is not null)
            {
                simulator.Emit(new Effect.EndExecutorStream(streamId));
            }

            return refusal;
        }

        var connection = Find(agentId, call)!; // not refused
        if (streamId is not null)
        {
            // The executor's call is a SUBSCRIBE, since no other call has a stream id.
            connection.Subscribe(streamId, call);
        }
        else if (call is { Type: CallType.Update, Update.Status: var status })
        {
            connection.OnUpdate(status);
        }
        else if (call is { Type: CallType.Message, Message.Data: var data })
        {
            simulator.Executors.Deliver(
                new Command.ExecutorMessage(call.FrameworkId, agentId, call.ExecutorId, data));
        }

        return CallReply.Accepted;
    }

    private static (AgentId, FrameworkId, ExecutorId) KeyOf(ExecutorConnection connection) =>
        (connection.Executor.Agent.Id, connection.Executor.Framework.Id, connection.Executor.Id);

    /// <summary>Validates the check status in an executor's update (src/common/validation.cpp,
    /// validateCheckStatusInfo).</summary>
    private static string? ValidateCheck(CheckStatusInfo check) => check switch
    {
        { Type: null } => "CheckStatusInfo must specify 'type'",
        { Type: CheckInfoType.Command, Command: null } =>
            "Expecting 'command' to be set for COMMAND check's status",
        { Type: CheckInfoType.Http, Http: null } =>
            "Expecting 'http' to be set for HTTP check's status",
        { Type: CheckInfoType.Tcp, Tcp: null } =>
            "Expecting 'tcp' to be set for TCP check's status",
        { Type: CheckInfoType.Unknown } => "'UNKNOWN' is not a valid check's status type",
        _ => null,
    };
}
