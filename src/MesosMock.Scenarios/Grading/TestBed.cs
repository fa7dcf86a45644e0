namespace MesosMock.Scenarios.Grading;

/// <summary>Has the mock and the framework of a grade, and starts them anew.</summary>
/// <param name="plan">Has the cluster and the framework's name.</param>
/// <param name="start">Starts a mock; the one before it has ended by then.</param>
/// <param name="cancellationToken">Ends a scenario, which then throws.</param>
internal sealed class TestBed(
    GradePlan plan,
    Func<MasterServerOptions, Task<IScenarioRunner>> start,
    CancellationToken cancellationToken) : IAsyncDisposable
{
    private static readonly TimeSpan LearningTimeMin = TimeSpan.FromSeconds(60);

    private readonly Dictionary<string, ProvenFinding> _findings = [];
    private IScenarioRunner? _runner;

    /// <summary>The worst finding of each rule so far, also from between the checks.</summary>
    public IEnumerable<ProvenFinding> Findings => _findings.Values;

    private TimeSpan LearningTime =>
        plan.Patience > LearningTimeMin ? plan.Patience : LearningTimeMin;

    /// <summary>Starts a mock. The next scenario starts the framework.</summary>
    public async Task StartAsync(FrameworkKind kind)
    {
        await DisposeAsync();
        cancellationToken.ThrowIfCancellationRequested();
        _runner = await start(
            kind == FrameworkKind.Batch ? GradeCluster.ForJobs(plan.Server) : plan.Server);
    }

    /// <summary>Plays steps whose only variable is <c>{patience}</c>, the time to get steady.
    /// </summary>
    public Task<ScenarioResult> PlayAsync(
        Assumptions assumptions, params IReadOnlyList<CheckStep> steps) =>
        PlayAsync(assumptions, CheckFile.Write(steps, [("patience", LearningTime)]));

    /// <summary>Plays a scenario file of this program.</summary>
    public async Task<ScenarioResult> PlayAsync(Assumptions assumptions, string text)
    {
        var loaded = ScenarioReader.Read(
            "grade", text, ScenarioOverrides.None with { IsLearned = true });
        var scenario = loaded.Scenario
            ?? throw new InvalidOperationException(string.Join("; ", loaded.Problems));
        assumptions = assumptions with { Name = plan.Framework, EndsAtFailure = true };
        var result = await _runner!.PlayAsync( // all callers start one first
            scenario with { Assumptions = assumptions }, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        foreach (var proven in CheckJudge.FindingsOf(result))
        {
            var known = _findings.GetValueOrDefault(proven.Finding.Rule);
            _findings[proven.Finding.Rule] =
                known?.Finding.Severity >= proven.Finding.Severity ? known : proven;
        }

        return result.IsOwnFault ? throw new InvalidOperationException(result.AbortReason) : result;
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
