using System.Collections.Immutable;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

/// <summary>
/// A fault with its target, its probability and its times. Every random draw is keyed by the rule,
/// the subject and the subject's own count, so that nothing that happens elsewhere can shift it.
/// </summary>
internal sealed class FaultRule
{
    // The most frameworks for which a fault rule remembers when it last hit them; beyond that it
    // forgets them all.
    private const int HitFrameworksMax = 1000;

    private readonly OccurrenceCounter _occurrences = new();
    private readonly HashSet<ulong> _selectedKeys = [];
    private readonly SelfPruningSet<ClusterTask> _held = new(task => task.Stage == TaskStage.Ended);
    private readonly HashSet<FaultTimer> _timers = [];
    private readonly Dictionary<string, Instant> _hits = [];
    private readonly FaultSchedule _schedule;
    private readonly TargetMode _mode;
    private HashSet<Agent>? _agentsOfTarget;
    private int _forcedFirings;
    private int? _lastTargetCount;

    public FaultRule(
        int number, FaultDefinition definition, FaultOptions options, Simulator simulator)
    {
        Number = number;
        Definition = definition;
        Options = options;
        Simulator = simulator;
        if (options.Target is { } text && Selector.TryParse(text, out var selector, out _))
        {
            Target = selector;
        }

        Fault = definition.Create!.Invoke(); // the catalogue sets it
        Fault.Rule = this;
        var isModeValid = TargetMode.TryParse(options.Mode, out _mode);
        Invariant.Holds(isModeValid);
        Name = FaultNames.Of(definition.Id, ShortNames.Of(Target?.ToString() ?? ""));
        Key = $"fault.{definition.Id}.{number}";
        _schedule = new FaultSchedule(this);
    }

    public int Number { get; }

    /// <summary>What screens call the rule, such as <c>black hole on S1</c>.</summary>
    public string Name { get; set; }

    /// <summary>Whether the configuration has the rule, and not an action.</summary>
    public bool IsConfigured { get; init; }

    /// <summary>The key that seeds this fault rule's random draws.</summary>
    public string Key { get; }

    public FaultDefinition Definition { get; }

    public FaultOptions Options { get; }

    public Fault Fault { get; }

    public Simulator Simulator { get; }

    /// <summary>The selector of the fault rule's targets; null for everything that its fault
    /// applies to.</summary>
    public Selector? Target { get; }

    public FaultState State { get; private set; } = FaultState.Disarmed;

    /// <summary>Whether the fault rule is healed or expired, and so has no more effect.</summary>
    public bool IsOver => State is FaultState.Healed or FaultState.Expired;

    /// <summary>Whether the fault rule has fired for the last time, and has no remaining effect to
    /// undo.</summary>
    public bool HasRunOut => State == FaultState.Spent && _timers.Count == 0 && !Fault.MayLinger;

    /// <summary>Whether the rule can still fire, or an earlier firing still has an effect that
    /// healing would end.</summary>
    public bool IsActive
    {
        get
        {
            if (IsOver || Options.Probability <= 0 || HasLostTargets)
            {
                return false;
            }

            var mayFire = State == FaultState.Armed || _forcedFirings > 0;
            var hasSteps = Fault.HasStepsLeft && _timers.Any(timer => timer.Due != HealsAt);
            var lingers = Fired > 0 && !Fault.IsSuperseded && (hasSteps || Fault.MayLinger);
            return mayFire || lingers;
        }
    }

    /// <summary>The agents or frameworks that the rule names by their ids, which nobody gets again;
    /// empty for other targets.</summary>
    public IReadOnlyList<object> FixedTargets { get; set; } = [];

    /// <summary>Whether the fault rule is armed, or an earlier firing still obstructs
    /// frameworks.</summary>
    public bool GoesOn => State == FaultState.Armed || Fault.IsActing;

    /// <summary>When the rule heals by itself; null for never.</summary>
    public Instant? HealsAt { get; private set; }

    /// <summary>How often the rule could have fired since it was armed.</summary>
    public long Opportunities { get; private set; }

    /// <summary>How often the rule fired since it was armed, including dry runs.</summary>
    public long Fired { get; private set; }

    public Instant? LastFiredAt { get; private set; }

    /// <summary>What a rule of an action has hit, if it has failed agents at once; else null.
    /// </summary>
    public ActionFacts? FailedAgents { get; set; }

    /// <summary>The tasks that this fault rule already affects; it does not select them
    /// again.</summary>
    public IEnumerable<ClusterTask> Held => _held;

    /// <summary>Whether the fault's injection points must consult this rule.</summary>
    public bool IsAlive => Options.Probability > 0 && HasStarted && !IsOver;

