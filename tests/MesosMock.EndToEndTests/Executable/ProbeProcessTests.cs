using MesosMock.Observing.Judging;
using MesosMock.Scenarios.Supervision;
using MesosMock.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests how the health probe of <c>--probe</c> is run, and how its result reaches the
/// simulator's observers.</summary>
[Trait(Tier.Name, Tier.Races)]
[Trait(Tier.Name, Tier.Native)]
public sealed class ProbeProcessTests
{
    [LinuxTheory(Linux.Processes)]
    [InlineData("test $MESOSMOCK_URL = {url}", "^Healthy 0 $")]
    [InlineData(@"seq 9000; printf '\033[31mdown'; exit 3", "^Unhealthy 3 8997,.*,9000,down$")]
    [InlineData("port=8080; url=u; echo ${port}${url}", "^Healthy 0 8080u$")]
    [InlineData("./no-such-probe", "^NotStarted 127 .*no-such-probe")]
    [InlineData("/dev/null", "^NotStarted 126 ")]
    public async Task The_result_of_a_probe_command_has_its_exit_code_and_last_output_lines(
        string line, string expected)
    {
        await using var mock = await StartAsync(line);

        await Patience.UntilAsync(async () =>
            await ReadAsync(mock) is { Number: > 0 } ? null : "the probe has no result");

        var result = Assert.IsType<ProbeResult>(await ReadAsync(mock));
        var output = string.Join(',', result.Output);
        Assert.Matches(expected, $"{result.State} {result.ExitCode} {output}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_hanging_probe_command_is_pending_and_its_children_end_with_the_mock()
    {
        using var file = new TemporaryFile("");
        await using var mock = await StartAsync($"sleep 600 & echo $! > '{file.Path}'; wait");
        var first = await ReadAsync(mock);
        await Patience.UntilAsync(async () =>
            await File.ReadAllTextAsync(file.Path) is "" ? "the probe has not started" : null);

        await mock.DisposeAsync();

        var child = (await File.ReadAllTextAsync(file.Path)).Trim();
        var left = await Programs.RunAsync(new("ps", ["-o", "args=", "-p", child]));
        Assert.DoesNotContain("sleep 600", left.Output);
        Assert.True(first is { State: ProbeState.Pending or ProbeState.TimedOut });
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_probe_that_has_exited_leaves_no_child_even_in_another_group()
    {
        using var file = new TemporaryFile("");
        var child = $"timeout 600 sh -c 'echo $$ >> {file.Path}; exec sleep 600' > /dev/null 2>&1";
        await using var mock = await StartAsync($"{child} & until [ -s {file.Path} ]; do :; done");

        await Patience.UntilAsync(async () =>
            await ReadAsync(mock) is { Number: > 0 } ? null : "the probe has no result");

        var first = int.Parse((await File.ReadAllLinesAsync(file.Path))[0]);
        await RealTasks.RealScheduler.WaitForStateAsync('Z', first);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_run_of_the_probe_does_not_read_a_file_of_each_process()
    {
        const int Others = 300;
        const int Runs = 4;
        using var file = new TemporaryFile("");
        using var started = new TemporaryFile("");

        // Each run notes how many reads the mock has made so far; see proc_pid_io(5).
        var note = $"sed -n 's/^syscr: //p' /proc/$PPID/io >> {file.Path}";
        var probe = $"[ -s {started.Path} ] && {note}";
        var others = $"for i in $(seq {Others}); do sleep 600 & done; echo > {started.Path}; wait";
        await using var mock =
            await MockProcess.StartAsync("--probe", probe, "--", "sh", "-c", others);
        await Patience.UntilAsync(async () =>
            (await File.ReadAllLinesAsync(file.Path)).Length > Runs + 2 ? null : "too few runs");

        // A file takes two reads. The quietest run counts, since the runtime reads files as well.
        var totals = (await File.ReadAllLinesAsync(file.Path)).Select(int.Parse).ToList();
        var reads = totals.Zip(totals.Skip(1), (before, after) => after - before).TakeLast(Runs);
        Assert.InRange(reads.Min(), 1, 2 * Others);
    }

    [Fact]
    public async Task A_probe_that_ignores_cancellation_times_out_and_is_not_called_again()
    {
        var calls = 0;
        var time = new FakeTimeProvider();
        using var stop = new CancellationTokenSource();
        await using var cluster = await MockCluster.StartAsync();
        var function = new ProbeFunction(HangAsync, Task.FromResult(cluster));
        var loop = new ProbeLoop(function.RunAsync, time);

        var running = loop.RunAsync(() => { }, stop.Token);
        await Patience.UntilAsync(() =>
        {
            time.Advance(ProbeResult.TimeMax * calls);
            return Task.FromResult(loop.Newest.Number > 2 ? null : "the probe does not time out");
        });
        await stop.CancelAsync();
        await running;

        Assert.Equal((ProbeState.TimedOut, 1), (loop.Newest.State, calls));

        Task<bool> HangAsync(MockCluster probed, CancellationToken token)
        {
            Interlocked.Increment(ref calls);
            return new TaskCompletionSource<bool>().Task;
        }
    }

    private static Task<SupervisedMock> StartAsync(string line) => SupervisedMock.StartAsync(
        new() { Port = 0 },
        new() { Flags = new(Probe: line) },
        NullLoggerFactory.Instance,
        TimeProvider.System,
        CancellationToken.None);

    private static ValueTask<ProbeResult?> ReadAsync(SupervisedMock mock) =>
        mock.Server.ReadAsync(cluster => cluster.Observers.Probe);
}
