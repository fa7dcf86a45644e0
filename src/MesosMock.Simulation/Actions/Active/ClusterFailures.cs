using System.Globalization;

namespace MesosMock.Simulation.Actions;

/// <summary>A fault rule. It has only the number, since the history must not keep a rule that the
/// engine has dropped, with all its tasks.</summary>
/// <param name="Number">The rule's number.</param>
/// <param name="IsOnlyArmed">Whether its end only disarms the rule.</param>
internal sealed record ActiveRule(int Number, bool IsOnlyArmed = false) : ActiveFailure
{
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        from rule in simulator.Faults.Rules
        where !rule.IsOver
        select new ActiveRule(rule.Number);

    public override bool Acts(Simulator simulator) =>
        HasRemains(simulator) && Find(simulator) is { IsActive: true };

    public override bool HasRemains(Simulator simulator) =>
        Find(simulator) is { IsOver: false } rule
        && !(IsOnlyArmed && rule.State == FaultState.Disarmed);

    public override object? FindLook(Simulator simulator) =>
        Find(simulator) is { IsActive: true } and not { State: FaultState.Disarmed, Fired: 0 }
            ? this
            : null;

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var rule = Find(simulator)!; // it has a look

        // The rule of a failover outlasts the time without a leader, which the user has asked for.
        var leadsAt = (rule.Fault as MasterFailover)?.LeadsAt;
        var untilLeader = leadsAt > simulator.Now ? leadsAt : null;
        var times = rule.Fired == 1 ? "once" : $"{rule.Fired:N0} times";
        return new(ActiveChangeKind.Fault, rule.Name, $"{FaultAction.Heal} {Number}")
        {
            Rule = Number,
            Until = leadsAt is null ? rule.HealsAt : untilLeader,
            Note = $"fired {times}",
        };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        var rule = Find(context.Simulator)!; // it has remains
        context.Details.Name = rule.Name;
        if (IsOnlyArmed)
        {
            rule.Disarm();
        }
        else
        {
            rule.Heal();
        }
    }

    public override void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.Faults.HealAll();

    private FaultRule? Find(Simulator simulator) => simulator.Faults.Find(Number);
}

/// <summary>The messages that one fault rule holds, or those that wait at a breakpoint.</summary>
internal sealed record ActiveHold(int Rule, int Count) : ActiveFailure
{
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        from held in simulator.Messages.Views.CountBy(message => message.Rule)
        select new ActiveHold(held.Key, held.Value);

    public override bool Acts(Simulator simulator) =>
        simulator.Messages.Views.Any(message => message.Rule == Rule);

    public override object? FindLook(Simulator simulator) =>
        Rule == HeldMessageView.NoRule ? null : this;

    public override ActiveChange Describe(
        IReadOnlyList<ActiveFailure> alike, Simulator simulator) => new(
        ActiveChangeKind.Held, $"{Counts.Of(Count, "message")} held", $"{FaultAction.Heal} {Rule}");

    /// <summary>The messages of all rules go out in the order in which they came.</summary>
    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.Messages.SendAll();
}

internal sealed record ActiveBreakpoint(Breakpoint Breakpoint) : ActiveFailure
{
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.Breakpoints.All.Select(breakpoint => new ActiveBreakpoint(breakpoint));

    public override bool Acts(Simulator simulator) =>
        simulator.Breakpoints.All.Contains(Breakpoint);

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var view = Breakpoint.View;
        var note = Counts.Of(view.Hits, "hit");
        if (view.LostUpdates > 0)
        {
            note += $", loses the retries of {Counts.Of(view.LostUpdates, "update")}";
        }

        var text = $"breakpoint at {ShortNames.Of(view.Title)}";
        return new(ActiveChangeKind.Breakpoint, text, view.ClearLine) { Note = note };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        BreakActions.Remove(Breakpoint.Number, context);

    /// <summary>All go at once, so that the waiting messages stop at none of them.</summary>
    public override void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.Breakpoints.Remove(number: null);
}

internal sealed record ActiveShortage(Shortage Shortage) : ActiveFailure
{
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.ResourcePressure.Shortage is { } shortage ? [new ActiveShortage(shortage)] : [];

    public override bool Acts(Simulator simulator) =>
        ReferenceEquals(simulator.ResourcePressure.Shortage, Shortage);

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var text = $"resource shortage {Shortage.Percent}";
        return new(ActiveChangeKind.Ratio, text, ShortageAction.EndLine) { Until = Shortage.Until };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.ResourcePressure.EndShortage();
}

/// <param name="IsStop">Whether the time limits stand still, too.</param>
internal sealed record PausedClock(bool IsStop) : ActiveFailure
{
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.Clock.IsPaused ? [new PausedClock(simulator.Breakpoints.IsStopped)] : [];

    public override bool Acts(Simulator simulator) =>
        IsStop ? simulator.Breakpoints.IsStopped : simulator.Clock.IsPaused;

    public override ActiveChange Describe(
        IReadOnlyList<ActiveFailure> alike, Simulator simulator) =>
        new(ActiveChangeKind.Clock, "paused", BreakActions.ResumeTime) { IsPause = true };

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        context.Simulator.Breakpoints.GoOn();
        BreakActions.NoteGoingOn(context);
    }

    /// <summary>Time must not go on at another speed for a moment.</summary>
    public override void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.SetClock(new ClockState(Speed: 1, IsPaused: false));
}

/// <param name="Speed">The clock's speed.</param>
/// <param name="Former">The speed after its end.</param>
internal sealed record ClockSpeed(double Speed, double Former = 1) : ActiveFailure
{
    public override bool MayReturn => true;

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.Clock.Speed is 1 ? [] : [new ClockSpeed(simulator.Clock.Speed)];

    public override bool Acts(Simulator simulator) => simulator.Clock.Speed.Equals(Speed);

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"{Speed:0.###}x");
        return new(ActiveChangeKind.Clock, text, "time speed 1");
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.SetClock(context.Simulator.Clock with { Speed = Former });
}
