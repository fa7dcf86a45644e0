using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>The paths of executors' sandboxes (src/slave/paths.cpp).</summary>
internal static class SandboxPaths
{
    /// <summary>An agent's flag <c>--work_dir</c>.</summary>
    public const string WorkDirectory = "/var/lib/mesos/agent";

    /// <summary>
    /// Where a container finds its own sandbox: an agent's flag <c>--sandbox_directory</c>.
    /// </summary>
    public const string InContainer = "/mnt/mesos/sandbox";

    /// <summary>The directory on the agent with the sandboxes of all runs of an executor.</summary>
    public static string RunsOf(AgentId agent, FrameworkId framework, ExecutorId executor) =>
        $"{WorkDirectory}/{WireNames.Agents}/{agent.Value}{RunsOf(framework, executor)}";

    /// <summary>The virtual path of an executor's runs in <c>/files</c>. It has no agent id, since
    /// an agent serves only its own sandboxes.</summary>
    public static string RunsOf(FrameworkId framework, ExecutorId executor) =>
        $"/frameworks/{framework.Value}/executors/{executor.Value}/runs";
}
