using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

internal static class TaskHistory
{
    // A task's one-line history shows only this many of its latest states; the opened detail shows
    // all.
    private const int StatesMax = 6;
    private const int StateColumns = 14;

    public static void WriteLine(TaskView task, Instant now, TextLine line)
    {
        line.Add(Tone.Dim, "history ");
        var statuses = task.History;
        var first = Math.Max(0, statuses.Count - StatesMax);

        // The master has no status for the launch, but some clusters send TASK_STAGING.
        var addsStaging = statuses.Count == 0 || statuses[0].Status.State != TaskState.Staging;
        if (first > 0)
        {
            line.Add("…");
        }
        else if (addsStaging)
        {
            var end = statuses.Count > 0 ? statuses[0].Time : now;
            WriteTimeIn(TaskState.Staging, end - task.LaunchedAt, line);
        }

        for (var i = first; i < statuses.Count; i++)
        {
            var followsAnotherState = i > 0 || addsStaging;
            if (followsAnotherState)
            {
                line.Add(Tone.Dim, " → ");
            }

            var state = statuses[i].Status.State;
            var isLast = i == statuses.Count - 1;
            if (isLast && IsOver(state))
            {
                WriteTimeIn(state, time: null, line);
            }
            else
            {
                var leftAt = isLast ? now : statuses[i + 1].Time;
                WriteTimeIn(state, leftAt - statuses[i].Time, line);
            }
        }
    }

    /// <summary>Writes one of a task's past states with its time and reason; the index counts from
    /// the newest.</summary>
    public static bool WriteState(TaskView task, int index, TextLine line)
    {
        var history = task.History;
        var place = history.Count - 1 - index;
        if (place < 0)
        {
            return false;
        }

        var (status, time) = history[place];
        line.In(Tone.Dim).Add(JournalTrail.TimeOf(time), "HH:mm:ss.fff").Add("  ");
        var start = line.Columns;
        TaskStateText.WriteState(status.State, line);
        line.PadTo(start + StateColumns).Add(Tone.Text, " ").Add(FirstLineOf(status.Message));
        if (status.Reason is { } reason)
        {
            line.Add(Tone.Dim, "  reason ").Add(Tone.Text, TaskStateText.WordOf(reason));
        }

        if (status.Healthy is { } isHealthy)
        {
            if (isHealthy)
            {
                line.Add(Tone.Running, "  healthy");
            }
            else
            {
                line.Add(Tone.Failed, "  unhealthy");
            }
        }

        return true;
    }

    /// <summary>The first line of a task's status message. Later lines can be long, such as a
    /// container's statistics.</summary>
    private static ReadOnlySpan<char> FirstLineOf(ReadOnlySpan<char> message)
    {
        var end = message.IndexOf('\n');
        return end < 0 ? message : message[..end];
    }

    private static void WriteTimeIn(TaskState state, TimeSpan? time, TextLine line)
    {
        line.Add(TaskStateText.ToneOf(state), TaskStateText.WordOf(state));
        if (time is { } held)
        {
            line.Add(Tone.Text, " ");
            AddTime(line, held);
        }
    }

    private static bool IsOver(TaskState state) => TaskStateText.ToneOf(state)
        is Tone.Away or Tone.Failed or Tone.Lost;

    /// <summary>Adds a duration in short form: <c>1.0s</c>, <c>5m39s</c>, <c>2h05m</c>.</summary>
    private static void AddTime(TextLine line, TimeSpan time)
    {
        if (time.TotalMinutes < 1)
        {
            line.Add(Math.Max(0, time.TotalSeconds), "0.0").Add('s');
        }
        else if (time.TotalHours < 1)
        {
            line.Add(time.Minutes).Add('m').Add(time.Seconds, "00").Add('s');
        }
        else
        {
            line.Add((int)time.TotalHours).Add('h').Add(time.Minutes, "00").Add('m');
        }
    }
}
