using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The option that starts the mock from the saved state of a real cluster.</summary>
internal sealed class StateOption
{
    public const string Name = AgentGroupReader.StateFlag;

    /// <summary>The name of the option that also imports the running tasks of a saved
    /// state.</summary>
    public const string Tasks = "--with-tasks";

    private readonly Option<string?> _file = TextOptions.Create(
        Name, "FILE", "Start with the agents of a real cluster: a saved /state of its master.");

    private readonly Option<bool> _tasks = new(Tasks)
    {
        Description = $"With {Name}: its running tasks, too. Their frameworks have not subscribed "
            + "again, as after a master's failover: a scheduler that subscribes with its old id "
            + "finds its tasks. They run until they are killed, or as [[task_rule]] says.",
    };

    // When a changed configuration is reloaded, the saved cluster state is not read again.
    private SavedState? _state;

    public void AddTo(Command command) => command.AddOptions(_file, _tasks);

    /// <summary>Reads the saved cluster state from the file that the option names.</summary>
    /// <returns>The state, or the problem; neither without the option.</returns>
    public (SavedState? State, string? Problem) Read(ParseResult result)
    {
        if (_state is not null)
        {
            return (_state, null);
        }

        var withTasks = result.GetValue(_tasks);
        if (result.GetValue(_file) is not { } path)
        {
            var misuse = withTasks ? $"{_tasks.Name}: needs {Name}" : null;
            return (null, misuse);
        }

        var (state, problem) = ReadFile(path, () => File.OpenRead(path), withTasks, isForRun: true);
        if (problem is not null)
        {
            return (null, $"{Name}: {problem}");
        }

        _state = state;
        return (state, null);
    }

    /// <summary>Reads a saved state.</summary>
    /// <param name="path">The file's name, for messages.</param>
    /// <param name="open">Opens the file.</param>
    /// <param name="withTasks">Whether running tasks are wanted.</param>
    /// <param name="isForRun">Whether a mock starts from the state; otherwise a file is
    /// written.</param>
    public static (SavedState? State, string? Problem) ReadFile(
        string path, Func<Stream> open, bool withTasks = false, bool isForRun = false)
    {
        if (path.Length == 0)
        {
            return (null, "is empty; allowed: the path of a file");
        }

        try
        {
            using var file = open();
            return (SavedState.Read(file, withTasks, isForRun), null);
        }
        catch (FormatException error)
        {
            return (null, $"{path} {error.Message}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable path is reported as the user's error, not as an internal one.
            return (null, $"{path} {InputFile.DescribeError(path, error)}");
        }
    }
}
