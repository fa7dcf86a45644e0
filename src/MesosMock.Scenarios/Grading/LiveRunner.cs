namespace MesosMock.Scenarios.Grading;

/// <summary>Plays scenarios that aim at the services of a <see cref="LiveFramework"/>, and judge
/// only these.</summary>
internal sealed class LiveRunner(ScenarioRunner runner, LiveFramework framework) : IScenarioRunner
{
    /// <summary>The action lines of the newest scenario.</summary>
    public IReadOnlyList<string> Lines { get; private set; } = [];

    public Task<ScenarioResult> PlayAsync(Scenario scenario, CancellationToken cancellationToken)
    {
        Lines = [.. scenario.Steps.SelectMany(step => step.Lines)];
        return runner.PlayAsync(
            scenario with
            {
                Steps = [.. scenario.Steps.Select(Aim)],
                Variables = scenario.Variables.Concat(framework.Variables)
                    .DistinctBy(variable => variable.Key).ToDictionary(),
                Assumptions = scenario.Assumptions with { Id = framework.Id, IgnoresJobs = true },
            },
            cancellationToken);
    }

    public ValueTask DisposeAsync() => runner.DisposeAsync();

    /// <summary>A line must hit neither a job, nor another framework's task with the same id.
    /// </summary>
    private Step Aim(Step step)
    {
        var services = framework.HasJobs ? $"{framework.ServiceNames}," : "";
        var lines = step.Lines.Select(line => line
            .Replace("task({task})", "task({task},framework={framework})", StringComparison.Ordinal)
            .Replace("task(state=", $"task({services}state=", StringComparison.Ordinal));
        return step with { Lines = [.. lines] };
    }
}
