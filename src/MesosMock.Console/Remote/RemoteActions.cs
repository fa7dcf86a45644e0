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
    public IReadOnlyList<string> Known { get; set; } = [];

    /// <summary>Runs an action line on the remote mock. If the mock does not answer, a refusal
    /// says so. The sentences of an older mock are shown as they come.</summary>
    public async Task<CallReply> ActAsync(
        string line, bool isTyped, CancellationToken cancellation)
    {
        try
        {
            var running = isTyped
                ? control.ActAsync(Spell(line), cancellation)
                : control.ActForKeyAsync(Spell(line), cancellation);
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
                Answer = report.ShownEffect ?? report.Effect,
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
            string[] spelled = [.. lines.Select(Spell)];
            var checks =
                await control.ExamineAsync(spelled, cancellation).ConfigureAwait(false);
            if (checks.Reasons is null)
            {
                throw new JsonException("no reasons");
            }

            var forecasts = checks.Forecasts ?? new string?[lines.Count];
            return new(
                [.. checks.Reasons.Select((reason, i) => RefusalOf(reason, i, checks))],
                [.. forecasts.Select((text, i) => ReadSentence(text, checks.ShownForecasts, i))]);
        }
        catch (Exception error) when (RefusalOf(error, cancellation) is { } refusal)
        {
            return new([.. lines.Select(_ => refusal)], new ActionSentence?[lines.Count]);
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

    // A newer mock may send values that this console does not know.
    private static T ParseEnum<T>(string word)
        where T : struct, Enum =>
        Enum.TryParse<T>(word, ignoreCase: true, out var value) ? value : default;

    private static ActionRefusal? RefusalOf(string? reason, int place, LineChecks checks)
    {
        if (ReadSentence(reason, checks.ShownReasons, place) is not { } sentence)
        {
            return null;
        }

        var remedy = ParseEnum<Remedy>(checks.ShownRemedies?.ElementAtOrDefault(place) ?? "");
        return ActionRefusal.FromReason(sentence with { Remedy = remedy });
    }

    private static ActionSentence? ReadSentence(
        string? text, IReadOnlyList<string?>? shown, int place) => text is null
            ? null
            : new(text, new SentenceFacts.Received(shown?.ElementAtOrDefault(place) ?? text));

    private ActionRefusal? RefusalOf(Exception error, CancellationToken cancellation)
    {
        if (error is ControlException refused)
        {
            var facts = new SentenceFacts.Received(refused.ShownMessage ?? refused.Message);
            return new ActionRefusal(refused.Status, refused.Message, refused.Nearest)
            {
                Sentence = new(refused.Message, facts)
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

    /// <summary>An older mock knows <c>heal</c> by another name.</summary>
    private string Spell(string line) =>
        line == HealAllAction.Name && !Known.Contains(line) ? HealAllAction.ReleasedName : line;
}

/// <summary>The refusal and the forecast of each checked line.</summary>
internal sealed record RemoteLineChecks(
    IReadOnlyList<ActionRefusal?> Refusals, IReadOnlyList<ActionSentence?> Forecasts);
