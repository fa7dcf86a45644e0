using System.Text.Json;
using MesosMock.Protocol.V1;

namespace MesosMock.Server.Control;

internal sealed class StateWriter(ObservedView view, Utf8JsonWriter json, int offset, int limit)
{
    public const string NoOffers = "no_offers";

    /// <summary>Why frameworks get no offer: the data for <see cref="NoOffers"/>, which snapshots
    /// lack.</summary>
    public IReadOnlyList<OfferReason> Reasons { get; init; } = [];

    /// <summary>The jobs of the framework under test; null if it has had none.</summary>
    public JobsView? Jobs { get; init; }

    /// <summary>The present health of the frameworks, which snapshots for programs lack.</summary>
    public IReadOnlyList<FrameworkHealth> Health { get; init; } = [];

    /// <summary>Whether the reader is the mock's owner; asked only for private parts.</summary>
    public required Func<bool> IsForOwner { get; init; }

    public static string StateOf(FrameworkView framework) =>
        framework.IsConnected ? "connected" : "disconnected";

    public void Write(string part)
    {
        switch (part)
        {
            case "seed":
                json.WriteNumber(part, view.Options.Seed);
                break;
            case "clock":
                WriteClock();
                break;
            case "ratios":
                WriteRatios();
                break;
            case "agents":
                WriteList(part, view.AllAgents, Write);
                break;
            case "frameworks":
                WriteList(part, view.Frameworks, Write);
                break;
            case "tasks":
                WriteList(part, view.Frameworks.SelectMany(FrameworkModel.TasksOf), Write);
                break;
            case "offers":
                WriteList(part, view.Frameworks.SelectMany(framework => framework.Offers), Write);
                break;
            case NoOffers:
                WriteList(part, Reasons, Write);
                break;
            case "faults":
                WriteList(part, view.Faults, Write);
                break;
            case "messages":
                WriteList(part, view.HeldMessages, Write);
                break;
            case "masters":
                WriteList(part, view.Master.All, Write);
                break;
            case JobsJson.Member:
                JobsJson.Write(Jobs, json);
                break;
            case HealthJson.Member:
                WriteList(part, Health, health => HealthJson.Write(health, view, json));
                break;
            default:
                WriteList(part, view.Waits, Write);
                break;
        }
    }

    /// <summary>Writes the JSON members of a fault rule.</summary>
    public void Write(FaultView fault)
    {
        json.WriteNumber("number"u8, fault.Number);
        json.WriteString("fault"u8, fault.FaultId);
        json.WriteString("target"u8, fault.Target);
        json.WriteString("state"u8, JournalJson.NameOf(fault.State));
        json.WriteNumber("probability"u8, fault.Probability);
        json.WriteNumber("opportunities"u8, fault.Opportunities);
        json.WriteNumber("fired"u8, fault.Fired);
        json.WriteString(
            "heals_at"u8, fault.HealsAt is { } at ? JournalJson.TimeOf(at) : null);
        json.WriteStartObject("parameters"u8);
        foreach (var (name, value) in fault.Parameters)
        {
            json.WriteString(name, value);
        }

        json.WriteEndObject();
    }

    private void WriteList<T>(string name, IEnumerable<T> items, Action<T> write) =>
        json.WriteObjects(name, items.Skip(offset).Take(limit), write);

    private void Write(MasterStatus master)
    {
        json.WriteNumber("number"u8, master.Number);
        json.WriteString("id"u8, master.Info.Id);
        json.WriteString("hostname"u8, master.Info.Hostname);
        json.WriteNumber("port"u8, master.Info.Port);
        json.WriteString("state"u8, JournalJson.NameOf(master.State));
        json.WriteNumberOrNull("leader", master.Leader);
    }

    private void WriteClock()
    {
        json.WriteStartObject("clock"u8);
        json.WriteString("now"u8, JournalJson.TimeOf(view.Now));
        json.WriteNumber("speed"u8, view.Clock.Speed);
        json.WriteBoolean("paused"u8, view.Clock.IsPaused);
        json.WriteEndObject();
    }

    private void WriteRatios()
    {
        json.WriteStartObject("ratios"u8);
        foreach (var (name, value) in view.RatioValues)
        {
            if (value is RatioValue.Share share)
            {
                json.WriteNumber(name, share.Value);
            }
        }

        if (view.Shortage is { } shortage)
        {
            json.WriteNumber("shortage"u8, shortage.Share);
        }

        json.WriteEndObject();
    }

