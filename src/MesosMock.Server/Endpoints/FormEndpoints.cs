using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Maintenance;
using MesosMock.Protocol.V1.Master;
using MesosMock.Protocol.V1.Quota;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary><c>/quota</c> (src/master/quota_handler.cpp), the older way to set quota.</summary>
internal sealed class QuotaEndpoint(OperatorRelay relay)
{
    private const string MasterPath = "/master";

    public Task HandleAsync(HttpContext context) => context.Request.Method switch
    {
        "GET" => relay.ShowAsync(
            context,
            CallType.GetQuota,
            static (response, ref json) => SortedJson.Write(response.GetQuota?.Status, ref json)),
        "POST" => relay.TakeAsync(context, Read),
        _ => RemoveAsync(context),
    };

    private static Call? Read(string body, out string problem)
    {
        var text = $"set quota request JSON '{body}': ";
        return FormJson.Read<QuotaRequest>(
            body, null, out problem, "Failed to parse " + text, "Failed to validate " + text)
            is { } request
                ? new() { Type = CallType.SetQuota, SetQuota = new() { QuotaRequest = request } }
                : null;
    }

    private async Task RemoveAsync(HttpContext context)
    {
        var path = RequestPath.Of(context);
        if (!path.StartsWith(MasterPath, StringComparison.Ordinal))
        {
            path = MasterPath + path;
        }

        // The role is the rest of the path, including slashes.
        var tokens = path.Split('/', 4, StringSplitOptions.RemoveEmptyEntries);
        if (tokens.Length < 3)
        {
            var text = $"Failed to parse remove quota request for path '{path}': expected 3 "
                + $"tokens, found {tokens.Length} tokens";
            await PlainResponse.SendText(context, StatusCodes.Status400BadRequest, text);
            return;
        }

        var role = string.Join('/', tokens[2..]);
        var reply = await relay.AskAsync(context, new()
        {
            Type = CallType.RemoveQuota,
            RemoveQuota = new() { Role = role },
        });

        // The same text as for the call, but with the path in it.
        var body = reply.Body.Replace(
            "Failed to remove quota:",
            $"Failed to remove quota for path '{path}':",
            StringComparison.Ordinal);
        if (reply.Status == StatusCodes.Status400BadRequest && !relay.IsWhitelisted(role))
        {
            body = $"Failed to validate remove quota request for path '{path}': Unknown role "
                + $"'{role}'";
        }

        await PlainResponse.SendText(context, reply.Status, body);
    }
}

/// <summary><c>/weights</c> (src/master/weights_handler.cpp).</summary>
internal sealed class WeightsEndpoint(OperatorRelay relay)
{
    public Task HandleAsync(HttpContext context) => HttpMethods.IsGet(context.Request.Method)
        ? relay.ShowAsync(context, CallType.GetWeights, Write)
        : relay.TakeAsync(context, Read);

    private static void Write(Response response, ref JsonOutput json) => JsonResponse.WriteObjects(
        response.GetWeights?.WeightInfos ?? default,
        static (info, ref json) =>
        {
            Json.Member("role"u8, info.Role, ref json);
            Json.Member("weight"u8, info.Weight, ref json);
        },
        ref json);

    private static Call? Read(string body, out string problem) =>
        FormJson.Read<UpdateWeightsCall>(
            body,
            "weight_infos",
            out problem,
            $"Failed to parse update weights request JSON '{body}': ",
            $"Failed to convert weights JSON array to protobuf '{body}': ") is { } weights
                ? new() { Type = CallType.UpdateWeights, UpdateWeights = weights }
                : null;
}

/// <summary>
/// <c>/maintenance/schedule</c> and <c>/maintenance/status</c> (src/master/http.cpp,
/// Master::Http::maintenanceSchedule and maintenanceStatus).
/// </summary>
internal sealed class MaintenanceEndpoint(OperatorRelay relay)
{
    public Task ScheduleAsync(HttpContext context) => HttpMethods.IsGet(context.Request.Method)
        ? relay.ShowAsync(
            context,
            CallType.GetMaintenanceSchedule,
            static (response, ref json) =>
                SortedJson.Write(response.GetMaintenanceSchedule?.Schedule, ref json))
        : relay.TakeAsync(context, Read);

    public Task StatusAsync(HttpContext context) => relay.ShowAsync(
        context,
        CallType.GetMaintenanceStatus,
        static (response, ref json) =>
            SortedJson.Write(response.GetMaintenanceStatus?.Status, ref json));

