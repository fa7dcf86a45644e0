namespace MesosMock.Simulation.Actions;

internal sealed class HealAllAction(string name, string help) : ClusterAction
{
    public const string Name = "heal";
    public const string ReleasedName = "panic";

    public static HealAllAction Current { get; } = new(
        Name,
        "Undoes the failures of agents and frameworks and all faults, sends held messages, ends "
        + "a shortage and the ratios that an action has set for a time or that hit services, and "
        + "resumes time at 1x. Gone agents, other ratios, drains and deactivations stay.");

    /// <summary>The older name of <c>heal</c> is an action of its own, so that journals and record
    /// files keep the word that was sent.</summary>
    public static HealAllAction Released { get; } = new(ReleasedName, $"An older name of {Name}.");

    public override ActionInfo Info { get; } = new(name, "undo all failures", help)
    {
        Role = ActionRole.Repair,
        Danger = Danger.None,
        Key = '!',
        Keywords = "panic, reset all, fix, stop",
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var done = new List<string>();
        var touched = new List<TouchedTarget>();
        var simulator = context.Simulator;
        AddCount(done, simulator.Breakpoints.Remove(number: null), "breakpoint", "removed");
        AddCount(done, simulator.Messages.SendAll(), "held message", "sent on");
        AddCount(done, simulator.Faults.HealAll().Count, "fault", "healed and disarmed");
        HealAgents(simulator, done, touched);
        HealFrameworks(simulator, done, touched);
        HealChecks(simulator, done);
        AddCount(done, simulator.RealTasks?.Host.ResumeAll() ?? 0, "paused program", "resumed");
        if (simulator.ResourcePressure.Shortage is not null)
        {
            simulator.ResourcePressure.EndShortage();
            done.Add(ShortageAction.Ended);
        }

        var overrides = simulator.SettingOverrides;
        AddCount(done, overrides.EndTemporaries(), "temporary ratio", "ended");
        AddCount(done, overrides.EndServiceRatios(), "ratio", "for services ended");
        if (simulator.Clock.IsPaused || simulator.Clock.Speed != 1)
        {
            simulator.SetClock(new ClockState(Speed: 1, IsPaused: false));
            done.Add("time runs at 1x");
        }

        var facts = new ActionFacts { ChangesNothing = done is [] };
        EmulationSetting[] changed = [.. overrides.PermanentlyChanged];
        if (changed.Length > 0)
        {
            var ratios = RatioLines.Of(changed, overrides.Lasting);
            done.Add($"ratios stay as set: {ratios} (ratio reset)");
        }

        var effect = done.Count > 0 ? string.Join("; ", done) : "nothing to heal";
        context.Details.KeepsRatios = changed.Length > 0;
        return ActionOutcome.Done(effect) with { Touched = touched, Facts = facts };
    }

    private static void AddCount(List<string> done, int count, string noun, string what)
    {
        if (count > 0)
        {
            done.Add($"{Counts.Of(count, noun)} {what}");
        }
    }

    private static void HealAgents(
        Simulator simulator, List<string> done, List<TouchedTarget> touched)
    {
        if (MaintenanceAction.CallOff(simulator.AgentTable.All, simulator) is { } calledOff)
        {
            done.Add(calledOff);
        }

        var unreachable = simulator.AgentTable.All.Where(AgentAction.CanReturn).ToArray();
        foreach (var agent in unreachable)
        {
            simulator.Agents.Return(agent);
        }

        var withheld = simulator.AgentTable.All.Where(agent => agent.IsWithheld).ToArray();
        foreach (var agent in withheld)
        {
            AgentAction.Release(agent, simulator);
        }

        Report(unreachable, "healed");
        Report(withheld, "released");

        void Report(Agent[] agents, string what)
        {
            if (agents.Length > 0)
            {
                done.Add($"{Counts.Of(agents, SelectorMatcher.ShortIdOf, "agent")} {what}");
                touched.AddRange(agents.Select(
                    agent => new TouchedTarget(TargetKind.Agent, agent.Id.Value)));
            }
        }
    }

    private static void HealChecks(Simulator simulator, List<string> done)
    {
        var tasks = simulator.AgentTable.All.SelectMany(agent => agent.Tasks);
        var unready = tasks.Where(ReadinessActions.CanMakeReady).ToArray();
        foreach (var task in unready)
        {
            simulator.TaskChecks.CheckNow(task, readyAt: simulator.Now);
        }

        AddCount(done, unready.Length, "task", "made ready");

        var unhealthy = simulator.TaskChecks.MadeUnhealthy.ToList();
        unhealthy.ForEach(simulator.TaskChecks.Heal);
        AddCount(done, unhealthy.Count, "task", "made healthy");
    }

    private static void HealFrameworks(
        Simulator simulator, List<string> done, List<TouchedTarget> touched)
    {
        var table = simulator.FrameworkTable;
        var starved = table.Known.Concat(table.Unrecovered).Where(one => one.IsStarved).ToArray();
        foreach (var framework in starved)
        {
            FrameworkAction.ResumeOffers(framework, simulator);
            touched.Add(new(TargetKind.Framework, framework.Id.Value));
        }

        if (starved.Length > 0)
        {
            done.Add($"{Counts.Of(starved, known => known.Info.Name, "framework")} offered again");
        }
    }
}
