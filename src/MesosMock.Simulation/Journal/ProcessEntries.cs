using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Executor;

namespace MesosMock.Simulation.Journal;

/// <summary>The journal's entries about the processes of real tasks.</summary>
internal static class ProcessEntries
{
    /// <summary>The Type of journal entries about real processes; their Kind is Note.</summary>
    public const string Type = "process";

    private const long NoCause = 0;

    /// <param name="process">The process; null if it is not known any more.</param>
    /// <param name="text">What happened.</param>
    public static JournalEntry Of(RealProcess? process, string text) => new()
    {
        Kind = JournalKind.Note,
        Type = Type,
        Framework = process?.First.Framework.Info.Name,
        Task = FindTaskId(process),
        Detail = text,
    };

    /// <returns>Null if the command is about something else.</returns>
    public static JournalEntry? OfCommand(Command command, RealTasks real) => command switch
    {
        Command.ProcessStarted started =>
            OfChange(real.Host.Find(started.Process), $"runs as pid {started.Id}"),
        Command.ProcessEnded ended => OfEnd(real.Host.Find(ended.Process), ended),
        Command.CheckDone done => OfCheck(real.Host.FindChecked(done.Number)?.Process, done.Result),
        Command.Executor { Call: var call, AgentId: var agent } =>
            OfCall(real.Calls.Find(agent, call)?.Executor.Process, call),
        Command.ExecutorStreamClosed closed =>
            OfClosedStream(real.Calls.FindByStream(closed.StreamId)?.Executor.Process),
        _ => null,
    };

    /// <summary>The journal entry that caused what the simulator command reports of a real process;
    /// 0 for none.</summary>
    public static long CauseOf(Command command, RealTasks real) => command switch
    {
        Command.ProcessEnded ended => real.Host.Find(ended.Process)?.Cause ?? NoCause,
        Command.CheckDone done => real.Host.FindChecked(done.Number)?.Process?.Cause ?? NoCause,
        Command.Executor executor => CauseOfUpdate(executor, real),
        _ => NoCause,
    };

    public static string Describe(RealProcess process, Event message)
    {
        var type = EnumNames<EventType>.Name(message.Type ?? EventType.Unknown);
        var text = $"{process.Name} gets {type}";
        var taskId =
            message.Launch?.Task.TaskId ?? message.Kill?.TaskId ?? message.Acknowledged?.TaskId;
        return taskId is { } id ? $"{text} {id.Value}" : text;
    }

    private static long CauseOfUpdate(Command.Executor command, RealTasks real)
    {
        if (command.Call.Update?.Status is not { } status)
        {
            return NoCause;
        }

        var connection = real.Calls.Find(command.AgentId, command.Call);
        return connection?.CauseOf(status.TaskId) ?? NoCause;
    }

    /// <summary>The id of a real process's task; null for a custom executor, which belongs to no
    /// single task.</summary>
    private static string? FindTaskId(RealProcess? process) =>
        process is { Connection: null } ? process.First.Id.Value : null;

    private static JournalEntry OfChange(RealProcess? process, string change)
    {
        var name = process?.Name ?? "a process";
        return Of(process, $"{name} {change}");
    }

    private static JournalEntry OfEnd(RealProcess? process, Command.ProcessEnded ended)
    {
        var withoutOutput = OfChange(process, ended.DescribeWithoutOutput());
        return OfChange(process, ended.Describe()) with { PublicDetail = withoutOutput.Detail };
    }

    private static JournalEntry OfCheck(RealProcess? process, int? result)
    {
        var name = process?.Name ?? "an ended task";
        var outcome = result is null ? "timed out or got no answer" : $"gave {result}";
        return Of(process, $"a check of {name} {outcome}");
    }

    private static JournalEntry OfCall(RealProcess? process, Call call)
    {
        var name = process?.Name ?? $"executor {call.ExecutorId.Value}";
        var text = $"{name} sends {EnumNames<CallType>.Name(call.Type ?? CallType.Unknown)}";
        var status = call.Update?.Status;
        if (status is not null)
        {
            text += $" {status.TaskId.Value} {EnumNames<TaskState>.Name(status.State)}";
        }

        return Of(process, text) with { Task = status?.TaskId.Value };
    }

    private static JournalEntry OfClosedStream(RealProcess? process)
    {
        var text = process is null
            ? "the stream of an executor is closed"
            : $"{process.Name} closed its stream";
        return Of(process, text);
    }
}
