namespace MesosMock.Console.Data;

internal static class TaskExplanation
{
    public static (string Title, string Text) Of(
        TaskView task, ClusterView view, IClusterJournal? journal)
    {
        var (question, why) = journal is null
            ? ($"{task.Id.Value}", "")
            : JournalTrail.Explain(task.Id.Value, journal);
        var agent = view.FindAgent(task.AgentId);
        var wait = FindWait(task, view);
        List<string> lines =
        [
            .. wait is null ? []
                : (string[])[WaitWords.Tell(wait, view.Now), WaitWords.Advise(wait, view.Now), ""],
            .. why.Split('\n').TakeWhile(line => line.Length > 0),
            "",
            "states, the newest first:",
        ];
        var line = new TextLine();
        for (var i = 0; TaskHistory.WriteState(task, i, line.Clear()); i++)
        {
            lines.Add($"  {line}");
        }

        TaskHistory.WriteLine(task, view.Now, line.Clear());
        lines.AddRange(
        [
            $"  {line}",
            "",
            $"task id    {task.Id.Value}",
            $"agent      {ShortId.Of(task.AgentId.Value)} {agent?.Hostname}  {task.AgentId.Value}",
            $"role       {task.Role}",
            .. TaskFacts.RowsOf(task, view).SelectMany(row => row)
                .Select(fact => $"{fact.Label,-9}  {fact.Value}"),
            .. why.Split('\n').SkipWhile(text => text.Length > 0),
        ]);
        return (question, string.Join('\n', lines));
    }

    /// <summary>An overdue action that the task waits for; null for none.</summary>
    public static FrameworkWait? FindWait(TaskView task, ClusterView view) =>
        view.FindWait(task.FrameworkId, task.Id) is { } wait && view.IsLong(wait) ? wait : null;
}
