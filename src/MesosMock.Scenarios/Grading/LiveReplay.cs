using System.Collections.Concurrent;

namespace MesosMock.Scenarios.Grading;

/// <summary>Plays the export of a story on a fresh mock that a person uses. So its verdict is the
/// one that the exported file gets.</summary>
internal static class LiveReplay
{
    public static LoadedScenario Read(PlayedScenario played) =>
        ScenarioReader.Read(CheckEntry.ReplayId, played.Body, ScenarioOverrides.None);

    /// <param name="played">The scenario, which starts the framework.</param>
    /// <param name="live">The mock.</param>
    /// <param name="process">The framework.</param>
    /// <param name="onAction">Gets the number of each action that breaks something.</param>
    /// <param name="cancellationToken">Ends it with <see cref="Verdict.Skipped"/>.</param>
    public static async Task<(Verdict Verdict, string Sentence)> PlayAsync(
        PlayedScenario played,
        LiveChecks live,
        SchedulerProcess process,
        Action<long> onAction,
        CancellationToken cancellationToken)
    {
        var scenario = Read(played).Scenario!; // ReplayRequest has refused an invalid one
        var assumptions =
            scenario.Assumptions with { EndsAtFailure = true, IsSupervised = live.IsSupervised };
        ConcurrentQueue<long> ownActions = [];
        var plan = new RunPlan { OnAction = OnAction };

        process.Keep(played);
        await using var runner = new ScenarioRunner(live.Server, live.Supervisor, plan, live.Time);
        var result = await runner.PlayAsync(
            scenario with { Name = played.Title, Assumptions = assumptions }, cancellationToken);
        process.Keep(played with { LastEntry = live.Server.Journal.Last });
        if (cancellationToken.IsCancellationRequested)
        {
            return (Verdict.Skipped, "it has no verdict");
        }

        // The scenario may end before its last action has a reply, and so a number.
        await runner.LastAction.WaitAsync(cancellationToken);
        var run = new PastRun(live.Server.Journal, await live.Server.TakeViewAsync());
        var own = ownActions.ToHashSet();
        return Weigh(result, run.Actions.Where(action => !own.Contains(action.Entry.Sequence)));

        void OnAction(long sequence, string line)
        {
            ownActions.Enqueue(sequence);
            if (!LivePlay.SideActions.Contains(ActionLines.Parse(line)?.Action.Info.Name))
            {
                onAction(sequence);
            }
        }
    }

    /// <summary>The user's actions may have caused a failure, or mended it. One that only stops
    /// the cluster can make a limit run out, but cannot cause a pass.</summary>
    public static (Verdict Verdict, string Sentence) Weigh(
        ScenarioResult result, IEnumerable<DoneAction> ofUser)
    {
        var (verdict, sentence) = Conclude(result);
        var relevant = verdict == Verdict.Pass
            ? ofUser.Where(action => StoryStart.HasStory(action.Parsed.Action.Info))
            : ofUser.Where(action => !action.Parsed.Action.Info.IsQuestion);
        var hasLintError =
            CheckVerdict.FindingsOf(result).Any(found => found.Finding.Severity == Severity.Error);
        var mayBeOfUser = verdict == Verdict.Pass
            ? !result.Framework.HasExited
            : Verdicts.IsExcusable(verdict, result.Framework.HasExited, hasLintError);
        if (!mayBeOfUser || relevant.FirstOrDefault() is not { } other)
        {
            return (verdict, sentence);
        }

        var doubt = Doubt.OfOtherAction($"your {other.Name}");
        return (Verdict.Unclear, $"{doubt.Text}: {sentence}");
    }

    private static (Verdict Verdict, string Sentence) Conclude(ScenarioResult result)
    {
        var verdict = result.Verdict;
        if (verdict == Verdict.Pass)
        {
            return (verdict, result.Scenario.Name + JudgementText.NotVerified(result.Unverified));
        }

        if (result.Steps.FirstOrDefault(step => step.Verdict == verdict) is not { } step)
        {
            return (verdict, result.AbortReason ?? "");
        }

        var newest = result.Findings.Select(proven => proven.Finding)
            .Where(finding => finding.Severity >= Severity.Warning)
            .MaxBy(finding => finding.Last);
        if (step is { Step.Verb: Verb.Never, Because: null } && newest is not null)
        {
            return (verdict, $"{step.Text}; the linter's last finding: {newest.Message}");
        }

        var details = string.Join("; ", step.Details.Prepend(step.Text));
        return (verdict, step.Problem?.Text ?? step.Because ?? details);
    }
}
