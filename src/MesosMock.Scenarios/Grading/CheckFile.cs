using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>A check as a scenario file for one framework.</summary>
/// <param name="check">The check.</param>
/// <param name="facts">The framework.</param>
/// <param name="plan">Has the timeout and the cluster.</param>
internal sealed partial class CheckFile(Check check, FrameworkFacts facts, GradePlan plan)
{
    /// <summary>The expression for a framework that has a running task.</summary>
    public const string Runs = "count(task(state=RUNNING, framework={framework})) > 0";

    /// <summary>The variable for the time in which an unreachable task may be replaced.</summary>
    public const string ReplacementLimit = "replaced";

    // How often a framework may try an agent on which all launches fail.
    private const int AttemptsMax = 10;

    // A framework that does not read heartbeat_interval_seconds waits for 5 times 15 s.
    private static readonly TimeSpan FixedHeartbeatTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);

    /// <summary>Gives a framework that works on demand its work, once its API is surely up.
    /// </summary>
    public static CheckStep Work { get; } = new($"after = '1s', do = '{Step.Work}'");

    /// <summary>Whether the scenario before it has just found the framework steady.</summary>
    public bool IsSteady { get; init; }

    /// <summary>The steps before the fault.</summary>
    public IReadOnlyList<CheckStep> Opening => facts.Kind switch
    {
        FrameworkKind.Batch => OpeningOfJob(facts.NeedsWork, FirstTaskTimeout),
        FrameworkKind.Queue when check != CheckCatalogue.Baseline =>
            OpeningOfJob(needsWork: facts.NeedsWork, plan.Timeout + FirstTaskTimeout),
        _ when check.Delay > TimeSpan.Zero => [Pause(check.Delay)],
        _ when check == CheckCatalogue.Baseline || check.IsFromStart || IsSteady => [],
        _ => [new("wait = 'steady', within = '60s', hold = '1s'")],
    };

    /// <summary>The steps up to the check's own verdict.</summary>
    public IReadOnlyList<CheckStep> OwnSteps =>
    [
        .. Opening,
        .. Aim(check.Steps.Where(step => step.Fits(facts))).Concat(Closing).Select(AllowWaiting),
    ];

    /// <summary>The last steps in <c>full</c>. A framework that sits still is steady, too, and
    /// only a restart shows what it has stored.</summary>
    public IReadOnlyList<CheckStep> Liveness
    {
        get
        {
            var canBeProbed = facts is { Kind: FrameworkKind.Service, ReplacesTasks: true };
            var needsProbe = plan.Profile == Profile.Full
                && check.Ending != Ending.Open
                && check != CheckCatalogue.TaskFailed;
            if (!canBeProbed || !needsProbe)
            {
                return [];
            }

            var failTask =
                "do = 'tasks force task(state=RUNNING,framework={framework}) FAILED --mode one'";
            if (facts.Seen.HasPods)
            {
                failTask += ", id = 'failure'";
            }

            var steps = ProbeLiveness(failTask);
            if (facts.SurvivesRestart && check.IsDeep)
            {
                steps.AddRange(ProbeLiveness("do = 'restart'"));
            }

            return steps;
        }
    }

    /// <summary>The linter waits 15 s before it calls a volume abandoned.</summary>
    public IReadOnlyList<CheckStep> WaitForLinter =>
        facts.Seen.HasVolumes && check.Ending != Ending.Open
            ? [Pause(TimeSpan.FromSeconds(12))]
            : [];

    public IReadOnlyList<CheckStep> Steps => [.. OwnSteps, .. Liveness, .. WaitForLinter];

    /// <summary>How long the framework may take to recover, from the end of the fault.</summary>
    public TimeSpan Timeout => Allowance + ProfileTimeout;

    /// <summary>How long it may take without being slow.</summary>
    public TimeSpan Prompt => Allowance + (plan.Timeout / 4);

    /// <summary>The limits in the steps. <c>steady</c> holds only after a calm time.</summary>
    public IEnumerable<(string Name, string Value)> Variables
    {
        get
        {
            var noticed =
                (Excuses.HeartbeatsMissed * plan.Server.Cluster.HeartbeatInterval) + Margin;
            var deaf = Durations.Max(noticed + Margin, FixedHeartbeatTimeout);
            return
            [
                ("prompt", DurationText.Format(Prompt + FrameworkDesign.CalmTimeDefault)),
                ("timeout", DurationText.Format(Timeout + FrameworkDesign.CalmTimeDefault)),
                (ReplacementLimit, DurationText.Format(plan.Timeout + UnreachableWait)),
                ("noticed", DurationText.Format(noticed)),
                ("deaf", DurationText.Format(deaf)),
                ("silence", DurationText.Format(deaf + (2 * Margin))),
                ("end", IsJob ? "FINISHED" : "FAILED"),
                ("launches", $"{AttemptsMax * facts.GangSize}"),
                ("tasks", $"{facts.Seen.Replicas}"),
            ];
        }
    }

    /// <summary>Whether the timeout ends before a correct framework must have recovered.</summary>
    public bool IsTimeoutTooShort => ProfileTimeout < check.TimeoutOfFull;

    /// <summary>Whether it is only weak to be still waiting at the end.</summary>
    public bool MayWait => IsTimeoutTooShort || LosesData
        || (check.Ending == Ending.SteadyOrWaiting && !IsWaitStated);

    /// <summary>Whether the framework may have jobs, and the mock lets none of them end.</summary>
    public bool HoldsJobs => facts.Kind == FrameworkKind.Service
        && plan.Kind is null
        && (facts.MayBeQueue || plan.IgnoresRunTimes);

    public TimeSpan CalmTime => plan.Design.CalmTime;

    /// <summary>Whether it fails one task of a gang, which may then restart all tasks once.
    /// </summary>
    public bool RestartsGang => facts is { IsGang: true, Kind: FrameworkKind.Service }
        && check.KeepsTasks && check.Needs.HasFlag(Needs.Retry);

    /// <summary>Whether nothing in the check gives the framework a reason to kill or to copy a
    /// healthy task. The end of a task gives one to a gang.</summary>
    public bool MustKeepTasks => check.KeepsTasks
        && facts is { Kind: FrameworkKind.Service, HasTimeLimit: false, IsGang: false };

    private TimeSpan FirstTaskTimeout => TimeSpan.FromMinutes(1) + (2 * facts.FirstTaskTime);

    private TimeSpan UnreachableWait => plan.Design.UnreachableWait ?? TimeSpan.Zero;

    private bool IsWaitStated => plan.Design.UnreachableWait is not null && check.Steps
        .SelectMany(step => step.Actions)
        .Any(parsed => parsed.Action.Info.Targets == TargetKind.Agent);

    private bool LosesData => check.LosesVolumes && facts.Seen.HasVolumes;

    private bool IsJob => facts.Kind == FrameworkKind.Batch;

    private TimeSpan ProfileTimeout => plan.Profile == Profile.Full
        ? Durations.Max(check.TimeoutOfFull, plan.Timeout)
        : plan.Timeout;

    /// <summary>The time that is added to each limit. A job may end before the fault does, so its
    /// limits count from the start of the fault.</summary>
    private TimeSpan Allowance => IsJob
        ? check.Grace + OwnWaits + check.Lasts + Durations.RoundUpToSeconds(facts.JobTime)
        : check.Grace + OwnWaits;

    /// <summary>What the framework is known to take by design.</summary>
    private TimeSpan OwnWaits
    {
        get
        {
            var waits = facts.FirstTaskTime + facts.RolloutTime;
            var mayRestart = plan.IsSupervised || check.Needs == Needs.Restart || check.IsDeep
                || check.IsBurst;

            // An agent doubles its pauses, so it may repeat a missed update as much later again.
            return mayRestart ? waits + (2 * facts.SubscribeTime) : waits;
        }
    }

    private CheckStep[] Closing
    {
        get
        {
            if (check.Ending == Ending.Open)
            {
                return [];
            }

            var text = "expect = 'steady', within = '{prompt}', late = '{timeout}'";
            if (check.Lasts > TimeSpan.Zero && !IsJob)
            {
                text = $"after = '{DurationText.Format(check.Lasts)}', {text}";
            }

            return [new CheckStep(text) { AwaitsRecovery = true }];
        }
    }

    /// <summary>The steps up to the first running task of a job that has just been started.
    /// </summary>
    public static IReadOnlyList<CheckStep> OpeningOfJob(bool needsWork, TimeSpan timeout)
    {
        var limit = DurationText.Format(timeout);
        var waitForTask = new CheckStep(
            $"wait = '{Runs}', within = '{limit}', because = 'no task ran in {limit}'")
        {
            AwaitsFirstTask = true,
        };
        return needsWork ? [Work, waitForTask] : [waitForTask];
    }

    /// <summary>A step that only lets time pass.</summary>
    public static CheckStep Pause(TimeSpan time)
    {
        const string AlwaysTrue = "count(agent(*)) >= 0";
        return new CheckStep($"after = '{DurationText.Format(time)}', need = '{AlwaysTrue}'");
    }

    /// <summary>The text of a scenario file, with those variables that its steps use.</summary>
    public static string Write(
        IReadOnlyList<CheckStep> steps, IEnumerable<(string Name, string Value)> variables)
    {
        var used = steps.SelectMany(step => Template.NamesIn(step.Text)).ToHashSet();
        var tables = steps.Select(step => $"  {{ {step.Text} }},\n");
        var values = variables.Where(variable => used.Contains(variable.Name))
            .Select(variable => $"variables.{variable.Name} = '{variable.Value}'\n");

        // The timeout is never reached: each wait, and the command of --work, has its own limit.
        return $"timeout = '24h'\n{string.Concat(values)}step = [\n{string.Concat(tables)}]\n";
    }

    /// <summary>The file of <c>--show</c>. It has steps for what <c>grade</c> asks the linter.
    /// </summary>
    public string Show()
    {
        CheckStep[] lint =
            [new("never = 'lint(error)'"), new("never = 'lint(warning)', otherwise = 'weak'")];
        var afterOpening = Steps.Skip(Opening.Count);
        return $"# {check.Description}\nname = '{check.Id}'\n"
            + Write([.. Opening, .. lint, .. afterOpening], Variables)
            + string.Concat(GradeCluster.LinesOf(plan.Server).Select(line => $"{line}\n"));
    }

    /// <summary>Lets the steps wait for a task of the chosen sort, and hit that.</summary>
    private IEnumerable<CheckStep> Aim(IEnumerable<CheckStep> steps)
    {
        if (facts.Victim is null)
        {
            return steps;
        }

        var wait = new CheckStep($"need = 'count({LiveRunner.ById}) > 0', within = '{{prompt}}'");
        var aimed = new List<CheckStep>();
        foreach (var step in steps)
        {
            var text = TargetTasks().Replace(step.Text, LiveRunner.ById);
            var next = step with { Text = text };
            if (aimed is [] || next.Uses(Template.Task))
            {
                aimed.Add(wait);
            }

            aimed.Add(next);
        }

        return aimed;
    }

    // Matches the tasks of an action. An expression has its selectors inside a function.
    [GeneratedRegex(@"(?<= )task\([^()]*\)")]
    private static partial Regex TargetTasks();

    private CheckStep AllowWaiting(CheckStep step) => step.AwaitsRecovery && MayWait
        ? step with { Text = $"{step.Text}, otherwise = 'weak'" }
        : step;

    private List<CheckStep> ProbeLiveness(string fault)
    {
        var otherwise = check.CausesBackoff ? ", otherwise = 'weak'" : "";
        return
        [
            new CheckStep("need = 'steady', within = '0s'"),
            new CheckStep(fault),
            new CheckStep("expect = 'steady', within = '{timeout}'" + otherwise),
        ];
    }
}
