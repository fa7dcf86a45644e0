using MesosMock.Server.Control;

namespace MesosMock.Testing;

/// <summary>Builds the server's report of a failed expectation from the control API's answers.
/// </summary>
internal static class FailureReport
{
    public static string Of(
        FailedExpectation failed,
        Uri url,
        MockState state,
        IReadOnlyList<MockJournalEntry> journal,
        string file,
        IReadOnlyList<MockStory>? stories = null,
        LintReport? lint = null) =>
        FailureText.Format(failed with { JournalFile = file }, new ReportedCluster
        {
            Address = url.Authority,
            Seed = state.Seed,
            Clock = (state.Clock.Now, state.Clock.Speed, state.Clock.Paused),
            Frameworks = state.Frameworks.Select(item => (item.Name, item.State)),
            Agents = state.Agents.Select(item => (item.State, item.Partitioned)),
            Tasks = [.. state.Tasks.Select(item => new ReportedTask(
                item.Id, item.Name, EnumNames<TaskState>.Name(item.State), item.AgentId))],
            Faults =
                [.. state.Faults.Select(item => (item.Number, item.Fault, item.State, item.Fired))],
            Waits = state.Waits.Select(item => item.Text),
            Journal = journal.Select(
                item => new ReportedEntry(item.Sequence, item.Time, item.Kind, () => item.Text)),
            Stories = (stories ?? []).Select(Describe),
            Remedies = RemediesOf(lint?.Findings ?? []),
        });

    private static ReportedStory Describe(MockStory story) => new(
        story.Title,
        story.Steps.Select(step => (step.After, step.Kind, step.Text)),
        story.End);

    private static IEnumerable<(string Rule, string Remedy)> RemediesOf(
        IEnumerable<MockFinding> findings) =>
        from finding in findings
        where !finding.Ignored
        orderby Enum.Parse<Severity>(finding.Severity, ignoreCase: true) descending
        select (finding.Rule, finding.Remedy);
}
