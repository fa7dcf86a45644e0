using System.Collections.Concurrent;

namespace MesosMock.Scenarios.Grading;

/// <summary>Tells the actions of scenarios from those of the person who watches them.</summary>
/// <param name="live">The mock.</param>
/// <param name="onFailure">Gets the number of each own action that breaks something.</param>
internal sealed class WatchedRun(LiveChecks live, Action<long> onFailure)
{
    private readonly ConcurrentDictionary<long, string> _ownLines = [];
    private Func<Task> _findLastAction = () => Task.CompletedTask;

    /// <summary>The expressions of the breakpoints that scenarios have set.</summary>
    public IEnumerable<string> OwnBreakpoints =>
        _ownLines.Values.Select(ActionLines.FindBreakpoint).OfType<string>();

    /// <summary>Whether an action only stops the cluster for a look, or goes on.</summary>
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

    /// <summary>What the user has done, except to set a breakpoint.</summary>
    public async Task<DoneAction[]> FindUserActionsAsync(CancellationToken cancellationToken)
    {
        // A scenario may end before its last action has a reply, and so a number.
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
