using System.Text;
using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;
using MesosMock.Simulation;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Reads frameworks with their executors and running tasks, from <c>/state</c>
/// (src/master/readonly_handler.cpp, FullFrameworkWriter; src/common/http.cpp, json of Task) and
/// from GET_STATE.
/// </summary>
internal sealed class SavedTasks(ImportNotes notes)
{
    private const string Noun = "task";

    /// <summary>The most tasks or agents in one part of an imported state. A large cluster in a
    /// single command would make a line of gigabytes in a record file.</summary>
    public const int PartMax = 1000;

    private const int SharedMax = 10_000;

    private static readonly string AgentIdKey = Encoding.UTF8.GetString(WireNames.AgentId);

    private readonly SavedResources _resources = new(notes, Noun, isForRun: true);
    private readonly Dictionary<string, object> _shared = [];
    private readonly List<FrameworkInfo> _frameworks = [];
    private readonly List<GetExecutorsResponseExecutor> _executors = [];
    private readonly HashSet<(FrameworkId, AgentId, ExecutorId)> _withLostCommand = [];
    private readonly List<TaskRecord> _tasks = [];

    /// <summary>
    /// Drops frameworks and executors without tasks, and tasks without an agent or a framework.
    /// Returns the rest in parts: the frameworks come first, then their tasks.
    /// </summary>
    public IReadOnlyList<GetStateResponse> FinishInParts(IEnumerable<SavedAgent> agents)
    {
        var agentIds = agents.Select(agent => agent.Id).Where(id => id.Length > 0).ToHashSet();
        var homelessCount = _tasks.RemoveAll(task => !agentIds.Contains(task.AgentId.Value));
        notes.Add(Noun, "left out, as its agent is not in the file", homelessCount);

        var idsWithTasks = _tasks.Select(task => task.FrameworkId).ToHashSet();
        var kept = _frameworks
            .Where(framework => idsWithTasks.Contains(framework.Id ?? default))
            .ToArray();
        notes.Add(
            "framework",
            "left out without tasks, as a new master does not know it",
            _frameworks.Count - kept.Length);
        var keptIds = kept.Select(framework => framework.Id ?? default).ToHashSet();
        var orphanCount = _tasks.RemoveAll(task => !keptIds.Contains(task.FrameworkId));
        notes.Add(Noun, "left out, as its framework is not in the file", orphanCount);
        DropRepeatedTasks();
        DropIdleExecutors();
        if (kept.Length == 0)
        {
            return [];
        }

        var frameworks = kept.Select(info => new GetFrameworksResponseFramework
        {
            FrameworkInfo = info,
            Active = false,
            Connected = false,
            Recovered = true,
        });
        var frameworkPart = new GetStateResponse
        {
            GetFrameworks = new() { Frameworks = [.. frameworks] },
            GetExecutors = new() { Executors = [.. _executors] },
        };
        var taskParts = _tasks
            .Chunk(PartMax)
            .Select(part => new GetStateResponse { GetTasks = new() { Tasks = [.. part] } });
        return [frameworkPart, .. taskParts];
    }

    /// <summary>Reads a framework, which may be as large as the whole file.</summary>
    public void ReadFramework(JsonPuller json)
    {
        var members = new Dictionary<string, JsonElement>();
        json.ReadObject(name =>
        {
            switch (name)
            {
                case "tasks":
                    json.ReadItems(Add);
                    break;
                case "executors":
                    json.ReadItems(AddExecutor);
                    break;
                case "unreachable_tasks" or "completed_tasks":
                    notes.LeaveOut(ImportNotes.NounOfList(name), json.SkipAndCountItems());
                    break;
                case "offers" or "inverse_offers":
                    json.Skip();
                    break;
                default:
                    json.ReadValue(value => members[name] = value.Clone());
                    break;
            }
        });
        var framework = members.TryGetValue("framework_info", out var info)
            ? ReadMessage<FrameworkInfo>(info, "framework")
            : InfoOf(members);
        _frameworks.Add(framework);
    }

