namespace MesosMock.Console.Data;

internal static class TaskExplanation
{
    public static (string Title, string Text) Of(
        TaskView task, ClusterView view, IClusterJournal? journal)
    {
        var explanation = journal is null
            ? new JournalExplanation(task.Id.Value, Causes: [], LastEvents: [""])
            : JournalTrail.Explain(task.Id.Value, journal);
        var agent = view.FindAgent(task.AgentId);
        List<string> lines = [];
        if (FindWait(task, view) is { } wait)
        {
            lines.Add(WaitWords.Tell(wait, view.Now));
            lines.Add(WaitWords.Advise(wait, view.Now));
            lines.Add("");
        }

        lines.AddRange(explanation.Causes);
        lines.Add("");
        lines.Add("states, the newest first:");
        var line = new TextLine();
        var stateCount = task.History.Count;
        for (var i = 0; i < stateCount; i++)
        {
            TaskHistory.WriteState(task, i, line.Clear());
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
            .. explanation.LastEvents,
        ]);
        return (explanation.Title, string.Join('\n', lines));
    }

    /// <summary>An overdue action that the task waits for; null for none.</summary>
    public static FrameworkWait? FindWait(TaskView task, ClusterView view) =>
        view.FindWait(task.FrameworkId, task.Id) is { } wait && view.IsLong(wait) ? wait : null;
}
