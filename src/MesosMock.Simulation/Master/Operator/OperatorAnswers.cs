using System.Buffers;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Creates the answers about the cluster's state (src/master/readonly_handler.cpp and http.cpp).
/// Pure: to be called outside the simulator, on any thread.
/// </summary>
internal static class OperatorAnswers
{
    /// <summary>Whether an operator call requests cluster state, and so is answered from a
    /// snapshot.</summary>
    /// <param name="asked">The call's type.</param>
    public static bool NeedsSnapshot(CallType? asked) => asked is CallType.GetState
        or CallType.GetAgents or CallType.GetFrameworks or CallType.GetExecutors
        or CallType.GetOperations or CallType.GetTasks or CallType.GetRoles or CallType.GetMaster;

    /// <summary>Answers an operator call that requests cluster state.</summary>
    /// <param name="asked">The call's type.</param>
    /// <param name="cluster">The snapshot to answer from.</param>
    /// <param name="format">How the answer is encoded; see <see cref="Tasks"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The call requests no state.</exception>
    public static Response Of(CallType asked, ClusterView cluster, WireFormat format)
    {
        return asked switch
        {
            CallType.GetState => new()
            {
                Type = ResponseType.GetState,
                GetState = State(cluster, format),
            },
            CallType.GetAgents => new()
            {
                Type = ResponseType.GetAgents,
                GetAgents = Agents(cluster),
            },
            CallType.GetFrameworks => new()
            {
                Type = ResponseType.GetFrameworks,
                GetFrameworks = Frameworks(cluster),
            },
            CallType.GetExecutors => new()
            {
                Type = ResponseType.GetExecutors,
                GetExecutors = Executors(cluster),
            },
            CallType.GetOperations => new()
            {
                Type = ResponseType.GetOperations,
                GetOperations = Operations(cluster),
            },
            CallType.GetTasks => new()
            {
                Type = ResponseType.GetTasks,
                GetTasks = Tasks(cluster, format),
            },
            CallType.GetRoles => new()
            {
                Type = ResponseType.GetRoles,
                GetRoles = Roles(cluster),
            },
            CallType.GetMaster => new()
            {
                Type = ResponseType.GetMaster,
                GetMaster = Master(cluster),
            },
            _ => throw new ArgumentOutOfRangeException(nameof(asked), asked, "asks for no state"),
        };
    }

    /// <summary>The answer to GET_STATE: tasks, executors, frameworks and agents.</summary>
    public static GetStateResponse State(ClusterView cluster, WireFormat format) => new()
    {
        GetTasks = Tasks(cluster, format),
        GetExecutors = Executors(cluster),
        GetFrameworks = Frameworks(cluster),
        GetAgents = Agents(cluster),
    };

    /// <summary>The answer to GET_AGENTS: the registered and the recovered agents.</summary>
    public static GetAgentsResponse Agents(ClusterView cluster)
    {
        return new()
        {
            Agents = [.. StateItems.Agents(cluster)],
            RecoveredAgents = [.. StateItems.RecoveredAgents(cluster)],
        };
    }

    /// <summary>The answer to GET_FRAMEWORKS: the known and the completed frameworks.</summary>
    public static GetFrameworksResponse Frameworks(ClusterView cluster)
    {
        return new()
        {
            Frameworks = [.. StateItems.Frameworks(cluster)],
            CompletedFrameworks = [.. StateItems.CompletedFrameworks(cluster)],
        };
    }

    /// <summary>The answer to GET_EXECUTORS: the executors of the known frameworks.</summary>
    public static GetExecutorsResponse Executors(ClusterView cluster)
    {
        return new() { Executors = [.. StateItems.Executors(cluster)] };
    }

    /// <summary>The answer to GET_OPERATIONS: the operations on registered agents.</summary>
    public static GetOperationsResponse Operations(ClusterView cluster)
    {
        return new()
        {
            Operations =
            [
                .. cluster.Agents.SelectMany(agent => agent.Operations)
                    .Where(cluster.Rights.Sees).Select(ToMessage),
            ],
        };
    }

    /// <summary>The operations on one agent, as the agent reports them.</summary>
    public static Repeated<Operation> OperationsOf(AgentView agent)
    {
        return [.. agent.Operations.Select(ToMessage)];
    }

    /// <summary>
    /// The answer to GET_TASKS. In protobuf, Mesos lists only those tasks of completed frameworks
    /// that the caller may not see (src/master/readonly_handler.cpp, an inverted authorization
    /// filter).
    /// </summary>
    public static GetTasksResponse Tasks(ClusterView cluster, WireFormat format)
    {
        return new()
        {
            Tasks = [.. StateItems.Tasks(cluster, format, framework => framework.Tasks)],
            UnreachableTasks =
                [.. StateItems.Tasks(cluster, format, framework => framework.UnreachableTasks)],
            CompletedTasks =
                [.. StateItems.Tasks(cluster, format, framework => framework.CompletedTasks)],
        };
    }

    /// <summary>The answer to GET_ROLES: the roles, sorted by name.</summary>
    public static GetRolesResponse Roles(ClusterView cluster)
    {
        return new() { Roles = [.. cluster.Rights.Filter(cluster.Roles).Select(RoleMessage.Of)] };
    }

    /// <summary>The answer to GET_MASTER.</summary>
    public static GetMasterResponse Master(ClusterView cluster)
    {
        return new()
        {
            MasterInfo = cluster.Master.Info,
            StartTime = cluster.Master.StartedAt.UnixSeconds,
            ElectedTime = cluster.Master.ElectedAt.UnixSeconds,
        };
    }

