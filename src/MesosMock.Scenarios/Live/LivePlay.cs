using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Live;

/// <summary>One run of a check on an interactive mock. That cluster may have faults of its own, so
/// a bad verdict counts only if nothing else can have caused it.</summary>
/// <param name="live">The mock.</param>
/// <param name="check">The check.</param>
/// <param name="id">The framework.</param>
/// <param name="onProgress">Is notified when learning ends, and receives the failure's
/// story.</param>
internal sealed class LivePlay(
    LiveChecks live, Check check, FrameworkId id, Action<long?> onProgress)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan StartTimeMin = TimeSpan.FromSeconds(60);

    private readonly LiveFramework _framework = new(id);
    private readonly WatchedRun _watched = new(live, onFailure: _ => { });
    private long? _firstEntry;

    // The last speed other than 1 that the clock had during the check; null if it had none.
    private double? _changedSpeed;
    private bool _wasPaused;

    /// <summary>The <c>grade</c> profile, which determines the check's timeout.</summary>
    public Profile Profile { get; init; } = Profile.Standard;

    /// <summary>Receives what the check waits for, and for how long; null for nothing.</summary>
    public Action<string?> OnWait { get; init; } = _ => { };

    /// <summary>Runs a check that needs a fresh cluster; null to request a replay.</summary>
    public Func<GradePlan, FrameworkFacts, Task<CheckResult>>? PlayFromStart { get; init; }

    private MasterServer Server => live.Server;

    /// <summary>Runs the check, and heals the failures that it left active.</summary>
    /// <returns>The verdict; <see cref="Verdict.Skipped"/> if the check was cancelled.</returns>
    public async Task<CheckResult> RunAsync(CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = WatchAsync(stop);
        try
        {
            return await PlayAsync(stop.Token);
        }
        catch (OperationCanceledException)
        {
            // The user has cancelled the check, or paused the time.
            return _wasPaused
                ? new(check, Verdicts.Broken, "time was paused; resume it and play the check again")
                : new(check, Verdicts.Skipped, "it has no verdict");
        }
        finally
        {
            await stop.CancelAsync();
            await watching;
        }
    }

    private static bool HealsAll(CheckStep step) =>
        step.Actions.Any(action => action.Action is HealAllAction);

    /// <summary>Watches the clock and the stories until cancelled.</summary>
    private async Task WatchAsync(CancellationTokenSource stop)
    {
        while (!stop.IsCancellationRequested)
        {
            var (clock, stories) = await Server.ReadAsync(cluster =>
            {
                var isLearning = _firstEntry is null;
                var views = isLearning ? null : cluster.Observers.Stories.Views;
                return (cluster.Simulator.Clock, views);
            });
            if (clock.Speed is not 1)
            {
                _changedSpeed = clock.Speed;
            }

            _wasPaused = clock.IsPaused;
            if (stories is not null)
            {
                onProgress(FindFailure(stories));
            }

            if (clock.IsPaused)
            {
                await stop.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return;
            }

            await Task.Delay(PollInterval, live.Time, stop.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<CheckResult> PlayAsync(CancellationToken cancellationToken)
    {
        var start = await Server.ReadAsync(cluster => cluster.Now);
        await _framework.RefreshAsync(Server);
        if (!_framework.IsKnown)
        {
            return new(check, Verdicts.NotApplicable, "the framework has been removed");
        }

        var stated = await Server.ReadAsync(cluster => cluster.Simulator.Options.Design);
        var design = stated.WithTimeLimit();
        var options = live.Options with { Cluster = live.Options.Cluster with { Design = design } };
        var plan = new GradePlan(options, [check])
        {
            Profile = Profile,
            IsSupervised = live.IsSupervised,
        };

        // The test bed owns the runner, and disposes it.
        var runPlan = new RunPlan { OnProgress = progress => OnWait(progress.Wait) };
        var runner = new LiveRunner(
            _watched.CreateRunner(runPlan, _framework.Facts.HasProcess), _framework);
        MockStarter useRunner = (_, _, _) => Task.FromResult<IScenarioRunner>(runner);
        await using var bed = new TestBed(plan, useRunner, check.Id, cancellationToken);
        await bed.StartAsync(_framework.Facts.Kind);

        var learned = await AwaitSteadyAsync(bed, plan);
        await _framework.RefreshAsync(Server);

        // Jobs do not count as replicas here, so a framework with only those gets "not
        // applicable" below, not a failed start.
        var lacksServices = _framework is { HasJobs: true, Facts.Kind: FrameworkKind.Idle }
            && check.Needs != Needs.Nothing
            && learned.Framework.Problem is { Damage: Damage.Lost };
        if (learned.Verdict != Verdict.Pass && !lacksServices)
        {
            return CheckResults.OfFailedStart(check, learned);
        }

        if (live.FindObstacle(check, _framework) is { } obstacle)
        {
            return new(check, Verdicts.NotApplicable, obstacle);
        }

        return await InjectAsync(bed, plan, start);
    }

    private static Task<ScenarioResult> AwaitSteadyAsync(TestBed bed, GradePlan plan)
    {
        // Assume an idle framework unless the user has stated that it is a service, since only its
        // steady state shows whether it has long-running tasks.
        var kind = plan.Kind == FrameworkKind.Service ? FrameworkKind.Service : FrameworkKind.Idle;
        var limit = Durations.Max(plan.Design.Timeout ?? TimeSpan.Zero, StartTimeMin);
        return bed.PlayAsync(
            new Assumptions { Kind = kind },
            CheckStep.Wait(CheckStep.Steady, limit));
    }

    private async Task<CheckResult> InjectAsync(TestBed bed, GradePlan plan, Instant start)
    {
        var before = await Server.TakeViewAsync();
        var usualRules = FindUsualRules(before, start);
        var facts = _framework.Facts.With(plan.Design) with { BaselineRules = usualRules };
        if (check.IsFromStart && PlayFromStart is { } playFromStart)
        {
            return await playFromStart(plan, facts);
        }

        var file = new CheckFile(check, facts, plan);
        if (check.IsFromStart && live.FreshClusters is { } request)
        {
            var refusal = request.Replay(ScenarioOf(file, result: null, before));
            return new(check, Verdicts.Skipped, refusal ?? "it goes on in a fresh cluster");
        }

        _firstEntry = Server.Journal.Last;

        // Store the check's scenario now, since the user may ask to replay it before the verdict.
        var runsOtherFramework = !facts.HasProcess && live.Supervisor?.Process is not null;
        var supervisor = runsOtherFramework ? null : live.Supervisor;
        var toKeep = supervisor?.Played;
        supervisor?.Keep(ScenarioOf(file, result: null, before));
        try
        {
            var result = await bed.PlayAsync(WithoutHealAll(), facts, isSteady: true);
            var weighed = Weigh(result, before, await FindUserActionsAsync());
            if (weighed.Judgement.IsRemarkable)
            {
                var failed = ScenarioOf(file, weighed, before);
                toKeep = failed with
                {
                    LastEntry = Server.Journal.Last,
                    IsAboutWeakness =
                        weighed is { Verdict: Verdict.Weak } or { Played.Verdict: Verdict.Weak },
                };
            }

            return weighed;
        }
        finally
        {
            supervisor?.Keep(toKeep);
            await HealAsync(before);
        }
    }

    /// <summary>The check as a scenario file for this cluster. Its actions alone would not do,
    /// since they lack its waits and crash points.</summary>
    /// <param name="file">The steps of the check.</param>
    /// <param name="result">The check's verdict; null before it has one.</param>
    /// <param name="view">The cluster.</param>
    private PlayedScenario ScenarioOf(CheckFile file, CheckResult? result, ObservedView view)
    {
        List<CheckStep> steps = [];
        if (view.Lint.IsEnabled)
        {
            steps.Add(CheckStep.Never("lint(error)"));
        }

        if (result?.Rule is { } rule)
        {
            var never = CheckStep.Never($"lint({rule})");
            steps.Add(result.Verdict == Verdict.Weak ? never.OtherwiseWeak() : never);
        }

        if (_framework.Facts.NeedsWork)
        {
            steps.Add(CheckFile.Work);
        }

        if (check == CheckCatalogue.Baseline || check.Delay > TimeSpan.Zero)
        {
            // Add a wait for steady, since the baseline check and checks with a delay expect an
            // earlier scenario to have learned the steady state.
            steps.Add(CheckStep.Wait(CheckStep.Steady, TimeSpan.FromSeconds(60)));
        }

        steps.AddRange(file.Steps);
        var name = TestedChoice.Of(view, stories: [], _framework.Facts.Seen.Name).StatedName;
        string[] lines =
        [
            $"# {check.Description}",
            ScenarioWriter.SeedLineOf(view),
            .. ScenarioWriter.NameLineOf(name),
            file.ScenarioOf(steps).ToToml().TrimEnd(),
            .. ClusterTables.LinesOf(view, view.Options with { Design = file.Design }),
        ];
        return new PlayedScenario($"check {check.Id}", string.Join('\n', lines) + "\n")
        {
            FirstEntry = _firstEntry ?? 0,
            Framework = name,
        };
    }

    /// <summary>The actions with which the user has changed the cluster since the check's failure
    /// began.</summary>
    private async Task<DoneAction[]> FindUserActionsAsync() => Array.FindAll(
        await _watched.FindUserActionsAsync(),
        action => action.Entry.Sequence > _firstEntry && action.Parsed.Action.Info.HasStory);

    /// <summary>The check without the action <c>heal</c>, which would also end the user's faults
    /// and reset the clock speed.</summary>
    private Check WithoutHealAll()
    {
        var steps = Array.FindAll(check.Steps, step => !HealsAll(step));
        return steps.Length == check.Steps.Length ? check : check with { Steps = steps };
    }

    /// <summary>The lint rules that the framework broke before any action, or while its steady
    /// state was being learned.</summary>
    private Dictionary<string, Severity> FindUsualRules(ObservedView view, Instant start)
    {
        if (check == CheckCatalogue.Baseline)
        {
            return [];
        }

        var usual = view.Lint.Findings
            .Where(finding => finding.Framework == _framework.Facts.Seen.Name)
            .Where(finding => finding.Last >= start || IsBeforeAnyAction(finding.First));
        return FrameworkFacts.WorstSeverityByRule(usual);

        bool IsBeforeAnyAction(Instant time) =>
            view.Stories.All(story => story.Source != StorySource.Action || time < story.Time);
    }

    /// <summary>Changes a verdict to "unclear" if something other than the check may have caused
    /// it.</summary>
    private CheckResult Weigh(CheckResult result, ObservedView before, DoneAction[] ofUser)
    {
        if (result is { Verdict: Verdict.Pass, Sentence: "" })
        {
            result = result with { Sentence = CheckSentences.NoFinding };
        }

        var outside = WatchedRun.CircumstancesOf(ofUser);
        if (outside.Disturbance is null)
        {
            outside = outside with { Disturbance = FindDisturbance(result, before) };
        }

        var weighed = CheckVerdict.JudgeLive(result, outside);
        if (weighed.OutsideCause is not { } doubt)
        {
            return result;
        }

        var unclear = weighed.Judgement with { Problem = null, Unverified = [] };
        return new(check, unclear, $"{doubt.Text}: {result.Sentence}");
    }

    /// <summary>Looks for disturbances from outside, since a check assumes a cluster of its own.
    /// </summary>
    /// <returns>Null if nothing else can have caused a bad verdict.</returns>
    private Doubt? FindDisturbance(CheckResult result, ObservedView before)
    {
        if (_changedSpeed is { } factor)
        {
            return Doubt.OfSpeed(factor);
        }

        var name = _framework.Facts.Seen.Name;
        var others = before.Frameworks.Where(other => other.IsConnected && other.Id != id);
        if (others.Any(other => other.Info.Name == name))
        {
            return Doubt.OfSameName(name ?? "");
        }

        var isDecidedByJudge = result.Problem is not null;
        if (isDecidedByJudge)
        {
            return null;
        }

        foreach (var change in before.ActiveChanges)
        {
            // An agent that is gone for good does not disturb the check, since it was already gone
            // when the steady state was learned.
            var isAgentAwayForGood = change is { Kind: ActiveChangeKind.Agent, Until: null };
            var isHarmless = isAgentAwayForGood || change.Kind == ActiveChangeKind.Clock;
            if (!isHarmless)
            {
                return Doubt.Of(change);
            }
        }

        return null;
    }

    /// <summary>Ends the failures that the check left active. If the user has acted meanwhile, some
    /// of them may be the user's, so all of them stay.</summary>
    private async Task HealAsync(ObservedView before)
    {
        var ofUser = await FindUserActionsAsync();
        var view = await Server.TakeViewAsync();
        onProgress(FindFailure(view.Stories));
        var hasActedAlone = ofUser is [] && view.Stories.Any(one => _watched.IsOwn(one.Sequence));
        if (!hasActedAlone)
        {
            return;
        }

        var healable = view.ActiveChanges.Where(item =>
            item.Kind is ActiveChangeKind.Fault or ActiveChangeKind.Framework
            || item.Condition is AgentCondition.Partitioned or AgentCondition.Deactivated);
        var linesBefore = before.ActiveChanges.Select(item => item.EndLine);
        var newLines = healable.Select(item => item.EndLine).Except(linesBefore);
        foreach (var line in newLines)
        {
            var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Server.Console.Act(line, _ => done.SetResult());
            await done.Task;
        }
    }

    /// <summary>The story of the check's last action that breaks something; null for none.
    /// </summary>
    private long? FindFailure(IReadOnlyList<ActionStory> stories) =>
        stories.LastOrDefault(story => _watched.IsOwnFailure(story.Sequence))?.Sequence;
}
