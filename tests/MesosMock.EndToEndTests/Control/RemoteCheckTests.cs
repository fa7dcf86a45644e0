using System.Net;
using MesosMock.Console.Data;
using MesosMock.Observing.Judging;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>A remote console plays the checks of <c>grade</c> through the control API.</summary>
public sealed class RemoteCheckTests
{
    private static readonly CheckEntry BaselineCheck = new("baseline", "");

    private Task _request = Task.CompletedTask;

    [Fact]
    public async Task A_remote_console_lists_the_same_grading_checks_as_a_local_console()
    {
        await using var mock = await CheckingMaster.StartAsync();
        using var client = new ControlClient(mock.Url);
        var remote = Attach(client);

        remote.Survey(mock.Framework.Id);
        await _request;

        Assert.Equal(await mock.Checks.ListAsync(mock.Framework.Id), remote.List?.Checks);
    }

    [Fact]
    public async Task A_remote_console_follows_a_grading_check_that_it_started_to_the_end()
    {
        await using var mock = await CheckingMaster.StartAsync();
        using var client = new ControlClient(mock.Url);
        var remote = Attach(client);
        remote.Play(BaselineCheck, mock.Framework);
        await _request;
        await remote.RefreshAsync(client, CancellationToken.None);

        var action = await client.ActAsync("agents add");
        remote.Cancel(remote.Runs[0].Number);
        await _request;
        await mock.Checks.Playing.WaitAsync(Patience.Max);
        await remote.RefreshAsync(client, CancellationToken.None);
        await remote.RefreshAsync(client, CancellationToken.None);

        var run = Assert.Single(remote.Runs);
        Assert.Equivalent(mock.Checks.Runs[0], run);
        Assert.Equal(CheckState.Cancelled, run.State);
        Assert.Equal([action.Sequence], run.OtherActions);
    }

    [Fact]
    public async Task A_remote_console_gets_the_short_verdict()
    {
        await using var mock = await CheckingMaster.StartAsync();
        using var client = new ControlClient(mock.Url);
        var remote = Attach(client);
        mock.Checks.BeginTest(BaselineCheck, cancel: () => { });
        mock.Checks.EndFirst(new("baseline", Verdicts.Broken, "long") { OwnSummary = "short" });

        await remote.RefreshAsync(client, CancellationToken.None);

        Assert.Equal(("long", "short"), (remote.Runs[0].Sentence, remote.Runs[0].Summary));
    }

    [Theory]
    [InlineData("a test", """, "has_own_summary": false""", null)]
    [InlineData("a test", """, "has_own_summary": true""", "a test")]
    public async Task A_passed_replay_shows_only_a_summary_of_its_own(
        string summary, string member, string? shown)
    {
        using var mock = new FixedAnswer(HttpStatusCode.OK, $$"""
            {"runs": [{"check": "replay", "description": "", "framework": "f", "framework_id": "f",
              "state": "pass", "explanation": "a test", "other_actions": [],
              "summary": "{{summary}}"{{member}} }]}
            """);
        using var client = new ControlClient(new("http://mock"), mock);
        var remote = Attach(client);

        await remote.RefreshAsync(client, CancellationToken.None);

        var run = Assert.Single(remote.Runs);
        Assert.Equal(shown, CheckText.FindReasonOfPass(run));
    }

    [Fact]
    public async Task Only_one_grading_check_runs_at_a_time_across_all_consoles()
    {
        await using var mock = await CheckingMaster.StartAsync();
        using var client = new ControlClient(mock.Url);
        var remote = Attach(client);
        mock.Checks.Play(BaselineCheck, mock.Framework);

        remote.Play(BaselineCheck, mock.Framework);
        await _request;

        Assert.StartsWith("check baseline still plays", remote.TakeRefusal());
        Assert.Single(mock.Checks.Runs);
    }

    [Fact]
    public async Task A_mock_run_by_a_test_tells_a_remote_console_why_it_has_no_grading_checks()
    {
        await using var master = await OwnMaster.StartAsync();
        await using var cluster = new RemoteCluster(
            new($"http://127.0.0.1:{master.Port}"), new ClientAccess(), master.Clock);

        cluster.Start();
        await Patience.UntilAsync(() => Task.FromResult(
            cluster.Checks.Unavailable is null ? "the console has no reason" : null));

        Assert.Contains("a test or a scenario runs this mock", cluster.Checks.Unavailable);
    }

    private RemoteChecks Attach(ControlClient client) => new(
        client, new(new("http://mock")), request => _request = request(CancellationToken.None));

    private sealed class FixedAnswer(HttpStatusCode status, string body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage(status) { Content = new StringContent(body) });
    }
}
