using System.Globalization;
using MesosMock.Simulation;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Running;

/// <summary>A step's expression while it is being polled.</summary>
/// <param name="step">The step, with its limits.</param>
/// <param name="expression">The step's expression.</param>
/// <param name="journal">The journal.</param>
/// <param name="since">The entry after which events and calls count.</param>
/// <param name="began">Real time at the start of the watch.</param>
internal sealed class Watch(
    Step step, WaitExpression expression, IClusterJournal journal, long since, TimeSpan began)
{
    // The conditions on steady and on the framework's process, which cannot change once the
    // framework has exited.
    private static readonly string[] SettledByExit =
        [WaitParser.SteadyWord, ProcessCondition.Word];

    private readonly JournalCursor _cursor = new(journal, since);

    // The history of an expression that the judge's history does not cover.
    private readonly HealthHistory _ownHistory = new();
    private PollSource? _ownPolls;
    private bool _hasHeld;
    private bool _hasBrokenOff;

    public Step Step => step;

    public long Since => since;

    public TimeSpan Began => began;

    /// <summary>The value of <see cref="ScenarioRun.AnsweringNow"/> at the start.</summary>
    public TimeSpan AnsweringBegan { get; init; }

    /// <summary>Up to this journal entry the expression ignores events and calls, and counts only
    /// lint findings.</summary>
    public long SkippedUpTo { get; init; }

    /// <summary>Whether the last poll needed entries that the journal has dropped.</summary>
    public bool IsForgotten => expression.IsForgotten;

    /// <summary>The verdict from <see cref="TryDecide"/>.</summary>
    public Judgement Judgement { get; private set; } = Verdicts.Open;

    public Verdict Verdict => Judgement.Verdict;

    /// <summary>The reasons for the verdict.</summary>
    public IReadOnlyList<string> Details { get; private set; } = [];

    /// <summary>The real time until the framework's problem fails the step; null unless it has one
    /// that it must end itself.</summary>
    public TimeSpan? TimeLeft { get; private set; }

    /// <summary>What kept the step from passing at the last poll; null for nothing.</summary>
    public Problem? Pending { get; private set; }

    /// <summary>The real time until the step gives up; null while no limit runs.</summary>
    public TimeSpan? LimitLeft { get; private set; }

    /// <inheritdoc cref="StepResult.Watched"/>
    public TimeSpan Watched { get; private set; }

    /// <summary>The lint rule whose finding has decided the step; null for none.</summary>
    public string? BrokenRule
    {
        get => LastMet is { Kind: JournalKind.Lint } found ? found.Type : field;
        private set;
    }

    public bool AsksJudge => expression.Steady is not null;

    public bool IsOnlySteady => expression.IsOnlySteady;

    /// <summary>Whether the expression has counted an event, a call or the like.</summary>
    public bool HasSeenEntries => expression.Counters.Any(counter => counter.Count > 0);

    /// <summary>The conditions that were unmet at the last poll.</summary>
    public IReadOnlyList<string> Unmet => expression.DescribeUnmet();

    /// <summary>The first of them in plain words; null if it has none.</summary>
    public string? Goal => expression.FindUnmet() is [var first, ..] ? first.Goal : null;

    /// <summary>How many entries the expression's first unmet journal condition has counted; null
    /// without such a condition.</summary>
    public int? EntryCount =>
        expression.FindUnmet().FirstOrDefault(unmet => unmet.EntryCount is not null)?.EntryCount;

    private JournalEntry? LastMet => expression.Counters
        .Where(counter => !counter.FindUnmet().Any())
        .Select(counter => counter.Last)
        .MaxBy(entry => entry?.Sequence);

    /// <summary>Formats a measured duration, such as <c>12.4 s</c>.</summary>
    public static string Text(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.0} s");

    public bool Holds(in WaitFacts facts)
    {
        var isJournalComplete = _cursor.Read(Observe);
        if (!isJournalComplete)
        {
            expression.Miss();
        }

        return expression.IsMet(facts);
    }

    /// <summary>What a pass of the step cannot verify, because a selector has matched nothing in
    /// the whole run.</summary>
    public IReadOnlyList<string> FindUnmatched(Simulator simulator) =>
        expression.FindUnmatched(simulator, isNever: step.Verb == Verb.Never);

    /// <summary>Says what has made the expression of a <c>never</c> step true.</summary>
    /// <param name="text">The expression, with its variables filled in.</param>
    public string DescribeViolation(string text)
    {
        return LastMet switch
        {
            { Kind: JournalKind.Lint } found => $"{found.Detail} (lint {found.State} {found.Type})",
            { } entry =>
                $"{ShortId.Shorten(entry.WithLabel().Text)}; the scenario forbids {text}",
            null => $"{text} became true, which the scenario forbids",
        };
    }

    /// <summary>Chooses the history from which the step gets its verdict.</summary>
    /// <returns>The present on the time scale of that history.</returns>
    public TimeSpan Start(ScenarioRun run)
    {
        var isJudged = IsOnlySteady && run.Subject.MayBeJudged;
        _ownPolls = isJudged ? null : new PollSource(run.Cluster.Observers);
        return FindNow(run);
    }

    /// <summary>The present on the time scale of the step's history.</summary>
    public TimeSpan FindNow(ScenarioRun run) => _ownPolls?.Now ?? run.Subject.JudgeTime;

    /// <inheritdoc cref="PollSource.Skip"/>
    public void Skip(TimeSpan span) => _ownPolls?.Skip(span);

    /// <summary>Evaluates the expression again.</summary>
    /// <param name="question">The step's limits, and the failure that it asks about.</param>
    /// <param name="run">The scenario.</param>
    /// <returns>False while the step is still waiting.</returns>
    public bool TryDecide(RecoveryQuestion question, ScenarioRun run)
    {
        var holds = Holds(run.Facts);
        _hasBrokenOff |= _hasHeld && !holds;
        _hasHeld = holds;

        var revival = run.HasBackgroundSteps ? Revival.Any : Revival.None;
        var history = RecordPoll(holds, run.Subject);
        var decision = Recovery.Decide(history, question with { Revival = revival });
        var isHarmed = step.Verb == Verb.Expect
            && decision.Judgement.Problem is { EndsByItself: false, AtWorst: null };
        Pending = decision.Judgement.Problem;
        LimitLeft = decision.Judgement.TimeLeft;
        TimeLeft = isHarmed ? LimitLeft : null;
        if (decision is { SoFar: not null, LintError: null })
        {
            if (decision.Judgement.Problem is { Kind: ProblemKind.JobNotOver })
            {
                Watched = run.Now - began - decision.SteadyAfter;
            }

            if (decision.IsFinal)
            {
                ConcludeMet(decision, question.Limits, run);
            }

            return decision.IsFinal;
        }

        var isDecidedByExit =
            !holds && !run.HasBackgroundSteps && run.Subject.HasExited && EndsAtExit(run.Subject);
        if (!decision.IsFinal && !isDecidedByExit)
        {
            return false;
        }

        if (decision is { Judgement.Doubt: null, LintError: null }
            && FindOpenDifferences(run.Subject) is [_, ..] differences)
        {
            var asked = Verdicts.WithDifferences(StepVerdict.Done, differences);
            ConcludeMet(decision with { Judgement = asked }, question.Limits, run);
            return true;
        }

        ConcludeUnmet(decision, question.Limits, isDecidedByExit, run);
        if (decision.LintError is null && MayLackOffers())
        {
            var notes = LaunchReasons.Summarize(run.Cluster.Observers);
            Details = [.. Details, .. notes.Select(note => $"offers: {note.FullText}")];
        }

        return true;
    }

    /// <summary>What may be a design, if only that keeps a longer expression from holding. A plain
    /// <c>steady</c> gets the same from <see cref="Recovery"/>.</summary>
    private Problem[] FindOpenDifferences(TestedFramework subject)
    {
        var lacksOnlySteady = step.Verb == Verb.Expect && AsksJudge && !IsOnlySteady
            && expression.FindUnmet().Count == 1;
        var known = subject.History.Last?.Differences ?? [];

        return subject.Problem switch
        {
            { AtWorst: { } atWorst } when lacksOnlySteady => [atWorst, .. known],
            { IsSettling: true } when lacksOnlySteady => [.. known],
            _ => [],
        };
    }

    /// <summary>Whether a lack of offers could explain the failure; false if the framework's
    /// problem is not missing work.</summary>
    private bool MayLackOffers() => !expression.NeedsLinter
        && Judgement is { Doubt: null, Problem: null or { MayNeedOffer: true } };

    private HealthHistory RecordPoll(bool holds, TestedFramework subject)
    {
        if (_ownPolls is null)
        {
            return subject.History;
        }

        var mayBeExcused = !holds && AsksJudge && !IsForgotten;
        _ownHistory.Add(_ownPolls.Take() with
        {
            Problem = holds ? null : new Problem(ProblemKind.ConditionUnmet, subject.Name ?? ""),
            Doubt = mayBeExcused ? subject.Doubt : null,
        });
        return _ownHistory;
    }

    private void ConcludeUnmet(
        Decision decision, Limits limits, bool isDecidedByExit, ScenarioRun run)
    {
        var subject = run.Subject;
        var problem = _ownPolls is null ? subject.Problem ?? decision.Judgement.Problem : null;

        // The optional steps of an export would each wait in vain, until the scenario times out.
        var isLaterAction = step.Verb == Verb.Do && run.FirstDo is not null
            && (!step.IsOptional || run.Scenario.Told.Count > 0);
        var unmet = new UnmetStep(problem, decision.Judgement.Doubt)
        {
            IsDecidedByExit = isDecidedByExit,
            IsForgotten = IsForgotten,

            // A check asks its own question about that work.
            FollowsOpenRecovery = !subject.Assumptions.KnowsEndOfFailure
                && subject.Problem is not null
                && run.Results.All.Any(one => one is { Verdict: Verdict.Weak, Problem: not null }),
            EarlierHarm = isLaterAction && HasFailedMeanwhile(run) ? subject.Problem : null,
        };
        Judgement = StepVerdict.OfUnmet(step, unmet);

        if (unmet.EarlierHarm is { } harm)
        {
            Details = [harm.Text, .. Unmet];
            return;
        }

        BrokenRule = decision.LintError?.Rule;
        var reason = decision.LintError is { } error
            ? $"lint error {error.Rule}: {error.Message}"
            : ExplainUnmet(limits, elapsed: run.Now - began);
        var isBlamed = AsksJudge && Judgement.Doubt is null;
        Details = [reason, .. Unmet, .. JudgementText.NotesOf(isBlamed ? subject.Problem : null)];
    }

    /// <summary>A bug may show at an earlier failure than in the story, and then the task of a
    /// later one never comes.</summary>
    private bool HasFailedMeanwhile(ScenarioRun run)
    {
        var subject = run.Subject;
        if (subject.Problem is { Kind: ProblemKind.ProcessEnded, Found: not 0 })
        {
            return subject.Doubt is not { Kind: DoubtKind.MissingCapability };
        }

        if (run.Scenario.Told.Count == 0 || !subject.MayBeJudged || !subject.IsBlamed
            || !run.TimeLimits.WereOnFor(run.Now - began))
        {
            return false;
        }

        var question = new RecoveryQuestion(
            Since: subject.JudgeTime - (run.Now - began),
            Limits.Of(run.Cluster.Simulator.Options.Design),
            VerdictPolicy.WholeFailure);
        return Recovery.Decide(subject.History, question).Judgement.Verdict == Verdict.Fail;
    }

    private bool EndsAtExit(TestedFramework subject) =>
        subject.Assumptions.EndsAtFailure || step.IsOptional
        || expression.Words.IsSubsetOf(SettledByExit);

    private string ExplainUnmet(Limits limits, TimeSpan elapsed)
    {
        if (Judgement.Doubt is { } doubt)
        {
            return $"unclear: {doubt.Text}";
        }

        var allowed = step.HasStatedTimeout ? limits.Timeout : step.Late ?? step.Within;
        if (elapsed < allowed)
        {
            return "it can no longer hold";
        }

        var limit = DurationText.Format(allowed);
        return _hasBrokenOff && step.Hold > TimeSpan.Zero
            ? $"it did not hold for {DurationText.Format(step.Hold)} without a break within {limit}"
            : $"it did not hold within {limit}";
    }

    private void ConcludeMet(Decision decision, Limits limits, ScenarioRun run)
    {
        var judgement = decision.Judgement;
        string[] unverified = [];
        if (step.Verb == Verb.Expect)
        {
            if (AsksJudge && !IsOnlySteady && judgement.IsSuccess)
            {
                // The history of a longer expression knows only whether it has held.
                var differences = run.Subject.History.Last?.Differences ?? [];
                judgement = Verdicts.WithDifferences(judgement, differences);
            }

            var ofJudge = AsksJudge ? run.Subject.Unverified : [];
            unverified =
                [.. ofJudge.Union(judgement.Unverified), .. FindUnmatched(run.Cluster.Simulator)];
        }

        Judgement = judgement with { Unverified = unverified };
        List<string> details = judgement.Doubt is { } doubt ? [$"unclear: {doubt.Text}"] : [];
        if (judgement.Differences is not [])
        {
            details.AddRange(JudgementText.LinesOf(judgement.Differences));
        }
        else if (judgement.Verdict == Verdict.Weak)
        {
            var within = DurationText.Format(step.HasStatedTimeout ? limits.Prompt : step.Within);
            details.Add($"it held after {Text(decision.SteadyAfter)}, not within {within}");
        }
        else if (AsksJudge && step.Verb == Verb.Expect)
        {
            details.AddRange(run.Subject.JobReasons);
        }

        if (unverified is not [])
        {
            details.Add(JudgementText.NotVerified(unverified, separator: ""));
        }

        Details = details;
    }

    private void Observe(JournalEntry entry)
    {
        if (entry.Sequence > SkippedUpTo || entry.Kind == JournalKind.Lint)
        {
            expression.Observe(entry);
        }
    }
}
