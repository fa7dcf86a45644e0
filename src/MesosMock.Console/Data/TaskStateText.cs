using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>Task states as words with symbol and tone.</summary>
internal static class TaskStateText
{
    /// <summary>Shown as the state of an object that a new master does not know about
    /// yet.</summary>
    public const string UnknownToMaster = "unknown to master";

    public static Tone ToneOf(TaskState state) => state switch
    {
        TaskState.Running => Tone.Running,
        TaskState.Staging or TaskState.Starting or TaskState.Killing => Tone.Changing,
        TaskState.Finished or TaskState.Killed => Tone.Away,
        TaskState.Lost => Tone.Lost,
        TaskState.Unreachable or TaskState.Unknown => Tone.Unreachable,
        _ => Tone.Failed,
    };

    /// <summary>The display tone for a task state named in the journal; plain for a state without a
    /// problem.</summary>
    public static Tone ProblemToneOf(string? state)
    {
        if (state is null || !EnumNames<TaskState>.TryParse(state, out var known))
        {
            return Tone.Text;
        }

        return IsProblem(known) ? ToneOf(known) : Tone.Text;
    }

    /// <summary>The tone of the tasks of an agent that is out of contact.</summary>
    public static Tone ToneOfUnconfirmed(AgentView? agent) =>
        agent?.Condition == AgentCondition.Killed ? Tone.Failed : Tone.Unreachable;

    public static bool IsProblem(TaskState state) =>
        ToneOf(state) is Tone.Failed or Tone.Lost or Tone.Unreachable;

    public static bool IsUnhealthy(TaskView task) =>
        task is { State: TaskState.Running, Statuses: [.., { Healthy: false }] };

    public static string SignOf(Tone tone) => tone switch
    {
        Tone.Failed => ThemeMarks.Failed,
        Tone.Lost => ThemeMarks.Lost,
        Tone.Unreachable => ThemeMarks.Unreachable,
        Tone.Changing => ThemeMarks.Changing,
        Tone.Away => ThemeMarks.Away,
        _ => ThemeMarks.Running,
    };

    /// <summary>Writes a state. Healthy states have no symbol.</summary>
    public static void WriteState(TaskState state, TextLine line) =>
        line.In(ToneOf(state)).Add(MarkOf(state)).Add(WordOf(state));

    /// <summary>Writes a task's state, and why it may not hold.</summary>
    public static void WriteState(TaskView task, ObservedView? view, TextLine line)
    {
        if (view is not null && UnconfirmedTasks.Explain(task, view) is { } doubt)
        {
            var tone = ToneOfUnconfirmed(view.FindAgent(task.AgentId));
            line.Add(tone, $"{ThemeMarks.Unreachable} {doubt}");
            return;
        }

        WriteState(task.State, line);
    }

    /// <summary>Writes a state with padding, so that words in a column are aligned.</summary>
    public static void WriteAligned(TaskState state, TextLine line, bool isUnhealthy = false)
    {
        if (isUnhealthy)
        {
            line.In(Tone.Failed).Add(MarkOf(TaskState.Failed)).Add(WordOf(state));
            return;
        }

        if (MarkOf(state).Length == 0)
        {
            line.Add("  ");
        }

        WriteState(state, line);
    }

    /// <summary><c>GONE_BY_OPERATOR</c>: the state without its prefix.</summary>
    public static string WordOf(TaskState state) => EnumNames<TaskState>.ShortName(state);

    public static string WordOf(TaskStatusReason reason) =>
        EnumNames<TaskStatusReason>.ShortName(reason);

    private static string MarkOf(TaskState state)
    {
        var tone = ToneOf(state);
        return tone is Tone.Running or Tone.Away ? "" : $"{SignOf(tone)} ";
    }
}

internal static class ResourceWords
{
    /// <summary>The resources as text, or a placeholder word if there are none.</summary>
    public static string Of(ResourcesView resources) =>
        resources.Text is "{}" ? "nothing" : resources.Text;
}
