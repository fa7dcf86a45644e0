namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Tests how the steps of a scenario are executed, on a clock that the test
/// advances.</summary>
public sealed class InterpreterTests
{
    private const string Recovery = """
        { wait = "steady" },
        { do = "tasks force task({task}) FAILED" },
        { expect = "steady", within = "20s", late = "60s", because = "{replicas} are to run" },
        """;

    [Theory]
    [InlineData("{ expect = 'call(KILL)' }, { do = 'heal' }", "fail pass: 1")]
    [InlineData("{ expect = 'call(KILL)', otherwise = 'weak' }", "weak: 0")]
    [InlineData("{ wait = 'call(KILL)' }, { do = 'heal' }", "broken skipped: 4")]
    [InlineData("{ expect = 'call(KILL)' }, { wait = 'call(KILL)' }", "fail broken: 1")]
    [InlineData("{ need = 'call(KILL)' }, { do = 'heal' }", "n/a skipped: 4")]
    [InlineData("{ expect = 'call(KILL)' }, { need = 'call(KILL)' }", "fail n/a: 1")]
    [InlineData("{ wait = 'event(SUBSCRIBED)' }, { never = 'event(SUBSCRIBED)' }", "pass pass: 0")]
    [InlineData("{ wait = 'event(SUBSCRIBED)' }, { never = 'event(FAILURE)' },"
        + "{ do = 'agents kill agent(S0) --detect 5s' }, { after = '1m', do = 'heal' }",
        "pass fail pass skipped: 1")]
    [InlineData("{ do = 'agents kill agent(S9)' }, { do = 'heal' }", "broken skipped: 4")]
    [InlineData("{ do = 'heal', when = 'call(KILL)' }", "broken: 4")]
    [InlineData("{ do = 'agents kill agent({agent})' }", "broken: 4")]
    [InlineData("{ expect = 'call(KILL)', within = '11m' }", "broken: 4")]
    [InlineData("{ never = 'call(KILL)' }, { after = '5s', do = 'heal' }", "pass pass: 0")]
    [InlineData("{ wait = 'event(SUBSCRIBED, framework={framework})' }", "pass: 0")]
    [InlineData("{ wait = 'process(STARTED) and not process(EXITED)' }", "pass: 0")]
    [InlineData("{ do = 'fault add conn.reset --at 5s' }, { expect = 'not fault(*)' },"
        + "{ expect = 'fault(conn.reset) == 1' }", "pass pass pass: 0")]
    [InlineData("{ wait = 'steady or call(*)' }, { do = 'heal' }, { expect = 'steady' }",
        "pass pass fail: 1")]
    [InlineData("{ let = { n = 'count(agent(*))' } }, { do = 'agents add {n}' },"
        + "{ expect = 'count(agent(*)) == 4' }", "pass pass pass: 0")]
    public void Each_kind_of_scenario_step_gives_its_expected_verdict(string steps, string expected)
    {
        var stage = new TestHost(steps);
        stage.World.Subscribe();

        Assert.Equal(expected, stage.Finish());
    }

    [Fact]
    public void A_scenario_stops_waiting_at_once_when_the_framework_process_has_exited()
    {
        var stage = new TestHost("{ expect = 'steady', within = '5m' }");
        stage.World.Subscribe();
        stage.Pass(1);

        stage.ExitCode = 1;
        stage.World.Framework.Close();
        stage.Pass(1);

        Assert.Contains("it can no longer hold", Details(stage, 0));
    }

    [Theory]
    [InlineData(1, "pass pass pass: 0")]
    [InlineData(30, "pass pass weak: 0")]
    public void A_scenario_passes_on_a_quick_task_replacement_and_is_weak_on_a_slow_one(
        int seconds, string expected)
    {
        var stage = Service(Recovery);
        stage.Pass(10 + seconds);

        stage.World.Launch("a.2", "a");

        Assert.Equal(expected, stage.Finish());
    }

    [Fact]
    public void A_failed_scenario_step_reports_what_is_missing_with_evidence()
    {
        var stage = Service(Recovery);

        Assert.Equal("pass pass fail: 1", stage.Finish());

        var step = stage.Result!.Steps[2];
        Assert.Equal("2 are to run", step.Because);
        Assert.Equal(
            ["it did not hold within 1m", "not steady: a did not run again: 1 task running, not 2"],
            step.Details.Take(2));
        Assert.StartsWith("guessed: it wants the same tasks", step.Details[2]);
        Assert.StartsWith("do tasks force", step.Evidence[0].Text);
        Assert.Contains(step.Evidence, one => one.Text.StartsWith("<- UPDATE a.1 TASK_FAILED"));
    }

    [Fact]
    public void A_framework_that_replaces_a_task_with_a_copy_of_another_is_not_steady()
    {
        var stage = Service(Recovery);
        stage.Pass(11);

        stage.World.Launch("b.2", "b");

        Assert.Equal("pass pass fail: 1", stage.Finish());
        Assert.Contains(
            "not steady: a did not run again: 1 task running, not 2", Details(stage, 2));
    }

    [Fact]
    public void A_scenario_counts_an_extra_task_with_the_same_name_as_a_duplicate()
    {
        var stage = new TestHost("""
            { wait = "steady" }, { never = "copies(task(*)) > 1" }, { after = "1m", do = "heal" },
            """);
        stage.World.Launch("web.1", "web");
        stage.World.Launch("web.2", "web", agent: 1);
        stage.Pass(15);
        Assert.Null(stage.Result);

        stage.World.Launch("web.3", "web");

        Assert.Equal("pass fail skipped: 1", stage.Finish());
    }

