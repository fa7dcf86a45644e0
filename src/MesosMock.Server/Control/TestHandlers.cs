using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API routes for tests: <c>checks/run</c>, <c>scenario</c>, <c>wait/exit</c>,
/// <c>evidence</c> and <c>stop</c>. Each takes one request.</summary>
internal sealed class TestHandlers(EndpointServices services)
{
    private const int OutputLinesMax = 200;

    private static readonly TimeSpan ExitTimeoutDefault = TimeSpan.FromMinutes(1);

    private readonly WaitAnswers _answers = new(services);

    public static ControlAnswer NotOfTest { get; } =
        Conflict("only the mock of a test has this; start one with --json and --exit-with");

    public async Task<ControlAnswer?> RunCheckAsync(HttpContext context, JsonElement request)
    {
        if (request.Find("check")?.Text() is not { } id)
        {
            return ControlAnswer.BadRequest("\"check\" must be an id such as \"task-failed\"");
        }

        var given = TimeSpan.Zero;
        if (WaitHandler.ReadTimeout(request, ref given) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        TimeSpan? timeout = request.Find("timeout") is null ? null : given;
        if (timeout < TimeSpan.FromSeconds(1))
        {
            return ControlAnswer.BadRequest("the timeout of a check must be at least 1s");
        }

        return await PlayAsync(
            context, (host, token) => host.RunCheckAsync(CheckIds.Current(id), timeout, token));
    }

    public Task<ControlAnswer?> RunScenarioAsync(HttpContext context, JsonElement request) =>
        PlayAsync(context, (host, token) => host.RunScenarioAsync(token));

    public async Task<ControlAnswer?> WaitForExitAsync(HttpContext context, JsonElement request)
    {
        var timeout = ExitTimeoutDefault;
        if (WaitHandler.ReadTimeout(request, ref timeout) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        if (await ReadProcessAsync() is null)
        {
            return Conflict("the mock runs no framework; give it the framework's command");
        }

        using var stop = services.CreateStop(context);
        var code = await _answers.WaitForExitAsync(
            Task.Delay(timeout, services.Streams.Time, stop.Token));
        stop.Token.ThrowIfCancellationRequested();
        await stop.CancelAsync();
        if (code is not { } exitCode)
        {
            const string Error = "the framework has not exited";
            var failed = new FailedExpectation(
                $"within {timeout.TotalSeconds:0.###} s", "an exit", [new(Error)], After: null);
            var report = await _answers.ReportAsync(context, failed);
            return Fail(context, Verdicts.OfUnmetWait(doubt: null).Verdict, Error, report);
        }

        services.Loop.Scheduler?.IsExitExpected = true;
        return ControlAnswer.Create(json => json.WriteNumber("exit_code"u8, exitCode));
    }

    public async Task<ControlAnswer?> SaveEvidenceAsync(HttpContext context, JsonElement request)
    {
        if (!services.Options.IsDrivenByTest)
        {
            return NotOfTest;
        }

        if (services.RefuseOthers(context, "see the evidence") is { } refusal)
        {
            return refusal;
        }

        if (services.Options.Scheduler is { } supervisor)
        {
            // Wait for the supervisor's next loop iteration, which publishes the framework's
            // output.
            await supervisor.SettleAsync(ActionFacts.None, context.RequestAborted);
        }

        var other = services.Evidence.OtherCluster;
        var process = other?.View.Scheduler ?? await ReadProcessAsync();
        var file = services.Evidence.Save(other?.Journal ?? services.Journal).Text;
        List<string> lines = [];
        if (process is not null)
        {
            var state = JournalJson.NameOf(process.State);
            var part = process.Output.Count > OutputLinesMax ? "last output" : "output";
            lines.Add($"{part} of {process.Command} ({state}):");
            lines.AddRange(DescribeOutput(process));
        }

        lines.Add($"journal (seed {services.Options.Cluster.Seed}): {file}");
        var text = string.Join('\n', lines.Select(FailureText.Printable));
        return ControlAnswer.Create(json => json.WriteString("text"u8, text));
    }

    /// <summary>Shuts the mock down as SIGTERM does, since Windows has no SIGTERM.</summary>
    public async Task<ControlAnswer?> StopAsync(HttpContext context, JsonElement request)
    {
        if (services.Options.IsControlReadOnly)
        {
            return ControlAnswer.Refuse(StatusCodes.Status403Forbidden, ReadOnlyGuard.Refusal);
        }

        if (services.Options.RequestStop is not { } requestStop)
        {
            return NotOfTest;
        }

        if (services.RefuseOthers(context, "stop it") is { } refusal)
        {
            return refusal;
        }

        // The response must be sent before the listeners close.
        await ControlAnswer.Create(_ => { }).SendAsync(context);
        await context.Response.CompleteAsync();
        requestStop();
        return null;
    }

    private IEnumerable<string> DescribeOutput(SchedulerView process)
    {
        var reported = services.Evidence.ReportedOutput;
        var written = process.Output.Where(line => line.Source != OutputSource.Mock);
        return reported.Count > 0 && written.Select(line => line.Text).SequenceEqual(reported)
            ? ["  (the report has all of it)"]
            : process.Output.TakeLast(OutputLinesMax).Select(Describe);
    }

    private static string Describe(OutputLine line) =>
        line.Source == OutputSource.Mock ? $"  ({line.Text})" : $"  | {line.Text}";

    private async Task<ControlAnswer?> PlayAsync(
        HttpContext context, Func<ITestHost, CancellationToken, Task<PlayOutcome>> play)
    {
        if (services.Options.IsControlReadOnly)
        {
            return ControlAnswer.Refuse(StatusCodes.Status403Forbidden, ReadOnlyGuard.Refusal);
        }

        if (services.Options.Tests is not { } hostReady)
        {
            return NotOfTest;
        }

        if (services.RefuseOthers(context, "play its test") is { } refusal)
        {
            return refusal;
        }

        using var stop = services.CreateStop(context);
        var outcome = await play(await hostReady.WaitAsync(stop.Token), stop.Token);
        stop.Token.ThrowIfCancellationRequested();
        return await AnswerAsync(context, outcome);
    }

    private async Task<ControlAnswer> AnswerAsync(HttpContext context, PlayOutcome outcome)
    {
        var (title, (verdict, _, _), sentence) = outcome;
        switch (verdict)
        {
            case Verdict.Skipped when outcome.IsUnknown:
                return ControlAnswer.Refuse(StatusCodes.Status404NotFound, sentence);
            case Verdict.Skipped:
                return Conflict(sentence);
            case Verdict.NotApplicable:
                return Conflict(FailureText.Printable($"{title} does not apply: {sentence}"));
            case Verdict.Pass or Verdict.Weak:
                services.Loop.Scheduler?.IsExitExpected = outcome.CoversExit;
                return ControlAnswer.Create(json =>
                {
                    json.WriteString("verdict"u8, JournalJson.NameOf(verdict));
                    json.WriteString("explanation"u8, sentence);
                    json.WriteStrings("unverified", outcome.Unverified);
                });
        }

        var reason = verdict == Verdict.Fail ? $"{title} has failed" : $"{title} is unclear";
        Unmet[] seen = [new(sentence)];
        var failed = new FailedExpectation($"because {reason}", "a pass", seen, After: null)
        {
            Details = outcome.Details,
        };
        var report = await _answers.ReportAsync(context, failed, outcome.OtherCluster);
        return Fail(context, verdict, sentence, report);
    }

    private ValueTask<SchedulerView?> ReadProcessAsync() =>
        services.Loop.ReadAsync(static cluster => cluster.Observers.Scheduler.View);

    private static ControlAnswer Fail(
        HttpContext context, Verdict verdict, string error, string report)
    {
        // Without Retry-After, OkHttp repeats a request after a 408.
        context.Response.Headers.RetryAfter = "1";
        return ControlAnswer.Create(
            json =>
            {
                json.WriteString("error"u8, error);
                json.WriteStrings("nearest", []);
                json.WriteString("verdict"u8, verdict == Verdict.Fail ? "fail" : "unclear");
                json.WriteString("report"u8, report);
            },
            StatusCodes.Status408RequestTimeout);
    }

    private static ControlAnswer Conflict(string error) =>
        ControlAnswer.Refuse(StatusCodes.Status409Conflict, error);
}
