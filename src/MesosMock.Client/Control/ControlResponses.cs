using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace MesosMock.Testing;

/// <summary>What an action did.</summary>
public sealed record ActionReport
{
    /// <summary>Journal number of the action. Later entries have higher numbers.</summary>
    [JsonPropertyName("seq")]
    public long Sequence { get; init; }

    /// <summary>The action as one line of the action language.</summary>
    public string Action { get; init; } = "";

    /// <summary>What the action did, in words.</summary>
    public string Effect { get; init; } = "";

    /// <summary>Why the action may not do what was meant, such as a breakpoint whose pattern has
    /// matched nothing so far.</summary>
    /// <value>Null for no such reason.</value>
    public string? Warning { get; init; }

    /// <summary>The targets that the action affected, in a defined order.</summary>
    public IReadOnlyList<ActionTarget> Touched { get; init; } = [];

    /// <summary>How the action can be undone: <c>exact</c>, <c>healing</c> or
    /// <c>none</c>.</summary>
    public string Undo { get; init; } = "";

    /// <summary>The action line that undoes this action.</summary>
    /// <value>Null if the action cannot be undone.</value>
    public string? UndoAction { get; init; }

    /// <summary>The number of the fault rule that the action added.</summary>
    /// <value>Null if the action added no rule.</value>
    [JsonPropertyName("fault")]
    public int? FaultNumber { get; init; }
}

/// <summary>A target of an action.</summary>
/// <param name="Kind">agent, task, offer, framework or stream.</param>
/// <param name="Id">ID of the target.</param>
public sealed record ActionTarget(string Kind, string Id);

/// <summary>An action of the catalogue.</summary>
public sealed record ActionDescription
{
    /// <summary>Noun and verb, such as <c>agents partition</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>Short title for a menu.</summary>
    public string Title { get; init; } = "";

    /// <summary>Kind of target: agent, task, offer, framework or stream.</summary>
    /// <value>Null if the action needs no selector.</value>
    public string? Targets { get; init; }

    /// <summary>The parameters of the action.</summary>
    public IReadOnlyList<ActionParameterDescription> Parameters { get; init; } = [];

    /// <summary>How much damage the action can do: none, reversible, lasting or final.</summary>
    public string Danger { get; init; } = "";

    /// <summary>How the action can be undone: <c>exact</c>, <c>healing</c> or
    /// <c>none</c>.</summary>
    public string Undo { get; init; } = "";

    /// <summary>The action's keyboard shortcut in the console's menu.</summary>
    /// <value>Null if there is none.</value>
    public string? Key { get; init; }

    /// <summary>Description in one sentence.</summary>
    public string Help { get; init; } = "";
}

/// <summary>A parameter of an action.</summary>
public sealed record ActionParameterDescription
{
    /// <summary>Name, such as <c>return-after</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>Type of the value, such as <c>duration</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>The action parameter's default value.</summary>
    /// <value>Null if there is none.</value>
    public string? Default { get; init; }

    /// <summary>The action parameter's allowed values.</summary>
    /// <value>Null if every value of the type is allowed.</value>
    public string? Range { get; init; }

    /// <summary>Whether the value can be given by position, without the name.</summary>
    public bool Positional { get; init; }

    /// <summary>Whether the parameter is required.</summary>
    public bool Required { get; init; }

    /// <summary>Description of the parameter.</summary>
    public string Help { get; init; } = "";
}

/// <summary>The result of waiting for an expression to hold.</summary>
public sealed record WaitReport
{
    /// <summary>Number of the newest journal entry when the expression held.</summary>
    /// <value>Null if the expression did not hold in time, or can no longer hold.</value>
    [JsonPropertyName("seq")]
    public long? Sequence { get; init; }

    /// <summary>The wait's unmet conditions, in words; empty if the expression held.</summary>
    public IReadOnlyList<string> Nearest { get; init; } = [];

    /// <summary>Whether the wait's result is unknown because the journal has dropped its oldest
    /// entries.</summary>
    public bool Forgotten { get; init; }

    /// <summary>Whether the expression held in time.</summary>
    [JsonIgnore]
    [MemberNotNullWhen(true, nameof(Sequence))]
    public bool IsMet => Sequence is not null;

    /// <summary>The wait's unmet conditions, each split into what was seen and the closest match;
    /// null for a pass.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<UnmetCondition>? Unmet { get; init; }

