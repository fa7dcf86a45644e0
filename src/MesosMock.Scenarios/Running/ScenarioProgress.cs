namespace MesosMock.Scenarios.Running;

/// <summary>A scenario's progress, for a user who is watching.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Steps">All the scenario's steps, in file order.</param>
internal sealed record ScenarioProgress(Scenario Scenario, IReadOnlyList<StepView> Steps)
{
    /// <summary>The framework's name; null until it has subscribed.</summary>
    public string? Framework { get; init; }

    /// <summary>Whether a step waits for a framework that has launched nothing.</summary>
    public bool AwaitsWork { get; init; }

    /// <summary>What the current step waits for, and for how long; null if it does not wait.
    /// </summary>
    public string? Wait { get; init; }

    /// <inheritdoc cref="ManualRestart.Request"/>
    public string? Request { get; init; }

    /// <inheritdoc cref="StoryComparison.DescribeSurplus"/>
    public string? Surplus { get; init; }

    /// <inheritdoc cref="Watch.TimeLeft"/>
    public TimeSpan? TimeLeft { get; init; }

    public static ScenarioProgress Of(ScenarioRun run, NeverSteps nevers)
    {
        var steps = run.Scenario.AllSteps.Concat(run.Results.Implied)
            .Select(step => ViewOf(step, run, nevers));
        return new(run.Scenario, [.. steps])
        {
            Framework = run.Subject.Name,
            AwaitsWork = run.CurrentWatch is { AsksJudge: true } && run.Subject.LacksWork,
            Wait = run.IsOver ? null : WaitText.Of(run),
            Request = run.IsOver ? null : run.ByHand.Request,
            Surplus = StoryComparison.DescribeSurplus(run.Scenario, run.Hits),
            TimeLeft = run.CurrentWatch?.TimeLeft is { } left
                ? run.Cluster.Observers.Cut(left)
                : null,
        };
    }

    public static string AskForStart(string? name, string url) =>
        $"start {SafeText.Of(name ?? "your framework")} now, at {url}";

    /// <summary>What the user may have to do before the scenario continues; null for
    /// nothing.</summary>
    /// <param name="supervisor">Runs the framework's commands.</param>
    /// <param name="url">The master's address.</param>
    public string? Advise(Supervisor supervisor, string url)
    {
        if (Framework is null)
        {
            return supervisor.Process is null
                ? AskForStart(Scenario.Assumptions.Name, url)
                : "it waits for the framework to subscribe";
        }

        return AwaitsWork && supervisor.Flags.Work is null
            ? $"it waits for work: {Framework} has launched no task. If it needs a request, "
                + "send one, or give --work CMD"
            : null;
    }

    private static StepView ViewOf(Step step, ScenarioRun run, NeverSteps nevers)
    {
        var view = new StepView(step.Number, run.Variables.Fill(step.Text), StepState.Pending, "");
        var current = run.IsOver ? null : run.CurrentStep;
        if (ReferenceEquals(step, current))
        {
            return view with { State = StepState.Current, Detail = DescribeWait(step, run) };
        }

        if (run.Results.Find(step) is { } result)
        {
            var reasons = result.Verdict == Verdict.Pass
                ? result.Details
                : result.Details.Prepend(result.Because).OfType<string>();
            var detail = ShortId.Words(string.Join("; ", reasons));
            return view with { State = StateOf(result.Verdict), Detail = detail };
        }

        if (run.IsOver)
        {
            return view with { State = StepState.Skipped };
        }

        var isActive = nevers.IsActive(step) || Contains(step, current);
        return isActive ? view with { State = StepState.Active } : view;
    }

    private static bool Contains(Step outer, Step? inner) =>
        outer.Steps.Any(step => ReferenceEquals(step, inner) || Contains(step, inner));

    private static string DescribeWait(Step step, ScenarioRun run)
    {
        var seconds = $"{(int)(run.Now - run.StepBegan).TotalSeconds}s";
        if (run.CurrentWatch is { } watch)
        {
            var time = run.TimeLimits.AreOff
                ? seconds
                : $"{seconds} of {DurationText.Format(step.Late ?? step.Within)}";
            var unmet = watch.Unmet is [] && WaitText.Of(run) is { } wait ? [wait] : watch.Unmet;
            return ShortId.Words(string.Join("; ", unmet.Prepend(time)));
        }

        return step switch
        {
            _ when run.AwaitedRule is not null => $"{seconds}; {WaitText.Of(run)}",
            { After: { } after } => $"{seconds}; it begins after {DurationText.Format(after)}",
            { At: { } at } => $"{seconds}; it begins at {DurationText.Format(at)}",
            _ => seconds,
        };
    }

    private static StepState StateOf(Verdict verdict) => verdict switch
    {
        Verdict.Pass => StepState.Pass,
        Verdict.Weak => StepState.Weak,
        Verdict.Fail => StepState.Fail,
        Verdict.Unclear => StepState.Unclear,
        _ => StepState.Skipped,
    };
}
