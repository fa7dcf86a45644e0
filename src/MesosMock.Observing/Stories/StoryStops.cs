namespace MesosMock.Observing.Stories;

/// <summary>What the stops by hand mean for one story. A stop is a step that a test repeats, unless
/// it has only ended the debugging. It never takes the place of what had gone wrong before.
/// </summary>
internal sealed class StoryStops
{
    // A test repeats the newest stops of a story that has more.
    private const int StepsMax = 8;

    private readonly Observers _observers;
    private readonly List<ManualStop> _steps = [];
    private StoryAtStop? _atStop;

    public StoryStops(ActionStory head, Observers observers)
    {
        _observers = observers;

        var stops = observers.ManualStops;
        var isDown = head.Moment is not null && !observers.Scheduler.HasSubscriber;
        var isOfUser = stops.Reason == StopReason.User
            || (head.Moment is { WasAway: true } && stops.Reason != StopReason.Reconnect);
        if (isOfUser && stops.Last is { } earlier && (isDown || earlier.Return is not null))
        {
            _steps.Add(earlier);
        }
    }

    /// <inheritdoc cref="ActionStory.Stops"/>
    public IReadOnlyList<ManualStop> Steps => _steps;

    /// <inheritdoc cref="ActionStory.CauseAtStop"/>
    public string? Cause { get; private set; }

    public static bool IsAbsence(Problem? problem) =>
        problem?.Kind is ProblemKind.NotSubscribed or ProblemKind.Removed or ProblemKind.NewId;

    public ActionStory AddTo(ActionStory story) =>
        story with { Stops = [.. _steps], CauseAtStop = Cause };

    public void OnStop(ManualStop stop, StoryDraft story)
    {
        var end = story.End;
        var problem = end.PresentProblem;
        var lasted = problem?.Length / _observers.Cluster.Clock.Speed;
        var isCause = lasted >= StoryVerdict.UsualDelay && end.Problem is { EndsByItself: false };
        if (isCause)
        {
            var from = story.Head.Time + problem!.From - stop.Time; // it has lasted
            stop = stop with { OpenProblem = problem with { From = from } };
        }

        var isLate = lasted >= _observers.TimeLimits.OfStories.Prompt;
        _atStop = new(stop, isCause ? end.Problem : null, end.Difference, story.HasFailed)
        {
            WasDebugged = isLate || end.Difference is not null
                || (isCause && _observers.DebuggerStops.IsStanding),
        };
    }

    public void OnReturn(ManualStop stop, StoryDraft story)
    {
        var reason = _observers.ManualStops.Reason;
        if (reason == StopReason.Reconnect)
        {
            _steps.RemoveAll(step => step.Sequence == stop.Sequence);
            return;
        }

        if (_steps is [.., var last] && last.Sequence == stop.Sequence)
        {
            _steps[^1] = stop;
            return;
        }

        if (reason == StopReason.RestartAfterCrash)
        {
            _atStop = new(stop, Problem: null, Difference: null, story.HasFailed);
        }

        if (_atStop is not { } before || before.Stop.Sequence != stop.Sequence)
        {
            return;
        }

        var facts = new ReturnFacts
        {
            HadFailedAtStop = before.HadFailed,
            WasDebugged = before.WasDebugged,
            IsBackWithId = stop.Return is { HasSameId: true },
            HasFailed = story.End.Judgement.Verdict == Verdict.Fail,
            HasEarlierCause = Cause is not null,
            IsPending = story.IsFollowed || story.Cause.IsRestAwaited() || story.KeepsFailing,
        };
        if (StopRules.IsStep(facts))
        {
            _steps.Add(before.Stop with { Return = stop.Return });
            _steps.RemoveRange(0, Math.Max(0, _steps.Count - StepsMax));
        }
    }

    /// <summary>Puts what was wrong before a stop in place of the framework's absence.</summary>
    public Judgement KeepCause(Judgement judgement)
    {
        Cause = null;
        if (!IsAbsence(judgement.Problem))
        {
            // A later absence has another reason.
            if (_observers.ManualStops.Last is { Return: not null })
            {
                _atStop = null;
            }

            return judgement;
        }

        if (_atStop is { Problem: { } problem } before)
        {
            Cause = $"{JudgementText.Still(problem)}; then {before.Stop.Framework} disconnected";
            return judgement with { Problem = problem };
        }

        if (_atStop is not { Difference: { } difference })
        {
            return judgement;
        }

        Cause = $"{difference.Text}; then {_atStop.Stop.Framework} disconnected";
        return Verdicts.WithDifferences(Verdicts.Passed, [difference]);
    }

    /// <summary>Where the story stood at the newest stop.</summary>
    private sealed record StoryAtStop(
        ManualStop Stop, Problem? Problem, Problem? Difference, bool HadFailed)
    {
        /// <inheritdoc cref="ReturnFacts.WasDebugged"/>
        public bool WasDebugged { get; init; }
    }
}
