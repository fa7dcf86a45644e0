using System.Text.Json;
using MesosMock.Protocol.V1;
using Microsoft.AspNetCore.Http;
using CallType = MesosMock.Protocol.V1.Scheduler.CallType;

namespace MesosMock.Server.Control;

/// <summary>The control API routes <c>tasks</c> and <c>calls</c>, which return what schedulers have
/// sent, for a test to inspect.</summary>
internal sealed class HistoryHandlers(EndpointServices services)
{
    public async Task<ControlAnswer?> TasksAsync(HttpContext context)
    {
        var text = RequestQuery.Of(context)["match"] ?? "task(*)";
        if (!Selector.TryParse(text, out var selector, out var error))
        {
            return ControlAnswer.BadRequest(error);
        }

        if (selector is null or { Kind: TargetKind.Offer })
        {
            return ControlAnswer.BadRequest($"\"{text}\" selects no tasks; write task(…)");
        }

        // Leave the socket's thread, which writing a long list would block.
        await Task.Yield();
        var tasks = await services.Loop.ReadAsync(cluster => Find(cluster.Observers, selector));
        var hidesSecrets = tasks is not [] && !services.IsOwner(context);
        return ControlAnswer.Create(
            json => json.WriteObjects("tasks", tasks, task => Write(task, hidesSecrets, json)));
    }

    public async Task<ControlAnswer?> CallsAsync(HttpContext context)
    {
        var type = new Glob(RequestQuery.Of(context)["type"] ?? "*");
        var known = EnumNames<CallType>.All;
        if (!known.Any(IsWanted))
        {
            return ControlAnswer.BadRequest(
                $"\"{type}\" is no type of call; allowed: {string.Join(", ", known)}"
                    + NearestName.Suggest(type.Text, known));
        }

        await Task.Yield();
        var calls = await services.Loop.ReadAsync(
            static cluster => cluster.Observers.History?.Calls.ToArray());
        if (calls is null)
        {
            return TestHandlers.NotOfTest;
        }

        if (services.RefuseOthers(context, "read the calls of frameworks") is { } refusal)
        {
            return refusal;
        }

        var wanted = calls.Where(call => IsWanted(EnumNames<CallType>.Name(call.Type)));
        return ControlAnswer.Create(
            json => json.WriteObjects("calls", wanted, call => Write(call, json)));

        bool IsWanted(string name) => type.Matches(name, ignoreCase: true);
    }

    private static TaskView[] Find(Observers observers, Selector selector)
    {
        var table = observers.Cluster.FrameworkTable;
        var frameworks = table.Completed.Concat(table.Known);
        var listed = frameworks.SelectMany(
            owner => owner.CompletedTasks.Concat(owner.UnreachableTasks).Concat(owner.Tasks));
        var launched = observers.History?.Tasks ?? [];
        var ended = launched.Where(task => task.State.IsTerminal());
        var tasks = ended.Union(listed).Where(selector.Matches);
        return [.. tasks.OrderBy(task => task.LaunchedAt.Ticks).Select(task => task.View)];
    }

    private static void Write(TaskView task, bool hidesSecrets, Utf8JsonWriter json)
    {
        var info = hidesSecrets ? OwnerGuard.TaskSecrets.MaskIn(task.Info) : task.Info;
        json.WriteString("id"u8, task.Id.Value);
        json.WriteString("name"u8, info.Name);
        json.WriteString("state"u8, EnumNames<TaskState>.Name(task.State));
        json.WriteString("agent_id"u8, task.AgentId.Value);
        json.WriteString("framework_id"u8, task.FrameworkId.Value);
        json.WriteString("command"u8, info.Command?.Value);
        json.WriteStartObject("resources"u8);
        var scalars = info.Resources.Where(resource => resource.Scalar is not null);
        foreach (var name in scalars.Select(resource => resource.Name).Distinct())
        {
            json.WriteNumber(name, task.Resources.Scalar(name));
        }

        json.WriteEndObject();
        json.WritePropertyName("info"u8);
        json.WriteRawValue(WireText.Of(info), skipInputValidation: true);
        json.WriteStartArray("statuses"u8);
        foreach (var state in task.History)
        {
            var status = hidesSecrets ? OwnerGuard.TaskSecrets.MaskIn(state.Status) : state.Status;
            json.WriteRawValue(WireText.Of(status), skipInputValidation: true);
        }

        json.WriteEndArray();
    }

    private static void Write(KeptCall call, Utf8JsonWriter json)
    {
        json.WriteNumber("seq"u8, call.Sequence);
        json.WriteString("type"u8, EnumNames<CallType>.Name(call.Type));
        json.WriteString("framework"u8, call.Framework);
        json.WriteNumber("status"u8, call.Status);
        json.WriteStrings("task_ids", new TrafficMessage.OfScheduler(call.Call).TaskIds);
        json.WritePropertyName("body"u8);
        json.WriteRawValue(WireText.Of(call.Call), skipInputValidation: true);
    }
}
