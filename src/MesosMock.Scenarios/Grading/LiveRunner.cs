namespace MesosMock.Scenarios.Grading;

/// <summary>Plays scenarios that aim at the services of a <see cref="LiveFramework"/>, and judge
/// only these.</summary>
internal sealed class LiveRunner(ScenarioRunner runner, LiveFramework framework) : IScenarioRunner
{
    /// <inheritdoc cref="ScenarioRunner.LastAction"/>
    public Task LastAction => runner.LastAction;

    public Task<ScenarioResult> PlayAsync(Scenario scenario, CancellationToken cancellationToken)
    {
        var variables = scenario.Variables.UnionBy(framework.Variables, variable => variable.Key);
        var aimed = scenario with
        {
            Steps = [.. scenario.Steps.Select(RestrictToServices)],
            Variables = variables.ToDictionary(),
            Assumptions = scenario.Assumptions with { Id = framework.Id, IgnoresJobs = true },
        };
        return runner.PlayAsync(aimed, cancellationToken);
    }

    public ValueTask DisposeAsync() => runner.DisposeAsync();

    /// <summary>A line must hit neither a job, nor another framework's task with the same id.
    /// </summary>
    private Step RestrictToServices(Step step)
    {
        var services = framework.HasJobs ? $"{framework.ServiceNames}," : "";
        var lines = step.Lines.Select(line => line
            .Replace("task({task})", "task({task},framework={framework})", StringComparison.Ordinal)
            .Replace("task(state=", $"task({services}state=", StringComparison.Ordinal));
        return step with { Lines = [.. lines] };
    }
}
