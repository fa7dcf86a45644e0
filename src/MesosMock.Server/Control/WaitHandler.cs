using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary><c>wait</c>: answers when an expression becomes true.</summary>
internal sealed class WaitHandler(EndpointServices services)
{
    /// <summary>Stands for the newest action's number, so that its effects count.</summary>
    public const string LastAction = "last-action";

    // A journal may keep millions, and reading them holds up the cluster.
    private const int ReportedEntriesMax = 100_000;

    private static readonly TimeSpan TimeoutDefault = TimeSpan.FromSeconds(30);

    // .NET timers cannot wait longer.
    private static readonly TimeSpan TimeoutMax = TimeSpan.FromDays(49);

    public async Task<ControlAnswer?> WaitAsync(HttpContext context)
    {
        var (request, unreadable) = await ControlBody.ReadAsync(
            context, services.Bodies, "expr", "timeout", "after");
        if (unreadable is not null)
        {
            return unreadable;
        }

        if (Read(request, out var expression, out var timeout, out var after) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        var isLinterOff = services.Loop.Lint is null;
        if (expression!.NeedsLinter && isLinterOff) // Read has set the expression
        {
            return LintHandlers.Off;
        }

        var namesEntryNumber = request.Find("after")?.ValueKind == JsonValueKind.Number;
        var wait = services.Waits.Add(expression, after, countsAllFindings: !namesEntryNumber);
        if (wait is null)
        {
            return ControlAnswer.Refuse(
                StatusCodes.Status503ServiceUnavailable,
                $"{PendingWaits.WaitsMax} waits are under way already");
        }

        var expressionText = request.GetProperty("expr").ToString();
        return await AnswerWhenMetAsync(context, wait, timeout, expressionText);
    }

    private async Task<ControlAnswer?> AnswerWhenMetAsync(
        HttpContext context, PendingWait wait, TimeSpan timeout, string text)
    {
        try
        {
            // This empty turn makes the loop check the expression once before the timeout starts.
            await services.Loop.ReadAsync(static _ => true);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(
                context.RequestAborted, services.Stopping);
            var sequence = await wait.Met.WaitAsync(timeout, services.Streams.Time, stop.Token);
            return ControlAnswer.Create(json => json.WriteNumber("seq"u8, sequence));
        }
        catch (TimeoutException)
        {
            // Without this header OkHttp repeats a request after a 408, which doubles the limit.
            context.Response.Headers.RetryAfter = "1";

            // The loop must not change the expression while it is described.
            services.Waits.Remove(wait);
            var unmet = wait.Expression.FindUnmet();
            var failed = new FailedExpectation(
                $"within {timeout.TotalSeconds:0.###} s", text, unmet, wait.After);
            var report = await ReportAsync(context, failed);
            return ControlAnswer.Create(
                json =>
                {
                    json.WriteString("error"u8, "it did not hold in time");
                    json.WriteStrings("nearest", unmet.Select(condition => condition.Text));
                    json.WriteObjects("unmet", unmet, condition => Write(condition, json));
                    json.WriteBoolean("forgotten"u8, wait.Expression.IsForgotten);
                    json.WriteString("unclear"u8, wait.Expression.Doubt?.Text);
                    json.WriteString("report"u8, report);
                },
                StatusCodes.Status408RequestTimeout);
        }
        catch (OperationCanceledException)
        {
            // The client is gone, or the server stops.
            context.Abort();
            return null;
        }
        finally
        {
            services.Waits.Remove(wait);
        }
    }

    private static void Write(Unmet condition, Utf8JsonWriter json)
    {
        json.WriteString("seen"u8, condition.Seen);
        json.WriteString("nearest"u8, condition.Nearest);
    }

    private async Task<string> ReportAsync(HttpContext context, FailedExpectation failed)
    {
        var view = await services.Loop.TakeViewAsync();
        var journal = services.Journal.Read(
            services.Journal.Last - ReportedEntriesMax, ReportedEntriesMax, JournalQuery.All);
        return FailureText.Format(
            failed with
            {
                Repeat = [$"start the mock with --seed {view.Options.Seed}"],
                JournalFile = "GET journal of the control API",
            },
            ReportedCluster.Of($"{context.Request.Host}", view, journal));
    }

    /// <returns>What is wrong with the request; null if nothing is.</returns>
    private string? Read(
        JsonElement request, out WaitExpression? expression, out TimeSpan timeout, out long? after)
    {
        expression = null;
        timeout = TimeoutDefault;
        after = null;
        if (request.Find("expr")?.Text() is not { } text)
        {
            return "\"expr\" must be a text such as \"count(task(state=RUNNING)) == 6\"";
        }

        if (!WaitExpression.TryParse(text, out expression, out var error))
        {
            return error;
        }

        // Generated clients send null for what is not set, which Find treats as missing.
        if (request.Find("timeout") is { } time && !TryReadTimeout(time, out timeout))
        {
            return $"{time.GetRawText()} is not a valid timeout; allowed: "
                + DurationText.DurationAllowed;
        }

        if (timeout > TimeoutMax)
        {
            return $"\"timeout\" is too long; allowed: up to {TimeoutMax.Days}d";
        }

        if (request.Find("after") is { } last && !TryReadEntry(last, out after))
        {
            return $"\"after\" must be the number of an entry of the journal, or \"{LastAction}\"";
        }

        return null;
    }

    private bool TryReadEntry(JsonElement entry, out long? after)
    {
        after = entry.ValueKind switch
        {
            JsonValueKind.Number when entry.TryGetInt64(out var number) => number,
            JsonValueKind.String when entry.ValueEquals(LastAction) => services.Journal.LastAction,
            _ => null,
        };
        return after is not null;
    }

    private static bool TryReadTimeout(JsonElement time, out TimeSpan timeout)
    {
        timeout = default;
        return time.ValueKind switch
        {
            JsonValueKind.String =>
                DurationText.TryParse(time.GetString() ?? "", out timeout, out _),
            JsonValueKind.Number => time.TryGetDouble(out var seconds)
                && DurationText.TryFromSeconds(seconds, out timeout, out _),
            _ => false,
        };
    }
}
