using MesosMock.Tests.Grading;
using MesosMock.Tests.Journal;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Actions are exported as a scenario file, which is then read back.</summary>
public sealed class ExportTests
{
    private WorkWorld _world = new();
    private string _text = "";

    private string FrameworkId => _world.Framework.Id.Value;

    [Fact]
    public void A_scenario_export_replaces_a_shortened_task_id_with_the_task_name()
    {
        _world.Launch("shop_web.instance-3f2a9c1e-7b4d-11ee-b962-0242ac120002._app.1", "web");
        _world.Act("tasks force task(web.3f2a9c1e.1) FAILED");

        Export();

        Assert.Contains("tasks force task(web) FAILED", _text);
    }

    [Fact]
    public void An_exported_scenario_has_the_actions_between_a_start_step_and_a_verdict()
    {
        _world.Cluster.Cluster.Observers.StartLinter(new());
        _world.Launch("web-1.7", "web-1");
        _world.Act("tasks force task(web-1.7) FAILED");
        _world.Launch("web-1.8", "web-1");
        _world.Act("fault list");
        Refuse("agents kill agent(S9)");
        _world.Act($"agents partition agent({_world.Cluster.AgentId(1).Value})");
        _world.Cluster.Advance(0.44);
        _world.Act("undo");
        _world.Act($"frameworks no-offers framework({FrameworkId}) --for 20s");

        Export();

        Assert.Equal(
            """
            step = [
              { never = "lint(error)" },
              { wait = "steady", within = "60s" },
              # "acknowledged": wait until the framework has acknowledged all status updates.
              { when = "acknowledged", do = "tasks force task(web-1) FAILED" },
              #   +0s told web: 1 task FAILED: web-1.7
              #   +4s web launched web-1.8 on S0
              #   +10s told web: 1 task RUNNING: web-1.8
              #   seen: recovered after 10.0 s, 1 of 1 running
              { after = "14s", do = "agents partition agent(S1)", id = "partition" },
              #   +1s S1 is marked unreachable
              #   +1s told web: RESCIND of 5192-O1
              #   +1s told web: FAILURE of S1
              #   +3.4s undo
              #   +3.4s S1 is back
              #   seen: unclear: nothing was hit
              { after = "3.4s", do = "undo {partition}" },
              #   seen: unclear: nothing was hit
              { after = "3s", do = "frameworks no-offers framework({framework}) --for 20s" },
              #   seen: no harm so far, 1 of 1 running
              { after = "21s", expect = "steady" },
            ]
            """,
            _text[_text.IndexOf("step = [", StringComparison.Ordinal)..(
                _text.IndexOf("\n]", StringComparison.Ordinal) + 2)]);
        var file = OperatingSystem.IsWindows() ? "\"my web.toml\"" : "'my web.toml'";
        Assert.Contains($"mesosmock scenario run {file} -- YOUR-FRAMEWORK", _text);
    }

    [Theory]
    [InlineData("a \"b\" 'c' \\n")]
    [InlineData("\"quoted\"")]
    [InlineData("{framework} {{x}} }{")]
    [InlineData("a\n\" }, { do = \"heal\" },\r\n#")]
    [InlineData("\e[2J\0\u007f\u0085\u202e\u2028😀")]
    [InlineData("a), b=(c")]
    public void A_scenario_export_keeps_user_supplied_names_and_messages_unchanged(string text)
    {
        _world.Launch("t.1", text);
        _world.Act($"tasks force task(t.1) FAILED --message {ActionLexer.Quote(text)}");
        _world.Launch("t.2", text);
        _world.Act("tasks kill task(t.2)");
        _world.Framework.Close();
        _world.Cluster.Advance(1);
        var other = _world.Cluster.Subscribe(text);
        _world.Act($"frameworks disconnect framework({other.Id.Value})");

        var lines = LinesOf(Export()).Where(line => line != Step.Restart)
            .Select(line => Parse(Template.Fill(line, _ => "?")))
            .ToList();

        Assert.Equal([text, text, text], lines.Select(line => line.Selectors[0].Names[0].Text));
        Assert.Equal(text, lines[0].Arguments.Text("message"));
        Assert.DoesNotMatch(@"[\p{Cc}\p{Cf}\p{Zl}-[\n]]", _text);
    }

