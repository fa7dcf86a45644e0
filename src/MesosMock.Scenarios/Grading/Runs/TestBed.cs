namespace MesosMock.Scenarios.Grading;

/// <summary>Starts a mock for a check.</summary>
/// <param name="options">The mock.</param>
/// <param name="name">The name of the file for the framework's output.</param>
/// <param name="cancellationToken">Cancels the wait for a free start slot.</param>
internal delegate Task<IScenarioRunner> MockStarter(
    MasterServerOptions options, string name, CancellationToken cancellationToken);

/// <summary>Holds one mock with its framework at a time, and runs scenarios on it.</summary>
/// <param name="plan">Has the cluster and the framework's name.</param>
/// <param name="start">Starts a mock; the previous mock has stopped by then.</param>
/// <param name="name">The name of the file for the framework's output.</param>
/// <param name="cancellationToken">Ends a scenario, which then throws.</param>
internal sealed class TestBed(
    GradePlan plan, MockStarter start, string name, CancellationToken cancellationToken)
    : IAsyncDisposable
{
    private static readonly TimeSpan LearningTimeMin = TimeSpan.FromSeconds(60);

    private readonly Dictionary<string, ProvenFinding> _findings = [];
    private IScenarioRunner? _runner;

    /// <summary>The worst finding of each rule so far, also from between the checks.</summary>
    public IEnumerable<ProvenFinding> Findings => _findings.Values;

    /// <summary>How long the framework is known to take from its start to its first task.</summary>
    public TimeSpan StartTime { get; set; }

    /// <summary>The time limit for each stage of the framework's start: subscribing, and becoming
    /// steady.</summary>
    public TimeSpan LearningTime => Durations.Max(plan.Timeout, LearningTimeMin) + StartTime;

    /// <summary>Starts a mock. The next scenario starts the framework.</summary>
    public async Task StartAsync(FrameworkKind kind)
    {
        await DisposeAsync();
        cancellationToken.ThrowIfCancellationRequested();
        _runner = await start(GradeCluster.For(kind, plan.Server), name, cancellationToken);
    }

    /// <summary>Drops the lint findings so far, when the observation that produced them is
    /// discarded.</summary>
    public void ForgetFindings() => _findings.Clear();

    /// <summary>Runs scenario steps whose only variable is <c>{timeout}</c>, the time to get
    /// steady.</summary>
    public Task<ScenarioResult> PlayAsync(
        Assumptions assumptions, params IReadOnlyList<CheckStep> steps)
    {
        var scenario = new CheckScenario(steps, [(TimeLimit.TimeoutName, LearningTime)], []);
        assumptions = assumptions with { IsSupervised = plan.IsSupervised };
        return PlayScenarioAsync(scenario.ToScenario(plan.Server, assumptions));
    }

    /// <summary>Runs steps that only show what kind of framework it is. No check would treat it so,
    /// and the linter's findings do not count.</summary>
    public async Task<ScenarioResult> TryOutAsync(
        Assumptions assumptions, params IReadOnlyList<CheckStep> steps)
    {
        var before = _findings.ToList();
        var result = await PlayAsync(assumptions, steps);
        _findings.Clear();
        before.ForEach(finding => _findings.Add(finding.Key, finding.Value));
        return result;
    }

    /// <summary>Runs a check on the current mock, without restarting it.</summary>
    /// <param name="check">The check.</param>
    /// <param name="facts">The framework.</param>
    /// <param name="isSteady">Whether the previous scenario has just found the framework
    /// steady.</param>
    public async Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts, bool isSteady)
    {
        var file = new CheckFile(check, facts, plan) { IsSteady = isSteady };
        var assumptions = AssumptionsOf(check, facts, plan);
        var scenario = file.ScenarioOf(file.Steps).ToScenario(plan.Server, assumptions);
        var played = await PlayScenarioAsync(scenario);
        if (file.Repair is not [] && played.Timeline.FirstFailure is not null)
        {
            await PlayAsync(assumptions, file.Repair);
        }

        return CheckResults.Of(check, file, facts, played) with { Facts = facts };
    }

    /// <summary>Judges a finished check of a service or a queue again, using facts that were
    /// learned later.</summary>
    /// <returns>Null if the check would have run differently with these facts.</returns>
    public static CheckResult? JudgeAgain(CheckResult result, FrameworkFacts facts, GradePlan plan)
    {
        if (result is not { Check: var check, Facts: { } earlier, Played: { } played })
        {
            return null;
        }

        var isSamePlay = DescribePlay(earlier) == DescribePlay(facts);
        return isSamePlay
            ? CheckResults.Of(check, FileOf(facts), facts, played) with { Facts = facts }
            : null;

        CheckFile FileOf(FrameworkFacts known) => new(check, known, plan) { IsSteady = true };

        // Leave the expected job outcome out of the comparison, since only a batch framework is
        // judged by it.
        (Assumptions, string) DescribePlay(FrameworkFacts known) =>
            (AssumptionsOf(check, known, plan) with { Job = null }, TextOf(FileOf(known)));
    }

    /// <summary>Runs a scenario file as <c>scenario run</c> does, on a mock that was just
    /// started.</summary>
    public Task<ScenarioResult> PlayFileAsync(string text)
    {
        var loaded = ScenarioReader.Read(
            "grade", text, ScenarioOverrides.None with { IsLearned = true });
        var scenario = loaded.Scenario
            ?? throw new InvalidOperationException(string.Join("; ", loaded.Problems));
        var assumptions = scenario.Assumptions with { IsSupervised = plan.IsSupervised };
        return PlayScenarioAsync(scenario with { Assumptions = assumptions });
    }

    private static string TextOf(CheckFile file) => file.ScenarioOf(file.Steps).ToToml();

    private static Assumptions AssumptionsOf(Check check, FrameworkFacts facts, GradePlan plan) =>
        new()
        {
            Kind = facts.Kind,
            Job = facts.Seen.Job,
            Design = new CheckFile(check, facts, plan).Design,
            MayReplaceTasks = facts.HasTimeLimit,
            SetsFlow = facts.NeedsWork || check.KeepsJobs != KeptJobs.Never,
            KnowsEndOfFailure = true,
            Victim = facts.Victim,

            // Do not restart the framework in checks that expect it to exit, since that would hide
            // the exit.
            IsSupervised = plan.IsSupervised && !check.MayExit,
        };

    private async Task<ScenarioResult> PlayScenarioAsync(Scenario scenario)
    {
        var assumptions = scenario.Assumptions with
        {
            Name = plan.Framework,
            EndsAtFailure = true,
            SeeksSpareAgent = true,
            SubscribeTimeout = LearningTime,
        };
        scenario = scenario with { Assumptions = assumptions };
        var runner = _runner!; // all callers start one first
        var result = await runner.PlayAsync(scenario, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        foreach (var proven in CheckVerdict.FindingsOf(result))
        {
            var known = _findings.GetValueOrDefault(proven.Finding.Rule);
            if (known is null || proven.Finding.Severity > known.Finding.Severity)
            {
                _findings[proven.Finding.Rule] = proven;
            }
        }

        if (result.IsInternalError)
        {
            throw new InvalidOperationException(result.AbortReason);
        }

        return result;
    }

    public async ValueTask DisposeAsync()
    {
        if (_runner is { } runner)
        {
            _runner = null;
            await runner.DisposeAsync();
        }
    }
}
