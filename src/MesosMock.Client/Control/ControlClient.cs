using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace MesosMock.Testing;

/// <summary>Client for the control API of a mock, <c>/mesosmock/v1</c>. Thread-safe.</summary>
public sealed class ControlClient : IDisposable
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
    };

    private readonly HttpClient _http;
    private readonly Uri _root;
    private readonly ClientAccess _access;

    /// <summary>Creates a client.</summary>
    /// <param name="url">
    /// Address of the mock, such as <c>http://127.0.0.1:5050</c>, or of its control API if that has
    /// a separate listener.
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
        : this(url, new ClientAccess { Token = token }.WithEnvironment(), handler: null)
    {
    }

    /// <summary>Creates a client with the given handler.</summary>
    internal ControlClient(Uri url, HttpMessageHandler handler)
        : this(url, new(), handler)
    {
    }

    private ControlClient(Uri url, ClientAccess access, HttpMessageHandler? handler)
    {
        ArgumentNullException.ThrowIfNull(url);
        ArgumentNullException.ThrowIfNull(access);
        (_root, _access) = (new(url, "/mesosmock/v1/"), access);

        // A wait has a timeout of its own.
        _http = handler is null
            ? access.CreateClient(url)
            : new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>Makes a client for a mock with TLS, credentials or a token.</summary>
    /// <param name="url">Where the mock listens.</param>
    /// <param name="access">How to get in there. No environment variable is read.</param>
    /// <returns>The client.</returns>
    /// <exception cref="ArgumentException">A file cannot be read or is invalid.</exception>
    public static ControlClient Create(Uri url, ClientAccess access) =>
        new(url, access, handler: null);

    /// <summary>Runs an action, given as a line of the action language.</summary>
    /// <param name="line">For example <c>agents kill agent(S2)</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <returns>What the action did.</returns>
    /// <exception cref="ControlException">The line is invalid or not possible now.</exception>
    public Task<ActionReport> ActAsync(
        string line, CancellationToken cancellationToken = default) =>
        ActAsync(line, null, [], cancellationToken);

    /// <summary>Runs an action, given in parts. Values need no quotes.</summary>
    /// <param name="action">Noun and verb, such as <c>agents kill</c>.</param>
    /// <param name="targets">A selector such as <c>agent(S2)</c>; null for none.</param>
    /// <param name="parameters">Parameters by name.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <returns>What the action did.</returns>
    /// <exception cref="ControlException">The action is invalid, or not possible now.</exception>
    public async Task<ActionReport> ActAsync(
        string action,
        string? targets,
        IEnumerable<KeyValuePair<string, string>> parameters,
        CancellationToken cancellationToken = default)
    {
        var body = new Dictionary<string, object?>
        {
            ["action"] = action,
            ["targets"] = targets,
            ["parameters"] = new Dictionary<string, string>(parameters),
        };
        return Read<ActionReport>(
            await PostAsync("actions", body, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Runs an action without targets.</summary>
    internal Task<ActionReport> ActAsync(
        string action, ActionParameters parameters, CancellationToken cancellationToken) =>
        ActAsync(action, null, parameters, cancellationToken);

    /// <summary>Checks which lines would be refused now, without running them.</summary>
    /// <param name="lines">Lines of the action language.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The reason for each line, in order; null if it would be accepted.</returns>
    public async Task<IReadOnlyList<string?>> CheckAsync(
        IEnumerable<string> lines, CancellationToken cancellationToken = default)
    {
        var body = new Dictionary<string, object?> { ["lines"] = lines.ToArray() };
        return Read<Checks>(await PostAsync("check", body, cancellationToken)
            .ConfigureAwait(false)).Reasons;
    }

    /// <summary>All actions of the catalogue.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<ActionDescription>> GetActionsAsync(
        CancellationToken cancellationToken = default) =>
        Read<Catalogue>(await GetAsync("actions", cancellationToken).ConfigureAwait(false))
            .Actions;

    /// <summary>A snapshot of the cluster, or parts of it.</summary>
    /// <param name="only">Parts such as <c>agents,tasks</c>; null for all.</param>
    /// <param name="limit">Maximum number of items in each list; null for all.</param>
    /// <param name="offset">Number of items to skip in each list.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<MockState> GetStateAsync(
        string? only = null,
        int? limit = null,
        int? offset = null,
        CancellationToken cancellationToken = default)
    {
        var query = QueryOf(("only", only), ("limit", Text(limit)), ("offset", Text(offset)));
        return Read<MockState>(
            await GetAsync("state" + query, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>All fault rules.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<MockFault>> GetFaultsAsync(
        CancellationToken cancellationToken = default) =>
        Read<MockState>(await GetAsync("faults", cancellationToken).ConfigureAwait(false)).Faults;

    /// <summary>The findings of the linter.</summary>
    /// <param name="severity">Only this one or worse: hint, warning or error; null for all.</param>
    /// <param name="framework">A pattern for the name of the framework; null for all.</param>
    /// <param name="rule">A pattern such as <c>ACK-*</c>; null for all.</param>
    /// <param name="after">Only what last happened since this journal entry; null for all.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<LintReport> GetLintAsync(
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
        return Read<LintReport>(
            await GetAsync("lint" + query, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>All rules of the linter.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<LintRuleDescription>> GetLintRulesAsync(
        CancellationToken cancellationToken = default) =>
        Read<RuleList>(await GetAsync("lint/rules", cancellationToken).ConfigureAwait(false)).Rules;

    /// <summary>What followed the last 200 actions, the oldest first.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyList<MockStory>> GetStoriesAsync(
        CancellationToken cancellationToken = default) =>
        Read<StoryList>(await GetAsync("stories", cancellationToken).ConfigureAwait(false)).Stories;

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
        var lines = await GetAsync("journal" + query, cancellationToken).ConfigureAwait(false);
        return
        [
            .. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(Read<MockJournalEntry>),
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
        using var response = await _http.GetAsync(
            new Uri(_root, "journal/stream" + query),
            HttpCompletionOption.ResponseHeadersRead,
            cancellationToken).ConfigureAwait(false);
        if (response.StatusCode != HttpStatusCode.OK)
        {
            throw RefusalOf(response, await response.Content
                .ReadAsStringAsync(cancellationToken).ConfigureAwait(false));
        }

        using var body = await response.Content.ReadAsStreamAsync(cancellationToken)
            .ConfigureAwait(false);
        var items = SseParser.Create(body).EnumerateAsync(cancellationToken);
        await foreach (var item in items.ConfigureAwait(false))
        {
            if (item.Data.Length > 0)
            {
                yield return Read<MockJournalEntry>(item.Data);
            }
        }
    }

    /// <summary>Waits until an expression holds.</summary>
    /// <param name="expression">
    /// For example <c>count(task(state=RUNNING)) == 6 and not event(ERROR)</c>.
    /// </param>
    /// <param name="timeout">Timeout in real time; null for 30 s.</param>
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
        var body = new Dictionary<string, object?> { ["expr"] = expression };
        if (timeout is { } time)
        {
            body["timeout"] = time.TotalSeconds;
        }

        if (after is { } number)
        {
            body["after"] = number;
        }

        const HttpStatusCode tooLate = HttpStatusCode.RequestTimeout;
        var text = await PostAsync("wait", body, cancellationToken, tooLate).ConfigureAwait(false);
        return Read<WaitReport>(text);
    }

    /// <summary>The machine-readable description of the control API.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>An OpenAPI document.</returns>
    public Task<string> GetOpenApiAsync(CancellationToken cancellationToken = default) =>
        GetAsync("openapi.json", cancellationToken);

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private Task<string> GetAsync(string path, CancellationToken cancellationToken) => ReadAsync(
        _http.GetAsync(new Uri(_root, path), cancellationToken), null, cancellationToken);

    private async Task<string> PostAsync(
        string path,
        Dictionary<string, object?> body,
        CancellationToken cancellationToken,
        HttpStatusCode? alsoGood = null)
    {
        // JsonContent would add a charset to the content type.
        using var content = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(body));
        content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        return await ReadAsync(
            _http.PostAsync(new Uri(_root, path), content, cancellationToken),
            alsoGood,
            cancellationToken).ConfigureAwait(false);
    }

    private async Task<string> ReadAsync(
        Task<HttpResponseMessage> answer,
        HttpStatusCode? alsoGood,
        CancellationToken cancellationToken)
    {
        using var response = await answer.ConfigureAwait(false);
        var text = await response.Content.ReadAsStringAsync(cancellationToken)
            .ConfigureAwait(false);
        return response.StatusCode == HttpStatusCode.OK || response.StatusCode == alsoGood
            ? text
            : throw RefusalOf(response, text);
    }

    private ControlException RefusalOf(HttpResponseMessage response, string text)
    {
        var status = response.StatusCode;
        if (status == HttpStatusCode.Unauthorized)
        {
            return new((int)status, _access.ExplainUnauthorized(response), []);
        }

        try
        {
            if (JsonSerializer.Deserialize<Refusal>(text, Json) is { Error: { } error } refusal)
            {
                return new((int)status, error, refusal.Nearest);
            }
        }
        catch (JsonException)
        {
            // Another server answers at this address; reported below.
        }

        var reason = $"no control API at {_root} (HTTP {(int)status}); check the address";
        return new((int)status, reason, []);
    }

    private static T Read<T>(string text) =>
        JsonSerializer.Deserialize<T>(text, Json)
        ?? throw new JsonException("the control API returned null");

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

    private sealed record Checks(IReadOnlyList<string?> Reasons);

    private sealed record Refusal(string? Error, IReadOnlyList<string> Nearest);
}
