namespace MesosMock.Scenarios.Grading;

/// <summary>Plays scenarios that aim at the services of a <see cref="LiveFramework"/>, and judge
/// only these.</summary>
internal sealed class LiveRunner(ScenarioRunner runner, LiveFramework framework) : IScenarioRunner
{
    // The two forms in which the files of checks select tasks. A test refuses any other.
    public const string ById = "task({task})";
    public const string ByState = "task(state=";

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

    /// <summary>A step must select neither a job, nor another framework's task with the same id.
    /// </summary>
    private Step RestrictToServices(Step step) => step with
    {
        Lines = [.. step.Lines.Select(NarrowTaskSelectors)],
        Expression = step.Expression is { } text ? NarrowTaskSelectors(text) : null,
    };

    private string NarrowTaskSelectors(string line)
    {
        const string ByIdAndFramework = "task({task},framework={framework})";
        var narrowed = line.Replace(ById, ByIdAndFramework, StringComparison.Ordinal);
        if (!framework.HasJobs)
        {
            return narrowed;
        }

        // For example, task(state=RUNNING) becomes task(web,db,state=RUNNING).
        var byNameAndState = $"task({framework.ServiceNames},state=";
        return narrowed.Replace(ByState, byNameAndState, StringComparison.Ordinal);
    }
}
