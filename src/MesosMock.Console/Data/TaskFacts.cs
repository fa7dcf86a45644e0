namespace MesosMock.Console.Data;

/// <summary>
/// A task's properties as labels and values: a row each under the list of tasks, and a line each on
/// the page of one task. A fact that is added here appears in both.
/// </summary>
internal static class TaskFacts
{
    public static IReadOnlyList<(string Label, string Value)[]> RowsOf(
        TaskView task, ClusterView? view) =>
    [
        [
            ("framework", DescribeFramework(task, view)),
            ("name", task.Info.Name),
        ],
        [("resources", task.Resources.Text), .. ProcessOf(task)],
    ];

    private static (string Label, string Value)[] ProcessOf(TaskView task)
    {
        if (task.Process is not { } process)
        {
            return [];
        }

        if (process.Id is not { } id || !task.HoldsResources)
        {
            return [("process", "none now")];
        }

        var text = process.IsPaused ? $"{id}, paused" : $"{id}";
        return [("process", text)];
    }

    private static string DescribeFramework(TaskView task, ClusterView? view)
    {
        var id = task.FrameworkId.Value;
        var framework = view?.FindFramework(task.FrameworkId);
        return framework is null ? id : $"{framework.Info.Name}  {id}";
    }
}
