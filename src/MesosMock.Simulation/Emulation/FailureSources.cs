using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Tells the observers of the failures that no action causes at that moment: those of ratios, rules
/// and faults. Each failure comes with the action line that does the same, so that a replay need
/// not wait for chance.
/// </summary>
internal sealed class FailureSources(Simulator simulator)
{
    private HashSet<string> _announced = [];

    private bool IsOn => simulator.Journal.IsKept;

    /// <summary>Announces the ratios and rules that the configuration has gained.</summary>
    /// <param name="before">The values that applied until now; null at the start. A ratio that an
    /// action has set keeps that action's story when it is saved.</param>
    public void OnConfigured(EmulationValues? before = null)
    {
        var options = LiveOptions.Of(simulator.Options);
        var ratios = ConfiguredFailures.RatiosOf(options);
        var rules = ConfiguredFailures.DescribeRules(options);
        string[] all = [.. ratios.Select(TextOf), .. rules];
        var changed = ratios.Where(one => before is not { } old || one.Key.Read(old) != one.Value);
        var hasNew = !_announced.IsSupersetOf(changed.Select(TextOf).Concat(rules));
        _announced = [.. all];
        if (hasNew && IsOn)
        {
            Announce(new(string.Join(", ", all), ratios, HasRules: rules.Count > 0, Fault: null));
        }

        static string TextOf(SettingValue ratio) =>
            $"{ratio.Key.ConfigurationName} = {ratio.Value}";
    }

    /// <summary>Announces a fault of the configuration, before it is armed.</summary>
    public void OnConfigured(FaultRule rule)
    {
        if (IsOn && ConfiguredFailures.MayFire(rule.Options))
        {
            Announce(new($"fault {rule.Number} {rule.Definition.Id}", [], HasRules: false, rule));
        }
    }

    /// <param name="task">The task.</param>
    /// <param name="drawn">The state that a draw has given the task.</param>
    /// <param name="status">The update that its framework is about to get.</param>
    /// <param name="followsPlan">Whether the task's own plan comes before the ratios.</param>
    public void BeforeEnd(
        ClusterTask task, TaskState drawn, TaskStatusInfo status, bool followsPlan)
    {
        var isPlanned = followsPlan && task.Plan?.Ends is not null;
        var isOfFault = isPlanned && task.Plan?.OfFault is not null;
        if (drawn == TaskState.Finished || isOfFault || !IsOn)
        {
            return;
        }

        var line = $"tasks force {SelectorOf(task)} {EnumNames<TaskState>.ShortName(status.State)}";
        var hasOwnReason = drawn != status.State || task.Plan?.ReasonOf(status.State) is not null;
        if (hasOwnReason && status.Reason is { } reason)
        {
            line += $" --reason {EnumNames<TaskStatusReason>.ShortName(reason)}";
        }

        if (StateCapabilities.IsLacking(task.Framework, status.State))
        {
            line += $" --{TaskAction.FollowCapabilities}=false";
        }

        Tell(new(line, [task]) { Ratio = isPlanned ? null : RatioOf(drawn) });
    }

    /// <summary>A ratio is about to refuse a launch.</summary>
    public void BeforeRefusal(TaskInfo info, OfferedResources grant)
    {
        var task = TaskLauncher.RecordOf(info, executor: null, grant, simulator);
        task.IsRefused = true;
        simulator.TaskRules.Apply(task, simulator);
        simulator.TaskIdentities.Add(task);
        task.Framework.Succession.OnOver(task, task.KeepsRunning(simulator));
        simulator.Tasks.Large.OnEnded(task);
        Tell(new($"tasks force {SelectorOf(task)} ERROR", [task])
        {
            Ratio = RatioOf(TaskState.Error),
        });
    }

    /// <summary>An executor is about to exit as its rule says.</summary>
    /// <param name="executor">The executor.</param>
    /// <param name="status">Its wait status.</param>
    public void BeforeExit(Executor executor, int status)
    {
        if (executor.LiveTasks is [var task, ..])
        {
            // A wait status has the exit status in its second byte.
            var line = $"tasks crash {SelectorOf(task)} --exit-status {status >> 8}";
            Tell(new(line, [.. executor.LiveTasks]));
        }
    }

    /// <summary>A task is about to fail, since its executor has not registered in time.</summary>
    public void BeforeRegistrationTimeout(ClusterTask task) => Tell(new(
        $"tasks force {SelectorOf(task)} FAILED --reason EXECUTOR_REGISTRATION_TIMEOUT", [task]));

    /// <param name="agent">The agent that a ratio is about to fail.</param>
    /// <param name="ratio">The ratio's name.</param>
    /// <param name="draw">The random number.</param>
    /// <param name="verb">The verb of the action that does the same.</param>
    /// <param name="options">That action's options.</param>
    public void BeforeOutage(Agent agent, string ratio, double draw, string verb, string options)
    {
        if (!IsOn)
        {
            return;
        }

        var line = $"agents {verb} agent:{SelectorMatcher.ShortIdOf(agent)} {options}";
        Tell(new(line.TrimEnd(), [.. agent.Tasks])
        {
            Ratio = EmulationSettings.Find(ratio),
            Agents = [agent],
        });
        simulator.Journal.Draw(ratio, agent, draw);
    }

