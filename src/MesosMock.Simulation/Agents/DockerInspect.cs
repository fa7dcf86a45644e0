using System.Buffers;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// What <c>docker inspect</c> prints of a task's container. TASK_RUNNING carries it as data, and
/// old service discoveries read it (src/docker/executor.cpp, launchTask).
/// </summary>
internal static class DockerInspect
{
    // Docker prints `<` unescaped.
    private static readonly JsonWriterOptions Form = new()
    {
        Indented = true,
        IndentSize = 4,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The data of a Docker task's first TASK_RUNNING; null for other updates.</summary>
    public static Bytes? DataOf(ClusterTask task, TaskState state, Simulator simulator)
    {
        var startsRunning = state == TaskState.Running && task.AgentState != TaskState.Running;
        if (startsRunning && task.Info.Container is { } container && Containers.IsDockerTask(task))
        {
            return Print(task, container, simulator);
        }

        return null;
    }

    private static Bytes Print(ClusterTask task, ContainerInfo container, Simulator simulator)
    {
        var output = new ArrayBufferWriter<byte>(4096);
        using (var json = new Utf8JsonWriter(output, Form))
        {
            json.WriteStartArray();
            new Inspected(task, container, simulator).Write(json);
            json.WriteEndArray();
        }

        output.Write("\n"u8);
        return new(output.WrittenSpan);
    }

    /// <summary>The <c>docker inspect</c> output for one container, with its fields in Docker's
    /// order.</summary>
    private sealed class Inspected(ClusterTask task, ContainerInfo container, Simulator simulator)
    {
        private readonly ContainerStatus _status =
            simulator.Containers.GetOrCreate(task, TaskState.Running);

        private readonly string _network = DockerNetworks.ModeOf(container);
        private readonly string[] _command = CommandOf(task.Info.Command);

        private string ContainerId => _status.ContainerId!.Value; // every container has one

        private string ContainerName => $"mesos-{ContainerId}";

        private string Address => DockerNetworks.HasAddress(_network) ? FindIPv4() ?? "" : "";

        public void Write(Utf8JsonWriter json)
        {
            var started = TextOf(simulator.Now);
            json.WriteStartObject();
            json.WriteString("Id", Digest("docker_id"));
            json.WriteString("Created", started);
            json.WriteString("Path", _command.FirstOrDefault() ?? "");
            json.WriteStrings("Args", _command.Skip(1));
            WriteState(started, json);
            json.WriteString("Image", $"sha256:{Digest("docker_image")}");
            json.WriteString("Name", $"/{ContainerName}");
            json.WriteNumber("RestartCount", 0);
            json.WriteString("Driver", "overlay2");
            json.WriteString("Platform", "linux");
            WriteHostConfig(json);
            WriteConfig(json);
            WriteNetworkSettings(json);
            json.WriteEndObject();
        }

        /// <summary>The container of a saved task may have only an IPv6 address.</summary>
        private string? FindIPv4() => _status.NetworkInfos
            .SelectMany(network => network.IpAddresses)
            .Select(address => address.IpAddress)
            .FirstOrDefault(address => address?.Split('.').Length == 4);

        private void WriteState(string started, Utf8JsonWriter json)
        {
            json.WriteStartObject("State");
            json.WriteString("Status", "running");
            json.WriteBoolean("Running", true);
            json.WriteBoolean("Paused", false);
            json.WriteBoolean("Restarting", false);
            json.WriteBoolean("OOMKilled", false);
            json.WriteBoolean("Dead", false);
            json.WriteNumber("Pid", Containers.ProcessOf(
                simulator.Random.Bits("executor_pid", task.Subject, task.IdUse)));
            json.WriteNumber("ExitCode", 0);
            json.WriteString("Error", "");
            json.WriteString("StartedAt", started);
            json.WriteString("FinishedAt", "0001-01-01T00:00:00Z");
            json.WriteEndObject();
        }

        private void WriteHostConfig(Utf8JsonWriter json)
        {
            json.WriteStartObject("HostConfig");
            json.WriteStrings("Binds", Binds());
            json.WriteString("NetworkMode", _network);
            WritePorts("PortBindings", hostIp: "", json);
            json.WriteBoolean("AutoRemove", false);
            json.WriteBoolean("Privileged", container.Docker?.Privileged ?? false);
            json.WriteNumber("CpuShares", Share("cpus", CommandExecutor.Cpus, unit: 1024));
            json.WriteNumber("Memory", Share("mem", CommandExecutor.Mem, unit: 1 << 20));
            json.WriteEndObject();
        }

        /// <summary>The amount of a resource that the task and its executor have, in Docker's
        /// unit.</summary>
        private long Share(string resource, long ofExecutor, long unit)
        {
            var thousandths = (task.Resources.Scalar(resource) ?? 0) + ofExecutor;
            return thousandths * unit / FixedPoint.One;
        }

        private IEnumerable<string> Binds()
        {
            foreach (var volume in container.Volumes.Where(volume => volume.HostPath is not null))
            {
                var mode = volume.Mode == VolumeMode.Ro ? "ro" : "rw";
                yield return $"{volume.HostPath}:{volume.ContainerPath}:{mode}";
            }

            var runs = SandboxPaths.RunsOf(task.Agent.Id, task.Framework.Id, task.AgentExecutorId);
            yield return $"{runs}/{ContainerId}:{SandboxPaths.InContainer}";
        }

        private void WriteConfig(Utf8JsonWriter json)
        {
            const int ShortIdLength = 12;
            var hostname = _network == DockerNetworks.Host
                ? task.Agent.Hostname
                : container.Hostname ?? Digest("docker_id")[..ShortIdLength];
            var variables = task.Info.Command?.Environment?.Variables ?? [];
            string[] environment =
            [
                .. variables.Select(variable => $"{variable.Name}={variable.Value}"),
                $"MESOS_SANDBOX={SandboxPaths.InContainer}",
                $"MESOS_CONTAINER_NAME={ContainerName}",
                $"MESOS_ALLOCATION_ROLE={task.Role}",
            ];

            json.WriteStartObject("Config");
            json.WriteString("Hostname", hostname);
            json.WriteString("User", "");
            json.WriteStrings("Env", environment);
            json.WriteStrings("Cmd", _command);
            json.WriteString("Image", container.Docker?.Image ?? "");
            json.WriteStartObject("Labels");
            json.WriteEndObject();
            json.WriteEndObject();
        }

        /// <summary>Writes the NetworkSettings of <c>docker inspect</c>. On the bridge network the
        /// address is listed twice, for old clients.</summary>
        private void WriteNetworkSettings(Utf8JsonWriter json)
        {
            json.WriteStartObject("NetworkSettings");
            WritePorts("Ports", "0.0.0.0", json);
            WriteAddress(_network == DockerNetworks.Bridge ? Address : "", json);
            json.WriteStartObject("Networks");
            json.WriteStartObject(_network);
            json.WriteString("NetworkID", Digest("docker_network"));
            WriteAddress(Address, json);
            json.WriteString("GlobalIPv6Address", "");
            json.WriteEndObject();
            json.WriteEndObject();
            json.WriteEndObject();
        }

        private static void WriteAddress(string address, Utf8JsonWriter json)
        {
            var gateway = "";
            var prefixLength = 0;
            if (address.Length > 0)
            {
                var octets = address.Split('.');
                gateway = $"{octets[0]}.{octets[1]}.0.1";
                prefixLength = 16;
            }

            json.WriteString("Gateway", gateway);
            json.WriteString("IPAddress", address);
            json.WriteNumber("IPPrefixLen", prefixLength);
        }

        private void WritePorts(string name, string hostIp, Utf8JsonWriter json)
        {
            json.WriteStartObject(name);
            foreach (var ports in (container.Docker?.PortMappings ?? []).GroupBy(
                port => $"{port.ContainerPort}/{port.Protocol ?? "tcp"}"))
            {
                json.WriteStartArray(ports.Key);
                foreach (var port in ports)
                {
                    json.WriteStartObject();
                    json.WriteString("HostIp", hostIp);
                    json.WriteString("HostPort", $"{port.HostPort}");
                    json.WriteEndObject();
                }

                json.WriteEndArray();
            }

            json.WriteEndObject();
        }

        /// <summary>A timestamp with nanoseconds, as Docker writes it.</summary>
        private static string TextOf(Instant moment)
        {
#pragma warning disable RS0030 // Only the calendar is asked; no clock is read here.
            var ticksMax = DateTimeOffset.MaxValue.Ticks - DateTimeOffset.UnixEpoch.Ticks;
            var ticks = Math.Min(moment.Ticks, ticksMax);
            return DateTimeOffset.UnixEpoch.AddTicks(ticks).ToString(
                "yyyy-MM-ddTHH:mm:ss.fffffff00Z", CultureInfo.InvariantCulture);
#pragma warning restore RS0030
        }

        /// <summary>A Docker-style id of 64 hexadecimal digits, derived deterministically from the
        /// task.</summary>
        private string Digest(string rule)
        {
            const int PartCount = 4;
            var firstDraw = PartCount * task.IdUse;
            var parts = Enumerable.Range(0, PartCount)
                .Select(i => simulator.Random.Bits(rule, task.Subject, firstDraw + i));
            return string.Concat(parts.Select(bits => $"{bits:x16}"));
        }

        private static string[] CommandOf(CommandInfo? command) => command switch
        {
            null => [],
            { Shell: false, Value: { } value } => [value, .. command.Arguments],
            { Shell: false } => [.. command.Arguments],
            _ => ["/bin/sh", "-c", command.Value ?? ""],
        };
    }
}
