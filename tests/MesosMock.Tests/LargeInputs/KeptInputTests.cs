using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.LargeInputs;

/// <summary>Tests that no history keeps all of many large inputs, whichever field is large. Each
/// test sends 240 MB, with the journal, the linter and a story on.</summary>
[Trait(Tier.Name, Tier.Fuzz)]
public sealed class KeptInputTests : IDisposable
{
    private const int Count = 300;
    private const int Length = 400_000;
    private const long KeptMax = 100_000_000;

    private static readonly Bytes Uuid = new(Guid.NewGuid().ToByteArray(bigEndian: true));

    private readonly JournalStore _journal = new(100_000, null, TimeProvider.System);
    private readonly TestCluster _cluster;
    private readonly TestFramework _framework;

    public KeptInputTests()
        : this(failedRatio: 0.5, lostRatio: 0)
    {
    }

    private KeptInputTests(double failedRatio, double lostRatio)
    {
        var options = TestCluster.Options();
        var failing = options.TaskState with
        {
            DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
            DelayTaskNextState = DurationDistribution.Constant(TimeSpan.FromSeconds(0.1)),
            RatioTaskFailed = failedRatio,
            RatioTaskLost = lostRatio,
        };
        _cluster = new(options with { TaskState = failing }, _journal);
        _cluster.Cluster.Observers.StartLinter(new());
        _framework = _cluster.Subscribe();
        _framework.Acknowledges = true;
        _cluster.Advance(1);
    }

    public void Dispose() => _journal.Dispose();

    [Theory]
    [InlineData("data")]
    [InlineData("labels")]
    [InlineData("command")]
    [InlineData("executor")]
    [InlineData("refused id")]
    [InlineData("refused name")]
    [InlineData("refused resource")]
    public void Large_tasks_that_have_ended_are_not_all_kept(string field)
    {
        RunTasks(field);

        AssertBounded();
    }

    // After a failure, the judge would compare the long names at each poll, which takes a minute.
    [Fact]
    public void Finished_tasks_with_long_names_are_not_all_kept()
    {
        using var calm = new KeptInputTests(failedRatio: 0, lostRatio: 0);

        calm.RunTasks("name");

        calm.AssertBounded();
    }

    [Fact]
    public void Large_tasks_that_are_listed_as_unreachable_for_good_are_not_all_kept()
    {
        using var losing = new KeptInputTests(failedRatio: 0, lostRatio: 1);

        losing.RunTasks("data");

        Assert.Equal(Count, losing._cluster.Cluster.View.Frameworks[0].UnreachableTasks.Count);
        losing.AssertBounded();
    }

    [Fact]
    public void A_shortened_command_still_tells_the_work_of_its_task_from_other_work()
    {
        foreach (var end in new[] { "a", "b" })
        {
            var task = TestFramework.TaskOf(_framework.Offers.Last(), end);
            Run(TaskWith("command", task, TextOf(0) + end));
        }

        var tasks = _cluster.Cluster.Simulator.FrameworkTable.Known.First().CompletedTasks.ToList();
        var before = tasks.ConvertAll(task => LargeTasks.DigestOf(task.Info.Command!));

        RunTasks("command");

        Assert.All(tasks, task => Assert.True(task.Info.Command?.Value?.Length <= 1_000));
        Assert.Equal(before, tasks.Select(task => LargeTasks.DigestOf(task.Info.Command!)));
        Assert.NotEqual(before[0], before[1]);
    }

    [Fact]
    public void A_large_unreachable_task_that_can_return_stays_whole()
    {
        var offer = _framework.Offers.Last();
        var task = TaskWith("data", TestFramework.TaskOf(offer, "first"), TextOf(0));
        _framework.Accept([offer.Id], [TestFramework.LaunchOf(task)], refuseSeconds: 0);
        _cluster.Advance(0.05);
        _cluster.Act("tasks force task:first UNREACHABLE --follow-capabilities=false");
        _cluster.Advance(1);

        RunTasks("data");

        var listed = Assert.Single(_cluster.Cluster.View.Frameworks[0].UnreachableTasks);
        Assert.NotNull(listed.Info.Data);
    }

    [Fact]
    public void An_old_task_with_large_data_is_still_listed_with_its_labels_and_command()
    {
        var task = TestFramework.TaskOf(_framework.Offers.Last(), "first") with
        {
            Labels = LabelsOf("value"),
            Data = BytesOf(TextOf(0)),
        };
        Run(task);

        RunTasks("data");

        var listed = _cluster.Cluster.View.Frameworks[0].CompletedTasks[0].Info;
        Assert.Equal(("first", task.Labels, null), (listed.Name, listed.Labels, listed.Data));
        Assert.Equal(task.Command, listed.Command);
    }

