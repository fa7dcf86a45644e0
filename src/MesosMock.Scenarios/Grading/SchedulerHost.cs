namespace MesosMock.Scenarios.Grading;

/// <summary>Carries out the actions on the framework's process, and prepares a replay.</summary>
internal sealed class SchedulerHost(IReadOnlyList<string> command, TimeProvider time)
    : ISchedulerHost
{
    // A framework may die before anybody has broken anything.
    private static readonly PlayedScenario StartOnly = new(
        "the framework's start",
        """
        step = [
          { never = "lint(error)" },
          { expect = "steady", within = "60s" },
        ]

        """);

    private readonly TaskCompletionSource<PlayedScenario> _replay =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public SchedulerProcess Process { get; } = new(command, TerminalLines.Join(command), time);

    public SchedulerView View => Process.View;

    /// <summary>Completes when a scenario is to be played on a fresh cluster.</summary>
    public Task<PlayedScenario> ReplayAsked => _replay.Task;

    public string? Change(SchedulerChange change) => Process.Change(change);

    public string? Replay(ClusterView view, IClusterJournal journal, long? story)
    {
        var source = new ScenarioSource(Path: "", view, journal, Marked: new HashSet<long>())
        {
            Story = story ?? StoryChoice.FindFailed(view)?.Sequence,
        };
        var (scenario, problem) = ScenarioWriter.Write(source);
        if (scenario is { LacksMessageChange: true })
        {
            return "an edit or a drop of one message cannot be played again; "
                + "use an action such as tasks drop";
        }

        if (scenario is not null)
        {
            return Replay(new PlayedScenario(scenario.What, scenario.Body));
        }

        var isUntouched = source.Story is null && view.Stories.Count == 0;
        return isUntouched ? Replay(StartOnly) : problem;
    }

    /// <returns>Why the scenario cannot be played; null if a fresh cluster is about to start.
    /// </returns>
    public string? Replay(PlayedScenario played)
    {
        if (LiveReplay.Read(played).Problems is [var problem, ..])
        {
            return problem;
        }

        return _replay.TrySetResult(played) ? null : "a fresh cluster is starting already";
    }
}
