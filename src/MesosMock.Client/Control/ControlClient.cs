using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace MesosMock.Testing;

/// <summary>Client for the control API of a mock, <c>/mesosmock/v1</c>. Thread-safe.</summary>
/// <remarks>A mock that is older than the client gets no action: the first call throws a
/// <see cref="ControlException"/>.</remarks>
public sealed class ControlClient : IDisposable
{
    private readonly HttpClient _http;
    private readonly ClientAccess _access;
    private volatile Uri _root;
    private volatile bool _needsVersionCheck;

    /// <summary>Creates a client.</summary>
    /// <param name="url">
    /// Address of the mock, such as <c>http://127.0.0.1:5050</c>, or of its control API if that has
    /// a separate listener. A path is kept as the prefix of a proxy.
    /// </param>
    public ControlClient(Uri url)
        : this(url, token: null)
    {
    }

    /// <summary>Makes a client for an API that asks for a token.</summary>
    /// <param name="url">Where the mock listens.</param>
    /// <param name="token">
    /// The token; null for the environment variable <c>MESOSMOCK_TOKEN</c>, or nothing.
    /// </param>
    public ControlClient(Uri url, string? token)
        : this(url, new ClientAccess { Token = token }.WithEnvironment(), configure: null) =>
        _needsVersionCheck = true;

    /// <summary>Creates a client with the given handler.</summary>
    internal ControlClient(Uri url, HttpMessageHandler handler)
    {
        _root = RootOf(url);
        _access = new ClientAccess();
        _http = new HttpClient(handler) { Timeout = System.Threading.Timeout.InfiniteTimeSpan };
    }

    /// <summary>Creates a client that leaves the mock's version to its caller. It has no HTTP
    /// timeout, because a wait request carries its own.</summary>
    internal ControlClient(Uri url, ClientAccess access, Action<SocketsHttpHandler>? configure)
    {
        ArgumentNullException.ThrowIfNull(url);
        ArgumentNullException.ThrowIfNull(access);
        _root = RootOf(url);
        _access = access;
        _http = access.CreateClient(url, configure);
    }

    /// <summary>The timeout for each request.</summary>
    internal TimeSpan Timeout
    {
        init => _http.Timeout = value;
    }

    /// <summary>Null unless the requests belong to one test on a mock that others may use.
    /// </summary>
    internal TestSession? Session { get; set; }

    /// <summary>The URL of the control API of a mock, with a slash at the end.</summary>
    internal static Uri RootOf(Uri url) => MockAddress.Below(url, "mesosmock/v1/");

    /// <summary>Makes a client for a mock with TLS, credentials or a token.</summary>
    /// <param name="url">Where the mock listens.</param>
    /// <param name="access">The TLS settings and credentials. No environment variable is
    /// read.</param>
    /// <returns>The client.</returns>
    /// <exception cref="ArgumentException">A file cannot be read or is invalid.</exception>
    public static ControlClient Create(Uri url, ClientAccess access) =>
        new(url, access, configure: null) { _needsVersionCheck = true };

    /// <summary>Runs an action, given as a line of the action language.</summary>
    /// <param name="line">For example <c>agents kill agent(S2)</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <returns>What the action did.</returns>
    /// <exception cref="ControlException">The line is invalid or not possible now. After a proxy's
    /// status of 500 or above, the action may have run.</exception>
    /// <exception cref="HttpRequestException">There is no answer. The action may have run, unless
    /// the connection was refused.</exception>
    public Task<ActionReport> ActAsync(
        string line, CancellationToken cancellationToken = default) =>
        ActAsync(line, targets: null, parameters: [], cancellationToken);

