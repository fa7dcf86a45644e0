using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Limits the memory of ended tasks, which the master, the judge and the stories keep by count. The
/// oldest large tasks are shortened in place, which reaches all of these histories at once.
/// </summary>
internal sealed class LargeTasks
{
    // The most bytes, in protobuf, of a task that does not count as large.
    private const int UsualMax = 16 << 10;

    // The most bytes of all large tasks that have ended, unless the newest alone has more.
    private const long BytesMax = 32L << 20;

    private const int TextLengthMax = 1_000;

    private readonly Queue<(ClusterTask Task, int Bytes)> _large = new();
    private readonly HashSet<ClusterTask> _counted = [];
    private readonly MessageSizes _sizes = new();
    private long _bytes;

    /// <summary>A command with its arguments. A long one ends in a hash, and gives the same text
    /// before and after it is shortened, so that the judge still finds the task's retry.</summary>
    public static string DigestOf(CommandInfo command)
    {
        var text = TextOf(command);
        return text.Length <= TextLengthMax
            ? text
            : $"{TextLengths.Clip(text, TextLengthMax / 2)}{DeterministicRandom.Subject(text):x}";
    }

    /// <summary>Counts a task that is completed, or has ended while it is unreachable.</summary>
    public void OnEnded(ClusterTask task)
    {
        var bytes = _sizes.Of(task.Info);
        if (bytes <= UsualMax || !_counted.Add(task))
        {
            return;
        }

        _bytes += bytes;
        while (_bytes > BytesMax && _large.TryDequeue(out var oldest))
        {
            _bytes -= oldest.Bytes;
            _counted.Remove(oldest.Task);
            Shorten(oldest.Task);
        }

        _large.Enqueue((task, bytes));
    }

    private void Shorten(ClusterTask task)
    {
        // A task that has returned, or still may, is counted again when it ends.
        var isLive = task.Place switch
        {
            TaskPlace.Completed => false,
            TaskPlace.Unreachable =>
                task.Stage != TaskStage.Ended || task.Agent.TasksLostByMaster.Contains(task),
            _ => !task.IsRefused,
        };
        if (isLive)
        {
            return;
        }

        // The next launch for an executor that still runs is compared with its ExecutorInfo.
        if (task.Executor is { } executor && IsOver(executor))
        {
            executor.Info = Shorten(executor.Info);
        }

        // A master's record has none of these parts (include/mesos/v1/mesos.proto, Task).
        var info = task.Info with
        {
            Data = null,
            Command = KeepWords(task.Info.Command),
            Executor = task.Info.Executor is { } own ? Shorten(own) : null,
        };
        if (_sizes.Of(info) > UsualMax)
        {
            info = info with { Command = KeepBeginning(info.Command) };
        }

        if (_sizes.Of(info) > UsualMax)
        {
            // Differs from Mesos, which keeps the rest of a completed task whatever its size.
            info = KeepIdentity(info);
        }

        if (info.Name != task.Info.Name)
        {
            task.Framework.Succession.Forget(task);
        }

        task.ReplaceInfo(info);
        task.IsShortened = true;
    }

    private static bool IsOver(Executor executor) =>
        executor.Agent.Executors.Find((executor.Framework.Id, executor.Id)) != executor;

    private static ExecutorInfo Shorten(ExecutorInfo info) => new()
    {
        Type = info.Type,
        ExecutorId = info.ExecutorId,
        FrameworkId = info.FrameworkId,
        Command = KeepBeginning(info.Command),
        Resources = info.Resources,
    };

    private static CommandInfo? KeepWords(CommandInfo? command) =>
        command is null ? null : command with { Environment = null, Uris = [] };

    private static CommandInfo? KeepBeginning(CommandInfo? command) =>
        command is not null && TextOf(command).Length > TextLengthMax
            ? new() { User = command.User, Value = DigestOf(command) }
            : KeepWords(command);

    private static string TextOf(CommandInfo command) => command.Arguments.IsEmpty
        ? command.Value ?? ""
        : string.Join('\n', command.Arguments.Prepend(command.Value));

    private static TaskInfo KeepIdentity(TaskInfo info) => new()
    {
        Name = TextLengths.Clip(info.Name, TextLengthMax),
        TaskId = info.TaskId,
        AgentId = info.AgentId,
        Resources = info.Resources,
        Command = info.Command,
        Executor = info.Executor,
    };
}
