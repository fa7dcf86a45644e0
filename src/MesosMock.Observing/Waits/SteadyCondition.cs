namespace MesosMock.Observing.Waits;

/// <summary>The wait condition <c>steady</c>. Outside a scenario, it asks for the verdict on the
/// awaited framework.</summary>
internal sealed class SteadyCondition : StateCondition
{
    // Delays the report of a failed wait, so that the story and the linter can first record the
    // consequences of the failure.
    private static readonly TimeSpan ReportDelay = TimeSpan.FromSeconds(2);

    // An error of the linter explains itself, so the failed wait is reported after a shorter delay.
    private static readonly TimeSpan ShortReportDelay = TimeSpan.FromMilliseconds(200);

    private RecoveryQuestion? _asked;
    private Decision _decision = Decision.Open;
    private Poll? _decidedAt;
    private TimeSpan? _overAt;

    /// <summary>The observers that give the verdict; null until the wait is evaluated on a cluster.
    /// </summary>
    public Observers? Observers { get; set; }

    public SteadyQuestion Question { get; set; } = new();

    /// <summary>The judgement of the last evaluation. Not set in a scenario.</summary>
    public Judgement Judgement => _decision.Judgement;

    /// <inheritdoc cref="Decision.LintError"/>
    public LintError? LintError => _decision.LintError;

    public Doubt? Doubt => Judgement.Doubt ?? _decision.Excuse;

    /// <summary>Whether the final verdict is that the framework has not recovered. Not set in a
    /// scenario.</summary>
    public bool HasFailed { get; private set; }

    public override Truth Evaluate(in WaitFacts facts)
    {
        if (facts.Scenario is { } scenario)
        {
            var truth = scenario.EvaluateSteady(out var whyNot);
            WhyNot = truth == Truth.True ? null : $"not steady: {whyNot}";
            return truth;
        }

        if (Observers is not { } observers)
        {
            WhyNot = "steady is not known without a cluster";
            return Truth.Unknown;
        }

        Decide(observers);
        TrackFailure(observers);
        if (Judgement.Problem is { Kind: ProblemKind.WatchTooShort } early)
        {
            WhyNot = early.Text;
            return Truth.Unknown;
        }

        WhyNot = Judgement.IsSuccess ? null : DescribeFailure();
        return ToTruth(Judgement.IsSuccess);
    }

    private void Decide(Observers observers)
    {
        _asked ??= Question.Start(observers);
        observers.PollForWait();

        // A verdict changes only with its history, and a wait is evaluated after every turn. A
        // failure stays one, even if the next test's framework is steady by now.
        var newest = observers.Awaited.History.Last;
        var isPartOfWait = Question.IsOperand;
        var hasFailedForGood = !isPartOfWait
            && (Judgement.Verdict == Verdict.Fail || (Judgement.IsAsked && _decision.IsFinal));
        if (ReferenceEquals(newest, _decidedAt) || hasFailedForGood)
        {
            return;
        }

        _decidedAt = newest;
        _decision = observers.Awaited.Decide(_asked);
        if (_decision.IsFinal && !isPartOfWait)
        {
            observers.Awaited.JudgedUpTo = observers.Cluster.Journal.Last;
            if (Judgement.Difference is not null)
            {
                observers.Awaited.Judge?.Jobs.EndQueue();
            }
        }
    }

    private void TrackFailure(Observers observers)
    {
        var now = observers.RealTime.Now;
        var isOver = _decision.IsFinal && !Judgement.IsSuccess;
        if (Judgement.Problem is { Kind: ProblemKind.NewId } && isOver && !HasFailed)
        {
            // Runs the linter soon: it can report the tasks left under the framework's old id as
            // soon as one of their agents is back.
            observers.Linter?.IsTickUrgent = true;
        }

        var hasFinding = LintError is not null
            || observers.Awaited.History.Last?.LintError?.Entry > _asked?.LintAfter;
        _overAt = isOver ? _overAt ?? now : null;
        var explainsItself = hasFinding || Judgement.IsAsked;
        HasFailed = now - _overAt >= (explainsItself ? ShortReportDelay : ReportDelay);
    }

