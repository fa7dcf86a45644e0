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
        "POST" => relay.RelayBodyAsync(context, Read),
        _ => RemoveAsync(context),
    };

    private static Call? Read(string body, out string problem)
    {
        var text = $"set quota request JSON '{body}': ";
        var request = FormJson.Read<QuotaRequest>(
            body,
            list: null,
            out problem,
            malformed: "Failed to parse " + text,
            invalid: "Failed to validate " + text);
        if (request is null)
        {
            return null;
        }

        return new Call { Type = CallType.SetQuota, SetQuota = new() { QuotaRequest = request } };
    }

    private async Task RemoveAsync(HttpContext context)
    {
        var path = RequestPath.Of(context);
        if (!path.StartsWith(MasterPath, StringComparison.Ordinal))
        {
            path = MasterPath + path;
        }

        // The path is /master/quota/ROLE, and the role may contain slashes.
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

        if (reply.Content is not ReplyContent.NoQuota)
        {
            await PlainResponse.SendReply(context, reply);
            return;
        }

        // Unlike the REMOVE_QUOTA call, /quota names the path in its errors, and has a separate
        // error for an unknown role.
        var error = relay.IsWhitelisted(role)
            ? $"Failed to remove quota for path '{path}': Role '{role}' has no quota set"
            : $"Failed to validate remove quota request for path '{path}': Unknown role '{role}'";
        await PlainResponse.SendText(context, reply.Status, error);
    }
}

/// <summary><c>/weights</c> (src/master/weights_handler.cpp).</summary>
internal sealed class WeightsEndpoint(OperatorRelay relay)
{
    public Task HandleAsync(HttpContext context) => HttpMethods.IsGet(context.Request.Method)
        ? relay.ShowAsync(context, CallType.GetWeights, Write)
        : relay.RelayBodyAsync(context, Read);

    private static void Write(Response response, ref JsonOutput json) => JsonResponse.WriteObjects(
        response.GetWeights?.WeightInfos ?? default,
        static (info, ref json) =>
        {
            Json.Member("role"u8, info.Role, ref json);
            Json.Member("weight"u8, info.Weight, ref json);
        },
        ref json);

    private static Call? Read(string body, out string problem)
    {
        var weights = FormJson.Read<UpdateWeightsCall>(
            body,
            "weight_infos",
            out problem,
            $"Failed to parse update weights request JSON '{body}': ",
            $"Failed to convert weights JSON array to protobuf '{body}': ");
        if (weights is null)
        {
            return null;
        }

        return new Call { Type = CallType.UpdateWeights, UpdateWeights = weights };
    }
}

/// <summary>
/// <c>/maintenance/schedule</c> and <c>/maintenance/status</c> (src/master/http.cpp,
/// Master::Http::maintenanceSchedule and maintenanceStatus).
/// </summary>
internal sealed class MaintenanceEndpoint(OperatorRelay relay)
{
    public Task ScheduleAsync(HttpContext context) => HttpMethods.IsGet(context.Request.Method)
        ? relay.ShowAsync(context, CallType.GetMaintenanceSchedule, WriteSchedule)
        : relay.RelayBodyAsync(context, Read);

    public Task StatusAsync(HttpContext context) => relay.ShowAsync(
        context,
        CallType.GetMaintenanceStatus,
        static (response, ref json) =>
            SortedJson.Write(response.GetMaintenanceStatus?.Status, ref json));

    private static void WriteSchedule(Response response, ref JsonOutput json) =>
        SortedJson.Write(response.GetMaintenanceSchedule?.Schedule, ref json);

    private static Call? Read(string body, out string problem)
    {
        if (FormJson.Read<Schedule>(body, list: null, out problem) is not { } schedule)
        {
            return null;
        }

        return new Call
        {
            Type = CallType.UpdateMaintenanceSchedule,
            UpdateMaintenanceSchedule = new() { Schedule = schedule },
        };
    }
}

/// <summary>Turns the bodies posted to the older operator endpoints into v1 calls
/// (src/master/http.cpp).</summary>
internal static class OperatorForms
{
    private const string FrameworkKey = "frameworkId";
    private const string InBody = "query parameter in the request body";

