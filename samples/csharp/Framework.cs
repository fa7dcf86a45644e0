// A Mesos framework that keeps three tasks running, on the standard library of .NET 10 alone.
//
//     dotnet run Framework.cs [MASTER_URL]
//
// It survives a crash if MESOSMOCK_STATE_DIR names a folder for its state.

// Calls are anonymous objects, which are written by reflection.
#:property PublishAot=false

using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

// Only Ctrl-C tears down. A deployment sends SIGTERM, and the tasks must outlive it.
using var stop = new CancellationTokenSource();
using var onInterrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);
var master = args.FirstOrDefault()
    ?? Environment.GetEnvironmentVariable("MESOSMOCK_URL") ?? "http://127.0.0.1:5050";
new Framework(new Uri(new Uri(master), "/api/v1/scheduler"), stop.Token).Run();

void OnSignal(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}

/// <summary>A task that should run, and the launch that stands for it now.</summary>
internal sealed record Slot(string Name)
{
    public string? TaskId, AgentId, State; // null while nothing is launched
    public int Launches;
    public double LaunchedAt, Pause;
    public double Due; // without a task: when to launch; with one: when to reconcile it
}

/// <summary>What a restart needs.</summary>
internal sealed record Saved(string? Id, SavedSlot[] Slots, string[] Strays);

internal sealed record SavedSlot(string Name, string? TaskId, string? AgentId, int Launches);

internal sealed class Framework(Uri home, CancellationToken stop)
{
    private const int CallTimeout = 10; // all times are seconds
    private const int AskAgain = 30; // when a launch, a KILL or a RECONCILE has had no answer
    private const int ReconcileEvery = 300;

