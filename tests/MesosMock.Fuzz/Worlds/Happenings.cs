using MesosMock.Protocol.V1;

namespace MesosMock.Fuzz.Worlds;

/// <summary>Generates the fuzzer's random events for agents, their executors and the
/// master.</summary>
internal sealed class Happenings(World world, Random random)
{
    private readonly OperatorCalls _operators = new(world, random);

    public Command? Next()
    {
        if (world.Simulator.AgentTable.CountEver == 0)
        {
            return null;
        }

        var agent = world.Simulator.AgentTable[random.Next(world.Simulator.AgentTable.CountEver)];
        var id = agent.Id;
        return random.Next(24) switch
        {
            0 or 1 => new Command.BreakAgent(id),
            2 => new Command.LoseAgent(id, "health check timed out"),
            3 or 4 or 5 or 6 => new Command.ReturnAgent(id),
            7 when random.Next(6) == 0 => new Command.UnregisterAgent(id),
            8 when random.Next(6) == 0 => new Command.MarkAgentGone(id),
            9 when random.Next(3) == 0 => new Command.DrainAgent(
                id,
                random.Next(2) == 0 ? TimeSpan.FromSeconds(1) : null,
                random.Next(4) == 0),
            10 => new Command.SetAgentActive(id, random.Next(3) > 0),
            11 or 12 => EndExecutor(agent),
            13 => Message(agent),
            >= 18 => _operators.Next(),
            17 when random.Next(8) == 0 => new Command.Act("master failover"),
            14 or 15 => new Command.Act($"agents {Verb()} agent:{id.Value}"),
            16 => Force(agent),
            _ => null,
        };
    }

    /// <summary>Schedules maintenance of a few agents, or cancels it.</summary>
    public string Schedule()
    {
        var windows = world.Agents
            .Where(_ => random.Next(3) == 0)
            .Select(agent => new Protocol.V1.Maintenance.Window
            {
                MachineIds = [new() { Hostname = agent.Hostname, Ip = agent.Ip }],
                Unavailability = new()
                {
                    Start = new(world.Cluster.Now.UnixNanoseconds),
                    Duration = new(random.NextInt64(1, 100_000_000_000)),
                },
            })
            .DistinctBy(window => window.MachineIds[0])
            .ToArray();
        world.Cluster.Apply(new Command.Operator(new()
        {
            Type = Protocol.V1.Master.CallType.UpdateMaintenanceSchedule,
            UpdateMaintenanceSchedule = new() { Schedule = new() { Windows = [.. windows] } },
        }));
        return $"maintenance of {windows.Length} machines";
    }

    private string Verb() => random.Next(12) switch
    {
        < 4 => "partition --detect 3s --return-after 20s",
        < 7 => "restart",
        < 10 => "heal",
        10 => random.Next(4) switch
        {
            0 => "reconfigure --reboot",
            1 => $"reconfigure --policy additive --resources cpus:{random.Next(1, 99)} --down 1s",
            2 => "reconfigure --reboot --attributes rack:r --hostname h",
            _ => "new-id",
        },
        _ => "kill",
    };

    /// <summary>Forces any task state with any reason, even where Mesos would never combine
    /// them.</summary>
    private Command.Act? Force(Agent agent) =>
        agent.Tasks.Skip(random.Next(3)).FirstOrDefault() is { } task
            ? new Command.Act($"tasks force task:{task.Id.Value} {Any<TaskState>()} "
                + $"--reason {Any<TaskStatusReason>()}")
            : null;

    private string Any<T>()
        where T : struct, Enum => EnumNames<T>.All[random.Next(EnumNames<T>.All.Count)];

    private Command.EndExecutor? EndExecutor(Agent agent) =>
        agent.Tasks.Skip(random.Next(3)).FirstOrDefault() is { } task
            ? new Command.EndExecutor(
                task.Framework.Id, agent.Id, task.AgentExecutorId, random.Next(3) * 256)
            : null;

    private static Command.ExecutorMessage? Message(Agent agent) =>
        agent.Executors.First is { } executor
            ? new Command.ExecutorMessage(executor.Framework.Id, agent.Id, executor.Id, default)
            : null;
}
