namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Applies a configuration that changed at runtime. Manual changes are kept, unless the
/// configuration changed the same setting.
/// </summary>
internal static class Reconfiguration
{
    public static void Apply(LiveOptions options, Simulator simulator)
    {
        var before = simulator.SettingOverrides.Lasting;
        var resources = KeepCompetitors(options.Resources, simulator);
        simulator.Options = simulator.Options.With(options with { Resources = resources });
        simulator.SettingOverrides.Configure(EmulationValues.Of(simulator.Options));
        simulator.TaskRules = new(simulator.Options);
        simulator.ExecutorRules = new(simulator.Options);
        simulator.RealTasks?.Reconfigure();
        simulator.FailureSources.OnConfigured(before);
        simulator.Faults.Reconfigure(options.Faults);
    }

    /// <summary>Gives the tasks that exist the run time that the rules have now. That of a running
    /// task counts from this moment. Ended tasks get it too, so that they count as what follows
    /// them.</summary>
    public static void ApplyRunTimes(Simulator simulator)
    {
        var before = simulator.TaskRules;
        simulator.TaskRules = new(simulator.Options);
        var ended = simulator.FrameworkTable.Known.SelectMany(known => known.CompletedTasks);
        var tasks = simulator.AgentTable.All.SelectMany(agent => agent.Tasks).Union(ended);
        foreach (var task in tasks.ToList())
        {
            // A label or a fault may have given the task its own run time.
            var old = task.Plan?.RunFor;
            var isOfRules = task.Plan?.OfFault is null && before.RunTimeOf(task) == old;
            if (isOfRules && simulator.TaskRules.RunTimeOf(task) is { } time && time != old)
            {
                simulator.TaskLifecycle.ChangeRunTime(task, time);
            }
        }

        simulator.SettingOverrides.ScheduleServiceDraws();
    }

    /// <summary>Reloading the configuration starts and stops no background framework. The file's
    /// values for them count only if they are already in use, as after <c>ratio save</c>.</summary>
    private static ResourceEmulationOptions KeepCompetitors(
        ResourceEmulationOptions inFile, Simulator simulator)
    {
        var isInUse = inFile == WithCompetitorsOf(simulator.SettingOverrides.Lasting.Resources);
        return isInUse ? inFile : WithCompetitorsOf(simulator.Options.Resources);

        ResourceEmulationOptions WithCompetitorsOf(ResourceEmulationOptions other) => inFile with
        {
            Competitors = other.Competitors,
            CompetitorCpus = other.CompetitorCpus,
            CompetitorMem = other.CompetitorMem,
        };
    }
}
