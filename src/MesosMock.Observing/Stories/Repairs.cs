namespace MesosMock.Observing.Stories;

/// <summary>Tells the actions that end failures from those that cause them.</summary>
internal static class Repairs
{
    /// <summary>Whether an action that has just run does nothing but end failures.</summary>
    public static bool IsRepair(ParsedAction action, IClusterFacts cluster) => action.Action switch
    {
        AddAgents => false,
        SetRatios => action.Pairs.All(pair => IsUsual(pair.Key, cluster)),
        _ => action.Action.Info.Role == ActionRole.Repair || ShortageAction.IsEnd(action),
    };

    /// <summary>Whether an action is a repair for the user, although waits and scenarios count it
    /// as a failure. It therefore keeps a story of its own.</summary>
    public static bool IsMeantAsRepair(ParsedAction action, Observers observers) =>
        action.Action.Info.Name switch
        {
            RatioLines.Reset or ProcessActions.Resume => true,

            // The observers learn of the new process only in the next turn.
            SchedulerActions.Restart =>
                observers.Scheduler.View?.State == SchedulerState.Killed,
            _ => false,
        };

    private static bool IsUsual(string name, IClusterFacts cluster) =>
        EmulationSettings.Find(name) is not { } setting
        || setting.IsUsual(setting.Read(cluster.SettingOverrides.Active), cluster.Options);
}
