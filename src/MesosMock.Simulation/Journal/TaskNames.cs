using System.Collections;
using System.Runtime.InteropServices;
using MesosMock.Protocol;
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

    // The size of the table of labels. When it fills, more labels have the digits of a twin.
    private const int LabelBits = 1 << 20;

    private Dictionary<string, TaskLabel> _newer = [];
    private Dictionary<string, TaskLabel> _older = [];
    private long _characters;
    private BitArray? _takenLabels;

    public IEnumerable<TaskLabel> Remembered => _newer.Values.Concat(_older.Values);

    /// <summary>Unlike <see cref="LaunchedTasks"/>, this has the tasks of an operation whose type
    /// is wrong, too.</summary>
    public static Repeated<TaskInfo> LaunchedBy(AcceptCall accept) =>
        accept.Operations is [{ Launch: { } only }]
            ? only.TaskInfos
            : accept.Operations
                .SelectMany(one => one.Launch?.TaskInfos ?? one.LaunchGroup?.TaskGroup.Tasks ?? [])
                .ToRepeated();

    /// <summary>Takes the label of a new task.</summary>
    /// <returns>Whether an earlier task may have the same one.</returns>
    public bool TakeLabel(TaskInfo task)
    {
        var label = new TaskLabel(task.TaskId.Value, task.Name);
        if (!label.HasRandomId)
        {
            return false;
        }

        var hash = StableHash.Add(StableHash.Seed, task.Name);
        hash = StableHash.Add(hash, label.Id[..TaskLabel.Digits]);
        var place = (hash ^ (hash >>> 16)) & (LabelBits - 1);
        _takenLabels ??= new(LabelBits);
        var hasTwin = _takenLabels[place];
        _takenLabels[place] = true;
        if (hasTwin)
        {
            Remember(label with { HasTwin = true });
        }

        return hasTwin;
    }

    public void Remember(TaskInfo task) => Remember(new TaskLabel(task.TaskId.Value, task.Name));

    public void Remember(TaskLabel task)
    {
        if (_newer.Count == GenerationMax || _characters > CharactersMax)
        {
            (_older, _newer) = (_newer, _older);
            _newer.Clear();
            _characters = 0;
        }

        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _newer, task.Id, out var wasKnown);
        var added = wasKnown ? -(known.Name?.Length ?? 0) : task.Id.Length;
        _characters += added + (task.Name?.Length ?? 0);
        known = task;
    }

    /// <summary>The label of a task, without a name if that is not known.</summary>
    /// <param name="id">The task's id.</param>
    /// <param name="framework">The task's framework; null if it is not known.</param>
    public TaskLabel Find(string id, Framework? framework = null)
    {
        var task = framework?.Tasks.Find(new(id)) ?? framework?.UnreachableTasks.Find(new(id));
        if (task is not null)
        {
            return task.Label;
        }

        var isKnown = _newer.TryGetValue(id, out var label) || _older.TryGetValue(id, out label);
        return isKnown ? label : new(id);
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

        var label = Find(id, framework);
        return entry with { TaskName = label.Name, TaskHasTwin = label.HasTwin };
    }
}
