namespace MesosMock.Tests.Judging;

/// <summary>What a judge makes of a stream that the framework itself closes or replaces.</summary>
public sealed class StreamChangeTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options().KeepingTasksRunning());
    private TestFramework _framework;

    public StreamChangeTests()
    {
        _framework = _cluster.Subscribe(TestCluster.InfoOf("a") with { FailoverTimeout = 60 });
        Launch("job.1");
        _cluster.Advance(20);
    }

    [Theory]
    [InlineData(false, 10)]
    [InlineData(true, 0)]
    public void A_new_stream_between_two_polls_is_a_change(bool resubscribes, int unchanged)
    {
        var judge = BeginJudge();
        _cluster.Advance(10);

        ResubscribeIf(resubscribes);
        judge.Poll(HostFacts.Unknown);

        Assert.Equal(TimeSpan.FromSeconds(unchanged), judge.UnchangedFor);
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, ProblemKind.JobRepeated)]
    internal void A_new_stream_makes_a_repeated_job_suspect_even_without_an_action(
        bool resubscribes, ProblemKind? weakness)
    {
        Launch("other.1");
        Finish();
        var judge = BeginJudge();

        ResubscribeIf(resubscribes);
        judge.Poll(HostFacts.Unknown);
        Launch("job.2");
        judge.Poll(HostFacts.Unknown);

        Assert.Single(judge.Jobs.Account.Repeats);
        Assert.Equal(weakness, judge.Differences.SingleOrDefault()?.Kind);
    }

    [Fact]
    public void A_job_that_finishes_just_before_the_stream_ends_is_done()
    {
        var judge = BeginJudge();

        Finish();
        _framework.Close();
        judge.Poll(HostFacts.Unknown);

        Assert.False(judge.HasWorkUndone);
    }

    [Fact]
    public void A_job_that_finishes_while_its_framework_is_away_is_not_yet_done()
    {
        var judge = BeginJudge();
        _framework.Close();
        judge.Poll(HostFacts.Unknown);

        Finish();
        judge.Poll(HostFacts.Unknown);

        Assert.True(judge.HasWorkUndone);
    }

    private void Launch(string id)
    {
        _framework.Acknowledges = true;
        _cluster.Advance(6);
        var offer = _framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, id) with { Name = id.Split('.')[0] };
        _framework.Accept(offer, TestFramework.LaunchOf(task));
    }

    private Judge BeginJudge()
    {
        var settings = new JudgeSettings { Kind = FrameworkKind.Queue };
        var judge = new Judge(_framework.Record, settings, _cluster.Observers, new HealthHistory());
        judge.AssumeBaseline(learnsWork: true);
        return judge;
    }

    private void ResubscribeIf(bool resubscribes)
    {
        if (resubscribes)
        {
            _framework = _cluster.Subscribe(_framework.Record.Info with { Id = _framework.Id });
        }
    }

    private void Finish()
    {
        _cluster.Act("tasks force task:job.1 FINISHED");
        _cluster.Advance(1);
    }
}
