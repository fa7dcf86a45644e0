using System.Text;
using System.Text.Json;
using MesosMock.Protocol.V1.Master;
using MesosMock.Simulation;

namespace MesosMock.Configuration.Import;

/// <summary>The cluster described by a master's saved response.</summary>
internal sealed class SavedState
{
    /// <summary>The master's version; null if the response does not include it.</summary>
    public string? Version { get; set; }

    /// <summary>The master's fault domain; null if it has none.</summary>
    public (string? Region, string? Zone) Domain { get; set; }

    /// <summary>The real master's flags that the mock supports, by configuration key.</summary>
    public Dictionary<string, string> Flags { get; } = [];

    public List<SavedAgent> Agents { get; } = [];

    /// <summary>The imported dynamic reservations, volumes, frameworks and running tasks, in
    /// batches.</summary>
    public IReadOnlyList<GetStateResponse> Running { get; set; } = [];

    /// <summary>Whether imported agents keep their IDs, which their tasks, reservations and volumes
    /// refer to.</summary>
    public bool KeepsIds { get; set; }

    /// <summary>Notes on the parts of the state that the mock will lack.</summary>
    public ImportNotes Notes { get; } = new();

    /// <summary>Reads a state file, whichever tool saved it.</summary>
    /// <param name="file">The bytes of the file.</param>
    /// <param name="withTasks">Whether running tasks are wanted.</param>
    /// <param name="isForRun">Whether a mock starts from the state; otherwise a configuration file
    /// is written.</param>
    /// <exception cref="FormatException">The file is not a saved state; the message says why,
    /// without the file name.</exception>
    public static SavedState Read(Stream file, bool withTasks = false, bool isForRun = false)
    {
        JsonPuller? json = null;
        try
        {
            using var content = SavedAnswer.Open(file);
            json = new JsonPuller(content);
            var reader = new SavedStateReader(json, withTasks, isForRun || withTasks);
            return reader.Read();
        }
        catch (JsonException)
        {
            throw new FormatException($"is not JSON after {json?.BytesConsumed:N0} bytes");
        }
        catch (InvalidDataException)
        {
            throw new FormatException("is compressed, and cut off or damaged; save it again");
        }
        catch (DecoderFallbackException)
        {
            throw new FormatException(SavedAnswer.NoText);
        }
        catch (InvalidOperationException)
        {
            // The library throws this exception for an escape of half a surrogate pair.
            throw new FormatException($"is not Unicode after {json?.BytesConsumed:N0} bytes");
        }
    }
}

/// <summary>
/// Reads <c>/state</c>, <c>/slaves</c> and <c>/state-summary</c> of a master, and the answers to
/// GET_STATE and GET_AGENTS.
/// </summary>
internal sealed class SavedStateReader
{
    private const string GetState = "get_state";
    private const string GetAgents = "get_agents";

    // Fields of /state that need no import: process and build details, and counts derived from the
    // lists.
    private static readonly HashSet<string> DerivedFields = new(StringComparer.Ordinal)
    {
        Encoding.UTF8.GetString(WireNames.ActivatedAgents),
        Encoding.UTF8.GetString(WireNames.DeactivatedAgents),
        "git_sha", "git_branch", "git_tag", "build_date", "build_time", "build_user", "start_time",
        "elected_time", "id", "pid", "hostname", "capabilities", "leader", "leader_info", "log_dir",
        "external_log_file", "type", "staged_tasks", "started_tasks",
        "finished_tasks", "killed_tasks", "failed_tasks", "lost_tasks",
    };

    private static readonly string UnreachableAgents =
        Encoding.UTF8.GetString(WireNames.UnreachableAgents);

    // Master flags that are imported as [master] keys of the same name.
    private static readonly string[] SameFlags = ["allocation_interval", "offer_timeout"];

    private readonly JsonPuller _json;
    private readonly SavedState _state = new();
    private readonly SavedAgentReader _agents;
    private readonly SavedTasks? _tasks;
    private readonly List<string> _fieldNames = [];
    private bool _hasAgents;

    public SavedStateReader(JsonPuller json, bool withTasks, bool isForRun)
    {
        _json = json;
        _tasks = withTasks ? new SavedTasks(_state.Notes) : null;
        _agents = new SavedAgentReader(_state.Notes, isForRun);
    }

    private ImportNotes Notes => _state.Notes;

    public SavedState Read()
    {
        _json.ReadObject(ReadMember);
        _agents.NoteDifferences();
        var running = _tasks?.FinishInParts(_state.Agents) ?? [];
        var checkpointed = _agents.Checkpointed
            .Chunk(SavedTasks.PartMax)
            .Select(part => new GetStateResponse { GetAgents = new() { Agents = [.. part] } });
        _state.Running = [.. checkpointed, .. running];
        _state.KeepsIds = _tasks is not null || _agents.Checkpointed.Count > 0;
        NoteMissingFacts(hasTasks: running.Count > 0);
        if (_state.Agents.Count == 0)
        {
            throw new FormatException(ExplainMissingAgents());
        }

        return _state;
    }

