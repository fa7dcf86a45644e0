namespace MesosMock.Console.Data;

/// <summary>A task's properties as labels and values, in rows below the list of tasks.</summary>
internal static class TaskFacts
{
    public static IReadOnlyList<(string Label, string Value)[]> RowsOf(
        TaskView task, ObservedView? view) =>
    [
        [
            ("framework", DescribeFramework(task, view)),
            ("name", ShortNames.Of(task.Info.Name)),
        ],
        [("resources", task.Resources.Text), .. ProcessOf(task)],
    ];

    /// <summary>An overdue call of the framework that the task waits for; null for none.</summary>
    public static FrameworkWait? FindWait(TaskView task, ObservedView view) =>
        view.FindWait(task.FrameworkId, task.Id) is { } wait && view.IsLong(wait) ? wait : null;

    public static (string Label, string Value)[] ProcessOf(TaskView task)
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

    private static string DescribeFramework(TaskView task, ObservedView? view)
    {
        var id = ShortNames.Of(task.FrameworkId.Value);
        var name = view?.FindFrameworkName(task.FrameworkId);
        return name is null ? id : $"{name}  {id}";
    }
}