    [Theory]
    [InlineData(CallType.Kill)]
    [InlineData(CallType.Reconcile)]
    [InlineData(CallType.Acknowledge)]
    [InlineData(CallType.Decline)]
    [InlineData(CallType.Accept)]
    [InlineData(CallType.Shutdown)]
    [InlineData(CallType.ReconcileOperations)]
    internal void Calls_with_long_ids_are_not_all_kept(CallType type)
    {
        for (var i = 0; i < Count; i++)
        {
            Assert.True(_framework.Call(CallWith(type, TextOf(i))).IsSuccess);
            _framework.Events.Clear();
            Look();
        }

        AssertBounded();
    }

    [Theory]
    [InlineData("name")]
    [InlineData("labels")]
    public void Large_frameworks_that_were_removed_are_not_all_kept(string field)
    {
        // A master keeps only 50 removed frameworks, so 50 must add up to 240 MB.
        const int Frameworks = 50;
        List<FrameworkId> ids = [];
        for (var i = 0; i < Frameworks; i++)
        {
            var text = TextOf(i).PadRight(Length * Count / Frameworks, 'x');
            var info = field == "name"
                ? TestCluster.InfoOf(text)
                : TestCluster.InfoOf($"f{i}") with { Labels = LabelsOf(text) };
            var framework = _cluster.Subscribe(info);
            ids.Add(framework.Id);
            Assert.True(framework.Send(CallType.Teardown).IsSuccess);
            framework.Events.Clear();
            Look();
        }

        AssertBounded();
        var table = _cluster.Cluster.Simulator.FrameworkTable;
        Assert.Equal(ids[^1], table.Completed.Last().Id);
        Assert.InRange(table.Completed.Count, 2, Frameworks - 1);
        Assert.All(ids, id => Assert.True(table.WasRemoved(id)));
    }

    private static string TextOf(int number) => $"{number}-".PadRight(Length, 'x');

    private static Bytes BytesOf(string text) => new(System.Text.Encoding.Unicode.GetBytes(text));

    private static Labels LabelsOf(string text) =>
        new() { Items = [new() { Key = "key", Value = text }] };

    private static TaskInfo TaskWith(string field, TaskInfo task, string text) => field switch
    {
        "data" => task with { Data = BytesOf(text) },
        "name" => task with { Name = text },
        "labels" => task with { Labels = LabelsOf(text) },
        "command" => task with { Command = new() { Value = text } },
        "executor" => task with
        {
            Command = null,
            Executor = new()
            {
                ExecutorId = new(task.TaskId.Value),
                Command = task.Command,
                Data = BytesOf(text),
            },
        },
        "refused id" => task with { TaskId = new(text) },
        "refused name" => task with { Name = text, Resources = [] },
        _ => task with { Resources = [task.Resources[0] with { Name = text }] },
    };

    private Call CallWith(CallType type, string id)
    {
        var agent = _cluster.AgentId(0);
        var call = new Call { Type = type };
        return type switch
        {
            CallType.Kill => call with { Kill = new() { TaskId = new(id) } },
            CallType.Reconcile =>
                call with { Reconcile = new() { Tasks = [new() { TaskId = new(id) }] } },
            CallType.Acknowledge => call with
            {
                Acknowledge = new() { AgentId = agent, TaskId = new(id), Uuid = Uuid },
            },
            CallType.Decline => call with { Decline = new() { OfferIds = [new(id)] } },
            CallType.Accept => call with { Accept = new() { OfferIds = [new(id)] } },
            CallType.Shutdown =>
                call with { Shutdown = new() { AgentId = agent, ExecutorId = new(id) } },
            _ => call with
            {
                ReconcileOperations = new() { Operations = [new() { OperationId = new(id) }] },
            },
        };
    }

    private void RunTasks(string field)
    {
        for (var i = 0; i < Count; i++)
        {
            var task = TestFramework.TaskOf(_framework.Offers.Last(), $"t{i}");
            Run(TaskWith(field, task, TextOf(i)));
        }
    }

    private void Run(TaskInfo task)
    {
        var offer = _framework.Offers.Last();
        _framework.Events.Clear();
        _framework.Accept([offer.Id], [TestFramework.LaunchOf(task)], refuseSeconds: 0);
        _cluster.Advance(1);
        Assert.Contains(_framework.Updates, update => update.State.IsTerminal());
        Look();
    }

    /// <summary>Takes a snapshot as a console does, and forgets what the test itself keeps.
    /// </summary>
    private void Look()
    {
        _ = _cluster.Cluster.ViewForConsole();
        _cluster.Effects.Clear();
    }

    private void AssertBounded()
    {
        var kept = KeptBytes.Of(_cluster.Cluster);
        var largest = kept.OrderByDescending(way => way.Value).Take(5)
            .Select(way => $"{way.Value:N0} bytes in {way.Key}");
        Assert.True(kept.Values.Sum() < KeptMax, string.Join('\n', largest));
    }
}
