using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Agent;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>The answers to calls of an agent's v1 API (src/slave/http.cpp).</summary>
internal sealed class AgentAnswers(EndpointServices services, HttpContext context)
{
    /// <summary>Answers a valid call.</summary>
    /// <returns>A response, or a reply in plain text.</returns>
    public async ValueTask<(CallReply Reply, Response? Response)> AnswerAsync(Call call)
    {
        if (call is { Type: CallType.SetLoggingLevel, SetLoggingLevel: { } set })
        {
            return (await SetLevelAsync(set), null);
        }

        if (call.Type is CallType.ListFiles or CallType.ReadFile
            && services.RefuseSandboxes(context) is { } refusal)
        {
            return (refusal, null);
        }

        var agent = await AgentReader.ReadAsync(services, context);
        var (reply, response) = call switch
        {
            { Type: CallType.ListFiles, ListFiles: { } list } => List(FilesOf(agent), list),
            { Type: CallType.ReadFile, ReadFile: { } read } => Read(FilesOf(agent), read),
            _ when Respond(call, agent) is { } known => (CallReply.Done, known),
            _ => (CallReply.NotImplemented(), null),
        };

        if (response is null)
        {
            return (reply, null);
        }

        // A response type has the same name as the call type that it answers.
        var type = Enum.Parse<ResponseType>($"{call.Type}");
        return (reply, response with { Type = type });
    }

    private Response? Respond(Call call, AgentProcessView agent) => call.Type switch
    {
        CallType.GetHealth => new() { GetHealth = new() { Healthy = true } },
        CallType.GetFlags => new() { GetFlags = new() { Flags = [.. ListFlags(agent)] } },
        CallType.GetVersion =>
            new() { GetVersion = new() { VersionInfo = MasterBuild.Of(services.Version) } },
        CallType.GetMetrics => new() { GetMetrics = new() { Metrics = [.. ListMetrics(agent)] } },
        CallType.GetLoggingLevel =>
            new() { GetLoggingLevel = new() { Level = agent.LoggingLevel } },
        CallType.GetContainers => new()
        {
            GetContainers = AgentMessages.Containers(agent, call.GetContainers?.ShowNested == true),
        },
        CallType.GetAgent => new() { GetAgent = AgentMessages.Agent(agent) },
        CallType.GetOperations => new()
        {
            GetOperations = new() { Operations = OperatorAnswers.OperationsOf(agent.Agent) },
        },
        CallType.GetResourceProviders => new() { GetResourceProviders = new() },
        CallType.GetState => new()
        {
            GetState = new()
            {
                GetTasks = AgentMessages.Tasks(agent),
                GetExecutors = AgentMessages.Executors(agent),
                GetFrameworks = AgentMessages.Frameworks(agent),
            },
        },
        CallType.GetTasks => new() { GetTasks = AgentMessages.Tasks(agent) },
        CallType.GetExecutors => new() { GetExecutors = AgentMessages.Executors(agent) },
        CallType.GetFrameworks => new() { GetFrameworks = AgentMessages.Frameworks(agent) },
        _ => null,
    };

    private IEnumerable<Flag> ListFlags(AgentProcessView agent) =>
        AgentFlags.Collect(agent, services.Options)
            .Select(flag => new Flag { Name = flag.Key, Value = flag.Value });

    private static IEnumerable<Metric> ListMetrics(AgentProcessView agent)
    {
        foreach (var (prefix, name, value) in MetricGroup.Sort(AgentMetrics.Collect(agent)))
        {
            yield return new Metric { Name = prefix + name, Value = value };
        }
    }

    private FileCalls FilesOf(AgentProcessView agent) =>
        new(new SandboxFiles(agent, services));

    private static (CallReply, Response?) List(FileCalls files, ListFilesCall call)
    {
        if (files.List(call.Path) is not { } entries)
        {
            return (CallReply.NotFound(""), null);
        }

        return (CallReply.Done, new Response { ListFiles = new() { FileInfos = entries } });
    }

    private static (CallReply, Response?) Read(FileCalls files, ReadFileCall call)
    {
        if (files.Read(call.Path, call.Offset, call.Length, out var part) is { } refusal)
        {
            return (refusal, null);
        }

        var response = new Response
        {
            ReadFile = new() { Size = (ulong)part.Size, Data = new(part.Data) },
        };
        return (CallReply.Done, response);
    }

    /// <summary>Sets the logging level, which all masters and agents of the mock share.</summary>
    private ValueTask<CallReply> SetLevelAsync(SetLoggingLevelCall set) =>
        services.OperateAsync(new()
        {
            Type = Protocol.V1.Master.CallType.SetLoggingLevel,
            SetLoggingLevel = new() { Level = set.Level, Duration = set.Duration },
        });
}
