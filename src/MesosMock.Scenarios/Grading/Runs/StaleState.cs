using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>Detects a framework that has kept state from its run against an earlier mock.</summary>
internal static partial class StaleState
{
    public const string Remedy =
        "Let it keep its state in {state_dir}, or delete that with --reset CMD";

    public const string Advice =
        $"it subscribed with the id from an earlier mock, so it has old state. {Remedy}";

    private const string Uuid = "[0-9a-f]{8}(-[0-9a-f]{4,12}){4}";
    private const string Counter = "[0-9]{4,}";

    public static bool IsShownBy(SeenFramework framework) =>
        framework.FirstId is { } id && IdOfMaster().IsMatch(id);

    /// <summary>
    /// Whether a service would carry its state over to the next mock. A restart reveals that. A new
    /// mock would reveal it too late, since a database's volumes are lost with the old mock.
    /// </summary>
    public static async Task<bool> WouldOutliveAsync(
        TestBed bed, FrameworkFacts facts, GradePlan plan)
    {
        var isRestartableService =
            facts is { Kind: FrameworkKind.Service or FrameworkKind.Queue, AbortReason: null }
            && facts.FindUnmetNeed(Needs.Restart) is null;
        var hasIdOfMaster = IdOfMaster().IsMatch(facts.Seen.Info?.Id?.Value ?? "");
        if (!isRestartableService || !hasIdOfMaster || plan.HasStatePerMock())
        {
            return false;
        }

        CheckStep[] steps =
        [
            CheckStep.Do(Step.Restart),
            CheckStep.Need("event(SUBSCRIBED, framework={framework})", TimeLimit.Timeout),
            CheckStep.Need("count(framework({framework},state=connected)) == 1", TimeSpan.Zero),
        ];
        var restarted = await bed.PlayAsync(new Assumptions { Kind = facts.Kind }, steps);
        return BaselineRun.HasHeld(restarted);
    }

    /// <summary>Interrupts a batch framework, and tests whether it resumes from a checkpoint on the
    /// next mock.</summary>
    public static async Task<bool> SharesCheckpointAsync(TestBed bed, FrameworkFacts facts)
    {
        var assumptions = new Assumptions { Kind = FrameworkKind.Batch };
        var opening = CheckFile.OpeningOfJob(facts.NeedsWork, bed.LearningTime);
        var finish = CheckStep.Need("event(UPDATE, state=FINISHED)", TimeSpan.FromMinutes(2));
        await bed.StartAsync(FrameworkKind.Batch);
        await bed.PlayAsync(
            assumptions, [.. opening, finish, CheckStep.Sleep(TimeSpan.FromSeconds(1))]);

        await bed.StartAsync(FrameworkKind.Batch);
        var next = await bed.PlayAsync(assumptions, [.. opening, BaselineRun.EndOfJob]);
        return next.Framework.Job.Finished.Count < facts.Seen.Job.Finished.Count;
    }

    // Matches an id that a master gives out: a UUID and a counter such as -0001. An id that the
    // framework has chosen itself does not show old state.
    [GeneratedRegex($@"^{Uuid}-{Counter}\z")]
    private static partial Regex IdOfMaster();
}