    [Theory]
    [InlineData("web-1.7", "web-1", "web-2.7", "web-2", "task(web-1)")]
    [InlineData("a.7", "shop-web-1", "b.7", "shop-web-2", "task(shop-web-1)")]
    [InlineData("a.7", "web-xkqz", "b.7", "web-plmn", "task(web-xkqz,else_replica=1)")]
    [InlineData("a.7", "web-4711", "b.7", "web-4712", "task(web-4711,else_replica=1)")]
    [InlineData("web-1", "web-1", "web-2", "web-2", "task(web-1,else_replica=1)")]
    [InlineData("web-1.7", "web", "web-2.7", "web", "task(web-1.*,else_replica=1)")]
    [InlineData("db.0a1b2c3d", "db.0a1b2c3d", "web", "web", "task(db.0a1b2c3d,else_replica=1)")]
    [InlineData("web.0a1b2c3d", "web", "web.4e5f6a7b", "web",
        "task(web,replica=1,else_replica=1)")]
    [InlineData("5e5f8285-0a6d-4144-90e7-0123456789ab", "web",
        "2563fea4-f615-40a6-951c-ba9876543210", "web", "task(web,replica=1,else_replica=1)")]
    public void A_scenario_export_selects_a_task_by_a_name_that_stays_valid_on_a_rerun(
        string id, string name, string otherId, string otherName, string expected)
    {
        _world.Launch(id, name);
        _world.Launch(otherId, otherName);
        _world.Act($"tasks kill task({id})");

        Assert.Equal([$"tasks kill {expected}"], LinesOf(Export()));
        Assert.Equal(expected.EndsWith('1'), _text.Contains("has another id next time"));
    }

    [Fact]
    public void An_export_waits_for_a_replacement_task_and_keeps_its_name_after_a_failover()
    {
        _world.Launch("web-1.1", "web-1");
        _world.Act("tasks force task(web-1.1) FAILED");
        _world.Launch("web-1.2", "web-1");
        _world.Act("fault add update.duplicate --target task(web-1.2)");
        _world.Act("tasks force task(web-1.2) LOST");
        _world.Launch("web-1.3", "web-1");
        _world.Act("master failover --gap 1s");
        _world.Cluster.Advance(5);
        _world.Subscribe();

        var steps = Export().Steps.Where(step => step.Verb == Verb.Do).ToArray();

        Assert.Equal(
            [
                "tasks force task(web-1) FAILED",
                "fault add update.duplicate --target task:web-1",
                "tasks force task(web-1) LOST", "master failover --gap 1s",
            ],
            steps.SelectMany(step => step.Lines));
        Assert.Equal("count(task(web-1,state=RUNNING)) > 0 and acknowledged", steps[1].Expression);
    }

    [Fact]
    public void An_export_selects_a_returned_task_and_its_replacement_by_the_same_name()
    {
        _world.Launch("web-1.1", "web-1");
        _world.Act("agents partition agent(S0) --detect 1s");
        _world.Launch("web-1.2", "web-1", agent: 1);
        _world.Act("undo");
        _world.Act("tasks kill task(web-1.2)");

        Assert.StartsWith("tasks kill task(web-1,replica=1)", LinesOf(Export()).Last());
    }

    [Fact]
    public void A_scenario_export_replaces_an_offer_id_with_any_offer_or_with_its_agent()
    {
        _world.Subscribe();
        _world.Cluster.Advance(1);
        var offer = _world.Framework.Offers.Last(one => one.AgentId == _world.Cluster.AgentId(1));
        _world.Act($"offers withhold offer({offer.Id.Value})");
        _world.Act($"offers rescind offer({offer.Id.Value})");

        Assert.Equal(
            ["offers withhold agent(S1)", "offers rescind offer(*) --mode 1"], LinesOf(Export()));
        Assert.Contains("ran no task", _text);
    }

