namespace MesosMock.Simulation.Actions;

/// <summary>One failure or setting that lasts until it is ended. Each kind finds its instances in
/// the simulator, names them, and ends them. Two values are equal if they stand for the same
/// failure, so an action knows the ones that it has begun.</summary>
internal abstract record ActiveFailure
{
    /// <summary>The agent, task or framework that has it; null without a single target.</summary>
    public virtual object? Target => null;

    /// <summary>Whether a later action may only cover it, as a new ratio does an earlier one.
    /// </summary>
    public virtual bool MayReturn => false;

    /// <summary>The action that ends such a failure, if it is followed by the targets; null without
    /// a target.</summary>
    public virtual string? EndAction => null;

    public abstract bool Acts(Simulator simulator);

    /// <summary>Whether a typed undo has something to take back, although it does not act.
    /// </summary>
    public virtual bool HasRemains(Simulator simulator) => false;

    public virtual bool IsEndedByHeal(Simulator simulator) => true;

    /// <summary>Failures with an equal look are named together.</summary>
    /// <returns>Null if no list shows it.</returns>
    public virtual object? FindLook(Simulator simulator) => this;

    /// <param name="alike">This failure, and others with its look.</param>
    /// <param name="simulator">The cluster.</param>
    public abstract ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator);

    /// <returns>Null if <see cref="End"/> is possible now.</returns>
    public virtual string? WhyNoEnd(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        null;

    /// <summary>Ends failures with their timers, and leaves others of their targets alone.
    /// </summary>
    /// <param name="all">This failure, and the others of its kind that one action has begun.
    /// </param>
    /// <param name="context">The action that ends them.</param>
    public abstract void End(IReadOnlyList<ActiveFailure> all, ActionContext context);

    /// <summary>Ends all failures of this kind for <c>heal</c>.</summary>
    public virtual void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        End(all, context);
}

/// <summary>The one list of what is active. The top line, the console's keys, the web page and
/// <c>heal</c> read it.</summary>
internal static class ActiveFailures
{
    // In the order in which heal ends them: a fault may bring its agents back by itself, and a
    // ratio may cause failures until it is ended.
    private static readonly Func<Simulator, IEnumerable<ActiveFailure>>[] Kinds =
    [
        ActiveBreakpoint.FindAll,
        ActiveHold.FindAll,
        ActiveRule.FindAll,
        ActiveMaintenance.FindAll,
        ActiveOutage.FindAll,
        ActiveDeactivation.FindAll,
        WithheldAgent.FindAll,
        StarvedFramework.FindAll,
        UnreadyTask.FindAll,
        UnhealthyTask.FindAll,
        PausedTask.FindAll,
        ActiveShortage.FindAll,
        ActiveSetting.FindAll,
        PausedClock.FindAll,
        ClockSpeed.FindAll,
    ];

    /// <summary>The list for a snapshot, with an entry for what each action has begun.</summary>
    /// <param name="simulator">The cluster.</param>
    /// <param name="process">The state of the framework's process; null without one.</param>
    public static IReadOnlyList<ActiveChange> Describe(Simulator simulator, SchedulerState? process)
    {
        var groups = Kinds.SelectMany(findAll => findAll(simulator))
            .GroupBy(failure => failure.FindLook(simulator))
            .Where(group => group.Key is not null)
            .ToList();
        if (groups is [])
        {
            return DescribeProcess(process);
        }

        var owners = simulator.Actions.History.FindOwners();
        var changes = groups.SelectMany(group => DescribeByAction([.. group], owners, simulator))
            .Concat(DescribeProcess(process));
        return [.. changes.OrderBy(one => one.Kind).ThenByDescending(one => one.Condition)];
    }

    /// <returns>The failures that it has ended.</returns>
    public static List<ActiveFailure> Heal(ActionContext context)
    {
        var simulator = context.Simulator;
        List<ActiveFailure> healed = [];
        foreach (var findAll in Kinds)
        {
            var all = findAll(simulator).Where(one => one.IsEndedByHeal(simulator)).ToList();
            all.FirstOrDefault()?.Heal(all, context);
            healed.AddRange(all);
        }

        return healed;
    }

    /// <summary>The framework's own process may be paused or killed. No record has that state, so
    /// no action may depend on it: only a key chooses the line that ends it.</summary>
    private static ActiveChange[] DescribeProcess(SchedulerState? process)
    {
        return process switch
        {
            SchedulerState.Paused => [ChangeOf("framework paused", SchedulerActions.Resume)],
            SchedulerState.Killed => [ChangeOf("framework killed", SchedulerActions.Restart)],
            _ => [],
        };

        static ActiveChange ChangeOf(string text, string endLine) =>
            new(ActiveChangeKind.Scheduler, text, endLine) { LineBesideHeal = endLine };
    }

    private static IEnumerable<ActiveChange> DescribeByAction(
        List<ActiveFailure> alike,
        Dictionary<ActiveFailure, PastAction> owners,
        Simulator simulator)
    {
        var whole = alike[0].Describe(alike, simulator);
        foreach (var group in alike.GroupBy(owners.GetValueOrDefault))
        {
            var own = group.ToList();
            var change = own.Count == alike.Count ? whole : own[0].Describe(own, simulator);
            yield return change with
            {
                SharedText = whole.Text,
                Action = group.Key?.Result.Sequence,
                IsEndedByUndo = own[0].Target is not null && group.Key?.Acting.Count() == own.Count,
            };
        }
    }
}
