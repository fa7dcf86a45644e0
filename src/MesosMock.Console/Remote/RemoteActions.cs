using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;

namespace MesosMock.Console.Remote;

internal sealed class RemoteActions(HttpClient http, RemoteAddress address)
{
    /// <summary>Runs a line. Returns the same reply as a local cluster, or a refusal if the mock
    /// does not answer.</summary>
    public async Task<CallReply> ActAsync(string line, CancellationToken cancellation)
    {
        var (status, answer, problem) = await PostAsync(
            "actions", json => json.WriteString("action"u8, line), cancellation)
            .ConfigureAwait(false);
        if (status == HttpStatusCode.OK && answer.TryGetProperty("seq", out _))
        {
            var result = ReadResult(answer);
            return new(200, result.Effect, new ReplyContent.Action(result));
        }

        var refusal = new ActionRefusal((int)status, problem, ReadNearest(answer));
        return new((int)status, problem, new ReplyContent.Refusal(refusal));
    }

    public async Task<IReadOnlyList<string?>> CheckAsync(
        IReadOnlyList<string> lines, CancellationToken cancellation)
    {
        var (reasons, problem) = await AskAsync("reasons", lines, cancellation)
            .ConfigureAwait(false);
        return reasons ?? [.. lines.Select(_ => problem)];
    }

    public async Task<IReadOnlyList<string?>> ForetellAsync(
        IReadOnlyList<string> lines, CancellationToken cancellation)
    {
        var (forecasts, _) = await AskAsync("forecasts", lines, cancellation).ConfigureAwait(false);
        return forecasts ?? new string?[lines.Count];
    }

    private async Task<(string?[]? Texts, string Problem)> AskAsync(
        string name, IReadOnlyList<string> lines, CancellationToken cancellation)
    {
        var (status, answer, problem) = await PostAsync(
            "check", json => Write(lines, json), cancellation).ConfigureAwait(false);
        return status == HttpStatusCode.OK && answer.TryGetProperty(name, out var texts)
            ? ([.. texts.EnumerateArray().Select(text => text.GetString())], "")
            : (null, problem);
    }

    private static void Write(IReadOnlyList<string> lines, Utf8JsonWriter json)
    {
        json.WriteStartArray("lines"u8);
        foreach (var line in lines)
        {
            json.WriteStringValue(line);
        }

        json.WriteEndArray();
    }

    private static ActionResult ReadResult(JsonElement answer) => new(
        answer.GetProperty("seq").GetInt64(),
        TextOf(answer, "action"),
        TextOf(answer, "effect"),
        [
            .. answer.GetProperty("touched").EnumerateArray().Select(one => new TouchedTarget(
                WordOf<TargetKind>(one, "kind"), TextOf(one, "id"))),
        ],
        WordOf<UndoKind>(answer, "undo"),
        answer.GetProperty("undo_action").GetString());

    private static string[] ReadNearest(JsonElement answer) =>
        answer.ValueKind == JsonValueKind.Object
        && answer.TryGetProperty("nearest", out var nearest)
            ? [.. nearest.EnumerateArray().Select(name => name.GetString() ?? "")]
            : [];

    private static string TextOf(JsonElement element, string name) =>
        element.GetProperty(name).GetString() ?? "";

    // A newer mock may send values that this console does not know.
    private static T WordOf<T>(JsonElement element, string name)
        where T : struct, Enum =>
        Enum.TryParse<T>(TextOf(element, name), ignoreCase: true, out var value) ? value : default;

    /// <summary>The status, the response, and an error message unless it is 200.</summary>
    private async Task<(HttpStatusCode Status, JsonElement Answer, string Problem)> PostAsync(
        string path, Action<Utf8JsonWriter> write, CancellationToken cancellation)
    {
        var body = new MemoryStream();
        using (var json = new Utf8JsonWriter(body))
        {
            json.WriteStartObject();
            write(json);
            json.WriteEndObject();
        }

        using var content = new ByteArrayContent(body.ToArray());
        content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        try
        {
            using var response = await http.PostAsync(address.Of(path), content, cancellation)
                .ConfigureAwait(false);
            using var answer = JsonDocument.Parse(await response.Content
                .ReadAsByteArrayAsync(cancellation).ConfigureAwait(false));
            return answer.RootElement.ValueKind == JsonValueKind.Object
                ? (response.StatusCode, answer.RootElement.Clone(), ProblemOf(answer.RootElement))
                : throw new JsonException("the answer is no object");
        }
        catch (Exception error) when (error is HttpRequestException or JsonException or IOException
            || (error is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            return (HttpStatusCode.ServiceUnavailable, default, address.Explain(error));
        }
    }

    private string ProblemOf(JsonElement answer) =>
        answer.TryGetProperty("error", out var error)
            ? error.GetString() ?? ""
            : $"{address.Text} sent an unknown response";
}
