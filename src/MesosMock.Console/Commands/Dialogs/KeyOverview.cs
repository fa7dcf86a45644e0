namespace MesosMock.Console.Commands;

/// <summary>The help's overview of the main shortcuts, in columns that fit 80x24. Those that do not
/// apply in the current pane are dimmed.</summary>
internal sealed class KeyOverview(ConsoleApp app)
{
    private const int ColumnWidthMin = 24;

    private readonly List<ToneText>[] _columns =
    [
        ColumnOf(app, MainKeys.Move, MainKeys.Keep),
        ColumnOf(app, MainKeys.Inspect, MainKeys.Stop),
        ColumnOf(app, MainKeys.Break),
    ];

    public int Count => _columns.Max(column => column.Count);

    public void Write(int row, TextLine line)
    {
        var width = Math.Max(ColumnWidthMin, line.Room / _columns.Length);
        foreach (var (place, column) in _columns.Index())
        {
            if (row < column.Count)
            {
                line.PadTo(place * width).Add(column[row]);
            }
        }
    }

    private static List<ToneText> ColumnOf(ConsoleApp app, params KeyGroup[] groups)
    {
        var keyWidth = groups.SelectMany(group => group.Keys).Max(key => TextColumns.Of(key.Key));
        List<ToneText> cells = [];
        foreach (var group in groups)
        {
            cells.Add(ToneText.Of(Tone.Title, group.Title.ToUpperInvariant()));
            foreach (var main in group.Keys)
            {
                var (key, canAct) = FindKey(main, app);
                var cell = new TextLine()
                    .Add(canAct ? Tone.Key : Tone.Dim, key).PadTo(keyWidth).Add(' ')
                    .Add(canAct ? Tone.Text : Tone.Dim, main.Verb);
                cells.Add(cell.Finish());
            }
        }

        return cells;
    }

    /// <summary>The keyboard key configured for a main shortcut; empty if it was unbound.</summary>
    private static (string Key, bool CanAct) FindKey(MainKey main, ConsoleApp app)
    {
        if (main.NameGroup is { } nameGroup)
        {
            return (nameGroup(app.Context.Hints), true);
        }

        foreach (var binding in app.Bindings.Where(binding => main.Names.Contains(binding.Name)))
        {
            var keys = app.Context.Keys.KeysOf(binding, app.Bindings);
            if (binding.Applies() && keys is [var key, ..])
            {
                return (key, !binding.IsRefusal);
            }
        }

        return ("", false);
    }
}
