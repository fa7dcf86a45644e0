using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Counts tasks by state (src/master/readonly_handler.cpp, TaskStateSummary). Dropped and gone
/// tasks are not shown.
/// </summary>
internal sealed class TaskTally
{
    private static readonly TaskState[] States =
    [
        TaskState.Staging, TaskState.Starting, TaskState.Running, TaskState.Killing,
        TaskState.Finished, TaskState.Killed, TaskState.Failed, TaskState.Lost, TaskState.Error,
        TaskState.Unreachable,
    ];

    /// <summary>A tally in which every task state has a count of zero.</summary>
    public static readonly TaskTally Empty = new();

    private readonly long[] _counts = new long[Enum.GetValues<TaskState>().Length];

    /// <summary>The IDs of the counted tasks' agents, or of their frameworks.</summary>
    public SortedSet<string> Ids { get; } = new(StringComparer.Ordinal);

    public void Count(TaskState state, string id)
    {
        _counts[(int)state]++;
        Ids.Add(id);
    }

    public void Write(ref JsonOutput json)
    {
        foreach (var state in States)
        {
            Json.Integer(TaskStateCodec.Table.NameOf(state), _counts[(int)state], ref json);
        }
    }
}
