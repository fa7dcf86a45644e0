namespace MesosMock.Scenarios.Live;

/// <summary>Runs scenarios that target and judge only the services of a
/// <see cref="LiveFramework"/>.</summary>
internal sealed class LiveRunner(ScenarioRunner runner, LiveFramework framework) : IScenarioRunner
{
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

    /// <summary>Narrows a step's selectors, so that they match neither a job nor another
    /// framework's task with the same id.</summary>
    private Step RestrictToServices(Step step) => step with
    {
        Lines = [.. step.Lines.Select(NarrowTaskSelectors)],
        Expression = step.Expression is { } text ? NarrowTaskSelectors(text) : null,
    };

    private string NarrowTaskSelectors(string text) => TaskSelectors.Edit(text, fields =>
    {
        if (fields is [TaskSelectors.OwnTask])
        {
            return [.. fields, "framework={framework}"];
        }

        // For example, task(state=RUNNING) becomes task(web,db,state=RUNNING).
        var isByState = fields.Any(field => field.Split('=')[0].Trim() == "state");
        return isByState && framework.HasJobs ? [framework.ServiceNames, .. fields] : fields;
    });
}
