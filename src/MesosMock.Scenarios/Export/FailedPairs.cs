using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Finds the tasks of a story that failed together on one agent, which its bug may need.
/// </summary>
/// <param name="actions">The exported actions, the oldest first.</param>
/// <param name="framework">The framework under test.</param>
internal sealed class FailedPairs(IReadOnlyList<DoneAction> actions, FrameworkView framework)
{
    private HashSet<string> HitIds => field ??=
        [.. actions.Where(one => one.FailsTasks).SelectMany(one => one.Facts.Tasks).Select(IdOf)];

    private ILookup<string, TaskView> TasksById =>
        field ??= PastRun.AllTasksOf(framework).ToLookup(task => task.Id.Value);

    /// <returns>Null if each task of the action was alone to fail on its agent.</returns>
    public FailedPair? Find(DoneAction action, ActionStory story)
    {
        var own = action.Facts.Tasks;
        var agents = own.Select(task => task.Agent).ToHashSet();
        if (agents.Count < own.Count)
        {
            return new(own, action.Entry.Time);
        }

        if (action.Parsed.FailsAgents() && FindLateLaunch(agents, story) is { } late)
        {
            return new([.. own, late], action.Entry.Time);
        }

        var pairs = from earlier in action.IsRepeated ? [] : FindOverlapping(action, story)
                    from other in earlier.Facts.Tasks
                    join task in own on other.Agent equals task.Agent
                    where task.Id != other.Id && task.LaunchedAt < earlier.Entry.Time
                    where TasksById.Contains(other.Id)
                    select new FailedPair([.. own, other], earlier.Entry.Time);
        return pairs.LastOrDefault();
    }

    private static string IdOf(TaskIdentity task) => task.Id;

    /// <summary>The earlier actions on tasks from which the framework had yet to recover.</summary>
    private IEnumerable<DoneAction> FindOverlapping(DoneAction action, ActionStory story) => actions
        .TakeWhile(other => other.Entry.Sequence != action.Entry.Sequence)
        .Where(other => story.Overlaps.Contains(other.Entry.Sequence) && other.Parsed.EndsTasks);

    /// <summary>A task that was launched on a failed agent before the master had noticed.</summary>
    private TaskIdentity? FindLateLaunch(HashSet<string> agents, ActionStory story)
    {
        var late = from told in story.Told
                   join agent in agents on told.Agent equals agent
                   where !HitIds.Contains(told.Task)
                   from task in TasksById[told.Task]
                   select new TaskIdentity(told.Task, task.Info.Name, Selector: "")
                   {
                       Agent = agent,
                       LaunchedAt = task.LaunchedAt,
                       IsService = told.IsService,
                       Replica = told.Replica,
                   };
        return late.FirstOrDefault();
    }
}

/// <param name="Tasks">Tasks that failed together, at least two of them on one agent.</param>
/// <param name="Time">When the failure began.</param>
internal sealed record FailedPair(IReadOnlyList<TaskIdentity> Tasks, Instant Time);
