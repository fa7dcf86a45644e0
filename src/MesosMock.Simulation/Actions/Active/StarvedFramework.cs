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
