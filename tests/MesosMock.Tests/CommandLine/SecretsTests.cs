namespace MesosMock.Tests.CommandLine;

/// <summary>Tests what is masked in commands and in output, and what stays.</summary>
public sealed class SecretsTests
{
    private readonly Secrets _secrets = new(
        [
            new("DB_PASSWORD", "hunter2"),
            new("PIN", "4711"),
            new("KEY_SIZE", "3"),
            new("DATABASE_URL", "postgres://admin:swordfish@db/shop"),
            new("AUTH_SOCKET", Path.GetTempPath()),
            new("REGION", "north"),
            new("AUTH_HOST", "localhost"),
            new("TOKEN_PORT", "8080"),
            new("GITLAB_USER_LOGIN", "alice"),
            new("SECRET_KEY_BASE", "opensesame"),
        ],
        ["fw", "--token", "sesame", "--max-tokens", "1000", "--key-prefix", "mesos"]);

    [Theory]
    [InlineData("-p", "hunter2", "***")]
    [InlineData("", "-phunter2", "-p***")]
    [InlineData("", "4711 47110 swordfish", "*** 47110 ***")]
    [InlineData("", "https://abc@host/a", "https://***@host/a")]
    [InlineData("", "https://abc:@host/a", "https://***@host/a")]
    [InlineData("", "Server=db; Password=a b; Port=1", "Server=db; Password=***; Port=1")]
    [InlineData("", "--password=a b", "--password=***")]
    [InlineData("", """{"user":"me","secret": "a b"}""", """{"user":"me","secret": "***"}""")]
    [InlineData("-H", "Authorization: Bearer abc", "Authorization: Bearer ***")]
    [InlineData("-u", "admin:x", "***")]
    [InlineData("-c", "exec fw --token abc {url}", "exec fw --token *** {url}")]
    [InlineData("--probe", "curl -u admin:x {url}", "curl -u *** {url}")]
    [InlineData("--probe", "curl --user='admin:a b' {url}", "curl --user='***' {url}")]
    [InlineData("--work", "curl -H 'X-Api-Key: abc' a", "curl -H 'X-Api-Key: ***' a")]
    [InlineData("--reset", "PGPASSWORD=abc psql -c 'a b'", "PGPASSWORD=*** psql -c 'a b'")]
    [InlineData("--reset", "a x://u:p@h && b y://t@h", "a x://***@h && b y://***@h")]
    public void A_secret_in_an_argument_is_masked(string option, string argument, string shown) =>
        Assert.Equal([option, shown], _secrets.MaskCommand([option, argument]).Words);

    [Theory]
    [InlineData("--replicas", "3")]
    [InlineData("--region", "north")]
    [InlineData("-u", "fw.py")]
    [InlineData("-u", "1000:1000")]
    [InlineData("-u", "http://localhost:{port}/a@b")]
    [InlineData("run", "my-auth:latest")]
    [InlineData("-c", "TOKEN=$TOKEN fw {url}")]
    [InlineData("--probe", """curl -u "$LOGIN" -u admin:$PASS https://me:${a}@host""")]
    [InlineData("--probe", """curl -H "Authorization: Bearer $TOKEN" --key {key_file}""")]
    [InlineData("--reset", "db --password \"$(cat file)\" --key-file a --no-auth b")]
    public void Another_argument_stays(string option, string argument) =>
        Assert.Equal([option, argument], _secrets.MaskCommand([option, argument]).Words);

    [Theory]
    [InlineData("login with hunter2, sesame and swordfish", "login with ***, *** and ***")]
    [InlineData("no route to amqp://me:abc@host:1/", "no route to amqp://***@host:1/")]
    [InlineData("user=me password=abc port=1", "user=me password=*** port=1")]
    [InlineData("alice has 1000 tasks of mesos at localhost:8080", null)]
    [InlineData("signed by opensesame", "signed by ***")]
    [InlineData(
        """[{"name": "STRIPE_KEY", "value": "a\"b"}, {"name": "MODE", "value": "fast"}]""",
        """[{"name": "STRIPE_KEY", "value": "***"}, {"name": "MODE", "value": "fast"}]""")]
    [InlineData("{'name': 'PIN', 'value': 'x y'}", "{'name': 'PIN', 'value': '***'}")]
    [InlineData("GET /\nAuthorization: Bearer abc\nok", "GET /\nAuthorization: Bearer ***\nok")]
    [InlineData("> Authorization: Basic YTpi sent", "> Authorization: Basic *** sent")]
    [InlineData("key=web-1 admin north 3", null)]
    [InlineData("SyntaxError: Unexpected token: x", null)]
    [InlineData("""{"url":"http://host:5050","pid":"master@host"}""", null)]
    public void Output_loses_only_its_secrets(string line, string? shown) =>
        Assert.Equal(shown ?? line, _secrets.MaskOutput(line));

    [Fact]
    public void A_path_in_a_variable_that_is_named_like_a_secret_stays() =>
        Assert.Equal(Path.GetTempPath(), _secrets.MaskOutput(Path.GetTempPath()));

    [Theory]
    [InlineData("got hunt", "got ")]
    [InlineData("got hunter2", "got hunter2")]
    [InlineData("(Pdb) ", "(Pdb) ")]
    public void Output_waits_only_where_a_secret_may_begin(string text, string complete) =>
        Assert.Equal(complete, text[.._secrets.CountComplete(text)]);

    [Theory]
    [InlineData("curl https://***@localhost", "https://")]
    [InlineData("curl -u *** localhost", "-u")]
    [InlineData("mysql -p***", "-p")]
    public async Task A_pasted_probe_that_still_has_a_mask_is_refused(string probe, string name)
    {
        var (code, _, errors, _) =
            await CommandLineHarness.InvokeAsync(["--probe", probe, "--", "dotnet"]);

        Assert.Equal(
            (ExitCodes.Usage, $"--probe: replace *** with the secret of {name}\n"), (code, errors));
    }
}
