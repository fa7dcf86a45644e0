namespace MesosMock.Console.Commands;

/// <summary>An experiment that plays. Its failures are ordinary actions, and their stories have the
/// verdicts.</summary>
internal sealed class ExperimentRun(Experiment experiment, TriedFramework framework)
{
    // A job may finish between a snapshot and its failure, so a refusal gets further attempts.
    // A pair gets none, since its other failure has come.
    private const int RefusalsMax = 3;

    // A queue may have no job for a while.
    private static readonly TimeSpan TaskWaitMax = TimeSpan.FromSeconds(30);

    private readonly List<Intent.Act> _unanswered = [];
    private readonly List<long> _stories = [];
    private Instant? _waitsSince;
    private int _refusals;

    public Experiment Experiment => experiment;

    public TriedFramework Framework => framework;

    /// <summary>When its cluster began.</summary>
    public required Instant StartedAt { get; init; }

    /// <summary>How many of its failures have come.</summary>
    public int Done => _stories.Count;

    public CheckState State { get; private set; } = CheckState.Playing;

    public bool AwaitsTask => _waitsSince is not null;

    /// <summary>Whether a further failure is to come.</summary>
    public bool HasNextStep => Done < experiment.Steps.Count;

    /// <param name="view">The newest snapshot.</param>
    /// <param name="targets">The framework in it; null while it is away.</param>
    /// <returns>The actions that are due. Those of a pair go out together, since a framework may be
    /// back before the next snapshot.</returns>
    public IReadOnlyList<Intent.Act> Advance(ObservedView view, ExperimentTargets? targets)
    {
        if (_unanswered is not [] || State != CheckState.Playing || !IsStepDue(view))
        {
            return [];
        }

        var due = experiment.IsRepeated ? [experiment.Failure] : experiment.Steps;
        string[] lines =
            [.. due.Select(step => targets?.FindLine(step, experiment.App)).OfType<string>()];
        if (lines.Length == due.Count)
        {
            _waitsSince = null;
            _unanswered.AddRange(lines.Select(line => new Intent.Act(line)));
            return [.. _unanswered];
        }

        _waitsSince ??= view.Now;
        if (view.Now - _waitsSince >= TaskWaitMax)
        {
            State = CheckState.NotApplicable;
        }

        return [];
    }

    /// <summary>Takes the answer to any action of this console. A failure or a repair of the user
    /// ends the run, but an undo only shortens the wait for a verdict.</summary>
    public void OnReply(Intent.Act act, CallReply reply)
    {
        var result = (reply.Content as ReplyContent.Action)?.Result;
        if (_unanswered.RemoveAll(own => ReferenceEquals(own, act)) == 0)
        {
            var action = result is null ? null : ActionCatalogue.Read(act.Line, out _);
            if (HasNextStep && action is { HasStory: true, Name: not UndoAction.Name })
            {
                Cancel();
            }

            return;
        }

        if (result is not null)
        {
            _stories.Add(result.Sequence);
        }
        else if (experiment.Second is not null || ++_refusals == RefusalsMax)
        {
            State = CheckState.NotApplicable;
        }
    }

    public void Cancel() => State = CheckState.Cancelled;

    /// <summary>Ends the run at its last verdict, or at the first one that is no recovery.
    /// </summary>
    private bool IsStepDue(ObservedView view)
    {
        if (Done == 0)
        {
            return true;
        }

        var newest = _stories.TakeLast(experiment.IsRepeated ? 1 : Done);
        var verdict = newest.Select(StateOf).Aggregate(Experiment.Combine);
        if (HasNextStep && verdict is CheckState.Pass or CheckState.Weak)
        {
            return true;
        }

        State = verdict;
        return false;

        CheckState StateOf(long action) =>
            view.Stories.LastOrDefault(one => one.Sequence == action) is { } story
                ? Experiment.StateOf(story)
                : CheckState.Playing;
    }
}
