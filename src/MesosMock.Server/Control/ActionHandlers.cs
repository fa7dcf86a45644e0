using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API routes <c>actions</c> and <c>check</c>, which list, run and dry-run
/// actions.</summary>
internal sealed class ActionHandlers(EndpointServices services)
{
    public static Task<ControlAnswer?> ListAsync(HttpContext context) =>
        Task.FromResult<ControlAnswer?>(ControlAnswer.Create(WriteCatalogue));

    public async Task<ControlAnswer?> ActAsync(HttpContext context, JsonElement request)
    {
        if (ReadLine(request, out var line) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        return await services.Repeats.RunOnceAsync(
            context, (line, IsTyped(context)), () => RunLineAsync(context, line));
    }

    /// <summary>Runs an action line that is not forbidden.</summary>
    public async Task<CallReply> RunAsync(HttpContext context, string line)
    {
        var reply = await services.ActAsync(context, line);
        if (reply.Content is ReplyContent.Action { Result.Facts.RuleAdded: { } rule })
        {
            services.RulesOfClients.TryAdd(rule, true);
        }

        var checks = services.Options.Checks;
        if (reply.Content is ReplyContent.Action done
            && checks is { IsCompletedSuccessfully: true })
        {
            var checkHost = await checks;
            checkHost.NoteUserAction(done.Result.Sequence);
        }

        return reply;
    }

    public static ControlAnswer AnswerOf(CallReply reply, bool isTyped = true)
    {
        return reply.Content switch
        {
            ReplyContent.Action { Result: var result } =>
                ControlAnswer.Create(json => Write(result, json), reply.Status),
            ReplyContent.Refusal { Reason: var refusal } => ControlAnswer.Refuse(refusal, isTyped),
            _ => ControlAnswer.Refuse(reply.Status, reply.Body),
        };
    }

    /// <summary>Reports which action lines would be refused now, and what the others would do,
    /// without running any.</summary>
    public async Task<ControlAnswer?> CheckAsync(HttpContext context, JsonElement request)
    {
        var lines = request.Find("lines").GetValueOrDefault();
        var isListOfTexts = lines.ValueKind == JsonValueKind.Array
            && lines.EnumerateArray().All(line => line.Text() is not null);
        if (!isListOfTexts)
        {
            return ControlAnswer.BadRequest(
                "\"lines\" must be a list of texts such as \"agents kill agent(S2)\"");
        }

        string[] given = [.. lines.EnumerateArray().Select(line => line.GetString() ?? "")];
        var (reasons, forecasts, titles) = await services.Loop.ReadAsync(cluster => (
            cluster.FindRefusals(given),
            cluster.Forecast(given),
            cluster.Simulator.Actions.FindTitles(given)));
        var refusals = given
            .Zip(reasons, (line, reason) => RefuseIfForbidden(line) ?? reason)
            .ToList();
        var isTyped = IsTyped(context);
        var messages = refusals.ConvertAll(refusal => refusal?.MessageFor(isTyped));
        return ControlAnswer.Create(json =>
        {
            json.WriteStrings("reasons", messages);
            WriteStatuses(refusals, json);
            json.WriteStrings("forecasts", forecasts);
            json.WriteStrings("shown_reasons", messages);
            json.WriteStrings("shown_remedies", refusals.Select(ControlAnswer.RemedyOf));
            json.WriteStrings("shown_forecasts", forecasts);
            json.WriteStrings("shown_titles", titles);
            json.WriteStrings("shown_warnings", given.Select(FindWarning));
        });
    }

    private static bool IsTyped(HttpContext context) => context.Request.Query["typed"] != "false";

    private static string? FindWarning(string line) =>
        ActionCatalogue.Read(line, out _) is { Danger: Danger.Final } action
            ? ActionText.WarnOf(action, undoKey: "Undo")
            : null;

    private async Task<ControlAnswer?> RunLineAsync(HttpContext context, string line)
    {
        if (services.ForbidAction(line) is { } forbidden)
        {
            return ControlAnswer.Refuse(StatusCodes.Status403Forbidden, forbidden);
        }

        var isReset = ActionCatalogue.Read(line, out _)?.Name == ClusterActions.Reset;
        var ofOtherCluster = isReset ? null : SharedCluster.RefuseIfReplaced(context, services);
        var refusal = ofOtherCluster ?? await LockOutGuard.RefuseAsync(context, services, line);
        if (refusal is not null)
        {
            return refusal;
        }

        var isTyped = IsTyped(context);

        // Reply only after the action has run, so that the client's next request sees its effect.
        var reply = await (isTyped ? RunAsync(context, line) : RunForKeyAsync(context, line));
        var replaces = reply.Content is ReplyContent.Action { Result.Facts.ReplacesCluster: true };
        if (replaces)
        {
            // This connection leads to the old cluster.
            context.Response.Headers.Connection = "close";
        }

        if (reply.Content is ReplyContent.Action { Result.Facts: { NeedsSupervisor: true } facts }
            && services.Options.Scheduler is { } supervisor
            && await supervisor.SettleAsync(facts, context.RequestAborted) is { } failure)
        {
            return ControlAnswer.Refuse(StatusCodes.Status409Conflict, failure);
        }

        // Two resets at once share one fresh cluster, and only one test may go on with it.
        if (replaces && services.End.TryClaimSuccessor())
        {
            context.Response.Headers[SharedCluster.Header] = services.NextClusterId;
        }

        return AnswerOf(reply, isTyped);
    }

    private async Task<CallReply> RunForKeyAsync(HttpContext context, string line)
    {
        var (chosen, refusal) =
            await services.Loop.ReadAsync(cluster => KeyActions.Choose(line, cluster));
        return refusal ?? await RunAsync(context, chosen);
    }

    private ActionRefusal? RefuseIfForbidden(string line)
    {
        var reason = services.ForbidAction(line);
        return reason is null
            ? null
            : new ActionRefusal(StatusCodes.Status403Forbidden, reason, Nearest: []);
    }

    private static void WriteStatuses(IEnumerable<ActionRefusal?> refusals, Utf8JsonWriter json)
    {
        json.WriteStartArray("statuses"u8);
        foreach (var refusal in refusals)
        {
            if (refusal is null)
            {
                json.WriteNullValue();
            }
            else
            {
                json.WriteNumberValue(refusal.Status);
            }
        }

        json.WriteEndArray();
    }

    private static void WriteCatalogue(Utf8JsonWriter json) =>
        json.WriteObjects("actions", ActionCatalogue.Infos, info => Write(info, json));

    /// <returns>What is wrong with the request; null if nothing is.</returns>
    private static string? ReadLine(JsonElement request, out string line)
    {
        line = "";
        if (request.Find("action")?.Text() is not { } action)
        {
            return "\"action\" must be a text such as \"agents kill agent(S2)\"";
        }

        var targets = request.Find("targets");
        var values = request.Find("parameters");
        if (targets is { ValueKind: not JsonValueKind.String })
        {
            return "\"targets\" must be a selector such as \"agent(S2)\"";
        }

        if (values is { ValueKind: not JsonValueKind.Object })
        {
            return "\"parameters\" must be an object";
        }

        var parameters = new List<KeyValuePair<string, string>>();
        foreach (var parameter in values.GetValueOrDefault().MembersOf())
        {
            var value = parameter.Value;
            if (value.ValueKind is JsonValueKind.Object or JsonValueKind.Array
                or JsonValueKind.Null)
            {
                return $"parameter \"{parameter.Name}\" must be a text, a number, or true or false";
            }

            parameters.Add(new(parameter.Name, value.Text() ?? value.GetRawText()));
        }

        line = ActionRequest.ToLine(action, targets?.Text(), parameters);
        return null;
    }

    private static void Write(ActionResult result, Utf8JsonWriter json)
    {
        json.WriteNumber("seq"u8, result.Sequence);
        json.WriteString("action"u8, result.Line);
        json.WriteString("effect"u8, result.Effect);
        json.WriteObjects("touched", result.Touched, target =>
        {
            json.WriteString("kind"u8, JournalJson.NameOf(target.Kind));
            json.WriteString("id"u8, target.Id);
        });
        json.WriteString("undo"u8, JournalJson.NameOf(result.Undo));
        json.WriteString("undo_action"u8, result.UndoAction);
        if (result.Facts.RuleAdded is { } rule)
        {
            json.WriteNumber("fault"u8, rule);
        }

        if (result.Warning is { } warning)
        {
            json.WriteString("warning"u8, warning);
        }

        json.WriteString("shown_effect"u8, result.Effect);
    }

    private static void Write(ActionInfo info, Utf8JsonWriter json)
    {
        json.WriteString("name"u8, info.Name);
        json.WriteString("title"u8, info.Title);
        json.WriteString("targets"u8, info.Targets is { } kind ? JournalJson.NameOf(kind) : null);
        json.WriteObjects("parameters", info.Parameters, parameter =>
        {
            json.WriteString("name"u8, parameter.Name);
            json.WriteString(
                "type"u8, JsonNamingPolicy.SnakeCaseLower.ConvertName($"{parameter.Type}"));
            json.WriteString("default"u8, parameter.Default);
            json.WriteString("range"u8, parameter.Range);
            json.WriteBoolean("positional"u8, parameter.IsPositional);
            json.WriteBoolean("required"u8, parameter.IsRequired);
            json.WriteString("help"u8, parameter.Help);
        });
        json.WriteString("danger"u8, JournalJson.NameOf(info.Danger));
        json.WriteString("undo"u8, JournalJson.NameOf(info.Undo));
        json.WriteString("key"u8, info.Key?.ToString());
        json.WriteString("help"u8, info.Help);
    }
}
