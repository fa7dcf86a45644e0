using System.Runtime.InteropServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Journal;

/// <summary>Finds the name of a task from its id, which is all that most calls and events have. It
/// remembers the newest tasks that the master does not list, or no longer lists, by id.</summary>
internal sealed class TaskNames
{
    // The older generation is dropped when the newer one has this many tasks, or this many
    // characters in their ids and names.
    private const int GenerationMax = 2_000;
    private const long CharactersMax = 2_000_000;

    private Dictionary<string, string> _newer = [];
    private Dictionary<string, string> _older = [];
    private long _characters;

    public IEnumerable<KeyValuePair<string, string>> Remembered => _newer.Concat(_older);

    public static IEnumerable<TaskInfo> LaunchedBy(AcceptCall accept) =>
        accept.Operations.SelectMany(operation => operation switch
        {
            { Launch: { } launch } => launch.TaskInfos,
            { LaunchGroup: { } group } => group.TaskGroup.Tasks,
            _ => [],
        });

    public void Remember(TaskInfo task)
    {
        if (_newer.Count == GenerationMax || _characters > CharactersMax)
        {
            (_older, _newer) = (_newer, _older);
            _newer.Clear();
            _characters = 0;
        }

        ref var name = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _newer, task.TaskId.Value, out _);
        var added = name is null ? task.TaskId.Value.Length : -name.Length;
        _characters += added + task.Name.Length;
        name = task.Name;
    }

    /// <summary>Adds the name of its task to an entry.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="framework">The task's framework; null if it is not known.</param>
    public JournalEntry AddTo(in JournalEntry entry, Framework? framework)
    {
        if (entry.Task is not { } id)
        {
            return entry;
        }

        var task = framework?.Tasks.Find(new(id)) ?? framework?.UnreachableTasks.Find(new(id));
        var name = task?.Info.Name ?? _newer.GetValueOrDefault(id) ?? _older.GetValueOrDefault(id);
        return entry with { TaskName = name };
    }
}
