using System.Diagnostics;

namespace MesosMock.SystemTests.Commands;

/// <summary>Tests the stand-ins with a user's test suite that starts <c>mesos-master</c> and
/// <c>mesos-agent</c> from its PATH.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class StandInTests : IAsyncLifetime, IDisposable
{
    private const string ThreeRun = "count(task(state=RUNNING)) == 3";

    private readonly TemporaryFolder _folder = new();
    private readonly List<BackgroundProgram> _programs = [];
    private RawControl _control = null!; // set with the master
    private int _port;

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() =>
        Task.WhenAll(_programs.Select(program => program.DisposeAsync().AsTask()));

    public void Dispose()
    {
        _control?.Dispose();
        _folder.Dispose();
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task Real_tasks_outlive_a_restart_of_their_agent_but_not_its_shutdown()
    {
        await WriteAsync("--run-tasks");
        await StartMasterAsync();
        var agent = StartAgent();
        var sample = $"{Checkout.Root}/samples/python/framework.py";
        Start("python3", sample, $"http://127.0.0.1:{_port}");
        await _control.WaitAsync(ThreeRun);

        await agent.SignalAsync("KILL");
        await _control.WaitAsync("count(agent(state=disconnected)) == 1");
        agent = StartAgent();
        await agent.LineWithAsync("Re-registered");
        await _control.DoAsync("tasks pause task:web-0.1", "tasks resume task:web-0.1");
        await agent.SignalAsync("USR1");

        await agent.SucceedsAsync();
        await _control.WaitAsync("count(task(state=LOST)) == 3");
        Assert.EndsWith("-S1", await StartAgent().LineWithAsync("given agent ID"));
        await _control.WaitAsync(ThreeRun);
    }

    [FactWith("bash", "setsid")]
    public async Task Two_runs_of_the_mesos_master_stand_in_give_distinct_ids_with_one_seed()
    {
        File.WriteAllText(_folder.PathOf("seed.toml"), "seed = 7");
        await WriteAsync("--config", _folder.PathOf("seed.toml"));

        Assert.NotEqual(await RegisterAsync(), await RegisterAsync());

        async Task<string> RegisterAsync()
        {
            var line = await Start("mesos", "master", "--port=0").LineWithAsync("listening on");
            var master = $"--master=127.0.0.1:{line.Split(':')[^1]}";
            var agent = Start("mesos", "agent", master, "--port=0");
            return (await agent.LineWithAsync("given agent ID")).Split(' ')[^1];
        }
    }

    [FactWith("bash", "setsid")]
    public async Task Stand_ins_for_Mesos_apply_flags_and_variables_and_list_ignored_ones_once()
    {
        await WriteAsync();
        var master = await StartMasterAsync("--registry=in_memory", "--run-tasks");
        await _control.WaitAsync("count(agent(*)) == 0");

        var agent = StartAgent("--resources=cpus(*):3", "--no-systemd_enable_support");
        await agent.LineWithAsync("Registered");

        var (_, state) = await _control.GetAsync("/state");
        var listed = state.GetProperty("slaves")[0];
        Assert.Equal("suite", state.Text("cluster"));
        Assert.Equal(3, listed.GetProperty("resources").GetProperty("cpus").GetDouble());
        Assert.Equal("r1", listed.GetProperty("attributes").Text("rack"));
        Assert.Contains("no effect here: registry, run-tasks\n", master.Output);
        Assert.Contains("no effect here: systemd_enable_support\n", agent.Output);
        Assert.DoesNotContain("real tasks are on", master.Output);
    }

    [FactWith("bash", "setsid")]
    public async Task A_stand_in_agent_with_changed_resources_needs_an_empty_work_directory()
    {
        await WriteAsync();
        await StartMasterAsync();
        var first = StartAgent();
        await first.LineWithAsync("Registered");
        var (_, state) = await _control.GetAsync("/state");
        var port = $"--port={state.GetProperty("slaves")[0].GetProperty("port")}";
        await StartAgent(port).LineWithAsync("Address already in use");
        await first.SignalAsync("TERM");
        await first.ExitsWithAsync(128 + 15);

        var changed = StartAgent(port, "--resources=cpus:777");
        await changed.LineWithAsync("Incompatible agent info");
        await changed.ExitsWithAsync(1);
        Directory.Delete(_folder.PathOf("work"), recursive: true);
        await StartAgent(port, "--resources=cpus:777").LineWithAsync("-S1");

        (_, state) = await _control.GetAsync("/state");
        var only = Assert.Single(state.GetProperty("slaves").EnumerateArray());
        Assert.Equal(port, $"--port={only.GetProperty("port")}");
    }

    [FactWith("bash", "setsid")]
    public async Task A_stand_in_agent_is_unreachable_after_SIGSTOP_and_exits_when_marked_gone()
    {
        await WriteAsync();
        await StartMasterAsync("--agent_ping_timeout=1secs", "--max_agent_ping_timeouts=1");
        var agent = StartAgent();
        await agent.LineWithAsync("Registered");

        await agent.SignalAsync("STOP");
        await _control.WaitAsync("count(agent(state=unreachable)) == 1");
        await agent.SignalAsync("CONT");
        await _control.WaitAsync("count(agent(state=unreachable)) == 0");
        await _control.DoAsync("agents gone agent:S0");

        await agent.SucceedsAsync();
    }

    [FactWith("bash", "setsid")]
    public async Task A_stand_in_master_refuses_to_expose_real_tasks_or_register_an_agent_by_GET()
    {
        await WriteAsync("--run-tasks");
        await StartMasterAsync();
        using var http = new HttpClient();

        var exposed = Start("mesos-master", "--ip=0.0.0.0", "--port=0");
        using var answer = await http.GetAsync($"http://127.0.0.1:{_port}/mesosmock/agent");

        await exposed.LineWithAsync("would let everybody");
        await exposed.ExitsWithAsync(2);
        Assert.Equal(403, (int)answer.StatusCode);
    }

    [FactWith("bash", "setsid")]
    public async Task A_stand_in_agent_registers_with_a_master_that_is_configured_for_TLS()
    {
        File.WriteAllText(_folder.PathOf("tls.toml"), "[tls]\nenabled = true\n");
        await WriteAsync("--config", _folder.PathOf("tls.toml"));
        await StartMasterAsync();

        Assert.EndsWith("-S0", await StartAgent().LineWithAsync("Registered"));
    }

    [FactWith("bash", "setsid")]
    public async Task With_secrets_other_users_can_neither_read_a_stand_in_script_nor_add_agents()
    {
        var file = _folder.PathOf("token.toml");
        File.WriteAllText(file, "[control]\ntoken = 'secret'\n");
        await WriteAsync("--config", file, "--run-tasks", "--task-env", "KEY=secret");
        await StartMasterAsync();

        var known = Start(
            "MESOSMOCK_TOKEN=secret", "mesos-agent", $"--master=127.0.0.1:{_port}", "--port=0");

        await StartAgent().ExitsWithAsync(2);
        await known.LineWithAsync("Registered");
        var mode = new FileInfo(_folder.PathOf("it's bin/mesos-master")).UnixFileMode;
        Assert.False(mode.HasFlag(UnixFileMode.OtherRead));
    }

    [FactWith("bash", "setsid")]
    public async Task Stand_ins_overwrite_neither_binaries_nor_work_directories_of_a_real_Mesos()
    {
        await WriteAsync();
        Directory.CreateDirectory(_folder.PathOf("work/meta/slaves/latest/frameworks"));
        File.WriteAllText(_folder.PathOf("mesos-agent"), "real");
        await StartMasterAsync();

        var (exitCode, _, _) = await MockProcess.RunAsync("stand-ins", _folder.Path);

        await StartAgent().LineWithAsync("is that of a real agent");
        Assert.Equal((2, "real"), (exitCode, File.ReadAllText(_folder.PathOf("mesos-agent"))));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("mesos-master", "--port=x", "port")]
    [InlineData("mesos-agent", "--resources=cpus", "--resources")]
    [InlineData("mesos-slave", "--port=0", "--master: is missing")]
    public async Task A_symlink_to_the_mock_acts_as_a_stand_in_and_reports_a_bad_flag(
        string name, string flag, string text)
    {
        var link = File.CreateSymbolicLink(_folder.PathOf(name), MockProgram.Path);

        var (exitCode, _, errors) =
            await Programs.RunAsync(new ProcessStartInfo(link.FullName, [flag]));

        Assert.Equal(2, exitCode);
        Assert.Contains($"{name}: {text}", errors);
    }

    private async Task WriteAsync(params string[] options)
    {
        var (exitCode, _, errors) =
            await MockProcess.RunAsync(["stand-ins", _folder.PathOf("it's bin"), .. options]);
        Assert.True(exitCode == 0, errors);
    }

    private async Task<BackgroundProgram> StartMasterAsync(params string[] flags)
    {
        var master = Start(["MESOS_CLUSTER=suite", "mesos-master", "--port=0", .. flags]);
        _port = int.Parse((await master.LineWithAsync("listening on")).Split(':')[^1]);
        _control = new RawControl(_port);
        return master;
    }

    private BackgroundProgram StartAgent(params string[] flags) => Start(
    [
        "MESOS_ATTRIBUTES=rack:r1", "mesos-agent", $"--master=127.0.0.1:{_port}", "--port=0",
        "--work_dir=work", .. flags,
    ]);

    private BackgroundProgram Start(params string[] command)
    {
        var path = $"{_folder.PathOf("it's bin")}:{MockProgram.SearchPath}";
        _programs.Add(new BackgroundProgram(command, _folder.Path, new() { ["PATH"] = path }));
        return _programs[^1];
    }
}