    private static Operation ToMessage(OperationView operation) => new()
    {
        FrameworkId = operation.FrameworkId,
        AgentId = operation.AgentId,
        Info = operation.Info,
        LatestStatus = operation.LatestStatus,
        Statuses = operation.LatestStatus.State == OperationState.Pending
            ? []
            : [operation.LatestStatus],
        Uuid = operation.Uuid,
    };
}

/// <summary>Operator API answers that grow with the cluster, written in parts. Pure: to be called
/// outside the simulator, on any thread.</summary>
internal static class LargeAnswers
{
    /// <summary>The body of a large operator API answer; null for calls whose answers are
    /// small.</summary>
    /// <param name="asked">The call's type.</param>
    /// <param name="cluster">The snapshot to answer from.</param>
    /// <param name="format">How the answer is encoded.</param>
    public static AnswerPart.Message? Of(
        CallType asked, ClusterView cluster, WireFormat format) => asked switch
        {
            CallType.GetState => State(cluster, format),
            CallType.GetTasks => Tasks(cluster, format),
            CallType.GetExecutors => Executors(cluster),
            CallType.GetFrameworks => Frameworks(cluster),
            CallType.GetAgents => Agents(cluster),
            _ => null,
        };

    /// <summary>The body of SUBSCRIBED, the first event of an operator's stream.</summary>
    public static AnswerPart.Message Subscribed(ClusterView cluster, WireFormat format)
    {
        return new(
            "subscribed",
            State(cluster, format),
            new AnswerPart.Number(
                "heartbeat_interval_seconds",
                cluster.Options.HeartbeatInterval.TotalSeconds));
    }

    /// <summary>The body of the answer to GET_METRICS.</summary>
    public static AnswerPart.Message Metrics(IEnumerable<MetricGroup> groups) => new(
        "get_metrics",
        AnswerPart.Items.Of(
            "metrics",
            MetricGroup.Sort(groups).Select(metric => new Metric
            {
                Name = metric.Prefix + metric.Name,
                Value = metric.Value,
            })));

    private static AnswerPart.Message State(ClusterView cluster, WireFormat format) => new(
        "get_state",
        Tasks(cluster, format),
        Executors(cluster),
        Frameworks(cluster),
        Agents(cluster));

    private static AnswerPart.Message Tasks(ClusterView cluster, WireFormat format)
    {
        return new(
            "get_tasks",
            List("tasks", framework => framework.Tasks),
            List("unreachable_tasks", framework => framework.UnreachableTasks),
            List("completed_tasks", framework => framework.CompletedTasks));

        AnswerPart.Items List(string name, Func<FrameworkView, IEnumerable<TaskView>> tasksOf) =>
            AnswerPart.Items.Of(
                name, StateItems.TaskViews(cluster, format, tasksOf), TaskMessage.Of);
    }

    private static AnswerPart.Message Executors(ClusterView cluster) => new(
        "get_executors", AnswerPart.Items.Of("executors", StateItems.Executors(cluster)));

    private static AnswerPart.Message Frameworks(ClusterView cluster) => new(
        "get_frameworks",
        AnswerPart.Items.Of("frameworks", StateItems.Frameworks(cluster)),
        AnswerPart.Items.Of("completed_frameworks", StateItems.CompletedFrameworks(cluster)));

    private static AnswerPart.Message Agents(ClusterView cluster) => new(
        "get_agents",
        AnswerPart.Items.Of("agents", cluster.Agents, agent => StateItems.Agent(agent, cluster)),
        AnswerPart.Items.Of("recovered_agents", StateItems.RecoveredAgents(cluster)));
}

/// <summary>
/// A field of a large answer. Its items are created while they are written, so that they are never
/// all in memory.
/// </summary>
internal abstract class AnswerPart
{
    private AnswerPart(string name) => Name = name;

    /// <summary>The field's name on the wire.</summary>
    public string Name { get; }

    /// <summary>A protobuf message of a large answer, whose fields are parts, in the order of its
    /// JSON form.</summary>
    public sealed class Message : AnswerPart
    {
        internal Message(string name, params IReadOnlyList<AnswerPart> fields)
            : base(name) => Fields = fields;

        /// <summary>The fields of the protobuf message.</summary>
        public IReadOnlyList<AnswerPart> Fields { get; }
    }

    /// <summary>A numeric field of a large answer.</summary>
    public sealed class Number : AnswerPart
    {
        internal Number(string name, double value)
            : base(name) => Value = value;

        /// <summary>The value of the numeric field.</summary>
        public double Value { get; }
    }

    /// <summary>A repeated field, written even if it is empty.</summary>
    public sealed class Items : AnswerPart
    {
        private readonly Action<object, WireFormat, IBufferWriter<byte>> _write;

        private Items(
            string name,
            IEnumerable<object> sources,
            Action<object, WireFormat, IBufferWriter<byte>> write)
            : base(name)
        {
            Sources = sources;
            _write = write;
        }

        /// <summary>The objects from which the repeated field's items are made; every enumeration
        /// gives equal objects.</summary>
        public IEnumerable<object> Sources { get; }

        /// <summary>Converts a source object to an item of the repeated field and serializes it.
        /// Any thread may call it.</summary>
        public void Write(object source, WireFormat format, IBufferWriter<byte> output) =>
            _write(source, format, output);

        internal static Items Of<T>(string name, IEnumerable<T> items)
            where T : class, IWireMessage<T> => Of(name, items, make: static item => item);

        internal static Items Of<TSource, T>(
            string name, IEnumerable<TSource> sources, Func<TSource, T> make)
            where TSource : class
            where T : IWireMessage<T>
        {
            return new Items(name, sources, WriteItem);

            void WriteItem(object source, WireFormat format, IBufferWriter<byte> output)
            {
                var item = make((TSource)source);
                WireCodec.Write(item, format, output);
            }
        }
    }
}
