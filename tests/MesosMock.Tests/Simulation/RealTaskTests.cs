using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using ExecutorApi = MesosMock.Protocol.V1.Executor;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests the simulator's side of real tasks, with the test standing in for the processes
/// and executors.</summary>
public sealed class RealTaskTests
{
    private static readonly ExecutorInfo Custom =
        new() { ExecutorId = new("x"), Command = new() { Value = "executor" } };

    private readonly KeptJournal _journal = new();
    private TestCluster _cluster = null!; // each test calls Start
    private TestFramework _framework = null!; // the same
    private int _streams;
    private byte _uuids = 0x40; // version 4

    private string States => string.Join(
        ' ', _framework.Updates.DistinctBy(update => (update.Uuid, update.State))
            .Select(update => update.State));

    private TaskStatusInfo Last => _framework.Updates.Last();

    private IEnumerable<ProcessSignal> Signals =>
        _cluster.Effects.OfType<Effect.SignalProcess>().Select(effect => effect.Signal);

    private IEnumerable<ExecutorApi.Event> Events =>
        _cluster.Effects.OfType<Effect.SendToExecutor>().Select(effect => effect.Event);

    private int Starts => _cluster.Effects.OfType<Effect.StartProcess>().Count();

    [Fact]
    public void A_real_command_task_stays_running_until_its_process_ends()
    {
        RunCommand();
        _cluster.Advance(seconds: 3600);
        var before = States;

        Apply(new Command.ProcessEnded(1, 0));

        Assert.Equal(("Starting Running", "Starting Running Finished"), (before, States));
        Assert.Equal(4711u, Last.ContainerStatus?.ExecutorPid);
    }

    [Fact]
    public void A_partitioned_agent_keeps_its_real_task_and_reports_its_end_on_return()
    {
        RunCommand();
        _cluster.Act("agents partition all --detect 1h --return-after 60s");
        Apply(new Command.ProcessEnded(1, 0));
        var before = States;

        _cluster.Advance(seconds: 61);

        Assert.Equal(("Starting Running", "Starting Running Finished"), (before, States));
        Assert.Empty(Signals);
    }

    [Fact]
    public void Real_task_processes_of_a_killed_agent_are_dead_when_the_agent_is_healed()
    {
        RunCommand();

        _cluster.Act("agents kill all --detect 1h");
        _cluster.Act("agents heal all");

        Assert.Equal([ProcessSignal.Kill], Signals);
        Assert.Equal((TaskState.Failed, "Executor terminated"), (Last.State, Last.Message));
    }

    [Fact]
    public void A_real_task_that_is_forced_unreachable_keeps_its_process()
    {
        RunCommand();
        _cluster.Act("tasks force all UNREACHABLE");
        Apply(new Command.ProcessEnded(1, 0));

        _cluster.Act("agents restart all --down 1s");
        _cluster.Advance(seconds: 2);

        Assert.Empty(Signals);
        Assert.Equal(TaskState.Finished, Last.State);
    }

