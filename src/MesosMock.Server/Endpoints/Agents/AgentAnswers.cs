using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Agent;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>The answers to calls (src/slave/http.cpp).</summary>
internal sealed class AgentAnswers(EndpointServices services, HttpContext context)
{
    /// <summary>Answers a valid call.</summary>
    /// <returns>A response, or a reply in plain text.</returns>
    public async ValueTask<(CallReply Reply, Response? Response)> OfAsync(Call call)
    {
        if (call is { Type: CallType.SetLoggingLevel, SetLoggingLevel: { } set })
        {
            return (await SetLevelAsync(set), null);
        }

        var agent = await AgentReader.ReadAsync(services, context);
        return call switch
        {
            { Type: CallType.ListFiles, ListFiles: { } list } => List(agent, list),
            { Type: CallType.ReadFile, ReadFile: { } read } => Read(agent, read),
            _ => Answer(call, agent) is { } response
                ? (CallReply.Done, response)
                : (CallReply.NotImplemented(), null),
        };
    }

    private Response? Answer(Call call, AgentProcessView agent) => call.Type switch
    {
        CallType.GetHealth => new()
        {
            Type = ResponseType.GetHealth,
            GetHealth = new() { Healthy = true },
        },
        CallType.GetFlags => new()
        {
            Type = ResponseType.GetFlags,
            GetFlags = new()
            {
                Flags = [.. AgentFlags.Of(agent, services.Options.LogFile)
                    .Select(flag => new Flag { Name = flag.Key, Value = flag.Value })],
            },
        },
        CallType.GetVersion => new()
        {
            Type = ResponseType.GetVersion,
            GetVersion = new() { VersionInfo = MasterBuild.Of(services.Version) },
        },
        CallType.GetMetrics => new()
        {
            Type = ResponseType.GetMetrics,
            GetMetrics = new()
            {
                Metrics = [.. MetricGroup.Sort(AgentMetrics.Of(agent)).Select(metric =>
                    new Metric { Name = metric.Prefix + metric.Name, Value = metric.Value })],
            },
        },
        CallType.GetLoggingLevel => new()
        {
            Type = ResponseType.GetLoggingLevel,
            GetLoggingLevel = new() { Level = agent.LoggingLevel },
        },
        CallType.GetContainers => new()
        {
            Type = ResponseType.GetContainers,
            GetContainers = AgentMessages.Containers(
                agent, call.GetContainers?.ShowNested == true),
        },
        CallType.GetAgent => new()
        {
            Type = ResponseType.GetAgent,
            GetAgent = AgentMessages.Agent(agent),
        },
        CallType.GetOperations => new()
        {
            Type = ResponseType.GetOperations,
            GetOperations = new() { Operations = OperatorAnswers.OperationsOf(agent.Agent) },
        },
        CallType.GetResourceProviders => new()
        {
            Type = ResponseType.GetResourceProviders,
            GetResourceProviders = new(),
        },
        _ => AnswerState(call, agent),
    };

    private static Response? AnswerState(Call call, AgentProcessView agent) => call.Type switch
    {
        CallType.GetState => new()
        {
            Type = ResponseType.GetState,
            GetState = new()
            {
                GetTasks = AgentMessages.Tasks(agent),
                GetExecutors = AgentMessages.Executors(agent),
                GetFrameworks = AgentMessages.Frameworks(agent),
            },
        },
        CallType.GetTasks => new()
        {
            Type = ResponseType.GetTasks,
            GetTasks = AgentMessages.Tasks(agent),
        },
        CallType.GetExecutors => new()
        {
            Type = ResponseType.GetExecutors,
            GetExecutors = AgentMessages.Executors(agent),
        },
        CallType.GetFrameworks => new()
        {
            Type = ResponseType.GetFrameworks,
            GetFrameworks = AgentMessages.Frameworks(agent),
        },
        _ => null,
    };

    private (CallReply Reply, Response? Response) List(
        AgentProcessView agent, ListFilesCall call) =>
        new FileCalls(new SandboxFiles(agent, services.Options)).List(call.Path) is { } found
            ? (CallReply.Done, new()
            {
                Type = ResponseType.ListFiles,
                ListFiles = new() { FileInfos = found },
            })
            : (CallReply.NotFound(""), null);

    private (CallReply Reply, Response? Response) Read(AgentProcessView agent, ReadFileCall call)
    {
        var files = new FileCalls(new SandboxFiles(agent, services.Options));
        return files.Read(call.Path, call.Offset, call.Length, out var part) is { } refusal
            ? (refusal, null)
            : (CallReply.Done, new()
            {
                Type = ResponseType.ReadFile,
                ReadFile = new() { Size = (ulong)part.Size, Data = new(part.Data) },
            });
    }

    /// <summary>All processes of the mock have one level.</summary>
    private ValueTask<CallReply> SetLevelAsync(SetLoggingLevelCall set) =>
        services.OperateAsync(new()
        {
            Type = Protocol.V1.Master.CallType.SetLoggingLevel,
            SetLoggingLevel = new() { Level = set.Level, Duration = set.Duration },
        });
}
