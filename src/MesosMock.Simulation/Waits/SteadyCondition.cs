namespace MesosMock.Simulation.Waits;

/// <summary>The wait condition <c>steady</c>. Outside a scenario, it tracks the framework's
/// <see cref="Recovery"/> itself.</summary>
internal sealed class SteadyCondition : StateCondition
{
    public const string Word = "steady";

    // Delays the report of a failed wait, so that the story and the linter can first record the
    // consequences of the failure.
    private static readonly TimeSpan ReportDelay = TimeSpan.FromSeconds(2);

    // An error of the linter explains itself, so the failed wait is reported after a shorter delay.
    private static readonly TimeSpan ShortReportDelay = TimeSpan.FromMilliseconds(200);

    private Recovery? _recovery;
    private TimeSpan _began;
    private TimeSpan? _overAt;

    public SteadyQuestion Question { get; set; } = new();

    /// <summary>The judgement of the last evaluation. Not set in a scenario.</summary>
    public Judgement Judgement { get; private set; } = new(Verdict.Open);

    /// <summary>The error-level lint finding that has decided the verdict; null for none.</summary>
    public Finding? Mistake { get; private set; }

    public override Doubt? Doubt => _recovery?.FindExcuseAtTimeout(Judgement);

    /// <summary>Whether the final verdict is that the framework has not recovered. Not set in a
    /// scenario.</summary>
    public bool HasFailed { get; private set; }

    public override Truth Evaluate(in WaitFacts facts)
    {
        if (facts.Scenario is { } scenario)
        {
            var truth = scenario.EvaluateSteady(out var whyNot);
            WhyNot = truth == Truth.True ? null : $"not steady: {whyNot}";
            if (truth == Truth.True)
            {
                facts.Simulator?.Observers.Stories.LookEarly();
            }

            return truth;
        }

        if (facts.Simulator is not { } simulator)
        {
            WhyNot = "steady is not known without a cluster";
            return Truth.Unknown;
        }

        return Evaluate(simulator);
    }

    private Truth Evaluate(Simulator simulator)
    {
        var now = simulator.Observers.RealTime.Now;
        if (_recovery is null)
        {
            _began = now;
            _recovery = Question.Start(simulator);
        }

        Judgement = _recovery.Decide(simulator.Observers.Awaited.Observe(_began));
        Mistake = Question.FindMistake(simulator);
        if (Mistake is not null)
        {
            Judgement = Verdicts.WithMistake(Judgement, Mistake.Severity);
        }
        else if (Question.PrecedesAction && _recovery.IsOver)
        {
            Judgement = Verdicts.OfPrecondition(Judgement);
        }

        var isOver = (_recovery.IsOver || Mistake is not null) && !Judgement.HasRecovered;
        if (Judgement.Problem is { Kind: ProblemKind.NewId } && isOver && !HasFailed)
        {
            // Runs the linter soon: it can report the tasks left under the framework's old id as
            // soon as one of their agents is back.
            simulator.Observers.Linter?.IsTickUrgent = true;
        }

        _overAt = isOver ? _overAt ?? now : null;
        HasFailed = now - _overAt >= (Mistake is null ? ReportDelay : ShortReportDelay);
        if (!Judgement.HasRecovered)
        {
            WhyNot = DescribeFailure();
            return Truth.False;
        }

        // Require the framework to stay steady for calm_time: the waiting client may just have
        // disturbed it without a visible effect yet.
        var calmTime = simulator.Options.Design.CalmTime;
        var isKnownHealthy = Question.PrecedesAction && !simulator.Options.Design.NeedsLearning();
        var isTooEarly = now - _began < calmTime && !isKnownHealthy;
        if (isTooEarly || !simulator.Observers.Awaited.TryEndStories())
        {
            WhyNot = $"steady needs a wait of {SpanText.Rough(calmTime)}";
            return Truth.Unknown;
        }

        WhyNot = null;
        return Truth.True;
    }

    private string DescribeFailure()
    {
        string?[] parts =
        [
            Judgement.Problem is { } problem ? $"not steady: {problem.Text}" : null,
            Doubt is { } doubt ? $"unclear: {doubt.Text}" : null,
            Mistake is { } finding ? $"lint error {finding.Rule}: {finding.Message}" : null,
        ];
        return string.Join("; ", parts.OfType<string>());
    }
}

/// <summary>The parameters of a wait for <c>steady</c>.</summary>
internal sealed record SteadyQuestion
{
    // A timeout longer than any wait, which stands for no limit.
    private static readonly TimeSpan Unlimited = TimeSpan.FromDays(365);

    /// <summary>The time after which the caller gives up, whatever has delayed the framework; null
    /// if it waits for the verdict.</summary>
    public TimeSpan? HardTimeout { get; init; }

    /// <summary>The time that the framework has to recover, without the calm time; null for no
    /// limit.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Whether the wait for <c>steady</c> precedes an action, so that earlier failures
    /// need not be over.</summary>
    public bool PrecedesAction { get; init; }

    /// <summary>The number of the action that must have affected a target for the wait to pass;
    /// null for none.</summary>
    public long? Action { get; init; }

    /// <summary>The journal entry after which a linter error counts as a failure; null if linter
    /// errors never do.</summary>
    public long? LintAfter { get; init; }

    public Recovery Start(Simulator simulator)
    {
        var design = simulator.Options.Design;
        var limits = Limits.Of(design with { Timeout = Timeout ?? Unlimited });
        if (Action is null)
        {
            var learning = design.NeedsLearning() ? Steadiness.LearningTime : TimeSpan.Zero;
            var limit = limits.Timeout + learning;
            limits = new(Prompt: limit, Timeout: limit);
        }

        return new Recovery(limits, simulator)
        {
            AwaitsEnd = !PrecedesAction,
            AwaitsDefaultReturn = Action is not null,
            Horizon = Action is null && (HardTimeout ?? Timeout) is { } timeout
                ? FindHorizon(timeout, design)
                : Recovery.HorizonMax,
            AllowsWaiting = Action is not null,
            HasHitNothing = () =>
                Action is { } action && simulator.Observers.Stories.HasOnlyMissed(action - 1),
        };
    }

    public Finding? FindMistake(Simulator simulator)
    {
        if (LintAfter is not { } after || simulator.Observers.Linter is not { } linter)
        {
            return null;
        }

        return linter.View.From(Severity.Error).FirstOrDefault(found => found.LastEntry > after);
    }

    /// <summary>How soon an injected failure must end to leave the framework time to react before
    /// the wait's timeout.</summary>
    private static TimeSpan FindHorizon(TimeSpan timeout, FrameworkDesign design)
    {
        var half = (timeout - design.CalmTime) / 2;
        var allButPrompt = timeout - Limits.Of(design).Prompt;
        return half > allButPrompt ? half : allButPrompt;
    }
}
