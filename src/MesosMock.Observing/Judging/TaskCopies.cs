using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>One of several running tasks that do the same work.</summary>
/// <param name="Framework">The id under which its framework has launched it.</param>
/// <param name="Task">The task.</param>
/// <param name="Agent">Its agent.</param>
/// <param name="Name">Its name.</param>
/// <param name="Work">A number that it shares with the other copies of its work.</param>
internal sealed record TaskCopy(
    FrameworkId Framework, TaskId Task, AgentId Agent, string Name, int Work);

/// <summary>Lists the tasks behind a judge's finding that work runs twice.</summary>
internal static class TaskCopies
{
    /// <summary>The most tasks that are listed. One more shows that there are others.</summary>
    public const int CopiesMax = 1_000;

    /// <param name="judge">The judge.</param>
    /// <param name="newest">The judge's framework, under its newest id.</param>
    public static TaskCopy[] List(Judge judge, Framework newest)
    {
        var groups = judge.Problem is { Kind: ProblemKind.NewId }
            ? FindLeftBehind(judge, newest)
            : FindNamed(judge);
        var copies =
            from work in groups.Where(tasks => tasks.Count > 1).Index()
            from task in work.Item
            select new TaskCopy(
                task.Framework.Id, task.Id, task.Agent.Id, task.Info.Name, work.Index);
        return [.. copies.Take(CopiesMax + 1)];
    }

    private static IEnumerable<List<ClusterTask>> FindNamed(Judge judge)
    {
        IReadOnlyList<string> named = judge.Problem is { Damage: Damage.Twice } twice
            ? twice.Tasks
            : [];
        var all = (judge.Steady?.Services.Copies ?? [])
            .Select(tasks => tasks.Select(task => task.Id.Value))
            .ToList();
        var groups = all is [] ? [named] : all;
        return groups.Select(ids => ids.Select(id => judge.Framework.Tasks.Find(new TaskId(id)))
            .OfType<ClusterTask>()
            .Where(Steadiness.IsLive)
            .ToList());
    }

    /// <summary>The services of the old id, with those of the same names under the new id.
    /// </summary>
    private static IEnumerable<List<ClusterTask>> FindLeftBehind(Judge judge, Framework newest)
    {
        var services = judge.Framework.Tasks.Union(newest.Tasks)
            .Where(task => Steadiness.IsLive(task) && judge.IsService(task));
        return services.GroupBy(task => task.Info.Name)
            .Where(tasks => tasks.DistinctBy(task => task.Framework.Id).Count() > 1)
            .Select(tasks => tasks.ToList());
    }
}
