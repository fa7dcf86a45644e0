using System.Text;
using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;
using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Reads frameworks with their executors and running tasks, from <c>/state</c>
/// (src/master/readonly_handler.cpp, FullFrameworkWriter; src/common/http.cpp, json of Task) and
/// from GET_STATE.
/// </summary>
internal sealed class SavedTasks(ImportNotes notes)
{
    private const string Noun = "task";

    /// <summary>One command with a whole large cluster would be a line of gigabytes in a record.
    /// </summary>
    public const int PartMax = 1000;

    private const int SharedMax = 10_000;

    private static readonly string AgentIdKey = Encoding.UTF8.GetString(WireNames.AgentId);

    private readonly SavedResources _resources = new(notes, Noun, isForRun: true);
    private readonly Dictionary<string, object> _shared = [];
    private readonly List<FrameworkInfo> _frameworks = [];
    private readonly List<GetExecutorsResponseExecutor> _executors = [];
    private readonly List<TaskRecord> _tasks = [];

    /// <summary>The state in parts: the frameworks come first, then their tasks.</summary>
    public IReadOnlyList<GetStateResponse> Parts()
    {
        var ids = _tasks.Select(task => task.FrameworkId).ToHashSet();
        var kept = _frameworks.Where(framework => ids.Contains(framework.Id ?? default)).ToArray();
        notes.Add(
            "framework",
            "left out without tasks, as a new master does not know it",
            _frameworks.Count - kept.Length);
        var known = kept.Select(framework => framework.Id ?? default).ToHashSet();
        var lost = _tasks.RemoveAll(task => !known.Contains(task.FrameworkId));
        notes.Add(Noun, "left out, as its framework is not in the file", lost);
        var first = new GetStateResponse
        {
            GetFrameworks = new()
            {
                Frameworks = [.. kept.Select(info => new GetFrameworksResponseFramework
                {
                    FrameworkInfo = info,
                    Active = false,
                    Connected = false,
                    Recovered = true,
                })],
            },
            GetExecutors = new() { Executors = [.. _executors] },
        };
        return kept.Length == 0
            ? []
            : [first, .. _tasks.Chunk(PartMax).Select(part => new GetStateResponse
            {
                GetTasks = new() { Tasks = [.. part] },
            })];
    }

    /// <summary>Reads a framework, which may be as large as the whole file.</summary>
    public void ReadFramework(JsonPuller json)
    {
        var members = new Dictionary<string, JsonElement>();
        json.Object(name =>
        {
            switch (name)
            {
                case "tasks":
                    json.Each(Add);
                    break;
                case "executors":
                    json.Each(AddExecutor);
                    break;
                case "unreachable_tasks" or "completed_tasks":
                    notes.LeaveOut(name[..^1].Replace('_', ' '), json.Count());
                    break;
                case "offers" or "inverse_offers":
                    json.Skip();
                    break;
                default:
                    json.Take(value => members[name] = value.Clone());
                    break;
            }
        });
        _frameworks.Add(members.TryGetValue("framework_info", out var info)
            ? WireText.Read<FrameworkInfo>(info.GetRawText())
                ?? throw new FormatException("has an invalid framework")
            : InfoOf(members));
    }

    /// <summary>Adds a task if it has not ended.</summary>
    public void Add(JsonElement task)
    {
        if (!EnumNames<TaskState>.TryParse(task.Find("state")?.Text() ?? "", out var state)
            || state.IsTerminal())
        {
            notes.Add(Noun, "ended there, left out");
            return;
        }

        if (state != TaskState.Running)
        {
            notes.Add(Noun, "on its way to another state there, running here");
        }

        var read = task.Find("task_id") is null ? RecordOf(task)
            : WireText.Read<TaskRecord>(task.GetRawText())
                ?? throw new FormatException("has an invalid task");
        NoteLeftOut(task, read);
        var resources = task.Find("resources") is { } given
            ? _resources.OfTask(given, task.Find("role")?.Text())
            : [];
        _tasks.Add(read with
        {
            State = TaskState.Running,
            Resources = resources,
            Statuses = read.Statuses is [.., var last] ? [last] : [],
        });
    }

    /// <summary>Adds an executor.</summary>
    public void AddExecutor(JsonElement executor)
    {
        if (executor.Find("executor_info") is not null)
        {
            _executors.Add(WireText.Read<GetExecutorsResponseExecutor>(executor.GetRawText())
                ?? throw new FormatException("has an invalid executor"));
            return;
        }

        _executors.Add(new()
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
                Resources = executor.Find("resources") is { } resources
                    ? _resources.OfTask(resources, executor.Find("role")?.Text())
                    : [],
                Labels = LabelsOf(executor.Find("labels")),
            },
        });
    }

    private void NoteLeftOut(JsonElement task, TaskRecord read)
    {
        var status = task.Find("statuses")?.ItemsOf().LastOrDefault();
        notes.Add(
            Noun,
            "limits left out; those of GET_STATE are taken",
            task.Find("limits") is not null && read.Limits.Count == 0 ? 1 : 0);
        notes.Add(
            Noun,
            "user left out, as it has an executor",
            read is { User: not null, ExecutorId.Value.Length: > 0 } ? 1 : 0);
        notes.Add(Noun, "labels of its status left out", status?.Find("labels") is null ? 0 : 1);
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
            Role = Text("role") is { } role and not "*" ? role : null,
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
        ExecutorId = task.Find("executor_id")?.Text() is { Length: > 0 } id ? new(id) : null,
        AgentId = new(TextOf(task, AgentIdKey)),
        State = TaskState.Running,
        Statuses = [.. task.Find("statuses")?.ItemsOf().TakeLast(1).Select(StatusOf) ?? []],
        User = task.Find("user")?.Text(),
        Labels = LabelsOf(task.Find("labels")),
        Discovery = Share<DiscoveryInfo>(task, "discovery"),
        Container = Share<ContainerInfo>(task, "container"),
        HealthCheck = Share<HealthCheck>(task, "health_check"),
    };

    private TaskStatusInfo StatusOf(JsonElement status) => new()
    {
        TaskId = new(""),
        State = TaskState.Running,
        Timestamp = NumberOf(status.Find("timestamp")),
        Healthy = status.Find("healthy") is { } healthy
            ? healthy.ValueKind == JsonValueKind.True
            : null,
        ContainerStatus = Share<ContainerStatus>(status, "container_status"),
    };

    private static string TextOf(JsonElement element, string name) =>
        element.Find(name)?.Text() ?? "";

    private static double? NumberOf(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.Number } number ? number.GetDouble() : null;

    private Labels? LabelsOf(JsonElement? labels) => labels is not { } list ? null
        : Share<Labels>($$"""{"labels":{{list.GetRawText()}}}""", "labels");

    private T? Share<T>(JsonElement owner, string name)
        where T : class, IWireMessage<T> =>
        owner.Find(name) is { } value ? Share<T>(value.GetRawText(), name) : null;

    /// <summary>Tasks of one service have much in common, which is kept once.</summary>
    private T? Share<T>(string json, string name)
        where T : class, IWireMessage<T>
    {
        if (_shared.TryGetValue(json, out var known) && known is T same)
        {
            return same;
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