    /// <summary>Whether the wait ended early, since the framework can no longer recover.</summary>
    [JsonInclude]
    [JsonPropertyName("final")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsFinal { get; init; }

    /// <summary>What a successful wait for <c>steady</c> has not verified; null for other
    /// results.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? Unverified { get; init; }

    /// <summary>The late retry, replacement or kill that makes a recovery weak; null for none.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Weakness { get; init; }

    /// <summary>What a failed wait expected; null for a pass.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Expected { get; init; }

    /// <summary>The time limit of a failed wait, such as <c>within 30 s</c>; null for a pass.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? NotMet { get; init; }

    /// <summary>Why frameworks get no new offer; null for a pass.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? NoOffers { get; init; }

    /// <summary>Settings of the mock that the test may not know of; null for a pass.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? Notes { get; init; }
}

internal sealed record UnmetCondition(string Seen, string? Nearest);

/// <summary>A snapshot of the cluster, or of the requested parts.</summary>
public sealed record MockState
{
    /// <summary>Seed of all IDs and random draws.</summary>
    public ulong Seed { get; init; }

    /// <summary>The state of the cluster's simulated clock.</summary>
    public MockClock Clock { get; init; } = new();

    /// <summary>The current ratios by short name, such as <c>task_failed</c>.</summary>
    public IReadOnlyDictionary<string, double> Ratios { get; init; } =
        new Dictionary<string, double>();

    /// <summary>All agents, including unreachable ones.</summary>
    public IReadOnlyList<MockAgent> Agents { get; init; } = [];

    /// <summary>All frameworks that are not removed.</summary>
    public IReadOnlyList<MockFramework> Frameworks { get; init; } = [];

    /// <summary>All tasks that the master remembers.</summary>
    public IReadOnlyList<MockTask> Tasks { get; init; } = [];

    /// <summary>All outstanding offers.</summary>
    public IReadOnlyList<MockOffer> Offers { get; init; } = [];

    /// <summary>All fault rules.</summary>
    public IReadOnlyList<MockFault> Faults { get; init; } = [];

    /// <summary>Overdue calls that frameworks should have sent, the longest overdue first; 100 at
    /// most.</summary>
    public IReadOnlyList<MockWait> Waits { get; init; } = [];

    /// <summary>The events and calls that a fault is holding back, oldest first.</summary>
    public IReadOnlyList<MockMessage> Messages { get; init; } = [];

    /// <summary>The masters, by their numbers.</summary>
    public IReadOnlyList<MockMaster> Masters { get; init; } = [];

    /// <summary>Why frameworks get no new offer.</summary>
    public IReadOnlyList<MockNoOffer> NoOffers { get; init; } = [];

    /// <summary>What has become of the jobs of the framework under test.</summary>
    /// <value>Null if it has had none.</value>
    public MockJobs? Jobs { get; init; }

    /// <summary>How each framework does at present.</summary>
    public IReadOnlyList<MockHealth> Health { get; init; } = [];
}

/// <summary>Why a framework gets no new offer of some agents.</summary>
public sealed record MockNoOffer
{
    /// <summary>ID of the framework.</summary>
    public string FrameworkId { get; init; } = "";

    /// <summary>The allocator's reason for making no offer, such as <c>suppressed</c> or
    /// <c>filtered</c>.</summary>
    /// <value><c>none</c> if no rule prevents an offer; null for a note about no agent.</value>
    public string? Cause { get; init; }

    /// <summary>Why the framework gets no offer, in words, with the details of the first affected
    /// agent.</summary>
    public string Text { get; init; } = "";

    /// <summary>The call, action or setting that would remove the cause; may be empty.</summary>
    public string Advice { get; init; } = "";

    /// <summary>IDs of the agents that are not offered for this reason.</summary>
    public IReadOnlyList<string> AgentIds { get; init; } = [];
}

/// <summary>One of the masters.</summary>
public sealed record MockMaster
{
    /// <summary>The master's number, starting at 1.</summary>
    public int Number { get; init; }

    /// <summary>The master's ID, which changes with each restart.</summary>
    public string Id { get; init; } = "";

    /// <summary>The host name that the master advertises.</summary>
    public string Hostname { get; init; } = "";

    /// <summary>The master's port.</summary>
    public int Port { get; init; }

    /// <summary>The master's state: <c>leading</c>, <c>recovering</c>, <c>following</c>,
    /// <c>down</c> or <c>deposed</c>.</summary>
    public string State { get; init; } = "";

    /// <summary>The number of the master that this master considers the leader; null for
    /// none.</summary>
    public int? Leader { get; init; }
}

/// <summary>An agent, as reported by the control API.</summary>
public sealed record MockAgent
{
    /// <summary>ID of the agent.</summary>
    public string Id { get; init; } = "";

