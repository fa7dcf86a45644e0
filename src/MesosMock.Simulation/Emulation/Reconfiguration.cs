namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Applies a configuration that changed at runtime. Manual changes are kept, unless the
/// configuration changed the same setting.
/// </summary>
internal static class Reconfiguration
{
    public static void Apply(LiveOptions options, Simulator simulator)
    {
        var before = simulator.Options;
        simulator.Options = before with
        {
            TaskState = options.TaskState,
            Agent = options.Agent,
            Resources = options.Resources with
            {
                // Background frameworks exist from the start or never.
                Competitors = before.Resources.Competitors,
                CompetitorCpus = before.Resources.CompetitorCpus,
                CompetitorMem = before.Resources.CompetitorMem,
            },
            Faults = options.Faults,
            TaskRules = options.TaskRules,
            ExecutorRules = options.ExecutorRules ?? [],
            RealTasks = options.RealTasks ?? before.RealTasks,
        };
        simulator.SettingOverrides.Configure(new EmulationValues(options.TaskState, options.Agent));
        simulator.TaskRules = new(simulator.Options);
        simulator.ExecutorRules = new(simulator.Options);
        simulator.RealTasks?.Reconfigure();
        simulator.ResourcePressure.Continue();
        simulator.Faults.Reconfigure(options.Faults);
    }
}
