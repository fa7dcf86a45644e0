namespace MesosMock.Tests.Grading;

public sealed class RepetitionTests
{
    [Fact]
    public void The_grade_report_states_the_outcome_of_repeating_a_failed_check()
    {
        var first = new CheckResult(CheckCatalogue.TaskFailed, new(Verdict.Fail), "why")
        {
            Damage = Damage.Lost,
        };
        CheckResult[] seconds =
        [
            first, first with { Damage = Damage.Dead }, new(first.Check, new(Verdict.Pass), ""),
            new(first.Check, new(Verdict.Unclear), "why"),
        ];

        var told = seconds.Select(second => (first with { SecondRun = second }).Repetition);

        Assert.Equal(
            [
                "It failed in 2 of 2 runs.",
                "It failed in 2 of 2 runs, the second time as dead: why.",
                "It failed in 1 of 2 runs.",
                "A second run was unclear: why.",
            ],
            told);
    }
}
