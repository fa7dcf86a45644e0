namespace MesosMock.Scenarios.Running;

/// <summary>Plays a scenario until a run counts, or its attempts are used up.</summary>
internal static class AttemptLoop
{
    /// <summary>Plays the first attempt, and each one that a result asks for.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="play">Plays one attempt on a fresh cluster, with a fresh framework.</param>
    /// <param name="onMiss">Receives each result that another attempt follows.</param>
    /// <param name="cancellationToken">Prevents a further attempt.</param>
    /// <returns>The result of the last attempt.</returns>
    public static async Task<ScenarioResult> RunAsync(
        Scenario scenario,
        Func<Scenario, Task<ScenarioResult>> play,
        Action<ScenarioResult>? onMiss = null,
        CancellationToken cancellationToken = default)
    {
        var result = await play(scenario).ConfigureAwait(false);
        while (result.NextAttempt is { } next && !cancellationToken.IsCancellationRequested)
        {
            onMiss?.Invoke(result);
            result = await play(next).ConfigureAwait(false);
        }

        return result;
    }
}
