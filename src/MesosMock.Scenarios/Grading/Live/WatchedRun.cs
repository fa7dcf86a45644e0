using System.Collections.Concurrent;

namespace MesosMock.Scenarios.Grading;

/// <summary>Distinguishes the actions of scenarios from the actions of the user who is
/// watching.</summary>
/// <param name="live">The mock.</param>
/// <param name="onFailure">Receives the number of each scenario action that breaks
/// something.</param>
internal sealed class WatchedRun(LiveChecks live, Action<long> onFailure)
{
    private readonly ConcurrentDictionary<long, string> _ownLines = [];
    private Func<Task> _findLastAction = () => Task.CompletedTask;

    /// <summary>The expressions of the breakpoints that scenarios have set.</summary>
    public IEnumerable<string> OwnBreakpoints =>
        _ownLines.Values.Select(ActionLines.FindBreakpoint).OfType<string>();

    /// <summary>Whether an action only pauses the cluster for inspection, or resumes it.</summary>
    public static bool IsDebugging(DoneAction action)
    {
        var line = action.Facts.UndoneLine ?? action.Line;
        return ActionLines.Parse(line)?.Action.Info is { IsDebugging: true };
    }

    /// <summary>Creates a runner whose end leaves the mock and the framework running.</summary>
    public ScenarioRunner CreateRunner(RunPlan plan)
    {
        var runner = new ScenarioRunner(
            live.Server, live.Supervisor, plan with { OnAction = OnAction }, live.Time);
        _findLastAction = () => runner.LastAction;
        return runner;
    }

    /// <summary>The user's actions, except those that set a breakpoint.</summary>
    public async Task<DoneAction[]> FindUserActionsAsync(CancellationToken cancellationToken)
    {
        // A scenario may end before its last action has a reply, and therefore a sequence number.
        await _findLastAction().WaitAsync(cancellationToken);
        var run = new PastRun(live.Server.Journal, await live.Server.TakeViewAsync());
        var ofUser = run.Actions.Where(action => !_ownLines.ContainsKey(action.Entry.Sequence));
        return [.. ofUser.Where(action => action.Name != BreakActions.Noun)];
    }

    private void OnAction(long sequence, string line)
    {
        _ownLines[sequence] = line;
        if (ActionLines.Parse(line)?.Action.Info is not { RestoresCapacity: true })
        {
            onFailure(sequence);
        }
    }
}