    [Fact]
    public void A_never_step_of_a_scenario_is_broken_if_journal_entries_were_evicted()
    {
        var stage = Service("{ never = 'call(ACCEPT)' }");
        stage.World.Journal.Entries.RemoveRange(0, stage.World.Journal.Entries.Count - 1);

        Assert.Equal("broken: 4", stage.Finish());
    }

    [Fact]
    public void A_framework_is_not_steady_between_quickly_repeated_actions()
    {
        var stage = Service("""
            { wait = "steady" }, { do = "agents add 1", every = "3s" }, { expect = "steady" },
            """);

        Assert.Equal("pass pass fail: 1", stage.Finish());
    }

    [Fact]
    public void A_framework_with_an_unacknowledged_update_is_not_steady()
    {
        var stage = Service("{ wait = 'steady' }, { after = '30s', expect = 'steady' }");
        stage.Pass(11);

        stage.World.Launch("a.2", "a");
        stage.World.Framework.Acknowledges = false;
        stage.World.Act("tasks force task(a.1) FAILED");

        Assert.Equal("pass fail: 1", stage.Finish());
        Assert.Contains("not steady: an update of a.1 is not acknowledged", Details(stage, 1));
    }

    [Theory]
    [InlineData("", "fail pass skipped: 1")]
    [InlineData(", otherwise = 'weak'", "weak pass pass: 0")]
    [InlineData(", until = 'cut'", "pass pass pass: 0")]
    public void A_never_step_of_a_scenario_stays_active_during_the_following_steps(
        string keys, string expected)
    {
        var stage = Service($$"""
            { never = "count(agent(state=unreachable)) > 0"{{keys}} },
            { after = "5s", do = "agents partition agent(S0) --detect 1s", id = "cut" },
            { after = "5s", do = "undo {cut}" },
            """);

        Assert.Equal(expected, stage.Finish());
    }

    [Theory]
    [InlineData("", "pass pass fail: 1")]
    [InlineData(", since = 'first'", "pass pass pass: 0")]
    public void A_scenario_step_counts_events_since_the_last_action_or_a_step_it_names(
        string keys, string expected)
    {
        var stage = Service($$"""
            { do = "tasks force task(a) FAILED", id = "first" },
            { after = "5s", do = "agents add 1" },
            { expect = "event(UPDATE, state=FAILED)"{{keys}} },
            """);

        Assert.Equal(expected, stage.Finish());
    }

    [Theory]
    [InlineData(3, "pass pass: 0")]
    [InlineData(8, "pass fail: 1")]
    public void A_scenario_condition_with_a_hold_time_must_be_true_for_that_whole_time(
        int seconds, string expected)
    {
        var stage = Service($$"""
            { do = "agents partition agent(S0) --detect 5s" },
            { expect = "count(agent(state=unreachable)) == 0", hold = "{{seconds}}s" },
            """);

        Assert.Equal(expected, stage.Finish());
    }

    [Fact]
    public void Scenario_steps_run_at_the_times_that_after_at_every_and_repeat_specify()
    {
        var stage = new TestHost("""
            { do = "agents add 1", every = "4s", times = 3 },
            { after = "2s", do = "agents add 2" },
            { at = "10s", repeat = 2, step = [{ after = "3s", do = "agents add 3" }] },
            { at = "5s", do = "agents add 4" },
            """);
        stage.World.Subscribe();

        stage.Finish();

        Assert.Equal(
            ["0 1", "2 2", "4 1", "8 1", "13 3", "17 3", "18 4"],
            stage.Done.Select(line => line.Replace("agents add ", "")));
        Assert.Equal(["at = 5s had passed 13.0 s before"], Details(stage, 4));
    }

    [Fact]
    public void A_repeated_scenario_action_passes_even_if_a_later_round_has_no_target()
    {
        var stage = Service("""
            { do = "tasks force task(state=RUNNING) FAILED --mode one", every = "2s", times = 3 },
            { after = "9s", do = "heal" },
            """);

        Assert.Equal("pass pass: 0", stage.Finish());
        Assert.StartsWith("3 rounds; 1 refused", Details(stage, 0)[0]);
    }

    [Theory]
    [InlineData(null, "no framework subscribed in 1m")]
    [InlineData(2, "no framework subscribed: the process exited with code 2")]
    public void The_first_actions_of_a_scenario_run_without_waiting_for_a_framework(
        int? exitCode, string expected)
    {
        var stage = new TestHost("{ do = 'agents add 1' }, { expect = 'call(KILL)' }")
        {
            ExitCode = exitCode,
        };

        Assert.Equal("pass skipped: 3", stage.Finish());
        Assert.Equal(expected, stage.Result!.AbortReason);
    }

    [Fact]
    public void An_interrupted_scenario_keeps_the_verdicts_of_its_finished_steps()
    {
        var stage = Service(Recovery);
        stage.Pass(12);

        stage.Pass(0, isInterrupted: true);

        Assert.Equal("pass pass broken: 4", stage.Finish());
        Assert.Equal("interrupted", Details(stage, 2)[0]);
    }

    [Fact]
    public void A_task_id_substituted_into_a_scenario_action_cannot_inject_selector_syntax()
    {
        var stage = new TestHost("{ do = 'tasks force task({task}) FAILED' }");
        stage.World.Launch("a),task(b", "a");
        stage.World.Launch("b", "b");

        Assert.Equal("pass: 0", stage.Finish());
        Assert.Equal("b", Assert.Single(stage.World.Framework.Record.Tasks).Id.Value);
    }

    private static IReadOnlyList<string> Details(TestHost stage, int step) =>
        stage.Result!.Steps[step].Details;

    private static TestHost Service(string steps)
    {
        var stage = new TestHost(steps);
        stage.World.Launch("a.1", "a");
        stage.World.Launch("b.1", "b", agent: 1);
        return stage;
    }
}