    private string DescribeFailure()
    {
        string?[] parts =
        [
            Judgement.Problem is { } problem ? $"not steady: {problem.Text}" : null,
            Judgement is { IsAsked: true, Difference: { } asked }
                ? $"unclear: {JudgementText.OfDifference(asked)}"
                : null,
            Doubt is { } doubt ? $"unclear: {doubt.Text}" : null,
            LintError is { } error ? $"lint error {error.Rule}: {error.Message}" : null,
        ];
        return string.Join("; ", parts.OfType<string>());
    }
}

internal sealed record SteadyQuestion
{
    /// <summary>Whether <c>steady</c> is one of several conditions of the wait. Another one may
    /// hold only during the failure.</summary>
    public bool IsOperand { get; init; }

    /// <summary>The time that the test itself has allowed for the wait; null if it has not. A wait
    /// without an action awaits only those steps of a failure that fit into it.</summary>
    public TimeSpan? OwnTimeout { get; init; }

    /// <summary>The time that the framework has to recover, without the calm time; null if the
    /// caller gives up by itself.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Whether the wait for <c>steady</c> precedes an action, so that earlier failures
    /// need not be over.</summary>
    public bool PrecedesAction { get; init; }

    /// <summary>The number of the action whose recovery is awaited; null for all failures since the
    /// last wait.</summary>
    public long? Action { get; init; }

    /// <summary>The journal entry after which a linter error counts as a failure; null for the
    /// errors since the first failure that no wait has reported.</summary>
    public long? LintAfter { get; init; }

    private VerdictPolicy Policy => this switch
    {
        { IsOperand: true } => VerdictPolicy.Moment,
        { PrecedesAction: true } => VerdictPolicy.BeforeFailure,
        { Action: null } => VerdictPolicy.Wait,
        _ => VerdictPolicy.WholeFailure,
    };

    public RecoveryQuestion Start(Observers observers)
    {
        var design = observers.Cluster.Options.Design;
        var isKnownHealthy = PrecedesAction && !design.NeedsLearning();
        var mayAwaitNext = !observers.Failures.IsFollowing || observers.Awaited.IsGone;
        var question = new RecoveryQuestion(observers.RealTime.Now, FindLimits(observers), Policy)
        {
            LintAfter = LintAfter,
            Patience = Timeout is null ? OwnTimeout * 3 / 4 : null,
            WatchTime = isKnownHealthy ? TimeSpan.Zero : design.CalmTime,
            Revival = mayAwaitNext ? Revival.AfterExit : Revival.None,
        };
        if (IsOperand)
        {
            return question with { Horizon = TimeSpan.Zero, Revival = Revival.Any };
        }

        if (PrecedesAction)
        {
            return question;
        }

        if (Action is { } action)
        {
            return question with { FailuresAfter = action - 1 };
        }

        var firstFailure = observers.Failures.State.First;
        var judgedUpTo = observers.Awaited.JudgedUpTo;
        return question with
        {
            FailuresAfter = judgedUpTo,
            LintAfter = LintAfter ?? (firstFailure > 0 ? Math.Max(firstFailure, judgedUpTo) : null),
            Horizon = OwnTimeout is { } own ? FindHorizon(own, design) : question.Horizon,
        };
    }

    /// <summary>How soon an injected failure must end to leave the framework time to react before
    /// the wait's timeout.</summary>
    private static TimeSpan FindHorizon(TimeSpan timeout, FrameworkDesign design)
    {
        var half = (timeout - design.CalmTime) / 2;
        var allButPrompt = timeout - Limits.Of(design).Prompt;
        return Durations.Min(Durations.Max(half, allButPrompt), RecoveryQuestion.HorizonMax);
    }

    private Limits FindLimits(Observers observers)
    {
        var design = observers.Cluster.Options.Design;
        var limits = Limits.Of(design with { Timeout = Timeout ?? design.Timeout });
        if (Timeout is null)
        {
            limits = limits with { Timeout = Limits.None };
        }

        // A framework's start, and the time to learn its baseline, are no slow recovery.
        var isAfterFailure = observers.Failures.IsFollowing && !PrecedesAction;
        var mayLearn = Action is null && design.NeedsLearning();
        var learning = mayLearn ? Steadiness.LearningTime : TimeSpan.Zero;
        var timeout = limits.Timeout + learning;
        return isAfterFailure || Action is not null
            ? limits with { Prompt = limits.Prompt + learning, Timeout = timeout }
            : new(Prompt: timeout, Timeout: timeout);
    }
}
