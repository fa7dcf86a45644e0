using MesosMock.Scenarios.Exploring;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Behaviour that a grade allows for a framework design does not excuse a bug that
/// resembles it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class DesignLimitTests
{
    private const string Cut = "agents partition agent({agent}) --detect 1s --return-after never";
    private const string Add = "agents add 1";

    [SampledTheory(1)]
    [InlineData(Design.Task, Purpose.Batch, 1)]
    [InlineData(Design.Gang, Purpose.Batch, 3)]
    [InlineData(Design.Gang, Purpose.Service, 3)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Grading_infers_gang_size_only_from_live_tasks_that_the_framework_kills(
        Design design, Purpose purpose, int size)
    {
        var grade = await RunAsync(
            new(Purpose: purpose) { Design = design, KillsFailedTask = true }, Only("task-failed"));

        Assert.Equal(size, grade.Facts.LearnDesign(grade.Checks[0]).GangSize);
    }

    /// <summary>Without one, checks add an agent, whose offer hides a missing REVIVE.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Grading_sees_a_spare_agent_while_it_observes_the_framework()
    {
        var grade = await RunAsync(new(), Only("baseline"));

        Assert.True(grade.Facts.Seen.HasSpareAgent);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public void In_grading_a_gang_scheduled_job_may_repeat_only_as_much_work_as_it_lost(
        int repeats, bool isTwice)
    {
        FinishedTask[] work = [new("a", false), new("b", false), new("c", false)];
        var run = new JobOutcome([.. work, .. work[..repeats]], 0) { RepeatsAllowed = 2 };

        Assert.Equal(isTwice, run.CompareWith(new(work, 0), "job") is not null);
    }

    [Theory]
    [InlineData(false, "pass")]
    [InlineData(true, "twice")]
    public async Task To_pass_grading_a_rolling_update_must_kill_the_older_copy_of_a_task(
        bool withdraws, string word)
    {
        var traits = new FrameworkTraits { UpdateEvery = 45, WithdrawsUpdates = withdraws };
        var check = CheckCatalogue.Find("stream-closed");
        check = check with { Steps = [CheckStep.Sleep(TimeSpan.FromSeconds(39)), .. check.Steps] };

        Assert.Equal(word, await WordAsync(traits, check));
    }

    [Theory]
    [InlineData(Add, Cut, "unclear")]
    [InlineData(Cut, Add, "twice")]
    public async Task Grading_asks_about_a_further_task_and_fails_it_if_a_task_was_cut_off(
        string first, string second, string word)
    {
        string[] lines = [first, second, "agents heal agent({agent})"];
        var steps = lines.Select(line => CheckStep.Do(line).After(TimeSpan.FromSeconds(10)));
        var check = CheckCatalogue.Find("task-lost") with { Steps = [.. steps] };

        Assert.Equal(word, await WordAsync(new() { Design = Design.Daemon, Patience = 99 }, check));
    }

    [Theory]
    [InlineData(double.MaxValue, false, "pass")]
    [InlineData(double.MaxValue, true, "weak")]
    [InlineData(13, false, "weak")]
    public async Task Needless_resubscriptions_or_kills_give_the_baseline_check_a_weak_verdict(
        double streamLife, bool withdraws, string word)
    {
        var traits = new FrameworkTraits
        {
            UpdateEvery = 30,
            StreamLife = streamLife,
            WithdrawsUpdates = withdraws,
        };

        Assert.Equal(word, await WordAsync(traits, CheckCatalogue.Baseline));
    }

    [SampledTheory(1, WithBug = "slow")]
    [InlineData(60, 1, "pass")]
    [InlineData(5, 60, "slow")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_late_relaunch_is_graded_slow_unless_the_task_was_unreachable(
        double wait, double lateness, string word)
    {
        var traits = new FrameworkTraits(Bug.RelaunchesLate) { Patience = wait };
        CheckStep[] steps =
        [
            CheckStep.Do(Cut),
            CheckStep.Do("tasks force task({task}) FAILED").After(TimeSpan.FromSeconds(2)),
        ];
        var check = CheckCatalogue.Find("task-lost") with { Steps = steps };

        Assert.Equal(word, await WordAsync(traits with { Lateness = lateness }, check));
    }

    [Fact]
    public async Task A_grading_check_waits_equally_long_for_a_relaunch_whatever_ran_before_it()
    {
        var traits = new FrameworkTraits(Bug.WaitsForUnreachable);

        var alone = await RunAsync(traits, Only("refused-kill"));
        var second = await RunAsync(traits, Only("kill-lost", "refused-kill"));

        Assert.Equal(alone.Checks[0].Duration, second.Checks[1].Duration);
    }

    [Theory]
    [InlineData(true, "unclear")]
    [InlineData(false, "lost")]
    public async Task Waiting_for_an_unreachable_task_is_unclear_if_allowed_and_else_fails(
        bool mayWait, string word)
    {
        var recovery = CheckCatalogue.Find("twice-cut").Steps.Single(step => step.AwaitsRecovery);
        var check = CheckCatalogue.Find("task-lost") with
        {
            Steps = [CheckStep.Do($"{Cut}"), recovery],
            Ending = mayWait ? Ending.SteadyOrWaiting : Ending.Steady,
        };

        Assert.Equal(word, await WordAsync(new(Bug.WaitsForUnreachable), check));
    }

    [Theory]
    [InlineData(Design.Gang, "twice")]
    [InlineData(Design.Task, "n/a")]
    public async Task The_crash_on_KILL_check_gives_a_verdict_even_if_the_KILL_comes_early(
        Design design, string word)
    {
        var check = CheckCatalogue.Find("crash-kill") with { Requires = [] };

        Assert.Equal(word, await WordAsync(new(Bug.KeepsReplacedTasks) { Design = design }, check));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(70, false)]
    public async Task A_check_exported_as_a_scenario_waits_longer_only_for_a_slow_framework(
        int boot, bool givesUp)
    {
        var plan = Only("task-failed");
        var grade = await RunAsync(new() { Boot = boot }, plan);
        var text = FindingFile.Write(grade.Checks[0], grade.Facts, plan);
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario;
        Assert.NotNull(scenario);

        var result = await new SimulatedRunner(scenario.Server, new() { Boot = 70 })
            .PlayAsync(scenario, CancellationToken.None);

        Assert.Equal(givesUp, result.HasNoFramework);
    }

    private static async Task<string> WordAsync(FrameworkTraits traits, Check check)
    {
        var plan = Quick().As(FrameworkKind.Service) with { Checks = [check] };
        return (await RunAsync(traits, plan)).Checks[0].Word;
    }
}