    private bool HasStarted =>
        State is FaultState.Armed or FaultState.Spent || _forcedFirings > 0 || Fired > 0;

    private bool HasLostTargets => FixedTargets.Count > 0 && FixedTargets.All(target =>
        target is Agent { KeepsItsId: false } or Framework { UnregisteredAt: not null });

    /// <summary>A note if the fault rule's mode asks for one target but the rule may hit more; else
    /// null.</summary>
    public static string? DescribeIgnoredMode(FaultOptions rule)
    {
        var isPassive = FaultCatalogue.Find(rule.Fault) is { ActsByItself: false };
        var asksForOne = TargetMode.TryParse(rule.Mode, out var mode) && mode == TargetMode.One;
        return isPassive && asksForOne && rule.Max != 1
            ? $"mode {rule.Mode} does not limit a passive fault; name one target, or set max=1"
            : null;
    }

    /// <summary>How many targets the rule has last acted on, or may affect now.</summary>
    public int CountTargets()
    {
        var limit = _mode.Count is { } count and > 1 ? count : int.MaxValue;
        var concerned = FaultTargets.All(Definition.Target, Simulator).Where(one => Concerns(one));
        return _lastTargetCount ?? concerned.Take(limit).Count();
    }

    /// <summary>When the fault rule last acts, as planned; null if nothing is planned, or the rule
    /// has no end.</summary>
    public Instant? FindLastStep()
    {
        var lastsUntilHealed = GoesOn || (Fault is IActiveFault && Fault.MayLinger);
        if (lastsUntilHealed && HealsAt is { } end)
        {
            return end;
        }

        if (State == FaultState.Armed)
        {
            var awaitsFirstTime = Options.At is { } at && Simulator.Now < Simulator.Started + at;
            return awaitsFirstTime ? _schedule.NextAt : null;
        }

        var steps = _timers.Select(timer => (Instant?)timer.Due).Where(due => due != HealsAt);
        return Fault.HasStepsLeft ? steps.Max() : null;
    }

    public void Arm()
    {
        if (State == FaultState.Armed || Options.Probability <= 0)
        {
            return;
        }

        State = FaultState.Armed;
        Opportunities = 0;
        Fired = 0;
        LastFiredAt = null;
        HealsAt = null;
        _selectedKeys.Clear();
        var liveTasks = _held.Where(task => task.Stage != TaskStage.Ended);
        _selectedKeys.UnionWith(liveTasks.Select(task => task.Subject));
        Report(FaultMoment.Armed);
        if (Options.For is { } life)
        {
            HealsAt = Simulator.Now + life;
            After(life, () => End(FaultState.Expired));
        }

        if (Definition.AffectsReplacements && Target is { Kind: TargetKind.Task })
        {
            var tasks = Simulator.ActionTargets.Tasks(Target);
            Replicas = Replicas.Union(tasks.Select(task => (task.Framework.Id, task.Replica)));
            var others = tasks.Select(task => task.Framework).Distinct()
                .SelectMany(framework => framework.Tasks.Concat(framework.AwaitedTasks))
                .Except(tasks);
            var named = tasks.Where(task => task.Info.Name is not "");
            Names = Names.Union(named.Select(NameOf).Except(others.Select(NameOf)));
        }

        Simulator.Faults.Refresh(this);
        Fault.OnArmed();
        ApplyToOpenStreams(shouldContinue: () => true);
        ApplyToRunningTasks(shouldContinue: () => true);
        _schedule.Start();
    }

    /// <summary>Fires the fault rule regardless of probability and schedule: a self-acting fault
    /// now, an intercepting one at its next opportunity.</summary>
    /// <returns>How many subjects the rule hit.</returns>
    public int Fire()
    {
        if (Options.Probability <= 0)
        {
            return 0;
        }

        if (Fault is IActiveFault active)
        {
            return Inject(active, reportPrefix: "by hand: ");
        }

        _forcedFirings++;
        Simulator.Faults.Refresh(this);
        ApplyToOpenStreams(shouldContinue: () => _forcedFirings > 0);
        ApplyToRunningTasks(shouldContinue: () => _forcedFirings > 0);
        return 0;
    }

    /// <summary>Disarms the fault rule without undoing its effects.</summary>
    public void Disarm()
    {
        if (State is FaultState.Armed or FaultState.Spent)
        {
            State = FaultState.Disarmed;
            _forcedFirings = 0;
            _schedule.Stop();
            Report(FaultMoment.Disarmed);
            Simulator.Faults.Refresh(this);
        }
    }

    /// <summary>Undoes the rule's effects, and stops the rule.</summary>
    public void Heal() => End(FaultState.Healed);

