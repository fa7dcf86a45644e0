using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>checks</c>, which lists, runs and cancels the checks of
/// <c>grade</c>.</summary>
internal sealed class CheckHandlers(EndpointServices services)
{
    private const string Unavailable =
        "no checks: a test or a scenario runs this mock; start one with mesosmock";

    public async Task<ControlAnswer?> ListAsync(HttpContext context)
    {
        var query = RequestQuery.Of(context);
        var name = query["framework"];
        if (!long.TryParse(
            query["after"] ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var after))
        {
            return ControlAnswer.BadRequest("after must be the number of a run");
        }

        var host = await FindHostAsync();
        IReadOnlyList<CheckEntry> checks = [];
        if (host is not null && name is not null)
        {
            // Leave the socket's thread, which loading the check catalogue would block.
            await Task.Yield();
            var found = FindFrameworks(await services.Loop.TakeViewAsync(), name);
            if (found is not [var framework])
            {
                return RefuseChoice(found, name);
            }

            checks = await host.ListAsync(framework.Id);
        }

        var runs = host?.Runs.Where(run => run.Number > after) ?? [];
        return ControlAnswer.Create(json =>
        {
            json.WriteString("unavailable"u8, host is null ? Unavailable : null);
            json.WriteObjects("checks", checks, check => Write(check, json));
            json.WriteObjects("runs", runs, run => Write(context, run, json));
        });
    }

    public async Task<ControlAnswer?> PlayAsync(HttpContext context, JsonElement request)
    {
        if (request.Find("check")?.Text() is not { } id)
        {
            return ControlAnswer.BadRequest("\"check\" must be an id such as \"task-failed\"");
        }

        if (request.Find("framework")?.Text() is not { } name)
        {
            return ControlAnswer.BadRequest("\"framework\" must be a framework's id or name");
        }

        if (services.Options.IsControlReadOnly)
        {
            return ControlAnswer.Refuse(StatusCodes.Status403Forbidden, ReadOnlyGuard.Refusal);
        }

        var host = await FindHostAsync();
        if (host is null)
        {
            return Conflict(Unavailable);
        }

        return await BeginAsync(context, host, CheckIds.Current(id), name);
    }

    public async Task<ControlAnswer?> CancelAsync(HttpContext context, JsonElement request)
    {
        if (request.Find("number") is not { ValueKind: JsonValueKind.Number } given
            || !given.TryGetInt64(out var number))
        {
            return ControlAnswer.BadRequest("\"number\" must be the number of a run");
        }

        if (services.Options.IsControlReadOnly)
        {
            return ControlAnswer.Refuse(StatusCodes.Status403Forbidden, ReadOnlyGuard.Refusal);
        }

        var host = await FindHostAsync();
        var run = host?.Runs.FirstOrDefault(run => run.Number == number);
        if (host is null || run is null)
        {
            return ControlAnswer.Refuse(
                StatusCodes.Status404NotFound, $"there is no run {number}; GET checks lists them");
        }

        host.Cancel(number);
        return ControlAnswer.Create(json => Write(context, run, json));
    }

    /// <summary>Waits for the component that runs the <c>grade</c> checks, which is ready a moment
    /// after the server.</summary>
    /// <returns>Null if this mock cannot run checks.</returns>
    private async Task<ICheckHost?> FindHostAsync() =>
        services.Options.Checks is { } ready ? await ready.WaitAsync(services.Stopping) : null;

