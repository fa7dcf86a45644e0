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
    private bool _wasLate;
    private bool _hasBrokenOff;

    public Step Step => step;

    public long Since => since;

    public TimeSpan Began => began;

    /// <summary>The entry up to which only findings count, and no events or calls.</summary>
    public long SkippedUpTo { get; init; }

    /// <summary>Whether the last look needed entries that the journal has forgotten.</summary>
    public bool IsForgotten => expression.IsForgotten;

    /// <summary>What <see cref="Judge"/> has decided.</summary>
    public Verdict Verdict { get; private set; }

    /// <summary>Why it has decided so.</summary>
    public IReadOnlyList<string> Details { get; private set; } = [];

    /// <summary>Why a <c>steady</c> that stands alone never held; else null.</summary>
    public Problem? Problem { get; private set; }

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

    /// <summary>Looks once more. A limit only runs out at a look that finds it unmet, so that a
    /// busy computer is not held against the framework.</summary>
    /// <param name="facts">The cluster.</param>
    /// <param name="elapsed">Real time since the first look.</param>
    /// <param name="subject">Tells whether waiting is of any use; null if it always is.</param>
    /// <returns>The verdict; null while it is open.</returns>
    public Verdict? Judge(in WaitFacts facts, TimeSpan elapsed, FrameworkUnderTest? subject)
    {
        var within = DurationText.Format(step.Within);
        if (Holds(facts))
        {
            var from = _heldFrom ??= elapsed;
            return elapsed - from < step.Hold ? null
                : !_wasLate ? Decide(Verdict.Pass)
                : Decide(Verdict.Weak, $"it held after {Text(from)}, not within {within}");
        }

        _hasBrokenOff |= _heldFrom is not null;
        _heldFrom = null;
        _wasLate = elapsed >= step.Within;
        var limit = step.Late ?? step.Within;
        var problem = expression.Words.SetEquals([SteadyCondition.Word]) ? subject?.Problem : null;
        var isHopeless = problem?.IsFinal == true
            || (subject?.HasExited == true
                && (subject.Assumptions.EndsAtFailure || expression.Words.IsSubsetOf(OfFramework)));

        // What recovers just before the last limit is late, and has not failed.
        var isNearlyWell = problem?.IsPassing == true && step.Late is not null
            && elapsed < limit + (2 * Steadiness.CalmTime);
        if ((elapsed < limit && !isHopeless) || isNearlyWell)
        {
            return null;
        }

        Problem = problem;
        var verdict = expression.IsForgotten ? Verdict.Broken
            : step.Verb == Verb.Expect ? step.Otherwise
            : step.Verb == Verb.Need ? Verdict.NotApplicable
            : Verdict.Broken;
        var what = _hasBrokenOff
            ? $"it did not hold for {DurationText.Format(step.Hold)} without a break"
            : "it did not hold";
        var why = elapsed < limit
            ? "it can no longer hold"
            : $"{what} within {DurationText.Format(limit)}";
        return Decide(verdict, [why, .. Unmet]);
    }

    private void Observe(JournalEntry entry)
    {
        if (entry.Sequence > SkippedUpTo || entry.Kind == JournalKind.Lint)
        {
            expression.Observe(entry);
        }
    }

    private Verdict Decide(Verdict verdict, params string[] details)
    {
        Details = details;
        return Verdict = verdict;
    }
}
