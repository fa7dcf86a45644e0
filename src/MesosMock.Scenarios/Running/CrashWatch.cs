namespace MesosMock.Scenarios.Running;

/// <summary>
/// Waits for the call or event at which a <c>crash</c> step kills the framework. The scenario sees
/// each call before the reply is sent, so the killed process never learns that its call arrived.
/// </summary>
/// <param name="step">The step.</param>
/// <param name="startWatch">Watches an expression from now on; null if it is invalid.</param>
/// <param name="act">Runs a line that may have variables.</param>
internal sealed class CrashWatch(Step step, Func<string, Watch?> startWatch, Action<string> act)
{
    // Hangs the framework's next call, so that it crashes after it may have stored an event, but
    // before its call is applied.
    private const string DropNextCall =
        "fault add call.hang --target framework({framework}) --max 1 --for 1s parameters.for=2m";

    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(1);

    private Watch? _watch = startWatch(step.Following ?? step.Expression ?? "");
    private bool _awaitsPrecondition = step.Following is not null;
    private Instant? _reactionEnd;

    /// <summary>Whether the crash point has been reached, and only the framework's next call is
    /// awaited.</summary>
    public bool AwaitsReaction => _reactionEnd is not null;

    public IReadOnlyList<string> Unmet => _watch?.Unmet ?? [];

    /// <summary>Waits in turn for the step's <c>following</c>, for its crash point, and after an
    /// event for the framework's reaction.</summary>
    /// <returns>Whether the process is to be killed in this turn.</returns>
    public bool AdvanceToCrash(in WaitFacts facts, Instant now)
    {
        var hasHappened = _watch is not null && _watch.Holds(facts);
        if (AwaitsReaction)
        {
            return hasHappened || now > _reactionEnd;
        }

        if (!hasHappened)
        {
            return false;
        }

        if (_awaitsPrecondition)
        {
            _watch = startWatch(step.Expression ?? "");
            _awaitsPrecondition = false;
            return false;
        }

        var crashesAtCall = step.AwaitedEvent is null;
        if (crashesAtCall)
        {
            return true;
        }

        _watch = startWatch("fault(call.hang)");
        _reactionEnd = now + ReactionTime;
        act(DropNextCall);
        return false;
    }
}
