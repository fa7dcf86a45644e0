using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>A pane with a list. A subclass defines rows and columns; this class adds selection,
/// marks, filter, sorting, details and the menu of actions.</summary>
internal abstract class TablePane<TRow>(
    char number, string title, TargetKind? targets, TimeProvider time)
    : Pane(number, title, targets)
{
    /// <summary>Text of a list before the first snapshot; the title says why none comes.</summary>
    protected const string NothingYet = "no data from the server yet";

    private TableModel<TRow>? _model;
    private bool _isPaused;
    private string _lastFilter = "";

    public override ITableModel Table => Model;

    public override string? Filter => IsPlain ? null : Model.Query.Filter;

    public override string FilterProblem => Model.FilterProblem;

    public override int HiddenMarks => Model.HiddenMarks;

    public override string Nothing => Model.Total > 0 ? NothingMatches : NothingThere;

    public override string? SelectedSelector =>
        Targets is not null && Model.TrySelected(out var row)
            ? ChaosRequest.SelectorOf(Noun, Name([row]))
            : null;

    public override string? MarkedSelector => Targets is not null && Model.Marks > 0
        ? ChaosRequest.SelectorOf(Noun, TargetKeys())
        : null;

    /// <summary>Whether the rows are fixed figures, without marks, filter and sorting.</summary>
    protected virtual bool IsPlain => false;

    /// <summary>The columns; read once.</summary>
    protected abstract IReadOnlyList<TableColumn<TRow>> Columns { get; }

    protected ClusterView? View { get; private set; }

    protected TableModel<TRow> Model => _model ??= new(Columns, KeyOf, time);

    /// <summary>Describes rows that are missing in the list; empty if there are none.</summary>
    protected virtual string Absent => "";

    /// <summary>Number of new rows since the pane was paused; 0 if not counted.</summary>
    protected virtual long Newer => 0;

    protected abstract string NothingThere { get; }

    /// <summary>Text of the list if no row matches the filter.</summary>
    protected virtual string NothingMatches => "nothing matches the filter; Esc clears it";

    private bool IsFollowing => Follows && Model.IsAtEnd;

    private string Noun => Targets?.ToString().ToLowerInvariant() ?? "";

    public override void Update(ClusterView view)
    {
        // A pane that was paused before the first snapshot still shows that one.
        if (!_isPaused || View is null)
        {
            View = view;
            Show(RowsOf(view));
        }
    }

    public override TimeSpan TakeCost() => Model.TakeCost();

    public override void Enter() => Model.ForgetLost();

    public override void UseFilter(string filter)
    {
        _lastFilter = filter.Length > 0 ? filter : _lastFilter;
        Model.Ask(Model.Query with { Filter = filter });
        Follow();
    }

    public override string CompleteFilter() =>
        TableFilter<TRow>.Complete(Columns, Model.Query.Filter);

    public override void WriteNote(TextLine line) => TableNote.Write(
        line, Model, Absent, _isPaused, IsFollowing, _isPaused ? Newer : 0);

    public override void WriteDetailTitle(TextLine line)
    {
        if (Model.TrySelected(out var row))
        {
            WriteTitle(row, line);
        }
    }

    public override bool WriteDetail(int index, TextLine line) =>
        Model.TrySelected(out var row) && WriteDetail(row, index, line);

    public override bool Press(string key, ConsoleContext context)
    {
        if (IsPlain)
        {
            return PressPlain(key, context);
        }

        // Going to the newest row ends the pause.
        _isPaused &= !(Follows && key is "End" or "G");
        if (TableKeys.Move(key, Model))
        {
            context.DropNote();
            return true;
        }

        return TableKeys.TellLost(key, Model, Targets, IdOf, context)
            || PressOwn(key, context)
            || PressList(key, context)
            || PressRows(key, context);
    }

    public override void SortBy(int column)
    {
        if (!IsPlain)
        {
            Sort(Array.IndexOf([.. Columns.Select(one => one.Title)], Model.Heads[column].Title));
        }
    }

    private void Sort(int column)
    {
        var query = Model.Query;
        Model.Ask(query with
        {
            SortColumn = column,
            IsDescending = column == query.SortColumn && !query.IsDescending,
        });
    }

    protected string NameOf(FrameworkId framework) =>
        View?.FindFramework(framework)?.Info.Name ?? framework.Value;

    protected static TableColumn<TRow> OfNumber(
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

    /// <summary>The rows of a snapshot in their default order.</summary>
    protected abstract IReadOnlyList<TRow> RowsOf(ClusterView view);

    protected abstract string IdOf(TRow row);

    protected abstract bool WriteDetail(TRow row, int index, TextLine line);

    protected virtual void WriteTitle(TRow row, TextLine line) => line.Add(IdOf(row));

    /// <summary>The whole row as JSON for files; null if the columns contain everything.</summary>
    protected virtual string? JsonOf(TRow row) => null;

    /// <summary>The name of a row in the journal.</summary>
    protected virtual string ExplainedBy(TRow row) => IdOf(row);

    /// <summary>What the linter has found about a row.</summary>
    protected virtual IEnumerable<Finding> FindingsOf(TRow row, ClusterView view) => [];

    protected virtual void Open(TRow row, ConsoleContext context) => IsDetailed = !IsDetailed;

    protected virtual bool PressOwn(string key, ConsoleContext context) => false;

    protected virtual TargetKey KeyOf(TRow row) => new(IdOf(row));

    /// <summary>The unique names of rows for selectors.</summary>
    protected virtual IReadOnlyList<TargetKey> Name(IReadOnlyList<TRow> rows) =>
        [.. rows.Select(row => new TargetKey(IdOf(row)))];

    protected IReadOnlyList<TargetKey> TargetKeys() => Name(Model.Targets());

    /// <summary>Shows other rows, even while the pane is paused.</summary>
    protected void Show(IReadOnlyList<TRow> rows)
    {
        Model.Update(rows);
        Follow();
    }

    protected bool HasTargets(ConsoleContext context, out IReadOnlyList<TargetKey> keys)
    {
        keys = TargetKeys();
        if (keys.Count == 0)
        {
            context.Say($"no {Noun} selected", Tone.Lost);
        }

        return keys.Count > 0;
    }

    /// <summary>Opens an explanation, with the findings about its row first.</summary>
    protected void Explain(TRow row, string question, string answer, ConsoleContext context)
    {
        Finding[] findings = View is { } view ? [.. FindingsOf(row, view)] : [];
        context.Open(new TextPage(question, FindingText.ListOf(findings) + answer)
        {
            ShowFindings = findings.Length > 0 ? () => ShowFindings(findings, context) : null,
        });
    }

    /// <summary>Opens the Lint pane with a filter for findings of one framework.</summary>
    protected void ShowFindings(IReadOnlyList<Finding> findings, ConsoleContext context) =>
        context.Goto($"lint /{FindingText.FilterOf(findings, View?.Lint ?? LintView.Off)}");

    private TableText<TRow> TextOf(IReadOnlyList<TRow> rows) => new(Columns, rows, IdOf, JsonOf);

    private void Follow()
    {
        if (IsFollowing)
        {
            Model.Select(Model.Count);
        }
    }

    private bool PressPlain(string key, ConsoleContext context)
    {
        if (PressOwn(key, context))
        {
            return true;
        }

        if (KeyNames.PlaceOf(key, Model.Selected, Model.PageSize, Model.Count) is { } place)
        {
            Model.Select(place);
            return true;
        }

        if (key == "Enter" && Model.TrySelected(out var row))
        {
            Open(row, context);
            return true;
        }

        return false;
    }

    private bool PressList(string key, ConsoleContext context)
    {
        switch (key)
        {
            case "Enter" when Model.TrySelected(out var row):
                Open(row, context);
                return true;
            case "d" or "Enter":
                IsDetailed = !IsDetailed;
                return true;
            case "Esc":
                return Back();
            case "s":
                Sort(Model.Query.SortColumn + 1 == Columns.Count
                    ? -1
                    : Model.Query.SortColumn + 1);
                return true;
            case "S":
                Model.Ask(Model.Query with { IsDescending = !Model.Query.IsDescending });
                return true;
            case "p":
                _isPaused = !_isPaused;
                return true;
            case "o":
                context.Open(TableKeys.ColumnsOf(Model, context));
                return true;
            case "n" or "N":
                TableKeys.FindNext(Model, _lastFilter, key == "n" ? 1 : -1, context);
                return true;
            case "w" when Model.Count > 0:
                IReadOnlyList<TRow> written = Model.Marks > 0
                    ? Model.Targets()
                    : [.. Enumerable.Range(0, Model.Count).Select(Model.RowAt)];
                context.Open(TextOf(written).FileFormOf(Title, context));
                return true;
            default:
                return false;
        }
    }

    private bool PressRows(string key, ConsoleContext context)
    {
        switch (key)
        {
            case "x" when Targets is { } kind:
                if (HasTargets(context, out var hit))
                {
                    context.Open(ChaosMenus.ForTargets(kind, hit, context));
                }

                return true;
            case "y" when Model.Targets() is { Count: > 0 } rows:
                var selector = Targets is null ? null : ChaosRequest.SelectorOf(Noun, Name(rows));
                context.Open(TextOf(rows).CopyMenuOf(selector, context));
                return true;
            case "e" when Targets is not null && Model.TrySelected(out var explained):
                var (question, answer) = JournalTrail.Explain(
                    ExplainedBy(explained), context.Sources.Journal);
                Explain(explained, question, answer, context);
                return true;
            case "." when Targets is not null:
                if (context.LastRequest is not { } last || last.Kind != Noun)
                {
                    context.Say($"no {Noun} action to repeat yet", Tone.Lost);
                }
                else if (HasTargets(context, out var again))
                {
                    context.Repeat(last with { Targets = again });
                }

                return true;
            default:
                return false;
        }
    }

    /// <summary>Closes the detail, or clears the filter or the marks, one per call.</summary>
    private bool Back()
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
}