    /// <summary>Runs an action, given in parts. Values need no quotes.</summary>
    /// <param name="action">Noun and verb, such as <c>agents kill</c>.</param>
    /// <param name="targets">A selector such as <c>agent(S2)</c>; null for none.</param>
    /// <param name="parameters">Parameters by name.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <returns>What the action did.</returns>
    /// <exception cref="ControlException">The action is invalid, or not possible now. After a
    /// proxy's status of 500 or above, it may have run.</exception>
    /// <exception cref="HttpRequestException">There is no answer. The action may have run, unless
    /// the connection was refused.</exception>
    public Task<ActionReport> ActAsync(
        string action,
        string? targets,
        IEnumerable<KeyValuePair<string, string>> parameters,
        CancellationToken cancellationToken = default)
    {
        var body = new JsonObject
        {
            ["action"] = action,
            ["targets"] = targets,
            ["parameters"] = new JsonObject(parameters.Select(
                pair => KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value))),
        };
        return CallAsync<ActionReport>("actions", body, cancellationToken);
    }

    internal Task<MockConnection> ConnectAsync(CancellationToken cancellationToken) =>
        GetAsync<MockConnection>("connect", cancellationToken);

    /// <summary>Runs the line of a console's key.</summary>
    internal Task<ActionReport> ActForKeyAsync(string line, CancellationToken cancellationToken) =>
        CallAsync<ActionReport>(
            "actions?typed=false", new() { ["action"] = line }, cancellationToken);

    /// <summary>Runs an action without targets.</summary>
    internal Task<ActionReport> ActAsync(
        string action, ActionParameters parameters, CancellationToken cancellationToken) =>
        ActAsync(action, targets: null, parameters, cancellationToken);

    /// <summary>Checks which action lines would be refused now, without running them.</summary>
    /// <param name="lines">Lines of the action language.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The reason for each line, in order; null if it would be accepted.</returns>
    public async Task<IReadOnlyList<string?>> CheckAsync(
        IEnumerable<string> lines, CancellationToken cancellationToken = default) =>
        (await ExamineAsync(lines, isTyped: true, cancellationToken).ConfigureAwait(false)).Reasons;

    /// <summary>Returns the result of <see cref="CheckAsync"/>, plus a forecast of each line's
    /// effect.</summary>
    internal Task<LineChecks> ExamineAsync(
        IEnumerable<string> lines, bool isTyped, CancellationToken cancellationToken)
    {
        var array = new JsonArray([.. lines.Select(line => (JsonNode)line)]);
        var body = new JsonObject { ["lines"] = array };
        var route = isTyped ? "check" : "check?typed=false";
        return CallAsync<LineChecks>(route, body, cancellationToken);
    }

    /// <summary>Lists the <c>grade</c> checks for a framework, if one is given, and the check runs
    /// numbered above <paramref name="after"/>.</summary>
    internal Task<CheckListing> GetChecksAsync(
        string? framework, long after, CancellationToken cancellationToken)
    {
        var query = QueryOf(("framework", framework), ("after", Text(after)));
        return GetAsync<CheckListing>("checks" + query, cancellationToken);
    }

    /// <summary>Begins a check of <c>grade</c>, and does not wait for its verdict.</summary>
    internal Task<ListedRun> PlayCheckAsync(
        string check, string framework, CancellationToken cancellationToken) =>
        CallAsync<ListedRun>(
            "checks", new() { ["check"] = check, ["framework"] = framework }, cancellationToken);

    /// <summary>Cancels the check run with this number, if it is still running.</summary>
    internal Task<ListedRun> CancelCheckAsync(long number, CancellationToken cancellationToken) =>
        CallAsync<ListedRun>("checks/cancel", new() { ["number"] = number }, cancellationToken);

    /// <summary>Lists all actions that the mock can run.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<ActionDescription>> GetActionsAsync(
        CancellationToken cancellationToken = default) =>
        (await GetAsync<Catalogue>("actions", cancellationToken).ConfigureAwait(false))
            .Actions;

    /// <summary>Fetches a snapshot of the cluster, or parts of it.</summary>
    /// <param name="only">Parts such as <c>agents,tasks</c>; null for all.</param>
    /// <param name="limit">Maximum number of items in each list; null for all.</param>
    /// <param name="offset">Number of items to skip in each list.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<MockState> GetStateAsync(
        string? only = null,
        int? limit = null,
        int? offset = null,
        CancellationToken cancellationToken = default)
    {
        var query = QueryOf(("only", only), ("limit", Text(limit)), ("offset", Text(offset)));
        return GetAsync<MockState>("state" + query, cancellationToken);
    }

    /// <summary>All fault rules.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<MockFault>> GetFaultsAsync(
        CancellationToken cancellationToken = default) =>
        (await GetAsync<MockState>("faults", cancellationToken).ConfigureAwait(false)).Faults;

    /// <summary>The findings of the linter.</summary>
    /// <param name="severity">The minimum severity: hint, warning or error; null for all.</param>
    /// <param name="framework">A pattern for the name of the framework; null for all.</param>
    /// <param name="rule">A pattern such as <c>ACK-*</c>; null for all.</param>
    /// <param name="after">Only findings that last occurred since this journal entry; null for
    /// all.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<LintReport> GetLintAsync(
        string? severity = null,
        string? framework = null,
        string? rule = null,
        long? after = null,
        CancellationToken cancellationToken = default)
    {
        var query = QueryOf(
            ("severity", severity),
            ("framework", framework),
            ("rule", rule),
            ("after", Text(after)));
        return GetAsync<LintReport>("lint" + query, cancellationToken);
    }

    /// <summary>All rules of the linter.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<LintRuleDescription>> GetLintRulesAsync(
        CancellationToken cancellationToken = default) =>
        (await GetAsync<RuleList>("lint/rules", cancellationToken).ConfigureAwait(false))
            .Rules;

    /// <summary>The stories of the last 200 actions, oldest first.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<MockStory>> GetStoriesAsync(
        CancellationToken cancellationToken = default) =>
        (await GetAsync<StoryList>("stories", cancellationToken).ConfigureAwait(false))
            .Stories;

    /// <summary>The last 64 KiB of the output of a real task or its custom executor.</summary>
    /// <param name="task">The task ID; if several tasks have it, the newest is used.</param>
    /// <param name="framework">The ID or name of the task's framework; null for any.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ControlException">No such task was started as a process.</exception>
    public Task<MockOutput> GetOutputAsync(
        string task, string? framework = null, CancellationToken cancellationToken = default)
    {
        var route = $"output?task={Uri.EscapeDataString(task)}";
        if (framework is not null)
        {
            route += $"&framework={Uri.EscapeDataString(framework)}";
        }

        return GetAsync<MockOutput>(route, cancellationToken);
    }

    /// <summary>Entries of the journal, oldest first.</summary>
    /// <param name="after">Only entries with a higher number.</param>
    /// <param name="limit">Maximum number of entries, up to 100000; null for 1000.</param>
    /// <param name="kind">Kinds such as <c>call,event</c>; null for all.</param>
    /// <param name="match">Text that an entry must contain; null for any.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<MockJournalEntry>> GetJournalAsync(
        long after = 0,
        int? limit = null,
        string? kind = null,
        string? match = null,
        CancellationToken cancellationToken = default)
    {
        var query = QueryOf(
            ("after", Text(after)), ("limit", Text(limit)), ("kind", kind), ("match", match));
        var lines = await GetTextAsync("journal" + query, cancellationToken)
            .ConfigureAwait(false);
        return
        [
            .. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(ControlJson.Read<MockJournalEntry>),
        ];
    }

    /// <summary>Streams journal entries as they are written.</summary>
    /// <param name="after">Only entries with a higher number; null for new entries only.</param>
    /// <param name="kind">Kinds such as <c>call,event</c>; null for all.</param>
    /// <param name="match">Text that an entry must contain; null for any.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async IAsyncEnumerable<MockJournalEntry> StreamJournalAsync(
        long? after = null,
        string? kind = null,
        string? match = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var query = QueryOf(("after", Text(after)), ("kind", kind), ("match", match));
        using var response = await OpenAsync("journal/stream" + query, cancellationToken)
            .ConfigureAwait(false);
        if (response.StatusCode != HttpStatusCode.OK)
        {
            throw RefusalOf(await ReadAsync(response, cancellationToken).ConfigureAwait(false));
        }

        using var body = await response.Content.ReadAsStreamAsync(cancellationToken)
            .ConfigureAwait(false);
        var items = SseParser.Create(body).EnumerateAsync(cancellationToken);
        await foreach (var item in items.ConfigureAwait(false))
        {
            if (item.Data.Length > 0)
            {
                yield return ControlJson.Read<MockJournalEntry>(item.Data);
            }
        }
    }

    /// <summary>Waits until an expression holds.</summary>
    /// <param name="expression">
    /// For example <c>count(task(state=RUNNING)) == 6 and not event(ERROR)</c>.
    /// </param>
    /// <param name="timeout">Timeout in real time; null for 30 s, but <c>steady</c> then waits for
    /// its verdict.</param>
    /// <param name="after">
    /// Only events and calls after this journal entry count; null for new ones only.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>When the expression held, or what was missing at the timeout.</returns>
    /// <exception cref="ControlException">The expression is invalid.</exception>
    public async Task<WaitReport> WaitAsync(
        string expression,
        TimeSpan? timeout = null,
        long? after = null,
        CancellationToken cancellationToken = default)
    {
        var body = new JsonObject { ["expr"] = expression };
        if (timeout is { } time)
        {
            body["timeout"] = time.TotalSeconds;
        }

        if (after is { } number)
        {
            body["after"] = number;
        }

        var response = await SendAsync("wait", body, cancellationToken).ConfigureAwait(false);
        return ReadWaitReport(response);
    }

    /// <summary>Waits for a steady framework, runs the action unless it is null, and waits for the
    /// verdict. A null timeout leaves the limit to the mock.</summary>
    internal async Task<WaitReport> JudgeRecoveryAsync(
        string? action, TimeSpan? timeout, long after, CancellationToken cancellationToken)
    {
        var body = new JsonObject
        {
            ["action"] = action,
            ["timeout"] = timeout?.TotalSeconds,
            ["after"] = after,
        };
        var response = await SendAsync("recovery", body, cancellationToken).ConfigureAwait(false);
        return ReadWaitReport(response);
    }

    /// <summary>The machine-readable description of the control API.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>An OpenAPI document.</returns>
    public Task<string> GetOpenApiAsync(CancellationToken cancellationToken = default) =>
        GetTextAsync("openapi.json", cancellationToken);

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    /// <summary>Posts a body, or sends a GET if there is no body. An error response does not
    /// throw.</summary>
    /// <param name="route">The path below the control API, with its query.</param>
    /// <param name="body">The body; null for none.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ControlException">The server is an older mock, or none.</exception>
    internal async Task<ControlResponse> SendAsync(
        string route, JsonObject? body, CancellationToken cancellationToken)
    {
        await CheckVersionAsync(cancellationToken).ConfigureAwait(false);
        if (body is not null && Session is { WaitsOutRefusals: true })
        {
            // Behind a proxy, only a GET can wait for a closed port.
            var greeting = await SendAsync("connect", body: null, cancellationToken)
                .ConfigureAwait(false);
            if (greeting.Status == (int)HttpStatusCode.BadGateway)
            {
                return greeting;
            }
        }

        var acts = LostAnswerException.Acts(route, body);
        try
        {
            using var response = await RequestAsync(
                route, body, HttpCompletionOption.ResponseContentRead, Session, cancellationToken)
                .ConfigureAwait(false);
            var answer = await ReadAsync(response, cancellationToken).ConfigureAwait(false);
            return answer with { IsToAction = acts };
        }
        catch (Exception error) when (acts && LostAnswerException.MayHaveArrived(error))
        {
            // Callers may catch an AccessException for its advice on TLS.
            var lost = new LostAnswerException(_root, error);
            throw error is AccessException ? new AccessException(lost.Message, lost) : lost;
        }
    }

    /// <summary>Says that an answer has come from another server.</summary>
    internal string DescribeForeign(ControlResponse response) =>
        (response.IsInDoubt ? LostAnswerException.InDoubt : "")
        + $"HTTP {response.Status} from {MockAddress.WithoutUser(_root.AbsoluteUri)} is not an "
        + "answer of mesosmock; a proxy is the likely cause: check its path and its time limits";

    /// <summary>Sends a GET whose body the caller reads as a stream.</summary>
    internal async Task<HttpResponseMessage> OpenAsync(
        string route, CancellationToken cancellationToken)
    {
        await CheckVersionAsync(cancellationToken).ConfigureAwait(false);
        var headers = HttpCompletionOption.ResponseHeadersRead;
        return await RequestAsync(route, body: null, headers, Session, cancellationToken)
            .ConfigureAwait(false);
    }

    private async Task CheckVersionAsync(CancellationToken cancellation)
    {
        if (!_needsVersionCheck)
        {
            return;
        }

        // Asking must change nothing. The mock takes a client for a test if it asks for "connect",
        // or if a session has learnt the cluster's id. This route has a fixed answer.
        var session = Session is { WaitsOutRefusals: true } ? Session : null;
        var whole = HttpCompletionOption.ResponseContentRead;
        using var greeting =
            await SendToAsync(new(_root, "lint/rules"), body: null, whole, session, cancellation)
                .ConfigureAwait(false);
        var answer = await ReadAsync(greeting, cancellation).ConfigureAwait(false);
        var version = MockVersion.Of(greeting);
        var place = MockAddress.WithoutUser(_root.AbsoluteUri);
        if (version is null && !greeting.Headers.Contains(TestSession.ClusterHeader))
        {
            var problem = $"{place} sends no header {MockVersion.Header}: it is no MesosMock, or a "
                + "proxy drops that header";
            throw answer is { IsGood: true, IsObject: true }
                ? new ControlException(answer.Status, problem, nearest: [])
                : RefusalOf(answer);
        }

        MockVersion.ThrowIfOlder(version, place);
        _needsVersionCheck = false;
    }

    /// <summary>If the URL ends with a path of the mock, the mock names the right one.</summary>
    private async Task<HttpResponseMessage> RequestAsync(
        string route,
        JsonObject? body,
        HttpCompletionOption until,
        TestSession? session,
        CancellationToken cancellation)
    {
        var root = _root;
        var response = await SendToAsync(new(root, route), body, until, session, cancellation)
            .ConfigureAwait(false);
        if (response.StatusCode != HttpStatusCode.MisdirectedRequest)
        {
            return response;
        }

        await response.Content.LoadIntoBufferAsync(cancellation).ConfigureAwait(false);
        var referral = await ReadAsync(response, cancellation).ConfigureAwait(false);
        if (referral.Error?.ControlUrl is not { } relative || !relative.StartsWith('.'))
        {
            return response;
        }

        response.Dispose();
        root = new(root, $"{relative}/");
        _root = root;
        return await SendToAsync(new(root, route), body, until, session, cancellation)
            .ConfigureAwait(false);
    }

    private Task<HttpResponseMessage> SendToAsync(
        Uri url,
        JsonObject? body,
        HttpCompletionOption until,
        TestSession? session,
        CancellationToken cancellation)
    {
        return session is null
            ? SendOnceAsync(cluster: null)
            : session.SendAsync(SendOnceAsync, isGet: body is null, cancellation);

        async Task<HttpResponseMessage> SendOnceAsync(string? cluster)
        {
            var method = body is null ? HttpMethod.Get : HttpMethod.Post;
            using var request = new HttpRequestMessage(method, url);
            if (body is not null)
            {
                var type = new MediaTypeHeaderValue("application/json");
                request.Content = new StringContent(body.ToJsonString(), type);
            }

            if (cluster is not null)
            {
                request.Headers.Add(TestSession.ClusterHeader, cluster);
            }

            return await _http.SendAsync(request, until, cancellation).ConfigureAwait(false);
        }
    }

    private Task<T> GetAsync<T>(string route, CancellationToken cancellationToken) =>
        CallAsync<T>(route, body: null, cancellationToken);

    private async Task<T> CallAsync<T>(
        string route, JsonObject? body, CancellationToken cancellationToken)
    {
        var response = await SendAsync(route, body, cancellationToken).ConfigureAwait(false);
        return Read<T>(response);
    }

    private T Read<T>(ControlResponse response)
    {
        ThrowIfRefused(response);
        return response.IsObject ? ControlJson.Read<T>(response.Text) : throw RefusalOf(response);
    }

    private async Task<string> GetTextAsync(string route, CancellationToken cancellationToken)
    {
        var response = await SendAsync(route, body: null, cancellationToken).ConfigureAwait(false);
        ThrowIfRefused(response);
        return response.Text;
    }

    private async Task<ControlResponse> ReadAsync(
        HttpResponseMessage response, CancellationToken cancellationToken)
    {
        var text = await response.Content.ReadAsStringAsync(cancellationToken)
            .ConfigureAwait(false);
        var isUnauthorized = response.StatusCode == HttpStatusCode.Unauthorized;
        var denial = isUnauthorized ? _access.ExplainUnauthorized(response) : null;
        return new ControlResponse((int)response.StatusCode, text, denial);
    }

    private WaitReport ReadWaitReport(ControlResponse response)
    {
        var hasTimedOut = response.Status == (int)HttpStatusCode.RequestTimeout;
        return hasTimedOut && response.IsObject
            ? ControlJson.Read<WaitReport>(response.Text)
            : Read<WaitReport>(response);
    }

    private void ThrowIfRefused(ControlResponse response)
    {
        if (!response.IsGood)
        {
            throw RefusalOf(response);
        }
    }

    private ControlException RefusalOf(ControlResponse response) => response.Refusal
        ?? new ControlException(response.Status, DescribeForeign(response), nearest: []);

    private static string QueryOf(params (string Name, string? Value)[] parts)
    {
        var given = parts.Where(part => part.Value is not null)
            .Select(part => $"{part.Name}={Uri.EscapeDataString(part.Value ?? "")}")
            .ToArray();
        return given.Length == 0 ? "" : "?" + string.Join('&', given);
    }

    private static string? Text(long? number) => number?.ToString(CultureInfo.InvariantCulture);

    private sealed record Catalogue(IReadOnlyList<ActionDescription> Actions);

    private sealed record RuleList(IReadOnlyList<LintRuleDescription> Rules);
}
