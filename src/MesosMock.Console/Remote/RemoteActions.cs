using System.Text.Json;
using MesosMock.Client.Control;
using MesosMock.Testing;

namespace MesosMock.Console.Remote;

/// <summary>Converts the control API's responses to the form that a local cluster
/// returns.</summary>
/// <param name="control">The mock.</param>
/// <param name="address">Its address, for messages.</param>
internal sealed class RemoteActions(ControlClient control, RemoteAddress address)
{
    /// <summary>Runs an action line on the remote mock. If the mock does not answer, a refusal
    /// says so.</summary>
    public async Task<CallReply> ActAsync(
        string line, bool isTyped, CancellationToken cancellation)
    {
        try
        {
            var running = isTyped
                ? control.ActAsync(line, cancellation)
                : control.ActForKeyAsync(line, cancellation);
            var report = await running.ConfigureAwait(false);
            if (report.Sequence <= 0)
            {
                throw new JsonException("no action");
            }

            var touched = report.Touched.Select(
                target => new TouchedTarget(ParseEnum<TargetKind>(target.Kind), target.Id));
            var result = new ActionResult(
                report.Sequence,
                report.Action,
                report.Effect,
                [.. touched],
                ParseEnum<UndoKind>(report.Undo),
                report.UndoAction)
            {
                Warning = report.Warning,
                Facts = new() { RuleAdded = report.FaultNumber },
            };
            return new(200, result.Effect, new ReplyContent.Action(result));
        }
        catch (Exception error) when (RefusalOf(error, cancellation) is { } refusal)
        {
            return ActionRunner.Refuse(refusal);
        }
    }

    public async Task<RemoteLineChecks> CheckAsync(
        IReadOnlyList<string> lines, CancellationToken cancellation)
    {
        try
        {
            var checks = await control.ExamineAsync(lines, isTyped: false, cancellation)
                .ConfigureAwait(false);
            if (checks.Reasons is null)
            {
                throw new JsonException("no reasons");
            }

            return new(
                [.. checks.Reasons.Select((reason, i) => RefusalOf(reason, i, checks))],
                checks.Forecasts);
        }
        catch (Exception error) when (RefusalOf(error, cancellation) is { } refusal)
        {
            return new([.. lines.Select(_ => refusal)], new string?[lines.Count]);
        }
    }

    /// <returns>Null if the task has no sandbox, or the mock does not answer.</returns>
    public async Task<TaskOutput?> ReadOutputAsync(TaskView task, CancellationToken cancellation)
    {
        try
        {
            var (sandbox, stdout, stderr) = await control
                .GetOutputAsync(task.Id.Value, task.FrameworkId.Value, cancellation)
                .ConfigureAwait(false);
            return new(sandbox, stdout, stderr);
        }
        catch (Exception error) when (RefusalOf(error, cancellation) is not null)
        {
            return null;
        }
    }

    private static T ParseEnum<T>(string word)
        where T : struct, Enum =>
        Enum.TryParse<T>(word, ignoreCase: true, out var value) ? value : default;

    private static ActionRefusal? RefusalOf(string? reason, int place, LineChecks checks)
    {
        var remedy = ParseEnum<Remedy>(checks.ShownRemedies[place] ?? "");
        return reason is null ? null : ActionRefusal.FromReason(new(reason) { Remedy = remedy });
    }

    private ActionRefusal? RefusalOf(Exception error, CancellationToken cancellation)
    {
        if (error is ControlException refused)
        {
            return new ActionRefusal(refused.Status, refused.Message, refused.Nearest)
            {
                Sentence = new(refused.Message)
                {
                    Remedy = ParseEnum<Remedy>(refused.ShownRemedy ?? ""),
                },
            };
        }

        var isConnectionError = error
            is HttpRequestException or JsonException or IOException or OperationCanceledException;
        if (isConnectionError && !cancellation.IsCancellationRequested)
        {
            return new ActionRefusal(503, address.Explain(error), []);
        }

        return null;
    }
}

/// <summary>The refusal and the forecast of each checked line.</summary>
internal sealed record RemoteLineChecks(
    IReadOnlyList<ActionRefusal?> Refusals, IReadOnlyList<string?> Forecasts);