    [Fact]
    public void A_task_failure_ratio_also_fails_a_real_task_and_kills_its_process()
    {
        RunCommand();
        _cluster.Act("ratio set task_failed=1");

        _cluster.Advance(seconds: 6);

        Assert.Equal("Starting Running Failed", States);
        Assert.Equal([ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void The_kill_grace_period_of_a_real_task_is_wall_clock_time_at_any_clock_speed()
    {
        RunCommand();
        _cluster.Act("time speed 10");

        _framework.Kill("t");
        _cluster.Advance(seconds: 29);
        ProcessSignal[] early = [.. Signals];
        _cluster.Advance(seconds: 2);

        Assert.Equal([ProcessSignal.Terminate], early);
        Assert.Equal([ProcessSignal.Terminate, ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void A_KILL_while_a_real_task_fetches_its_URIs_aborts_the_launch()
    {
        Start();
        Launch("t");

        _framework.Kill("t");

        Assert.Equal(TaskStatusReason.TaskKilledDuringLaunch, Last.Reason);
        Assert.Equal([ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void A_real_task_over_the_process_limit_fails_to_launch()
    {
        Start(new() { ProcessesMax = 1 });

        Launch("a");
        Launch("b");

        Assert.Equal(1, Starts);
        Assert.Equal(
            "Failed to launch container: MesosMock runs at most 1 processes at once", Last.Message);
    }

    [Fact]
    public void A_configuration_reload_can_restrict_which_tasks_run_as_real_processes()
    {
        Start();

        Apply(new Command.Reconfigure(LiveOptions.Of(
            _cluster.Simulator.Options with { RealTasks = new() { Match = "task(b)" } })));
        Launch("a");
        var before = Starts;
        Launch("b");

        Assert.Equal((0, 1), (before, Starts));
        Assert.Contains("do not match, such as a, are simulated", Assert.Single(_cluster.Warnings));
    }

    [Fact]
    public void A_configuration_reload_cannot_turn_on_running_tasks_as_real_processes()
    {
        Start(runsTasks: false);

        Apply(new Command.Reconfigure(LiveOptions.Of(new() { RunsTasks = true })));
        Launch("t");
        _cluster.Advance(seconds: 20);

        Assert.Equal((0, TaskState.Finished), (Starts, Last.State));
    }

    [Fact]
    public void A_simulated_task_can_crash_but_not_pause()
    {
        Start(runsTasks: false);
        Launch("t");
        _cluster.Advance(seconds: 7);

        var pause = _cluster.Apply(new Command.Act("tasks pause all"));
        _cluster.Act("tasks crash all");

        Assert.Contains("task t is simulated; real tasks need --run-tasks", pause.Body);
        Assert.Equal("Command terminated with signal Killed", Last.Message);
    }

    [Fact]
    public void A_real_executor_that_does_not_subscribe_in_time_is_killed()
    {
        StartExecutor();

        _cluster.Advance(seconds: 61);

        Assert.Equal("Executor did not register within 1mins", Last.Message);
        Assert.Equal([ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void A_real_executor_that_exits_also_ends_its_tasks()
    {
        RunExecutor();

        Apply(new Command.ProcessEnded(1, 256));

        Assert.Equal(TaskStatusReason.ExecutorTerminated, Last.Reason);
        Assert.Contains(_framework.Events, sent => sent.Failure?.Status == 256);
    }

    [Fact]
    public void A_repeated_executor_update_is_acknowledged_twice_but_forwarded_once()
    {
        RunExecutor();
        var update = StatusOf(TaskState.Finished);

        Send(update);
        Send(update);

        Assert.Equal(2, _framework.Updates.Count());
        Assert.Equal(2, Events.Count(sent => sent.Acknowledged?.Uuid == update.Uuid));
    }

    [Fact]
    public void After_an_agent_restart_an_executor_resends_updates_and_gets_a_pending_KILL()
    {
        RunExecutor();
        _cluster.Act("agents restart all --down 5s");
        _framework.Kill("t");
        _cluster.Advance(seconds: 6);

        Subscribe(StatusOf(TaskState.Running) with { Message = "meanwhile" });
        _cluster.Advance(seconds: 60);

        Assert.Equal("meanwhile", Last.Message);
        Assert.Equal(ExecutorApi.EventType.Kill, Events.Last().Type);
        Assert.Empty(Signals);
    }

    [Fact]
    public void An_executor_that_does_not_reregister_after_an_agent_restart_is_killed()
    {
        RunExecutor();

        _cluster.Act("agents restart all --down 5s");
        _cluster.Advance(seconds: 7.1);

        Assert.Equal(TaskState.Gone, Last.State);
        Assert.Equal("Executor did not reregister within 2secs", Last.Message);
        Assert.Equal([ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void An_agent_restart_drops_the_task_of_an_executor_that_is_still_starting()
    {
        StartExecutor();
        _cluster.Act("agents restart all --down 5s");
        _cluster.Advance(seconds: 6);

        Subscribe();

        Assert.Equal(("Dropped", TaskStatusReason.AgentRestarted), (States, Last.Reason));
        Assert.DoesNotContain(Events, sent => sent.Launch is not null);
    }

    [Fact]
    public void Real_tasks_of_a_pod_get_TASK_RUNNING_only_when_all_of_them_have_started()
    {
        LaunchGroup(ExecutorInfoType.Default);
        Apply(new Command.ProcessEnded(1, 0));
        var before = States;

        Apply(new Command.ProcessStarted(2, 4712));

        Assert.Equal("Starting Starting", before);
        Assert.Equal("Starting Starting Running Running Finished", States);
    }

    [Fact]
    public void An_unknown_exit_status_of_a_real_task_is_not_reported_as_a_signal()
    {
        RunCommand();

        Apply(new Command.ProcessEnded(1, WaitStatus.Unknown));

        Assert.Equal("Failed to get exit status for Command", Last.Message);
    }

    [Fact]
    public void A_task_launched_while_its_executor_is_disconnected_gets_TASK_DROPPED()
    {
        RunExecutor();
        _cluster.Act("tasks disconnect all");
        Launch("second", WithExecutor);

        Subscribe();

        Assert.Equal(("second", TaskState.Dropped), (Last.TaskId.Value, Last.State));
        Assert.Single(Events, sent => sent.Launch is not null);
    }

    [Theory]
    [InlineData(TaskState.Killed, 0)]
    [InlineData(TaskState.Finished, 1)]
    internal void A_real_task_forced_to_fail_is_killed_and_gets_only_one_terminal_update(
        TaskState answer, int workDone)
    {
        RunExecutor();
        var jobs = _cluster.Observers.Jobs;
        jobs.TakeAllTasks(_framework.Record);

        _cluster.Act("tasks force all FAILED");
        var kill = Events.Last();
        Send(StatusOf(answer));
        Send(StatusOf(TaskState.Finished));

        Assert.Equal(workDone, jobs.Of(_framework.Record).View?.Finished);
        Assert.Equal("t", kill.Kill?.TaskId.Value);
        Assert.Equal("Running Failed", States);
    }

    [Fact]
    public void TEARDOWN_sends_an_executor_SHUTDOWN_and_kills_it_after_its_grace_period()
    {
        RunExecutor();

        _framework.Send(CallType.Teardown);
        _cluster.Advance(seconds: 4.9);
        var early = Signals.Count();
        _cluster.Advance(seconds: 0.2);

        Assert.Equal((ExecutorApi.EventType.Shutdown, 0), (Events.Last().Type, early));
        Assert.Equal([ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void A_hanging_check_process_of_a_real_task_is_killed_when_the_task_ends()
    {
        Start();
        var check = new CheckInfo
        {
            Type = CheckInfoType.Tcp,
            Tcp = new() { Port = 80 },
            DelaySeconds = double.NaN,
            TimeoutSeconds = double.NaN,
        };
        Launch("t", task => task with { Check = check });
        Apply(new Command.ProcessStarted(1, 4711));

        Apply(new Command.ProcessEnded(1, 0));

        var number = Assert.Single(_cluster.Effects.OfType<Effect.RunCheck>()).Check;
        Assert.Contains(new Effect.SignalProcess(number, ProcessSignal.Kill), _cluster.Effects);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stalled_URI_fetch_ends_at_the_executor_registration_timeout(bool hasExecutor)
    {
        Start();
        Launch("t", hasExecutor ? WithExecutor : null);

        _cluster.Advance(seconds: 61);

        Assert.Equal(TaskStatusReason.ExecutorRegistrationTimeout, Last.Reason);
        Assert.Equal([ProcessSignal.Kill], Signals);
    }

    [Fact]
    public void A_task_that_reuses_the_id_of_one_forced_to_fail_still_gets_its_updates()
    {
        RunExecutor();
        _cluster.Act("tasks force all FAILED");
        Launch("t", WithExecutor);

        Send(StatusOf(TaskState.Finished));

        Assert.Equal("Running Failed Finished", States);
    }

    [Theory]
    [InlineData(0, "Running Failed")]
    [InlineData(1, "Running Failed Finished")]
    public void A_second_terminal_update_of_an_executor_right_after_the_first_is_dropped(
        int seconds, string states)
    {
        RunExecutor();
        Send(StatusOf(TaskState.Failed));
        _cluster.Advance(seconds);

        Send(StatusOf(TaskState.Finished));

        Assert.Equal(states, States);
    }

    [Fact]
    public void A_custom_executor_gets_a_task_group_in_one_LAUNCH_GROUP_event()
    {
        LaunchGroup();

        Subscribe();

        var group = Events.Last().LaunchGroup?.TaskGroup;
        Assert.Equal(["a", "b"], group?.Tasks.Select(task => task.TaskId.Value));
    }

    [Fact]
    public void A_task_group_is_killed_if_one_task_fails_before_the_executor_subscribes()
    {
        LaunchGroup();
        _cluster.Act("tasks force task:a FAILED");

        Subscribe();

        Assert.Equal(("b", TaskState.Killed), (Last.TaskId.Value, Last.State));
        Assert.DoesNotContain(Events, sent => sent.LaunchGroup is not null);
    }

    [Fact]
    public void A_real_task_killed_as_unhealthy_is_traced_to_the_action_that_paused_it()
    {
        Start();
        var health = new HealthCheck
        {
            Type = HealthCheckType.Tcp,
            Tcp = new() { Port = 80 },
            DelaySeconds = 1,
            GracePeriodSeconds = 0,
            ConsecutiveFailures = 1,
        };
        Launch("t", task => task with { HealthCheck = health });
        Apply(new Command.ProcessStarted(1, 4711));

        _cluster.Act("tasks pause all");
        _cluster.Advance(seconds: 2);
        Apply(new Command.CheckDone(2, null));
        Apply(new Command.ProcessEnded(1, WaitStatus.Killed));

        AssertCaused("KILLED, unhealthy: t");
    }

    [Fact]
    public void TASK_KILLED_from_a_real_executor_is_traced_to_the_kill_action()
    {
        RunExecutor();

        _cluster.Act("tasks kill all");
        Send(StatusOf(TaskState.Killed));

        AssertCaused("KILLED: t");
    }

    [Fact]
    public void Undo_resumes_a_paused_real_task_even_if_its_id_has_a_comma()
    {
        Start();
        Launch("a,b");
        Apply(new Command.ProcessStarted(1, 4711));

        _cluster.Act("tasks pause all");
        _cluster.Act("undo");

        Assert.Equal([ProcessSignal.Pause, ProcessSignal.Resume], Signals);
    }

    [Fact]
    public void The_sandbox_of_an_ended_task_is_found_after_a_failover()
    {
        RunCommand();
        Apply(new Command.ProcessEnded(1, 0));

        _cluster.Act("master failover");
        _cluster.Advance(seconds: 30);

        Assert.Contains("/executors/t/runs/", _cluster.Simulator.RealTasks?.FindSandbox("f", "t"));
        Assert.Null(_cluster.Simulator.RealTasks?.FindSandbox("other", "t"));
    }

    [Fact]
    public void The_evidence_of_a_scenario_says_why_a_task_did_not_start()
    {
        Start();
        Launch("t");

        Apply(new Command.ProcessEnded(1, 0, "no such program"));

        Assert.Contains(
            new JournalCursor(_journal, 0).ReadEvidence([]),
            seen => seen is { IsDecisive: true, Text: "Cannot start task t: no such program" });
    }

    private void AssertCaused(string words) => Assert.Contains(
        Assert.Single(_cluster.Cluster.View.Stories).Steps,
        step => step.IsCaused && step.Text.Contains(words, StringComparison.Ordinal));

    private void LaunchGroup(ExecutorInfoType type = ExecutorInfoType.Custom)
    {
        Start();
        var offer = _framework.Offers.Last();
        _framework.Accept(offer, new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = Custom with
                {
                    Type = type,
                    Command = type == ExecutorInfoType.Custom ? Custom.Command : null,
                    FrameworkId = _framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:32"),
                },
                TaskGroup = new()
                {
                    Tasks = [TestFramework.TaskOf(offer, "a"), TestFramework.TaskOf(offer, "b")],
                },
            },
        });
        _cluster.Advance(seconds: 0);
        Apply(new Command.ProcessStarted(1, 4711));
    }

    private static TaskInfo WithExecutor(TaskInfo task) =>
        task with { Command = null, Executor = Custom };

    private void Start(RealTaskOptions? real = null, bool runsTasks = true)
    {
        var options = TestCluster.Options() with
        {
            RunsTasks = runsTasks,
            RealTasks = real ?? new(),
            AgentPort = 5051,
            WorkDirectory = "/sandboxes",
        };
        _cluster = new(options, _journal);
        var info = TestCluster.InfoOf("f", null, FrameworkInfoCapabilityType.PartitionAware);
        _framework = _cluster.Subscribe(info with { Checkpoint = true });
        _framework.Acknowledges = true;
    }

    private void Launch(string id, Func<TaskInfo, TaskInfo>? change = null)
    {
        _framework.Send(CallType.Revive);
        _cluster.Advance(seconds: 1);
        var offer = _framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, id);
        _framework.Accept(offer, TestFramework.LaunchOf(change?.Invoke(task) ?? task));
        _cluster.Advance(seconds: 0);
    }

    private void RunCommand()
    {
        Start();
        Launch("t");
        Apply(new Command.ProcessStarted(1, 4711));
    }

    private void StartExecutor()
    {
        Start();
        Launch("t", WithExecutor);
        Apply(new Command.ProcessStarted(1, 4711));
    }

    private void RunExecutor()
    {
        StartExecutor();
        Subscribe();
        Send(StatusOf(TaskState.Running));
    }

    private TaskStatusInfo StatusOf(TaskState state) => new()
    {
        TaskId = new("t"),
        State = state,
        Source = TaskStatusSource.Executor,
        Uuid = new(Enumerable.Repeat(_uuids++, 16).ToArray()),
    };

    private void Subscribe(params TaskStatusInfo[] unacknowledged) => Call($"s{_streams++}", new()
    {
        FrameworkId = _framework.Id,
        ExecutorId = Custom.ExecutorId,
        Type = ExecutorApi.CallType.Subscribe,
        Subscribe = new()
        {
            UnacknowledgedUpdates =
                [.. unacknowledged.Select(one => new ExecutorApi.UpdateCall { Status = one })],
        },
    });

    private void Send(TaskStatusInfo status) => Call(null, new()
    {
        FrameworkId = _framework.Id,
        ExecutorId = Custom.ExecutorId,
        Type = ExecutorApi.CallType.Update,
        Update = new() { Status = status },
    });

    private void Call(string? stream, ExecutorApi.Call call) =>
        Apply(new Command.Executor(_cluster.AgentId(0), stream, call));

    private void Apply(Command command)
    {
        Assert.True(_cluster.Apply(command).IsSuccess);
        _cluster.Advance(seconds: 0);
    }
}
