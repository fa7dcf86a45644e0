using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MasterEvent = MesosMock.Protocol.V1.Master.Event;
using Response = MesosMock.Protocol.V1.Master.Response;
using ResponseType = MesosMock.Protocol.V1.Master.ResponseType;

namespace MesosMock.Tests.Simulation;

/// <summary>
/// A test fixture that drives a cluster as the server and the clock would, and keeps its effects.
/// <c>M</c> stands for the master's id: <c>M-O0</c> is the first offer, whatever the seed.
/// </summary>
internal sealed class TestCluster
{
    private readonly List<Effect> _drained = [];
    private readonly Dictionary<string, TestFramework> _byStream = [];
    private int _streams;
    private bool _isDraining;

    private readonly string _firstMaster;

    public TestCluster(ClusterOptions? options = null, IJournal? journal = null)
    {
        Cluster = new(options ?? Options(), new Instant(17_000_000_000_000_000), journal);
        _firstMaster = Cluster.MasterId;
    }

    public ObservedCluster Cluster { get; }

    public Simulator Simulator => Cluster.Simulator;

    public Observers Observers => Cluster.Observers;

    public Instant Now => Cluster.Now;

    /// <summary>All effects so far.</summary>
    public List<Effect> Effects { get; } = [];

    /// <summary>The events sent to operators; only after <see cref="Watch"/>.</summary>
    public IEnumerable<MasterEvent> Published =>
        Effects.OfType<Effect.Publish>().Select(effect => effect.Event);

    /// <summary>Warnings about what a master drops silently.</summary>
    public IEnumerable<string> Warnings => Effects.OfType<Effect.Note>()
        .Where(note => note.Level == NoteLevel.Warning).Select(note => Short(note.Text));

    /// <summary>Options of a cluster that, like a real master, sends no TASK_STAGING
    /// update.</summary>
    public static ClusterOptions Options(
        int agents = 1,
        string resources = "cpus:4;mem:4096;disk:10000;ports:[31000-32000]",
        CapacityMode capacity = CapacityMode.Infinite) => new()
        {
            Seed = 1,
            Capacity = capacity,
            Agents = [new() { Count = agents, Resources = resources }],
            TaskState = new() { SendTaskStaging = false },
        };

    public static AgentId AgentIdOf(ObservedCluster cluster, int number) =>
        new($"{cluster.MasterId}-S{number}");

    public AgentId AgentId(int number) => new($"{_firstMaster}-S{number}");

    /// <summary>Opens an operator's stream.</summary>
    public void Watch() => Apply(new Command.Watch("operator"));

    public TestFramework Subscribe(
        string name = "demo",
        IReadOnlyList<string>? roles = null,
        params FrameworkInfoCapabilityType[] capabilities) =>
        Subscribe(InfoOf(name, roles, capabilities));

    /// <summary>
    /// A framework as <see cref="Subscribe(string, IReadOnlyList{string}?,
    /// FrameworkInfoCapabilityType[])"/> makes it.
    /// </summary>
    public static FrameworkInfo InfoOf(
        string name,
        IReadOnlyList<string>? roles = null,
        params FrameworkInfoCapabilityType[] capabilities)
    {
        var types = roles is null
            ? capabilities
            : [FrameworkInfoCapabilityType.MultiRole, .. capabilities];
        return new()
        {
            User = "user",
            Name = name,
            Roles = [.. roles ?? []],
            Capabilities = [.. types.Select(type => new FrameworkInfoCapability { Type = type })],
        };
    }

    public TestFramework Subscribe(
        FrameworkInfo info,
        IReadOnlyList<string>? suppressed = null,
        OfferConstraints? constraints = null) =>
        Subscribe(new Call
        {
            Type = CallType.Subscribe,
            FrameworkId = info.Id,
            Subscribe = new()
            {
                FrameworkInfo = info,
                SuppressedRoles = [.. suppressed ?? []],
                OfferConstraints = constraints,
            },
        });

    /// <summary>Subscribes with a FrameworkInfo in JSON.</summary>
    public TestFramework SubscribeJson(string frameworkInfo) =>
        Subscribe(Read<FrameworkInfo>(frameworkInfo));

    public TestFramework Subscribe(Call call)
    {
        var framework = new TestFramework(this, $"stream-{_streams++}");
        _byStream.Add(framework.StreamId, framework);
        Apply(new Command.Subscribe(framework.StreamId, call));
        return framework;
    }

    public CallReply Apply(Command command)
    {
        var reply = Cluster.Apply(command);
        Drain();
        return reply;
    }

    /// <summary>Runs an action that must succeed, and returns its report.</summary>
    public string Act(string line)
    {
        var reply = Apply(new Command.Act(line));
        Assert.True(reply.IsSuccess, $"{line}: {reply.Body}");
        return reply.Body;
    }

