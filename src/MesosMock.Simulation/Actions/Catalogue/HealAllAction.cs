namespace MesosMock.Simulation.Actions;

internal sealed class HealAllAction : ClusterAction
{
    public const string Name = "heal";

    public override ActionInfo Info { get; } = new(
        Name,
        "undo all failures",
        "Undoes the failures of agents and frameworks and all faults, sends held messages, ends "
        + "a shortage and the ratios that an action has set for a time or that hit services, and "
        + "resumes time at 1x. Gone agents, other ratios, drains and deactivations stay.")
    {
        Role = ActionRole.Repair,
        Danger = Danger.None,
        Key = '!',
        Keywords = "panic, reset all, fix, stop",
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var touched = new List<TouchedTarget>();
        var simulator = context.Simulator;
        var ended = simulator.Breakpoints.Remove(number: null);
        ended += simulator.Messages.SendAll();
        ended += simulator.Faults.HealAll().Count;
        var hasEnded = MaintenanceAction.CallOff(simulator.AgentTable.All, simulator);
        HealAgents(simulator, touched);
        HealFrameworks(simulator, touched);
        ended += HealChecks(simulator);
        ended += simulator.RealTasks?.Host.ResumeAll() ?? 0;
        if (simulator.ResourcePressure.Shortage is not null)
        {
            simulator.ResourcePressure.EndShortage();
            hasEnded = true;
        }

        var overrides = simulator.SettingOverrides;
        ended += overrides.EndTemporaries();
        ended += overrides.EndServiceRatios();
        if (simulator.Clock.IsPaused || simulator.Clock.Speed != 1)
        {
            simulator.SetClock(new ClockState(Speed: 1, IsPaused: false));
            hasEnded = true;
        }

        context.Details.KeepsRatios = overrides.PermanentlyChanged.Any();
        return ActionOutcome.Done with
        {
            Touched = touched,
            Facts = new() { ChangesNothing = !hasEnded && ended == 0 && touched is [] },
        };
    }

    private static void HealAgents(Simulator simulator, List<TouchedTarget> touched)
    {
        foreach (var agent in simulator.AgentTable.All.Where(AgentAction.CanReturn).ToArray())
        {
            simulator.Agents.Return(agent);
            touched.Add(new(TargetKind.Agent, agent.Id.Value));
        }

        foreach (var agent in simulator.AgentTable.All.Where(agent => agent.IsWithheld).ToArray())
        {
            AgentAction.Release(agent, simulator);
            touched.Add(new(TargetKind.Agent, agent.Id.Value));
        }
    }

    /// <returns>How many checks it has healed.</returns>
    private static int HealChecks(Simulator simulator)
    {
        var tasks = simulator.AgentTable.All.SelectMany(agent => agent.Tasks);
        var unready = tasks.Where(ReadinessActions.CanMakeReady).ToArray();
        foreach (var task in unready)
        {
            simulator.TaskChecks.CheckNow(task, readyAt: simulator.Now);
        }

        var unhealthy = simulator.TaskChecks.MadeUnhealthy.ToList();
        unhealthy.ForEach(simulator.TaskChecks.Heal);
        return unready.Length + unhealthy.Count;
    }

    private static void HealFrameworks(Simulator simulator, List<TouchedTarget> touched)
    {
        var table = simulator.FrameworkTable;
        var starved = table.Known.Concat(table.Unrecovered).Where(one => one.IsStarved).ToArray();
        foreach (var framework in starved)
        {
            FrameworkAction.ResumeOffers(framework, simulator);
            touched.Add(new(TargetKind.Framework, framework.Id.Value));
        }
    }
}
