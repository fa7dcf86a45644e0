using System.Globalization;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Running;

/// <summary>The expression of a step while it is looked at.</summary>
/// <param name="step">The step, with its limits.</param>
/// <param name="expression">Its expression.</param>
/// <param name="journal">The journal.</param>
/// <param name="since">The entry after which events and calls count.</param>
/// <param name="began">Real time at its start.</param>
internal sealed class Watch(
    Step step, WaitExpression expression, IClusterJournal journal, long since, TimeSpan began)
{
    // Nothing that these ask for changes once the framework has exited.
    private static readonly string[] OfFramework = [SteadyCondition.Word, ProcessCondition.Word];

    private readonly JournalCursor _cursor = new(journal, since);
    private TimeSpan? _heldFrom;
    private Deadline? _deadline;
    private bool _hasBrokenOff;

    public Step Step => step;

    public long Since => since;

    public TimeSpan Began => began;

    /// <summary>The entry up to which only findings count, and no events or calls.</summary>
    public long SkippedUpTo { get; init; }

    /// <summary>Whether the last look needed entries that the journal has forgotten.</summary>
    public bool IsForgotten => expression.IsForgotten;

    /// <summary>What <see cref="Decide"/> has decided.</summary>
    public Verdict Verdict { get; private set; }

    /// <summary>Why it has decided so.</summary>
    public IReadOnlyList<string> Details { get; private set; } = [];

    /// <summary>Why a <c>steady</c> that stands alone never held; else null.</summary>
    public Problem? Problem { get; private set; }

    /// <summary>Why nobody is to blame that it never held; null for no such reason.</summary>
    public Doubt? Doubt { get; private set; }

    public bool IsOnlySteady => expression.Words.SetEquals([SteadyCondition.Word]);

    /// <summary>What was missing at the last look.</summary>
    public IReadOnlyList<string> Unmet => expression.DescribeUnmet();

    /// <summary>A measured time, such as <c>12.4 s</c>.</summary>
    public static string Text(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.0} s");

    public bool Holds(in WaitFacts facts)
    {
        if (!_cursor.Read(Observe))
        {
            expression.Miss();
        }

        return expression.IsMet(facts);
    }

    /// <summary>Looks once more.</summary>
    /// <param name="facts">The cluster.</param>
    /// <param name="subject">The framework.</param>
    /// <param name="mayRevive">Whether a step in the background may bring it back.</param>
    /// <returns>The verdict, which is <see cref="Verdict.Open"/> while it waits.</returns>
    public Verdict Decide(in WaitFacts facts, FrameworkUnderTest subject, bool mayRevive)
    {
        var limit = step.Late ?? step.Within;
        var time = facts.Simulator!.RealTime; // a scenario has its cluster
        _deadline ??= new(new(step.Within, limit), time);
        if (Holds(facts))
        {
            return DecideMet(_deadline, subject);
        }

        _hasBrokenOff |= _heldFrom is not null;
        _heldFrom = null;
        var asksJudge = expression.Words.Contains(SteadyCondition.Word) && !IsForgotten;
        var problem = asksJudge && IsOnlySteady ? subject.Problem : null;
        var judgement =
            _deadline.DecideUnmet(mayRevive ? null : problem, asksJudge ? subject.Doubt : null);
        var isHopeless = !mayRevive && subject.HasExited
            && (subject.Assumptions.EndsAtFailure || expression.Words.IsSubsetOf(OfFramework));
        if (judgement.Verdict != Verdict.Fail && !isHopeless
            && (judgement.Verdict == Verdict.Open || !_deadline.IsOverdue))
        {
            return Verdict.Open;
        }

        Problem = problem;
        Doubt = isHopeless && judgement.Doubt is not { IsFinal: true } ? null : judgement.Doubt;
        var what = _hasBrokenOff
            ? $"it did not hold for {DurationText.Format(step.Hold)} without a break"
            : "it did not hold";
        var why = _deadline.Elapsed < limit
            ? "it can no longer hold"
            : $"{what} within {DurationText.Format(limit)}";
        var verdict = step.Verb switch
        {
            Verb.Expect when !IsForgotten && Doubt is null => step.Otherwise,
            Verb.Need when !IsForgotten => Verdict.NotApplicable,
            _ => Verdict.Unclear,
        };
        return End(verdict, [Doubt is null ? why : $"unclear: {Doubt.Text}", .. Unmet]);
    }

    private Verdict DecideMet(Deadline deadline, FrameworkUnderTest subject)
    {
        var verdict = deadline.DecideMet().Verdict;
        var from = _heldFrom ??= deadline.Elapsed;
        if (deadline.Elapsed - from < step.Hold)
        {
            return Verdict.Open;
        }

        if (verdict == Verdict.Weak)
        {
            var within = DurationText.Format(step.Within);
            return End(verdict, $"it held after {Text(from)}, not within {within}");
        }

        return step.Verb == Verb.Expect && IsOnlySteady && subject.IsByNumber
            ? End(verdict, $"its tasks were {JudgementText.ByNumber}")
            : End(verdict);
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
        return Verdict = verdict;
    }
}
