using MesosMock.Protocol.V1;
using MesosMock.Server.Control;

namespace MesosMock.Hosting;

/// <summary>Plays a <c>grade</c> check or a scenario for a user's test, on the cluster that the
/// test has prepared.</summary>
/// <param name="live">The mock.</param>
/// <param name="checks">Lists the runs, and lets one play at a time.</param>
/// <param name="plan">Runs the framework on a fresh cluster.</param>
internal sealed class BindingHost(LiveChecks live, ConsoleChecks checks, FrameworkPlan plan)
    : ITestHost
{
    private static readonly TimeSpan SubscribeTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>The scenario loaded from the file that <c>--scenario</c> names; null without
    /// one.</summary>
    public Scenario? Scenario { get; set; }

    /// <summary>
    /// Whether the scenario must start the framework. If the scenario first waits until the
    /// framework is steady, the framework can start earlier, and the test can give it work.
    /// </summary>
    public bool StartsFramework => Scenario is { } scenario
        && scenario.Steps.SkipWhile(IsOpening).FirstOrDefault() is not { IsOnlySteady: true };

    /// <summary>The framework may place its tasks before the test plays the scenario.</summary>
    public async Task SteerOffersAsync()
    {
        if (Scenario is not { } scenario)
        {
            return;
        }

        var opening = await live.Server.ReadAsync(
            cluster => OfferSteering.FindOpening(scenario, cluster.Simulator));
        if (opening is not null)
        {
            await live.Server.ApplyAsync(opening);
        }
    }

    public async Task<PlayOutcome> RunCheckAsync(
        string id, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        string[] ids = [.. CheckCatalogue.All.Select(known => known.Id)];
        if (!ids.Contains(id))
        {
            var problem = $"there is no check \"{id}\"{NearestName.Suggest(id, ids)}";
            return PlayOutcome.Refuse(problem) with { IsUnknown = true };
        }

        var check = CheckCatalogue.Find(id);
        var (framework, doubt) = await AwaitFrameworkAsync(cancellationToken);
        if (doubt is not null)
        {
            var sentence = $"no framework subscribed: {doubt.Text}";
            return new PlayOutcome($"check {id}", Verdicts.OfUnmetWait(doubt), sentence);
        }

        if (framework is null)
        {
            var reason = live.Supervisor?.Process?.ExitCode is { } code
                ? FailureText.OfExit(code)
                : $"no framework subscribed in {DurationText.Format(SubscribeTimeout)}";
            return new PlayOutcome($"check {id}", Verdicts.OfAbsentFramework, reason);
        }

        var run = new CheckRun(new CheckEntry(id, check.Description), framework.Info.Name)
        {
            FrameworkId = framework.Id,
        };
        return await checks.RunAsync(
            run, token => PlayAsync(check, framework.Id, timeout, token), cancellationToken);
    }

    public async Task<PlayOutcome> RunScenarioAsync(CancellationToken cancellationToken)
    {
        if (Scenario is not { } scenario)
        {
            return PlayOutcome.Refuse("the mock has no scenario; name the file when you start it");
        }

        // A further attempt needs the framework's command. It gets work only if the file has a step
        // for that, and the mock a command.
        var hasWorkCommand = plan.Flags.Work is not null;
        if (live.Supervisor?.Process is null || scenario.NeedsWork != hasWorkCommand)
        {
            scenario = scenario with { Attempts = Attempts.One };
        }

        if (plan.Flags.Work is null && !StartsFramework)
        {
            // Skips the scenario's opening steps except "never": the user's test has already given
            // the framework its first work.
            var nevers = scenario.Steps.TakeWhile(IsOpening).Where(step => step.Verb == Verb.Never);
            var rest = scenario.Steps.SkipWhile(IsOpening);
            scenario = scenario with { Steps = [.. nevers, .. rest] };
        }

        var entry = new CheckEntry(CheckEntry.ScenarioId, scenario.Name);
        var run = new CheckRun(entry, "the framework") { FrameworkId = new FrameworkId("") };
        return await checks.RunAsync(run, PlayScenarioAsync, cancellationToken);

        async Task<PlayOutcome> PlayScenarioAsync(CancellationToken token)
        {
            var title = $"scenario {scenario.Name}";
            if (live.Supervisor?.Process?.ExitCode is { } code)
            {
                // Fails at once if the framework has exited: the scenario runner would restart it,
                // and so hide a crash.
                return new(title, Verdicts.OfAbsentFramework, FailureText.OfExit(code));
            }

            var assumptions = scenario.Assumptions with { IsSupervised = live.IsSupervised };
            return await PlayAsync(scenario with { Assumptions = assumptions }, title, token);
        }
    }

    private static bool IsOpening(Step step) =>
        step is { Verb: Verb.Never } or { Lines: [Step.Work], Id: null, Every: null };

    private static bool ExpectsExit(Scenario scenario, int code)
    {
        var ofLastProcess = scenario.AllSteps.Reverse().TakeWhile(step => !ReplacesProcess(step));

        // The scenario's own steps have judged whether the framework's work was done.
        return SchedulerWatch.MayBeDone(code, runsServices: false)
            || code == scenario.Assumptions.Job?.ExitCode
            || ofLastProcess.Any(step => step is { AwaitsExit: true, Verb: not Verb.Never });
    }

    private static bool ReplacesProcess(Step step) =>
        step.Lines.Any(line => line != Step.Pause && ActionLines.ChangesProcess(line));

    private static IEnumerable<string> Explain(CheckResult result)
    {
        if (result.Verdict != Verdict.Fail)
        {
            yield break;
        }

        var cause = Cause.Of(result);
        var text = new CauseText(cause);
        if (cause.Mistake.Kind != MistakeKind.Other)
        {
            yield return $"the cause: {ShortId.Words(text.Title)}";
        }

        if (text.Remedy is not "")
        {
            yield return $"the fix: {text.Remedy}";
        }
    }

    /// <summary>Waits for a framework to subscribe. The time in which its process cannot run does
    /// not count, until twice the limit has passed.</summary>
    /// <returns>No framework if its process has exited or the time is up, and then why it may not
    /// be to blame.</returns>
    private async Task<(FrameworkView? Framework, Doubt? Doubt)> AwaitFrameworkAsync(
        CancellationToken cancellationToken)
    {
        var lostBefore = await live.Server.ReadAsync(ReadLost);

        // Adding up the pauses leaves out a stall of the mock.
        var waited = TimeSpan.Zero;
        while (live.Supervisor?.Process?.ExitCode is null || live.IsSupervised)
        {
            var framework = await live.Server.ReadAsync(FindFirst);
            var lost = await live.Server.ReadAsync(ReadLost) - lostBefore;
            if (framework is not null || waited - lost >= SubscribeTimeout)
            {
                return (framework, Doubt: null);
            }

            if (waited >= 2 * SubscribeTimeout)
            {
                return (Framework: null, Doubt.OfSlowComputer(lost));
            }

            await Task.Delay(PollInterval, live.Time, cancellationToken);
            waited += PollInterval;
        }

        return (Framework: null, Doubt: null);

        static TimeSpan ReadLost(ObservedCluster cluster) => cluster.Observers.RealTime.Lost;

        static FrameworkView? FindFirst(ObservedCluster cluster) =>
            cluster.Simulator.FrameworkTable.Known.FirstOrDefault(known => known.CanAnswer)?.View;
    }

    private async Task<PlayOutcome> PlayAsync(
        Check check, FrameworkId framework, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        var design = live.Options.Cluster.Design;
        design = design with { Timeout = timeout ?? design.Timeout };

        // Makes the timeout of a user's test final for the grade check. Otherwise too short a
        // timeout would give the verdict "weak", which passes the test.
        if (design.Timeout < check.TimeoutOfFull)
        {
            check = check with { TimeoutOfFull = TimeSpan.Zero };
        }

        OtherCluster? otherCluster = null;
        var own = live with { Options = ScenarioReader.WithDesign(live.Options, design) };
        var title = $"check {check.Id}";
        var play = new LivePlay(own, check, framework, checks.ShowProgress)
        {
            Profile = Profile.Full,
            PlayFromStart = PlayFromStartAsync,
        };
        var result = await play.RunAsync(cancellationToken);
        return new PlayOutcome(title, result.Judgement, ShortId.Words(result.Sentence))
        {
            OwnSummary = ShortId.Words(result.Summary),
            Details = [.. Explain(result), .. result.Notes, $"the check: {check.Description}"],
            CoversExit = check.MayExit && live.Supervisor?.Process?.ExitCode is not null,
            OtherCluster = otherCluster,
        };

        // Plays the check on a second cluster. Restarting this one would abort the request in which
        // the user's test waits for the verdict.
        async Task<CheckResult> PlayFromStartAsync(GradePlan grade, FrameworkFacts facts)
        {
            ScenarioRunner? runner = null;
            MockStarter start =
                async (_, _, token) => runner = await StartOtherClusterAsync(own.Options, token);
            await using var bed = new TestBed(grade, start, check.Id, cancellationToken);
            await bed.StartAsync(facts.Kind);
            var played = await bed.PlayAsync(check, facts, isSteady: false);
            var server = runner!.OwnMock!.Server; // the bed has started both
            otherCluster = new(await server.TakeViewAsync(), server.Journal);
            return played;
        }
    }

    /// <summary>Starts a second cluster. The framework's running process is killed first, since two
    /// of them may conflict over a port or a store.</summary>
    private async Task<ScenarioRunner> StartOtherClusterAsync(
        MasterServerOptions options, CancellationToken cancellationToken)
    {
        if (live.Supervisor?.Process is { } process)
        {
            process.Kill();
            await process.SettleAsync();
        }

        options = ScenarioReader.Confine(options) with
        {
            // The first cluster still leads at its own path.
            ZooKeeper = options.WithZooKeeperNode(2).ZooKeeper,
            RecordFile = null,
            SpareControlPort = null,
            Checks = null,
            Tests = null,
        };
        var run = new RunPlan { Framework = plan with { ClusterHost = null } };
        return await ScenarioRunner.StartAsync(options, run, live.Time, cancellationToken);
    }

    /// <summary>Plays the first attempt on the test's cluster, and each further one on a cluster of
    /// its own.</summary>
    private async Task<PlayOutcome> PlayAsync(
        Scenario scenario, string title, CancellationToken cancellationToken)
    {
        var advice = StartsFramework ? RunPlan.WorkAdviceForFile : "let the test give it first";
        await using var first = new ScenarioRunner(
            live.Server, live.Supervisor, new RunPlan { WorkAdvice = advice }, live.Time);
        OtherCluster? otherCluster = null;
        ScenarioResult? missed = null;
        var result = await AttemptLoop.RunAsync(
            scenario, PlayOnceAsync, onMiss: one => missed = one, cancellationToken);
        if (missed is not null && result.MayNeedWork)
        {
            // The test has given the framework its work, so the mock cannot repeat the run.
            result = missed.AsLastAttempt();
            otherCluster = null;
        }

        var outcome = LiveReplay.Conclude(result);
        var failed = result.Steps.Where(step => step.Verdict > Verdict.Pass);
        return outcome with
        {
            Title = title,
            Sentence = ShortId.Words(outcome.Sentence) + first.FindWorkAdvice(result),
            Details = [.. failed.Select(step => $"{scenario.File}:{step.Step.Line}: {step.Text}")],
            CoversExit = missed is not null
                || (result.Framework.ExitCode is { } code && ExpectsExit(scenario, code)),
            OtherCluster = otherCluster,
        };

        async Task<ScenarioResult> PlayOnceAsync(Scenario attempt)
        {
            if (attempt.Attempts.Number == 1)
            {
                return await first.PlayAsync(attempt, cancellationToken);
            }

            await using var runner = await StartOtherClusterAsync(live.Options, cancellationToken);
            var played = await runner.PlayAsync(attempt, cancellationToken);
            var server = runner.OwnMock!.Server; // the runner has started it
            otherCluster = new(await server.TakeViewAsync(), server.Journal);
            return played;
        }
    }
}
