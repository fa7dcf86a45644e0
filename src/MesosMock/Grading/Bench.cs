namespace MesosMock.Grading;

/// <summary>Has the mock and the framework of a grade, and starts them anew.</summary>
/// <param name="plan">Has the cluster and the framework's name.</param>
/// <param name="start">Starts a mock; the one before it has ended by then.</param>
/// <param name="cancellationToken">Ends a scenario, which then throws.</param>
internal sealed class Bench(
    GradePlan plan,
    Func<MasterServerOptions, Task<IScenarioRunner>> start,
    CancellationToken cancellationToken) : IAsyncDisposable
{
    private static readonly TimeSpan LearningTimeMin = TimeSpan.FromSeconds(60);

    private IScenarioRunner? _runner;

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
    public Task<ScenarioResult> PlayAsync(Premise premise, params IReadOnlyList<CheckStep> steps) =>
        PlayAsync(premise, CheckFile.Write(steps, [("patience", LearningTime)]));

    /// <summary>Plays a scenario file of this program.</summary>
    public async Task<ScenarioResult> PlayAsync(Premise premise, string text)
    {
        var loaded = ScenarioReader.Read(
            "grade", text, ScenarioOverrides.None with { IsLearned = true });
        var scenario = loaded.Scenario
            ?? throw new InvalidOperationException(string.Join("; ", loaded.Problems));
        premise = premise with { Name = plan.Framework, EndsAtFailure = true };
        var result = await _runner!.PlayAsync( // all callers start one first
            scenario with { Premise = premise }, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return result.IsOwnFault ? throw new InvalidOperationException(result.Trouble) : result;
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
