using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Hosting;

/// <summary>Tests what the user is told about a framework that does not get started.</summary>
public sealed class StartTroubleTests
{
    private static readonly StartFacts Waiting =
        new(ExitCode: null, StartTrouble.Patience, ["connecting"]);

    private readonly FrameworkPlan _plan = new() { Command = ["./no-such-framework", "{url}"] };

    [Theory]
    [InlineData(null)]
    [InlineData(0)]
    public void A_framework_that_has_not_crashed_gets_some_seconds_to_subscribe(int? exitCode)
    {
        var facts = Waiting with { ExitCode = exitCode };

        Assert.Null(StartTrouble.Find(_plan, facts with { Waited = TimeSpan.FromSeconds(4) }));
        Assert.NotNull(StartTrouble.Find(_plan, facts));
    }

    [Fact]
    public void The_notice_has_the_last_output_the_likely_cause_and_the_log()
    {
        var trouble = StartTrouble.Find(new() { Command = ["./fw", "{free_port}"] }, Waiting);

        Assert.Equal(
            [
                "the framework has not subscribed after 5 s; still waiting. It wrote last:",
                "  | connecting",
                "  likely cause: the command and --env have no placeholder for the master's",
                "  address; use {url} or {address}, or read MESOSMOCK_URL",
                "  log: out/baseline.log",
            ],
            StartText.Notice(Assert.IsType<StartTrouble>(trouble), "out/baseline.log"));
    }

    [Theory]
    [InlineData(Design.Executor, "", 4, true)]
    [InlineData(Design.Executor, "", 30, false)]
    [InlineData(Design.Executor, StartTrouble.RuleWithoutStarting, 4, false)]
    [InlineData(Design.Task, "", 4, false)]
    public void A_crash_at_the_TASK_STARTING_of_a_custom_executor_shows_the_rule_that_ends_it(
        Design design, string rule, int seconds, bool isShown)
    {
        var cluster = $"{AgreementTests.Roomy}\n{rule}";
        var options = new AgreementTests.Row(default, "heal", "", cluster).Options;
        var run = new HandRun(new FrameworkTraits { Design = design }, options, seconds);
        var facts = Waiting with
        {
            ExitCode = 1,
            HasSubscribed = true,
            MayCrashAtStarting = run.Cluster.Observers.Scheduler.MayCrashAtStarting,
        };

        var cause = StartTrouble.Find(_plan, facts)?.LikelyCause ?? "";

        Assert.NotEmpty(run.Cluster.View.Frameworks[0].Tasks);
        Assert.Equal(isShown, cause.Contains(StartTrouble.RuleWithoutStarting));
    }

    [Fact]
    public void A_dollar_sign_before_a_placeholder_is_named_as_the_cause()
    {
        var plan = new FrameworkPlan { Command = ["./fw", "--master=${url}"] };

        Assert.EndsWith("${url} is no placeholder", StartTrouble.Find(plan, Waiting)?.LikelyCause);
    }

    [Fact]
    public void A_placeholder_in_a_variable_counts_as_the_masters_address()
    {
        var plan = new FrameworkPlan { Command = ["./fw"], Variables = [new("M", "{address}")] };

        Assert.StartsWith("it starts slowly", StartTrouble.Find(plan, Waiting)?.LikelyCause);
    }

    [Theory]
    [InlineData("OSError: [Errno 98] Address already in use", false)]
    [InlineData("panic: listen tcp :10000: bind: address already in use", true)]
    [InlineData("Web server failed to start. Port 8080 was already in use.", false)]
    public void A_port_in_use_is_named_even_if_the_framework_had_subscribed(
        string line, bool hasSubscribed)
    {
        var facts = new StartFacts(1, TimeSpan.Zero, [line]) { HasSubscribed = hasSubscribed };

        Assert.Contains("{free_port}", StartTrouble.Find(_plan, facts)?.LikelyCause);
    }

    [Fact]
    public void A_missing_program_is_named()
    {
        var trouble = StartTrouble.Find(_plan, new(127, TimeSpan.Zero, []));

        Assert.Equal(
            "cannot start ./no-such-framework: there is no such program", trouble?.LikelyCause);
    }

    [Fact]
    public void A_refusal_by_the_master_is_the_likely_cause()
    {
        var trouble = StartTrouble.Find(_plan, Waiting with { Refusal = "wrong password" });

        Assert.Equal("wrong password", trouble?.LikelyCause);
        Assert.True(trouble?.IsCauseRefusal);
    }

    [Theory]
    [InlineData(127, "")]
    [InlineData(1, "address already in use")]
    public void A_refusal_gives_way_to_a_cause_that_the_process_shows(int exitCode, string line)
    {
        var facts = new StartFacts(exitCode, TimeSpan.Zero, [line]) { Refusal = "wrong password" };

        Assert.False(StartTrouble.Find(_plan, facts)?.IsCauseRefusal);
    }

    [Fact]
    public void A_crash_after_the_subscription_or_a_wait_that_a_fault_explains_is_no_trouble()
    {
        Assert.Null(StartTrouble.Find(_plan, Waiting with { ExitCode = 1, HasSubscribed = true }));
        Assert.Null(StartTrouble.Find(_plan, Waiting with { MayBeHeldUp = true }));
    }

    [Fact]
    public void Once_the_framework_has_subscribed_to_any_mock_only_a_crash_is_told()
    {
        var ofNextMock = _plan with { Command = ["./fw"] };

        _plan.History.NoteSubscription();

        Assert.Null(StartTrouble.Find(ofNextMock, Waiting));
        var crash = StartTrouble.Find(ofNextMock, Waiting with { ExitCode = 2 });
        Assert.True(crash is { LikelyCause: null });
    }

    [Fact]
    public void The_summary_of_grade_explains_the_first_check_in_which_the_framework_did_not_start()
    {
        var plan = Grading.SimulatedGrade.Only("task-failed", "agent-dies");
        var scenario = new CheckScenario([], [], []).ToScenario(plan.Server, new());
        var start = new ScenarioResult(scenario, Steps: [])
        {
            AbortReason = "no framework subscribed",
            HasNoFramework = true,
            Framework = SeenFramework.None with { ExitCode = 2 },
            Output = ["panic: no store"],
            LikelyCause = "its port is in use",
            LogFile = "out/check.log",
        };
        var checks = plan.Checks.Select(check => CheckResults.OfFailedStart(check, start));

        var lines = GradeText.Summary(new(plan, FrameworkFacts.Typical, [.. checks])).ToList();

        Assert.Single(lines, "  | panic: no store");
        Assert.Single(lines, line => line.Trim() == "likely cause: its port is in use");
        Assert.Single(lines, line => line.Trim() == "log: out/check.log");
    }
}