    private static readonly (string Name, double Value)[] Needs = [("cpus", 0.1), ("mem", 32)];
    // Long: REVIVE brings offers back when there is work.
    private static readonly object Filters = new { refuse_seconds = 60 };
    // An unreachable task may still run. It is replaced now, and killed if it comes back.
    private static readonly string?[] Ended =
    [
        "TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST", "TASK_DROPPED",
        "TASK_GONE", "TASK_GONE_BY_OPERATOR", "TASK_UNREACHABLE", "TASK_UNKNOWN",
    ];
    private static readonly JsonSerializerOptions WithoutNulls =
        new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };
    private static readonly HttpClient Http = new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        MaxResponseDrainSize = 0, // a stream that is given up is closed at once
    })
    { Timeout = TimeSpan.FromSeconds(CallTimeout) };
    private static readonly Stopwatch Clock = Stopwatch.StartNew();
    private static readonly string StateDir =
        Environment.GetEnvironmentVariable("MESOSMOCK_STATE_DIR") ?? "";
    private static readonly string StateFile = Path.Combine(StateDir, "state.json");

    private readonly Dictionary<string, double> _strays = []; // task id -> when to send KILL
    private readonly List<object?> _unused = []; // ids of offers that are still to be declined
    private Slot[] _slots = NewSlots();
    private Uri? _leader, _url;
    private string? _id, _streamId, _written;
    private double _pause, _silenceMax, _declineAt, _reviveAt, _reconcileAt;
    private bool _hasHinted;

    private static double Now => Clock.Elapsed.TotalSeconds;

    private Slot? WaitingSlot =>
        _slots.FirstOrDefault(slot => slot.TaskId is null && Now >= slot.Due);

    public void Run()
    {
        Load();
        do
        {
            try
            {
                Subscribe();
                return;
            }
            catch (Exception error) when (IsFailure(error))
            {
                _pause = Math.Clamp(2 * _pause, 1, 15);
                Log($"no subscription: {error.Message}");
            }
        }
        while (!stop.WaitHandle.WaitOne((int)(_pause * Random.Shared.Next(500, 1000))));
    }

    private void Load()
    {
        if (StateDir != "" && File.Exists(StateFile)
            && JsonSerializer.Deserialize<Saved>(File.ReadAllText(StateFile)) is { } saved)
        {
            _id = saved.Id;
            _slots = Array.ConvertAll(saved.Slots, s =>
                new Slot(s.Name) { TaskId = s.TaskId, AgentId = s.AgentId, Launches = s.Launches });
            Array.ForEach(saved.Strays, taskId => _strays[taskId] = 0);
        }
    }

    // Stores what a restart needs. The rename is atomic: a crash leaves a whole file.
    private void Save()
    {
        var slots = _slots.Select(s => new SavedSlot(s.Name, s.TaskId, s.AgentId, s.Launches));
        var text = JsonSerializer.Serialize(new Saved(_id, [.. slots], [.. _strays.Keys]));
        if (StateDir != "" && text != _written) // most updates change nothing, and a disk is slow
        {
            Directory.CreateDirectory(StateDir);
            File.WriteAllText($"{StateFile}.new", text);
            Rename($"{StateFile}.new", StateFile);
            _written = text;
        }
    }

    // On Windows, a virus scanner may hold a new file for a moment.
    private static void Rename(string from, string to)
    {
        for (var retries = 20; ; retries--)
        {
            try
            {
                File.Move(from, to, overwrite: true);
                return;
            }
            catch (Exception error)
                when (retries > 0 && error is (IOException or UnauthorizedAccessException))
            {
                Thread.Sleep(50);
            }
        }
    }

    private void StartAnew()
    {
        (_id, _slots) = (null, NewSlots());
        _strays.Clear();
        Save();
    }

    /// <summary>Follows one event stream. Returns after Ctrl-C; throws when it is lost.</summary>
    private void Subscribe()
    {
        var info = new
        {
            id = Value(_id),
            user = "nobody",
            name = "sample-csharp",
            checkpoint = true,
            failover_timeout = 7 * 24 * 3600,
            capabilities = new[] { new { type = "PARTITION_AWARE" } },
        };
        (_url, _leader, _streamId) = (_leader ?? home, null, null);
        using var response = Post("SUBSCRIBE", new { framework_info = info });
        if ((int)response.StatusCode == 307 && response.Headers.Location is { } location)
        {
            _leader = new Uri(_url, location.OriginalString);
        }

        if ((int)response.StatusCode != 200)
        {
            throw new IOException(TextOf(response));
        }

        _streamId = response.Headers.GetValues("Mesos-Stream-Id").First();
        var events = new BlockingCollection<object>();
        var stream = response.Content.ReadAsStream();
        new Thread(() => ReadRecords(stream, events)) { IsBackground = true }.Start();
        Follow(events);
        if (_id is not null && Call("TEARDOWN"))
        {
            StartAnew();
            Log("torn down");
        }
    }

    private void Follow(BlockingCollection<object> events)
    {
        (var heardAt, var isSubscribed, _silenceMax) = (Now, false, CallTimeout);
        while (!stop.IsCancellationRequested)
        {
            events.TryTake(out var next, 200);
            if (next is JsonNode message)
            {
                heardAt = Now;
                isSubscribed |= (string?)message["type"] == "SUBSCRIBED";
                OnEvent(message);
            }
            else if (next is not null || Now - heardAt > _silenceMax)
            {
                throw next as IOException ?? new IOException("no heartbeats");
            }

            if (isSubscribed)
            {
                DoWhatIsDue();
            }
        }
    }

    // Here and below, `!` stands at fields that the protocol requires.
    private void OnEvent(JsonNode message)
    {
        switch ((string?)message["type"]) // what is not named here is ignored
        {
            case "SUBSCRIBED":
                OnSubscribed(message["subscribed"]!);
                break;
            case "OFFERS":
                ListOf(message["offers"]?["offers"]).ForEach(OnOffer);
                break;
            case "UPDATE":
                OnUpdate(message["update"]!["status"]!);
                break;
            case "ERROR":
                OnError((string)message["error"]!["message"]!);
                break;
        }
    }

    private void OnSubscribed(JsonNode subscribed)
    {
        _id = IdOf(subscribed["framework_id"]);
        Save();
        _silenceMax = 5 * ((double?)subscribed["heartbeat_interval_seconds"] ?? 15);
        _pause = _reviveAt = _reconcileAt = 0;
        _unused.Clear(); // offers end with their subscription
        Log($"subscribed as {_id}");
    }

    private void OnOffer(JsonNode offer)
    {
        var fits = Needs.All(need => ListOf(offer["resources"]).Any(one =>
            (string?)one["name"] == need.Name && (double?)one["scalar"]?["value"] >= need.Value));
        if (WaitingSlot is not { } slot || !fits)
        {
            _unused.Add(offer["id"]);
            return;
        }

        slot.TaskId = $"{slot.Name}.{++slot.Launches}"; // never the same id twice
        slot.AgentId = IdOf(offer["agent_id"]);
        (slot.LaunchedAt, slot.Due, _reviveAt) = (Now, Now + AskAgain, 0);
        Save(); // before the call: a launch that is not stored would be made twice
        var task = new
        {
            name = slot.Name,
            task_id = Value(slot.TaskId),
            agent_id = Value(slot.AgentId),
            command = Value("sleep 1000000"),
            resources = Needs.Select(need =>
                new { name = need.Name, type = "SCALAR", scalar = Value(need.Value) }),
        };
        Log($"{slot.TaskId} launching on {offer["hostname"]}");
        object[] operations = [new { type = "LAUNCH", launch = new { task_infos = One(task) } }];
        if (!Call("ACCEPT", new { offer_ids = One(offer["id"]), operations, filters = Filters }))
        {
            _unused.Add(offer["id"]); // reconciliation tells whether the task exists
        }
    }

    private void OnUpdate(JsonNode status)
    {
        var (taskId, state) = (IdOf(status["task_id"]), (string?)status["state"]);
        var slot = _slots.FirstOrDefault(one => one.TaskId == taskId);
        if (slot is null || slot.State != state)
        {
            Log($"{taskId} {state} {status["reason"]}".Trim());
        }

        if (slot is not null && Ended.Contains(state))
        {
            var hasCrashed = state != "TASK_FINISHED" && Now - slot.LaunchedAt < 60;
            slot.Pause = hasCrashed ? Math.Clamp(2 * slot.Pause, 0.5, 30) : 0;
            (slot.TaskId, slot.State, slot.Due) = (null, null, Now + slot.Pause);
        }
        else if (slot is not null)
        {
            (slot.State, slot.Due) = (state, Now + ReconcileEvery);
        }
        else if (Ended.Contains(state))
        {
            _strays.Remove(taskId);
        }
        else
        {
            _strays.TryAdd(taskId, 0);
        }

        Save(); // before the acknowledgement: after it, the update never comes again
        if (status["uuid"] is { } uuid)
        {
            Call("ACKNOWLEDGE",
                new { agent_id = status["agent_id"], task_id = status["task_id"], uuid });
        }

        if (state == "TASK_FINISHED" && !_hasHinted)
        {
            _hasHinted = true;
            Log("hint: tasks run on with `mesosmock --like-mesos`, unless a rule has run_for");
        }
    }

    private void OnError(string message)
    {
        if (message == "Framework failed over")
        {
            Console.Error.WriteLine("another scheduler has taken over");
            Environment.Exit(1);
        }

        if (message == "Framework has been removed") // its id and its tasks are gone for good
        {
            StartAnew();
        }

        throw new IOException(message);
    }

    private void DoWhatIsDue()
    {
        if (_unused.Count > 0 && Now >= _declineAt)
        {
            if (Call("DECLINE", new { offer_ids = _unused, filters = Filters }))
            {
                _unused.Clear();
            }
            else
            {
                _declineAt = Now + 5;
            }
        }

        if (WaitingSlot is not null && Now >= _reviveAt)
        {
            _reviveAt = Now + 10;
            Call("REVIVE");
        }

        var isTimeForAll = Now >= _reconcileAt;
        var asked = new List<object>();
        foreach (var slot in _slots.Where(s => s.TaskId != null && (isTimeForAll || Now >= s.Due)))
        {
            slot.Due = Now + AskAgain;
            asked.Add(new { task_id = Value(slot.TaskId), agent_id = Value(slot.AgentId) });
        }

        if (asked.Count > 0) // finds tasks that the master does not know
        {
            Call("RECONCILE", new { tasks = asked });
        }

        if (isTimeForAll) // finds tasks that we do not know
        {
            _reconcileAt = Now + ReconcileEvery;
            Call("RECONCILE", new { tasks = Array.Empty<object>() });
        }

        foreach (var (taskId, _) in _strays.Where(stray => Now >= stray.Value).ToArray())
        {
            _strays[taskId] = Now + AskAgain;
            Log($"{taskId} was replaced: killing it");
            Call("KILL", new { task_id = Value(taskId) });
        }
    }

    /// <summary>Tells whether the master took the call.</summary>
    private bool Call(string type, object? body = null)
    {
        var (status, text) = (0, "");
        try
        {
            using var response = Post(type, body);
            (status, text) = ((int)response.StatusCode, TextOf(response));
        }
        catch (Exception error) when (IsFailure(error))
        {
            text = $"no answer {error.Message}";
        }

        if (status is 307 or 403) // this master no longer leads, or has dropped the subscription
        {
            throw new IOException($"{type}: {text}");
        }

        if (status != 202)
        {
            Log($"{type} failed: {text}");
        }

        return status == 202;
    }

    private HttpResponseMessage Post(string type, object? body)
    {
        var call = new Dictionary<string, object?>
        {
            ["type"] = type,
            ["framework_id"] = Value(_id),
            [type.ToLowerInvariant()] = body,
        };
        using var request = new HttpRequestMessage(HttpMethod.Post, _url);
        request.Content = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(
            call.Where(field => field.Value is not null).ToDictionary(), WithoutNulls));
        request.Content.Headers.ContentType = new("application/json"); // a charset is refused
        request.Headers.Accept.Add(new("application/json"));
        if (_streamId is null)
        {
            return Http.Send(request, HttpCompletionOption.ResponseHeadersRead);
        }

        request.Headers.Add("Mesos-Stream-Id", _streamId);
        return Http.Send(request);
    }

    // RecordIO: a length in bytes, a newline, that many bytes. HTTP's chunks mean nothing.
    private static void ReadRecords(Stream stream, BlockingCollection<object> events)
    {
        try
        {
            var length = "";
            while (stream.ReadByte() is var next and >= 0)
            {
                if (next != '\n')
                {
                    length += (char)next;
                    continue;
                }

                var record = new byte[int.Parse(length, provider: null)];
                stream.ReadExactly(record);
                events.Add(JsonNode.Parse(record) ?? new JsonObject());
                length = "";
            }

            events.Add(new IOException("the stream ended"));
        }
        catch (Exception error) // whatever it is, the other thread must hear of it
        {
            events.Add(new IOException($"the stream broke: {error.Message}"));
        }
    }

    private static bool IsFailure(Exception error) =>
        error is IOException or HttpRequestException or OperationCanceledException;

    private static string TextOf(HttpResponseMessage response)
    {
        using var reader = new StreamReader(response.Content.ReadAsStream());
        return $"{(int)response.StatusCode} {reader.ReadToEnd().Trim()}";
    }

    private static Slot[] NewSlots() => [new("web-0"), new("web-1"), new("web-2")];

    private static object? Value(object? value) => value is null ? null : new { value };

    private static object?[] One(object? item) => [item];

    private static string IdOf(JsonNode? id) => (string)id!["value"]!;

    private static List<JsonNode> ListOf(JsonNode? list) =>
        [.. list?.AsArray().OfType<JsonNode>() ?? []];

    private static void Log(string text) => Console.WriteLine($"{DateTime.Now:HH:mm:ss} {text}");
}
