using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary><c>recovery</c>: waits until the framework is steady, runs an action, and answers with
/// the final verdict. Without an action it only waits.</summary>
internal sealed class RecoveryHandler(EndpointServices services)
{
    public static readonly TimeSpan TimeoutDefault = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly WaitAnswers _answers = new(services);
    private readonly ActionHandlers _actions = new(services);

    public async Task<ControlAnswer?> JudgeAsync(HttpContext context, JsonElement request)
    {
        var timeout = services.Options.Cluster.Design.Timeout ?? TimeoutDefault;
        if (WaitHandler.ReadTimeout(request, ref timeout) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        long after = 0;
        if (request.Find("after") is { } entry
            && (entry.ValueKind != JsonValueKind.Number || !entry.TryGetInt64(out after)))
        {
            return ControlAnswer.BadRequest("\"after\" must be the number of a journal entry");
        }

        var action = request.Find("action");
        if (action is { } given && Refuse(given.Text()) is { } refusal)
        {
            return refusal;
        }

        if (action?.Text() is { } failure
            && await LockOutGuard.RefuseAsync(context, services, failure) is { } lockOut)
        {
            return lockOut;
        }

        using var stop = services.CreateStop(context);
        var own = request.Find("timeout") is null ? (TimeSpan?)null : timeout;
        var question = new SteadyQuestion { Timeout = timeout, OwnTimeout = own };
        return action?.Text() is { } line
            ? await TestAsync(context, line, question with { LintAfter = after }, stop.Token)
            : (await AskAsync(context, question, stop.Token)).Answer;
    }

    /// <summary>Validates the action line, so that a typo is refused before the wait for a steady
    /// framework.</summary>
    private ControlAnswer? Refuse(string? line)
    {
        if (line is null)
        {
            return ControlAnswer.BadRequest(
                "\"action\" must be a text such as \"agents kill agent(S2)\"");
        }

        if (services.ForbidAction(line) is { } forbidden)
        {
            return ControlAnswer.Refuse(StatusCodes.Status403Forbidden, forbidden);
        }

        if (ActionLineParser.Parse(line, out var parsed) is { } refusal)
        {
            return ControlAnswer.Refuse(refusal.Status, refusal.Message, refusal.Nearest);
        }

        if (parsed is not { Action.Info.TakesPairs: true })
        {
            return null;
        }

        // The names of faults and ratios are only validated when the action runs, so it is tried in
        // a new cluster.
        var trial = new ObservedCluster(new ClusterOptions(), Instant.Epoch)
            .Apply(new Command.Act(line));
        return trial.Status == StatusCodes.Status400BadRequest
            ? ActionHandlers.AnswerOf(trial)
            : null;
    }

    private async Task<ControlAnswer> TestAsync(
        HttpContext context,
        string line,
        SteadyQuestion question,
        CancellationToken cancellationToken)
    {
        // A short recovery timeout must not shorten the time that the framework has to start.
        var startTime = question.Timeout > TimeoutDefault ? question.Timeout.Value : TimeoutDefault;
        var start = question with { Timeout = startTime, PrecedesAction = true };
        var before = await AskAsync(context, start, cancellationToken);
        if (!before.HasRecovered)
        {
            return before.Answer;
        }

        var reply = await RunOnTargetAsync(context, line, startTime, cancellationToken);
        if (reply.Content is not ReplyContent.Action { Result.Sequence: var action })
        {
            return ActionHandlers.AnswerOf(reply);
        }

        var after = AskAsync(context, question with { Action = action }, cancellationToken);
        if (IdleTime.MaySkip(line))
        {
            await SkipIdleTimeAsync(until: after);
        }

        return (await after).Answer;
    }

    private async Task SkipIdleTimeAsync(Task until)
    {
        var idle = await services.Loop.ReadAsync(static cluster => new IdleTime(cluster.Observers));
        while (!until.IsCompleted)
        {
            if (await services.Loop.ReadAsync(_ => idle.Track()) is { } span)
            {
                await services.Loop.PostAsync(new Command.ShortenOutages(span));
            }

            await Task.WhenAny(until, Task.Delay(RetryInterval, services.Streams.Time));
        }
    }

    /// <summary>Runs the action once it has a target. A framework with jobs is also steady
    /// between two tasks, when there is none.</summary>
    private async Task<CallReply> RunOnTargetAsync(
        HttpContext context, string line, TimeSpan limit, CancellationToken cancellationToken)
    {
        var time = services.Streams.Time;
        var start = time.GetTimestamp();
        while (true)
        {
            if (!await MayWaitAsync())
            {
                // If the action is refused, check again whether to wait and retry: the last batch
                // task may have ended since the last poll.
                var reply = await _actions.RunAsync(context, line);
                if (reply.IsSuccess || !await MayWaitAsync())
                {
                    return reply;
                }
            }

            await Task.Delay(RetryInterval, time, cancellationToken);
        }

        async Task<bool> MayWaitAsync() =>
            time.GetElapsedTime(start) < limit && await services.Loop.ReadAsync(LacksTarget);

        bool LacksTarget(ObservedCluster cluster) =>
            cluster.Observers.Awaited.Judge is { HasJobs: true } or { Steady.Replicas: 0 }
            && cluster.FindRefusals([line])[0] is { Status: StatusCodes.Status404NotFound };
    }

    private async Task<(bool HasRecovered, ControlAnswer Answer)> AskAsync(
        HttpContext context, SteadyQuestion question, CancellationToken cancellationToken)
    {
        if (services.Waits.Add(WaitExpression.Of(question), after: null) is not { } wait)
        {
            return (HasRecovered: false, WaitAnswers.TooMany);
        }

        int? exitCode;
        try
        {
            exitCode = await AwaitVerdictAsync(wait, cancellationToken);
        }
        finally
        {
            services.Waits.Remove(wait);
        }

        var steady = wait.Expression.Steady!; // it is the whole expression
        if (wait.Met.IsCompleted && exitCode is null)
        {
            return (HasRecovered: true, WaitAnswers.Held(await wait.Met, steady.Judgement, []));
        }

        var expected = question.PrecedesAction ? "steady before the action" : WaitParser.SteadyWord;
        var failed = new FailedExpectation(
            $"within {question.Timeout?.TotalSeconds:0.###} s",
            expected,
            wait.Expression.FindUnmet(hidesOutput: !services.IsOwner(context)),
            After: null);
        var doubt = exitCode is null ? steady.Judgement.Doubt : null;
        var answer = doubt is { Kind: DoubtKind.NotInjected } miss
            ? await _answers.MissAsync(context, wait, failed, miss)
            : await _answers.FailAsync(context, wait, failed, exitCode);
        return (HasRecovered: false, answer);
    }

    /// <returns>The exit code of a framework that has ended too early; else null.</returns>
    private async Task<int?> AwaitVerdictAsync(
        PendingWait wait, CancellationToken cancellationToken)
    {
        // This no-op read makes the cluster's loop evaluate the wait's condition.
        await services.Loop.ReadAsync(static _ => true);
        var decided = Task.WhenAny(wait.Met, wait.Failed).WaitAsync(cancellationToken);
        var exitCode = await _answers.WaitForExitAsync(decided);

        if (exitCode is not { } code || await _answers.MayExitAsync(code))
        {
            await decided;
            return null;
        }

        return exitCode;
    }
}
