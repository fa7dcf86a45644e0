using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.SystemTests.Commands;

/// <summary>Tests the native program with glibc 2.28. A program for arm64 runs in QEMU.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.Arm64)]
public sealed class PlatformTests
{
    [FactAfterPacking]
    public async Task With_the_mock_on_an_old_glibc_a_framework_recovers_from_a_failover()
    {
        var sample = Path.Combine(Checkout.Root, "samples", "python", "framework.py");
        await using var mock = await MockProcess.StartUnderAsync(
            Loader(), "--speed", "5", "--", "python3", sample, "{url}");
        await mock.Control.WaitAsync("steady");

        await mock.Control.DoAsync("master failover");

        await mock.Control.WaitAsync("steady and not lint(error)");
        Assert.Equal(0, (await mock.StopAsync("TERM")).ExitCode);
    }

    [FactAfterPacking]
    public async Task On_an_old_glibc_a_real_task_has_its_sandbox_its_argv0_and_no_leaked_fd()
    {
        string[] parent = ["sh", "-c", "exec \"$@\" 7>/dev/null", "sh", .. Loader()];
        await using var mock = await MockProcess.StartUnderAsync(parent, "--run-tasks");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);
        var script = Quote(
            """
            grep -q libc-2.28 /proc/$PPID/maps || exit 1
            [ . -ef "$MESOS_SANDBOX" ] || exit 2
            [ "$0" = 'my name' ] || exit 3
            [ ! -e /proc/$$/fd/7 ] || exit 4
            exit 42
            """);

        await scheduler.LaunchAsync(
            Shell("sh", $""","shell":false,"arguments":["my name","-c",{script}]"""));

        var end = await scheduler.UpdateAsync("TASK_FAILED");
        Assert.Equal("Command exited with status 42", end.Text("message"));
    }

    [FactAfterPacking]
    public async Task On_an_old_glibc_the_journal_reports_the_missing_program_of_a_real_task()
    {
        await using var mock = await MockProcess.StartUnderAsync(Loader(), "--run-tasks");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);

        await scheduler.LaunchAsync(Shell("./missing", ""","shell":false"""));

        await scheduler.UpdateAsync("TASK_FAILED");
        var (_, journal) = await mock.Control.ReadAsync("journal");
        Assert.Contains("No such file or directory", journal);
        Assert.DoesNotContain("status 127", journal);
    }

    [FactAfterPacking]
    public void The_wheel_has_the_manylinux_2_28_tag() => Assert.Single(
        Directory.GetFiles($"{Packed.Folder}", $"*-manylinux_2_28_{Machine()}.whl"));

    private static string[] Loader()
    {
        var machine = Machine();
        var libraries = $"{Packed.Sysroots}/{machine}-conda-linux-gnu/sysroot/lib64";
        string[] loader = [$"{libraries}/ld-2.28.so", "--library-path", libraries];
        return machine == "aarch64" ? ["qemu-aarch64", .. loader] : loader;
    }

    private static string Machine()
    {
        // e_machine of the ELF header, and EM_AARCH64.
        const int Offset = 18;
        const int Arm64 = 183;
        using var program = File.OpenRead(MockProgram.Path);
        program.Position = Offset;
        return program.ReadByte() == Arm64 ? "aarch64" : "x86_64";
    }
}
