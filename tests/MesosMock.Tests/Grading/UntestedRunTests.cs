using System.Text;
using MesosMock.Scenarios.Exploring;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>A run that has tested nothing is no success.</summary>
public sealed class UntestedRunTests
{
    private static readonly FrameworkTraits Idle = new(Purpose: Purpose.Idle);

    [Fact]
    public async Task A_framework_that_declines_every_offer_gets_code_4_and_each_report_says_why()
    {
        var grade = await RunAsync(Idle, Quick());

        var reports = new GradeReports(grade);
        Assert.Equal(("", 4), (Problems(grade), grade.Outcome.ExitCode));
        Assert.Contains("--kind idle", grade.Outcome.Line);
        Assert.Contains("--kind idle", Assert.Single(reports.Annotations()));
        Assert.Matches("<error message=\"its work was not tested", TextOf(reports.WriteJUnit));
        Assert.Contains("\"trouble\": \"its work was not tested", TextOf(reports.WriteJson));
        Assert.Contains("its work was not tested", TextOf(reports.WriteHtml));
    }

    [Fact]
    public async Task A_framework_that_is_stated_to_be_idle_passes()
    {
        var plan = Quick();

        var grade = await RunAsync(
            Idle, plan.Stating(plan.Design with { Kind = FrameworkKind.Idle }));

        Assert.Equal((0, null), (grade.Outcome.ExitCode, grade.WhyUntested));
    }

    [Theory]
    [InlineData("operation-failed", 4)]
    [InlineData("baseline operation-failed", 4)]
    [InlineData("operation-failed task-failed", 0)]
    [InlineData("baseline", 0)]
    public async Task A_selection_passes_only_if_one_of_its_failures_was_judged(
        string ids, int exitCode)
    {
        var grade = await RunAsync(new(), Only(ids.Split(' ')));

        Assert.Equal(("", exitCode), (Problems(grade), grade.Outcome.ExitCode));
    }

    [Fact]
    public async Task A_baseline_file_does_not_excuse_a_run_in_which_every_check_is_unclear()
    {
        var grade = await RunAsync(new(Bug.NeverAcknowledges), Only("task-lost"));
        Dictionary<string, KnownFailure> known = new() { ["task-lost"] = new("unclear", "") };

        Assert.Equal(4, (grade with { Baseline = new(known) }).Outcome.ExitCode);
    }

    [Theory]
    [InlineData(5, 4)]
    [InlineData(4, 0)]
    public async Task Explore_passes_only_if_a_sequence_was_judged(int undecided, int exitCode)
    {
        var facts = (await RunAsync(new(), Only("baseline"))).Facts;

        var result = new ExploreResult(facts, Sequences: 5, Findings: []) { Undecided = undecided };

        Assert.Equal(exitCode, result.Outcome.ExitCode);
        Assert.Equal(exitCode == 4, result.Outcome.Line.Contains("nothing was tested"));
    }

    private static string TextOf(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
