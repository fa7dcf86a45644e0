using MesosMock.Simulation.Emulation;

namespace MesosMock.Console.Panes;

/// <summary>The emulation of tasks, agents and resources, with its ratios as sliders. Beside a
/// ratio of tasks stands how many it has hit.</summary>
internal sealed class RatiosPane : TablePane<RatioRow>
{
    private const int BarColumn = 2;

    // The indexes of the fields in the form that edits a ratio.
    private const int ValueField = 0;
    private const int DurationField = 1;
    private const int IntervalField = 2;

    private static readonly string[] MainRatios =
        ["task_failed", "task_dropped", "agent_killed", "resources_lost"];

    private readonly RatioValues _values;
    private readonly ObservedOutcomes _seen = new();
    private RatioRow[] _rows = [];
    private RatioRow[] _drawnRows = [];
    private Func<string, IReadOnlyList<string>> _wrap = text => [text];

    public RatiosPane(ConsoleSources sources)
        : base('6', "Ratios", targets: null)
    {
        _values = new(sources.Time);
        Columns =
        [
            new("SETTING", 28, WriteName),
            new("VALUE", 6, (row, line) => line.Add(Tone.Title, _values.TextOf(row)))
            {
                IsWide = true,
                GrowthMax = 0,
            },
            new("", 6, WriteBar) { Priority = 1 },
            new("APPLIES TO", 20, WriteScope) { IsWide = true, GrowthMax = 22, Priority = 2 },
            new("JOBS HIT", 10, WriteSeen) { Priority = 3 },
        ];
    }

    public override bool IsOnFirstScreen => true;

    public override bool NeedsManyRows => true;

    public override int DetailRows => 3;

    public override int DetailRowsMax => DetailRows;

    public override int RowsBeforeDetail => RatioRow.First.Count;

    public override string ShortDetail => Model.TrySelected(out var row) ? DescribeEffect(row) : "";

    protected override bool IsPlain => true;

    protected override IReadOnlyList<TableColumn<RatioRow>> Columns { get; }

    protected override Placeholder EmptyText => new(NoDataText);

    public override void Watch(ObservedView view) => _seen.Watch(view);

    /// <summary>A digit opens a pane, so the frame says how to type a value.</summary>
    public override void WriteNote(TextLine line)
    {
        if (!MayAct() || !HasFocus())
        {
            return;
        }

        var steps = $"{FindKey("less")} or {FindKey("more")} to step";
        var whole = $"press {FindKey("open")} to type a value, {steps}";
        line.Add(whole.Length <= line.Room ? whole : $"press {steps}");
    }

    public override void FitRows(int width, Func<string, int, IReadOnlyList<string>> wrap) =>
        _drawnRows = _rows;

    public override int FindDrawnRow(int place) =>
        place < _drawnRows.Length ? Array.IndexOf(_rows, _drawnRows[place]) : place;