    /// <summary>Imports a task from the saved state, unless the task has ended.</summary>
    public void Add(JsonElement task)
    {
        if (!EnumNames<TaskState>.TryParse(TextOf(task, "state"), out var state)
            || state.IsTerminal())
        {
            notes.Add(Noun, "ended there, left out");
            return;
        }

        if (state != TaskState.Running)
        {
            notes.Add(Noun, "staging, starting or being killed there, running here");
        }

        var isOfGetState = task.Find("task_id") is not null;
        var record = isOfGetState ? ReadMessage<TaskRecord>(task, "task") : RecordOf(task);
        NoteLeftOut(task, record);
        var resources = ResourcesOf(task);
        _tasks.Add(record with
        {
            State = TaskState.Running,
            Resources = resources,
            Statuses = record.Statuses is [.., var last] ? [last] : [],
        });
    }

    public void AddExecutor(JsonElement executor)
    {
        if (executor.Find("executor_info") is not null)
        {
            _executors.Add(ReadMessage<GetExecutorsResponseExecutor>(executor, "executor"));
            return;
        }

        var read = new GetExecutorsResponseExecutor
        {
            AgentId = new(TextOf(executor, AgentIdKey)),
            ExecutorInfo = new()
            {
                ExecutorId = new(TextOf(executor, "executor_id")),
                FrameworkId = new(TextOf(executor, "framework_id")),
                Name = executor.Find("name")?.Text(),
                Type = EnumNames<ExecutorInfoType>.TryParse(TextOf(executor, "type"), out var type)
                    ? type
                    : null,
                Resources = ResourcesOf(executor),
                Labels = LabelsOf(executor.Find("labels")),
            },
        };
        _executors.Add(read);
        if (executor.Find("command")?.Find("value") is not null)
        {
            _withLostCommand.Add(KeyOf(read));
        }
    }

    private void DropRepeatedTasks()
    {
        var seen = new HashSet<(FrameworkId, TaskId)>();
        var count = _tasks.RemoveAll(task => !seen.Add((task.FrameworkId, task.TaskId)));
        notes.Add(Noun, "left out, as an earlier task has its id", count);
    }

    private void DropIdleExecutors()
    {
        var busy = _tasks
            .Select(task => (task.FrameworkId, task.AgentId, task.ExecutorId ?? default))
            .ToHashSet();
        notes.Add(
            "executor",
            "left out without running tasks, so its resources are free",
            _executors.RemoveAll(executor => !busy.Contains(KeyOf(executor))));
        notes.Add(
            "executor",
            "command left out; import GET_STATE to keep it",
            _withLostCommand.Count(busy.Contains));
    }

    private static (FrameworkId, AgentId, ExecutorId) KeyOf(GetExecutorsResponseExecutor executor)
    {
        var info = executor.ExecutorInfo;
        return (info.FrameworkId ?? default, executor.AgentId, info.ExecutorId);
    }

    private static T ReadMessage<T>(JsonElement json, string noun)
        where T : class, IWireMessage<T> =>
        WireText.Read<T>(json.GetRawText()) ?? throw new FormatException($"has an invalid {noun}");

    private Repeated<Resource> ResourcesOf(JsonElement owner)
    {
        if (owner.Find("resources") is not { } resources)
        {
            return [];
        }

        return _resources.ReadForTask(resources, owner.Find("role")?.Text());
    }

    private void NoteLeftOut(JsonElement task, TaskRecord record)
    {
        if (task.Find("limits") is not null && record.Limits.Count == 0)
        {
            notes.Add(Noun, "limits left out; import GET_STATE to keep them");
        }

        var hasExecutor = !string.IsNullOrEmpty(record.ExecutorId?.Value);
        if (record.User is not null && hasExecutor)
        {
            notes.Add(Noun, "user left out, as it has an executor");
        }

        var lastStatus = task.Find("statuses")?.ItemsOf().LastOrDefault();
        if (lastStatus?.Find("labels") is not null)
        {
            notes.Add(Noun, "labels of its status left out");
        }
    }