    /// <summary>A ratio is about to take resources from the agents.</summary>
    public void BeforeResourceLoss(double share, DurationDistribution length)
    {
        const double Median = 0.5;
        var time = DurationText.Format(length.Sample(Median));
        Tell(new($"resources shortage {new RatioValue.Share(share)} --for {time}", [])
        {
            Ratio = EmulationSettings.Find("resources_lost"),
        });
    }

    public void BeforeFiring(FaultRule rule, IReadOnlyList<FaultSubject> targets)
    {
        if (rule.Options.DryRun)
        {
            return;
        }

        simulator.Observers.OnFiringDue(rule, targets);

        // Which tasks an agent has is chance, so those failures count whoever has added the rule.
        if (!rule.IsConfigured && !rule.Definition.FailsAgents)
        {
            return;
        }

        // A fault that waits for a call or an event cannot be made to hit the same one again.
        var isActive = rule.Fault is IActiveFault;
        var isOfAgents = isActive && rule.Definition.Target == FaultTargetKind.Agent;
        Agent[] agents = isOfAgents ? [.. targets.Select(one => one.Agent).OfType<Agent>()] : [];
        if (rule is { IsConfigured: false, Fired: 0 } && AgentFault.FiresAtOnce(rule.Options))
        {
            rule.FailedAgents = ActionFacts.None.WithTargets(agents, simulator);
            return;
        }

        var ofAgents = agents.SelectMany(agent => agent.Tasks);
        var own = targets.Select(target => target.Task).OfType<ClusterTask>();
        var line = isActive ? LineOf(rule, targets) : null;
        Tell(new(line, [.. own, .. ofAgents]) { Fault = rule, Agents = agents });
    }

    private static string SelectorOf(ClusterTask task) =>
        SelectorWriter.Write(TargetKind.Task, [task.Id.Value]);

    private static EmulationSetting? RatioOf(TaskState state) => EmulationSettings.Basic
        .FirstOrDefault(key => key.Name.Equals(
            EnumNames<TaskState>.Name(state), StringComparison.OrdinalIgnoreCase));

    /// <summary>The action that fires a self-acting fault once, on the same targets.</summary>
    private static string LineOf(FaultRule rule, IReadOnlyList<FaultSubject> targets)
    {
        var agents = targets.Select(one => one.Agent).OfType<Agent>();
        var tasks = targets.Select(one => one.Task).OfType<ClusterTask>();
        var target = rule.Definition.Target switch
        {
            FaultTargetKind.Agent =>
                SelectorWriter.Write(TargetKind.Agent, agents.Select(SelectorMatcher.ShortIdOf)),
            FaultTargetKind.Task =>
                SelectorWriter.Write(TargetKind.Task, tasks.Select(task => task.Id.Value)),
            _ => rule.Options.Target,
        };
        var isNamed = rule.Definition.Target is FaultTargetKind.Agent or FaultTargetKind.Task;
        List<string> words = ["fault add", rule.Definition.Id];
        var parameters = rule.Fault is AgentsMassLoss
            ? AgentsMassLoss.ForAllTargets(rule.Options.Parameters)
            : rule.Options.Parameters;
        words.AddRange(
            parameters.Select(pair => $"parameters.{pair.Key}={ActionLexer.Quote(pair.Value)}"));
        if (target is not null)
        {
            words.Add($"--target {ActionLexer.Quote(target)}");
        }

        words.Add($"--mode {(isNamed ? "all" : rule.Options.Mode)}");
        if (rule.HealsAt - rule.Simulator.Now is { } left)
        {
            words.Add($"--for {DurationText.Format(left)}");
        }

        return string.Join(' ', words);
    }

    private void Announce(ConfiguredSource source)
    {
        var entry = simulator.Journal.Note($"The configuration injects failures: {source.Text}");
        simulator.Observers.OnSourceConfigured(source, entry);
    }

    private void Tell(FailureHit hit)
    {
        if (IsOn)
        {
            simulator.Observers.OnFailureDue(hit);
        }
    }
}

/// <summary>A part of the configuration that injects failures, and has a story: one fault, or all
/// ratios and rules together.</summary>
/// <param name="Text">The part, in the words of the file.</param>
/// <param name="Ratios">The ratios above 0.</param>
/// <param name="HasRules">Whether task rules or executor rules belong to it.</param>
/// <param name="Fault">The fault; null for the ratios and rules.</param>
internal sealed record ConfiguredSource(
    string Text, IReadOnlyList<SettingValue> Ratios, bool HasRules, FaultRule? Fault);

/// <summary>One failure that is about to happen.</summary>
/// <param name="Line">The action that does the same; null if none can.</param>
/// <param name="Tasks">The tasks that it hits, also by their agents.</param>
internal sealed record FailureHit(string? Line, IReadOnlyList<ClusterTask> Tasks)
{
    /// <summary>The ratio that causes it; null for a rule or a fault.</summary>
    public EmulationSetting? Ratio { get; init; }

    /// <summary>The fault that causes it; null for a ratio or a rule.</summary>
    public FaultRule? Fault { get; init; }

    /// <summary>The agents that it hits as a whole.</summary>
    public IReadOnlyList<Agent> Agents { get; init; } = [];
}
