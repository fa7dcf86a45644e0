using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using MesosMock.Client.Control;
using MesosMock.Console.Data;
using MesosMock.Snapshots.Transfer;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Tests the data sources of a remote console, read over a socket.</summary>
/// <remarks>This class runs alone: another test could take the port of a mock that
/// restarts.</remarks>
[CollectionDefinition(nameof(RemoteClusterTests), DisableParallelization = true)]
[Collection(nameof(RemoteClusterTests))]
public sealed class RemoteClusterTests
{
    [Fact]
    public async Task A_remote_console_shows_the_cluster_its_traffic_and_its_journal()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        await using var looker = Looker.At(master.Port);
        await looker.UntilAsync(view => view.Agents.Count == 2);
        using var framework = await Subscriber.SubscribeAsync(master.Port, Subscriber.IdleInfo);

        var view = await looker.UntilAsync(one => one.Frameworks.Count == 1);
        await looker.UntilAsync(_ => looker.Cluster.Traffic.Totals.Calls > 0
            && looker.Cluster.Traffic.Read(0).Any(record => record.Message is not null));

        Assert.True(view.Frameworks[0].IsConnected);
        Assert.Contains(
            looker.Cluster.Journal.Read(0, 1000), entry => entry.Type == "SUBSCRIBED");
        Assert.Equal("", looker.Problem);
    }

    [Fact]
    public async Task Remote_console_state_API_and_wait_report_agree_on_why_no_offer_is_sent()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        await using var looker = Looker.At(master.Port);
        using var control = new ControlClient(new Uri($"http://127.0.0.1:{master.Port}"));
        await looker.ActAsync("agents deactivate all");
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        var subscribed = await looker.UntilAsync(one => one.Frameworks.Count == 1);

        looker.Cluster.Described = subscribed.Frameworks[0].Id.Value;
        var view = await looker.UntilAsync(one => one.OfferReport?.Description is not null);
        var state = Assert.Single((await control.GetStateAsync()).NoOffers);
        var wait = await control.WaitAsync("event(OFFERS)", TimeSpan.FromMilliseconds(1));
        var page = await control.SendAsync("state?only=overview", null, default);

        var note = Assert.Single(view.OfferReport!.Description!.Reasons);
        Assert.Equal("S0 is deactivated (similar on S1)", note.Text);
        Assert.Equal(("deactivated", note.Text), (state.Cause, state.Text));
        Assert.Contains(note.FullText, wait.NoOffers!);
        Assert.Contains(note.Text, page.Text);
    }

    [Fact]
    public async Task A_remote_console_can_run_validate_and_forecast_actions()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        await using var looker = Looker.At(master.Port);

        var done = await looker.ActAsync("agents partition agent(S1) --return-after 90s");
        var refused = await looker.ActAsync("agents heal agent(S0)");
        var reasons = await looker.CheckAsync("heal", "agents kill agent(S7)");
        var forecasts = await looker.ForecastAsync(
            "agents kill agent(S0)", "agents kill agent(S7)");

        var result = Assert.IsType<ReplyContent.Action>(done.Content).Result;
        Assert.Equal(
            (UndoKind.Healing, "agents heal agent:S1"), (result.Undo, result.UndoAction));
        Assert.EndsWith("-S1", Assert.Single(result.Touched).Id);
        Assert.Equal(409, Assert.IsType<ReplyContent.Refusal>(refused.Content).Reason.Status);
        Assert.Null(reasons[0]);
        Assert.Contains("S7", reasons[1]);
        Assert.Contains("S0", forecasts[0]);
        Assert.Null(forecasts[1]);
        var view = await looker.UntilAsync(view => view.AllAgents[1].IsPartitioned);
        Assert.Equal(result.Sequence, Assert.Single(view.Stories).Sequence);
        Assert.Equal("S1 partitioned", Assert.Single(view.ActiveChanges).Text);
    }

    [Theory]
    [InlineData("conn.silent events=discard", "RESCIND", "swallowed by fault 1 conn.silent")]
    [InlineData("conn.silent", "RESCIND", "held by fault 1 conn.silent")]
    [InlineData("update.lost", "UPDATE", "lost by fault 1 update.lost")]
    [InlineData("kill.lost", "KILL", "lost by fault 1 kill.lost")]
    public async Task A_remote_console_marks_the_traffic_that_a_fault_withheld(
        string fault, string type, string mark)
    {
        await using var master = await OwnMaster.StartInRealTimeAsync(OwnMaster.WithShortLives);
        await using var looker = Looker.At(master.Port);
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        var view = await looker.UntilAsync(one => one.AllAgents[0].Offers.Count > 0);
        var offer = view.AllAgents[0].Offers[0];

        await master.Control.DoAsync($"fault add {fault}", "offers rescind offer(agent=S1)");
        await framework.CallAsync($$$"""
            "type":"ACCEPT","accept":{"offer_ids":[{"value":"{{{offer.Id.Value}}}"}],"operations":[
            {"type":"LAUNCH","launch":{"task_infos":[{"name":"t","task_id":{"value":"t"},
            "agent_id":{"value":"{{{offer.AgentId.Value}}}"},"command":{"value":"true"},
            "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":1}}]}]}}]}
            """);
        await framework.CallAsync("""  "type":"KILL","kill":{"task_id":{"value":"t"}}""");

        await looker.UntilAsync(_ => looker.Cluster.Traffic.Read(0).Any(record =>
            record.Message is not null && new TrafficRow(record, null).Type == type
            && $"{record.Interference}" == mark));
    }

    [Fact]
    public async Task A_remote_console_reports_a_lost_connection_and_reconnects()
    {
        var first = await OwnMaster.StartInRealTimeAsync();
        await using var looker = Looker.At(first.Port);
        var before = await looker.UntilAsync(_ => true);

        await first.DisposeAsync();
        await looker.UntilProblemAsync(
            $"http://127.0.0.1:{first.Port} does not answer; trying again in 1 s");
        var reply = await looker.ActAsync("heal");
        await using var second = await OwnMaster.StartInRealTimeAsync(options => options with
        {
            Port = first.Port,
            Cluster = options.Cluster with { Seed = 2 },
        });
        var after = await looker.UntilAsync(view => view.Options.Seed == 2);

        Assert.Equal(
            (503, $"http://127.0.0.1:{first.Port} does not answer"), (reply.Status, reply.Body));
        Assert.NotEqual(before.Master.Info.Id, after.Master.Info.Id);
        await looker.UntilProblemAsync("");
    }

    [Fact]
    public async Task A_remote_console_over_the_connection_limit_waits_until_another_one_leaves()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        var lookers = Enumerable.Range(0, 16).Select(_ => Looker.At(master.Port)).ToArray();
        foreach (var looker in lookers)
        {
            await looker.UntilAsync(_ => true);
        }

        await using var late = Looker.At(master.Port);
        await late.UntilProblemAsync($"http://127.0.0.1:{master.Port} refuses: 16 consoles are "
            + "attached already; trying again in 1 s");
        foreach (var looker in lookers)
        {
            await looker.DisposeAsync();
        }

        await late.UntilAsync(view => view.Agents.Count == 2);
        await late.UntilProblemAsync("");
    }

    [Fact]
    public async Task A_remote_console_reports_that_the_control_API_of_the_mock_is_disabled()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync(
            options => options with { IsControlEnabled = false });
        await using var looker = Looker.At(master.Port);

        await looker.UntilProblemAsync(
            $"the control API at http://127.0.0.1:{master.Port} is disabled or has another port; "
            + "trying again in 1 s");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    public async Task A_remote_console_marks_its_picture_as_stale_on_a_dead_link()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        await using var looker = Looker.At(port);
        using var near = await listener.AcceptTcpClientAsync();
        using var far = new TcpClient("127.0.0.1", master.Port);
        using var link = new CancellationTokenSource();
        _ = near.GetStream().CopyToAsync(far.GetStream(), link.Token);
        _ = far.GetStream().CopyToAsync(near.GetStream(), link.Token);
        await looker.UntilAsync(view => view.Agents.Count > 0);

        await link.CancelAsync();

        await looker.UntilProblemAsync(
            $"this picture is stale: http://127.0.0.1:{port} does not answer");
    }

    [Fact]
    public async Task A_remote_console_reports_that_its_server_is_not_a_MesosMock()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        await using var looker = Looker.At(port);
        var told = looker.UntilProblemAsync(
            $"http://127.0.0.1:{port} is not a MesosMock (HTTP 404); a proxy is the likely cause; "
            + "trying again in 1 s");

        await AnswerUntilAsync(told, listener, "404 Not Found");
    }

    [Fact]
    public async Task A_remote_console_names_both_versions_if_another_one_replaces_its_mock()
    {
        var first = await OwnMaster.StartInRealTimeAsync();
        await using var looker = Looker.At(first.Port);
        var before = await looker.UntilAsync(_ => true);
        await first.DisposeAsync();
        using var other = new TcpListener(IPAddress.Loopback, first.Port);
        other.Start();

        var told = looker.UntilProblemAsync(
            $"the mock is version 99.0.0, this console {ProgramVersion.Text}: use the same version "
            + "for both; trying again in 2 s");
        await AnswerUntilAsync(
            told, other, "200 OK\r\nMesosMock-Version: 99.0.0\r\nMesosMock-Format: 1");

        Assert.Equal(before.Master.Info.Id, looker.Cluster.Newest?.Master.Info.Id);
    }

    [Theory]
    [InlineData("1.2.0", "aaaaaaa", "aaaaaaa", null)]
    [InlineData("1.2.0", null, "aaaaaaa", null)]
    [InlineData("1.2.0", "aaaaaaa", null, null)]
    [InlineData("1.2.0", "bbbbbbb", "aaaaaaa", "1.2.0 (bbbbbbb), this console 1.2.0 (aaaaaaa)")]
    [InlineData("1.1.0", null, "aaaaaaa", "1.1.0, this console 1.2.0")]
    [InlineData("1.10.0", "aaaaaaa", "aaaaaaa", "1.10.0, this console 1.2.0")]
    public void A_remote_console_needs_a_mock_of_its_own_version_and_commit(
        string version, string? ofMock, string? ofConsole, string? named)
    {
        var mismatch = SnapshotFeed.FindMismatch((version, ofMock), ("1.2.0", ofConsole));

        Assert.Equal(
            named is null ? null : $"the mock is version {named}: use the same version for both",
            mismatch);
    }

    [Fact]
    public async Task Snapshots_name_the_version_and_the_commit_that_the_program_prints()
    {
        await using var master = await OwnMaster.StartAsync();
        using var control = new ControlClient(new Uri($"http://127.0.0.1:{master.Port}"));

        using var response = await control.OpenAsync("console", default);

        var version = Assert.Single(response.Headers.GetValues(MockVersion.Header));
        var commit = Assert.Single(response.Headers.GetValues(SnapshotHeaders.Format));
        var end = commit == SnapshotHeaders.NoCommit ? "" : $" ({commit})";
        Assert.Equal(MesosMock.CommandLine.ProgramBuild.Text, $"mesosmock {version}{end}");
    }

    /// <summary>Gives each request the same answer without a body, until a task ends.</summary>
    private static async Task AnswerUntilAsync(Task done, TcpListener listener, string head)
    {
        var answer = $"HTTP/1.1 {head}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        var next = listener.AcceptTcpClientAsync();
        while (await Task.WhenAny(done, next) == next)
        {
            using var client = await next;
            var stream = client.GetStream();
            _ = await stream.ReadAsync(new byte[4096]);
            await stream.WriteAsync(Encoding.ASCII.GetBytes(answer));
            next = listener.AcceptTcpClientAsync();
        }

        await done;
    }

    /// <summary>Polls a remote console's data sources until they show what a test
    /// expects.</summary>
    private sealed class Looker : IAsyncDisposable
    {
        private readonly ConcurrentQueue<string> _problems = [];

        private Looker(int port)
        {
            Cluster = new(
                new($"http://127.0.0.1:{port}"),
                new ClientAccess(),
                TimeProvider.System);
            Cluster.ProblemChanged += _problems.Enqueue;
        }

        public RemoteCluster Cluster { get; }

        public string Problem => _problems.LastOrDefault("");

        public static Looker At(int port)
        {
            var looker = new Looker(port);
            looker.Cluster.Start();
            return looker;
        }

        public async Task<ObservedView> UntilAsync(Func<ObservedView, bool> fits)
        {
            ObservedView? view = null;
            await Patience.UntilAsync(async () =>
            {
                view = await AskAsync<ObservedView>(Cluster.TakeView);
                return fits(view) ? null : "the cluster does not get that far";
            });
            return view!; // it fits
        }

        /// <summary>Completes when the remote console reports the given connection problem, or no
        /// longer reports one.</summary>
        public Task UntilProblemAsync(string problem) => Patience.UntilAsync(() => Task.FromResult(
            Problem == problem || (problem.Length > 0 && _problems.Contains(problem))
                ? null
                : $"not \"{problem}\" but \"{Problem}\""));

        public Task<CallReply> ActAsync(string line) =>
            AskAsync<CallReply>(take => Cluster.Act(line, take));

        public Task<IReadOnlyList<string?>> CheckAsync(params string[] lines) =>
            AskAsync<IReadOnlyList<string?>>(take => Cluster.FindRefusals(
                lines, all => take([.. all.Select(refusal => refusal?.Message)])));

        public Task<IReadOnlyList<string?>> ForecastAsync(params string[] lines) =>
            AskAsync<IReadOnlyList<string?>>(take => Cluster.Forecast(lines, take));

        public ValueTask DisposeAsync() => Cluster.DisposeAsync();

        private static Task<T> AskAsync<T>(Action<Action<T>> ask)
        {
            var answer = new TaskCompletionSource<T>(
                TaskCreationOptions.RunContinuationsAsynchronously);
            ask(answer.SetResult);
            return answer.Task.WaitAsync(Patience.Max);
        }
    }
}
