using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Demo.MesosApi;

/// <summary>Sends calls to a master over HTTP and reports the outcome of each.</summary>
internal sealed class MasterClient(HttpClient http, DemoOptions options)
{
    private const string StreamHeader = "Mesos-Stream-Id";
    private const string SchedulerPath = "api/v1/scheduler";
    private const string OperatorPath = "api/v1";

    public MasterFinder Masters { get; } = new(options);

    /// <summary>Opens an event stream at the leader, without reading its body.</summary>
    /// <exception cref="HttpRequestException">No master answers.</exception>
    public Task<HttpResponseMessage> SubscribeAsync(
        string? frameworkId, CancellationToken cancellationToken)
    {
        var call = WithId(Calls.Subscribe(options, frameworkId), frameworkId);
        return SendToLeaderAsync(SchedulerPath, call, cancellationToken);
    }

    /// <returns>The ID of a stream, required in every other call.</returns>
    public static string? StreamIdOf(HttpResponseMessage response) =>
        response.Headers.TryGetValues(StreamHeader, out var values)
            ? values.FirstOrDefault()
            : null;

    /// <summary>Makes a call. Network and server errors become results, not exceptions.</summary>
    public async Task<CallResult> CallAsync(
        JsonObject call, string frameworkId, string? streamId, CancellationToken stop)
    {
        using var request = RequestFor(
            new Uri(Masters.Leader, SchedulerPath), WithId(call, frameworkId));
        request.Headers.Add(StreamHeader, streamId);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(options.CallTimeout);
        try
        {
            using var response = await http.SendAsync(request, timeout.Token)
                .ConfigureAwait(false);
            var text = response.StatusCode == HttpStatusCode.Accepted
                ? ""
                : await response.Content.ReadAsStringAsync(timeout.Token).ConfigureAwait(false);
            return new(
                OutcomeOf(response.StatusCode, text),
                Describe(response, text),
                RetryAfterOf(response));
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return new(CallOutcome.Unknown, "no answer in time");
        }
        catch (Exception error) when (error is HttpRequestException or IOException)
        {
            // It is unknown whether the request arrived. The caller has to find out.
            return new(CallOutcome.Unknown, error.Message);
        }
    }

    /// <summary>
    /// Asks the operator API whether a scheduler is connected under our ID. After another scheduler
    /// has taken over, ours waits until that one is gone.
    /// </summary>
    /// <returns>True only if the master has answered and lists no scheduler under our ID.</returns>
    public async Task<bool> IsFrameworkIdFreeAsync(string frameworkId)
    {
        using var timeout = new CancellationTokenSource(options.CallTimeout);
        try
        {
            using var response = await SendToLeaderAsync(
                OperatorPath, new() { ["type"] = "GET_FRAMEWORKS" }, timeout.Token)
                .ConfigureAwait(false);
            var body = await response.Content.ReadAsByteArrayAsync(timeout.Token)
                .ConfigureAwait(false);
            using var document = JsonDocument.Parse(body);
            var isInUse = document.RootElement.Items("get_frameworks", "frameworks")
                .Where(framework => framework.At("connected").ValueKind == JsonValueKind.True)
                .Any(framework => framework.Text("framework_info", "id", "value") == frameworkId);
            return !isInUse;
        }
        catch (Exception error) when (error is HttpRequestException or IOException or JsonException
            or OperationCanceledException)
        {
            // The query failed, so assume that the other scheduler is still connected. The caller
            // asks again.
            return false;
        }
    }

    /// <summary>Asks all masters for the current leader.</summary>
    /// <returns>The leader that most other masters name; null if ours agrees with them.</returns>
    public async Task<Uri?> FindRivalAsync()
    {
        var leader = Masters.Leader;
        var askingLeader = AskWhoLeadsAsync(leader);
        var others = Masters.Known.Where(master => master != leader);
        var answers = await Task.WhenAll(others.Select(AskWhoLeadsAsync)).ConfigureAwait(false);
        var votes = answers.OfType<Uri>().GroupBy(master => master);
        var namedByOthers = votes.MaxBy(group => group.Count())?.Key;

        // Also compare with the name that our leader reports, since the masters may know it by
        // another name than we do.
        var namedByLeader = await askingLeader.ConfigureAwait(false);
        var isOurLeader = namedByOthers == namedByLeader || namedByOthers == leader;
        return isOurLeader ? null : namedByOthers;
    }

    /// <summary>Formats an HTTP response as one line for the log.</summary>
    public string Describe(HttpResponseMessage response, string text)
    {
        if (response.StatusCode == HttpStatusCode.Unauthorized)
        {
            return options.Access.ExplainUnauthorized(response);
        }

        var firstLine = text.Split('\n', 2)[0].Trim();
        return $"{(int)response.StatusCode} {firstLine}".TrimEnd();
    }

    /// <summary>The delay from the <c>Retry-After</c> header.</summary>
    public static TimeSpan? RetryAfterOf(HttpResponseMessage response) =>
        response.Headers.RetryAfter?.Delta;

    private Task<HttpResponseMessage> SendToLeaderAsync(
        string path, JsonObject call, CancellationToken cancellationToken) =>
        Masters.SendToLeaderAsync(async master =>
        {
            using var request = RequestFor(new Uri(master, path), call);
            return await http.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, cancellationToken)
                .ConfigureAwait(false);
        });

    /// <returns>The leader according to one master; null if that master does not report
    /// one.</returns>
    private async Task<Uri?> AskWhoLeadsAsync(Uri master)
    {
        using var timeout = new CancellationTokenSource(options.CallTimeout);
        try
        {
            using var response = await http.GetAsync(new Uri(master, "redirect"), timeout.Token)
                .ConfigureAwait(false);
            return Masters.TargetOf(response);
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException
            or ObjectDisposedException)
        {
            // The master is dead, or the framework has stopped. The other masters are asked, too.
            return null;
        }
    }

    // docs/scheduler-http-api.md: 403 until subscribed, 400 for the id of an older stream.
    private static CallOutcome OutcomeOf(HttpStatusCode status, string text) => (int)status switch
    {
        202 => CallOutcome.Accepted,
        (>= 301 and <= 308) or 403 => CallOutcome.NotSubscribed,
        400 when text.Contains("stream ID", StringComparison.OrdinalIgnoreCase) =>
            CallOutcome.NotSubscribed,
        401 or 429 or 502 or 503 => CallOutcome.Busy,
        >= 500 => CallOutcome.Unknown,
        _ => CallOutcome.Refused,
    };

    private static HttpRequestMessage RequestFor(Uri address, JsonObject call)
    {
        var content = new ByteArrayContent(Encoding.UTF8.GetBytes(call.ToJsonString()));
        content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        var request = new HttpRequestMessage(HttpMethod.Post, address) { Content = content };
        request.Headers.Accept.Add(new("application/json"));
        return request;
    }

    private static JsonObject WithId(JsonObject call, string? frameworkId)
    {
        if (frameworkId is not null)
        {
            call["framework_id"] = Calls.Value(frameworkId);
        }

        return call;
    }
}
