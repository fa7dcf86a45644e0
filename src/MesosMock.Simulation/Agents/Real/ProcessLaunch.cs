using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The program, the sandbox and the environment of a command or a custom executor
/// (src/slave/slave.cpp, executorEnvironment; src/launcher/executor.cpp, CommandExecutor::launch).
/// </summary>
internal sealed class ProcessLaunch
{
    private readonly Simulator _simulator;
    private readonly ClusterTask _task;
    private readonly CommandInfo _command;

    public ProcessLaunch(RealProcess process, Simulator simulator)
    {
        _simulator = simulator;
        _task = process.First;
        _command = WithProgramName(CommandOf(_task)!); // a task without one is simulated
        var sandbox = SandboxOf(_task, simulator);
        Program = ProgramOf(_command, sandbox, VariablesOf(sandbox));
    }

    public ProgramLaunch Program { get; }

    public IReadOnlyList<FileFetch> Fetches =>
    [
        .. _command.Uris.Select(
            uri => new FileFetch(uri.Value, uri.OutputFile, uri.Executable ?? false, uri.Extract)),
    ];

    /// <summary>
    /// The command executor, and so its container, outlives the command by a second. Over HTTP it
    /// only waits for the agent's acknowledgement (src/launcher/executor.cpp, reaped).
    /// </summary>
    public TimeSpan Linger => _task.Executor is null && !_task.Agent.Flags.HasHttpCommandExecutor
        ? TimeSpan.FromSeconds(1)
        : TimeSpan.Zero;

    /// <summary>Why an agent would not start the process (src/secret/resolver.cpp); null if it
    /// would.</summary>
    public string? Problem
    {
        get
        {
            var variables = _command.Environment?.Variables ?? [];
            var hasReference = variables.Any(variable => variable.Secret?.Reference is not null);
            return hasReference ? "Default secret resolver cannot resolve references" : null;
        }
    }

    /// <summary>What has to be started for a task: its custom executor, or its own command.
    /// </summary>
    public static CommandInfo? CommandOf(ClusterTask task) =>
        task.Executor is { IsDefault: false } executor ? executor.Info.Command : task.Info.Command;

    /// <summary>Builds the program to launch for a CommandInfo, with inherited environment
    /// variables and its own.</summary>
    public static ProgramLaunch ProgramOf(
        CommandInfo command, string sandbox, IEnumerable<KeyValuePair<string, string>> inherited)
    {
        var environment = inherited.ToList();
        foreach (var variable in command.Environment?.Variables ?? [])
        {
            var text = variable.Secret?.Value is { } secret
                ? Encoding.UTF8.GetString(secret.Data.Span)
                : variable.Value;
            environment.Add(KeyValuePair.Create(variable.Name, text ?? ""));
        }

        var value = command.Value ?? "";
        if (command.Shell)
        {
            return new ProgramLaunch("/bin/sh", ["sh", "-c", value], sandbox, environment);
        }

        string[] arguments = command.Arguments.IsEmpty ? [value] : [.. command.Arguments];
        return new ProgramLaunch(value, arguments, sandbox, environment);
    }

    /// <summary>The sandbox of a task's executor. This call also gives the task its
    /// container.</summary>
    public static string ExecutorSandboxOf(ClusterTask task, Simulator simulator)
    {
        var container = simulator.Containers.GetOrCreate(task, TaskState.Running);
        var id = container.ContainerId!; // each container has one
        var executorContainerId = id.Parent ?? id;
        var runs = SandboxPaths.RunsOf(task.Framework.Id, task.AgentExecutorId);
        return $"{simulator.Options.WorkDirectory}/{WireNames.Agents}/{task.Agent.Id.Value}"
            + $"{runs}/{executorContainerId.Value}";
    }

    /// <summary>A task's sandbox path; for a task in a group it is inside the default executor's
    /// sandbox (src/slave/containerizer/mesos/paths.cpp, getSandboxPath).</summary>
    public static string SandboxOf(ClusterTask task, Simulator simulator)
    {
        var executorSandbox = ExecutorSandboxOf(task, simulator);
        return task.Executor is { IsDefault: true }
            ? $"{executorSandbox}/containers/{task.Container?.ContainerId?.Value}"
            : executorSandbox;
    }

    /// <summary>Docker uses the CommandInfo's value as the entrypoint, and all arguments follow it
    /// (src/docker/docker.cpp, Docker::RunOptions::create).</summary>
    private CommandInfo WithProgramName(CommandInfo command)
    {
        var container = _task.Executor is { IsDefault: false } executor
            ? executor.Info.Container
            : _task.Info.Container;
        return container?.Type == ContainerInfoType.Docker
            ? command with { Arguments = [command.Value ?? "", .. command.Arguments] }
            : command;
    }

    private IEnumerable<KeyValuePair<string, string>> VariablesOf(string sandbox)
    {
        yield return new("MESOS_SANDBOX", sandbox);
        yield return new("PWD", sandbox);
        if (_task.Executor is null or { IsDefault: true })
        {
            yield return new("MESOS_ALLOCATION_ROLE", _task.Role);
        }

        if (_task.Executor is { IsDefault: true })
        {
            // src/launcher/default_executor.cpp, _launchGroup.
            yield return new("MESOS_CONTAINER_IP", _task.Agent.Ip);
            yield break;
        }

        foreach (var (name, value) in VariablesOfExecutor(sandbox))
        {
            yield return new(name, value);
        }
    }

    private IEnumerable<(string Name, string Value)> VariablesOfExecutor(string sandbox)
    {
        var agent = _task.Agent;
        var listener = agent.Listener!; // the agents of real tasks listen
        var ip = listener.Ip is "0.0.0.0" or "::" ? "127.0.0.1" : listener.Ip;
        var host = ip.Contains(':') ? $"[{ip}]" : ip;
        var endPoint = $"{host}:{listener.Port}";
        var checkpoints = _task.Framework.Info.Checkpoint;
        yield return ("LIBPROCESS_IP", ip);
        yield return ("LIBPROCESS_PORT", "0");
        yield return ("MESOS_AGENT_ENDPOINT", endPoint);
        yield return ("MESOS_CHECKPOINT", checkpoints ? "1" : "0");
        yield return ("MESOS_DIRECTORY", sandbox);
        yield return ("MESOS_EXECUTOR_ID", _task.AgentExecutorId.Value);
        yield return (
            "MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD",
            MasterFlags.Print(Executors.ShutdownGraceOf(_task.Executor, agent)));
        yield return ("MESOS_FRAMEWORK_ID", _task.Framework.Id.Value);
        yield return (
            "MESOS_HTTP_COMMAND_EXECUTOR", agent.Flags.HasHttpCommandExecutor ? "1" : "0");
        yield return (WireNames.AgentIdVariable, agent.Id.Value);
        yield return (WireNames.AgentProcessVariable, $"{WireNames.AgentProcess}@{endPoint}");
        if (checkpoints)
        {
            yield return ("MESOS_RECOVERY_TIMEOUT", MasterFlags.Print(agent.Flags.RecoveryTimeout));
            yield return (
                "MESOS_SUBSCRIPTION_BACKOFF_MAX",
                MasterFlags.Print(agent.Flags.ExecutorReregistrationTimeout));
        }

        if (_simulator.Options.HasTls)
        {
            yield return ("LIBPROCESS_SSL_ENABLED", "true");
        }
    }
}
