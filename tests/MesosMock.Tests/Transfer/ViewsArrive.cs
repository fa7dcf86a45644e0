namespace MesosMock.Tests.Transfer;

/// <summary>A fuzz invariant that occasionally serializes the cluster's snapshot, and compares it
/// with the deserialized copy.</summary>
internal sealed class ViewsArrive(World world) : Rule(world)
{
    private const int Interval = 9;

    private readonly Journey _journey = new();
    private int _steps;

    /// <summary>The first difference between a sent snapshot and the received one; null for
    /// none.</summary>
    public string? Difference { get; private set; }

    public int Sent { get; private set; }

    /// <summary>The number of shared snapshot objects that the writer remembers having
    /// sent.</summary>
    public int ObjectCount => _journey.Writer.ObjectCount;

    public ClusterSnapshot? Last { get; private set; }

    public override void AfterStep()
    {
        if (_steps++ % Interval != 0 || Difference is not null)
        {
            return;
        }

        var described = World.Agents.Select(agent => agent.Id.Value).FirstOrDefault();
        Last = new() { View = World.Cluster.ViewForConsole(described) };
        Sent++;
        string? found = null;
        var error = Record.Exception(() => found = Compare(Last, _journey.Send(Last)));
        Difference = (error?.ToString() ?? found) is { } text ? $"snapshot {Sent}: {text}" : null;
    }

    private static string? Compare(ClusterSnapshot sent, ClusterSnapshot came) =>
        Transfer.Difference.Find(sent, came)
        ?? (TargetsOf(sent.View).SequenceEqual(TargetsOf(came.View))
            ? null
            : "a fault is for other tasks");

    private static IEnumerable<string> TargetsOf(ObservedView view) =>
        from fault in view.Faults
        from framework in view.Frameworks
        from task in framework.Tasks
        where fault.IsFor(task, view)
        select $"{fault.Number} {task.Id.Value}";
}