    public override void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap) =>
        _wrap = text => wrap(text, width);

    public override void Point(int place, int column, double share, ConsoleContext context)
    {
        var row = _rows[place];
        if (column == BarColumn && _values.ShareOf(row) is not null)
        {
            _values.Set(row, (int)Math.Round(share * 100) * RatioShares.Percent, context);
        }
    }

    public override IEnumerable<KeyBinding> CreateGlobalBindings(PaneDeck deck) =>
        [CreateFailureBinding() with { TakesOnlyFreeKeys = true }];

    public KeyBinding CreateFailureBinding() =>
        new("ratio", "R", "sets the ratio of tasks that fail", AskForFailures);

    private void AskForFailures(ConsoleContext context)
    {
        if (context.View is { } view)
        {
            Update(view);
            OpenForm(RatioRow.Shares[0], ValueField, context);
        }
    }

    protected override IReadOnlyList<RatioRow> RowsOf(ObservedView view)
    {
        _values.Update(view);
        _rows = HasFocus() ? [.. RatioRow.All] : [.. RatioRow.All.OrderBy(RankBesideBoard)];
        return _rows;
    }

    /// <summary>Beside the board, few rows are in sight: those that act, and then one for each kind
    /// of failure.</summary>
    private int RankBesideBoard(RatioRow row)
    {
        if (_values.ShareOf(row) > 0 || _values.TemporaryOf(row) is not null)
        {
            return 0;
        }

        return MainRatios.Contains(row.Key) ? 1 : 2;
    }

    protected override string IdOf(RatioRow row) => row.Name;

    protected override bool WriteDetail(RatioRow row, int index, TextLine line)
    {
        var parts = _wrap(DescribeEffect(row));
        line.Add(index < parts.Count ? parts[index] : "");
        return index < parts.Count;
    }

    protected override void Select(int place, ConsoleContext context)
    {
        _values.Leave();
        Model.Select(place);
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter", "asks for a value, permanent or temporary",
            OnRow((row, context) => OpenForm(row, ValueField, context))),
        new("less", "Left h", "subtracts 1% or 1 s; turns a switch off", Step(tenths: -10)),
        new("more", "Right l", "adds 1% or 1 s; turns a switch on", Step(tenths: 10)),
        KeyBinding.InMenu("presets", "", 'p', "applies a preset: calm, flaky or storm",
            OpenPresets),
        KeyBinding.InMenu("zero", "Delete", '0', "sets the value to 0 or off",
            OnRow(_values.Clear)),
        KeyBinding.InMenu("reset", "", 'r', "resets all values to the configuration", context =>
        {
            _values.Leave();
            context.Act("ratio reset");
        }),
        new("write", "w", "saves the permanent values to the configuration file",
            context => context.Act("ratio save")),
        KeyBinding.Rare("much-less", "Shift-Left", "subtracts 10% or 10 s", Step(tenths: -100)),
        KeyBinding.Rare("much-more", "Shift-Right", "adds 10% or 10 s", Step(tenths: 100)),
        KeyBinding.Rare("little-less", "<", "subtracts 0.1% or 0.1 s", Step(tenths: -1)),
        KeyBinding.Rare("little-more", ">", "adds 0.1% or 0.1 s", Step(tenths: 1)),
        KeyBinding.InMenu("for-a-time", "t", 't', "sets the value for a limited time",
            OnRow((row, context) => OpenForm(row, DurationField, context))),
        KeyBinding.InMenu("only", "", 'o', "sets this ratio to 100%, less the locked ones",
            OnShare(GiveAll)),
        KeyBinding.InMenu("even", "=", '=', "makes all unlocked ratios equal, including FINISHED",
            OnShare((_, context) => Set(RatioShares.Even(_values.Shares, _values.Locks), context))),
        KeyBinding.InMenu("raise", "+", '+', "adds 1%; if the sum is 100%, the other ratios shrink",
            OnShare(Raise)),
        KeyBinding.InMenu("lock", "L", 'l',
            "locks or unlocks the ratio; other changes leave a locked one alone",
            OnShare((row, _) => _values.ToggleLock(row))),
    ];

    private Action<ConsoleContext> Step(int tenths) =>
        OnRow((row, context) => _values.Step(row, tenths, context));

    private Action<ConsoleContext> OnShare(Action<RatioRow, ConsoleContext> run) =>
        OnRow((row, context) =>
        {
            if (!row.IsShare)
            {
                context.Notify("only the six ratios of task outcomes share 100%", Tone.Lost);
                return;
            }

            run(row, context);
        });

    private void OpenPresets(ConsoleContext context)
    {
        if (View is not null)
        {
            var entries = RatioPreset.All.Select(preset => EntryOf(preset, context));
            const string Note = "Press a letter to set all ratios of tasks.";
            context.Open(new Menu("presets", Note, [.. entries]));
        }
    }

    private MenuEntry EntryOf(RatioPreset preset, ConsoleContext context)
    {
        return new(preset.Letter, preset.Name, SetAll) { Note = preset.Note };

        void SetAll()
        {
            context.Remark = preset.Name;
            _values.Set(preset.Values, context);
        }
    }

    private void Raise(RatioRow row, ConsoleContext context)
    {
        var next = RatioShares.Raise(
            _values.Shares, _values.Locks, Model.Selected, RatioShares.Percent);
        Set(next, context);
    }

    private void GiveAll(RatioRow row, ConsoleContext context)
    {
        var next = RatioShares.Only(_values.Shares, _values.Locks, Model.Selected);
        context.Remark = next[Model.Selected] == RatioShares.Whole
            ? $"all tasks get {row.ShortName} now"
            : $"{row.ShortName} takes everything that is not locked";
        Set(next, context);
    }

    private void Set(int[] shares, ConsoleContext context) =>
        _values.Set(RatioRow.Shares.Zip(shares), context);

    private void OpenForm(RatioRow row, int first, ConsoleContext context)
    {
        // Only the key for a time turns the last change into a temporary one.
        if (first != DurationField)
        {
            _values.Leave();
        }

        var value = _values.TextOf(row);
        var duration = first == DurationField ? "30s" : "";
        var span = $"such as 30s or 5m, then back to {_values.LastingOf(row)}";
        List<FormField> fields =
            [CreateValueField(row, value), new("duration (empty: no end)", span, duration)];
        if (_values.IntervalOf(row) is { } every)
        {
            var help = "how often the ratio also hits the running services; empty: only jobs";
            fields.Add(new("repeat on services every", help, every));
        }

        context.Open(new Form($"{row.Meaning} · now {value}", [.. fields], Submit)
        {
            First = first,
        });

        void Submit(IReadOnlyList<string> texts)
        {
            var interval = texts.ElementAtOrDefault(IntervalField) ?? "";
            _values.Type(row, texts[ValueField], texts[DurationField], interval, context);
        }
    }

    private FormField CreateValueField(RatioRow row, string value) => _values.ValueOf(row) switch
    {
        RatioValue.Share => new("ratio in percent", "from 0 to 100", value.TrimEnd('%')),
        RatioValue.Switch => new("on or off", "on or off", value),
        RatioValue.Amount { IsWhole: true } => new("number", "a whole number", value),
        RatioValue.Amount => new("amount", "a number; 0 for all that is offered", value),
        _ when row.IsInterval => new("interval", "10s, 5m", value),
        _ => new("delay", "2s, 500ms, 5s +- 2s, uniform(1s,9s), exp(mean=10s)", value),
    };

    private string DescribeEffect(RatioRow row)
    {
        if (_values.LacksCapacity(row))
        {
            return $"{row.Effect} It {FiniteCapacity.Needed}.";
        }

        return row.Effect;
    }

    private void WriteName(RatioRow row, TextLine line)
    {
        line.Add(_values.LacksCapacity(row) ? Tone.Dim : Tone.Text, row.Name);
        if (_values.IsLocked(row))
        {
            line.Add(Tone.Key, " locked");
        }
    }

    private void WriteBar(RatioRow row, TextLine line)
    {
        if (_values.ShareOf(row) is { } share)
        {
            line.AddBar(line.Room, share, Tone.Graph);
        }
    }

    /// <summary>Says what a value applies to, and when a temporary one ends. A ratio of 0 says what
    /// it would hit.</summary>
    private void WriteScope(RatioRow row, TextLine line)
    {
        if (_values.TemporaryOf(row) is { } held && View is { } view)
        {
            line.Add(Tone.Changing, $"{SpanText.Countdown(held.Until - view.Now)} left, then ")
                .Add(SettingText.TextOf(held.Lasting));
        }
        else if (_values.ActiveIntervalOf(row) is { Length: > 0 } ofServices)
        {
            line.Add(Tone.Text, $"all tasks, every {ofServices}");
        }
        else if (_values.ShareOf(row) > 0)
        {
            var every = row.Interval is { } interval ? $", every {_values.ValueOf(interval)}" : "";
            line.Add(Tone.Text, row.Whole + every);
        }
        else
        {
            line.Add(Tone.Dim, SubjectOf(row));
        }
    }

    private string SubjectOf(RatioRow row) => EmulationSettings.Find(row.Key) switch
    {
        _ when _values.IntervalOf(row) is { Length: > 0 } => "all tasks",
        _ when row.Whole is not "" => row.Whole,
        { IsOfAgents: true } => "agents",
        { IsOfResources: true } => "resources",
        _ => "tasks",
    };

    private void WriteSeen(RatioRow row, TextLine line)
    {
        if (row.State is { } state && _seen.Total > 0 && _values.ShareOf(row) > 0)
        {
            line.Add(Tone.Text, $"{_seen.CountOf(state):N0} of {_seen.Total:N0}");
        }
    }
}
