using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Executor;

namespace MesosMock.Fuzz.Worlds;

/// <summary>Fakes the processes of real tasks, without starting any. They start, fail and end at
/// random, and their executors send any valid call.</summary>
internal sealed class PretendedHost(World world, Random random)
{
    private static readonly string[] Actions = ["crash", "pause --for 5s", "resume", "disconnect"];

    private readonly List<Program> _programs = [];
    private readonly List<long> _checks = [];
    private int _streams;

    public void Take(Effect effect)
    {
        switch (effect)
        {
            case Effect.StartProcess start:
                World.Require(
                    _programs.TrueForAll(other => other.Number != start.Process),
                    $"process {start.Process} is started twice");
                _programs.Add(new(start.Process, start.Program.Environment.ToLookup(
                    variable => variable.Key, variable => variable.Value)));
                break;
            case Effect.SignalProcess { Signal: ProcessSignal.Kill } kill:
                _programs.Find(program => program.Number == kill.Process)?.IsKilled = true;
                break;
            case Effect.RunCheck check:
                _checks.Add(check.Check);
                break;
            case Effect.SendToExecutor { Event.Launch.Task: var task } send:
                _programs.Find(program => program.StreamId == send.StreamId)?.Tasks.Add(task);
                break;
        }
    }

    public void RequireAllKilled() => World.Require(
        _programs.TrueForAll(program => program.IsKilled), "a process has outlived its agent");

    /// <summary>The next random event of a faked task process; null if there is none.</summary>
    public Command? Next()
    {
        if (_checks is [var check, ..])
        {
            _checks.RemoveAt(0);
            return new Command.CheckDone(check, Any<int?>([0, 1, 200, null]));
        }

        if (_programs.Count == 0)
        {
            return null;
        }

        var program = Any(_programs);
        if (program.IsKilled || random.Next(20) == 0)
        {
            _programs.Remove(program);
            return new Command.ProcessEnded(
                program.Number, Any([0, 9, 256]), program.IsStarted ? null : "no such file");
        }

        if (!program.IsStarted)
        {
            program.IsStarted = true;
            return new Command.ProcessStarted(program.Number, 1000);
        }

        return random.Next(4) == 0 ? ActOnTask() : CallOf(program);
    }

    private Command.Act ActOnTask()
    {
        var words = Any(Actions).Split(' ', 2);
        return new($"tasks {words[0]} all --mode one {words.ElementAtOrDefault(1)}");
    }

    private Command.Executor? CallOf(Program program)
    {
        if (program.Variables[WireNames.AgentIdVariable].FirstOrDefault() is not { } agent)
        {
            return null;
        }

        var call = new Call
        {
            FrameworkId = new(program.Variables["MESOS_FRAMEWORK_ID"].First()),
            ExecutorId = new(program.Variables["MESOS_EXECUTOR_ID"].First()),
        };
        if (program.StreamId is not null && random.Next(8) > 0)
        {
            return new(new(agent), null, call with
            {
                Type = CallType.Update,
                Update = UpdateOf(program),
            });
        }

        return new(new(agent), program.StreamId = $"executor-{_streams++}", call with
        {
            Type = CallType.Subscribe,
            Subscribe = new()
            {
                UnacknowledgedTasks = [.. program.Tasks.Where(_ => random.Next(2) == 0)],
                UnacknowledgedUpdates = random.Next(3) == 0 ? [UpdateOf(program)] : [],
            },
        });
    }

    private UpdateCall UpdateOf(Program program)
    {
        var uuid = new byte[16];
        random.NextBytes(uuid.AsSpan(0, 1));
        uuid[6] = 0x40; // version 4
        TaskState[] states = [.. Enum.GetValues<TaskState>().Except([TaskState.Staging])];
        return new()
        {
            Status = new()
            {
                TaskId = program.Tasks.Count > 0 ? Any(program.Tasks).TaskId : new("unknown"),
                State = random.Next(2) == 0 ? TaskState.Running : Any(states),
                Source = TaskStatusSource.Executor,
                Reason = random.Next(4) == 0 ? Any(Enum.GetValues<TaskStatusReason>()) : null,
                Uuid = new(uuid),
                Timestamp = Any<double?>([null, double.NaN, 1e300, world.Cluster.Now.UnixSeconds]),
            },
        };
    }

    private T Any<T>(IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    private sealed record Program(long Number, ILookup<string, string> Variables)
    {
        public bool IsStarted { get; set; }

        public bool IsKilled { get; set; }

        public string? StreamId { get; set; }

        public List<TaskInfo> Tasks { get; } = [];
    }
}
