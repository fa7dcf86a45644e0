namespace MesosMock.Simulation.Stories;

/// <summary>Tells the actions that end failures from those that cause them.</summary>
internal static class Repairs
{
    /// <summary>Whether an action that has just run does nothing but end failures.</summary>
    public static bool IsRepair(ParsedAction action, Simulator simulator) => action.Action switch
    {
        AddAgents => false,
        SetRatios => action.Pairs.All(pair => IsUsual(pair.Key, simulator)),
        _ => action.Action.Info.Role == ActionRole.Repair || ShortageAction.IsEnd(action),
    };

    /// <summary>Whether an action is a repair for the user, although waits and scenarios count it
    /// as a failure. It therefore keeps a story of its own.</summary>
    public static bool IsMeantAsRepair(ParsedAction action, Simulator simulator) =>
        action.Action.Info.Name switch
        {
            RatioLines.Reset or ProcessActions.Resume => true,

            // The observers learn of the new process only in the next turn.
            SchedulerActions.Restart =>
                simulator.Observers.Scheduler.View?.State == SchedulerState.Killed,
            _ => false,
        };

    /// <summary>Whether a ratio is 0, or another setting is as configured.</summary>
    private static bool IsUsual(string name, Simulator simulator)
    {
        var setting = EmulationSettings.Find(name);
        var value = setting?.Read(simulator.SettingOverrides.Active);
        return value is RatioValue.Share { Value: var share }
            ? share == 0
            : value == setting?.Read(EmulationValues.Of(simulator.Options));
    }
}
