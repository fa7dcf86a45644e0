namespace MesosMock.EndToEndTests.Tasks;

/// <summary>What the tests expect of tasks, and how the tests make tasks short-lived.</summary>
internal static class Lives
{
    /// <summary>Configuration for short-lived tasks; more TOML keys about tasks may be
    /// appended.</summary>
    public const string ShortLives =
        """
        [master]
        allocation_interval = "20ms"
        [emulation.task_state]
        delay_task_starting = 0.02
        delay_task_next_state = 0.05

        """;

    /// <summary>The states of a task that finishes successfully.</summary>
    public static readonly string[] Good =
        ["TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"];

    /// <summary>Task ids that no two frameworks have in common.</summary>
    public static string[] Ids(string framework, int count) =>
        [.. Enumerable.Range(0, count).Select(number => $"{framework}-{number}")];
}
