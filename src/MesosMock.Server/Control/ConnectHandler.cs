using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>connect</c>, which tells a test what it must know about a mock
/// that it has not started.</summary>
internal sealed class ConnectHandler(EndpointServices services)
{
    public const string Route = "/connect";

    public Task<ControlAnswer?> AnswerAsync(HttpContext context)
    {
        var answer = ControlAnswer.Create(json =>
        {
            json.WriteStrings("warnings", services.Options.Differences);
            json.WriteString("own_path"u8, ControlPath.Of(context).Prefix);
            if (!services.IsAtMaster)
            {
                json.WriteString("url"u8, services.Urls.OfMaster(context));
            }
        });
        return Task.FromResult<ControlAnswer?>(answer);
    }

    /// <summary>Answers at the port of a master whose control API has another one.</summary>
    public Task ReferAsync(HttpContext context)
    {
        var path = ControlPath.Of(context);
        var url = $"{services.Urls.OfControl(context)}{ControlEndpoint.Path}";
        var answer = path.RefusePrefix() ?? (path.Route == Route
            ? ControlAnswer.Create(json =>
            {
                json.WriteString("own_path"u8, path.Prefix);
                json.WriteString("control_url"u8, url);
            })
            : ControlAnswer.Refuse(
                StatusCodes.Status421MisdirectedRequest, $"the control API is at {url}"));
        return answer.SendAsync(context);
    }
}
