using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Combinations;

/// <summary>What the tasks of a <see cref="ShardedFramework"/> look like.</summary>
public enum Template
{
    Docker,
    Executor,
    Volume,
}

/// <param name="Template">Its tasks.</param>
/// <param name="Replicas">How many it runs, all under one name.</param>
/// <param name="Harm">The title of a <see cref="FieldChange"/> for each replacement, or
/// <c>swap</c> and the member of TaskInfo that it takes from the next task; null for none.</param>
internal sealed record ShardedDesign(Template Template, int Replicas = 3, string? Harm = null)
{
    private const string Docker = """
        "resources": [
            {"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.01}},
            {"name": "mem", "type": "SCALAR", "scalar": {"value": 4}},
            {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": $P, "end": $P}]}}],
        "command": {
            "shell": false, "value": "serve", "arguments": ["--port", "$P", "-Xmx2048m"],
            "user": "web",
            "uris": [{"value": "http://files/app.tgz", "extract": false}],
            "environment": {"variables": [
                {"name": "SHARD", "value": "$N"}, {"name": "HOST", "value": "$H"},
                {"name": "PORT_$P", "value": "$P"}, {"name": "MODE", "value": "live"}]}},
        "container": {
            "type": "DOCKER",
            "volumes": [{"mode": "RO", "container_path": "/etc", "host_path": "/a"}],
            "docker": {"image": "shop:1.0", "network": "BRIDGE",
                "port_mappings": [{"host_port": $P, "container_port": 80}]}},
        "health_check": {"type": "HTTP", "http": {"port": $P, "path": "/ok"}},
        "kill_policy": {"grace_period": {"nanoseconds": 2000000000}},
        "labels": {"labels": [{"key": "part", "value": "part-$N"}, {"key": "id", "value": "$I"}]},
        "discovery": {"visibility": "CLUSTER", "name": "shop", "ports": {"ports": [{"number": $P}]}}
        """;

    private const string Executor = """
        "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1}}],
        "data": "$D",
        "executor": {
            "executor_id": {"value": "of-$I"}, "name": "runner of $I", "command": {"value": "run"},
            "resources": [
                {"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1}},
                {"name": "mem", "type": "SCALAR", "scalar": {"value": 32}}]}
        """;

    public FrameworkTraits Traits => new()
    {
        Design = Template == Template.Volume ? Design.Database : default,
        Create = (master, traits, store) => new ShardedFramework(master, traits, store, this),
    };

    public TaskInfo InfoOf(int shard, int launch, string agent = "", string host = "host")
    {
        var id = JobDesign.UuidOf(launch);
        var body = Template switch
        {
            Template.Docker => Docker,
            Template.Executor => Executor,
            _ => "\"command\": {\"value\": \"db --node $N\"}",
        };
        var json =
            """{"name": "shop", "task_id": {"value": "$I"}, "agent_id": {"value": "$A"}, $B}"""
            .Replace("$B", body).Replace("$A", agent)
            .Replace("$P", $"{31_000 + launch}").Replace("$N", $"{shard}").Replace("$H", host)
            .Replace("$D", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{id} has {shard}")))
            .Replace("$I", id);
        var bytes = Encoding.UTF8.GetBytes(json);
        Assert.True(WireCodec.TryRead<TaskInfo>(bytes, WireFormat.Json, out var task, out _), json);
        return Template == Template.Volume
            ? task with { Resources = Reserving.ResourcesOf($"data{shard}", $"cpu{shard}") }
            : task;
    }

    public TaskInfo ReplacementOf(int shard, int launch, string agent, string host)
    {
        var task = InfoOf(shard, launch, agent, host);
        var other = InfoOf((shard + 1) % Replicas, launch, agent, host);
        return Harm switch
        {
            null => task,
            "swap command" => task with { Command = other.Command },
            "swap labels" => task with { Labels = other.Labels },
            "swap data" => task with { Data = other.Data },
            _ => FieldChange.ListAll(task).Single(change => change.Title == Harm).Task,
        };
    }
}

/// <summary>A service whose tasks each have a shard, and use much of the wire schema. It replaces
/// a task that fails, on the same agent if that has a volume.</summary>
internal sealed class ShardedFramework(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store, ShardedDesign design)
    : FlawedClient(master, traits, store)
{
    private readonly Queue<int> _waiting = new(Enumerable.Range(0, design.Replicas));
    private readonly Dictionary<TaskId, int> _shards = [];
    private readonly Dictionary<int, AgentId> _homes = [];
    private readonly List<WireOffer> _offers = [];
    private int _launches;
    private double _launchAt;

    protected override void OnTick()
    {
        foreach (var offer in _offers.ToList())
        {
            List<TaskInfo> tasks = [];
            while (tasks.Count <= design.Replicas / 4 && Now >= _launchAt
                && _waiting.TryPeek(out var shard) && Fits(shard, offer))
            {
                var agent = offer.AgentId.Value;
                tasks.Add(_homes.TryAdd(_waiting.Dequeue(), offer.AgentId)
                    ? design.InfoOf(shard, _launches++, agent, offer.Hostname)
                    : design.ReplacementOf(shard, _launches++, agent, offer.Hostname));
                _shards[tasks[^1].TaskId] = shard;
            }

            var first = tasks.SelectMany(task => Reserving.Prepare(task, offer));
            AnswerWith(offer, [.. tasks], [.. first]);
        }

        _offers.Clear();
    }

    protected override void OnEvent(Event message)
    {
        _offers.AddRange(message.Offers?.Offers ?? []);
        Id = message.Subscribed?.FrameworkId ?? Id;
        if (message.Update?.Status is not { } status)
        {
            return;
        }

        AcknowledgeAtOnce(status);
        if (status.State.IsTerminal() && _shards.Remove(status.TaskId, out var shard))
        {
            _waiting.Enqueue(shard);
            _launchAt = Now + (status.State == TaskState.Error ? 600 : 1);
        }
    }

    protected override void OnDisconnected() => _offers.Clear();

    private bool Fits(int shard, WireOffer offer) => design.Template != Template.Volume
        || _homes.GetValueOrDefault(shard, offer.AgentId) == offer.AgentId;
}
