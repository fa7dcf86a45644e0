using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>What a task may have in common with its replacement, the surest first.</summary>
internal enum WorkSign
{
    Id,
    Name,
    IdStem,
    NameStem,
    Command,
}

/// <summary>Reads the signs by which a task's replacement is recognised.</summary>
internal static class WorkSigns
{
    // The most live tasks, completed ones and lost ones that are searched for a shared sign.
    private const int TasksMax = 64;
    private const int LostMax = 16;

    // A longer command is no sign, since each comparison would read all of it.
    private const int CommandLengthMax = 4_000;

    public static readonly WorkSign[] All = Enum.GetValues<WorkSign>();

    /// <returns>Empty if the task lacks the sign.</returns>
    public static ReadOnlySpan<char> Of(ClusterTask task, WorkSign sign) => sign switch
    {
        WorkSign.Id => WorkKey.WithoutRetry(task.Id.Value),
        WorkSign.Name => WorkKey.WithoutRetry(task.Info.Name),
        WorkSign.IdStem => WorkKey.StemOf(task.Id.Value),
        WorkSign.NameStem => WorkKey.StemOf(task.Info.Name),
        _ => TextOf(task.Info.Command),
    };

    /// <summary>The signs of a task that no other work of its framework has.</summary>
    /// <param name="task">The task.</param>
    /// <param name="lost">Other tasks that the master may no longer list.</param>
    public static List<(WorkSign Sign, string Text)> FindOwn(
        ClusterTask task, IEnumerable<ClusterTask> lost)
    {
        // A finished task with the same name is an earlier run of a periodic job.
        var finished = task.Framework.CompletedTasks.Take(TasksMax).Where(
            other => other.State == TaskState.Finished && other.Info.Name != task.Info.Name);
        var others = task.Framework.Tasks.Take(TasksMax).Concat(lost.Take(LostMax)).Concat(finished)
            .Where(other => other.Replica != task.Replica)
            .ToList();
        List<(WorkSign, string)> own = [];
        foreach (var sign in All)
        {
            var text = Of(task, sign).ToString();
            if (text is not "" && !others.Exists(other => Has(other, sign, text)))
            {
                own.Add((sign, text));
            }
        }

        return own;
    }

    public static bool Has(ClusterTask task, WorkSign sign, string text)
    {
        // Most tasks differ, which a search shows sooner than a regular expression.
        var whole = sign is WorkSign.Id or WorkSign.IdStem ? task.Id.Value : task.Info.Name;
        var mayHave = sign == WorkSign.Command || whole.Contains(text, StringComparison.Ordinal);
        return mayHave && Of(task, sign).SequenceEqual(text);
    }

    private static string TextOf(CommandInfo? command)
    {
        if (command is null or { Value.Length: > CommandLengthMax })
        {
            return "";
        }

        var length = command.Arguments.Take(CommandLengthMax).Sum(word => word.Length + 1);
        return length > CommandLengthMax ? "" : LargeTasks.DigestOf(command);
    }
}