    private async Task<ControlAnswer> BeginAsync(
        HttpContext context, ICheckHost host, string id, string name)
    {
        // Look for a running check before looking up the framework, which that check may have
        // disconnected.
        if (host.Runs is [.., var lastRun] && !lastRun.IsOver)
        {
            return Conflict($"check {lastRun.Entry.Id} still plays; wait for it, or cancel it");
        }

        var view = await services.Loop.TakeViewAsync();
        var found = FindFrameworks(view, name);
        if (found is not [var framework])
        {
            return RefuseChoice(found, name);
        }

        var checks = await host.ListAsync(framework.Id);
        if (checks.FirstOrDefault(entry => entry.Id == id) is not { } check)
        {
            string[] ids = [.. checks.Select(entry => entry.Id)];
            return ControlAnswer.Refuse(
                StatusCodes.Status404NotFound,
                $"there is no check \"{id}\"{NearestName.Suggest(id, ids)}",
                NearestName.FindAll(id, ids));
        }

        if (check.Obstacle is { } obstacle)
        {
            return Conflict($"check {id} does not apply: {obstacle}");
        }

        const string Wish = "play a check that stops the framework's process";
        if (host.StopsProcess(check) && services.RefuseOthers(context, Wish) is { } refusal)
        {
            return refusal;
        }

        if (view.Clock.IsPaused)
        {
            return Conflict("time is paused; resume it, then play the check");
        }

        if (host.Begin(check, framework) is not { } run)
        {
            return Conflict("another check has just begun, or the mock is stopping");
        }

        return ControlAnswer.Create(json => Write(context, run, json));
    }

    private static FrameworkView[] FindFrameworks(ObservedView view, string name) =>
        [.. view.Frameworks.Where(framework => Matches(framework, name))];

    private static bool Matches(FrameworkView framework, string idOrName)
    {
        if (!framework.HasSubscribed)
        {
            return false;
        }

        var isConnectedWithName = framework.IsConnected && framework.Info.Name == idOrName;
        return framework.Id.Value == idOrName || isConnectedWithName;
    }

    private static ControlAnswer RefuseChoice(FrameworkView[] found, string name) =>
        found.Length == 0
            ? ControlAnswer.Refuse(
                StatusCodes.Status404NotFound, $"no framework \"{name}\" is connected")
            : Conflict($"{found.Length} frameworks are named {name}; give an id");

    private static ControlAnswer Conflict(string error) =>
        ControlAnswer.Refuse(StatusCodes.Status409Conflict, error);

    private static void Write(CheckEntry check, Utf8JsonWriter json)
    {
        json.WriteString("id"u8, CheckIds.InFiles(check.Id));
        json.WriteString("description"u8, check.Description);
        json.WriteString("obstacle"u8, check.Obstacle);
        json.WriteBoolean("may_end_framework"u8, check.MayEndFramework);
    }

    private void Write(HttpContext context, CheckRun run, Utf8JsonWriter json)
    {
        json.WriteNumber("number"u8, run.Number);
        json.WriteString("check"u8, CheckIds.InFiles(run.Entry.Id));
        json.WriteString("description"u8, run.Entry.Description);
        json.WriteString("framework"u8, run.Framework);
        json.WriteString("framework_id"u8, run.FrameworkId.Value);
        json.WriteString("state"u8, JsonNamingPolicy.SnakeCaseLower.ConvertName($"{run.State}"));
        json.WriteString("explanation"u8, run.Sentence);
        json.WriteString("summary"u8, run.Summary);
        json.WriteBoolean("has_own_summary"u8, run.OwnSummary is not null);
        json.WriteNumberOrNull("story", run.Story);
        json.WriteNumber("start_seq"u8, run.StartEntry);
        json.WriteNumberOrNull("end_seq", run.IsOver ? run.LastEntry : null);
        json.WriteNumbers("other_actions", run.OtherActions);
        json.WriteString("note"u8, run.Note);
        json.WriteNumberOrNull("seconds_left", run.IsOver ? null : run.TimeLeft?.TotalSeconds);
        json.WriteBoolean("of_command"u8, run.IsOfCommand);

        // The detail of a step may quote the probe.
        var steps = run.Steps is [] || services.IsOwner(context)
            ? run.Steps
            : run.Steps.Select(step => step with { Detail = "" });
        json.WriteObjects("steps", steps, step => Write(step, json));
    }

    private static void Write(StepView step, Utf8JsonWriter json)
    {
        json.WriteString("step"u8, step.Number);
        json.WriteString("text"u8, step.Text);
        json.WriteString("state"u8, JsonNamingPolicy.SnakeCaseLower.ConvertName($"{step.State}"));
        json.WriteString("detail"u8, step.Detail);
    }
}
