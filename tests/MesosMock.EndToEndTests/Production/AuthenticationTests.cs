using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace MesosMock.EndToEndTests.Production;

/// <summary>What clients see of a master that asks for credentials.</summary>
public sealed class AuthenticationTests
{
    private const string OperatorPath = "/api/v1";
    private const string Key = "a key for tokens";
    private const string Subscribe =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n"}}}""";

    private static readonly string Alice = Basic("alice:red");

    internal static AuthenticationOptions Everywhere { get; } = new()
    {
        AuthenticatesFrameworks = true,
        AuthenticatesReadOnly = true,
        AuthenticatesReadWrite = true,
        Credentials = [new("alice", "red"), new("bob", "blue"), new("eve", "a:b")],
    };

    private static AuthenticationOptions WithTokens { get; } = Everywhere with
    {
        Schemes = [AuthenticationScheme.Jwt],
        JwtSecretKey = Encoding.UTF8.GetBytes(Key),
    };

    public static TheoryData<string, string> BadTokens => new()
    {
        { "Basic YTpi", "Scheme 'Basic' unsupported" },
        { "Bearer a b", "Malformed 'Authorization' header" },
        { "Bearer a.b", "Invalid JWT: Expected 3 components in token, got 2" },
        { Token("{}"), "JWT claims missing" },
        { Token("""{"sub":"a"}""", key: "other"), "Invalid JWT: Token signature does not match" },
        { Token("""{"exp":7}"""), "Invalid JWT: Token has expired: exp(7) < now(" },
        { Token("""{"exp":"7"}"""), "Invalid JWT: JSON payload 'exp' field is not a number" },
        { Token("[]"), "Invalid JWT: Failed to decode token payload: Failed to parse into JSON" },
        { Token("{}", """{"alg":"none"}"""), "Invalid JWT: Token 'alg' value \"none\" does not" },
        { Token("{}", """{"alg":"a\r\nb"}"""), "Invalid JWT: Unsupported token algorithm: a??b" },
        { Token("{}", """{"alg":"HS256","crit":[]}"""), "Invalid JWT: Token 'crit' field is" },
    };

    [Fact]
    [Trait("Fact", "P-001")]
    public async Task Without_authentication_flags_the_Authorization_header_is_ignored()
    {
        await using var master = await OwnMaster.StartAsync();

        var answer = await GetAsync(master, "/state", "Authorization: nonsense");

        Assert.Equal(200, answer.Status);
    }

    [Fact]
    [Trait("Fact", "P-002")]
    [Trait("Fact", "P-016")]
    [Trait("Fact", "S-036")]
    public async Task Every_invalid_credential_gets_the_same_401()
    {
        await using var master = await StartAsync(Everywhere);
        string[] headers =
        [
            "X: none", Basic("alice:blue"), Basic("nobody:red"), Basic("eve:a:b"), Basic("alice"),
            Alice.Replace("Basic", "basic"), Alice.Replace("Basic", "Basic "),
            "Authorization: Basic ***",
        ];

        var answers = await Task.WhenAll(
            headers.Select(header => PostAsync(master, Subscriber.Path, Subscribe, header)));

        Assert.All(answers, answer => Assert.Equal(
            (401, "Basic realm=\"mesos-master-scheduler\"", "text/plain; charset=utf-8",
                "401 Unauthorized."),
            (answer.Status, answer.Header("WWW-Authenticate"), answer.Header("Content-Type"),
                answer.Body)));
    }

    [Fact]
    [Trait("Fact", "P-003")]
    [Trait("Fact", "P-004")]
    [Trait("Fact", "P-009")]
    [Trait("Fact", "O-029")]
    [Trait("Fact", "E-018")]
    public async Task Each_endpoint_authenticates_in_its_realm_before_checking_the_HTTP_method()
    {
        await using var master = await StartAsync(Everywhere);
        (string? Realm, string Paths)[] expected =
        [
            ("scheduler", "/api/v1/scheduler /master/api/v1/scheduler/x"),
            ("readwrite", "/api/v1 /teardown /reserve /unreserve /create-volumes /destroy-volumes "
                + "/machine/up /machine/down /weights /quota /maintenance/schedule "
                + "/logging/toggle"),
            ("readonly", "/state /tasks /slaves /frameworks /roles /flags /state-summary /metrics "
                + "/maintenance/status /metrics/snapshot /files/browse /files/read /files/debug "
                + "/files/download /master/state/x"),
            (null, "/health /redirect /version /help /system/stats.json / /nothing"),
        ];

        foreach (var (realm, paths) in expected)
        {
            foreach (var path in paths.Split(' '))
            {
                var answer = await GetAsync(master, path, "X: none");

                Assert.Equal(
                    (path, realm is null ? null : $"Basic realm=\"mesos-master-{realm}\""),
                    (path, answer.Header("WWW-Authenticate")));
            }
        }
    }

    [Fact]
    [Trait("Fact", "P-012")]
    [Trait("Fact", "P-013")]
    public async Task With_only_readwrite_auth_the_state_endpoint_is_open_and_GET_STATE_is_not()
    {
        const string GetState = """{"type":"GET_STATE"}""";
        await using var master = await StartAsync(
            Everywhere with { AuthenticatesReadOnly = false });

        var state = await GetAsync(master, "/state", "X: none");
        var without = await PostAsync(master, OperatorPath, GetState, "X: none");
        var with = await PostAsync(master, OperatorPath, GetState, Alice);

        Assert.Equal((200, 401, 200), (state.Status, without.Status, with.Status));
        Assert.Contains("\"authenticate_http_readwrite\":\"true\"", state.Body);
    }

