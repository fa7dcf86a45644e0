using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>Draws the tasks on one agent's card, all with the same columns.</summary>
internal sealed class CardTaskRows
{
    /// <summary>The prefix of a task that runs as a process, like a shell prompt.</summary>
    private const string RealMark = "$ ";

    private const string Gap = "  ";

    // The width of a task's symbol and the space after it.
    private const int SignWidth = 2;

    // Wide enough for any age, so that no column appears or disappears as time passes.
    private const int AgeWidth = 6;

    private readonly BoardPicture _picture;
    private readonly ClusterView _view;
    private readonly int _width;
    private readonly List<Column> _columns = [];

    public CardTaskRows(
        BoardPicture picture, ClusterView view, IReadOnlyList<TaskView> tasks, int width)
    {
        _picture = picture;
        _view = view;

        // The cursor's column and a margin on the right take one character each.
        _width = width - 2;
        ChooseColumns(tasks);
    }

    public void Draw(TaskView task, AgentView agent, BoardSpot spot)
    {
        // A long task name may extend into the card's margin.
        var nameRoom = _width + 1 - SignWidth - MarkOf(task).Length;
        var others = _view.FindFramework(task.FrameworkId)?.Tasks.Take(IdText.OthersMax) ?? [];
        var name = IdText.FitAmong(
            ShortNames.Of(task.Id.Value), nameRoom, others.Select(other => other.Id.Value));
        if (agent.UnknownTasks.Contains(task))
        {
            _picture.Put(spot, new TextLine().Add(Tone.Dim, $"● {name}"));
            return;
        }

        var isAgentDead = ActiveChangeText.ToneOf(agent.Condition) == Tone.Failed;
        var taskTone = ToneOf(task);
        var tone = isAgentDead ? Tone.Failed : taskTone;
        var isAlarm = tone switch
        {
            Tone.Failed or Tone.Lost => true,
            Tone.Unreachable => spot.Target == _picture.Cursor,
            _ => false,
        };
        var line = new TextLine().Add(tone, TaskStateText.SignOf(taskTone)).Add(' ')
            .Add(Tone.Accent, MarkOf(task))
            .Add(tone == Tone.Running ? Tone.Text : tone, name);
        var cells = _columns.Select(column => column.TextOf(task).PadLeft(column.Width));
        var words = FindStateWord(task) is { } state
            ? FitState(task, state, room: _width - line.Span.Length - 1)
            : string.Join(Gap, cells);
        if (words.Length > 0 && line.Span.Length + words.Length < _width)
        {
            line.PadTo(_width - words.Length).Add(tone == Tone.Running ? Tone.Dim : tone, words);
        }

        _picture.Put(spot, line, isAlarm);
    }

    /// <summary>Chooses the columns that fit beside the longest task name, the most useful
    /// first.</summary>
    private void ChooseColumns(IReadOnlyList<TaskView> tasks)
    {
        var names = Measure(0, task => MarkOf(task) + ShortNames.Of(task.Id.Value));

        // One space is enough before the first column.
        var room = _width - SignWidth - names.Width + 1;
        AddIfFits(Measure(1, NameBesideId));
        if (_view.Frameworks.Count > 1)
        {
            AddIfFits(Measure(2, task => _view.FindFrameworkName(task.FrameworkId) ?? ""));
        }

        AddIfFits(new Column(5, AgeWidth, task => $"up {AgeText(_view.Now - task.LaunchedAt)}"));
        AddIfFits(
            Measure(3, task => $"{task.Resources.Cpus:0.##} cpu"),
            Measure(4, task => $"{task.Resources.Mem:0} MB"));
        _columns.Sort((left, right) => left.Place - right.Place);

        Column Measure(int place, Func<TaskView, string> textOf) =>
            new(place, tasks.Select(task => textOf(task).Length).DefaultIfEmpty().Max(), textOf);

        void AddIfFits(params Column[] columns)
        {
            var needed = columns.Sum(column => Gap.Length + column.Width);
            if (columns[0].Width > 0 && needed <= room)
            {
                _columns.AddRange(columns);
                room -= needed;
            }
        }
    }

    /// <summary>The state, with the task's name if that fits, or else as much as fits.</summary>
    private static string FitState(TaskView task, string state, int room)
    {
        const int LettersMin = 6;
        var named = $"{NameBesideId(task)}{Gap}{state}".TrimStart();
        if (named.Length <= room)
        {
            return named;
        }

        return state.Length > room && room > LettersMin ? $"{state[..(room - 1)]}…" : state;
    }

    private static string MarkOf(TaskView task) => task.Process is null ? "" : RealMark;

    /// <summary>The task's name if its id is only a number or a UUID; otherwise empty.</summary>
    private static string NameBesideId(TaskView task)
    {
        var id = task.Id.Value;
        var isNumber = id.All(char.IsAsciiDigit) || Guid.TryParse(id, out _);
        return isNumber && task.Info.Name != id ? ShortNames.Of(task.Info.Name) : "";
    }

    private static string AgeText(TimeSpan age) => age switch
    {
        { TotalSeconds: < 100 } => $"{(int)age.TotalSeconds}s",
        { TotalMinutes: < 100 } => $"{(int)age.TotalMinutes}m",
        { TotalHours: < 48 } => $"{(int)age.TotalHours}h",
        { Days: < 100 } => $"{age.Days}d",
        { Days: < 365 } => $"{age.Days / 7}w",
        _ => $"{age.Days / 365}y",
    };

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

    /// <summary>The state word shown instead of a task's columns on its card; null for a task that
    /// runs normally.</summary>
    private static string? FindStateWord(TaskView task)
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

    private sealed record Column(int Place, int Width, Func<TaskView, string> TextOf);
}
