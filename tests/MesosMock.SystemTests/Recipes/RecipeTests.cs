using System.Collections.Concurrent;
using System.Net;
using MesosMock.Testing;

namespace MesosMock.SystemTests.Recipes;

/// <summary>
/// The commands of the recipes, without containers: on the loopback and a free port, with the
/// <c>Host</c> header that the container's name would give.
/// </summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class RecipeTests : IAsyncLifetime, IDisposable
{
    private const string Listening = "listening on ";
    private const int CurlHttpError = 22;

    private readonly TemporaryFolder _folder = new();
    private readonly ConcurrentStack<BackgroundProgram> _programs = [];

    /// <summary>Another loopback address stands in for the wildcard address.</summary>
    [FactWith("bash", "setsid")]
    public async Task The_Docker_image_listens_on_the_IP_of_its_environment_with_any_arguments()
    {
        var variable = Recipe.Instructions("ENV").Select(line => line.Split('='))
            .Single(pair => pair[1] == "0.0.0.0")[0];

        var url = await StartImageAsync(["demo"], new() { [variable] = "127.0.0.2" });

        // Sends a Host header that is not the container's address, as a client of a published
        // Docker port does.
        using var http = new HttpClient { DefaultRequestHeaders = { Host = "127.0.0.1:32768" } };
        using var state = await http.GetAsync(new Uri(url, "mesosmock/v1/state"));
        Assert.Equal(("127.0.0.2", HttpStatusCode.OK), (url.Host, state.StatusCode));
        await IsHealthyAsync(Recipe.CommandOf("HEALTHCHECK"), url);
    }

    [FactWith("bash", "setsid")]
    public async Task The_Docker_image_passes_its_health_check_with_TLS_and_credentials()
    {
        var url = await StartImageAsync(["demo", "--production"]);

        await IsHealthyAsync(Recipe.CommandOf("HEALTHCHECK"), url);
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task The_Compose_sample_runs_three_tasks_and_reaches_the_mock_by_service_name()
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
        await framework.SucceedsAsync();

        string[] CommandOf(string service)
        {
            var volume = $"{services.At("framework.volumes.0")}".Split(':');
            return [.. services.At($"{service}.command").Words()
                .Select(word => word.Replace(volume[1], Path.Combine(Checkout.Root, volume[0])))];
        }
    }

    [FactWith("bash", "setsid")]
    public async Task The_Testcontainers_token_gives_control_API_access_under_any_host_name()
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
    public Task The_test_for_Testcontainers_fails_a_framework_that_forgets_its_id() =>
        RecipeRun.AssertFindsAsync(SampleBug.ForgetsId, async run =>
        {
            var url = await StartImageAsync(MockContainer.Arguments, MockContainer.Variables);
            await using var cluster = await MockContainer.ConnectAsync(url);
            Start(["python3", run.Folder.PathOf("framework.py"), $"{url}"]);
            try
            {
                await MockContainer.SurvivesFailoverAsync(
                    cluster, run.IsBroken ? TimeSpan.FromSeconds(10) : Patience.Max);
                return (0, "");
            }
            catch (ExpectationException failure)
            {
                // Returns the failure as an exit code, since the caller knows whether the recipe
                // was expected to fail.
                return (1, failure.Message);
            }
        });

    [FactWith("bash", "setsid", "python3")]
    public Task The_steps_for_GitHub_fail_a_framework_that_forgets_its_id_or_stops_launching() =>
        AssertFindsBothAsync(RunGitHubAsync, failureCode: 1);

    [FactWith("bash", "setsid", "curl", "python3")]
    public Task The_job_for_GitLab_fails_a_framework_that_forgets_its_id_or_stops_launching() =>
        AssertFindsBothAsync(RunGitLabAsync, CurlHttpError);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var program in _programs)
        {
            await program.DisposeAsync();
        }
    }

    public void Dispose() => _folder.Dispose();

    private static Task AssertFindsBothAsync(
        Func<RecipeRun, Task<(int ExitCode, string Output)>> recipe, int failureCode) =>
        Task.WhenAll(
            RecipeRun.AssertFindsAsync(SampleBug.ForgetsId, recipe, failureCode),
            RecipeRun.AssertFindsAsync(
                SampleBug.LaunchesNothingAfterSubscribingAgain, recipe, failureCode));

    /// <summary>Runs a script, and ends the framework that it leaves running, as a CI runner
    /// does.</summary>
    private static Task<(int ExitCode, string Output)> RunJobAsync(
        RecipeRun run, string script, params string[] variables)
    {
        var job = $"trap 'kill $!' EXIT\n{script}";
        return run.RunAsync(["env", .. variables, "bash", "-ec", job]);
    }

    private async Task<(int ExitCode, string Output)> RunGitHubAsync(RecipeRun run)
    {
        var steps = Recipe.Read(Recipe.GitHub).At("jobs.chaos.steps").AsArray();
        var exported = run.Folder.PathOf("variables");
        await Start(
            ["bash", "-ec", $"{steps[^2]?.At("run")}"],
            new() { ["RUNNER_TEMP"] = run.Folder.Path, ["GITHUB_ENV"] = exported })
            .SucceedsAsync();

        return await RunJobAsync(run, $"{steps[^1]?.At("run")}", File.ReadAllLines(exported));
    }

    private async Task<(int ExitCode, string Output)> RunGitLabAsync(RecipeRun run)
    {
        var job = Recipe.Read(Recipe.GitLab).At("chaos");
        var service = $"{job.At("services.0.alias")}:{Recipe.Instructions("EXPOSE").Single()}";
        var url = await StartImageAsync(job.At("services.0.command").Words());

        // curl keeps the container's host name in its requests; the framework gets the loopback
        // address.
        run.Save(".curlrc", $"connect-to = {service}:{url.Authority}\nnoproxy = *\n");
        var script = string.Join('\n', job.At("script").Words())
            .ReplaceOnce($"framework.py http://{service}", $"framework.py {url}");
        return await RunJobAsync(run, script, $"CURL_HOME={run.Folder.Path}");
    }

    private BackgroundProgram Start(string[] command, Dictionary<string, string>? variables = null)
    {
        var program = new BackgroundProgram(command, _folder.Path, variables);
        _programs.Push(program);
        return program;
    }

    /// <summary>Starts the image's entry point, and returns the address that it listens
    /// on.</summary>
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
