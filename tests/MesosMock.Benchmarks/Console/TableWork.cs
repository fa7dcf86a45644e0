using BenchmarkDotNet.Attributes;
using MesosMock.Protocol.V1;

namespace MesosMock.Benchmarks.Console;

/// <summary>Benchmarks filtering and sorting the console's task list. Above five thousand rows, the
/// console does that in the background.</summary>
[MemoryDiagnoser]
public class TableWork
{
    private readonly TableColumn<TaskView>[] _columns =
    [
        new("ID", 20, (task, line) => line.Add(task.Id.Value)) { IsId = true },
        new("STATE", 18, (task, line) => line.Add(NameOf(task.State)))
        {
            Compare = (left, right) => (int)left.State - (int)right.State,
        },
        new("AGENT", 6, (task, line) => line.Add(task.AgentId.Value)),
        new("CPU", 6, (task, line) => line.Add(task.Resources.Cpus, "0.0#"))
        {
            Compare = (left, right) => left.Resources.Cpus.CompareTo(right.Resources.Cpus),
        },
    ];

    private TaskView[] _rows = [];

    [Params(10_000, 200_000)]
    public int Tasks { get; set; }

    [GlobalSetup]
    public void Setup()
    {
        var cluster = new BenchCluster(agents: 1000, running: TimeSpan.FromDays(1));
        cluster.Fill(Tasks);
        _rows = [.. cluster.TakeView().Frameworks.SelectMany(framework => framework.Tasks)];
    }

    [Benchmark(Baseline = true, Description = "as they are")]
    public int Whole() => Build(new TableQuery());

    [Benchmark(Description = "filter: words in any column")]
    public int Filter() => Build(new TableQuery("task-77"));

    [Benchmark(Description = "filter: a word in one column")]
    public int FilterColumn() => Build(new TableQuery("id:task-77"));

    [Benchmark(Description = "sorted by state")]
    public int SortState() => Build(new TableQuery(SortColumn: 1));

    [Benchmark(Description = "sorted by id, the last first")]
    public int SortText() => Build(new TableQuery(SortColumn: 0, IsDescending: true));

    private static string NameOf(TaskState state) =>
        state == TaskState.Running ? "RUNNING" : "OTHER";

    private int Build(TableQuery query) =>
        TableIndex<TaskView>.Build(_rows, _columns, query).Count;
}
