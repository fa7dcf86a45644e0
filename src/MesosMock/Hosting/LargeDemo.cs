namespace MesosMock.Hosting;

/// <summary>The agents and the work of <c>demo --large</c>.</summary>
internal static class LargeDemo
{
    public const int AgentCount = 50;

    private const int RackCount = 5;
    private const int BatchSlots = 8;

    private static readonly (string Name, int Count)[] Apps =
        [("web", 40), ("api", 30), ("auth", 12), ("mail", 9), ("db", 9)];

    /// <summary>How long a task takes to start. An audience would miss a quicker recovery.
    /// </summary>
    public static DurationDistribution StartDelay { get; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(2));

    /// <summary>The patterns that match the names of the services.</summary>
    public static IEnumerable<string> Patterns => Apps.Select(app => $"{app.Name}-*");

    public static DemoOptions Enlarge(DemoOptions options) => options with
    {
        Services =
        [
            .. from app in Apps
               from number in Enumerable.Range(1, app.Count)
               select $"{app.Name}-{number}",
        ],
        BatchSlots = BatchSlots,
    };

    /// <summary>The CPUs that each agent needs, so that the work fits without the largest rack.
    /// A service takes one CPU, and a job at most as much.</summary>
    public static int CountCpusNeeded(int agents)
    {
        var others = Math.Max(1, agents - (int)Math.Ceiling((double)agents / RackCount));
        return (int)Math.Ceiling((double)(Apps.Sum(app => app.Count) + BatchSlots) / others);
    }

    /// <summary>Divides agents into racks; the first racks take what is left over.</summary>
    public static AgentGroupOptions[] PutIntoRacks(AgentGroupOptions agents)
    {
        var (each, rest) = Math.DivRem(agents.Count, RackCount);
        var racks = Enumerable.Range(1, RackCount).Select(rack => agents with
        {
            Count = rack <= rest ? each + 1 : each,
            Attributes = $"rack:r{rack}",
        });
        return [.. racks.Where(rack => rack.Count > 0)];
    }
}
