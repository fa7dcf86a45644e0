namespace MesosMock.Console.Panes;

/// <summary>Draws the tasks on one agent's card, all with the same columns.</summary>
internal sealed class CardTaskRows
{
    private const string Gap = "  ";

    // The width of a task's symbol and the space after it.
    private const int SignWidth = 2;

    // Wide enough for any age, so that no column appears or disappears as time passes.
    private const int AgeWidth = 6;

    private readonly BoardPicture _picture;
    private readonly ObservedView _view;
    private readonly int _width;
    private readonly List<Column> _columns = [];

    public CardTaskRows(
        BoardPicture picture, ObservedView view, IReadOnlyList<TaskView> tasks, int width)
    {
        _picture = picture;
        _view = view;

        // The cursor's column and a margin on the right take one character each.
        _width = width - 2;
        ChooseColumns(tasks);
    }

    public void Draw(TaskView task, BoardAgent agent, BoardSpot spot)
    {
        // A long task name may extend into the card's margin.
        var mark = TaskLook.MarkOf(task);
        var nameRoom = _width + 1 - SignWidth - mark.Length;
        var name = TaskLook.Fit(task.Label.Text, task, nameRoom, _view);
        var look = TaskLook.Of(task, agent);
        var line = new TextLine().Add(look.Tone, look.Sign).Add(' ');
        if (UnconfirmedTasks.RunsUnknown(task, agent.View))
        {
            _picture.Put(spot, line.Add(name));
            return;
        }

        line.Add(Tone.Accent, mark).Add(look.NameTone, name);
        var cells = _columns.Select(one => TextColumns.PadLeft(one.TextOf(task), one.Width));
        var words = look.State is { } state
            ? FitState(state, room: _width - line.Columns - 1)
            : string.Join(Gap, cells);
        if (words.Length > 0 && line.Columns + TextColumns.Of(words) < _width)
        {
            var tone = look.Tone == Tone.Running ? Tone.Dim : look.Tone;
            line.PadTo(_width - TextColumns.Of(words)).Add(tone, words);
        }

        _picture.Put(spot, line, look.IsAlarm);
    }

    /// <summary>Chooses the columns that fit beside the longest task name, the most useful
    /// first.</summary>
    private void ChooseColumns(IReadOnlyList<TaskView> tasks)
    {
        var names = Measure(0, task => TaskLook.MarkOf(task) + task.Label.Text);

        // One space is enough before the first column.
        var room = _width - SignWidth - names.Width + 1;
        if (_view.Frameworks.Count > 1)
        {
            AddIfFits(Measure(2, task => _view.FindFrameworkName(task.FrameworkId) ?? ""));
        }

        AddIfFits(new Column(5, AgeWidth, task => TaskLook.AgeOf(task, _view.Now)));
        AddIfFits(
            Measure(3, task => $"{task.Resources.Cpus:0.##} cpu"),
            Measure(4, task => $"{task.Resources.Mem:0} MB"));
        _columns.Sort((left, right) => left.Place - right.Place);

        Column Measure(int place, Func<TaskView, string> textOf)
        {
            var widths = tasks.Select(task => TextColumns.Of(textOf(task)));
            return new(place, widths.DefaultIfEmpty().Max(), textOf);
        }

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

    /// <summary>As much of the state as fits.</summary>
    private static string FitState(string state, int room)
    {
        const int LettersMin = 6;
        return state.Length > room && room > LettersMin ? $"{state[..(room - 1)]}…" : state;
    }

    private sealed record Column(int Place, int Width, Func<TaskView, string> TextOf);
}
