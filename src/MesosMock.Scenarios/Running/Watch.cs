using System.Globalization;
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
        [SteadyCondition.Word, ProcessCondition.Word];

    private readonly JournalCursor _cursor = new(journal, since);
    private TimeSpan? _heldFrom;
    private bool _hasBrokenOff;

    public Step Step => step;

    public long Since => since;

    public TimeSpan Began => began;

    /// <summary>Up to this journal entry the expression ignores events and calls, and counts only
    /// lint findings.</summary>
    public long SkippedUpTo { get; init; }

    /// <summary>Whether the last poll needed entries that the journal has dropped.</summary>
    public bool IsForgotten => expression.IsForgotten;

    /// <summary>The verdict from <see cref="Decide"/>.</summary>
    public Verdict Verdict { get; private set; }

    /// <summary>The reasons for the verdict.</summary>
    public IReadOnlyList<string> Details { get; private set; } = [];

    /// <summary>Why the framework never became steady, if the expression is just <c>steady</c>;
    /// else null.</summary>
    public Problem? Problem { get; private set; }

    /// <summary>Why the unmet expression cannot be blamed on the framework; null for no such
    /// reason.</summary>
    public Doubt? Doubt { get; private set; }

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified { get; private set; } = [];

    public bool AsksJudge => expression.Steady is not null;

    public bool IsOnlySteady => expression.Words.SetEquals([SteadyCondition.Word]);

    /// <summary>The conditions that were unmet at the last poll.</summary>
    public IReadOnlyList<string> Unmet => expression.DescribeUnmet();

    /// <summary>How many entries the expression's first unmet journal condition has counted; null
    /// without such a condition.</summary>
    public int? EntryCount =>
        expression.FindUnmet().FirstOrDefault(unmet => unmet.EntryCount is not null)?.EntryCount;

    /// <summary>Formats a measured duration, such as <c>12.4 s</c>.</summary>
    public static string Text(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.0} s");

    private TimeSpan Limit => step.Late ?? step.Within;

    public bool Holds(in WaitFacts facts)
    {
        var isJournalComplete = _cursor.Read(Observe);
        if (!isJournalComplete)
        {
            expression.Miss();
        }

        return expression.IsMet(facts);
    }

    /// <summary>Evaluates the expression again.</summary>
    /// <param name="recovery">Gives the verdict.</param>
    /// <param name="run">The scenario.</param>
    /// <returns>The verdict, which is <see cref="Verdict.Open"/> while the step is still
    /// waiting.</returns>
    public Verdict Decide(Recovery recovery, ScenarioRun run)
    {
        if (Holds(run.Facts))
        {
            return DecideMet(recovery, run.Subject);
        }

        if (_heldFrom is not null)
        {
            _hasBrokenOff = true;
            _heldFrom = null;
        }

        var verdict = DecideUnmet(recovery, run.Subject, mayRevive: run.HasBackgroundSteps);
        if (verdict != Verdict.Open && MayLackOffers())
        {
            var notes = LaunchReasons.Summarize(run.Cluster.Simulator);
            Details = [.. Details, .. notes.Select(note => $"offers: {note.FullText}")];
        }

        return verdict;
    }

    /// <summary>Whether a lack of offers could explain the failure; false if the framework's
    /// problem is not missing work.</summary>
    private bool MayLackOffers() =>
        Doubt is null && !expression.NeedsLinter && Problem is null or { MayNeedOffer: true };

    private Verdict DecideUnmet(Recovery recovery, FrameworkUnderTest subject, bool mayRevive)
    {
        Problem? problem = null;
        Doubt? doubt = null;
        if (AsksJudge && !IsForgotten)
        {
            problem = IsOnlySteady ? subject.Problem : null;
            doubt = subject.Doubt;
        }

        // Do not end the wait early for a framework's problem while a background step may still fix
        // that problem.
        var decidingProblem = mayRevive ? null : problem;
        var judgement = recovery.Decide(new Observation(Holds: false, decidingProblem, doubt));
        var isDecidedByExit = !mayRevive && subject.HasExited && EndsAtExit(subject);
        if (!recovery.IsOver && !isDecidedByExit)
        {
            return Verdict.Open;
        }

        Problem = problem;
        Doubt = judgement.Doubt;
        if (isDecidedByExit && Doubt is { IsFinal: false })
        {
            // Blame the framework for its exit: drop any doubt about the verdict, unless that doubt
            // is final.
            Doubt = null;
        }

        var notes = JudgementText.NotesOf(AsksJudge && Doubt is null ? subject.Problem : null);
        return End(ChooseUnmetVerdict(), [ExplainUnmet(recovery), .. Unmet, .. notes]);
    }

    private Verdict ChooseUnmetVerdict()
    {
        if (IsForgotten)
        {
            return Verdict.Unclear;
        }

        return step.Verb switch
        {
            Verb.Expect when Doubt is null => step.Otherwise,
            Verb.Need => Verdict.NotApplicable,
            _ => Verdict.Unclear,
        };
    }

    private bool EndsAtExit(FrameworkUnderTest subject) =>
        subject.Assumptions.EndsAtFailure || expression.Words.IsSubsetOf(SettledByExit);

    private string ExplainUnmet(Recovery recovery)
    {
        if (Doubt is not null)
        {
            return $"unclear: {Doubt.Text}";
        }

        if (recovery.Elapsed < Limit)
        {
            return "it can no longer hold";
        }

        var limit = DurationText.Format(Limit);
        return _hasBrokenOff
            ? $"it did not hold for {DurationText.Format(step.Hold)} without a break within {limit}"
            : $"it did not hold within {limit}";
    }

    private Verdict DecideMet(Recovery recovery, FrameworkUnderTest subject)
    {
        var unverified = step.Verb == Verb.Expect && AsksJudge ? subject.Unverified : [];
        var judgement = recovery.Decide(new Observation(Holds: true) { Unverified = unverified });
        if (!recovery.IsOver)
        {
            return Verdict.Open;
        }

        _heldFrom ??= recovery.Elapsed;
        var from = _heldFrom.Value;
        var heldFor = recovery.Elapsed - from;
        if (heldFor < step.Hold)
        {
            return Verdict.Open;
        }

        Doubt = judgement.Doubt;
        Unverified = judgement.Unverified;
        List<string> details = Doubt is null ? [] : [$"unclear: {Doubt.Text}"];
        if (judgement.Verdict == Verdict.Weak)
        {
            var within = DurationText.Format(step.Within);
            details.Add($"it held after {Text(from)}, not within {within}");
        }

        if (Unverified is not [])
        {
            details.Add(JudgementText.NotVerified(Unverified, separator: ""));
        }

        return End(judgement.Verdict, [.. details]);
    }

    private void Observe(JournalEntry entry)
    {
        if (entry.Sequence > SkippedUpTo || entry.Kind == JournalKind.Lint)
        {
            expression.Observe(entry);
        }
    }

    private Verdict End(Verdict verdict, params string[] details)
    {
        Details = details;
        Verdict = verdict;
        return verdict;
    }
}
