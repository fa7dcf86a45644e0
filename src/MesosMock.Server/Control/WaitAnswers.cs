using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The final responses of the routes <c>wait</c> and <c>recovery</c>.</summary>
internal sealed class WaitAnswers(EndpointServices services)
{
    // Limits the journal entries read for a failure report. There may be millions, and reading them
    // blocks the cluster.
    private const int ReportedEntriesMax = 100_000;

    private static readonly TimeSpan ExitInterval = TimeSpan.FromMilliseconds(100);

    public static ControlAnswer TooMany => ControlAnswer.Refuse(
        StatusCodes.Status503ServiceUnavailable,
        $"{PendingWaits.WaitsMax} waits are under way already");

    /// <param name="sequence">The newest entry when the expression held.</param>
    /// <param name="judgement">The judgement of the expression's <c>steady</c>; null if it has
    /// none.</param>
    /// <param name="unmatched">The clauses about selectors that have matched nothing.</param>
    public static ControlAnswer Held(
        long sequence, Judgement? judgement, IReadOnlyList<string> unmatched) =>
        ControlAnswer.Create(json =>
        {
            json.WriteNumber("seq"u8, sequence);
            if (judgement is { IsSuccess: true })
            {
                json.WriteString("verdict"u8, JournalJson.NameOf(judgement.Verdict));
                json.WriteStrings("unverified", [.. judgement.Unverified, .. unmatched]);
                if (judgement.Difference is { } slow)
                {
                    // The bindings print this text as it is, and it has the name of a job.
                    var text = SafeText.Of(JudgementText.OfDifference(slow));
                    json.WriteString("weakness"u8, text);
                }
            }
            else if (unmatched is not [])
            {
                json.WriteStrings("unverified", unmatched);
            }
        });

    /// <returns>The framework's exit code; null if the wait is over first.</returns>
    public async Task<int?> WaitForExitAsync(Task over)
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

    /// <inheritdoc cref="SchedulerWatch.MayExit"/>
    public ValueTask<bool> MayExitAsync(int exitCode) => services.Loop.ReadAsync(
        cluster => cluster.Observers.Scheduler.MayExit(exitCode));

    public Task<ControlAnswer> MissAsync(
        HttpContext context, PendingWait wait, FailedExpectation failed, Doubt miss)
    {
        const string Miss = "the action has hit nothing";
        const string Advice =
            "no task or message was affected; agent(framework=*) selects agents with tasks";
        var advice = new Unmet(miss.Subject is "" ? Advice : miss.Subject);
        var missed = failed with { Time = $"because {Miss}", Unmet = [advice] };
        return FailAsync(context, wait, Miss, missed, miss);
    }

    /// <summary>Answers a wait whose expression has not held, and says if it has ended before its
    /// time.</summary>
    public Task<ControlAnswer> FailAsync(
        HttpContext context, PendingWait wait, FailedExpectation failed, int? exitCode)
    {
        var reason = exitCode is null ? FindEarlyEnd(wait) : FailureText.OfExit(exitCode.Value);
        return reason is null
            ? FailAsync(context, wait, "the condition was not met in time", failed)
            : FailAsync(context, wait, reason, failed with { Time = $"because {reason}" });
    }

    public async Task<ControlAnswer> FailAsync(
        HttpContext context,
        PendingWait wait,
        string error,
        FailedExpectation failed,
        Doubt? doubt = null)
    {
        // Without Retry-After, OkHttp repeats a request after a 408, which doubles the time limit.
        context.Response.Headers.RetryAfter = "1";

        var noOffers = await ExplainOffersAsync(wait);
        var report = await ReportAsync(context, failed with { NoOffers = noOffers });
        var notes = await FindNotesAsync();
        var judgement = wait.Expression.Steady?.Judgement is { IsAsked: true } asked
            ? asked
            : Verdicts.OfUnmetWait(doubt ?? wait.Expression.Doubt);
        var unclear = judgement.Difference is { } difference
            ? SafeText.Of(JudgementText.OfDifference(difference)) + AdviseOnJobs(difference)
            : judgement.Doubt?.Text;
        return ControlAnswer.Create(
            json =>
            {
                json.WriteString("error"u8, error);
                json.WriteStrings("nearest", failed.Unmet.Select(condition => condition.Text));
                json.WriteObjects("unmet", failed.Unmet, condition => Write(condition, json));
                json.WriteBoolean("forgotten"u8, wait.Expression.IsForgotten);
                json.WriteBoolean("final"u8, wait.Failed.IsCompleted);
                json.WriteString("unclear"u8, unclear);
                json.WriteString("verdict"u8, JournalJson.NameOf(judgement.Verdict));
                json.WriteString("expected"u8, failed.Expression);
                json.WriteString("not_met"u8, failed.Time);
                json.WriteStrings(StateWriter.NoOffers, noOffers);
                json.WriteStrings("notes", notes);
                json.WriteString("report"u8, report);
            },
            StatusCodes.Status408RequestTimeout);
    }