    /// <summary>Makes an operator's call that is written in JSON.</summary>
    public CallReply Operate(string json, string? principal = null)
    {
        var call = Read<MesosMock.Protocol.V1.Master.Call>(json);
        var reply = Apply(new Command.Operator(call) { Principal = principal });
        return reply.Content is ReplyContent.View { Cluster: var view }
            ? reply with
            {
                Content = new ReplyContent.Operator(
                    OperatorAnswers.Of(call.Type!.Value, view, WireFormat.Json)),
            }
            : reply;
    }

    /// <summary>Announces maintenance of one agent's machine.</summary>
    public void Announce(Agent agent, Unavailability window) =>
        Apply(new Command.Operator(new()
        {
            Type = MesosMock.Protocol.V1.Master.CallType.UpdateMaintenanceSchedule,
            UpdateMaintenanceSchedule = new()
            {
                Schedule = new()
                {
                    Windows =
                    [
                        new()
                        {
                            MachineIds = [new() { Hostname = agent.Hostname, Ip = agent.Ip }],
                            Unavailability = window,
                        },
                    ],
                },
            },
        }));

    /// <summary>Makes an operator call, and returns the response's status and its JSON or text
    /// body.</summary>
    public (int Status, string Body) Ask(string json)
    {
        var reply = Operate(json);
        return (reply.Status, Short(AnswerOf(reply)));
    }

    /// <summary>The response to an operator's call: JSON, or the text.</summary>
    public static string AnswerOf(CallReply reply) => reply.Content switch
    {
        ReplyContent.Operator { Response: var response } => Json(response),
        ReplyContent.Metrics { Groups: var groups } => Json(new Response
        {
            Type = ResponseType.GetMetrics,
            GetMetrics = new()
            {
                Metrics =
                [
                    .. MetricGroup.Sort(groups).Select(metric => new Metric
                    {
                        Name = metric.Prefix + metric.Name,
                        Value = metric.Value,
                    }),
                ],
            },
        }),
        _ => reply.Body,
    };

    /// <summary>The metrics by their whole names.</summary>
    public Dictionary<string, double> Metrics() =>
        MetricGroup.Sort(MetricsSnapshot.Of(Simulator))
            .ToDictionary(metric => metric.Prefix + metric.Name, metric => metric.Value);

    /// <summary>Lets time pass, timer by timer, so that clients can react in between.</summary>
    public void Advance(double seconds)
    {
        var end = Cluster.Now + TimeSpan.FromSeconds(seconds);
        while (Cluster.NextDue is { } due && due <= end)
        {
            Cluster.AdvanceTo(due);
            Drain();
        }

        Cluster.AdvanceTo(end);
        Drain();
    }

    public T Read<T>(string json)
        where T : IWireMessage<T>
    {
        // After a failover only offer ids take the new master's id; other ids keep the first
        // master's.
        var text = json.Replace("\"M-O", $"\"{Cluster.MasterId}-O", StringComparison.Ordinal)
            .Replace("\"M-", $"\"{_firstMaster}-", StringComparison.Ordinal);
        Assert.True(
            WireCodec.TryRead<T>(
                Encoding.UTF8.GetBytes(text), WireFormat.Json, out var read, out var error),
            $"{json}: {error}");
        return read!; // read, as just asserted
    }

    /// <summary>Replaces the master's id in a text with <c>M</c>.</summary>
    public string Short(string text) =>
        text.Replace(Cluster.MasterId, "M", StringComparison.Ordinal)
            .Replace(_firstMaster, "M", StringComparison.Ordinal);

    public static string Json<T>(T message)
        where T : IWireMessage<T>
    {
        var output = new System.Buffers.ArrayBufferWriter<byte>();
        WireCodec.Write(message, WireFormat.Json, output);
        return Encoding.UTF8.GetString(output.WrittenSpan);
    }

    private void Drain()
    {
        if (_isDraining)
        {
            return;
        }

        _isDraining = true;
        Cluster.TakeEffects(_drained);
        for (var i = 0; i < _drained.Count; i++)
        {
            Deliver(_drained[i]);
            if (i == _drained.Count - 1)
            {
                Cluster.TakeEffects(_drained);
            }
        }

        _drained.Clear();
        _isDraining = false;
    }

    private void Deliver(Effect effect)
    {
        Effects.Add(effect);
        switch (effect)
        {
            case Effect.Send send when _byStream.TryGetValue(send.StreamId, out var framework):
                framework.Receive(send.Event);
                break;
            case Effect.Cut cut when _byStream.TryGetValue(cut.StreamId, out var framework):
                framework.IsEnded = true;
                break;
            case Effect.EndStream end when _byStream.TryGetValue(end.StreamId, out var framework):
                framework.IsEnded = true;
                break;
        }
    }
}
