using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>wait</c>, which answers when an expression becomes
/// true.</summary>
internal sealed class WaitHandler(EndpointServices services)
{
    /// <summary>A keyword for the newest action's journal number, so that a wait also counts that
    /// action's effects.</summary>
    public const string LastAction = "last-action";

    private const string Never = "never";
    private const string FailOnExit = "fail_on_exit";
    private const string FailOnMiss = "fail_on_miss";

    public static readonly string[] Keys =
        ["expr", "timeout", "after", Never, FailOnExit, FailOnMiss];

    public static readonly TimeSpan TimeoutDefault = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan RecoveryTimeDefault =
        TimeoutDefault - FrameworkDesign.CalmTimeDefault;

    // .NET timers cannot wait longer than this.
    private static readonly TimeSpan TimeoutMax = TimeSpan.FromDays(49);

    private readonly WaitAnswers _answers = new(services);

    public async Task<ControlAnswer?> WaitAsync(HttpContext context, JsonElement request)
    {
        if (Read(request, out var expression, out var timeout, out var after) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        // A test asks for a crash at its end, when the next one may have reset the cluster.
        var text = request.GetProperty("expr").ToString();
        if (text is not "" && SharedCluster.RefuseIfReplaced(context, services) is { } refusal)
        {
            return refusal;
        }

        var isLinterOff = services.Loop.Lint is null;
        if (expression!.NeedsLinter && isLinterOff) // Read has set the expression
        {
            return LintHandlers.Off;
        }

        // A wait for steady without a timeout of its own lasts until the verdict.
        var isNever = request.Find(Never)?.ValueKind == JsonValueKind.True;
        var awaitsVerdict = expression.IsOnlySteady && !isNever && request.Find("timeout") is null;
        var limit = services.Options.Cluster.Design.Timeout ?? RecoveryTimeDefault;
        expression.Ask(awaitsVerdict ? new() { Timeout = limit } : new() { OwnTimeout = timeout });
        var namesEntryNumber = request.Find("after")?.ValueKind == JsonValueKind.Number;
        var wait = services.Waits.Add(expression, after, countsAllFindings: !namesEntryNumber);
        if (wait is null)
        {
            return WaitAnswers.TooMany;
        }

        var asked = new WaitRequest(
            text is "" ? "a framework that has not crashed" : text,
            awaitsVerdict ? limit : timeout,
            isNever,
            FailsOnExit: request.Find(FailOnExit)?.ValueKind == JsonValueKind.True,
            FailsOnMiss: request.Find(FailOnMiss)?.ValueKind == JsonValueKind.True);
        var timeMax = awaitsVerdict ? Timeout.InfiniteTimeSpan : timeout;
        return await AnswerWhenOverAsync(context, wait, asked, timeMax);
    }

    /// <summary>Reads the request's timeout; keeps the default if the request has none.</summary>
    /// <returns>The error in the request's timeout; null if there is none.</returns>
    public static string? ReadTimeout(JsonElement request, ref TimeSpan timeout)
    {
        // Generated clients send null for unset fields, which Find treats as missing.
        if (request.Find("timeout") is { } time && !TryReadTimeout(time, out timeout))
        {
            return $"{time.GetRawText()} is not a valid timeout; allowed: "
                + DurationText.DurationAllowed;
        }

        return timeout > TimeoutMax
            ? $"\"timeout\" is too long; allowed: up to {TimeoutMax.Days}d"
            : null;
    }

    private async Task<ControlAnswer?> AnswerWhenOverAsync(
        HttpContext context, PendingWait wait, WaitRequest asked, TimeSpan timeMax)
    {
        try
        {
            // A state that must never come must not be missed.
            wait.SeesEveryTurn = asked.IsNever;

            // This no-op read makes the cluster's loop evaluate the expression once before the
            // timeout starts.
            await services.Loop.ReadAsync(static _ => true);
            using var stop = services.CreateStop(context);
            Task decided = asked.IsNever ? wait.Met : Task.WhenAny(wait.Met, wait.Failed);
            var over = decided.WaitAsync(timeMax, services.Streams.Time, stop.Token);
            var exitCode = asked.FailsOnExit ? await _answers.WaitForExitAsync(over) : null;
            if (exitCode is not null)
            {
                await PollLastAsync(wait);
            }

            // An expected exit need not fail the wait: a batch framework exits with 0 when it is
            // done, and a test then inspects what it did.
            var needsNoMoreCalls = asked.IsNever || wait.Met.IsCompleted;
            if (exitCode is { } code && needsNoMoreCalls && await IsExpectedAsync(code))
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
                await PollLastAsync(wait);
            }

            // Unregister the wait first, so that the cluster's loop does not change the expression
            // while it is being described.
            services.Waits.Remove(wait);
            await stop.CancelAsync();
            return await AnswerAsync(context, wait, asked, exitCode);
        }
        finally
        {
            services.Waits.Remove(wait);
        }
    }

