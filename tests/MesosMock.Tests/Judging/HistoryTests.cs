namespace MesosMock.Tests.Judging;

/// <summary>
/// Tests the verdict on the histories in the folder <c>Histories</c>. A line is a poll, and may end
/// with <c>=></c> and the verdict at that poll. <c>case</c> begins a history, and <c>ask</c> names
/// another question than that about the whole failure.
/// </summary>
public sealed class HistoryTests
{
    private static readonly string Folder =
        Path.Combine(Checkout.Root, "tests", "MesosMock.Tests", "Judging", "Histories");

    public static TheoryData<string, string> Cases
    {
        get
        {
            var cases = new TheoryData<string, string>();
            foreach (var file in Directory.GetFiles(Folder).Order())
            {
                foreach (var title in File.ReadLines(file).Where(IsTitle))
                {
                    cases.Add(Path.GetFileName(file), title);
                }
            }

            return cases;
        }
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_history_has_the_verdicts_that_its_file_states(string file, string title)
    {
        var lines = File.ReadLines(Path.Combine(Folder, file))
            .SkipWhile(line => line != title).Skip(1).TakeWhile(line => line != "").ToList();
        var question = HistoryText.QuestionOf("whole");
        var history = new HealthHistory();

        foreach (var line in lines)
        {
            if (line.Split(' ') is ["ask", var asker])
            {
                question = HistoryText.QuestionOf(asker);
                continue;
            }

            var parts = line.Split(" => ");
            history.Add(HistoryText.ReadPoll(parts[0]));
            if (parts is [var poll, _])
            {
                var verdict = HistoryText.Describe(Recovery.Decide(history, question));
                Assert.Equal(line, $"{poll} => {verdict}");
            }
        }

        Assert.Contains(" => ", lines[^1]);
    }

    [Fact]
    public void A_history_grows_with_its_changes_and_not_with_its_polls()
    {
        var history = new HealthHistory();

        for (var second = 0; second < 10_000; second++)
        {
            history.Add(HistoryText.ReadPoll($"{second} {(second < 10 ? "missing" : "healthy")}"));
        }

        Assert.Equal([0, 9, 10, 9_999], history.Polls.Select(poll => poll.At.TotalSeconds));
    }

    [Fact]
    public void A_framework_that_changes_more_often_than_a_history_holds_still_runs_out_of_time()
    {
        var history = new HealthHistory();

        for (var poll = 0; poll <= 60_000; poll++)
        {
            var state = poll % 2 == 0 ? "missing" : "healthy changed";
            var moment = TimeSpan.FromMilliseconds(poll);
            history.Add(HistoryText.ReadPoll($"0 {state}") with { At = moment });
        }

        var decision = Recovery.Decide(history, HistoryText.QuestionOf("whole"));
        Assert.Equal(Verdict.Fail, decision.Judgement.Verdict);
        Assert.InRange(history.Polls.Count, 1, HealthHistory.PollsMax);
    }

    private static bool IsTitle(string line) => line.StartsWith("case ", StringComparison.Ordinal);
}
