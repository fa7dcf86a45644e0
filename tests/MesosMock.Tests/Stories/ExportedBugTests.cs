using System.Text.RegularExpressions;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>When a story reveals a framework bug, the scenario exported from it fails until the bug
/// is fixed.</summary>
[LongTests]
public sealed class ExportedBugTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Cut = "agents partition agent({agent})";
    private const string Disconnect = "frameworks disconnect all";

    /// <param name="bug">The framework's bug.</param>
    /// <param name="lines">Actions, each with <c>@</c> and the seconds that then pass.</param>
    /// <param name="seen">What the end of a story says.</param>
    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData(Bug.IgnoresHeartbeats, "frameworks silence all@95", "error HB-IGNORED")]
    [InlineData(Bug.IgnoresHeartbeats, "frameworks silence all@83", "warning HB-IGNORED")]
    [InlineData(Bug.NeverReconciles, "master failover@135", "warning RECON-MISSING")]
    [InlineData(Bug.NeverReconciles, $"master failover@20;{Fail}@115", "warning RECON-MISSING")]
    [InlineData(Bug.NeverResubscribes, $"{Disconnect}@20", "still not subscribed after 20 s")]
    [InlineData(Bug.RelaunchesWhenSubscribed, $"{Disconnect}@20", "twice")]
    [InlineData(Bug.HasNoFailoverTimeout, $"{Disconnect}@20", "has removed flawed")]
    [InlineData(Bug.IgnoresFailed, $"{Fail}@5", "1 task still missing after 5 s")]
    [InlineData(Bug.IgnoresFailed, $"{Fail}@30;master failover@30", "recovered after 44")]
    [InlineData(Bug.GivesUpAtFailure, $"{Fail}@20", "flawed still not subscribed after 20 s")]
    [InlineData(Bug.IgnoresLost, "tasks force task({task}) LOST@20", "still missing")]
    [InlineData(Bug.IgnoresDropped, "tasks force task({task}) DROPPED@20", "still missing")]
    [InlineData(Bug.IgnoresGoneByOperator, "agents gone agent({agent})@20", "still missing")]
    [InlineData(Bug.WaitsForUnreachable, $"{Cut}@40", "still missing after 40 s")]
    [InlineData(Bug.WaitsForUnreachable, $"{Cut}@40;undo@6", "s after the undo")]
    [InlineData(Bug.KeepsReplacedTasks, $"{Cut}@70", "twice")]
    [InlineData(Bug.KeepsReplacedTasks, $"{Cut}@15;undo@10", "twice")]
    [InlineData(Bug.StaysOnItsAgent, "agents kill agent({agent})@30", "still missing")]
    public async Task An_exported_scenario_fails_a_buggy_framework_and_passes_a_correct_one(
        Bug bug, string lines, string seen)
    {
        var run = new HandRun(new FrameworkTraits(bug), agents: 4);
        foreach (var parts in lines.Split(';').Select(line => line.Split('@')))
        {
            run.Act(parts[0], double.Parse(parts[1]));
        }

        Assert.Contains(seen, string.Join('\n', run.Stories.Select(story => story.End)));
        await AssertTellsApartAsync(run.Export(), bug);
        await AssertTellsApartAsync(run.ExportFailed(), bug);
    }

    [Fact]
    public async Task A_crash_at_an_earlier_action_fails_the_export_instead_of_breaking_it()
    {
        var run = new HandRun();
        run.Act("tasks force task:work-0 FAILED", 8);
        run.Act("tasks force task:work-0 FAILED", 8);
        run.Act("tasks force task:work-0 FAILED", 20);

        var result = await HandRun.PlayAsync(run.Export(), Bug.CrashesAtSecondEnd);

        Assert.DoesNotContain(result.Steps, step => step.Verdict == Verdict.Unclear);
        Assert.Contains(result.Steps, step => step is
        {
            Step.Verb: Verb.Do, Verdict: Verdict.Fail, Problem.Kind: ProblemKind.ProcessEnded,
        });
    }

    /// <summary>
    /// For each simple framework bug, injects the failures that the console suggests until one
    /// reveals it. They come one at a time, so bugs that need a coincidence are left out.
    /// </summary>
    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public async Task Every_failed_recovery_is_exported_as_a_scenario_that_fails_too()
    {
        var found = new List<string>();
        foreach (var bug in Enum.GetValues<Bug>()
            .Where(bug => bug is > Bug.None and < DeepBugTests.First))
        {
            var run = new HandRun(bug);
            if (TryAll(run) is { } trial)
            {
                var asks = run.Stories[^1].Judgement is { IsAsked: true };
                var all = await FitToMendedAsync(run.Export());
                var ofAll = await DescribeAllActionsAsync(all, bug, asks);
                var text = await FitToMendedAsync(run.ExportFailed());
                var note = asks ? ", asks" : "";
                note += await FailsAloneAsync(text, bug, asks) ? "" : ", not alone";
                note += text == run.ExportFailed() ? "" : ", mended code is told other failures";
                found.Add($"{bug}: {trial}{note}{ofAll}\n");
            }
        }

        Golden.Verify("Stories/bugs-found.txt", string.Concat(found));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task A_correct_framework_passes_all_injected_failures_and_their_scenario_export()
    {
        var run = new HandRun();

        Assert.Null(TryAll(run));
        var result = await HandRun.PlayAsync(run.Export(), Bug.None);
        Assert.NotEmpty(result.Steps);
        Assert.All(result.Steps, step => Assert.Equal(Verdict.Pass, step.Verdict));
    }

    [Fact]
    public async Task An_exported_scenario_detects_a_brief_duplicate_task_before_a_partition()
    {
        var run = new HandRun(Bug.ReplacesWhatIsUnanswered);
        run.Act("master failover --gap 2s --agents-back uniform(10s,30s)", 70);
        run.Act(Cut, 80);

        // The copies have put all tasks on one agent, which mended code does not do.
        await AssertTellsApartAsync(run.Export(), Bug.ReplacesWhatIsUnanswered);
    }

    [Fact]
    public async Task A_framework_bug_that_shows_without_any_action_is_exported_as_a_scenario()
    {
        var run = new HandRun(new(Bug.NeverAcknowledges), seconds: 90);

        var text = run.Export();

        Assert.Contains("when this was recorded: lint error ACK-MISSING", text);
        await AssertTellsApartAsync(text, Bug.NeverAcknowledges);
    }

    /// <summary>Whether the command in the file's head exits with 1, or asks as its story does.
    /// </summary>
    private static bool FailsByItsCommand(string text, ScenarioResult result, bool asks = false) =>
        result.Verdict == Verdict.Fail
        || (asks && result.Judgement.IsAsked)
        || (result.Verdict == Verdict.Weak && text.Contains(" --fail-on warning "));

    private static string WithoutTold(string text) =>
        Regex.Replace(text, @"\[told\]\n(.+\n)+", "");

    /// <summary>A mended framework may be told of fewer failures, as when it begins to checkpoint.
    /// The user then deletes the table.</summary>
    private static async Task<string> FitToMendedAsync(string text) =>
        (await HandRun.PlayAsync(text, Bug.None)).Verdict == Verdict.Unclear
            ? WithoutTold(text)
            : text;

    /// <summary>A long export may fail the missing work more often than its story did.</summary>
    /// <returns>A note if that makes it unclear with the bug; empty if it fails.</returns>
    private static async Task<string> DescribeAllActionsAsync(string text, Bug bug, bool asks)
    {
        var flawed = await HandRun.PlayAsync(text, bug);
        var hasTooMuch = flawed.Match.Likeness == Likeness.TooMuch;

        Assert.True(hasTooMuch || FailsByItsCommand(text, flawed, asks), $"{bug}:\n{text}");
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, Bug.None)).Verdict);
        return hasTooMuch ? ", all actions are unclear" : "";
    }

    /// <summary>Whether the scenario exported from a single story fails. Some bugs show only after
    /// earlier actions, and the file then warns of that.</summary>
    private static async Task<bool> FailsAloneAsync(string text, Bug bug, bool asks)
    {
        var mended = await HandRun.PlayAsync(text, Bug.None);
        var details = mended.AbortReason
            ?? string.Join("; ", mended.Steps.SelectMany(step => step.Details));
        Assert.True(mended.Verdict == Verdict.Pass, $"without {bug}: {details}\n{text}");
        var hasFailed = FailsByItsCommand(text, await HandRun.PlayAsync(text, bug), asks);
        Assert.True(hasFailed || text.Contains("if it passes with the bug"), text);
        return hasFailed;
    }

    /// <summary>Injects the failures of <c>grade</c> one by one as actions, waiting after each as a
    /// user would, until a story fails.</summary>
    /// <returns>The trial whose story ended badly; null if there is none.</returns>
    private static string? TryAll(HandRun run)
    {
        foreach (var (trial, lines) in Trials.For(run))
        {
            var count = run.Stories.Count;
            foreach (var line in lines)
            {
                run.Act(line, 0);
            }

            bool IsWell() => run.Stories.Skip(count).All(
                story => story is
                {
                    Outcome: StoryOutcome.Recovered or StoryOutcome.Unharmed,
                    Judgement.IsAsked: false,
                }
                    || story.Judgement?.Doubt?.Kind
                        is DoubtKind.TakenOver or DoubtKind.NotInjected);
            for (var waited = 0; waited < 150 && (waited < 15 || !IsWell()
                || run.Cluster.View.ActiveChanges.Any(one => one.Until is not null)); waited += 5)
            {
                run.Wait(5);
            }

            if (!IsWell())
            {
                return trial;
            }
        }

        return null;
    }

    internal static async Task AssertTellsApartAsync(string text, Bug bug)
    {
        var flawed = await HandRun.PlayAsync(text, bug);
        var mended = await HandRun.PlayAsync(text, Bug.None);

        Assert.True(
            FailsByItsCommand(text, flawed) && mended.Verdict == Verdict.Pass,
            $"{flawed.Verdict} with {bug}, {mended.Verdict} without it:\n{text}");
    }
}
