using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary><c>wait</c>: answers when an expression becomes true.</summary>
internal sealed class WaitHandler(EndpointServices services)
{
    /// <summary>Stands for the newest action's number, so that its effects count.</summary>
    public const string LastAction = "last-action";

    private const string Never = "never";
    private const string FailOnExit = "fail_on_exit";
    private const string FailOnMiss = "fail_on_miss";

    // A journal may keep millions, and reading them holds up the cluster.
    private const int ReportedEntriesMax = 100_000;

    private static readonly TimeSpan TimeoutDefault = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan ExitInterval = TimeSpan.FromMilliseconds(100);

    // .NET timers cannot wait longer.
    private static readonly TimeSpan TimeoutMax = TimeSpan.FromDays(49);

    public async Task<ControlAnswer?> WaitAsync(HttpContext context)
    {
        var (request, unreadable) = await ControlBody.ReadAsync(
            context, services.Bodies, "expr", "timeout", "after", Never, FailOnExit, FailOnMiss);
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

        var asked = new WaitRequest(
            request.GetProperty("expr").ToString(),
            timeout,
            IsNever: request.Find(Never)?.ValueKind == JsonValueKind.True,
            FailsOnExit: request.Find(FailOnExit)?.ValueKind == JsonValueKind.True,
            FailsOnMiss: request.Find(FailOnMiss)?.ValueKind == JsonValueKind.True);
        return await AnswerWhenOverAsync(context, wait, asked);
    }

    private async Task<ControlAnswer?> AnswerWhenOverAsync(
        HttpContext context, PendingWait wait, WaitRequest asked)
    {
        try
        {
            // This empty turn makes the loop check the expression once before the timeout starts.
            await services.Loop.ReadAsync(static _ => true);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(
                context.RequestAborted, services.Stopping);
            Task decided = asked.IsNever ? wait.Met : Task.WhenAny(wait.Met, wait.Failed);
            var over = decided.WaitAsync(asked.Timeout, services.Streams.Time, stop.Token);
            var exitCode = asked.FailsOnExit ? await WaitForExitAsync(over) : null;

            // A batch job exits with 0 when it is done, and a test then looks at what it did.
            var needsNoMoreCalls = asked.IsNever || wait.Met.IsCompleted;
            if (exitCode == 0 && needsNoMoreCalls && !await RunsServicesAsync())
            {
                exitCode = null;
            }

            if (exitCode is null)
            {
                await over.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            if (!wait.Met.IsCompleted)
            {
                stop.Token.ThrowIfCancellationRequested();
            }

            // The loop must not change the expression while it is described.
            services.Waits.Remove(wait);
            await stop.CancelAsync();
            return await AnswerAsync(context, wait, asked, exitCode);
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

    /// <returns>The framework's exit code; null if the wait is over first.</returns>
    private async Task<int?> WaitForExitAsync(Task over)
    {
        if (services.Loop.Scheduler is not { } scheduler)
        {
            return null;
        }

        while (scheduler.ExitCode is null && !over.IsCompleted)
        {
            await Task.WhenAny(over, Task.Delay(ExitInterval, services.Streams.Time));
        }

        return scheduler.ExitCode;
    }

    private ValueTask<bool> RunsServicesAsync() => services.Loop.ReadAsync(
        static cluster => cluster.Simulator.Observers.Scheduler.RunsServices());

    private ValueTask<bool> HasLastActionMissedAsync()
    {
        var before = services.Journal.LastAction - 1;
        return services.Loop.ReadAsync(
            cluster => cluster.Simulator.Observers.Stories.HasOnlyMissed(before));
    }

    private async Task<ControlAnswer> AnswerAsync(
        HttpContext context, PendingWait wait, WaitRequest asked, int? exitCode)
    {
        var hasHeld = wait.Met.IsCompleted;
        var sequence = hasHeld ? await wait.Met : services.Journal.Last;
        var failed = new FailedExpectation(
            $"within {asked.Timeout.TotalSeconds:0.###} s",
            asked.IsNever ? $"never {asked.Expression}" : asked.Expression,
            hasHeld ? [] : wait.Expression.FindUnmet(),
            wait.After);

        if (exitCode is not null)
        {
            var exit = $"the framework exited with code {exitCode}";
            return await FailAsync(context, wait, exit, failed with { Time = $"because {exit}" });
        }

        if (asked.FailsOnMiss && await HasLastActionMissedAsync())
        {
            const string Miss = "the action has hit nothing";
            var advice = new Unmet(
                "no task or message was affected; agent(framework=*) selects agents with tasks");
            var missed = failed with { Time = $"because {Miss}", Unmet = [advice] };
            return await FailAsync(context, wait, Miss, missed);
        }

        if (asked.IsNever && hasHeld)
        {
            var held = $"it held at journal entry {sequence}";
            return await FailAsync(context, wait, held, failed with { Unmet = [new(held)] });
        }

        var hasNeverHeld = asked.IsNever && !wait.Expression.IsForgotten;
        if (hasHeld || hasNeverHeld)
        {
            return ControlAnswer.Create(json => json.WriteNumber("seq"u8, sequence));
        }

        if (wait.Failed.IsCompleted)
        {
            const string Final = FailureText.CannotRecover;
            return await FailAsync(context, wait, Final, failed with { Time = $"because {Final}" });
        }

        return await FailAsync(context, wait, "it did not hold in time", failed);
    }

    private async Task<ControlAnswer> FailAsync(
        HttpContext context, PendingWait wait, string error, FailedExpectation failed)
    {
        // Without this header OkHttp repeats a request after a 408, which doubles the limit.
        context.Response.Headers.RetryAfter = "1";

        var report = await ReportAsync(context, failed);
        return ControlAnswer.Create(
            json =>
            {
                json.WriteString("error"u8, error);
                json.WriteStrings("nearest", failed.Unmet.Select(condition => condition.Text));
                json.WriteObjects("unmet", failed.Unmet, condition => Write(condition, json));
                json.WriteBoolean("forgotten"u8, wait.Expression.IsForgotten);
                json.WriteBoolean("final"u8, wait.Failed.IsCompleted);
                json.WriteString("unclear"u8, wait.Expression.Doubt?.Text);
                json.WriteString("report"u8, report);
            },
            StatusCodes.Status408RequestTimeout);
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
                Started = view.Scheduler is { } scheduler ? [Describe(scheduler)] : [],
                Stories = [.. view.Stories],
                JournalFile = "GET journal of the control API",
            },
            ReportedCluster.Of($"{context.Request.Host}", view, journal));
    }

    private static (string Status, IReadOnlyList<string> Output) Describe(SchedulerView scheduler)
    {
        var written = scheduler.Output.Where(line => line.Source != OutputSource.Mock);
        var output = scheduler.ExitCode is null
            ? written.Select(line => line.Text)
            : scheduler.LastLines;
        return ($"{scheduler.Command} ({JournalJson.NameOf(scheduler.State)})", [.. output]);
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

        var notBoolean = Array.Find([Never, FailOnExit, FailOnMiss], name =>
            request.Find(name) is { ValueKind: not (JsonValueKind.True or JsonValueKind.False) });
        return notBoolean is null ? null : $"\"{notBoolean}\" must be true or false";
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

    private sealed record WaitRequest(
        string Expression, TimeSpan Timeout, bool IsNever, bool FailsOnExit, bool FailsOnMiss);
}
