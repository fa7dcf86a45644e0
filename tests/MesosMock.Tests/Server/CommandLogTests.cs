using System.Reflection;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.Server;

public sealed class CommandLogTests
{
    private static readonly ClusterOptions Full = new()
    {
        Seed = 7,
        Capacity = CapacityMode.Finite,
        OfferTimeout = TimeSpan.FromSeconds(3),
        Agents = [new() { Count = 3, Resources = "cpus:2;mem:32", Region = "r", Zone = "z" }],
        TaskState = new()
        {
            DelayTaskStarting = DurationDistribution.Constant(TimeSpan.FromMilliseconds(1.5)),
            DelayTaskNextState =
                DurationDistribution.Uniform(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(2)),
            DelayTaskLostRecovered = DurationDistribution.LogNormal(
                TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(30)),
            RatioTaskFailed = 0.3,
        },
        Faults =
        [
            new()
            {
                Fault = "kill.lost",
                Every = DurationDistribution.Exponential(TimeSpan.FromSeconds(10)),
                Parameters = [new("then", "x")],
            },
        ],
        TaskRules = [new() { Match = "task(a)", End = [new("FAILED", 0.1)] }],
    };

    [Fact]
    public void A_recording_that_consists_of_zeros_is_refused_at_its_first_bytes()
    {
        using var zeros = new MemoryStream(new byte[1_000_000]);
        using var reader = new MesosMock.Server.Recording.RecordReader(zeros);

        Assert.Throws<RecordException>(() => reader.ReadHeader());

        Assert.InRange(zeros.Position, 1, 10_000);
    }

    [Fact]
    public void The_header_of_a_recording_has_all_cluster_options()
    {
        var header = HeaderOf(Full).GetProperty("cluster");

        var again = header.Deserialize(RecordContext.Default.ClusterOptions);

        Assert.Equivalent(Full, again, strict: true);
        Assert.Equal(
            Full.TaskState.DelayTaskNextState, again?.TaskState.DelayTaskNextState);
        Assert.Equal(Full.Faults[0].Every, again?.Faults[0].Every);
    }

    [Fact]
    public void The_header_of_a_recording_is_human_readable()
    {
        var header = HeaderOf(Full).GetProperty("cluster");

        Assert.Equal("Finite", header.GetProperty("Capacity").GetString());
        Assert.Equal(
            "uniform(1s,2m)",
            header.GetProperty("TaskState").GetProperty("DelayTaskNextState").GetString());
    }

    [Theory]
    [MemberData(nameof(TypesWithoutOwnForm))]
    public void Every_type_of_command_and_effect_can_be_serialized_for_a_recording(Type type) =>
        Assert.NotNull(RecordContext.Default.GetTypeInfo(type));

    public static TheoryData<Type> TypesWithoutOwnForm() =>
    [
        .. typeof(Command).GetNestedTypes().Except(
        [
            typeof(Command.Subscribe), typeof(Command.Scheduler), typeof(Command.Knock),
            typeof(Command.Operator), typeof(Command.StreamClosed), typeof(Command.Read),
            typeof(Command.View), typeof(Command.ViewAgent),
            typeof(Command.Observe), typeof(Command.PrepareView),
            typeof(Command.Inherit), typeof(Command.AtDeposed), typeof(Command.ViewMaster),
        ]),
        .. typeof(Effect).GetNestedTypes(BindingFlags.Public | BindingFlags.NonPublic)
            .Where(type => type.IsSubclassOf(typeof(Effect.OfProcesses))),
        typeof(Effect.Shape), typeof(Effect.Cut), typeof(Effect.EndStream),
        typeof(Effect.EndExecutorStream), typeof(Effect.Listen),
    ];

    [Fact]
    public void The_recording_is_flushed_when_the_cluster_loop_is_idle()
    {
        using var temporary = new TemporaryFile();
        var path = temporary.Path;
        using var log = CommandLog.Create(new() { RecordFile = path }, default, new());
        using var loop = new ClusterLoop(
            new ObservedCluster(new ClusterOptions(), default),
            new SimulationClock(new FakeTimeProvider(), default, 1),
            new StreamHub(NullLogger.Instance),
            new TaskCompletionSource<Exception>(),
            log);

        var reply = loop.PostAsync(new Command.Act("fault add kill.lost"));

        Assert.True(reply.IsCompletedSuccessfully);
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var reader = new StreamReader(file);
        var lines = reader.ReadToEnd().Split('\n');
        Assert.Equal(3, lines.Length);
        Assert.Contains("fault add kill.lost", lines[1]);
    }

    [LinuxFact(Linux.Files)]
    public void A_full_disk_stops_the_recording_without_an_exception()
    {
        var failures = new WriteFailures();
        var log = CommandLog.Create(new() { RecordFile = "/dev/full" }, default, failures);

        log!.Write(default, new Command.Act("fault list"));
        log.Flush();
        log.Dispose();

        Assert.Equal(
            [new(RunFile.Record, "/dev/full", "No space left on device")], failures.All);
    }

    [Fact]
    public void An_endless_line_in_a_recording_is_refused_at_the_length_limit()
    {
        var bytes = "short\nshort\nshort\nmuch too long"u8.ToArray();
        using var lines = new LineLimitStream(new MemoryStream(bytes), 8);

        lines.ReadExactly(new byte[20]);

        Assert.Throws<InvalidDataException>(() => lines.ReadExactly(new byte[11]));
    }

    private static JsonElement HeaderOf(ClusterOptions cluster)
    {
        using var file = new MemoryStream();
        using var log = new CommandLog(new LineFile(file, error => Assert.Fail(error.Message)));
        log.WriteHeader(new MasterServerOptions { Cluster = cluster }, default(Instant));
        return JsonDocument.Parse(Encoding.UTF8.GetString(file.ToArray())).RootElement;
    }
}
