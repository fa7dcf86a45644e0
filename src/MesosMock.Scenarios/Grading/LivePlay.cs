using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Grading;

/// <summary>
/// One play of a check on a mock that a person uses. That cluster may have trouble of its own, so
/// a bad verdict counts only if nothing else can have caused it.
/// </summary>
/// <param name="live">The mock.</param>
/// <param name="check">The check.</param>
/// <param name="id">The framework.</param>
/// <param name="onProgress">Hears when the learning is over, and of the failure's story.</param>
internal sealed class LivePlay(
    LiveChecks live, Check check, FrameworkId id, Action<long?> onProgress)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    // The steps that tidy up, or keep the cluster as large as it was.
    private static readonly string[] SideActions = ["agents add", "agents reactivate"];

    private readonly LiveFramework _framework = new(id);
    private LiveRunner? _runner;
    private long? _firstEntry;
    private double _speed = 1;
    private bool _wasPaused;

    private MasterServer Server => live.Server;

    /// <summary>Plays the check, and heals what it has left in force.</summary>
    /// <returns>The verdict; <see cref="Verdict.Skipped"/> if it was cancelled.</returns>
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
                ? new(check, Verdict.Unclear, "time was paused; resume it and play the check again")
                : new(check, Verdict.Skipped, "it has no verdict");
        }
        finally
        {
            await stop.CancelAsync();
            await watching;
        }
    }

    private static string NameOf(string line) => string.Join(' ', line.Split(' ').Take(2));

    /// <summary>Follows the clock and the stories until it is stopped.</summary>
    private async Task WatchAsync(CancellationTokenSource stop)
    {
        while (!stop.IsCancellationRequested)
        {
            var (clock, stories) = await Server.ReadAsync(cluster => (
                cluster.Simulator.Clock,
                _firstEntry is null ? null : cluster.Simulator.Stories.Views));
            _speed = clock.Speed is 1 ? _speed : clock.Speed;
            _wasPaused = clock.IsPaused;
            if (stories is not null)
            {
                onProgress(FindFailure(stories));
            }

            await (clock.IsPaused
                    ? stop.CancelAsync()
                    : Task.Delay(LookInterval, live.Time, stop.Token))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<CheckResult> PlayAsync(CancellationToken cancellationToken)
    {
        var start = await Server.ReadAsync(cluster => cluster.Now);
        if (!await Server.ReadAsync(cluster => _framework.Describe(cluster.Simulator)))
        {
            return new(check, Verdict.NotApplicable, "the framework has been removed");
        }

        var plan = new GradePlan(live.Options, [check]);

        // The bed owns the runner, and ends it.
        _runner = live.CreateRunner(_framework);
        var started = Task.FromResult<IScenarioRunner>(_runner);
        await using var bed = new TestBed(plan, (_, _, _) => started, check.Id, cancellationToken);
        await bed.StartAsync(_framework.Facts.Kind);

        // The framework may have no service, which only shows when it is steady.
        var learned = await bed.PlayAsync(
            new Assumptions { Kind = FrameworkKind.Idle },
            new CheckStep("wait = 'steady', within = '60s'"));
        if (learned.Verdict != Verdict.Pass)
        {
            return CheckVerdict.OfFailedStart(check, learned);
        }

        await Server.ReadAsync(cluster => _framework.Describe(cluster.Simulator));
        if (LiveChecks.FindObstacle(check, _framework) is { } obstacle)
        {
            return new(check, Verdict.NotApplicable, obstacle);
        }

        var before = await Server.TakeViewAsync();
        var facts = _framework.Facts with { RulesOfPeace = FindUsualRules(before, start) };
        _firstEntry = Server.Journal.Last;
        try
        {
            var result = await bed.PlayAsync(WithoutPanic(), facts, isSteady: true);
            return Weigh(result, before, await Server.TakeViewAsync());
        }
        finally
        {
            await HealAsync(before);
        }
    }

    /// <summary><c>panic</c> would also end the user's faults, and reset the speed.</summary>
    private Check WithoutPanic() =>
        Array.FindAll(check.Steps, step => step.Text != "do = 'panic'") is var steps
        && steps.Length < check.Steps.Length
            ? check with { Steps = steps }
            : check;

    /// <summary>The rules that it broke before any action, or during the learning.</summary>
    private Dictionary<string, Severity> FindUsualRules(ClusterView view, Instant start) => view
        .Lint.Findings
        .Where(finding => check != CheckCatalogue.Peace
            && finding.Framework == _framework.Facts.Seen.Name
            && (finding.Last >= start
                || view.Stories is not [var first, ..] || finding.First < first.Time))
        .GroupBy(finding => finding.Rule)
        .ToDictionary(rule => rule.Key, rule => rule.Max(finding => finding.Severity));

    private CheckResult Weigh(CheckResult result, ClusterView before, ClusterView after) =>
        result switch
        {
            { Verdict: Verdict.Pass, Sentence: "" } =>
                result with { Sentence = "no error and no warning" },

            // No doubt hides a crash or a lint error.
            { Verdict: Verdict.Pass } or { Doubt.Kind: not DoubtKind.NotInjected }
                or { Problem.Damage: Damage.Dead } or { Verdict: Verdict.Fail, Rule: not null } =>
                result,
            _ when FindDoubt(result, before, after) is { } doubt =>
                new(check, Verdict.Unclear, $"{doubt.Text}: {result.Sentence}") { Doubt = doubt },
            _ => result,
        };

    /// <summary>The judge does not know that a check's steps assume a cluster of their own.
    /// </summary>
    /// <returns>Null if nothing else can have caused a bad verdict.</returns>
    private Doubt? FindDoubt(CheckResult result, ClusterView before, ClusterView after)
    {
        if (_speed is not 1)
        {
            var speed = string.Create(CultureInfo.InvariantCulture, $"at {_speed:0.###}x");
            return new(DoubtKind.ClockChanged, speed);
        }

        if (Sort(after.Stories).Others is [var story, ..])
        {
            return new(DoubtKind.OtherAction, $"action #{story.Sequence}");
        }

        var name = _framework.Facts.Seen.Name;
        if (before.Frameworks.Any(one => one.IsConnected && one.Id != id && one.Info.Name == name))
        {
            return new(DoubtKind.SameName, name ?? "");
        }

        // An agent that stays away was away when the steady state was learned.
        var trouble = before.InForce.FirstOrDefault(item => item
            is not ({ Kind: InForceKind.Clock } or { Kind: InForceKind.Agent, Until: null }));
        return trouble is null || result.Problem is not null
            ? null
            : new(DoubtKind.FaultInForce, trouble.Text);
    }

    /// <summary>Ends what the check has left in force. If the user has acted meanwhile, some of
    /// that may be theirs, and all of it stays.</summary>
    private async Task HealAsync(ClusterView before)
    {
        var view = await Server.TakeViewAsync();
        onProgress(FindFailure(view.Stories));
        if (Sort(view.Stories) is not ([_, ..], []))
        {
            return;
        }

        foreach (var line in view.InForce
            .Where(item => item.Kind is InForceKind.Fault or InForceKind.Framework
                || item.Condition is AgentCondition.CutOff or AgentCondition.Deactivated)
            .Select(item => item.EndLine).Except(before.InForce.Select(item => item.EndLine)))
        {
            var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Server.Console.Act(line, _ => done.SetResult());
            await done.Task;
        }
    }

    /// <summary>The story of the check's last action that breaks something; null for none.
    /// </summary>
    private long? FindFailure(IReadOnlyList<ActionStory> stories) => Sort(stories).Own
        .LastOrDefault(story => !SideActions.Contains(NameOf(story.Line)))?.Sequence;

    /// <summary>Tells the stories of the check's actions from those of the user's.</summary>
    private (List<ActionStory> Own, List<ActionStory> Others) Sort(
        IReadOnlyList<ActionStory> stories)
    {
        List<string> planned = [.. _runner?.Lines.Select(NameOf) ?? []];
        (List<ActionStory> Own, List<ActionStory> Others) sorted = ([], []);
        foreach (var story in stories.Where(story => story.Sequence > _firstEntry))
        {
            (planned.Remove(NameOf(story.Line)) ? sorted.Own : sorted.Others).Add(story);
        }

        return sorted;
    }
}