    /// <summary>The expression may have become true in the pause since its last poll.</summary>
    private async Task PollLastAsync(PendingWait wait)
    {
        if (wait is { SeesEveryTurn: false, Expression.IsCostly: true })
        {
            wait.SeesEveryTurn = true;
            await services.Loop.ReadAsync(static _ => true);
        }
    }

    private async Task<bool> IsExpectedAsync(int exitCode) =>
        services.Loop.Scheduler is { IsExitExpected: true }
        || await _answers.MayExitAsync(exitCode);

    /// <inheritdoc cref="FailureState.MissOfAction"/>
    private ValueTask<Doubt?> FindMissAsync() => services.Loop.ReadAsync(
        static cluster => cluster.Observers.Failures.State.MissOfAction);

    private async Task<ControlAnswer> AnswerAsync(
        HttpContext context, PendingWait wait, WaitRequest asked, int? exitCode)
    {
        var hasHeld = wait.Met.IsCompleted;
        var sequence = hasHeld ? await wait.Met : services.Journal.Last;
        var failed = new FailedExpectation(
            asked.Timeout > TimeSpan.Zero
                ? $"within {asked.Timeout.TotalSeconds:0.###} s"
                : "so far",
            asked.IsNever ? $"never {asked.Expression}" : asked.Expression,
            hasHeld ? [] : wait.Expression.FindUnmet(hidesOutput: !services.IsOwner(context)),
            wait.After);

        if (exitCode is not null)
        {
            return await _answers.FailAsync(context, wait, failed, exitCode);
        }

        // A framework that has failed must not be excused by a miss.
        var isUnmet = hasHeld == asked.IsNever;
        if (asked.FailsOnMiss && !isUnmet && await FindMissAsync() is { } miss)
        {
            return await _answers.MissAsync(context, wait, failed, miss);
        }

        if (asked.IsNever && hasHeld)
        {
            var held = $"it held at journal entry {sequence}";
            return await _answers.FailAsync(
                context, wait, held, failed with { Unmet = [new(held)] });
        }

        var hasNeverHeld = asked.IsNever && !wait.Expression.IsForgotten;
        if (hasHeld || hasNeverHeld)
        {
            var unmatched = await services.Loop.ReadAsync(
                cluster => wait.Expression.FindUnmatched(cluster.Simulator, asked.IsNever));
            return WaitAnswers.Held(sequence, wait.Expression.Steady?.Judgement, unmatched);
        }

        return await _answers.FailAsync(context, wait, failed, exitCode: null);
    }

    /// <returns>What is wrong with the request; null if nothing is.</returns>
    private string? Read(
        JsonElement request, out WaitExpression? expression, out TimeSpan timeout, out long? after)
    {
        expression = null;
        timeout = TimeoutDefault;
        after = null;
        var asksOnlyForExit = request.Find("expr")?.Text() is ""
            && request.Find(FailOnExit)?.ValueKind == JsonValueKind.True;
        var text = asksOnlyForExit ? WaitExpression.AlwaysTrue : request.Find("expr")?.Text();
        if (text is null)
        {
            return "\"expr\" must be a text such as \"count(task(state=RUNNING)) == 6\"";
        }

        if (!WaitExpression.TryParse(text, out expression, out var error))
        {
            return error;
        }

        var design = services.Options.Cluster.Design;
        if (expression is { Steady: not null })
        {
            timeout = TimeoutOfSteady(design);
        }

        if (ReadTimeout(request, ref timeout) is { } problem)
        {
            return problem;
        }

        if (request.Find("after") is { } last && !TryReadEntry(last, out after))
        {
            return $"\"after\" must be the number of an entry of the journal, or \"{LastAction}\"";
        }

        var notBoolean = Array.Find([Never, FailOnExit, FailOnMiss], name =>
            request.Find(name) is { ValueKind: not (JsonValueKind.True or JsonValueKind.False) });
        return notBoolean is null ? null : $"\"{notBoolean}\" must be true or false";
    }

    /// <summary>The default timeout allows for all the times stated in the framework's
    /// design.</summary>
    private static TimeSpan TimeoutOfSteady(FrameworkDesign design)
    {
        var wait = design.UnreachableWait ?? TimeSpan.Zero;
        if (design.Timeout is { } limit)
        {
            var mayLearn = design is { Healthy: null, Replicas: null };
            var learning = mayLearn ? Steadiness.LearningTime : TimeSpan.Zero;
            return limit + design.CalmTime + wait + learning;
        }

        return RecoveryTimeDefault + design.CalmTime + wait;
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
