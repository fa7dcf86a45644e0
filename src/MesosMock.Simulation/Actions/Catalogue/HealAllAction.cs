namespace MesosMock.Simulation.Actions;

internal sealed class HealAllAction : ClusterAction
{
    public const string Name = "heal";

    public override ActionInfo Info { get; } = new(
        Name,
        "undo all failures",
        "Undoes the failures of agents and frameworks and all faults, sends held messages, ends "
        + "a shortage and the ratios that an action has set for a time or that hit services, and "
        + "resumes time at 1x. Gone agents, other ratios, drains and deactivations stay.")
    {
        Role = ActionRole.Repair,
        Danger = Danger.None,
        Key = '!',
        Keywords = "panic, reset all, fix, stop",
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var healed = ActiveFailures.Heal(context);
        var targets = healed.Where(one => one is ActiveOutage or WithheldAgent or StarvedFramework)
            .Select(one => one.Target);
        context.Details.KeepsRatios = context.Simulator.SettingOverrides.PermanentlyChanged.Any();
        return ActionOutcome.Done with
        {
            Touched = [.. targets.OfType<object>().Select(TouchedTarget.Of)],
            Facts = new() { ChangesNothing = healed is [] },
        };
    }
}
