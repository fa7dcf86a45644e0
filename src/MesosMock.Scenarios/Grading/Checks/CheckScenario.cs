namespace MesosMock.Scenarios.Grading;

/// <summary>A check's steps and variables, to be run or written as a scenario file.</summary>
/// <param name="Steps">The steps.</param>
/// <param name="Limits">The variables for a <see cref="TimeLimit"/>.</param>
/// <param name="Values">The other variables.</param>
internal sealed record CheckScenario(
    IReadOnlyList<CheckStep> Steps,
    IReadOnlyList<(string Name, TimeSpan Time)> Limits,
    IReadOnlyList<(string Name, string Value)> Values)
{
    private const string Name = "grade";

    // This timeout is never reached: each wait, and the command of --work, has its own limit.
    private const int TimeoutHours = 24;

    private IEnumerable<(string Name, string Value)> Variables =>
        Limits.Select(limit => (limit.Name, DurationText.Format(limit.Time))).Concat(Values);

    public Scenario ToScenario(MasterServerOptions server, Assumptions assumptions)
    {
        var variables = Variables.ToDictionary();
        var steps = Steps.Select((step, index) => step.Step with
        {
            Number = $"{index + 1}",
            Within = TimeOf(step.Within) ?? Step.WithinDefault,
            Late = TimeOf(step.Late),
        });
        return new Scenario
        {
            File = Name,
            Name = Name,
            Timeout = TimeSpan.FromHours(TimeoutHours),
            Server = server,
            Variables = variables,
            Steps = [.. steps.Select(step => StepNeeds.AddTo(step, variables))],
            Assumptions = assumptions,
        };
    }

    /// <summary>The text of a scenario file, with those variables that the steps use.</summary>
    public string ToToml()
    {
        var values = Variables.Where(variable => Steps.Any(step => step.Uses(variable.Name)))
            .Select(variable =>
                $"variables.{variable.Name} = {CheckStepWriter.Quote(variable.Value)}\n");
        var tables = Steps.Select(step => $"  {{ {CheckStepWriter.Write(step)} }},\n");
        return $"timeout = '{TimeoutHours}h'\n{string.Concat(values)}"
            + $"step = [\n{string.Concat(tables)}]\n";
    }

    private TimeSpan? TimeOf(TimeLimit? limit) => limit?.Variable is { } name
        ? Limits.First(known => known.Name == name).Time
        : limit?.Time;
}