    /// <summary>Turns the list of machines posted to <c>/machine/down</c> into an operator
    /// call.</summary>
    public static Call? MachinesDown(string body, out string problem)
    {
        var machines = FormJson.Read<StartMaintenanceCall>(body, "machines", out problem);
        if (machines is null)
        {
            return null;
        }

        return new Call { Type = CallType.StartMaintenance, StartMaintenance = machines };
    }

    /// <summary>Turns the list of machines posted to <c>/machine/up</c> into an operator
    /// call.</summary>
    public static Call? MachinesUp(string body, out string problem)
    {
        var machines = FormJson.Read<StopMaintenanceCall>(body, "machines", out problem);
        if (machines is null)
        {
            return null;
        }

        return new Call { Type = CallType.StopMaintenance, StopMaintenance = machines };
    }

    /// <summary>Turns the form posted to <c>/teardown</c> into an operator call.</summary>
    public static Call? Teardown(string body, out string problem)
    {
        if (ReadForm(body, out problem, FrameworkKey) is not { } form)
        {
            return null;
        }

        return new Call
        {
            Type = CallType.Teardown,
            Teardown = new() { FrameworkId = new(form[FrameworkKey]) },
        };
    }

    /// <summary>Turns the form posted to <c>/reserve</c> into an operator call. The resources may
    /// already be reserved for another role.</summary>
    public static Call? Reserve(string body, out string problem)
    {
        const string ErrorStart = "Error parsing";
        const string Source = "source";
        if (ReadForm(body, out problem, WireNames.AgentFormKey, "resources") is not { } form)
        {
            return null;
        }

        if (ReadResources(form, "resources", ErrorStart, out problem) is not { } resources)
        {
            return null;
        }

        Repeated<Resource>? source = form.ContainsKey(Source)
            ? ReadResources(form, Source, ErrorStart, out problem)
            : [];
        if (source is null)
        {
            return null;
        }

        return new Call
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

    /// <summary>Turns the form posted to <c>/unreserve</c> into an operator call.</summary>
    public static Call? Unreserve(string body, out string problem) =>
        ReadOperation(body, "resources", out problem, (agentId, resources) => new Call
        {
            Type = CallType.UnreserveResources,
            UnreserveResources = new() { AgentId = agentId, Resources = resources },
        });

    /// <summary>Turns the form posted to <c>/create-volumes</c> into an operator call.</summary>
    public static Call? CreateVolumes(string body, out string problem) =>
        ReadOperation(body, "volumes", out problem, (agentId, volumes) => new Call
        {
            Type = CallType.CreateVolumes,
            CreateVolumes = new() { AgentId = agentId, Volumes = volumes },
        });

    /// <summary>Turns the form posted to <c>/destroy-volumes</c> into an operator call.</summary>
    public static Call? DestroyVolumes(string body, out string problem) =>
        ReadOperation(body, "volumes", out problem, (agentId, volumes) => new Call
        {
            Type = CallType.DestroyVolumes,
            DestroyVolumes = new() { AgentId = agentId, Volumes = volumes },
        });

    /// <summary>Parses a form body that has an agent id, and resources in the given
    /// parameter.</summary>
    private static Call? ReadOperation(
        string body, string key, out string problem, Func<AgentId, Repeated<Resource>, Call> create)
    {
        if (ReadForm(body, out problem, WireNames.AgentFormKey, key) is not { } form)
        {
            return null;
        }

        var resources = ReadResources(form, key, "Error in parsing", out problem);
        return resources is null ? null : create(AgentOf(form), resources.Value);
    }

    /// <summary>Parses a form body and checks that it has the required parameters.</summary>
    private static Dictionary<string, string>? ReadForm(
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

    /// <summary>Parses a JSON list of resources by wrapping it in a protobuf message with no other
    /// field.</summary>
    private static Repeated<Resource>? ReadResources(
        Dictionary<string, string> form, string key, string errorStart, out string problem)
    {
        var prefix = $"{errorStart} '{key}' {InBody}: ";
        var wrapper = FormJson.Read<OfferOperationUnreserve>(
            form[key], "resources", out problem, malformed: prefix, invalid: prefix);
        return wrapper?.Resources;
    }

    private static AgentId AgentOf(Dictionary<string, string> form) =>
        new(form[WireNames.AgentFormKey]);
}
