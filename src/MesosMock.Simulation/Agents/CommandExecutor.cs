using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The executor that an agent makes for a command task (src/slave/slave.cpp,
/// Slave::getExecutorInfo).
/// </summary>
internal static class CommandExecutor
{
    /// <summary>
    /// The executor's CPUs on top of the task's, in thousandths (src/slave/constants.hpp,
    /// DEFAULT_EXECUTOR_CPUS).
    /// </summary>
    public const long Cpus = FixedPoint.One / 10;

    /// <summary>The executor's memory on top of the task's, in thousandths of a megabyte:
    /// DEFAULT_EXECUTOR_MEM.</summary>
    public const long Mem = 32 * FixedPoint.One;

    private const int CommandLengthMax = 15;
    private const int CommandLengthCut = 12;

    /// <summary>The executor's time beyond the task's grace period: 1 s to reap, and 1 s to
    /// report.</summary>
    public static readonly TimeSpan ShutdownBuffer = TimeSpan.FromSeconds(2);

    public static ExecutorInfo InfoOf(AgentTaskView task)
    {
        var info = task.Task.Info;
        var id = info.TaskId.Value;
        return new()
        {
            ExecutorId = new(id),
            FrameworkId = task.Task.FrameworkId,
            Name = $"Command Executor (Task: {id}) (Command: {Describe(info.Command)})",
            Source = id,
            Container = info.Container,
            Labels = info.Labels,
            Discovery = info.Discovery,
            ShutdownGracePeriod = ShutdownGraceOf(info),
            Command = new()
            {
                Uris = info.Command?.Uris ?? default,
                Environment = info.Command?.Environment,
                User = info.Command?.User,
                Shell = false,
                Value = "/usr/libexec/mesos/mesos-executor",
                Arguments = ["mesos-executor", "--launcher_dir=/usr/libexec/mesos"],
            },
            Resources =
                [Scalar("cpus", Cpus, task.Task.Role), Scalar("mem", Mem, task.Task.Role)],
        };
    }

    private static DurationInfo? ShutdownGraceOf(TaskInfo task)
    {
        if (task.KillPolicy?.GracePeriod is not { } grace)
        {
            return null;
        }

        var nanoseconds = (Int128)grace.Nanoseconds + ShutdownBuffer.ToDurationInfo().Nanoseconds;
        return new DurationInfo(long.CreateSaturating(nanoseconds));
    }

    private static string Describe(CommandInfo? command)
    {
        if (command is null or { Shell: true })
        {
            return command?.Value is { } line ? $"sh -c '{Cut(line)}'" : "NO COMMAND";
        }

        if (command.Value is not { } file)
        {
            return "NO EXECUTABLE";
        }

        var words = $"{file}, {string.Join(", ", command.Arguments)}";
        return $"[{Cut(words)}]";
    }

    private static string Cut(string text) =>
        text.Length > CommandLengthMax ? text[..CommandLengthCut] + "..." : text;

    private static Resource Scalar(string name, long amount, string role) =>
        WireResources.Scalar(name, amount) with { AllocationInfo = new() { Role = role } };
}