    private static Call? Read(string body, out string problem) =>
        FormJson.Read<Schedule>(body, null, out problem) is { } schedule
            ? new()
            {
                Type = CallType.UpdateMaintenanceSchedule,
                UpdateMaintenanceSchedule = new() { Schedule = schedule },
            }
            : null;
}

/// <summary>The calls that forms make (src/master/http.cpp).</summary>
internal static class OperatorForms
{
    private const string FrameworkKey = "frameworkId";
    private const string InBody = "query parameter in the request body";

    /// <summary><c>/machine/down</c>: a list of machines.</summary>
    public static Call? MachinesDown(string body, out string problem) =>
        FormJson.Read<StartMaintenanceCall>(body, "machines", out problem) is { } machines
            ? new() { Type = CallType.StartMaintenance, StartMaintenance = machines }
            : null;

    /// <summary><c>/machine/up</c>: a list of machines.</summary>
    public static Call? MachinesUp(string body, out string problem) =>
        FormJson.Read<StopMaintenanceCall>(body, "machines", out problem) is { } machines
            ? new() { Type = CallType.StopMaintenance, StopMaintenance = machines }
            : null;

    /// <summary><c>/teardown</c>.</summary>
    public static Call? Teardown(string body, out string problem) =>
        Read(body, out problem, FrameworkKey) is { } form
            ? new()
            {
                Type = CallType.Teardown,
                Teardown = new() { FrameworkId = new(form[FrameworkKey]) },
            }
            : null;

    /// <summary><c>/reserve</c>. The resources may already be reserved for another role.</summary>
    public static Call? Reserve(string body, out string problem)
    {
        const string Start = "Error parsing";
        const string Source = "source";
        if (Read(body, out problem, WireNames.AgentFormKey, "resources") is not { } form
            || ReadResources(form, "resources", Start, out problem) is not { } resources)
        {
            return null;
        }

        Repeated<Resource>? source = form.ContainsKey(Source)
            ? ReadResources(form, Source, Start, out problem)
            : [];
        return source is null ? null : new()
        {
            Type = CallType.ReserveResources,
            ReserveResources = new()
            {
                AgentId = AgentOf(form),
                Resources = resources,
                Source = source.Value,
            },
        };
    }

    /// <summary><c>/unreserve</c>.</summary>
    public static Call? Unreserve(string body, out string problem) =>
        Read(body, "resources", out problem) is (var agentId, var resources)
            ? new()
            {
                Type = CallType.UnreserveResources,
                UnreserveResources = new() { AgentId = agentId, Resources = resources },
            }
            : null;

    /// <summary><c>/create-volumes</c>.</summary>
    public static Call? CreateVolumes(string body, out string problem) =>
        Read(body, "volumes", out problem) is (var agentId, var volumes)
            ? new()
            {
                Type = CallType.CreateVolumes,
                CreateVolumes = new() { AgentId = agentId, Volumes = volumes },
            }
            : null;

    /// <summary><c>/destroy-volumes</c>.</summary>
    public static Call? DestroyVolumes(string body, out string problem) =>
        Read(body, "volumes", out problem) is (var agentId, var volumes)
            ? new()
            {
                Type = CallType.DestroyVolumes,
                DestroyVolumes = new() { AgentId = agentId, Volumes = volumes },
            }
            : null;

    private static (AgentId AgentId, Repeated<Resource> Resources)? Read(
        string body, string key, out string problem) =>
        Read(body, out problem, WireNames.AgentFormKey, key) is { } form
        && ReadResources(form, key, "Error in parsing", out problem) is { } resources
            ? (AgentOf(form), resources)
            : null;

    /// <summary>Reads a form that must have some keys.</summary>
    private static Dictionary<string, string>? Read(
        string body, out string problem, params ReadOnlySpan<string> keys)
    {
        var form = new Dictionary<string, string>();
        if (QueryText.Read(body, form) is { } malformed)
        {
            problem = $"Unable to decode query string: {malformed}";
            return null;
        }

        foreach (var key in keys)
        {
            if (!form.ContainsKey(key))
            {
                problem = $"Missing '{key}' {InBody}";
                return null;
            }
        }

        problem = "";
        return form;
    }

    /// <summary>Any message whose only field is a list of resources can read one.</summary>
    private static Repeated<Resource>? ReadResources(
        Dictionary<string, string> form, string key, string start, out string problem)
    {
        var words = $"{start} '{key}' {InBody}: ";
        return FormJson.Read<OfferOperationUnreserve>(
            form[key], "resources", out problem, words, words)?.Resources;
    }

    private static AgentId AgentOf(Dictionary<string, string> form) =>
        new(form[WireNames.AgentFormKey]);
}
