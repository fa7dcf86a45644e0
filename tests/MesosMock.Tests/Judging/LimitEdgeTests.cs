namespace MesosMock.Tests.Judging;

/// <summary>Histories with weaknesses or without a calm time. The time limit is 40 s.</summary>
public sealed class LimitEdgeTests
{
    private static readonly Problem GivenUp = new(ProblemKind.JobGivenUp, "a");

    [Theory]
    [InlineData("healthy changed", "Unclear final")]
    [InlineData("missing", "Fail WorkMissing final")]
    public void A_weak_framework_that_never_gets_calm_stays_weak_unless_work_is_missing(
        string state, string expected)
    {
        var polls = Enumerable.Range(0, 60)
            .Select(second => HistoryText.ReadPoll($"{second} {state}"));

        Assert.Equal(expected, Decide(polls.Select(poll => poll with { Differences = [GivenUp] })));
    }

    [Fact]
    public void A_problem_that_is_weak_at_worst_does_not_fail_by_ending_after_the_limit()
    {
        var problem = GivenUp with { AtWorst = GivenUp };
        var waiting = HistoryText.ReadPoll("0") with { Problem = problem };
        var mended = HistoryText.ReadPoll("60 healthy") with { CalmNeeded = TimeSpan.Zero };

        Assert.Equal("Weak final", Decide([waiting, mended]));
    }

    [Theory]
    [InlineData(10, "Pass final")]
    [InlineData(30, "Weak unverified final")]
    public void Only_a_long_wait_for_an_agent_suggests_that_its_tasks_are_never_replaced(
        int back, string expected)
    {
        string[] polls =
            [$"0 unreachable returns={back}", $"{back} healthy", $"{back + 5} healthy"];

        Assert.Equal(expected, Decide(polls.Select(HistoryText.ReadPoll)));
    }

    [Fact]
    public void A_full_history_keeps_the_time_of_problems_even_without_a_calm_time()
    {
        const int Count = 3 * HealthHistory.PollsMax;
        Poll[] states = [HistoryText.ReadPoll("0 missing"), HistoryText.ReadPoll("0 twice")];

        var polls = Enumerable.Range(0, Count).Select(i => states[i % 2] with
        {
            At = TimeSpan.FromMinutes(1) * i / Count,
            CalmNeeded = TimeSpan.Zero,
        });

        Assert.StartsWith("Fail", Decide(polls));
    }

    private static string Decide(IEnumerable<Poll> polls)
    {
        var history = new HealthHistory();
        polls.ToList().ForEach(history.Add);
        return HistoryText.Describe(Recovery.Decide(history, HistoryText.QuestionOf("whole")));
    }
}
