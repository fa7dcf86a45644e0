using System.Text;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A framework and a failure that a seed has drawn from independent traits, and the steps
/// of the loop with them.</summary>
internal sealed class DrawnLoop
{
    private const int Agents = 5;
    private const double StorySecondsMax = 600;

    private readonly int _seed;
    private readonly NamingForm _form;
    private readonly bool _isBatch;
    private readonly double _ramp;
    private readonly Retry _retry;
    private readonly Flaw _flaw;
    private readonly Failure _failure;
    private readonly double _delay;
    private readonly int _victim;
    private readonly double _lateness;
    private readonly Random? _placement;

    public DrawnLoop(int seed)
    {
        var random = new Random(seed);
        _seed = seed;
        _form = new NamingForm(seed);
        _isBatch = random.Next(3) == 0;
        _ramp = Draw<double>(0, 0, 3, 15);
        _retry = Draw(Enum.GetValues<Retry>());
        _flaw = Draw(Enum.GetValues<Flaw>());
        _failure = Draw(Enum.GetValues<Failure>());
        _delay = Draw<double>(2, 7, 25);
        _victim = random.Next(3);
        _lateness = Draw<double>(35, 45, 70, 90, 110);
        _placement = Draw(null, random);

        T Draw<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    private enum Retry
    {
        AtOnce,
        AfterPause,
        WithBackoff,
    }

    private enum Flaw
    {
        ForgetsOneWork,
        IgnoresFailed,
        KeepsReplacedTasks,
        GivesUpAtSecondFailure,
        GivesUpAtThirdFailure,
        ForgetsThirdOfAllFailures,
        CrashesAtSecondOfAllFailures,
        RemembersOneFailure,
    }

    private enum Failure
    {
        FailKey,
        PartitionKey,
        TaskRatioByKey,
        TaskRatioInFile,
        DropRatioInFile,
        PartitionRatio,
        KillRatio,
    }

    /// <summary>What the framework of the last run has done wrong, by its own account.</summary>
    public List<string> Account { get; } = [];

    /// <summary>Breaks the framework until a story is red, or for some minutes.</summary>
    public HandRun Break(bool isMended)
    {
        var traits = NextRun(isMended);
        var options = new MasterServerOptions { Cluster = Configure() };
        var run = new HandRun(traits, options, seconds: 0);
        run.Runner.ShowsProcess = true;
        run.Wait(1 + (_isBatch ? 0 : 2 * _ramp) + _delay);
        if (_failure is Failure.FailKey or Failure.PartitionKey)
        {
            PressKeys(run);
        }
        else if (_failure == Failure.TaskRatioByKey)
        {
            run.Act($"ratio set task_failed=0.4 {(_isBatch ? "" : "--every 20s")}", 0);
        }

        while (!IsRed(run) && run.Runner.Now.TotalSeconds < StorySecondsMax)
        {
            run.Runner.Wait(1);
        }

        return run;
    }

    /// <summary>Fails a task of a service that replaces it slowly, but within the default limit.
    /// </summary>
    public HandRun BreakSlowService()
    {
        var options = new MasterServerOptions { Cluster = Configure() };
        var run = new HandRun(NextSlowRun(isMended: false), options, seconds: 0);
        run.Wait(1 + (2 * _ramp) + _delay);
        run.AwaitRunningTask();
        run.Act("tasks force task({task}) FAILED", _lateness + 40);
        return run;
    }

    /// <summary>Whether the cluster of this seed fails nothing by itself, and runs services.
    /// </summary>
    public bool IsCalmService => !_isBatch && _failure is Failure.FailKey or Failure.PartitionKey;

    public FrameworkTraits NextSlowRun(bool isMended) => NextRun(isMended: true) with
    {
        Backoff = _ => isMended ? 0 : _lateness,
    };

    public static bool IsRed(HandRun run) =>
        run.Stories.Any(story => story.Judgement?.Verdict == Verdict.Fail);

    /// <summary>Plays a file as <c>scenario run</c> does.</summary>
    public Task<ScenarioResult> PlayExportAsync(string text, bool isMended) =>
        HandRun.PlayAsync(text, () => NextRun(isMended));

    /// <summary>Plays a file as the console does: on a fresh cluster with its own configuration.
    /// </summary>
    public Task<ScenarioResult> ReplayAsync(string text, bool isMended) =>
        ReplayAsync(text, () => NextRun(isMended));

    public Task<ScenarioResult> ReplayAsync(string text, Func<FrameworkTraits> nextRun)
    {
        var played = new PlayedScenario("story", text);
        var options = Configure();
        var live = new ReplayCluster(played).Adapt(LiveOptions.Of(options));
        var server = new MasterServerOptions { Cluster = options.With(live) };
        return AttemptLoop.RunAsync(
            LiveReplay.Prepare(played, isSupervised: false),
            attempt => new SimulatedRunner(server, nextRun()).PlayAsync(attempt, default));
    }

    public override string ToString() =>
        $"seed {_seed}: {(_isBatch ? "batch" : "service")}, ramp {_ramp} s, retry {_retry}, "
        + $"{_flaw}, {_failure} after {_delay} s, "
        + $"{(_placement is null ? "first" : "random")} offer, {_form}";

    /// <summary>Fails one piece of work up to three times, each time after it has run again.
    /// </summary>
    private void PressKeys(HandRun run)
    {
        int? replica = null;
        for (var round = 0; round < 3; round++)
        {
            var running = run.Cluster.Simulator.Targets.Tasks(Selector.Of("task(state=RUNNING)"));
            var task = replica is null
                ? running.Take(_victim + 1).LastOrDefault()
                : running.LastOrDefault(one => one.Replica == replica);
            if (task is null || run.Runner.ExitCode is not null)
            {
                return;
            }

            replica = task.Replica;
            var isPartition = _failure == Failure.PartitionKey;
            run.Act(
                isPartition
                    ? $"agents partition agent:{task.Agent.Id.Value} --return-after 20s"
                    : $"tasks force task:{task.Id.Value} FAILED",
                seconds: isPartition ? 35 : 18);
        }
    }

    private FrameworkTraits NextRun(bool isMended)
    {
        Account.Clear();
        var traits = _form.NextRun(forgotten: null) with
        {
            Purpose = _isBatch ? Purpose.Batch : Purpose.Service,
            CommandOf = _isBatch ? work => $"run {work}" : null,
            Ramp = _ramp,
            Placement = _placement,
            Account = Account,
            Backoff = _retry switch
            {
                Retry.AtOnce => _ => 0,
                Retry.AfterPause => _ => 4,
                _ => failures => Math.Min(1 << Math.Min(failures, 4), 12),
            },
        };
        return _flaw switch
        {
            _ when isMended => traits,
            Flaw.ForgetsOneWork => traits with { ForgottenWork = "work-1" },
            Flaw.IgnoresFailed => traits with { Bug = Bug.IgnoresFailed },
            Flaw.KeepsReplacedTasks => traits with { Bug = Bug.KeepsReplacedTasks },
            Flaw.GivesUpAtSecondFailure => traits with { FailuresMax = 2 },
            Flaw.GivesUpAtThirdFailure => traits with { FailuresMax = 3 },
            Flaw.ForgetsThirdOfAllFailures => traits with { ForgottenFailure = 3 },
            Flaw.CrashesAtSecondOfAllFailures => traits with { Bug = Bug.CrashesAtSecondEnd },
            _ => traits with { Bug = Bug.RemembersOneFailure },
        };
    }

    private ClusterOptions Configure()
    {
        const string Outages = """
            [emulation.agent]
            interval = "40s"
            delay_agent_detected = "1s"
            delay_agent_return = "25s"

            """;
        var failures = _failure switch
        {
            Failure.TaskRatioInFile => "[emulation.task_state]\nratio_task_failed = 0.4",
            Failure.DropRatioInFile => "[emulation.task_state]\nratio_task_dropped = 0.4",
            Failure.PartitionRatio => Outages + "ratio_agent_partitioned = 0.25",
            Failure.KillRatio => Outages + "ratio_agent_killed = 0.1",
            _ => "",
        };

        // A ratio of the file fails a service only if that ends by itself, and then always.
        var rule = (_isBatch, _failure) switch
        {
            (true, _) => "run_for = \"30s\"",
            (_, Failure.TaskRatioInFile) => "run_for = \"40s +- 20s\"\nend = { TASK_FAILED = 1 }",
            _ => "run_for = \"8760h\"",
        };
        var file = $"""
            like_mesos = true
            seed = {_seed}
            mesos.agent_count = {Agents}
            {failures}
            [[task_rule]]
            match = "task(*)"
            {rule}
            """;
        var loaded = ConfigurationLoader.Read("a.toml", Encoding.UTF8.GetBytes(file), []);
        Assert.Empty(loaded.Problems);
        return loaded.Settings!.Cluster; // no problem, so there
    }
}
