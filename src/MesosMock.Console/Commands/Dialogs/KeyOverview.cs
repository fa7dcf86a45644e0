namespace MesosMock.Console.Commands;

/// <summary>The help's first page, which fits 80x24: the keys of the first ten minutes, and the
/// board's symbols. Keys that do not apply in the current pane are dimmed.</summary>
internal sealed class KeyOverview(ConsoleApp app)
{
    private const int ColumnWidth = 36;

    private readonly List<ToneText> _left = ColumnOf(app, MainKeys.Break);
    private readonly List<ToneText> _right = ColumnOf(app, MainKeys.Inspect);

    // A blank row stands above the legend.
    public int Count => KeyRows + 1 + BoardLegend.Rows.Count;

    private int KeyRows => Math.Max(_left.Count, _right.Count);

    public void Write(int row, TextLine line)
    {
        if (row > KeyRows)
        {
            line.Add(BoardLegend.Rows[row - KeyRows - 1]);
        }

        if (row < _left.Count)
        {
            line.Add(_left[row]);
        }

        if (row < _right.Count)
        {
            line.PadTo(ColumnWidth).Add(_right[row]);
        }
    }

    private static List<ToneText> ColumnOf(ConsoleApp app, KeyGroup group)
    {
        var keyWidth = group.Keys.Max(key => TextColumns.Of(key.Key));
        List<ToneText> cells = [];
        foreach (var main in group.Keys)
        {
            var (key, canAct) = FindKey(main, app);
            var plantsBugs = main.Names is [SchedulerKeys.Process]
                && app.Context.Sources.Demo is { IsFramework: true };
            var verb = plantsBugs ? "plant a bug in the demo" : main.Verb;
            var cell = new TextLine()
                .Add(canAct ? Tone.Key : Tone.Dim, key).PadTo(keyWidth).Add("  ")
                .Add(canAct ? Tone.Text : Tone.Dim, verb);
            cells.Add(cell.Finish());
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
