using MesosMock.Server.Control;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Scenarios.Live;

/// <summary>Runs the export of a story on a fresh interactive mock, so the verdict is the same as
/// for the exported file.</summary>
/// <param name="played">The scenario, which starts the framework if the mock has its command.
/// </param>
/// <param name="live">The mock.</param>
/// <param name="watched">Runs the scenario on the mock.</param>
internal sealed class LiveReplay(PlayedScenario played, LiveChecks live, WatchedRun watched)
{
    private const string OnlyStarted =
        "the framework has started, but the configuration had injected no failure to play again";

    private const string HadNoFailure = "there was no failure to play, so only the start is tested";

    private const string WithoutMessageChange = "; the edit or loss of a message was left out";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Receives why the run does not count, before the next attempt begins.</summary>
    public Action<string> OnMiss { get; init; } = _ => { };

    /// <inheritdoc cref="RunPlan.OnPrepared"/>
    public Action OnPrepared { get; init; } = () => { };

    /// <summary>Receives the new outcome if the reason of a failed or weak replay is withdrawn
    /// after its end.</summary>
    public Func<PlayOutcome, Task> OnWithdrawn { get; init; } = _ => Task.CompletedTask;

    public static LoadedScenario Read(PlayedScenario played) =>
        ScenarioReader.Read(CheckEntry.ReplayId, played.Body, ScenarioOverrides.None);

    /// <summary>What the scenario states about the framework holds only while it plays.</summary>
    public static Scenario Prepare(PlayedScenario played, bool isSupervised)
    {
        var scenario = Read(played).Scenario!; // FreshClusterRequest has refused an invalid one
        var assumptions = scenario.Assumptions with
        {
            EndsAtFailure = true,
            AllowsDebugger = true,
            AsksForRestarts = true,
            IsSupervised = isSupervised,
            Design = scenario.Server.Cluster.Design,
        };
        return scenario with
        {
            Name = played.Title,
            Assumptions = assumptions,
            Attempts = scenario.Attempts with { Misses = played.Misses },
        };
    }

    /// <param name="onProgress">Receives the replay's progress.</param>
    /// <param name="cancellationToken">Ends the replay with <see cref="Verdict.Skipped"/>.</param>
    public async Task<PlayOutcome> PlayAsync(
        Action<ScenarioProgress> onProgress, CancellationToken cancellationToken)
    {
        var scenario = Prepare(played, live.IsSupervised);
        var plan = new RunPlan { OnProgress = onProgress, OnPrepared = OnPrepared };
        await using var runner = watched.CreateRunner(plan);
        var result = await runner.PlayAsync(scenario, cancellationToken);
        live.Supervisor?.Keep(played with
        {
            LastEntry = live.Server.Journal.Last,
            IsAboutWeakness = played.IsAboutWeakness || result.Verdict == Verdict.Weak,
        });
        if (cancellationToken.IsCancellationRequested)
        {
            return PlayOutcome.Cancelled;
        }

        var judgement = StepVerdict.OfReplay(result.Judgement, LeavesFailuresToChance(scenario));
        if (judgement.Verdict != result.Verdict)
        {
            return new(played.Title, judgement, OnlyStarted);
        }

        var ofUser = await watched.FindUserActionsAsync();
        if (ofUser is [] && await TryAgainAsync(result, cancellationToken) is { } missed)
        {
            return missed;
        }

        if (FindBrokenRules(result) is not [])
        {
            if (await FindWithdrawalAsync(result) is { } withdrawn)
            {
                return withdrawn;
            }

            live.Supervisor?.RunInBackground(token => AwaitWithdrawalAsync(result, token));
        }

        var outcome = WatchedRun.Weigh(WeighStops(Conclude(result), result), result, ofUser);
        if (outcome.Verdict == Verdict.Pass && HasNoFailure(scenario))
        {
            var sentence = $"{outcome.Sentence}; {HadNoFailure}";
            outcome = outcome with { Sentence = sentence, OwnSummary = HadNoFailure };
        }

        if (outcome.Verdict == Verdict.Pass && played.Framework is { } name)
        {
            var summary = outcome.OwnSummary ?? $"{name} has survived it";
            outcome = outcome with
            {
                Sentence = $"{outcome.Sentence}; only {name} was tested",
                OwnSummary = $"{summary}; no other framework was tested",
            };
        }

        var caveat = played.LacksMessageChange ? WithoutMessageChange : "";
        return outcome with
        {
            Sentence = outcome.Sentence + caveat + runner.FindWorkAdvice(result),
        };
    }

    public static PlayOutcome Conclude(ScenarioResult result)
    {
        var outcome = ConcludeAttempt(result);
        if (result.AttemptText is not { } attempts)
        {
            return outcome;
        }

        if (result.Miss is not null)
        {
            var sentence = attempts + result.Match.Advice;
            return outcome with { Sentence = sentence, OwnSummary = attempts };
        }

        // The sentence of a plain pass only repeats the title.
        var isPlainPass = outcome.Verdict == Verdict.Pass && outcome.OwnSummary is null;
        return outcome with
        {
            Sentence = $"{outcome.Sentence}; {attempts}",
            OwnSummary = isPlainPass ? attempts : $"{outcome.Summary}; {attempts}",
        };
    }