    private void NoteMissingFacts(bool hasTasks)
    {
        var version = _state.Version ?? new ClusterOptions().Version;
        if (!Version.TryParse(version, out _))
        {
            Notes.Add($"the version \"{version}\" left out, as it is not numbers with dots; set "
                + "[master] version");
        }

        Notes.Add(
            "agent",
            "another version there, that of the master here",
            _agents.Versions.Count(other => other != version));
        if (_state.Domain.Region is null && _state.Agents.Exists(agent => agent.Region is not null))
        {
            Notes.Add("the file lacks the master's region, so no agent counts as remote; set "
                + "[master] region and zone");
        }

        var hasReserved =
            _agents.Checkpointed.Count > 0 || _state.Agents.Exists(HasStaticReservation);
        var isOfGetState = _fieldNames.Contains("get_tasks");
        if (hasTasks && hasReserved && !isOfGetState)
        {
            Notes.Add("tasks take unreserved resources, since /state does not tell which "
                + "reservations they hold; GET_STATE does");
        }
    }

    // The text of a reserved resource has its role in parentheses, or in JSON.
    private static bool HasStaticReservation(SavedAgent agent) =>
        agent.Resources.Contains('(') || agent.Resources.Contains("\"role\"");

    private string ExplainMissingAgents()
    {
        if (_hasAgents)
        {
            return "has no agents; was the master asked before they registered?";
        }

        if (_fieldNames.Contains("master_hostname") || _fieldNames.Contains("executors"))
        {
            return "is the state of one agent; ask the master for /state";
        }

        return $"has no list of agents; save /state, /{WireNames.Agents}"
            + " or the answer to GET_STATE";
    }

    /// <summary>The name that a field of GET_AGENTS has in <c>/state</c>.</summary>
    private static string NameInState(string field) => field switch
    {
        "agents" => WireNames.Agents,
        "recovered_agents" => WireNames.RecoveredAgents,
        _ => field,
    };

    private void ReadMember(string name)
    {
        _fieldNames.Add(name);
        switch (name)
        {
            case "subscribed" or GetState or "get_frameworks" or "get_tasks" or "get_executors":
                _json.ReadObject(ReadMember);
                break;
            case GetAgents:
                _json.ReadObject(field => ReadMember(NameInState(field)));
                break;
            case WireNames.Agents:
                _hasAgents = true;
                _json.ReadItems(agent => _state.Agents.Add(_agents.Read(agent)));
                break;
            case WireNames.RecoveredAgents:
                Notes.Add("agent", "not registered again, so left out", _json.SkipAndCountItems());
                break;
            case var _ when name == UnreachableAgents:
                _json.ReadValue(NoteUnreachable);
                break;
            case "version":
                _json.ReadValue(version => _state.Version = version.Text());
                break;
            case "domain":
                _json.ReadValue(domain => _state.Domain = SavedAgentReader.DomainOf(domain));
                break;
            case "flags":
                _json.ReadValue(ReadFlags);
                break;
            case "frameworks" when _tasks is not null:
                _json.ReadArray(() => _tasks.ReadFramework(_json));
                break;
            case "tasks" when _tasks is not null:
                _json.ReadItems(_tasks.Add);
                break;
            case "executors" when _tasks is not null:
                _json.ReadItems(_tasks.AddExecutor);
                break;
            case "frameworks":
                Notes.Add(
                    "framework",
                    "left out with its tasks; --from-state FILE --with-tasks copies them",
                    _json.SkipAndCountItems());
                break;
            case "completed_frameworks" or "unregistered_frameworks" or "tasks" or "orphan_tasks"
                or "completed_tasks" or "unreachable_tasks" or "pending_tasks" or "executors":
                Notes.LeaveOut(ImportNotes.NounOfList(name), _json.SkipAndCountItems());
                break;
            default:
                if (!DerivedFields.Contains(name))
                {
                    Notes.Add($"{name} left out");
                }

                _json.Skip();
                break;
        }
    }

    // /state has only the number of these agents.
    private void NoteUnreachable(JsonElement count)
    {
        if (count.ValueKind == JsonValueKind.Number && count.TryGetDouble(out var number))
        {
            Notes.Add("agent", "unreachable there, so left out", (int)number);
        }
    }

    private void ReadFlags(JsonElement flags)
    {
        foreach (var name in SameFlags)
        {
            if (flags.Find(name)?.Text() is { } value
                && DurationText.TryParse(value, out TimeSpan _, out _))
            {
                _state.Flags.Add($"master.{name}", value);
            }
        }

        Notes.Add($"the master's flags left out, but for {string.Join(" and ", SameFlags)}");
    }
}
