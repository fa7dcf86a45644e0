namespace MesosMock.Configuration;

/// <summary>The differences between two versions of a configuration.</summary>
/// <param name="Live">Changes that apply now, such as <c>log.level: "info" -> "debug"</c>.</param>
/// <param name="Restart">Changes that need a restart.</param>
internal sealed record ConfigurationChanges(
    IReadOnlyList<string> Live, IReadOnlyList<string> Restart)
{
    // Configuration tables whose keys can all change while the mock runs, and single such keys of
    // other tables.
    private static readonly string[] LiveTables =
    [
        "emulation.task_state", "emulation.agent", "fault", "task_rule", "executor_rule",
        "run_tasks",
    ];

    private static readonly string[] LiveKeys =
    [
        "emulation.resources.ratio_lost",
        "emulation.resources.interval",
        "emulation.resources.delay_return",
        "log.level",
        RunTimes.Key,
    ];

    // Configuration keys that are read only when the cluster starts, so a change needs a restart.
    private static readonly string[] FixedKeys =
    [
        "emulation.agent.delay_agent_registration",
    ];

    /// <summary>Compares two versions of a configuration.</summary>
    /// <param name="before">The previous version.</param>
    /// <param name="after">The new version.</param>
    /// <param name="running">The version at startup: a value that equals its startup value needs no
    /// restart.</param>
    public static ConfigurationChanges Between(
        IReadOnlyList<ConfigurationRow> before,
        IReadOnlyList<ConfigurationRow> after,
        IReadOnlyList<ConfigurationRow> running)
    {
        var oldValues = ValuesByPath(before);
        var newValues = ValuesByPath(after);
        var runningValues = ValuesByPath(running);
        List<string> live = [];
        List<string> restart = [];
        foreach (var path in oldValues.Keys.Union(newValues.Keys))
        {
            var oldSetting = oldValues.GetValueOrDefault(path);
            var newSetting = newValues.GetValueOrDefault(path);
            if (oldSetting == newSetting)
            {
                continue;
            }

            var change = $"{path}: {oldSetting.Value ?? "(not set)"} -> "
                + $"{newSetting.Value ?? "(not set)"}";
            var isBackAtStartValue = runningValues.GetValueOrDefault(path) == newSetting;
            if (IsLive(path) || isBackAtStartValue)
            {
                live.Add(change);
            }
            else
            {
                restart.Add(change);
            }
        }

        return new(live, restart);
    }

    private static Dictionary<string, (string Value, int SecretHash)> ValuesByPath(
        IReadOnlyList<ConfigurationRow> rows) =>
        rows.ToDictionary(row => row.Path, row => (row.Value, row.SecretHash));

    private static bool IsLive(string path)
    {
        if (FixedKeys.Contains(path))
        {
            return false;
        }

        return LiveKeys.Contains(path) || LiveTables.Any(table => IsInTable(path, table));
    }

    private static bool IsInTable(string path, string table) =>
        path.StartsWith($"{table}.", StringComparison.Ordinal)
        || path.StartsWith($"{table}[", StringComparison.Ordinal);
}
