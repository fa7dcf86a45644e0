namespace MesosMock.Simulation.Actions;

/// <summary>A framework gets no offers.</summary>
/// <param name="Framework">The framework.</param>
/// <param name="Pause">The timer that ends this, which tells it from a later pause.</param>
internal sealed record StarvedFramework(Framework Framework, Timer? Pause) : ActiveFailure
{
    public override object Target => Framework;

    public override string EndAction => "frameworks heal";

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.FrameworkTable.Known.Concat(simulator.FrameworkTable.Unrecovered)
            .Where(framework => framework.IsStarved)
            .Select(framework => new StarvedFramework(framework, framework.OfferPause));

    public override bool Acts(Simulator simulator)
    {
        var table = simulator.FrameworkTable;
        return Framework.OfferPause == Pause
            && (table.IsKnown(Framework) || table.Unrecovered.Contains(Framework));
    }

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var selector = SelectorWriter.Write(TargetKind.Framework, [Framework.Id.Value]);
        var line = $"{EndAction} {selector}";
        return new(ActiveChangeKind.Framework, $"no offers to {Framework.Info.Name}", line)
        {
            Until = Pause is { IsWaiting: true } ? Pause.Due : null,
        };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        var frameworks = all.Cast<StarvedFramework>().Select(one => one.Framework).ToList();
        new TargetFaults(context, FaultTargetKind.Framework)
            .NoteGoingOn(frameworks.Select(FaultSubject.Of));
        frameworks.ForEach(framework => FrameworkAction.ResumeOffers(framework, context.Simulator));
    }
}

/// <summary>The framework's own process is paused or killed. No record has that state, so no action
/// may depend on it: only a key chooses the line that ends it.</summary>
internal sealed record StoppedProcess(SchedulerState State) : ActiveFailure
{
    private string EndLine =>
        State == SchedulerState.Paused ? SchedulerActions.Resume : SchedulerActions.Restart;

    public static IEnumerable<ActiveFailure> Find(SchedulerState? state) =>
        state is SchedulerState.Paused or SchedulerState.Killed
            ? [new StoppedProcess(state.Value)]
            : [];

    /// <summary>It exists only while a snapshot is taken.</summary>
    public override bool Acts(Simulator simulator) => true;

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var text = State == SchedulerState.Paused ? "framework paused" : "framework killed";
        return new(ActiveChangeKind.Scheduler, text, EndLine) { LineBesideHeal = EndLine };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.Actions.Run(EndLine, context);
}
