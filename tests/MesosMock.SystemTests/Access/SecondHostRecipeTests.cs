namespace MesosMock.SystemTests.Access;

/// <summary>The recipes for containers, with the mock in one network namespace and its clients in
/// another.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class SecondHostRecipeTests
{
    private const int CurlHttpError = 22;
    private const string Url = $"http://{TwoHosts.Address}:5050";

    [TwoHostsFact]
    public Task The_job_for_GitLab_needs_no_token() => RecipeRun.AssertFindsAsync(
        SampleBug.ForgetsId,
        async run =>
        {
            await using var hosts = await TwoHosts.CreateAsync();
            var job = Recipe.Read(Recipe.GitLab).At("chaos");
            await StartImageAsync(hosts, job.At("services.0.command").Words());
            run.Save(".curlrc", $"resolve = mesos:5050:{TwoHosts.Address}\nnoproxy = *\n");
            var script = string.Join('\n', job.At("script").Words())
                .ReplaceOnce("framework.py http://mesos:5050", $"framework.py {Url}");

            return await run.RunAsync(
            [
                .. hosts.OtherHost, "env", $"CURL_HOME={run.Folder.Path}", "bash", "-ec",
                $"trap 'kill $!' EXIT\n{run.Shorten(script, "2m", "15s")}",
            ]);
        },
        CurlHttpError);

    [TwoHostsFact]
    public async Task The_Compose_sample_recovers_and_a_suite_resets_the_mock_without_a_token()
    {
        await using var hosts = await TwoHosts.CreateAsync();
        var service = Recipe.Read(Recipe.Compose).At("services.mesos");
        await StartImageAsync(hosts, service.At("command").Words());
        var sample = Path.Combine(Checkout.Root, "samples/python/framework.py");
        hosts.Start([.. hosts.OtherHost, "python3", sample, Url]);

        await CtlAsync(hosts.OtherHost, Url, "wait", "steady", "--timeout", "2m");
        await CtlAsync(hosts.Owner, "http://127.0.0.1:5050", "master", "failover");
        await CtlAsync(hosts.OtherHost, Url, "wait", "steady", "--timeout", "2m");
        await CtlAsync(hosts.OtherHost, Url, "lint", "--fail-on", "error");
        await CtlAsync(hosts.OtherHost, Url, "cluster", "reset");

        Task CtlAsync(string[] host, string url, params string[] words) =>
            hosts.Start([.. host, MockProgram.Path, "ctl", "--url", url, .. words]).SucceedsAsync();
    }

    [TwoHostsFact]
    public async Task The_settings_for_Testcontainers_work_with_their_token()
    {
        await using var hosts = await TwoHosts.CreateAsync();
        string[] token = [.. MockContainer.Variables.Select(pair => $"{pair.Key}={pair.Value}")];
        await StartImageAsync(hosts, MockContainer.Arguments, token);
        string[] client = [.. hosts.OtherHost, "env", $"MESOSMOCK_URL={Url}"];

        await hosts.Start([.. client, .. token, .. MockContainer.HealthCheck]).SucceedsAsync();
        var (exitCode, output) = await hosts.RunAsync([.. client, .. MockContainer.HealthCheck]);

        Assert.True(exitCode != 0 && output.Contains("needs its token"), output);
    }

    private static Task<string> StartImageAsync(
        TwoHosts hosts, string[] arguments, params string[] variables)
    {
        var ofImage = Recipe.Instructions("ENV").Single(line => line.Contains("0.0.0.0"));
        var mock = hosts.Start(
        [
            .. hosts.Owner, "env", ofImage, .. variables, .. Recipe.CommandOf("ENTRYPOINT"),
            .. arguments,
        ]);
        return mock.LineWithAsync("listening on ");
    }
}
