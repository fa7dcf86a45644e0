namespace MesosMock.Tests.Judging;

/// <summary>Laws that the verdict obeys on random histories.</summary>
public sealed class HistoryLawTests
{
    private const int Histories = 1_000;

    private static readonly string[] States =
    [
        "healthy", "healthy", "healthy", "missing", "twice", "unreachable", "unanswered",
        "missing no-room", "missing may-wait",
    ];

    public static TheoryData<string> Askers => ["whole", "wait", "moment"];

    [SampledTheory(1)]
    [MemberData(nameof(Askers))]
    public void More_polls_change_no_verdict(string asker) => ForEachHistory((polls, random) =>
    {
        var more = polls;
        for (var i = 0; i < 30; i++)
        {
            more = WithPollAt(more, RandomMoment(polls, random));
        }

        Assert.Equal(Decide(polls, asker), Decide(more, asker));
    });

    [Theory]
    [MemberData(nameof(Askers))]
    public void A_stall_never_turns_a_fail_into_a_pass_or_a_pass_into_a_fail(string asker) =>
        ForEachHistory((polls, random) =>
        {
            var length = TimeSpan.FromSeconds(random.GetItems([1, 3, 10, 60, 500], 1)[0]);
            var moment = RandomMoment(polls, random);
            var stalled = WithStall(WithPollAt(polls, moment), moment, length, random.Next(2) == 0);

            Verdict[] allowed = [Decide(polls, asker), Verdict.Unclear];
            Assert.Contains(Decide(stalled, asker), allowed);
        });

    [Theory]
    [MemberData(nameof(Askers))]
    public void An_added_problem_never_turns_a_fail_into_a_pass(string asker) =>
        ForEachHistory((polls, random) =>
        {
            // A further assertion shows in a history as a problem where there was none.
            var index = random.Next(polls.Count);
            var stricter = polls.ToList();
            var unmet = new Problem(ProblemKind.ConditionUnmet, "a");
            stricter[index] = polls[index] with { Problem = polls[index].Problem ?? unmet };

            var isImproved = Decide(polls, asker) == Verdict.Fail
                && Decide(stricter, asker) is Verdict.Pass or Verdict.Weak;
            Assert.False(isImproved);
        });

    [Fact]
    public void The_random_histories_have_every_kind_of_verdict()
    {
        var verdicts = new HashSet<Verdict>();

        ForEachHistory((polls, _) => verdicts.Add(Decide(polls, "whole")));

        Assert.Superset(
            new HashSet<Verdict> { Verdict.Pass, Verdict.Weak, Verdict.Fail, Verdict.Unclear },
            verdicts);
    }

    private static void ForEachHistory(Action<List<Poll>, Random> check)
    {
        for (var seed = 0; seed < Histories; seed++)
        {
            var random = new Random(seed);
            var lines = RandomLines(random);
            var polls = lines.ConvertAll(HistoryText.ReadPoll);
            var error = Record.Exception(() => check(polls, random))?.Message;
            Assert.True(error is null, $"seed {seed}: {string.Join("; ", lines)}: {error}");
        }
    }

    /// <summary>A poll for each change, with an agent's return in half of the histories.</summary>
    private static List<string> RandomLines(Random random)
    {
        var seconds = new List<int> { 0 };
        for (var changes = random.Next(1, 7); changes > 0; changes--)
        {
            seconds.Add(seconds[^1] + random.Next(1, 35));
        }

        var returnAt = random.Next(2) == 0 ? random.GetItems([.. seconds], 1)[0] : 0;
        var lines = new List<string>();
        var state = "";
        foreach (var second in seconds)
        {
            state = random.GetItems(States, 1)[0];
            var planned = second < returnAt ? $"returns={returnAt}" : "";
            lines.Add($"{second} {state} changed {planned}");
        }

        return [.. lines, $"{seconds[^1] + 100} {state}"];
    }

    private static TimeSpan RandomMoment(List<Poll> polls, Random random) =>
        TimeSpan.FromMilliseconds(random.Next((int)polls[^1].At.TotalMilliseconds));

    private static List<Poll> WithPollAt(List<Poll> polls, TimeSpan moment)
    {
        var index = polls.FindLastIndex(poll => poll.At <= moment);
        var again = polls[index] with { At = moment, HasChanged = false };
        return [.. polls[..(index + 1)], again, .. polls[(index + 1)..]];
    }

    /// <summary>Lets nothing happen for a while. The history's time leaves out a stall of the mock,
    /// and includes one of the framework.</summary>
    private static List<Poll> WithStall(
        List<Poll> polls, TimeSpan moment, TimeSpan length, bool isOfMock)
    {
        var index = polls.FindLastIndex(poll => poll.At <= moment);
        var shift = isOfMock ? TimeSpan.Zero : length;
        var after = polls[index] with { HasChanged = false, Lost = shift, Stall = length - shift };
        var later = polls[(index + 1)..].Prepend(after)
            .Select(poll => poll with { At = poll.At + shift, StepDueAt = poll.StepDueAt + shift });
        return [.. polls[..(index + 1)], .. later];
    }

    private static Verdict Decide(List<Poll> polls, string asker)
    {
        var history = new HealthHistory();
        polls.ForEach(history.Add);
        return Recovery.Decide(history, HistoryText.QuestionOf(asker)).Judgement.Verdict;
    }
}