    /// <summary>Stops the rule after its last firing; its effects stay.</summary>
    public void StopFiring()
    {
        if (State == FaultState.Armed)
        {
            State = FaultState.Spent;
            _schedule.Stop();
        }
    }

    /// <summary>The replicas of the rule's target tasks, whose replacements it also hits.</summary>
    public ImmutableHashSet<(FrameworkId Framework, int Replica)> Replicas { get; private set; } =
        [];

    /// <summary>The names that only the target tasks have. A launch with such a name is hit too,
    /// also while the target still runs, as in a rolling update.</summary>
    public ImmutableHashSet<(FrameworkId Framework, string Name)> Names { get; private set; } = [];

    public bool Concerns(in FaultSubject subject)
    {
        if (Target is null || subject.Matches(Target))
        {
            return true;
        }

        if (Definition.Target == FaultTargetKind.Agent && Target.Kind == TargetKind.Task)
        {
            return subject.Agent is { } agent && IsAgentOfTarget(agent, Target);
        }

        return subject.Task is { } task
            && (Replicas.Contains((task.Framework.Id, task.Replica))
                || Names.Contains(NameOf(task)));
    }

    /// <summary>Counts an opportunity for the fault rule, and fires it if its options allow
    /// that.</summary>
    /// <returns>Whether the fault is to act on the subject; false in a dry run.</returns>
    public bool TryFire(in FaultSubject subject)
    {
        var isListening = State == FaultState.Armed || _forcedFirings > 0;
        if (!isListening || !Concerns(subject))
        {
            return false;
        }

        Opportunities++;
        var draw = Draw("fires", subject.MessageKey);
        if (_forcedFirings > 0)
        {
            _forcedFirings--;
        }
        else
        {
            var fires = _schedule.IsOpen && MayFire(draw) && TrySelect(subject);
            if (!fires)
            {
                return false;
            }
        }

        Simulator.FailureSources.BeforeFiring(this, [subject]);
        RecordFiring(subject.Text);
        if (Options.DryRun)
        {
            return false;
        }

        if (subject.Framework is { } framework)
        {
            NoteHit(framework);
        }

        if (Fault is ITaskStageFault && subject.Task is { } task)
        {
            _held.Add(task);
        }

        return true;
    }

    /// <summary>A deterministic random number in [0, 1) for a fault target; each invocation gives a
    /// new one.</summary>
    public double Draw(string what, ulong subject)
    {
        var counterKey = DeterministicRandom.Subject(what) ^ subject;
        var occurrence = _occurrences.Next(counterKey);
        return Simulator.Random.Uniform($"{Key}.{what}", subject, occurrence);
    }

    /// <summary>Runs a fault that acts by itself, at one of its scheduled times.</summary>
    /// <returns>Whether there was anything to act on.</returns>
    public bool Tick(IActiveFault active)
    {
        if (!Candidates(active).Any())
        {
            return false;
        }

        Opportunities++;
        if (MayFire(Draw("fires", subject: 0)))
        {
            Inject(active, reportPrefix: "");
        }

        return true;
    }

    public void After(TimeSpan delay, Action act)
    {
        var timer = new FaultTimer(this, act);
        _timers.Add(timer);
        Simulator.Timers.Set(timer, Simulator.Now + delay);
    }

    public void Forget(FaultTimer timer) => _timers.Remove(timer);

    public void NoteHit(Framework framework)
    {
        if (_hits.Count >= HitFrameworksMax)
        {
            _hits.Clear();
        }

        _hits[framework.Info.Name] = Simulator.Now;
    }

    public bool HasHitFramework => _hits.Count > 0;

    /// <summary>When this fault rule last hit a framework's call, event or task; null if it never
    /// has.</summary>
    public Instant? LastHitOf(Framework framework) =>
        _hits.TryGetValue(framework.Info.Name, out var time) ? time : null;

    /// <summary>The rule stays with the agents on which it first finds its tasks.</summary>
    private bool IsAgentOfTarget(Agent agent, Selector tasks)
    {
        if (_agentsOfTarget is null && TargetFinder.RunsAny(agent, tasks))
        {
            var all = Simulator.AgentTable.All;
            _agentsOfTarget = [.. all.Where(one => TargetFinder.RunsAny(one, tasks))];
        }

        return _agentsOfTarget?.Contains(agent) ?? false;
    }

    private void End(FaultState state)
    {
        if (IsOver)
        {
            return;
        }

        State = state;
        _forcedFirings = 0;
        HealsAt = null;
        _schedule.Stop();
        foreach (var timer in _timers)
        {
            Simulator.Timers.Cancel(timer);
        }

        _timers.Clear();
        Report(state == FaultState.Healed ? FaultMoment.Healed : FaultMoment.Expired);
        Fault.Heal();
        _held.Clear();
        Simulator.Faults.Refresh(this);
    }

