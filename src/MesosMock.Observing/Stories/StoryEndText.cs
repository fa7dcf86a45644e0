namespace MesosMock.Observing.Stories;

/// <summary>Writes the last line of a story. It changes nothing, and decides no verdict.</summary>
/// <param name="end">How far the recovery has got.</param>
/// <param name="start">When the action ran.</param>
/// <param name="cause">The effects that the action has started.</param>
/// <param name="cluster">The cluster.</param>
internal sealed class StoryEndText(
    StoryEnd end, Instant start, StoryCause cause, IClusterFacts cluster)
{
    private string Unharmed =>
        end.Failures.Losses is { } losses ? $"{losses}, but steady" : "no harm";

    /// <summary>Puts a verdict of <see cref="StoryVerdict"/> into words.</summary>
    public LastLine Describe(StoryRecovery recovery, StoryFacts facts)
    {
        var judgement = recovery.Judgement;
        return (recovery.State, facts.Problem, judgement.Doubt) switch
        {
            (StoryState.Missed, _, { } doubt) when facts.Missed is not null => Describe(doubt),
            (StoryState.Missed, _, _) when cause.FindDelay() is { } delay =>
                new(delay) { Awaits = cause.FindOpenEnd() },

            // The countdown to the next leader, or to the detection, says all of it.
            (StoryState.Excused, _, { } doubt)
                when facts is { IsWatched: true, Planned: { } step } && step.Ends(doubt) =>
                AddWait(Describe(doubt), step) with { Summary = step.Describe(cluster.Now) },
            (StoryState.Missed or StoryState.Excused, _, { } doubt) =>
                AddWait(Describe(doubt, facts), facts.IsWatched ? facts.Planned : null),
            (StoryState.Reacting or StoryState.Harmed, { } problem, _) => Describe(problem),
            (StoryState.CopesWithRatio, _, _) => DescribeRatio(judgement, facts),
            (StoryState.ExcusedAmidFailures, _, { } doubt) =>
                DescribeFailures(doubt) with { Awaits = cause.FindOpenEnd() },
            (StoryState.HarmedAmidFailures, { } problem, _) => DescribeFailures(problem),
            _ => AddRestOfFailure(DescribeSteady(recovery.State, facts), recovery, facts),
        };
    }

    /// <summary>Shows a line that counts in place of one that tells of the moment.</summary>
    public LastLine Show(LastLine line, SoFarLine? soFar, StoryFacts facts)
    {
        if (soFar?.Summary is not { } summary)
        {
            return line;
        }

        // The usual text of an action's story would tell of the other failures.
        return facts.Lasting is null && !end.HasCountedFailures
            ? AddWait(new(summary), facts.Planned)
            : new(line.Text) { Summary = summary, Awaits = cause.FindOpenEnd() };
    }

    /// <summary>Says when a ratio that has hit nothing yet draws again.</summary>
    /// <returns>Null if it has hit something, or does not draw at an interval.</returns>
    public string? DescribeNextDraw() => end.Failures.Count == 0 && cause.FindNextDraw() is { } at
        ? $"next draw in {SpanText.Countdown(at - cluster.Now)}"
        : null;

    /// <returns>Null if the framework has not been weak.</returns>
    public string? DescribeDifference()
    {
        if (end.Difference is { } difference)
        {
            return JudgementText.Ask(difference);
        }

        return end.HasWeakPass ? JudgementText.Slow : null;
    }

    /// <summary>Names the call that the linter still waits for.</summary>
    public static LastLine AddOwed(LastLine line, StoryDecision decision, string? owed)
    {
        if (owed is null || decision.Judgement.IsAsked)
        {
            return line;
        }

        if (decision.AwaitsCall)
        {
            var isUnharmed = decision.Recovery.State == StoryState.Unharmed;
            return new(isUnharmed ? owed : $"{owed}; {line.Text}") { Summary = owed };
        }

        var isStreamSilent = decision.Judgement.Problem?.Kind == ProblemKind.StreamSilent;
        return isStreamSilent ? new(owed) : line with { Text = $"{line.Text}; {owed}" };
    }

    /// <summary>Adds <see cref="DescribeNextDraw"/>, unless the line is about a problem.</summary>
    public static LastLine AddNextDraw(
        LastLine line, string? draw, StoryDecision decision, StoryFacts facts)
    {
        var isCalm = decision.Recovery.State == StoryState.Missed || facts.Problem is null;
        return draw is not null && isCalm && !decision.HasMistake
            ? line.Await(draw, line.Awaits)
            : line;
    }

    private LastLine AddRestOfFailure(LastLine line, StoryRecovery recovery, StoryFacts facts)
    {
        var isOpen = recovery.State is StoryState.RecoveredSoFar or StoryState.UnharmedSoFar;
        if (isOpen || recovery.AwaitsFailure)
        {
            var reason = facts.Lasting is { } lasting
                ? $"{lasting.Subject} goes on"
                : facts.Planned?.Text;
            var soFar = recovery.AwaitsFailure ? $"{line.Text}; {reason}" : line.Text;
            return AddOpenWait(new(soFar) { Summary = SummarizeSoFar(facts) }, facts);
        }

        if (!recovery.Judgement.HasRecovered)
        {
            return line;
        }

        line = line.With(end.JobReasons);
        var remark = facts is { Planned: { } planned, Missed: null } ? $"; {planned.Text}" : "";
        var text = line.Text + remark + JudgementText.NotVerified(recovery.Untested);
        line = AddDifference(line with { Text = text }, recovery.Judgement);
        if (facts.Missed is not { } missed)
        {
            return line;
        }

        return line with
        {
            Summary = line.Summary + JudgementText.NotVerified([missed.Name]),
            Missed = new(missed.Change, missed.ReturningAgents),
        };
    }

    private string SummarizeSoFar(StoryFacts facts)
    {
        if (end.Difference is { } difference)
        {
            return difference.Text;
        }

        if (end.LastRecovery is null || end.TimeToRecover is not { } time)
        {
            return $"{Unharmed} so far";
        }

        // While a part of the failure is still to come, a time would sound like the verdict.
        var goesOn = facts.Lasting is not null || facts.PlannedDelay <= RecoveryQuestion.HorizonMax;
        return goesOn ? "recovered so far" : $"recovered in {SpanText.Tenths(time)}";
    }

    /// <summary>Says what the verdict on a steady framework waits for, and for how long.</summary>
    private LastLine AddOpenWait(LastLine line, StoryFacts facts)
    {
        if (facts.Lasting is { } lasting)
        {
            // The top line of the screen says that a ratio is on.
            return lasting.IsOfRatio
                ? line with { Awaits = cause.FindOpenEnd() }
                : line.Await($"{lasting.Subject} goes on", cause.FindOpenEnd());
        }

        if (facts.PlannedDelay <= RecoveryQuestion.HorizonMax)
        {
            return AddWait(line, facts.Planned);
        }

        if (facts.CalmLeft > TimeSpan.Zero)
        {
            return line.Await(JudgementText.VerdictIn(facts.CalmLeft));
        }

        return facts.Newest.Problem is { Detail: not "" } pending
            ? line.Await(pending.Detail)
            : line;
    }

    private LastLine AddWait(LastLine line, PlannedStep? planned)
    {
        if (planned is not { At: not null })
        {
            return line;
        }

        var wait = new StoryWait(planned.Change, planned.ReturningAgents);
        return line.Await(planned.Describe(cluster.Now), wait);
    }

    private LastLine AddDifference(LastLine line, Judgement pass)
    {
        if (!pass.IsRemarkable)
        {
            return line;
        }

        if (pass.Difference is { } difference)
        {
            var text = JudgementText.OfDifference(difference);
            var showsCount = cause.MayRepeat && end.Failures.Count > 1;
            return new(showsCount ? $"{text}; {end.Failures.Text}" : text)
            {
                Summary = JudgementText.Ask(difference),
            };
        }

        var limit = SpanText.Tenths(Limits.TimeForPass(cluster.Options.Design));
        return new($"{line.Text}; a recovery that takes over {limit} is weak")
        {
            Summary = JudgementText.Slow,
        };
    }

    private static LastLine Describe(Doubt doubt) =>
        new($"unclear: {doubt.Text}") { Summary = JudgementText.SummaryOf(doubt) };

    /// <summary>A story that is no longer followed keeps its line, so it gets no countdown.
    /// </summary>
    private LastLine Describe(Doubt doubt, StoryFacts facts)
    {
        var at = facts.IsFollowed ? OutageDetection.Find(doubt, cluster) : null;
        var summary = JudgementText.SummaryOf(doubt, untilDetection: at - cluster.Now);
        return Describe(doubt) with { Summary = summary };
    }

    private LastLine DescribeRatio(Judgement pass, StoryFacts facts)
    {
        var failures = end.Failures.Count > 0 ? end.Failures.Text : $"{Unharmed}{end.Running}";
        var goesOn = $"; {facts.Lasting?.Subject} goes on";
        var missing = end.Problem is { Damage: Damage.Lost } lost
            ? $"; {JudgementText.Still(lost)}"
            : "";
        var text = failures + missing + goesOn + JudgementText.NotVerified(pass.Unverified);
        var summary = end.Failures.Count > 0 ? end.Failures.Summary : Unharmed;
        return AddDifference(new LastLine(text) { Summary = summary }.With(end.JobReasons), pass);
    }

    private LastLine DescribeFailures(Problem problem)
    {
        var still = JudgementText.Still(problem);
        return new($"{end.Failures.Text}; {still}") { Summary = still };
    }

    private LastLine DescribeFailures(Doubt doubt)
    {
        // A ratio excuses a framework for minutes, so the line says what is missing meanwhile.
        var missing = end.Problem is { Damage: Damage.Lost } lost && cause.Rules is []
            ? $"{JudgementText.Still(lost)}; "
            : "";
        return new($"{end.Failures.Text}; {missing}{doubt.Text}")
        {
            Summary = $"{end.Failures.Summary}; {JudgementText.SummaryOf(doubt)}",
        };
    }

    private LastLine Describe(Problem problem)
    {
        var until = end.Judgement.Verdict == Verdict.Fail ? end.ProblemSeenAt : cluster.Now;
        var time = $" after {SpanText.Rough(until - (end.FailedAt ?? start))}";
        return new(JudgementText.Still(problem, time)) { Summary = JudgementText.Still(problem) };
    }

    private LastLine DescribeSteady(StoryState state, StoryFacts facts)
    {
        if (end.Difference is { } difference && state != StoryState.Helped)
        {
            return new(difference.Text);
        }

        if (end.LastRecovery is not { } recovery)
        {
            var soFar = state == StoryState.UnharmedSoFar ? " so far" : "";
            var isExpected = end is { JobReasons: not [], Failures.Losses: null };
            var outcome = isExpected ? "as expected" : Unharmed;
            return new($"{outcome}{soFar}{end.Running}");
        }

        if (state == StoryState.RecoveredSoFar)
        {
            return new($"back {DescribeNewest(recovery)}{end.Running}; not steady yet");
        }

        var showsCount = cause.MayRepeat && end.Failures.Count > 1;
        var recovered = $"recovered {DescribeNewest(recovery)}{end.Running}";
        if (end.WasAmidFailures)
        {
            var time = showsCount || end.Failures.Count == 0 ? null : end.TimeToRecover;
            var after = time is { } took ? $" after {SpanText.Tenths(took)}" : "";
            recovered = $"recovered{after}{end.Running}";
        }
        else if (!showsCount && end.FirstRecovery is { } first)
        {
            recovered = $"recovered {After(first)}, and again {Within(recovery)}{end.Running}";
        }

        if (state == StoryState.Helped)
        {
            var text = $"when the next action came, {facts.LeftToNextAction?.Text}; {recovered}";
            return Describe(Doubt.NextAction) with { Text = text };
        }

        return new(showsCount ? $"{recovered}; {end.Failures.Text}" : recovered)
        {
            Summary = $"recovered{end.Running}",
        };
    }

    private string DescribeNewest(StoryComeback recovery) =>
        end.FirstRecovery is null ? After(recovery) : Within(recovery);

    /// <summary>The time from the failure to a recovery. The time until a repair is the user's.
    /// Another action may or may not have delayed the recovery, so both times are given.</summary>
    private string After(StoryComeback recovery)
    {
        var sinceFailure = $"after {SpanText.Tenths(recovery.At - (end.FailedAt ?? start))}";
        if (recovery.Action is not { } action)
        {
            return sinceFailure;
        }

        var sinceAction = SpanText.Tenths(recovery.At - action.At);
        return action.IsRepair
            ? $"{sinceAction} after the undo"
            : $"{sinceFailure} ({sinceAction} after the next action)";
    }

    /// <summary>The time that a later problem has lasted, whenever it began.</summary>
    private static string Within(StoryComeback recovery) =>
        $"within {SpanText.Tenths(recovery.At - (recovery.Action?.At ?? recovery.HarmedAt))}";
}