    [Fact]
    public void An_action_that_cannot_be_repeated_is_exported_as_a_comment()
    {
        _world.Act("time pause");
        _world.Act("undo");
        _world.Act("record start a.jsonl");
        _world.Act("agents add 1");

        Assert.Equal(["agents add 1"], LinesOf(Export()));
        Assert.Equal(3, _text.Split("# left out, since ").Length - 1);
    }

    [Fact]
    public void A_scenario_export_omits_skipped_time_and_sets_a_timeout_for_a_long_run()
    {
        _world.Cluster.Act("time step 10s");
        _world.Cluster.Advance(10 + 1200);
        _world.Act("heal");

        var scenario = Export();

        Assert.Contains("""{ after = "1200s", do = "heal" }""", _text);
        Assert.Equal(TimeSpan.FromMinutes(27), scenario.Timeout);
    }

    [Fact]
    public void Exporting_only_the_marked_actions_to_a_scenario_renumbers_their_faults()
    {
        _world.Act("fault add update.lost");
        _world.Act("master failover --gap 1s");
        _world.Act("fault add update.duplicate");
        _world.Act("fault heal 1");
        _world.Act("fault heal 3");
        var marked = _world.Journal.Entries.Where(entry => entry.Kind == JournalKind.Action)
            .Skip(1).Select(entry => entry.Sequence);

        Assert.Equal(
            ["master failover --gap 1s", "fault add update.duplicate", "fault heal 2"],
            LinesOf(Export([.. marked])));
        Assert.Contains("no exported step adds that fault: fault heal 1", _text);
    }

    [Fact]
    public void An_exported_framework_duel_ends_by_waiting_only_for_the_fault_to_fire()
    {
        _world.Launch("web-1.1", "web-1");
        _world.Act("fault add framework.duel");

        Assert.Equal("fault(framework.duel)", Export().Steps[^1].Expression);
    }

    [Fact]
    public void An_export_renumbers_a_failover_fault_if_it_leaves_out_older_faults()
    {
        _world.Act("fault add update.lost");
        var older = _world.Journal.Last;
        _world.Act("master failover --gap 60s");
        _world.Act("fault heal 2");
        var marked = _world.Journal.Entries.Select(entry => entry.Sequence)
            .Where(sequence => sequence > older);

        Assert.Equal("fault heal 1", LinesOf(Export([.. marked])).ElementAtOrDefault(1));
    }