    /// <summary>Without that flag, even a framework of services seems to run jobs.</summary>
    private string AdviseOnJobs(Problem difference) =>
        difference.Question?.Yes.Keys is { RetriesJobs: false } or { RepeatsJobs: true }
        && services.Options is { Differences: not [], Cluster: { TaskRules: [], RunsTasks: false } }
            ? "; if its tasks are services, start the mock with --like-mesos"
            : "";

    private async Task<string[]> FindNotesAsync()
    {
        // A test knows the breakpoints that it has set itself.
        var inherited = services.Options.Predecessor?.Breakpoints ?? [];
        var kept = await services.Loop.ReadAsync(cluster => SharedCluster.DescribeKept(
            cluster.Simulator.Options.Changes,
            cluster.Simulator.Breakpoints.All.Select(one => one.Text).Intersect(inherited)));
        return [.. kept, .. services.Options.Differences];
    }

    private static string? FindEarlyEnd(PendingWait wait)
    {
        if (!wait.Failed.IsCompleted || wait.Expression.Steady is not { } steady)
        {
            return null;
        }

        if (steady.Judgement.IsAsked)
        {
            return "the framework differs from before the failure";
        }

        if (steady.Judgement.Problem is { IsFinal: true } or { Kind: ProblemKind.NewId })
        {
            return FailureText.CannotRecover;
        }

        return steady.LintError is null ? null : "the linter has found an error";
    }

    private static void Write(Unmet condition, Utf8JsonWriter json)
    {
        json.WriteString("seen"u8, condition.Seen);
        json.WriteString("nearest"u8, condition.Nearest);
    }

    /// <returns>Empty if the wait has certainly failed for a reason other than offers.</returns>
    private async Task<string[]> ExplainOffersAsync(PendingWait wait)
    {
        var mayLackOffers = wait.Expression is
        {
            NeedsLinter: false,
            Steady: null or { Judgement.Problem.MayNeedOffer: true },
        };
        if (wait.Met.IsCompleted || !mayLackOffers)
        {
            return [];
        }

        var notes = await services.Loop.ReadAsync(
            static cluster => LaunchReasons.Summarize(cluster.Observers));
        return [.. notes.Select(note => note.FullText)];
    }

    public async Task<string> ReportAsync(
        HttpContext context, FailedExpectation failed, OtherCluster? other = null)
    {
        var view = other?.View ?? await services.Loop.TakeViewAsync();
        var journal = other?.Journal ?? services.Journal;
        var notes = await FindNotesAsync();
        if (view.Scheduler is not null && !services.IsOwner(context))
        {
            failed = failed with { Started = [Describe(view.Scheduler.WithoutPrivateParts())] };
            notes = [.. notes, PrivateParts.Note];
        }
        else if (view.Scheduler is { } scheduler)
        {
            var started = Describe(scheduler);
            failed = failed with { Started = [started] };
            services.Evidence.ReportedOutput =
                [.. started.Output.TakeLast(FailureText.OutputLinesMax)];
        }

        services.Evidence.OtherCluster = other;
        var journalFile = services.Options.IsDrivenByTest
            ? services.Evidence.Save(journal).Text
            : "GET journal of the control API";
        var last = journal.Last;
        var count = (int)Math.Min(last, ReportedEntriesMax);
        var entries = journal.Read(last - count, count);
        if (services.HidesJournalParts(context))
        {
            entries = [.. entries.Select(entry => entry.WithoutPrivateParts())];
        }

        return FailureText.Format(
            failed with
            {
                Notes = notes,
                Repeat = [$"start the mock with --seed {view.Options.Seed}"],
                JournalFile = journalFile,
            },
            ReportedCluster.Of($"{context.Request.Host}", view, entries));
    }

    private static (string Status, IReadOnlyList<string> Output) Describe(SchedulerView scheduler)
    {
        var written = scheduler.Output.Where(line => line.Source != OutputSource.Mock);
        var output = scheduler.ExitCode is null
            ? written.Select(line => line.Text)
            : scheduler.LastLines;
        return ($"{scheduler.Command} ({JournalJson.NameOf(scheduler.State)})", [.. output]);
    }
}