    /// <summary>Host name of the agent.</summary>
    public string Hostname { get; init; } = "";

    /// <summary>State at the master, such as <c>registered</c>.</summary>
    public string State { get; init; } = "";

    /// <summary>Whether the agent is partitioned.</summary>
    public bool Partitioned { get; init; }

    /// <summary>Whether the agent is deactivated: the master offers it to no framework.</summary>
    public bool Deactivated { get; init; }

    /// <summary>Whether an action withholds the agent from all offers.</summary>
    public bool Withheld { get; init; }

    /// <summary>Whether the agent is being drained.</summary>
    public bool Draining { get; init; }

    /// <summary>Total resources, such as <c>cpus:64;mem:65536</c>.</summary>
    public string Resources { get; init; } = "";

    /// <summary>Resources that the agent's tasks use.</summary>
    public string Used { get; init; } = "";

    /// <summary>Number of tasks on the agent.</summary>
    public int Tasks { get; init; }

    /// <summary>Number of unreachable tasks; they return with the agent.</summary>
    public int UnreachableTasks { get; init; }

    /// <summary>Number of outstanding offers.</summary>
    public int Offers { get; init; }
}

/// <summary>The cluster's clock.</summary>
public sealed record MockClock
{
    /// <summary>Simulated time.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>Simulated seconds per real second.</summary>
    public double Speed { get; init; }

    /// <summary>Whether simulated time is paused.</summary>
    public bool Paused { get; init; }
}

/// <summary>A fault rule, as reported by the control API.</summary>
public sealed record MockFault
{
    /// <summary>Number of the rule, used to fire and heal it.</summary>
    public int Number { get; init; }

    /// <summary>ID of the fault in the catalogue, such as <c>update.duplicate</c>.</summary>
    public string Fault { get; init; } = "";

    /// <summary>Selector of the targets; empty for everything that the fault applies to.</summary>
    public string? Target { get; init; }

    /// <summary>State of the rule: armed, disarmed, spent, healed or expired.</summary>
    public string State { get; init; } = "";

    /// <summary>Probability that the fault rule fires each time it could.</summary>
    /// <value>0 to 1.</value>
    public double Probability { get; init; }

    /// <summary>How many times the fault rule could have fired so far.</summary>
    public long Opportunities { get; init; }

    /// <summary>How many times the fault rule has fired so far.</summary>
    public long Fired { get; init; }

    /// <summary>Simulated time when the fault heals.</summary>
    /// <value>Null if the fault does not heal by itself.</value>
    public DateTimeOffset? HealsAt { get; init; }

    /// <summary>Parameters of the fault.</summary>
    public IReadOnlyDictionary<string, string> Parameters { get; init; } =
        new Dictionary<string, string>();
}

/// <summary>A framework, as reported by the control API.</summary>
public sealed record MockFramework
{
    /// <summary>ID of the framework.</summary>
    public string Id { get; init; } = "";

    /// <summary>Name of the framework.</summary>
    public string Name { get; init; } = "";

    /// <summary>The framework's state: <c>connected</c> or <c>disconnected</c>.</summary>
    public string State { get; init; } = "";

    /// <summary>ID of the event stream.</summary>
    /// <value>Null if the framework is disconnected.</value>
    public string? StreamId { get; init; }

    /// <summary>Roles of the framework.</summary>
    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>Number of the framework's tasks.</summary>
    public int Tasks { get; init; }

    /// <summary>Number of unreachable tasks.</summary>
    public int UnreachableTasks { get; init; }

    /// <summary>Number of completed tasks.</summary>
    public int CompletedTasks { get; init; }

    /// <summary>Number of outstanding offers.</summary>
    public int Offers { get; init; }
}

/// <summary>An entry of the journal: an input, an event in the cluster, or an output.</summary>
public sealed record MockJournalEntry
{
    /// <summary>Number of the entry, starting at 1.</summary>
    [JsonPropertyName("seq")]
    public long Sequence { get; init; }

    /// <summary>The simulated time of the journal entry.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Kind of entry: call, event, action, fault, timer and so on.</summary>
    public string Kind { get; init; } = "";

    /// <summary>What the journal entry is about, in one word.</summary>
    public string Subject { get; init; } = "";

    /// <summary>Number of the entry that caused this one; 0 for none.</summary>
    public long Cause { get; init; }

    /// <summary>The journal entry as one line of text.</summary>
    public string Text { get; init; } = "";

