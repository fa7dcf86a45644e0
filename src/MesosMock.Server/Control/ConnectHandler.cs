using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>connect</c>, which tells a test what it must know about a mock
/// that it has not started.</summary>
internal sealed class ConnectHandler(EndpointServices services)
{
    public const string Route = "/connect";

    public Task<ControlAnswer?> AnswerAsync(HttpContext context) =>
        Task.FromResult<ControlAnswer?>(Answer(context));

    /// <summary>Answers at the port of a master whose control API has another one.</summary>
    public Task ReferToPortAsync(HttpContext context)
    {
        context.Response.Headers[SharedCluster.Header] = services.ClusterId;
        if (ControlPath.Of(context).Route == Route)
        {
            services.Urls.HasReferred = true;
        }

        var url = $"{services.Urls.OfControl(context)}{ControlEndpoint.Path}";
        return Refer(context, url).SendAsync(context);
    }

    /// <summary>Tells a client where the control API is, in place of running its route.</summary>
    public ControlAnswer Refer(HttpContext context, string controlUrl)
    {
        var path = ControlPath.Of(context);
        var isConnect = path.Route == Route;
        var status = isConnect ? StatusCodes.Status200OK : StatusCodes.Status421MisdirectedRequest;
        return path.RefusePrefix() ?? ControlAnswer.Create(WriteMembers, status);

        void WriteMembers(Utf8JsonWriter json)
        {
            if (!isConnect)
            {
                json.WriteString("error"u8, $"the control API is at {controlUrl}");
                json.WriteStrings("nearest", []);
            }

            json.WriteString("control_url"u8, controlUrl);
            WriteAddresses(context, json);
        }
    }

    private ControlAnswer Answer(HttpContext context)
    {
        // A referral names the mock's own port, which a port mapping may give to another mock.
        if (SharedCluster.NamesOther(context, services))
        {
            return ControlAnswer.Refuse(
                StatusCodes.Status409Conflict,
                "another mock answers at this control port, as behind mapped ports; connect to the "
                    + "URL of the right control port");
        }

        return ControlAnswer.Create(json =>
        {
            json.WriteStrings("warnings", services.Options.Differences);
            WriteAddresses(context, json);
        });
    }

    private void WriteAddresses(HttpContext context, Utf8JsonWriter json)
    {
        json.WriteString("own_path"u8, ControlPath.Of(context).Prefix);
        if (!services.IsAtMaster)
        {
            json.WriteString("url"u8, services.Urls.OfMaster(context));
        }
    }
}
