namespace MesosMock.Scenarios.Running;

/// <summary>Decides the outcome of <c>scenario run</c>.</summary>
internal static class ScenarioOutcome
{
    private const string Noun = "scenario";

    /// <param name="results">The results of all files.</param>
    /// <param name="failOn">The mildest verdict that makes the exit code 1.</param>
    public static RunOutcome Of(
        IReadOnlyList<ScenarioResult> results, Verdict failOn = Verdict.Fail)
    {
        if (results.Any(result => result.IsInternalError))
        {
            return RunOutcome.InternalError;
        }

        var failures = results
            .Where(result => result.Steps.Any(step => Fails(result, step, failOn)))
            .Select(result => result.HasFailure ? Verdict.Fail : failOn)
            .ToList();
        if (failures is not [])
        {
            return RunOutcome.OfFailures(Noun, failures);
        }

        if (results.Count(result => result.HasNoFramework) is > 0 and var absent)
        {
            var reason = $"no framework has subscribed in {Counts.Of(absent, Noun)}";
            return new(ExitCodes.NotReachable, reason);
        }

        if (results.Count(result => result.Verdict == Verdict.Unclear) is > 0 and var unclear)
        {
            return RunOutcome.OfUnclear(Noun, unclear);
        }

        var played = results.Count(result => result.Verdict != Verdict.NotApplicable);
        return played == 0
            ? RunOutcome.Unclear($"{RunOutcome.NothingTested}: no scenario applies")
            : RunOutcome.Passed($"{Counts.Of(played, Noun)} judged, and none failed");
    }

    /// <summary>Whether a step makes the exit code 1. A run that has missed its story does not
    /// count.</summary>
    public static bool Fails(ScenarioResult result, StepResult step, Verdict failOn) =>
        step.Verdict == Verdict.Fail || (step.Verdict == failOn && result.Miss is null);
}
