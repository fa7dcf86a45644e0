using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>How a task looks on the board, at every size.</summary>
/// <param name="Tone">The colour of the symbol.</param>
/// <param name="Sign">The symbol.</param>
/// <param name="State">The state in a word; null for a task that simply runs.</param>
internal sealed record TaskLook(Tone Tone, string Sign, string? State)
{
    // The Timeline has the same sign for two copies.
    private const string CopySign = "2";

    /// <summary>The prefix of a task that runs as a process, like a shell prompt.</summary>
    private const string RealMark = "$ ";

    /// <summary>Whether the task is filled with its colour.</summary>
    public bool IsAlarm => Tone is Tone.Failed or Tone.Lost;

    public Tone NameTone => Tone == Tone.Running ? Tone.Text : Tone;

    public static TaskLook Of(TaskView task, BoardAgent place)
    {
        var agent = place.View;
        if (place.IsCopy(task))
        {
            return new(Tone.Lost, CopySign, "twice");
        }

        if (UnconfirmedTasks.Has(task, agent))
        {
            var tone = TaskStateText.ToneOfUnconfirmed(agent);
            return new(tone, ThemeMarks.Unreachable, UnconfirmedTasks.CauseOf(agent));
        }

        if (UnconfirmedTasks.RunsUnknown(task, agent))
        {
            return new(Tone.Dim, TaskStateText.SignOf(Tone.Running), State: null);
        }

        var own = ToneOf(task);
        var isAgentDead = ActiveChangeText.ToneOf(agent.Condition) == Tone.Failed;
        return new(isAgentDead ? Tone.Failed : own, TaskStateText.SignOf(own), FindState(task));
    }

    public static bool IsTroubled(TaskView task) =>
        TaskStateText.IsProblem(task.State) || TaskStateText.IsUnhealthy(task);

    public static string MarkOf(TaskView task) => task.Process is null ? "" : RealMark;

    /// <summary>What a row calls the task: its label, or only a name that tells it apart.</summary>
    public static string LabelOf(TaskView task) => HasTellingName(task) && !task.Label.IsNameInId
        ? ShortNames.Of(task.Info.Name)
        : task.Label.Text;

    /// <summary>Cuts a task's label so that it still differs from similar ones. The random end of
    /// an id goes before the name with which it begins.</summary>
    public static string Fit(string label, TaskView task, int room, ObservedView view)
    {
        var name = task.Info.Name;
        var beginsWithName = label.StartsWith(name, StringComparison.Ordinal);
        var others = view.FindFramework(task.FrameworkId)?.Tasks.Take(IdText.OthersMax) ?? [];
        if (TextColumns.Of(label) > room && beginsWithName && HasTellingName(task))
        {
            return IdText.FitAmong(name, room, others.Select(other => other.Info.Name));
        }

        return IdText.FitAmong(label, room, others.Select(other => other.Id.Value));
    }

    public static string AgeOf(TaskView task, Instant now) => (now - task.LaunchedAt) switch
    {
        { TotalSeconds: < 100 } age => $"up {(int)age.TotalSeconds}s",
        { TotalMinutes: < 100 } age => $"up {(int)age.TotalMinutes}m",
        { TotalHours: < 48 } age => $"up {(int)age.TotalHours}h",
        { Days: < 100 } age => $"up {age.Days}d",
        { Days: < 365 } age => $"up {age.Days / 7}w",
        var age => $"up {age.Days / 365}y",
    };

    /// <summary>A name without a number is often that of all tasks.</summary>
    private static bool HasTellingName(TaskView task) => task.Info.Name.Any(char.IsAsciiDigit);

    private static Tone ToneOf(TaskView task)
    {
        if (TaskStateText.IsUnhealthy(task))
        {
            return Tone.Failed;
        }

        return task.Process is { IsPaused: true }
            ? Tone.Changing
            : TaskStateText.ToneOf(task.State);
    }

    private static string? FindState(TaskView task)
    {
        if (task.Process is { IsPaused: true })
        {
            return "paused";
        }

        if (task.State != TaskState.Running)
        {
            return TaskStateText.WordOf(task.State);
        }

        return TaskStateText.IsUnhealthy(task) ? "unhealthy" : null;
    }
}