    private FrameworkInfo InfoOf(Dictionary<string, JsonElement> members)
    {
        return new()
        {
            Id = new(Text("id") ?? ""),
            Name = Text("name") ?? "",
            User = Text("user") ?? "",
            Principal = Text("principal"),
            Hostname = Text("hostname"),
            WebuiUrl = Text("webui_url"),
            Role = Text("role") == "*" ? null : Text("role"),
            Roles = [.. Items("roles")],
            FailoverTimeout = NumberOf(Member("failover_timeout")) ?? 0,
            Checkpoint = Member("checkpoint")?.ValueKind == JsonValueKind.True,
            Capabilities = [.. Items("capabilities").Select(CapabilityOf)],
            Labels = LabelsOf(Member("labels")),
        };

        JsonElement? Member(string name) => members.TryGetValue(name, out var value) ? value : null;

        string? Text(string name) => Member(name)?.Text();

        IEnumerable<string> Items(string name) =>
            Member(name)?.ItemsOf().Select(item => item.Text()).OfType<string>() ?? [];
    }

    private static FrameworkInfoCapability CapabilityOf(string name) => new()
    {
        Type = EnumNames<FrameworkInfoCapabilityType>.TryParse(name, out var type)
            ? type
            : FrameworkInfoCapabilityType.Unknown,
    };

    private TaskRecord RecordOf(JsonElement task) => new()
    {
        Name = TextOf(task, "name"),
        TaskId = new(TextOf(task, "id")),
        FrameworkId = new(TextOf(task, "framework_id")),
        ExecutorId = ExecutorIdOf(task),
        AgentId = new(TextOf(task, AgentIdKey)),
        State = TaskState.Running,
        Statuses = LastStatusOf(task),
        User = task.Find("user")?.Text(),
        Labels = LabelsOf(task.Find("labels")),
        Discovery = ReadShared<DiscoveryInfo>(task, "discovery"),
        Container = ReadShared<ContainerInfo>(task, "container"),
        HealthCheck = ReadShared<HealthCheck>(task, "health_check"),
    };

    private Repeated<TaskStatusInfo> LastStatusOf(JsonElement task)
    {
        if (task.Find("statuses") is not { } statuses)
        {
            return [];
        }

        return [.. statuses.ItemsOf().TakeLast(1).Select(StatusOf)];
    }

    private TaskStatusInfo StatusOf(JsonElement status) => new()
    {
        TaskId = new(""),
        State = TaskState.Running,
        Timestamp = NumberOf(status.Find("timestamp")),
        Healthy = BooleanOf(status.Find("healthy")),
        ContainerStatus = ReadShared<ContainerStatus>(status, "container_status"),
    };

    private static string TextOf(JsonElement element, string name) =>
        element.Find(name)?.Text() ?? "";

    private static double? NumberOf(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.Number } number ? number.GetDouble() : null;

    private static bool? BooleanOf(JsonElement? value) => value?.ValueKind switch
    {
        null => null,
        JsonValueKind.True => true,
        _ => false,
    };

    private static ExecutorId? ExecutorIdOf(JsonElement task)
    {
        var id = TextOf(task, "executor_id");
        return id.Length > 0 ? new ExecutorId(id) : null;
    }

    private Labels? LabelsOf(JsonElement? labels)
    {
        if (labels is not { } list)
        {
            return null;
        }

        // /state has the labels as a bare list, and the protobuf message wraps that list.
        var json = "{\"labels\":" + list.GetRawText() + "}";
        return ParseShared<Labels>(json, "labels");
    }

    private T? ReadShared<T>(JsonElement owner, string name)
        where T : class, IWireMessage<T> =>
        owner.Find(name) is { } value ? ParseShared<T>(value.GetRawText(), name) : null;

    /// <summary>Tasks of one service share many values, so each value is stored only
    /// once.</summary>
    private T? ParseShared<T>(string json, string name)
        where T : class, IWireMessage<T>
    {
        if (_shared.GetValueOrDefault(json) is T parsedBefore)
        {
            return parsedBefore;
        }

        if (WireText.Read<T>(json) is not { } read)
        {
            notes.LeaveOut(Noun, name);
            return null;
        }

        if (_shared.Count < SharedMax)
        {
            _shared[json] = read;
        }

        return read;
    }
}
