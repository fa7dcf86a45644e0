using System.Collections.Concurrent;
using MesosMock.Server.Control;

namespace MesosMock.Scenarios.Live;

/// <summary>Distinguishes the actions of scenarios from the actions of the user who is
/// watching.</summary>
/// <param name="live">The mock.</param>
/// <param name="onFailure">Receives the number of each scenario action that breaks
/// something.</param>
internal sealed class WatchedRun(LiveChecks live, Action<long> onFailure)
{
    // A mock that is shutting down never replies to an action.
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<long, string> _ownLines = [];
    private Func<Task> _findLastAction = () => Task.CompletedTask;

    /// <summary>The expressions of the breakpoints that scenarios have set.</summary>
    public IEnumerable<string> OwnBreakpoints =>
        _ownLines.Values.Select(ActionLines.FindBreakpoint).OfType<string>();

    /// <summary>Whether a scenario or a check has changed the expectation.</summary>
    public bool HasSetExpectation => _ownLines.Values.Any(
        line => ActionLines.Parse(line)?.Action.Info.Role == ActionRole.Expectation);

    /// <summary>Whether an action only pauses the cluster for inspection, or resumes it.</summary>
    public static bool IsDebugging(DoneAction action)
    {
        var line = action.Facts.UndoneLine ?? action.Line;
        return ActionLines.Parse(line)?.Action.Info is { IsDebugging: true };
    }

    /// <summary>
    /// Finds the actions of the user that may have caused or mended a failure. Merely pausing the
    /// cluster can expire the framework's timers, but cannot cause a pass.
    /// </summary>
    public static Circumstances CircumstancesOf(IReadOnlyList<DoneAction> ofUser)
    {
        return new()
        {
            Disturbance = FindFirst(info => !info.IsQuestion),
            Help = FindFirst(info => info.HasStory),
        };

        Doubt? FindFirst(Func<ActionInfo, bool> counts) =>
            ofUser.FirstOrDefault(action => counts(action.Parsed.Action.Info)) is { } first
                ? Doubt.OfOtherAction($"your {first.Name}")
                : null;
    }

    /// <summary>Adjusts the outcome of a scenario for the user's actions.</summary>
    public static PlayOutcome Weigh(
        PlayOutcome outcome, ScenarioResult result, IEnumerable<DoneAction> ofUser)
    {
        var hasLintError =
            CheckVerdict.FindingsOf(result).Any(found => found.Finding.Severity == Severity.Error);
        var circumstances = CircumstancesOf([.. ofUser]) with
        {
            HasCrashed = result.Framework.HasExited,
            HasLintError = hasLintError,
        };
        var weighed = Verdicts.Weigh(outcome.Judgement, circumstances);
        if (weighed.OutsideCause is not { } doubt)
        {
            return outcome;
        }

        var unclear = weighed.Judgement with { Unverified = [] };
        return new(outcome.Title, unclear, $"{doubt.Text}: {outcome.Sentence}")
        {
            OwnSummary = JudgementText.ReasonOf(doubt),
        };
    }

    /// <summary>Whether a scenario has run the action of a journal entry, and that breaks
    /// something.</summary>
    public bool IsOwnFailure(long action) => _ownLines.TryGetValue(action, out var line)
        && ActionLines.Parse(line)?.Action.Info is not { RestoresCapacity: true };

    /// <summary>Whether a scenario has run the action of a journal entry.</summary>
    public bool IsOwn(long action) => _ownLines.ContainsKey(action);

    /// <summary>Creates a runner whose end leaves the mock and the framework running.</summary>
    /// <param name="plan">The framework's commands.</param>
    /// <param name="hasProcess">Whether the mock's own process is the framework under test.</param>
    public ScenarioRunner CreateRunner(RunPlan plan, bool hasProcess = true)
    {
        var supervisor = hasProcess ? live.Supervisor : null;
        var runner = new ScenarioRunner(
            live.Server, supervisor, plan with { OnAction = OnAction }, live.Time);
        _findLastAction = () => runner.LastAction;
        return runner;
    }

    /// <summary>The user's actions, except those that change nothing, or set a breakpoint or the
    /// expectation.</summary>
    public async Task<DoneAction[]> FindUserActionsAsync()
    {
        // A scenario may end before its last action has a reply, and therefore a sequence number.
        await _findLastAction().WaitAsync(ReplyTimeout, live.Time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var run = new PastRun(await live.Server.TakeViewAsync());
        var ofUser = run.Actions
            .Where(action => !IsOwn(action.Entry.Sequence) && !action.Facts.ChangesNothing);
        return [.. ofUser.Where(one => one.Name != BreakActions.Noun && !one.IsOfExpectation)];
    }

    private void OnAction(long sequence, string line)
    {
        _ownLines[sequence] = line;
        if (IsOwnFailure(sequence))
        {
            onFailure(sequence);
        }
    }
}