    [Fact]
    public void A_scenario_export_needs_an_action_but_no_journal()
    {
        _world.Subscribe();
        Assert.Contains("nothing was done or found yet", Write([]).Problem);
        _world.Act("agents add 1");
        Assert.Contains("no marked row is an action", Write([1]).Problem);

        _world.Journal.Entries.Clear();

        Assert.StartsWith("agents add", Assert.Single(LinesOf(Export())));
        Assert.DoesNotContain("missing", _text);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_exported_scenario_keeps_the_cluster_configuration(bool hasKeys)
    {
        var loaded = ConfigurationLoader.Read("a.toml", """
            seed = 42
            speed = 2
            port = 1234
            control = { token = "secret" }
            lint = { ignore = ["OFFER-HELD"] }
            mesos = { capacity = "finite" }
            agents = [{ count = 3, resources = "cpus:4", attributes = "rack:a" }, { count = 1 }]
            emulation.task_state = { ratio_task_failed = 0.25, follow_capabilities = true }
            fault = [{ fault = "update.duplicate", max = 2, parameters = { copies = 3 } }]
            task_rule = [{ match = "task({a})", run_for = "5s +- 1s", end = { FAILED = 0.5 } }]
            executor_rule = [{ match = "all", idle_timeout = "never", echo = true }]
            [master]
            offer_timeout = "30s"
            region = "a"
            zone = "b\n"
            count = 3
            roles = ["*", "web"]
            root_submissions = false
            acls = '{"permissive": true}'
            jsonp = true
            authenticate_http_readonly = true
            credentials = '{"credentials": [{"principal": "a", "secret": "secret"}]}'
            """u8.ToArray(), []);
        Assert.Empty(loaded.Problems);
        var options = loaded.Settings!.Cluster with
        {
            Speed = 2,
            ChangedKeys = hasKeys ? ChangedKeys.Of(loaded.Rows) : null,
        };
        _world = new(options.KeepingTasksRunning());
        _world.Cluster.Cluster.Observers.StartLinter(new());
        _world.Act("heal");

        var text = Write([]).Scenario!.Text;

        var again = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None);
        Assert.Empty(again.Problems.Concat(again.Warnings));
        var table = TomlDocument.Parse(text).Root.Entries.Single(one => one.Key == "cluster").Value;
        var report = new ConfigurationReport(null, null, []);
        SettingsReader.Read(report, (TomlTable)table, null);
        string[] named =
            ["port", "master.authenticate_http_readonly", "master.credentials", "control.token"];
        Assert.Equal(
            named.Append("seed").Concat(hasKeys ? [] : ["master.jsonp", "lint.ignore"]).Order(),
            loaded.Rows.Select(row => (row.Path, row.Value))
                .Except(report.Rows.Select(row => (row.Path, row.Value))).Select(row => row.Path)
                .Order());
        Assert.Contains(hasKeys ? string.Join(", ", named) : "does not send its config", text);
        Assert.DoesNotContain("\"secret\"", text);
        Assert.Equal(loaded.Rows.Count, report.Rows.Count);
        Assert.Equal(42UL, again.Scenario!.Server.Cluster.Seed);
    }

    [Fact]
    public void A_scenario_exported_from_the_default_cluster_has_no_cluster_section()
    {
        var loaded = ConfigurationLoader.Load(null, []);
        var options = loaded.Settings!.Cluster.KeepingTasksRunning();

        // Copies the task rule's lists, since a remote console has equal copies rather than the
        // same objects.
        var rule = options.TaskRules[0] with { End = options.TaskRules[0].End.ToList() };
        _world = new(options with { TaskRules = [rule] });
        _world.Cluster.Cluster.Observers.StartLinter(new());
        _world.Act("heal");

        Assert.DoesNotContain("[cluster", Write([]).Scenario!.Text);
    }

    [Fact]
    public async Task A_problem_after_the_undo_of_a_timed_failure_is_awaited_only_once()
    {
        var run = new HandRun(Bug.KeepsReplacedTasks);
        run.Act("agents partition task({task}) --detect 1s --return-after 60s", 10);
        run.Act("undo", 130);

        var text = run.ExportFailed();

        Assert.Single(text.Split('\n'), line => line.Contains("expect = "));
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(text, Bug.KeepsReplacedTasks)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, Bug.None)).Verdict);
    }

    private void Refuse(string line) =>
        Assert.False(_world.Cluster.Apply(new Command.Act(line)).IsSuccess);

    private Scenario Export(params HashSet<long> marked)
    {
        var (scenario, problem) = Write(marked);
        Assert.Equal("", problem);
        _text = scenario!.Text;
        var loaded = ScenarioReader.Read("a.toml", _text, ScenarioOverrides.None);
        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        return loaded.Scenario!;
    }

    private (ScenarioText? Scenario, string Problem) Write(HashSet<long> marked) =>
        ScenarioWriter.Write(new("my web.toml", _world.Cluster.Cluster.View, marked));

    private static IEnumerable<string> LinesOf(Scenario scenario) =>
        scenario.Steps.SelectMany(step => step.Lines);

    private static ParsedAction Parse(string line)
    {
        Assert.Null(ActionLineParser.Parse(line, out var parsed));
        return parsed!;
    }
}
