using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class ReconInterrupted : Fault, ICallFault
{
    private static readonly TypedParameter<double> AfterFraction = Parameter.Ratio(
        "after_fraction", 0.5, "Share of the answers that is sent.");

    private static readonly TypedParameter<int> Times = Parameter.Integer(
        "times",
        byDefault: 2,
        min: 1,
        max: 1_000_000,
        "Number of interrupted reconciliations per framework.");

    private readonly Dictionary<FrameworkId, int> _interruptions = [];

    // Reported in mesosphere-backup/hdfs-deprecated#200 and d2iq-archive/marathon#288.
    public override FaultDefinition Definition => new()
    {
        Id = "recon.interrupted",
        Rank = 34,
        Title = "A reconciliation is cut off",
        Keywords = "partial reconciliation, incomplete resync",
        Target = FaultTargetKind.Framework,
        Does = "Only the first part of a RECONCILE is answered, and then the stream is reset.",
        Must = "Abandon that reconciliation, and start a single new one after you have subscribed "
            + "again.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["Marathon started one more timer with each failover"],
        Parameters = [AfterFraction, Times],
    };

    public CallVerdict OnCall(Framework framework, Call call)
    {
        var count = _interruptions.GetValueOrDefault(framework.Id);
        if (call.Reconcile is not { } reconcile || count >= Value(Times)
            || !TryFire(FaultSubject.Of(framework)))
        {
            return CallVerdict.Pass;
        }

        _interruptions[framework.Id] = count + 1;

        var isImplicit = reconcile.Tasks.IsEmpty;
        var asked = isImplicit ? AllTasksOf(framework) : reconcile.Tasks.AsSpan().ToArray();
        var answeredCount = (int)(asked.Length * Value(AfterFraction));
        foreach (var task in asked.Take(answeredCount))
        {
            Simulator.Reconciliation.Answer(framework, task.TaskId, task.AgentId);
        }

        After(TimeSpan.Zero, () => Simulator.Frameworks.Cut(framework, StreamCut.Rst));
        return CallVerdict.Drop;
    }

    private static ReconcileCallTask[] AllTasksOf(Framework framework)
    {
        var tasks = framework.Tasks.Select(
            task => new ReconcileCallTask { TaskId = task.Id, AgentId = task.Agent.Id });
        return [.. tasks];
    }
}
