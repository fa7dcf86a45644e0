using System.Net;

namespace MesosMock.SystemTests.Recipes;

/// <summary>
/// The commands of the recipes, without containers: on the loopback and a free port, with the
/// <c>Host</c> header that the container's name would give.
/// </summary>
public sealed class RecipeTests : IAsyncLifetime, IDisposable
{
    private const string Listening = "listening on ";

    private readonly TemporaryFolder _folder = new("samples/python/framework.py");
    private readonly List<BackgroundProgram> _programs = [];

    /// <summary>Another address of the loopback stands for all addresses.</summary>
    [FactWith("bash", "setsid")]
    public async Task The_image_listens_where_its_variable_says_whatever_its_arguments_are()
    {
        var variable = Recipe.Instructions("ENV").Select(line => line.Split('='))
            .Single(pair => pair[1] == "0.0.0.0")[0];

        var url = await StartImageAsync(["demo"], new() { [variable] = "127.0.0.2" });

        // Through a published port, clients name an address that is not the container's.
        using var http = new HttpClient { DefaultRequestHeaders = { Host = "127.0.0.1:32768" } };
        using var state = await http.GetAsync(new Uri(url, "mesosmock/v1/state"));
        Assert.Equal(("127.0.0.2", HttpStatusCode.OK), (url.Host, state.StatusCode));
        await IsHealthyAsync(Recipe.CommandOf("HEALTHCHECK"), url);
    }

    [FactWith("bash", "setsid")]
    public async Task The_image_is_healthy_with_TLS_and_credentials()
    {
        var url = await StartImageAsync(["demo", "--production"]);

        await IsHealthyAsync(Recipe.CommandOf("HEALTHCHECK"), url);
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task The_services_of_Compose_run_three_tasks_and_the_mock_answers_to_its_name()
    {
        var services = Recipe.Read(Recipe.Compose).At("services");
        var command = CommandOf("framework");
        var master = new Uri(command[^1]);

        var url = await StartImageAsync(CommandOf(master.Host));
        await IsHealthyAsync(Recipe.CommandOf("HEALTHCHECK"), url);
        var framework = Start([.. command[..^1], $"{url}"]);
        using var control = new RawControl(url.Port);
        var (status, body) = await control.PostAsync(
            "wait", """{"expr": "count(task(state=RUNNING)) == 3", "timeout": "90s"}""",
            host: master.Authority);

        Assert.True(status == 200, $"{body}\n{framework.Output}");
        Assert.Equal(Recipe.Instructions("EXPOSE").Single(), $"{master.Port}");
        await framework.SignalAsync("TERM");
        await framework.LineWithAsync("torn down");

        string[] CommandOf(string service)
        {
            var volume = $"{services.At("framework.volumes.0")}".Split(':');
            return [.. services.At($"{service}.command").Words()
                .Select(word => word.Replace(volume[1], Path.Combine(Checkout.Root, volume[0])))];
        }
    }

    [FactWith("bash", "setsid")]
    public async Task The_token_of_Testcontainers_opens_the_mock_under_any_name()
    {
        var url = await StartImageAsync(MockContainer.Arguments, MockContainer.Variables);
        using var http = new HttpClient { BaseAddress = url };
        http.DefaultRequestHeaders.Host = "docker:32768";
        var state = new Uri("mesosmock/v1/state", UriKind.Relative);

        await IsHealthyAsync(MockContainer.HealthCheck, url, MockContainer.Variables);
        await using var cluster = await MockContainer.ConnectAsync(url);
        await cluster.ActAsync("master failover --gap 1s");
        using var without = await http.GetAsync(state);
        http.DefaultRequestHeaders.Authorization =
            new("Bearer", MockContainer.Variables["MESOSMOCK_TOKEN"]);
        using var with = await http.GetAsync(state);

        Assert.Equal(HttpStatusCode.Unauthorized, without.StatusCode);
        Assert.Equal(HttpStatusCode.OK, with.StatusCode);
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task The_steps_for_GitHub_start_the_mock_and_break_a_framework()
    {
        var steps = Recipe.Read(Recipe.GitHub).At("jobs.chaos.steps").AsArray();
        var exported = Path.Combine(_folder.Path, "variables");
        var variables = new Dictionary<string, string>
        {
            ["RUNNER_TEMP"] = _folder.Path,
            ["GITHUB_ENV"] = exported,
        };

        foreach (var step in steps.TakeLast(2))
        {
            await Start(["bash", "-e", "-c", $"{step?.At("run")}"], variables).SucceedsAsync();
            foreach (var pair in File.ReadLines(exported).Select(line => line.Split('=', 2)))
            {
                variables[pair[0]] = pair[1];
            }
        }

        Assert.Contains("call(RECONCILE)", $"{steps[^1]?.At("run")}");
    }

    [FactWith("bash", "setsid", "curl", "python3")]
    public async Task The_job_for_GitLab_breaks_a_framework_through_its_service()
    {
        var job = Recipe.Read(Recipe.GitLab).At("chaos");
        var service = $"{job.At("services.0.alias")}:{Recipe.Instructions("EXPOSE").Single()}";
        var url = await StartImageAsync(job.At("services.0.command").Words());

        // curl keeps the name in its requests; the framework gets the address.
        File.WriteAllText(
            Path.Combine(_folder.Path, ".curlrc"),
            $"connect-to = {service}:{url.Authority}\nnoproxy = *\n");
        var script = string.Join('\n', job.At("script").Words())
            .Replace($"framework.py http://{service}", $"framework.py {url}");
        var run = Start(["bash", "-e", "-c", script], new() { ["CURL_HOME"] = _folder.Path });

        await run.SucceedsAsync();
        await run.LineWithAsync("no subscription");
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var program in _programs)
        {
            await program.DisposeAsync();
        }
    }

    public void Dispose() => _folder.Dispose();

    private BackgroundProgram Start(string[] command, Dictionary<string, string>? variables = null)
    {
        _programs.Add(new(command, _folder.Path, variables));
        return _programs[^1];
    }

    /// <summary>Starts the image's entry point, and tells the address that it listens on.</summary>
    private async Task<Uri> StartImageAsync(
        string[] arguments, Dictionary<string, string>? variables = null)
    {
        var mock = Start(
            [.. Recipe.CommandOf("ENTRYPOINT"), .. arguments, "--port", "0"], variables);
        var line = await mock.LineWithAsync(Listening);
        return new(line[Listening.Length..]);
    }

    private Task IsHealthyAsync(
        string[] check, Uri url, Dictionary<string, string>? variables = null) =>
        Start(check, new(variables ?? []) { ["MESOSMOCK_URL"] = $"{url}" }).SucceedsAsync();
}
