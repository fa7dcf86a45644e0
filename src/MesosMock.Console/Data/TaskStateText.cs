using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>Task states as words with symbol and tone.</summary>
internal static class TaskStateText
{
    public static Tone ToneOf(TaskState state) => state switch
    {
        TaskState.Running => Tone.Running,
        TaskState.Staging or TaskState.Starting or TaskState.Killing => Tone.Changing,
        TaskState.Finished or TaskState.Killed => Tone.Away,
        TaskState.Lost => Tone.Lost,
        TaskState.Unreachable or TaskState.Unknown => Tone.Unreachable,
        _ => Tone.Failed,
    };

    /// <summary>The tone of a state as the journal has it; plain for a state without trouble.
    /// </summary>
    public static Tone TroubleOf(string? state) =>
        state is not null && EnumNames<TaskState>.TryParse(state, out var known) && IsTrouble(known)
            ? ToneOf(known)
            : Tone.Text;

    public static bool IsTrouble(TaskState state) =>
        ToneOf(state) is Tone.Failed or Tone.Lost or Tone.Unreachable;

    public static bool IsUnhealthy(TaskView task) =>
        task is { State: TaskState.Running, Statuses: [.., { Healthy: false }] };

    public static string SignOf(Tone tone) => tone switch
    {
        Tone.Failed => "✖",
        Tone.Lost => "!",
        Tone.Unreachable => "?",
        Tone.Changing => "◐",
        Tone.Away => "◌",
        _ => "●",
    };

    /// <summary>Writes a state. Healthy states have no symbol.</summary>
    public static void WriteState(TaskState state, TextLine line) =>
        _ = line.In(ToneOf(state)).Add(MarkOf(state)).Add(WordOf(state));

    /// <summary>Writes a state with padding, so that words in a column are aligned.</summary>
    public static void WriteAligned(TaskState state, TextLine line, bool isUnhealthy = false)
    {
        if (isUnhealthy)
        {
            _ = line.In(Tone.Failed).Add(MarkOf(TaskState.Failed)).Add(WordOf(state));
            return;
        }

        WriteState(state, MarkOf(state).Length > 0 ? line : line.Add("  "));
    }

    /// <summary><c>GONE_BY_OPERATOR</c>: the state without its prefix.</summary>
    public static string WordOf(TaskState state) => EnumNames<TaskState>.ShortName(state);

    public static string WordOf(TaskStatusReason reason) =>
        EnumNames<TaskStatusReason>.ShortName(reason);

    private static string MarkOf(TaskState state) =>
        ToneOf(state) is not (Tone.Running or Tone.Away) and var tone ? $"{SignOf(tone)} " : "";
}

internal static class ResourceWords
{
    /// <summary>The text, or a word if there are no resources.</summary>
    public static string Of(ResourcesView resources) =>
        resources.Text is "{}" ? "nothing" : resources.Text;
}
