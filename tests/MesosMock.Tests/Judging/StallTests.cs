using MesosMock.Tests.Grading;
using MesosMock.Tests.ScenarioFiles;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A framework is not blamed for time in which it or the mock did not run.</summary>
public sealed class StallTests
{
    [Theory]
    [InlineData(true, 0.25, 13)]
    [InlineData(false, 14, 0)]
    public void A_time_gap_is_a_stall_of_the_mock_only_if_its_event_loop_was_due_to_run(
        bool wasDue, double now, int standstill)
    {
        var options = TestCluster.Options(1) with { HeartbeatInterval = TimeSpan.FromSeconds(3) };
        var real = new TestCluster(options).Observers.RealTime;
        var time = new FakeTimeProvider();
        using var driver = new RealTimeDriver(real, time, detectsStalls: true);
        driver.EndTurn(wasDue, () => { });

        time.Advance(TimeSpan.FromSeconds(14));
        driver.BeginTurn();

        Assert.Equal((now, standstill), (real.Now.TotalSeconds, real.Standstill.Seconds));
    }

    [Theory]
    [InlineData(false, "fail broken: 1")]
    [InlineData(true, "fail fail: 1")]
    public void After_the_mock_stalls_a_failing_step_is_broken_unless_the_framework_died(
        bool crashes, string expected)
    {
        const string Step = "{ expect = 'call(KILL)', within = '5s' },";
        var host = new TestHost(Step + Step);
        host.World.Subscribe();
        host.Pass(7);

        host.World.Cluster.Observers.RealTime.OnStall(TimeSpan.FromMinutes(1));
        host.World.Act("frameworks disconnect all");
        host.ExitCode = crashes ? 1 : null;

        Assert.Equal(expected, host.Finish());
    }

    [Theory]
    [InlineData(true, 0, "Fail")]
    [InlineData(true, 50, "Pass")]
    [InlineData(true, 200, "Unclear TooSlow")]
    [InlineData(false, 0, "Fail")]
    [InlineData(false, 50, "Pass")]
    [InlineData(false, 200, "Unclear TooSlow")]
    public void A_wait_leaves_out_the_time_in_which_a_framework_was_starved_before_it_subscribed(
        bool precedesAction, int starvedSeconds, string expected)
    {
        var run = new HandRun(new FrameworkTraits { Boot = 80 }, seconds: 0);
        run.Runner.StarvedUntil = TimeSpan.FromSeconds(starvedSeconds);

        var judgement = run.Ask(
            new() { Timeout = TimeSpan.FromMinutes(1), PrecedesAction = precedesAction });

        Assert.Equal(expected, $"{judgement.Verdict} {judgement.Doubt?.Kind}".TrimEnd());
    }

    [Fact]
    public void A_wait_with_its_own_timeout_does_not_call_starvation_a_delay_of_the_mock()
    {
        var run = new HandRun(new FrameworkTraits(), seconds: 0);
        run.Runner.StarvedUntil = TimeSpan.FromMinutes(1);
        var steady = WaitExpression.Of(new() { OwnTimeout = TimeSpan.FromSeconds(10) });

        while (!steady.IsMet(run.Cluster.Observers) && run.Runner.Now < TimeSpan.FromSeconds(10))
        {
            run.Runner.Wait(0.25);
        }

        Assert.Equal(DoubtKind.TooSlow, steady.Doubt?.Kind);
    }

    [Theory]
    [InlineData(0, "no framework subscribed in 1m")]
    [InlineData(10, null)]
    public void Only_starvation_during_its_wait_lets_a_scenario_wait_longer_for_a_framework(
        int starvedAt, string? expected)
    {
        var host = new TestHost("{ expect = 'steady' },");
        if (starvedAt > 0)
        {
            host.Pass(starvedAt);
        }

        host.World.Cluster.Observers.RealTime.Starved = TimeSpan.FromMinutes(1);
        host.Pass(90);

        Assert.Equal(expected, host.Result?.AbortReason);
    }

    [Fact]
    public void A_scenario_judges_the_second_subscription_if_the_first_one_is_abandoned()
    {
        var host = new TestHost("{ expect = 'steady' },");
        var first = host.World.Cluster.Subscribe("web");
        host.Pass(1);
        host.World.Launch("web.1", "web");
        host.Pass(1);

        host.World.Cluster.Apply(new Command.StreamClosed(first.StreamId));

        Assert.Equal("pass: 0", host.Finish());
    }

    [Theory]
    [InlineData("T", true)]
    [InlineData("t", true)]
    [InlineData("S", false)]
    public void A_process_that_a_signal_or_a_tracer_has_stopped_is_suspended(
        string state, bool isSuspended)
    {
        using var proc = new TemporaryFolder();
        Directory.CreateDirectory(proc.PathOf("1"));
        var further = string.Join(' ', Enumerable.Repeat(0, 30));
        File.WriteAllText(proc.PathOf("1/stat"), $"1 (web) {state} {further}");
        var meter = new StarvationMeter(proc.Path);

        meter.Sample(1, TimeSpan.FromSeconds(1));

        Assert.Equal(isSuspended, meter.IsSuspended);
    }

    [Theory]
    [InlineData(1500, 1500)]
    [InlineData(500, 0)]
    public void A_child_process_that_mostly_waits_for_a_CPU_counts_as_starved(
        long waited, long counted)
    {
        using var proc = new TemporaryFolder();
        Write(1, "schedstat", "5 0 1");
        Write(1, "children", "2 ");
        Write(2, "schedstat", "5 0 1");
        var meter = new StarvationMeter(proc.Path);
        meter.Sample(1, TimeSpan.FromSeconds(2));

        Write(2, "schedstat", $"5 {waited * 1_000_000} 1");
        meter.Sample(1, TimeSpan.FromSeconds(4));

        Assert.Equal(TimeSpan.FromMilliseconds(counted), meter.Take());

        void Write(int id, string name, string text)
        {
            var thread = Directory.CreateDirectory(proc.PathOf($"{id}/task/{id}"));
            File.WriteAllText(Path.Combine(thread.FullName, name), text);
        }
    }
}
