namespace MesosMock.Simulation.Expressions;

/// <summary>The wait condition <c>acknowledged</c>: no status update that a framework has got still
/// awaits its acknowledgement.</summary>
internal sealed class AcknowledgedCondition : StateCondition
{
    public const string Word = "acknowledged";

    protected override string Goal => "all status updates are acknowledged";

    public override Truth Evaluate(in WaitFacts facts)
    {
        // Only a scenario may use the word, and a scenario has a cluster.
        var pending = facts.Cluster!.PendingStatuses.Count;
        WhyNot = pending == 0 ? null : $"not acknowledged: {Counts.Of(pending, "status update")}";
        return ToTruth(pending == 0);
    }
}
