using System.Text.Json;
using MesosMock.Testing;

namespace MesosMock.Console.Remote;

/// <summary>Converts the control API's responses to the form that a local cluster
/// returns.</summary>
/// <param name="control">The mock.</param>
/// <param name="address">Its address, for messages.</param>
/// <param name="findView">The newest snapshot, which has the labels for an older mock's answers;
/// null before the first.</param>
internal sealed class RemoteActions(
    ControlClient control, RemoteAddress address, Func<ClusterView?> findView)
{
    private ViewLabels? _labels;

    public IReadOnlyList<string> Known { get; set; } = [];

    /// <summary>Runs an action line on the remote mock. If the mock does not answer, the action
    /// counts as refused.</summary>
    public async Task<CallReply> ActAsync(string line, CancellationToken cancellation)
    {
        try
        {
            var report = await control.ActAsync(Spell(line), cancellation).ConfigureAwait(false);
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
                ShownEffect = report.ShownEffect
                    ?? OlderMockText.ShowEffect(report.Action, report.Effect, FindLabel),
            };
            return new(200, result.Effect, new ReplyContent.Action(result));
        }
        catch (Exception error) when (RefusalOf(error, cancellation) is { } refusal)
        {
            return new(refusal.Status, refusal.Message, new ReplyContent.Refusal(refusal));
        }
    }

    public async Task<ShownChecks> CheckAsync(
        IReadOnlyList<string> lines, CancellationToken cancellation)
    {
        try
        {
            string[] spelled = [.. lines.Select(Spell)];
            var checks = await control.ExamineAsync(spelled, cancellation).ConfigureAwait(false);
            if (checks.Reasons is null)
            {
                throw new JsonException("no reasons");
            }

            var forecasts = checks.Forecasts ?? new string?[lines.Count];
            return new(
                checks.ShownReasons ?? Reword(checks.Reasons, OlderMockText.ShowRefusal),
                checks.ShownForecasts ?? Reword(forecasts, OlderMockText.PutLabels));
        }
        catch (Exception error) when (RefusalOf(error, cancellation) is { } refusal)
        {
            return new([.. lines.Select(_ => refusal.ShownMessage)], new string?[lines.Count]);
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

    private ActionRefusal? RefusalOf(Exception error, CancellationToken cancellation)
    {
        if (error is ControlException refused)
        {
            return new ActionRefusal(refused.Status, refused.Message, refused.Nearest)
            {
                ShownMessage =
                    refused.ShownMessage ?? OlderMockText.ShowRefusal(refused.Message, FindLabel),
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

    private string?[] Reword(
        IReadOnlyList<string?> texts, Func<string, Func<string, TaskLabel>, string> reword) =>
        [.. texts.Select(text => text is null ? null : reword(text, FindLabel))];

    private TaskLabel FindLabel(string task)
    {
        if (findView() is { } view && _labels?.View != view)
        {
            _labels = new(view);
        }

        return _labels?.Of([task])[0] ?? new TaskLabel(task);
    }

    /// <summary>An older mock knows <c>heal</c> by another name.</summary>
    private string Spell(string line) =>
        line == HealAllAction.Name && !Known.Contains(line) ? HealAllAction.ReleasedName : line;
}

/// <summary>The reason and the forecast of each checked line, in the screen's words.</summary>
internal sealed record ShownChecks(
    IReadOnlyList<string?> Reasons, IReadOnlyList<string?> Forecasts);