    /// <summary>Type of the call or event, or name of the timer, rule or fault.</summary>
    public string? Type { get; init; }

    /// <summary>Name of the framework; null if there is none.</summary>
    public string? Framework { get; init; }

    /// <summary>ID of the agent; null if there is none.</summary>
    public string? Agent { get; init; }

    /// <summary>ID of the task; null if there is none.</summary>
    public string? Task { get; init; }

    /// <summary>State of the task as on the wire; null if there is none.</summary>
    public string? State { get; init; }

    /// <summary>Reason of the state as on the wire; null if there is none.</summary>
    public string? Reason { get; init; }

    /// <summary>Further details of the journal entry; null if there are none.</summary>
    public string? Detail { get; init; }

    /// <summary>Number of offers, tasks or other objects in the entry.</summary>
    public int Count { get; init; }

    /// <summary>Result of the random draw.</summary>
    /// <value>0 to 1; null if there was no draw.</value>
    public double? Draw { get; init; }
}

/// <summary>An outstanding offer, as reported by the control API.</summary>
public sealed record MockOffer
{
    /// <summary>ID of the offer.</summary>
    public string Id { get; init; } = "";

    /// <summary>ID of the framework that holds the offer.</summary>
    public string FrameworkId { get; init; } = "";

    /// <summary>ID of the agent whose resources are offered.</summary>
    public string AgentId { get; init; } = "";

    /// <summary>Role that the resources are allocated to.</summary>
    public string Role { get; init; } = "";

    /// <summary>Offered resources, such as <c>cpus:64;mem:65536</c>.</summary>
    public string Resources { get; init; } = "";
}

/// <summary>A task, as reported by the control API.</summary>
public sealed record MockTask
{
    /// <summary>ID that the framework gave the task.</summary>
    public string Id { get; init; } = "";

    /// <summary>Name of the task.</summary>
    public string Name { get; init; } = "";

    /// <summary>State of the task.</summary>
    public TaskState State { get; init; }

    /// <summary>ID of the framework.</summary>
    public string FrameworkId { get; init; } = "";

    /// <summary>ID of the agent.</summary>
    public string AgentId { get; init; } = "";

    /// <summary>Role that the resources are allocated to.</summary>
    public string Role { get; init; } = "";

    /// <summary>Resources of the task, such as <c>cpus:1;mem:32</c>.</summary>
    public string Resources { get; init; } = "";
}

/// <summary>An event or a call that a fault is holding back.</summary>
public sealed record MockMessage
{
    /// <summary>Number of the held event or call, used to send or drop it.</summary>
    public int Number { get; init; }

    /// <summary>Whether this is a call from a scheduler rather than an event sent to a
    /// scheduler.</summary>
    public bool IsCall { get; init; }

    /// <summary>A summary of the held event or call, such as <c>UPDATE web-1
    /// TASK_RUNNING</c>.</summary>
    public string Text { get; init; } = "";

    /// <summary>ID of the framework that sent the call or gets the event.</summary>
    public string FrameworkId { get; init; } = "";

    /// <summary>Number of the fault rule that holds the message.</summary>
    public int Fault { get; init; }

    /// <summary>Simulated time when the message was held.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The held event or call, in the JSON form used on the wire.</summary>
    public JsonElement Message { get; init; }
}

/// <summary>An overdue call that a framework should have sent by now.</summary>
public sealed record MockWait
{
    /// <summary>A summary of the overdue call, such as <c>web-1 waits for ACKNOWLEDGE of
    /// TASK_STARTING (12 s)</c>.</summary>
    public string Text { get; init; } = "";

    /// <summary>What the framework has to do, in one sentence.</summary>
    public string Advice { get; init; } = "";

    /// <summary>The kind of overdue call: <c>acknowledge</c>, <c>acknowledge_operation_status</c>,
    /// <c>answer_offers</c>, <c>answer_inverse_offers</c> or <c>subscribe</c>.</summary>
    public string Kind { get; init; } = "";

    /// <summary>Simulated time since which the framework's call has been awaited.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>ID of the framework.</summary>
    public string FrameworkId { get; init; } = "";

    /// <summary>ID of the agent.</summary>
    /// <value>Null if there is none.</value>
    public string? AgentId { get; init; }

    /// <summary>ID of the task with the unacknowledged update.</summary>
    /// <value>Null if there is none.</value>
    public string? TaskId { get; init; }

    /// <summary>ID of the operation with the unacknowledged status.</summary>
    /// <value>Null if there is none.</value>
    public string? OperationId { get; init; }
}
