using System.Net;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/help</c> and all paths below it (3rdparty/libprocess/src/help.cpp, Help::help): Markdown for
/// curl and HTTPie, an HTML page for others. Differs from Mesos: the page shows the raw Markdown.
/// </summary>
internal sealed class HelpEndpoint
{
    private const string Markdown = "text/x-markdown";

    // Help texts by libprocess process, such as "master", then by the rest of the endpoint's path.
    private readonly SortedDictionary<string, SortedDictionary<string, string>> _helps =
        new(StringComparer.Ordinal);

    public HelpEndpoint()
    {
        foreach (var row in EndpointTable.OfMaster)
        {
            // The path "/master/machine/up" has the process "master" and the name "/machine/up".
            var parts = row.Path.Split('/', 3);
            var process = parts[1];
            var name = $"/{parts.ElementAtOrDefault(2)}";
            _helps.TryAdd(process, new(StringComparer.Ordinal));
            _helps[process].Add(name, Document(process, name, row));
        }
    }

    public Task HandleAsync(HttpContext context)
    {
        var parts = RequestPath.Of(context)
            .Split('/', 3, StringSplitOptions.RemoveEmptyEntries);
        if (parts.Length == 1 && RequestQuery.Of(context)["format"] == "json")
        {
            return JsonResponse.SendObjectAsync(context, WriteAll);
        }

        if (Find(parts) is { } document)
        {
            return SendAsync(context, document);
        }

        var error = $"No help available for '/{string.Join('/', parts[1..])}'.\n";
        return PlainResponse.SendText(context, StatusCodes.Status400BadRequest, error);
    }

    private static string Document(string process, string name, EndpointRow row)
    {
        var shortUsage = process == "master" ? $">        {name}\n" : "";
        var usage = $"{shortUsage}>        {row.Path}\n";
        return $"### USAGE ###\n{usage}\n### TL;DR; ###\n{row.Help}\n";
    }

    /// <param name="parts">"help", then optionally a process and one of its endpoints.</param>
    private string? Find(string[] parts)
    {
        if (parts.Length == 1)
        {
            return "## HELP\n"
                + string.Concat(_helps.Keys.Select(id => $"> [/{id}][{id}]\n"))
                + "\n"
                + string.Concat(_helps.Keys.Select(id => $"[{id}]: help/{id}\n"));
        }

        var process = parts[1];
        if (!_helps.TryGetValue(process, out var names))
        {
            return null;
        }

        if (parts.Length == 2)
        {
            var paths = names.Keys.Select(name => (process + name).TrimEnd('/')).ToArray();
            return $"## `/{process}` ##\n"
                + string.Concat(paths.Select(path => $"> [/{path}][{path}]\n"))
                + "\n"
                + string.Concat(paths.Select(path => $"[{path}]: {path}\n"));
        }

        var endpoint = "/" + parts[2];
        return names.TryGetValue(endpoint, out var document) ? document + "\n" : null;
    }

    private static Task SendAsync(HttpContext context, string document)
    {
        var agent = context.Request.Headers.UserAgent.ToString();
        var isBrowser = !agent.StartsWith("curl", StringComparison.Ordinal)
            && !agent.StartsWith("HTTPie", StringComparison.Ordinal);
        var text = isBrowser
            ? "<!DOCTYPE html><html><head><title>Help</title></head><body><pre>"
                + WebUtility.HtmlEncode(document) + "</pre></body></html>"
            : document;
        var contentType = isBrowser ? "text/html; charset=utf-8" : Markdown;
        return PlainResponse.SendAsync(
            context, StatusCodes.Status200OK, contentType, Encoding.UTF8.GetBytes(text));
    }

    private void WriteAll(ref JsonOutput json)
    {
        json.Name("processes"u8);
        JsonResponse.WriteObjects(_helps, WriteProcess, ref json);
    }

    private static void WriteProcess(
        KeyValuePair<string, SortedDictionary<string, string>> process, ref JsonOutput json)
    {
        Json.Member("id"u8, process.Key, ref json);
        json.Name("endpoints"u8);
        JsonResponse.WriteObjects(process.Value, WriteEndpoint, ref json);
    }

    private static void WriteEndpoint(KeyValuePair<string, string> endpoint, ref JsonOutput json)
    {
        Json.Member("name"u8, endpoint.Key, ref json);
        Json.Member("text"u8, endpoint.Value, ref json);
    }
}