    private void Write(AgentView agent)
    {
        json.WriteString("id"u8, agent.Id.Value);
        json.WriteString("hostname"u8, agent.Hostname);
        json.WriteString("state"u8, JournalJson.NameOf(agent.Status));
        json.WriteBoolean("partitioned"u8, agent.IsPartitioned);
        json.WriteBoolean("deactivated"u8, agent.IsDeactivated);
        json.WriteBoolean("withheld"u8, agent.IsWithheld);
        json.WriteBoolean("draining"u8, agent.Drain is not null);
        json.WriteString("resources"u8, agent.Total.Text);
        json.WriteString("used"u8, agent.Used.Text);
        json.WriteNumber("tasks"u8, agent.Tasks.Count);
        json.WriteNumber("unreachable_tasks"u8, view.FindUnreachableTasks(agent.Id).Count);
        json.WriteNumber("offers"u8, agent.Offers.Count);
    }

    private void Write(FrameworkView framework)
    {
        json.WriteString("id"u8, framework.Id.Value);
        json.WriteString("name"u8, framework.Info.Name);
        json.WriteString("state"u8, StateOf(framework));
        json.WriteString("stream_id"u8, framework.StreamId);
        json.WriteStrings("roles", framework.Roles.Select(role => role.Role));
        json.WriteNumber("tasks"u8, framework.Tasks.Count);
        json.WriteNumber("unreachable_tasks"u8, framework.UnreachableTasks.Count);
        json.WriteNumber("completed_tasks"u8, framework.CompletedTasks.Count);
        json.WriteNumber("offers"u8, framework.Offers.Count);
    }

    private void Write(TaskView task)
    {
        json.WriteString("id"u8, task.Id.Value);
        json.WriteString("name"u8, task.Info.Name);
        json.WriteString("state"u8, EnumNames<TaskState>.Name(task.State));
        json.WriteString("framework_id"u8, task.FrameworkId.Value);
        json.WriteString("agent_id"u8, task.AgentId.Value);
        json.WriteString("role"u8, task.Role);
        json.WriteString("resources"u8, task.Resources.Text);
    }

    private void Write(OfferView offer)
    {
        json.WriteString("id"u8, offer.Id.Value);
        json.WriteString("framework_id"u8, offer.FrameworkId.Value);
        json.WriteString("agent_id"u8, offer.AgentId.Value);
        json.WriteString("role"u8, offer.Role);
        json.WriteString("resources"u8, offer.Resources.Text);
    }

    private void Write(OfferReason reason)
    {
        var cause = reason.Cause is { } known
            ? JsonNamingPolicy.SnakeCaseLower.ConvertName($"{known}")
            : null;
        json.WriteString("framework_id"u8, reason.Framework.Value);
        json.WriteString("cause"u8, cause);
        json.WriteString("text"u8, reason.Note.Text);
        json.WriteString("advice"u8, reason.Note.Advice);
        json.WriteStrings("agent_ids", reason.Agents.Select(agent => agent.Value));
    }

    private void Write(FrameworkWait wait)
    {
        json.WriteString("text"u8, WaitWords.Tell(wait, view.Now));
        json.WriteString("advice"u8, WaitWords.Advise(wait, view.Now));
        json.WriteString("kind"u8, JsonNamingPolicy.SnakeCaseLower.ConvertName($"{wait.Kind}"));
        json.WriteString("since"u8, JournalJson.TimeOf(wait.Since));
        json.WriteString("framework_id"u8, wait.FrameworkId.Value);
        json.WriteString("agent_id"u8, wait.AgentId?.Value);
        json.WriteString("task_id"u8, wait.TaskId?.Value);
        json.WriteString("operation_id"u8, wait.OperationId?.Value);
    }

    private void Write(HeldMessageView held)
    {
        json.WriteNumber("number"u8, held.Number);
        json.WriteBoolean("is_call"u8, held.IsCall);
        json.WriteString("text"u8, held.Text);
        json.WriteString("framework_id"u8, held.FrameworkId.Value);
        json.WriteNumber("fault"u8, held.Rule);
        json.WriteString("since"u8, JournalJson.TimeOf(held.Since));
        json.WritePropertyName("message"u8);
        var shown = IsForOwner() ? held : held.WithoutPrivateParts(OwnerGuard.TaskSecrets);
        json.WriteRawValue(shown.ToJson());
    }
}