    /// <summary>Adjusts an outcome for the stops of a framework that the user runs.</summary>
    public static PlayOutcome WeighStops(PlayOutcome outcome, ScenarioResult result)
    {
        var endsInAbsence = result.Steps.Any(step => StoryStops.IsAbsence(step.Problem));
        return (outcome.Verdict, result.ByHand) switch
        {
            (Verdict.Pass, { WhyNoPass: { } why }) => new(outcome.Title, Verdicts.Broken, why),
            (Verdict.Pass, { Unverified: { } clause }) =>
                outcome with { OwnSummary = $"recovered{JudgementText.NotVerified([clause])}" },
            (Verdict.Fail, { CauseAtStop: { } cause }) when endsInAbsence =>
                outcome with { Sentence = cause, OwnSummary = cause },
            _ => outcome,
        };
    }

    /// <summary>The outcome of a replay whose only reasons were findings that the linter has
    /// withdrawn since; null for any other replay.</summary>
    public static PlayOutcome? FindWithdrawal(ScenarioResult result, LintView lint)
    {
        var rules = FindBrokenRules(result);
        if (rules is [] || lint.Findings.Any(finding => rules.Contains(finding.Rule)))
        {
            return null;
        }

        var sentence = $"{rules[0]} is withdrawn; replay again for a verdict";
        return new(result.Scenario.Name, Verdicts.Broken, sentence);
    }

    /// <returns>Empty unless the linter alone has made the result failed or weak.</returns>
    private static string[] FindBrokenRules(ScenarioResult result)
    {
        var rules = result.Steps.Where(step => step.Judgement.IsRemarkable)
            .Select(step => step.BrokenRule)
            .ToList();
        return rules.Contains(null) ? [] : [.. rules.OfType<string>()];
    }

    private ValueTask<PlayOutcome?> FindWithdrawalAsync(ScenarioResult result) =>
        live.Server.ReadAsync(cluster =>
            FindWithdrawal(result, cluster.Observers.Linter?.View ?? LintView.Off));

    private async Task AwaitWithdrawalAsync(
        ScenarioResult result, CancellationToken cancellationToken)
    {
        using var polls = new PeriodicTimer(PollInterval, live.Time);
        while (await polls.WaitForNextTickAsync(cancellationToken))
        {
            var reading = FindWithdrawalAsync(result).AsTask();
            if (await reading.WaitAsync(cancellationToken) is { } outcome)
            {
                await OnWithdrawn(outcome);
                return;
            }
        }
    }

    /// <summary>Asks for a fresh cluster if the run does not count, and waits until that ends this
    /// one. So nobody takes this attempt for the replay's verdict.</summary>
    /// <returns>Null if the result is final.</returns>
    private async Task<PlayOutcome?> TryAgainAsync(
        ScenarioResult result, CancellationToken cancellationToken)
    {
        if (result is not { NextAttempt: { } next, Miss: { } miss }
            || live.FreshClusters is not { } host)
        {
            return null;
        }

        var sentence = result.Scenario.Attempts.DescribeMiss(miss);
        OnMiss(sentence);

        // The request is refused only if the user has just asked for a fresh cluster, too.
        host.Replay(played with { Misses = next.Attempts.Misses });
        await Task.Delay(Timeout.InfiniteTimeSpan, live.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return PlayOutcome.Refuse(sentence);
    }

    private static PlayOutcome ConcludeAttempt(ScenarioResult result)
    {
        var outcome = new PlayOutcome(result.Scenario.Name, result.Judgement, Explain(result));
        return result.DecidingStep switch
        {
            // The sentence is short, and may get advice that must stay in sight.
            { Problem.Kind: ProblemKind.NoTask } => outcome,
            { Verdict: Verdict.Unclear, Doubt: { } doubt } =>
                outcome with { OwnSummary = JudgementText.ReasonOf(doubt) },
            { Judgement: { IsAsked: true, Difference: { } difference } } =>
                outcome with { OwnSummary = JudgementText.Ask(difference) },
            { Verdict: Verdict.Fail, Problem: { } problem } =>
                outcome with { OwnSummary = JudgementText.Still(problem) },
            { Verdict: Verdict.Pass } when result.Framework.JobReasons is [_, ..] reasons =>
                outcome with { OwnSummary = string.Join("; ", reasons) },
            _ => outcome,
        };
    }

    /// <summary>Whether the cluster injects failures, and no step causes or awaits one.</summary>
    private static bool LeavesFailuresToChance(Scenario scenario) =>
        ConfiguredFailures.HasAny(LiveOptions.Of(scenario.Server.Cluster))
        && HasNoFailure(scenario);

    private static bool HasNoFailure(Scenario scenario) => scenario.AllSteps.All(step =>
        step is { Verb: Verb.Never } or { IsOnlySteady: true } or { Lines: [Step.Work] });

    private static string Explain(ScenarioResult result)
    {
        if (result.Verdict == Verdict.Pass)
        {
            return JudgementText.Join(result.Scenario.Name, result.Framework.JobReasons)
                + JudgementText.NotVerified(result.Unverified);
        }

        var step = result.DecidingStep;
        if (step is null || result.Miss is not null)
        {
            return result.AbortReason ?? "";
        }

        if (step is { Verdict: Verdict.Unclear, Doubt: { } doubt })
        {
            return step.Problem is { } problem ? $"{doubt.Text}; {problem.Text}" : doubt.Text;
        }

        return step.Reason ?? string.Join("; ", step.Details.Prepend(step.Text));
    }
}
