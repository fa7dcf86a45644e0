using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>A pane with a list. A subclass defines rows and columns; this class adds selection,
/// marks, filter, sorting, details and the menu of actions.</summary>
internal abstract class TablePane<TRow>(char number, string title, TargetKind? targets)
    : ListPane(number, title)
{
    private TableModel<TRow>? _model;
    private bool _isPaused;
    private string _lastFilter = "";

    public override ITableModel Table => Model;

    public override TargetKind? Targets => targets;

    public override string? Filter => IsPlain ? null : Model.Query.Filter;

    public override string FilterProblem => Model.Count > 0 ? "" : Model.FilterProblem;

    public override int HiddenMarks => Model.HiddenMarks;

    public override Placeholder Placeholder => Model.Total > 0 ? NoMatchText : EmptyText;

    public override string? SelectedSelector =>
        Targets is not null && Model.TrySelected(out var row)
            ? ChaosRequest.SelectorOf(Noun, SelectorKeysOf([row]))
            : null;

    public override string? MarkedSelector => Targets is not null && Model.Marks > 0
        ? ChaosRequest.SelectorOf(Noun, SelectorKeysOf(Model.Targets()))
        : null;

    /// <summary>Whether the table shows fixed statistics, whose rows cannot be marked, filtered or
    /// sorted.</summary>
    protected virtual bool IsPlain => false;

    /// <summary>The columns; read once.</summary>
    protected abstract IReadOnlyList<TableColumn<TRow>> Columns { get; }

    protected ObservedView? View { get; private set; }

    protected TableModel<TRow> Model => _model ??= new(Columns, KeyOf)
    {
        FindNewest = FindNewest,
        FindProblemTone = ProblemToneOf,
        UsualOrder = UsualOrder,
    };

    /// <summary>What the frame calls a row.</summary>
    protected virtual string RowNoun => Noun;

    /// <summary>The order of the rows until the user sorts them; null for that of the snapshot.
    /// </summary>
    protected virtual Comparison<TRow>? UsualOrder => null;

    /// <summary>Describes rows that are missing in the list; empty if there are none.</summary>
    protected virtual string MissingRows => "";

    /// <summary>Number of new rows since the pane was paused; 0 if not counted.</summary>
    protected virtual long Newer => 0;

    protected abstract Placeholder EmptyText { get; }

    /// <summary>The placeholder shown if no row of the list matches the search text.</summary>
    protected virtual Placeholder NoMatchText =>
        new("nothing matches the filter", $"press {FindKey("back")} to clear it");

    private bool IsFollowing => Follows && Model.IsAtEnd;

    private Action? Unmark => Model.Marks > 0 ? Model.ClearMarks : null;

    private string Noun => Targets is { } kind ? ChaosMenus.NounOf(kind) : "";

    public override void Update(ObservedView view)
    {
        // A pane that was paused before the first snapshot still shows that snapshot.
        var isFirstSnapshot = View is null;
        if (isFirstSnapshot || !_isPaused)
        {
            View = view;
            Show(RowsOf(view));
        }
    }

    public override TimeSpan TakeCost() => Model.TakeCost();

    public override void ReleaseRow() => Model.Release();

    public override void UseFilter(string filter)
    {
        if (filter.Length > 0)
        {
            _lastFilter = filter;
        }

        Model.Ask(Model.Query with { Filter = filter });
        Follow();
    }

    public override string CompleteFilter() =>
        TableFilter<TRow>.Complete(Columns, Model.Query.Filter);

    public override void WriteNote(TextLine line)
    {
        var newer = _isPaused ? Newer : 0;
        TableNote.Write(line, Model, MissingRows, _isPaused, IsFollowing, newer, CountRows());
    }

    public override void WriteDetailTitle(TextLine line)
    {
        if (Model.TrySelected(out var row))
        {
            WriteTitle(row, line);
        }
    }

    public override bool WriteDetail(int index, TextLine line) =>
        Model.TrySelected(out var row) && WriteDetail(row, index, line);

    /// <summary>Handles Esc: closes the detail, or clears the search text or the row marks, one per
    /// press.</summary>
    public override bool Back()
    {
        if (IsDetailed)
        {
            IsDetailed = false;
        }
        else if (Model.Query.Filter.Length > 0)
        {
            UseFilter("");
        }
        else if (Model.Marks > 0)
        {
            Model.ClearMarks();
        }
        else
        {
            return false;
        }

        return true;
    }

    public override void SortBy(int column)
    {
        if (!IsPlain)
        {
            var titles = Columns.Select(other => other.Title).ToList();
            Sort(titles.IndexOf(Model.ShownColumns[column].Title));
        }
    }

    private void Sort(int column)
    {
        var query = Model.Query;
        var isDescending = column == query.SortColumn && !query.IsDescending;
        Model.Ask(query with { SortColumn = column, IsDescending = isDescending });
    }

    protected string NameOf(FrameworkId framework) =>
        View?.FindFrameworkName(framework) ?? ShortNames.Of(framework.Value);

    protected static TableColumn<TRow> NumberColumn(
        string title,
        int width,
        Func<TRow, double> number,
        string format = "N0",
        int priority = 0) =>
        new(title, width, (row, line) => line.Add(number(row), format))
        {
            IsRight = true,
            Priority = priority,
            Number = number,
        };

    /// <summary>The number of all rows with its noun.</summary>
    protected virtual string CountRows() =>
        Model.Total switch
        {
            0 => $"no {RowNoun}s",
            1 => $"1 {RowNoun}",
            var count => $"{count:N0} {RowNoun}s",
        };

    /// <summary>The rows of a snapshot.</summary>
    protected abstract IReadOnlyList<TRow> RowsOf(ObservedView view);

    protected abstract string IdOf(TRow row);

    protected abstract bool WriteDetail(TRow row, int index, TextLine line);

    protected virtual void WriteTitle(TRow row, TextLine line) =>
        line.Add(ShortNames.Of(IdOf(row)));

    /// <summary>The whole row as JSON for files; null if the columns contain everything.</summary>
    protected virtual string? JsonOf(TRow row) => null;

    /// <summary>The current version of a row that has left the list.</summary>
    protected virtual TRow FindNewest(TRow row) => row;

    /// <summary>The tone of a row with a problem; <see cref="Tone.Text"/> for others.</summary>
    protected virtual Tone ProblemToneOf(TRow row) => Tone.Text;

    /// <summary>Says that a row is over, such as <c>O3 is over: accepted</c>; null if it is not.
    /// </summary>
    protected virtual string? FindEnd(TRow row) => null;

    /// <summary>The marked rows, or else the selected one, without those that are over.</summary>
    protected IReadOnlyList<TRow> LiveTargets() =>
        [.. Model.Targets().Where(row => FindEnd(row) is null)];

    /// <summary>The rows for the actions of a menu.</summary>
    protected virtual IReadOnlyList<TRow> MenuTargets() => LiveTargets();

    /// <summary>Tells the user that the selected row is over, and what to do.</summary>
    protected virtual void RefuseEnded(string end, ConsoleContext context) =>
        Refuse($"{end}; select another with {context.Hints.Moves}", context);

    /// <summary>The keys specific to this pane. They come before the keys that all lists
    /// share.</summary>
    protected virtual IEnumerable<KeyBinding> CreateOwnBindings() => [];

    /// <summary>The pane's keys that give way to the shared ones in the classic key map.</summary>
    protected virtual IEnumerable<KeyBinding> CreateLastBindings() => [];

    protected virtual void Explain(TRow row, ObservedView view, ConsoleContext context) =>
        IsDetailed = !IsDetailed;

    protected virtual void Describe(TRow row, ConsoleContext context)
    {
        if (View is { } view)
        {
            Explain(row, view, context);
        }
    }

    protected virtual void OpenCopyMenu(ConsoleContext context)
    {
        var rows = Model.Targets();
        var selector = Targets is null ? null : ChaosRequest.SelectorOf(Noun, SelectorKeysOf(rows));
        context.Open(TextOf(rows).CopyMenuOf(selector, context));
    }

    protected virtual void Select(int place, ConsoleContext context)
    {
        // Going to the newest row resumes a paused pane.
        if (Follows && place == KeyBinding.EndOfList)
        {
            _isPaused = false;
        }

        Model.Select(place);
        context.Status.Clear();
    }

    protected sealed override IEnumerable<KeyBinding> CreateBindings()
    {
        List<KeyBinding> bindings = [CreateMenuBinding(), .. CreateOwnBindings()];
        if (Targets is not null)
        {
            bindings.AddRange(CreateTargetBindings());
        }

        if (!IsPlain)
        {
            bindings.AddRange(CreateListBindings());
            bindings.AddRange(CreateRareBindings());
        }

        bindings.AddRange(CreateLastBindings());
        bindings.AddRange(KeyBinding.CreateMoves(() => Model, Select));

        // A pane's own binding replaces the common one of that name.
        return bindings.DistinctBy(binding => binding.Name);
    }

    /// <summary>Runs a handler on the selected row, or reports that the list is empty.</summary>
    protected Action<ConsoleContext> OnRow(Action<TRow, ConsoleContext> run) => context =>
    {
        if (Model.TrySelected(out var row))
        {
            run(row, context);
        }
        else
        {
            context.Notify("no row is selected: the list is empty", Tone.Lost);
        }
    };

    /// <summary>Runs a handler on the marked rows, or else on the selected row.</summary>
    protected Action<ConsoleContext> OnTargets(
        Action<IReadOnlyList<TargetKey>, ConsoleContext> run) => context =>
    {
        var rows = MenuTargets();
        if (!RefusesAction(context) && !RefusesEnded(rows, context))
        {
            run(TargetKeysOf(rows), context);
        }
    };

    /// <summary>Whether an action has no rows to act on; if so, notifies the user.</summary>
    private bool RefusesAction(ConsoleContext context)
    {
        if (Model.HasLostMarks)
        {
            Model.HasLostMarks = false;
            Refuse("the marked rows are no longer listed; nothing was done", context);
            return true;
        }

        if (Model.Targets().Count == 0)
        {
            context.Notify($"no {Noun} selected", Tone.Lost);
            return true;
        }

        return false;
    }

    /// <summary>Whether all chosen rows are over; if so, notifies the user.</summary>
    private bool RefusesEnded(IReadOnlyList<TRow> remaining, ConsoleContext context)
    {
        if (remaining.Count > 0)
        {
            return false;
        }

        if (Model.Marks > 0)
        {
            Refuse($"{DescribeEnd()}; press {FindKey("unmark")} to remove the marks", context);
        }
        else
        {
            RefuseEnded(DescribeEnd(), context);
        }

        return true;
    }

    private string DescribeEnd() =>
        Model.Targets() is [var row] && FindEnd(row) is { } end ? end : "the marked rows are over";

    /// <summary>The next letter was meant for a menu or a question that did not open.</summary>
    private static void Refuse(string reason, ConsoleContext context)
    {
        context.Notify(reason, Tone.Lost);
        context.IgnoreTyping();
    }

    protected virtual TargetKey KeyOf(TRow row) => new(IdOf(row));

    /// <summary>The unique names by which an action's selector identifies these rows.</summary>
    protected virtual IReadOnlyList<TargetKey> SelectorKeysOf(IReadOnlyList<TRow> rows) =>
        [.. rows.Select(row => new TargetKey(IdOf(row)))];

    private IReadOnlyList<TargetKey> TargetKeysOf(IReadOnlyList<TRow> rows) =>
        MarkedTargets.Of(SelectorKeysOf(rows), Unmark);

    /// <summary>Replaces the list's rows, even while the pane is paused.</summary>
    protected void Show(IReadOnlyList<TRow> rows)
    {
        Model.Update(rows);
        Follow();
    }

    /// <summary>The rows for a file or the clipboard, where several rows show one item.</summary>
    protected virtual IReadOnlyList<TRow> WithoutRepeats(IReadOnlyList<TRow> rows) => rows;

    private TableText<TRow> TextOf(IReadOnlyList<TRow> rows) => new(
        [.. Columns.Where(column => !column.IsOfOtherObject)], WithoutRepeats(rows), IdOf, JsonOf);

    private void Follow()
    {
        if (IsFollowing)
        {
            Model.Release();
            Model.Select(KeyBinding.EndOfList);
        }
    }

    private KeyBinding CreateMenuBinding() =>
        new("chaos", "x", "opens the menu of actions", OpenMenu)
        {
            TakesOnlyFreeKeys = Targets is null,
        };

    private void OpenMenu(ConsoleContext context)
    {
        if (Targets is not { } kind)
        {
            ListMenu.Open(this, context, ChaosMenus.FailoverEntryOf(context));
        }
        else if (!RefusesAction(context))
        {
            context.Open(CreateMenu(kind, context));
        }
    }

    private Menu CreateMenu(TargetKind kind, ConsoleContext context)
    {
        MenuEntry[] others = [ChaosMenus.ShortageEntryOf(context), ListMenu.EntryOf(this, context)];
        if (MenuTargets() is { Count: > 0 } rows)
        {
            return ChaosMenus.ForTargets(kind, TargetKeysOf(rows), context, others);
        }

        // The entries that need no row stay within reach.
        MenuEntry[] entries = [ChaosMenus.FailoverEntryOf(context), .. others];
        context.Check(entries);
        return new Menu(DescribeEnd(), $"Select another {Noun} for its actions.", entries);
    }

    private Selection? ChooseRows(ConsoleContext context)
    {
        var isRefused = RefusesAction(context) || RefusesEnded(LiveTargets(), context);
        return !isRefused && FindSelection() is { } rows ? rows with { Unmark = Unmark } : null;
    }

    private KeyBinding[] CreateTargetBindings()
    {
        var rowKeys = new RowKeys(() => Targets, ChooseRows);
        return
        [
            .. rowKeys.Create().Select(binding => binding with { TakesOnlyFreeKeys = true }),
            KeyBinding.Rare("explain", "e",
                "shows the action, fault, ratio or call behind the state", OnRow(Describe)),
            KeyBinding.InMenu("repeat", "", '.',
                "repeats the last action on this row or the marked ones", OnTargets(Repeat)),
        ];
    }

    private KeyBinding[] CreateListBindings() =>
    [
        new("filter", "/", "filters the rows: words, !word, column:word",
            context => context.IsFiltering = true),
        RowKeys.CreateDescribe(OnRow(Describe)),
        new("mark", "Space", "marks the row", OnRow((_, _) => ToggleMarkAndMoveDown())),
        KeyBinding.InMenu("mark-all", "*", '*', "marks all rows that are shown",
            _ => Model.MarkShown()),
        new("sort", "s", "sorts by the next column", _ => SortByNextColumn()),
        KeyBinding.InMenu("detail", "Enter", 'd', "enlarges or shrinks the detail view",
            _ => IsDetailed = !IsDetailed),
        KeyBinding.InMenu("freeze", "p", 'p', "pauses the list, not the cluster",
            _ => _isPaused = !_isPaused),
        new("write", "w", "writes the shown or marked rows to a file: .csv or .jsonl",
            OnRow((_, context) => OpenFileForm(context))),
        new("copy", "y", "copies the row, in a format that you choose",
            OnRow((_, context) => OpenCopyMenu(context))),
    ];

    private KeyBinding[] CreateRareBindings() =>
    [
        KeyBinding.Rare("unmark", "\\", "removes all marks", _ => Model.ClearMarks()),
        KeyBinding.InMenu("mark-range", "v", 'v', "marks all rows from the last marked row to here",
            _ => Model.MarkRange()),
        KeyBinding.InMenu("reverse", "S", 's', "reverses the order",
            _ => Model.Ask(Model.Query with { IsDescending = !Model.Query.IsDescending })),
        KeyBinding.InMenu("columns", "", 'o', "chooses the columns",
            context => ChooseColumns(selected: 0, context)),
        KeyBinding.Rare("next-match", "n", "goes to the next match of the last filter or search",
            context => FindNext(step: 1, context)),
        new("previous-match", "N", "goes to the previous match",
            context => FindNext(step: -1, context))
        {
            IsRare = true,
            Applies = () => _lastFilter is not "" || !IsBesideQuestion(),
        },
    ];

    private void ToggleMarkAndMoveDown()
    {
        Model.ToggleMark();
        Model.Select(Model.Selected + 1);
    }

    private void SortByNextColumn()
    {
        const int DefaultOrder = -1;
        var next = Model.Query.SortColumn + 1;
        Sort(next == Columns.Count ? DefaultOrder : next);
    }

    private void OpenFileForm(ConsoleContext context)
    {
        var text = TextOf(RowsToWrite());
        context.Open(text.FileFormOf(Title, context));
    }

    private IReadOnlyList<TRow> RowsToWrite() => Model.Marks > 0
        ? Model.Targets()
        : [.. Enumerable.Range(0, Model.Count).Select(Model.RowAt)];

    private void Repeat(IReadOnlyList<TargetKey> keys, ConsoleContext context)
    {
        if (context.LastRequest is { } last && last.Kind == Noun)
        {
            context.Repeat(last with { Targets = keys });
        }
        else
        {
            context.Notify($"no {Noun} action to repeat yet", Tone.Lost);
        }
    }

    /// <summary>Opens a menu to show and hide columns; it stays open until Esc.</summary>
    private void ChooseColumns(int selected, ConsoleContext context)
    {
        var entries = Enumerable.Range(0, Columns.Count)
            .Select(place => CreateColumnEntry(place, context));
        context.Open(
            new Menu("columns", "Press a letter to show or hide a column.", [.. entries])
            {
                First = selected,
            });
    }

    private MenuEntry CreateColumnEntry(int place, ConsoleContext context)
    {
        var column = Columns[place];
        var letter = (char)('a' + place);
        var checkbox = Model.IsHidden(place) ? "[ ]" : "[x]";
        return new MenuEntry(letter, $"{checkbox} {column.Title}", Toggle)
        {
            Note = place == 0 && !column.IsHiddenAtFirst ? "always shown" : "",
        };

        void Toggle()
        {
            Model.ToggleHidden(place);
            ChooseColumns(place, context);
        }
    }

    /// <summary>Selects the next or the previous match of the last filter, wrapping
    /// around.</summary>
    private void FindNext(int step, ConsoleContext context)
    {
        var wanted = new TableFilter<TRow>(Columns, _lastFilter);
        if (wanted.IsEmpty)
        {
            context.Notify("no filter yet", Tone.Lost);
            return;
        }

        var place = Model.Selected;
        for (var i = 0; i < Model.Count; i++)
        {
            place = (place + step + Model.Count) % Model.Count;
            if (wanted.Matches(Model.RowAt(place)))
            {
                Model.Select(place);
                return;
            }
        }

        context.Notify($"no row matches {_lastFilter}", Tone.Lost);
    }
}