    [Fact]
    [Trait("Fact", "P-005")]
    [Trait("Fact", "S-037")]
    public async Task A_framework_cannot_subscribe_as_another_principal()
    {
        await using var master = await StartAsync(Everywhere);
        var asBob = Subscribe.Replace("\"user\"", "\"principal\":\"bob\",\"user\"");

        var answer = await PostAsync(master, Subscriber.Path, asBob, Alice);

        Assert.Equal(
            (400, "Failed to validate scheduler::Call: Authenticated principal 'alice' does not "
                + "match principal 'bob' set in `FrameworkInfo`"),
            (answer.Status, answer.Body));
    }

    [Fact]
    [Trait("Fact", "P-006")]
    [Trait("Fact", "P-007")]
    [Trait("Fact", "P-008")]
    [Trait("Fact", "S-038")]
    [Trait("Fact", "S-039")]
    public async Task A_framework_must_send_every_call_as_the_principal_that_it_subscribed_as()
    {
        const string Revive = "\"type\":\"REVIVE\"";
        await using var master = await StartAsync(Everywhere);
        using var framework = await Subscriber.SubscribeAsync(
            master.Port, new RawConnection(master.Port), header: Alice);

        var own = await framework.CallAsync(
            Revive, Subscriber.Json, framework.StreamIdHeader, Alice);
        var none = await framework.CallAsync(Revive);
        var other = await framework.CallAsync(Revive, Subscriber.Json, Basic("bob:blue"));

        Assert.Equal((202, 401, 400), (own.Status, none.Status, other.Status));
        Assert.Equal(
            "Authenticated principal 'bob' does not match principal 'alice' set in `FrameworkInfo`",
            other.Body);
    }

    [Theory]
    [MemberData(nameof(BadTokens))]
    [Trait("Fact", "P-017")]
    [Trait("Fact", "P-020")]
    public async Task An_invalid_JWT_is_refused_with_the_reason(string header, string description)
    {
        await using var master = await StartAsync(WithTokens);

        var answer = await GetAsync(master, "/state", $"Authorization: {header}");

        Assert.StartsWith(
            "Bearer realm=\"mesos-master-readonly\", error=\"invalid_token\", "
                + $"error_description=\"{description}",
            answer.Header("WWW-Authenticate"));
    }

    [Theory]
    [InlineData("""{"sub":"alice","exp":99999999999}""", 200)]
    [InlineData("""{"uid":"alice"}""", 200)]
    [InlineData("""{"fid":"x"}""", 403)]
    [Trait("Fact", "P-019")]
    public async Task A_JWT_must_name_a_principal(string claims, int status)
    {
        await using var master = await StartAsync(WithTokens);

        var answer = await GetAsync(master, "/state", $"Authorization: {Token(claims)}");
        var control = await GetAsync(
            master, "/mesosmock/v1/state", $"Authorization: {Token(claims)}");

        Assert.Equal((status, status == 200), (answer.Status, control.Status == 200));
        Assert.Equal(status == 403, answer.Body.Contains("contains claims, but no value string"));
    }

    [Fact]
    [Trait("Fact", "P-021")]
    public async Task Any_one_configured_authentication_scheme_suffices_and_a_401_lists_them_all()
    {
        await using var master = await StartAsync(
            WithTokens with { Schemes = [AuthenticationScheme.Basic, AuthenticationScheme.Jwt] });

        var basic = await GetAsync(master, "/flags", Alice);
        var bearer = await GetAsync(master, "/flags", $"Authorization: {Token("""{"sub":"a"}""")}");
        var none = await GetAsync(master, "/flags", "X: none");

        Assert.Equal((200, 200, 401), (basic.Status, bearer.Status, none.Status));
        Assert.Equal(
            "Basic realm=\"mesos-master-readonly\",Bearer realm=\"mesos-master-readonly\"",
            none.Header("WWW-Authenticate"));
        Assert.Equal(
            "\"Basic\" authenticator returned:\n401 Unauthorized.\n\n"
                + "\"Bearer\" authenticator returned:\n401 Unauthorized.",
            none.Body);
    }

    [Fact]
    public async Task If_the_master_has_credentials_the_control_API_needs_one_or_its_own_token()
    {
        const string State = "/mesosmock/v1/state";
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Authentication = new() { Credentials = Everywhere.Credentials },
            ControlToken = "word",
        });
        string[] headers = ["X: none", Basic("alice:blue"), Alice, "Authorization: Bearer word"];

        var answers = await Task.WhenAll(headers.Select(one => GetAsync(master, State, one)));

        Assert.Equal([401, 401, 200, 200], answers.Select(answer => answer.Status));
        Assert.Equal("Basic realm=\"mesosmock\"", answers[0].Header("WWW-Authenticate"));
    }

    internal static string Basic(string credential) =>
        $"Authorization: Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(credential))}";

    private static string Token(
        string claims, string header = """{"alg":"HS256"}""", string key = Key)
    {
        var signed = $"{Encode(header)}.{Encode(claims)}";
        var signature = HMACSHA256.HashData(
            Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(signed));
        return $"Bearer {signed}.{Base64Url.EncodeToString(signature)}";

        static string Encode(string json) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json));
    }

    private static Task<OwnMaster> StartAsync(AuthenticationOptions authentication) =>
        OwnMaster.StartAsync(options => options with { Authentication = authentication });

    private static Task<RawResponse> GetAsync(OwnMaster master, string path, string header) =>
        RawConnection.AskAsync(master.Port, "GET", path, "", header);

    private static Task<RawResponse> PostAsync(
        OwnMaster master, string path, string body, string header) =>
        RawConnection.AskAsync(master.Port, "POST", path, body, Subscriber.Json, header);
}
