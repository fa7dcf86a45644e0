using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Executor;

namespace MesosMock.Simulation.Journal;

/// <summary>The journal's entries about the processes of real tasks.</summary>
internal static class ProcessEntries
{
    /// <summary>Their type; their kind is that of notes.</summary>
    public const string Type = "process";

    /// <param name="process">The process; null if it is not known any more.</param>
    /// <param name="text">What happened.</param>
    public static JournalEntry Of(RealProcess? process, string text) => new()
    {
        Kind = JournalKind.Note,
        Type = Type,
        Framework = process?.First.Framework.Info.Name,
        Task = process is { Connection: null } ? process.First.Id.Value : null,
        Detail = text,
    };

    /// <returns>Null if the command is about something else.</returns>
    public static JournalEntry? Of(Command command, RealTasks real) => command switch
    {
        Command.ProcessStarted started => Of(real, started.Process, $"runs as pid {started.Id}"),
        Command.ProcessEnded ended => Of(real, ended.Process, ended.Describe()),
        Command.CheckDone done => Of(real.Host.FindChecked(done.Number)?.Process, done.Result),
        Command.Executor { Call: var call, AgentId: var agent } =>
            Of(real.Calls.Find(agent, call)?.Executor.Process, call),
        Command.ExecutorStreamClosed closed =>
            real.Calls.FindByStream(closed.StreamId)?.Executor.Process is { } process
                ? Of(process, $"{process.Name} closed its stream")
                : Of(null, "the stream of an executor is closed"),
        _ => null,
    };

    /// <summary>The entry that has made a process act as the command says; 0 for none.</summary>
    public static long CauseOf(Command command, RealTasks real) => command switch
    {
        Command.ProcessEnded ended => real.Host.Find(ended.Process)?.Cause,
        Command.CheckDone done => real.Host.FindChecked(done.Number)?.Process?.Cause,
        Command.Executor { Call: { Update.Status.TaskId: var task } call, AgentId: var agent } =>
            real.Calls.Find(agent, call)?.CauseOf(task),
        _ => null,
    } ?? 0;

    public static string Describe(RealProcess process, Event message) =>
        $"{process.Name} gets {EnumNames<EventType>.Name(message.Type ?? EventType.Unknown)}"
        + ((message.Launch?.Task.TaskId ?? message.Kill?.TaskId ?? message.Acknowledged?.TaskId)
            is { } task
                ? $" {task.Value}"
                : "");

    private static JournalEntry Of(RealProcess? process, int? checkResult) => Of(
        process,
        $"a check of {process?.Name ?? "an ended task"} "
            + (checkResult is null ? "timed out or got no answer" : $"gave {checkResult}"));

    private static JournalEntry Of(RealProcess? process, Call call)
    {
        var status = call.Update?.Status;
        var text = $"{process?.Name ?? $"executor {call.ExecutorId.Value}"} sends "
            + EnumNames<CallType>.Name(call.Type ?? CallType.Unknown)
            + (status is null
                ? ""
                : $" {status.TaskId.Value} {EnumNames<TaskState>.Name(status.State)}");
        return Of(process, text) with { Task = status?.TaskId.Value };
    }

    private static JournalEntry Of(RealTasks real, long number, string words) =>
        real.Host.Find(number) is { } process
            ? Of(process, $"{process.Name} {words}")
            : Of(null, $"a process {words}");
}
