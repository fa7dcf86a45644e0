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

    private static bool IsUsual(string name, Simulator simulator) =>
        EmulationSettings.Find(name) is not { } setting
        || setting.IsUsual(setting.Read(simulator.SettingOverrides.Active), simulator.Options);
}
