namespace MesosMock.Console.Commands;

internal static class TaskDescription
{
    public static void Open(TaskView task, ObservedView view, ConsoleContext context)
    {
        var page = new DescriptionPage($"task {task.Label.Text}");
        AddFacts(task, view, page);
        Explanations.AddFindings(page, [.. FindingText.About(task, view)], view, context);

        var explanation = JournalTrail.Explain(task.Id.Value, context.Sources.Journal);
        page.AddSection("Cause", explanation.Causes);
        page.AddSection("States", StatesOf(task, view.Now));
        page.AddSection("Events", explanation.Events.Select(JournalTrail.LineOf));
        page.AddSection("Framework's output", OutputLines.Naming(task, view));
        context.Open(page);
    }

    private static void AddFacts(TaskView task, ObservedView view, DescriptionPage page)
    {
        var framework = view.FindFrameworkName(task.FrameworkId);
        var labels = task.Info.Labels?.Items ?? [];
        page.AddFact("Name", task.Info.Name);
        page.AddFact("Id", task.Id.Value);
        page.AddFact("State", StateOf(task, view));
        if (task.Statuses is [.., var status])
        {
            page.AddFact("Reason", status.Reason is { } reason ? TaskStateText.WordOf(reason) : "");
            page.AddFact("Message", status.Message);
        }

        if (TaskFacts.FindWait(task, view) is { } wait)
        {
            var words = ShortNames.Of(WaitWords.Tell(wait, view.Now));
            page.AddFact("Waiting", words, WaitWords.Advise(wait, view.Now));
        }

        page.AddFact("Framework", $"{framework}  {task.FrameworkId.Value}".TrimStart());
        page.AddFact("Agent", $"{view.FindAgent(task.AgentId)?.Hostname}  {task.AgentId.Value}");
        page.AddFact("Role", task.Role);
        page.AddFact("Resources", task.Resources.Text);
        page.AddFact("Executor", task.ExecutorId?.Value);
        page.AddFact("Command", task.Info.Command?.Value);
        page.AddFact("Process", TaskFacts.ProcessOf(task).Select(fact => fact.Value));
        page.AddFact("Labels", labels.Select(label => $"{label.Key}={label.Value}"));

        var age = SpanText.Rough(view.Now - task.LaunchedAt);
        page.AddFact("Launched", $"{JournalTrail.TimeOf(task.LaunchedAt):HH:mm:ss.fff}, {age} ago");
    }

    private static string StateOf(TaskView task, ObservedView view)
    {
        var state = TaskStateText.WordOf(task.State);
        if (UnconfirmedTasks.Explain(task, view) is { } doubt)
        {
            return $"last {state}, {doubt}";
        }

        if (view.IsUnknown(task))
        {
            return $"{state}, {TaskStateText.UnknownToMaster} until its agent reregisters";
        }

        return TaskStateText.IsUnhealthy(task) ? $"{state}, unhealthy" : state;
    }

    /// <summary>A line with the duration of each of the task's states, then a line per state,
    /// oldest first.</summary>
    private static IEnumerable<string> StatesOf(TaskView task, Instant now)
    {
        var line = new TextLine();
        TaskHistory.WriteLine(task, now, line);
        yield return line.ToString();
        for (var i = task.History.Count - 1; i >= 0; i--)
        {
            TaskHistory.WriteState(task, i, line.Clear());
            yield return line.ToString();
        }
    }
}