    private bool MayFire(double draw)
    {
        var isCoolingDown = LastFiredAt is { } last && Simulator.Now < last + Options.Cooldown;
        return Opportunities > Options.Skip && !isCoolingDown && draw < Options.Probability;
    }

    private static (FrameworkId, string) NameOf(ClusterTask task) =>
        (task.Framework.Id, task.Info.Name);

    /// <summary>Whether the fault rule's mode selects this target. A percentage, or a number above
    /// one, selects a fixed subset.</summary>
    private bool TrySelect(in FaultSubject subject)
    {
        if (_mode.Percent is { } percent)
        {
            var draw = Simulator.Random.Uniform($"{Key}.mode", subject.Key, occurrence: 0);
            return draw < percent / 100.0;
        }

        // With the modes "all" and "one", an intercepting fault may hit any number of targets.
        if (_mode.Count is null or 1)
        {
            return true;
        }

        if (_selectedKeys.Count < _mode.Count)
        {
            _selectedKeys.Add(subject.Key);
        }

        return _selectedKeys.Contains(subject.Key);
    }

    private int Inject(IActiveFault active, string reportPrefix)
    {
        var targets = Choose(active, [.. Candidates(active)]);
        if (targets.Count == 0)
        {
            return 0;
        }

        _lastTargetCount = targets.Count;
        var names = string.Join(", ", targets.Select(target => target.Text));
        Simulator.FailureSources.BeforeFiring(this, targets);
        RecordFiring(reportPrefix + names);
        foreach (var target in targets)
        {
            // Check each target again, since the fault's effect on one may rule out the next.
            if (!Options.DryRun && active.CanAct(target))
            {
                active.Act(target);
            }
        }

        return targets.Count;
    }

    private IEnumerable<FaultSubject> Candidates(IActiveFault active) =>
        FaultTargets.All(Definition.Target, Simulator)
            .Where(subject => Concerns(subject) && active.CanAct(subject));

    private IReadOnlyList<FaultSubject> Choose(IActiveFault active, FaultSubject[] candidates)
    {
        var wanted = active.Wanted(candidates.Length);
        var mode = wanted is null ? _mode : new TargetMode(wanted, Percent: null);
        var occurrence = _occurrences.Next(DeterministicRandom.Subject("mode"));
        return mode.Pick(
            candidates, subject => $"{Key}.{subject.Key}", Simulator.Random, occurrence);
    }

    private void RecordFiring(string subject)
    {
        Fired++;
        LastFiredAt = Simulator.Now;
        _schedule.OnFired();
        if (Options.DryRun)
        {
            Report(FaultMoment.WouldFire, subject);
        }
        else
        {
            Simulator.Faults.CountFiring(Definition.Id);
            Report(FaultMoment.Fired, subject);
            if (Fault is ICallFault or ILaunchFault or IKillFault)
            {
                Simulator.Faults.Interference ??= Interference.Of(this, isTaken: false);
            }
        }

        if (Options.Max is { } max && Fired >= max)
        {
            StopFiring();
        }
    }

    /// <summary>Lets the fault act on the streams that are already open.</summary>
    private void ApplyToOpenStreams(Func<bool> shouldContinue)
    {
        if (Fault is IStreamFault fault)
        {
            foreach (var framework in Simulator.FrameworkTable.Known)
            {
                if (framework.IsConnected && shouldContinue())
                {
                    fault.OnStream(framework);
                }
            }
        }
    }

    /// <summary>Lets the fault act on the running tasks that the rule targets.</summary>
    private void ApplyToRunningTasks(Func<bool> shouldContinue)
    {
        if (Fault is ITaskStageFault fault)
        {
            foreach (var task in Simulator.ActionTargets.Tasks(Target ?? Selector.All))
            {
                var keepsRunning = task.Stage == TaskStage.Running && task.Kill is null;
                if (keepsRunning && !_held.Contains(task) && shouldContinue())
                {
                    fault.OnRunning(task);
                }
            }
        }
    }

    private void Report(FaultMoment moment, string subject = "") =>
        Simulator.Emit(new Effect.Fault(Number, Definition.Id, moment, subject));
}

/// <summary>A callback that a fault rule runs later; healing cancels it.</summary>
internal sealed class FaultTimer(FaultRule rule, Action act) : Timer
{
    public override void Fire(Simulator simulator)
    {
        rule.Forget(this);
        act();
    }
}
