using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>Turns what came of a check's scenario into its verdict.</summary>
/// <param name="check">The check.</param>
/// <param name="file">Its steps and limits.</param>
/// <param name="facts">The framework.</param>
/// <param name="result">What came of the steps.</param>
internal sealed partial class CheckVerdict(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    private bool IsJob => facts.Kind == FrameworkKind.Batch;

    private SeenFramework Framework => result.Framework;

    /// <summary>The last step before those of the liveness probe.</summary>
    private StepResult Closing => result.Steps[file.OwnSteps.Count - 1];

    private bool HasDied => Framework.HasExited && !check.MayExit
        && (!IsJob || Framework.ExitCode != facts.Seen.ExitCode);

    /// <summary>The findings about the framework under test that fail something.</summary>
    public static IEnumerable<ProvenFinding> FindingsOf(ScenarioResult result) =>
        result.Findings.Where(proven => !proven.Finding.IsIgnored
            && proven.Finding.Framework == (result.Framework.Name ?? proven.Finding.Framework));

    /// <summary>Why a scenario did not get to its end.</summary>
    public static string WhyStopped(ScenarioResult result) =>
        result.Steps.FirstOrDefault(step => step.Verdict >= Verdict.Unclear) is not { } step
            ? result.AbortReason ?? ""
            : step.Doubt?.Text ?? step.Problem?.Text ?? ExitOf(result.Framework) ?? step.Because
                ?? $"{step.Text}: {string.Join("; ", step.Details)}";

    /// <summary>The verdict on the time in which the framework was got to know.</summary>
    public static CheckResult JudgePeace(FrameworkFacts facts, ScenarioResult result)
    {
        ProvenFinding[] findings = [.. FindingsOf(result)];
        var calm = Of(CheckCatalogue.Peace, result, findings);
        if (facts.AbortReason is not { } abortReason)
        {
            return ByFindings(calm, findings, Severity.Error)
                ?? ByFindings(calm, findings, Severity.Warning)
                ?? calm with { Sentence = "no error and no warning" };
        }

        return result.Framework.HasExited
            ? Failed(calm, Damage.Dead, abortReason)
            : ByFindings(calm, findings, Severity.Error) ?? Unclear(calm, abortReason);
    }

    /// <summary>The verdict on a check whose framework did not get steady before it.</summary>
    public static CheckResult OfFailedStart(Check check, ScenarioResult start)
    {
        var advice = StaleState.IsShownBy(start.Framework) ? $"; {StaleState.Advice}" : "";
        var doubt = new Doubt(DoubtKind.NotSteadyBefore, WhyStopped(start) + advice);
        return Unclear(Of(check, start, []), doubt) with { HasFailedToStart = true };
    }

    public CheckResult Judge()
    {
        var judged = JudgeSteps();

        // A warning may be about the framework's reaction to the standstill.
        return result.Standstill is { } doubt && judged.Verdict is Verdict.Weak or Verdict.Unclear
            ? Unclear(Of(check, result, []), doubt)
            : judged;
    }

    private CheckResult JudgeSteps()
    {
        ProvenFinding[] findings =
        [
            .. FindingsOf(result).Where(proven => !facts.RulesOfPeace.TryGetValue(
                proven.Finding.Rule, out var usual) || proven.Finding.Severity > usual),
        ];
        var plain = Of(check, result, findings) with
        {
            HasRecovered = check.Ending != Ending.Open
                && Closing is { Verdict: Verdict.Pass or Verdict.Weak, Problem: null },
        };
        if (result.HasNoFramework
            || result.Steps.Take(file.Opening.Count).Any(step => step.Verdict != Verdict.Pass))
        {
            return OfFailedStart(check, result);
        }

        var steps = result.Steps.Zip(file.OwnSteps).Select(pair => JudgeStep(plain, pair));
        CheckResult?[] all =
        [
            HasDied ? JudgeExit(plain) : null, .. HasDied ? [] : steps,
            HasDied || !plain.HasRecovered ? null : JudgeLiveness(plain),
            WithOwnAnswer(ByFindings(plain, findings, Severity.Error)),
            WithOwnAnswer(ByFindings(plain, findings, Severity.Warning)),
        ];

        // What has failed stays failed, although the scenario could not go on.
        return all.OfType<CheckResult>()
            .MaxBy(judged => (judged.Verdict == Verdict.Fail, judged.Verdict, judged.Damage))
            ?? plain with { Sentence = DescribeRecovery() + DescribeMethod() };
    }

    /// <summary>A finding must not hide that the framework has recovered.</summary>
    private CheckResult? WithOwnAnswer(CheckResult? judged) => judged is { HasRecovered: true }
        ? judged with { Sentence = $"{DescribeRecovery()}, but {judged.Sentence}" }
        : judged;

    /// <returns>Null if the framework has passed the last steps, or had none.</returns>
    private CheckResult? JudgeLiveness(CheckResult plain)
    {
        StepResult[] steps =
        [
            .. result.Steps.Skip(file.OwnSteps.Count)
                .Where(step => step is { Step.Verb: Verb.Expect }),
        ];
        if (Array.Find(steps, step => step.Doubt is not null)?.Doubt is { } doubt)
        {
            return Unclear(plain, doubt);
        }

        if (Array.Find(steps, step => step.Verdict is Verdict.Weak or Verdict.Fail) is not
            { Problem: { } problem } step)
        {
            return null;
        }

        var sentence = "it seemed to have recovered, but then "
            + (step == steps[0] ? "a task failed" : "its process was restarted")
            + $": {Describe(problem)}";
        plain = plain with
        {
            Problem = problem,
            HasRecovered = false,
            HasFailedLiveness = true,
            HasReplacedHealthyTask = problem.IsOfHealthyTask,
            IsAboutWork = true,
        };
        return step.Verdict == Verdict.Fail
            ? Failed(plain, problem.Damage, sentence)
            : Weak(plain, WeakReason.Other, $"{sentence}; that may be its backoff");
    }

    private static CheckResult Of(
        Check check, ScenarioResult result, IReadOnlyList<ProvenFinding> findings) =>
        new(check, Verdict.Pass, "")
        {
            Duration = result.Duration,
            Evidence = result.Evidence,
            Findings = findings,
            Timeline = result.Timeline,
            Played = result,
            ExitCode = result.Framework.ExitCode,
            Output = result.Framework.HasExited || result.HasNoFramework ? result.Output : [],
        };

    private static CheckResult? ByFindings(
        CheckResult plain, IEnumerable<ProvenFinding> findings, Severity severity)
    {
        ProvenFinding[] found =
            [.. findings.Where(proven => !proven.IsLate && proven.Finding.Severity == severity)];
        if (found.MaxBy(proven => DamageOf(proven.Finding.Rule)) is not ({ } finding, var evidence))
        {
            return null;
        }

        var sentence = $"{finding.Message} ({finding.Rule})"
            + (found.Length > 1 ? $", and {Counts.Of(found.Length - 1, "more finding")}" : "");

        // The finding's own entries do not show the failure that led to it.
        var context = plain.Evidence.Select(entry => entry with
        {
            IsDecisive = entry.IsDecisive
                && (evidence is [] || entry.Sequence <= evidence[^1].Sequence),
        });
        plain = plain with
        {
            Evidence =
            [
                .. evidence.UnionBy(context, entry => entry.Sequence)
                    .OrderBy(entry => entry.Sequence),
            ],
            Rule = finding.Rule,
        };
        return severity == Severity.Error
            ? Failed(plain, DamageOf(finding.Rule), sentence)
            : Weak(plain, WeakReason.Noisy, sentence);
    }

    private static Damage DamageOf(string rule) => rule switch
    {
        "SUB-NEW-ID" or "VOLUME-ABANDONED" => Damage.Lost,
        "TASK-TWO-COPIES" => Damage.Twice,
        _ => Damage.Wrong,
    };

    private static string? ExitOf(SeenFramework framework) =>
        framework.HasExited ? $"the process has exited with code {framework.ExitCode}" : null;

    private static CheckResult Failed(CheckResult plain, Damage damage, string sentence) =>
        plain with { Verdict = Verdict.Fail, Damage = damage, Sentence = sentence };

    private static CheckResult Weak(CheckResult plain, WeakReason reason, string sentence) =>
        plain with { Verdict = Verdict.Weak, WeakReason = reason, Sentence = sentence };

    private static CheckResult Unclear(CheckResult plain, string sentence) =>
        plain with { Verdict = Verdict.Unclear, Sentence = sentence };

    private static CheckResult Unclear(CheckResult plain, Doubt doubt) =>
        Unclear(plain, doubt.Text) with { Doubt = doubt };

    private CheckResult JudgeExit(CheckResult plain) =>
        IsJob && check.MayGiveUp && Framework.ExitCode != 0
            ? plain with
            {
                Sentence = $"the job gave up, and reported that by exit code {Framework.ExitCode}",
            }
            : Failed(plain, Damage.Dead, ExitOf(Framework)!) with // it has exited
            {
                Problem = Framework.Problem,
            };

    /// <returns>Null if the step has nothing to tell.</returns>
    private CheckResult? JudgeStep(CheckResult plain, (StepResult, CheckStep) pair) => pair switch
    {
        ({ Verdict: <= Verdict.Pass }, _) => null,
        ({ Doubt: { } doubt, Verdict: Verdict.Unclear } step, _) when !WaitsForVolume(step) =>
            Unclear(plain, doubt) with { Problem = step.Problem },
        ({ Problem: { } problem }, _) => JudgeProblem(plain, problem),

        // A framework that the first failure has ended cannot meet the second.
        ({ Verdict: >= Verdict.Unclear }, _) when !check.MayExit && !Framework.HasExited
            && Framework is { Problem: { } death } && Framework.DeadFor >= file.Prompt =>
            Failed(plain with { Problem = death }, Damage.Dead, death.Text),

        // A short job may end before it meets the fault.
        ({ Verdict: not Verdict.Weak }, _) when IsJob && Framework.HasExited
            && check.Ending != Ending.Open => JudgeEarlyEnd(plain),
        ({ Verdict: Verdict.NotApplicable } step, _) =>
            plain with { Verdict = step.Verdict, Sentence = step.Because ?? step.Details[0] },
        ({ Verdict: Verdict.Unclear }, _) =>
            Unclear(plain, $"the failure could not be injected: {WhyStopped(result)}") with
            {
                Doubt = new(DoubtKind.NotInjected),
            },
        ({ Verdict: Verdict.Fail } step, var source) =>
            Failed(plain, source.Damage, Explain(step) + DescribeLaunches(source.Damage)) with
            {
                HasReplacedHealthyTask = source.IsGuard,
                Problem = Framework.Problem is { EndsByItself: false } seen ? seen : null,
            },
        ({ Step.Late: null } step, _) => Weak(plain, WeakReason.Other, Explain(step)),
        ({ Because: not null } step, _) => Weak(plain, WeakReason.Slow, Explain(step)),
        var (step, _) => Weak(
            plain,
            WeakReason.Slow,
            $"{DescribeRecovery(step)}; the limit for a pass is "
                + DurationText.Format(file.Prompt)),
    };

    /// <summary>Where a check allows waiting, a database may wait for the agent of its volume.
    /// </summary>
    private bool WaitsForVolume(StepResult step) =>
        step.Doubt is { Kind: DoubtKind.NoRoom } && facts.Seen.HasVolumes && file.MayWait;

    /// <summary>An N in the sentence of a step stands for what its expression has counted.
    /// </summary>
    private static string? Reason(StepResult step) => step.Because?.Replace(
        " N ",
        $" {Counted().Match(string.Concat(step.Details)).Groups[1].Value} ",
        StringComparison.Ordinal);

    [GeneratedRegex(" came ([0-9]+) times")]
    private static partial Regex Counted();

    private static string Explain(StepResult step) => Reason(step) + step switch
    {
        { Step.Verb: Verb.Never } or { Step.Within.Ticks: 0 } => "",
        { Verdict: Verdict.Weak, Step.Late: not null } => $"; it took {Watch.Text(step.Duration)}",
        _ => $"; waited for {Watch.Text(step.Duration)}",
    };

    private CheckResult JudgeProblem(CheckResult plain, Problem problem)
    {
        var sentence = Describe(problem);
        plain = plain with
        {
            Problem = problem,
            HasReplacedHealthyTask = problem.IsOfHealthyTask,
            IsAboutWork =
                problem.Damage is Damage.Lost or Damage.Twice && (IsJob || !problem.IsFinal),
        };
        if (problem is not { Damage: Damage.Lost, IsFinal: false })
        {
            return Failed(plain, problem.Damage, sentence);
        }

        var isLast = Closing.Problem is not null;
        if (isLast && (file.MayWait || (IsJob && check.MayGiveUp)))
        {
            return Weak(plain, WeakReason.Other, sentence + (file.IsImpatient
                ? $"; --profile full waits for {DurationText.Format(check.PatienceOfFull)}"
                : "; that may be its policy"));
        }

        return Failed(plain, Damage.Lost, $"{sentence}; {DescribeOffers()}");
    }

    private string Describe(Problem problem) => problem.Text
        + (problem.IsFinal ? "" : $"; waited for {DurationText.Format(file.Patience)}");

    private CheckResult JudgeEarlyEnd(CheckResult plain) =>
        Framework.Job.CompareWith(facts.Seen.Job, Framework.Name ?? "") is { } problem
            ? Failed(plain with { IsAboutWork = true }, problem.Damage, problem.Text)
            : plain with
            {
                Verdict = Verdict.NotApplicable,
                Sentence = "its work was over before the fault could show",
            };

    private string DescribeLaunches(Damage damage) =>
        damage == Damage.Twice && result.Timeline.Launches.ToList() is [_, ..] launches
            ? $"; new: {JudgementText.List(launches.ConvertAll(lane => lane.Name))}"
            : "";

    /// <summary>Tells a framework that has forgotten its work from one that got no offer.</summary>
    private string DescribeOffers()
    {
        var timeline = result.Timeline;
        return $"meanwhile {timeline.Count(Timeline.Offers)} OFFERS, "
            + $"{timeline.Count("ACCEPT")} ACCEPT, {timeline.Count("REVIVE")} REVIVE, "
            + $"{timeline.Count("RECONCILE")} RECONCILE";
    }

    private string DescribeMethod() => Framework.IsByNumber && check.Ending != Ending.Open
        ? $", {JudgementText.ByNumber}"
        : "";

    private string DescribeRecovery()
    {
        if (check.Ending == Ending.Open)
        {
            return check.PassSentence + (ExitOf(Framework) is { } exit ? $"; {exit}" : "");
        }

        if (check.PassSentence is { } note && !IsJob
            && result.Timeline.Launches.Count() <= (file.Liveness is [] ? 0 : 1))
        {
            return note;
        }

        var subscription = result.Steps.FirstOrDefault(step =>
            step.Step.Expression?.StartsWith("event(SUBSCRIBED", StringComparison.Ordinal) == true);
        return subscription is null || IsJob
            ? DescribeRecovery(Closing)
            : "subscribed again "
                + $"{Watch.Text(subscription.Duration + (subscription.Step.After ?? default))} "
                + "after the failure began";
    }

    private string DescribeRecovery(StepResult step)
    {
        // An exit needs no calm time to be believed.
        var calm = Framework.HasExited ? TimeSpan.Zero : Steadiness.CalmTime;
        if (IsJob)
        {
            var began = result.Timeline.Marks.First(mark => mark.Text != Step.Work).At;
            var whole = result.Timeline.Seconds - began - calm.TotalSeconds;
            return $"its work was done {Watch.Text(TimeSpan.FromSeconds(Math.Max(0, whole)))} "
                + "after the failure began";
        }

        var time = step.Duration - calm;
        return time.TotalSeconds < 0.5
            ? "recovered as soon as the failure was over"
            : $"recovered {Watch.Text(time)} after the failure";
    }
}
