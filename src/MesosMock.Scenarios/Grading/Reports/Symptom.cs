using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>What a failure looks like, without ids, counts and times. Symptoms are only compared.
/// </summary>
internal sealed partial record Symptom(Verdict Verdict, Damage? Damage, WeakReason WeakReason)
{
    /// <summary>See <see cref="CheckResult.IsAboutWork"/>.</summary>
    public bool IsAboutWork { get; init; }

    /// <summary>See <see cref="CheckResult.Rule"/>.</summary>
    public string? Rule { get; init; }

    /// <summary>See <see cref="CheckResult.DecidingProblem"/>.</summary>
    public ProblemKind? Problem { get; init; }

    /// <summary>See <see cref="CheckResult.DecidingClaim"/>.</summary>
    public string? Claim { get; init; }

    /// <summary>The kind of <see cref="CheckResult.Doubt"/>.</summary>
    public DoubtKind? Doubt { get; init; }

    /// <summary>The last output line of a framework that has exited, which tells crashes
    /// apart.</summary>
    public string LastOutput { get; init; } = "";

    public static Symptom From(CheckResult result)
    {
        var symptom = new Symptom(result.Verdict, result.Damage, result.WeakReason);
        if (result.IsAboutWork)
        {
            // An unclear result has no damage that would tell a lost job from a repeated one.
            var ofJob = result.Reason is CheckReason.Differs ? result.DecidingProblem : null;
            return symptom with { IsAboutWork = true, Problem = ofJob };
        }

        if (result.Rule is not null)
        {
            return symptom with { Rule = result.Rule };
        }

        var hasLastOutput = result.ExitCode is not null && result.Output.Count > 0;
        return symptom with
        {
            Problem = result.DecidingProblem,
            Claim = result.DecidingClaim,
            Doubt = result.Doubt?.Kind,
            LastOutput = hasLastOutput ? VaryingWord().Replace(result.Output[^1], "") : "",
        };
    }

    // Matches ids, counts, times and states, such as web-3, 12:04:59 or TASK_LOST.
    [GeneratedRegex(@"(?<!\S)\S*(\d|TASK_)\S*")]
    private static partial Regex VaryingWord();
}
