using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>The checks of <c>grade</c> that show the same mistake of the framework.</summary>
/// <param name="Checks">The checks, failed before unclear and weak, the simplest first.</param>
/// <param name="Handled">The task terminations after which the framework launched a replacement, in
/// any check.</param>
internal sealed record Cause(IReadOnlyList<Blame> Checks, IReadOnlyList<TaskEnd> Handled)
{
    public CheckResult Simplest => Checks[0].Result;

    public Mistake Mistake => Checks[0].Mistake;

    /// <summary>Another possible cause of the failure, which only other checks could rule out; null
    /// for none.</summary>
    public Cause? Alternative { get; init; }

    public bool IsBlamed => Simplest.Judgement.IsRemarkable;

    /// <summary>Groups the noteworthy <c>grade</c> checks by cause, the worst first. Each known
    /// failure of the baseline file stays apart, and comes last.</summary>
    public static IReadOnlyList<Cause> FindAll(GradeResult grade)
    {
        TaskEnd[] handled =
        [
            .. grade.Checks.Concat(grade.Prerequisites)
                .SelectMany(result => new TaskEnds(result).Replaced),
        ];
        var blames = grade.Noteworthy
            .OrderBy(result => (result.Verdict != Verdict.Fail, grade.Unplanned.Contains(result)))
            .ThenBy(result => !result.IsAsked)
            .ThenBy(ComplexityOf)
            .Select(result => new MistakeFinder(result, handled).Find())
            .ToList();
        var causes = blames
            .Select(found => found with { Mistake = Generalize(found, blames) })
            .GroupBy(found => (found.Mistake, IsKnown(found.Result) ? found.Result.Check : null))
            .Select(checks => new Cause([.. checks], handled));
        return
        [
            .. causes.OrderBy(cause => (IsKnown(cause.Simplest), !cause.IsBlamed))
                .ThenByDescending(cause => cause.Checks.Max(found => found.Result.Damage)),
        ];

        bool IsKnown(CheckResult result) => grade.Baseline.Excuse(result) is not null;
    }

    /// <summary>The cause for a check that was run alone and did not pass.</summary>
    public static Cause Of(CheckResult result)
    {
        TaskEnd[] handled = [.. new TaskEnds(result).Replaced];
        var blame = new MistakeFinder(result, handled).Find();
        var alternative = blame.Alternative is { } mistake
            ? new Cause([blame with { Mistake = mistake }], handled)
            : null;
        return new Cause([blame], handled) { Alternative = alternative };
    }

    /// <returns>Null if the check has another cause, or none.</returns>
    public Blame? Find(CheckResult result) =>
        Checks.FirstOrDefault(found => found.Result.Check == result.Check);

    /// <summary>Drops a circumstance, such as the injected fault, from a mistake if another check
    /// shows the same mistake without it.</summary>
    private static Mistake Generalize(Blame found, List<Blame> all)
    {
        var mistake = found.Mistake;
        var sameReason = all.Find(other => other.Mistake.Kind == MistakeKind.IgnoredReason
            && other.Last?.Reason == found.Last?.Reason
            && (found.Last?.Reason is not null || other.Last?.State == found.Last?.State));
        var revivesAnyway = all.Find(other => other.Mistake.Kind == MistakeKind.IgnoredState
            && other.Last is { } update
            && other.Result.Wire.After(update).Any(entry => entry.Is(CallType.Revive)));
        var sameSort = all.Find(other => other.Mistake.Kind == MistakeKind.IgnoredSort
            && EndOf(other) == EndOf(found));
        Mistake?[] wider = mistake.Kind switch
        {
            MistakeKind.IgnoredState or MistakeKind.IgnoredReason or MistakeKind.DroppedWork
                or MistakeKind.DroppedWorkAtSubscribe or MistakeKind.DroppedWorkAtRestart
                when sameSort is not null => [sameSort.Mistake],
            MistakeKind.IgnoredState => [sameReason?.Mistake],
            MistakeKind.NoLaunchTimeout or MistakeKind.NoImplicitReconcile
                or MistakeKind.NoSecondKill when found.LacksReconcile
                && found.Result.Check.IsDeep => [new(MistakeKind.NoExplicitReconcile)],
            MistakeKind.RepeatedJobAtRestart => [new(MistakeKind.RepeatedJob)],
            MistakeKind.DeclinedOffers => [revivesAnyway?.Mistake],
            MistakeKind.DroppedWorkAtSubscribe or MistakeKind.DroppedWorkAtRestart =>
            [
                sameReason?.Mistake, new(MistakeKind.DroppedWork),
                new(MistakeKind.DroppedWorkAtSubscribe),
            ],

            // Report kills and duplicate launches as one mistake, since a framework that has
            // forgotten its tasks does both, in any order.
            MistakeKind.LaunchAtRestart or MistakeKind.KillAtSubscribe =>
                [new(MistakeKind.LaunchAtSubscribe)],

            // Group an exit after OFFERS with another check's exit after UPDATE, since OFFERS may
            // arrive by chance while an update is crashing the process.
            MistakeKind.Exited when mistake.Subject == Timeline.Offers =>
                [mistake with { Subject = "UPDATE", Fault = "" }, mistake with { Fault = "" }],
            _ => [mistake with { Fault = "" }],
        };
        return Array.Find(wider, one => all.Exists(other => other.Mistake == one)) ?? mistake;
    }

    private static (string? State, string Tasks) EndOf(Blame found) =>
        (found.Last?.State, NamePattern.Of(found.Last?.Task ?? ""));

    private static (bool, bool, Profile, int, TimeSpan) ComplexityOf(CheckResult result) => (
        result.Check.IsDeep,
        result.HasFailedLiveness,
        result.Check.Profile,
        result.Timeline.Marks.Count,
        result.Check.Estimate);
}
