using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>Opens the page that describes what the board's cursor is on.</summary>
internal sealed class BoardDescription(ObservedView view, ConsoleContext context)
{
    // The page of a group lists at most this many agents.
    private const int ListedMax = 1_000;

    /// <param name="cursor">The cursor.</param>
    /// <param name="group">The group whose label it is on; null for none.</param>
    /// <returns>False if the master no longer knows the subject.</returns>
    public bool TryOpen(BoardCursor cursor, BoardGroup? group)
    {
        var target = cursor.Target;
        var id = new FrameworkId(target.Name);
        if (cursor.Task is { } task)
        {
            TaskDescription.Open(task, view, context);
        }
        else if (target.Agent is { } agent)
        {
            Explanations.OfAgent(agent.View, view, context);
        }
        else if (group is not null)
        {
            context.Open(new TextPage(group.Title, List(group.Targets)));
        }
        else if (target.Kind == BoardKind.Jobs && FrameworkLine.FindJobs(id, view) is { } jobs)
        {
            context.Open(JobsPage.Of(jobs));
        }
        else if (view.FindFramework(id) is { } framework)
        {
            Explanations.OfFramework(framework, view, context);
        }
        else
        {
            return false;
        }

        return true;
    }

    private static string List(AgentView[] agents)
    {
        List<string> lines = [];
        foreach (var agent in agents.Take(ListedMax))
        {
            var condition = AgentConditions.WordOf(agent.Condition);
            var tasks = Counts.Of(agent.Tasks.Count + agent.UnknownTaskCount, "task");
            lines.Add($"{ShortId.Of(agent.Id.Value)}  {agent.Hostname}  {condition}, {tasks}");
        }

        if (agents.Length > ListedMax)
        {
            lines.Add($"and {agents.Length - ListedMax:N0} more");
        }

        return string.Join('\n', lines);
    }
}
