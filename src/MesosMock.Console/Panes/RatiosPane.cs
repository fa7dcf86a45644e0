using MesosMock.Simulation.Master;

namespace MesosMock.Console.Panes;

/// <summary>The emulation of tasks, agents and resources, with its ratios as sliders. The observed
/// outcomes of tasks stand beside the configured ones.</summary>
internal sealed class RatiosPane : TablePane<RatioRow>
{
    private const int BarColumn = 2;

    // The indexes of the fields in the form that edits a ratio.
    private const int ValueField = 0;
    private const int DurationField = 1;
    private const int IntervalField = 2;

    private readonly RatioValues _values;
    private readonly ObservedOutcomes _seen = new();
    private RatioRow[] _rows = [];
    private Func<string, IReadOnlyList<string>> _wrap = text => [text];

    public RatiosPane(ConsoleSources sources)
        : base('6', "Ratios", targets: null)
    {
        _values = new(sources.Time);
        Columns =
        [
            new("OF", 9, WriteGroup) { Priority = 1 },
            new("SETTING", 21, WriteName),
            new("", 8, WriteBar) { IsWide = true, Priority = 1 },
            new("TIME", 16, WriteTime) { IsRight = true, Priority = 2 },
            new("SEEN%", 6, (row, line) => WritePercent(SeenOf(row), Tone.Dim, line))
            {
                IsRight = true,
                Priority = 1,
            },
            new("SET%", 6, (row, line) => WritePercent(_values.ShareOf(row), Tone.Title, line))
            {
                IsRight = true,
            },
        ];
    }

    public override int DetailRows => 3;

    public override int DetailRowsMax => DetailRows;

    protected override bool IsPlain => true;

    protected override IReadOnlyList<TableColumn<RatioRow>> Columns { get; }

    protected override Placeholder EmptyText => new(NoDataText);

    public override void Watch(ClusterView view) => _seen.Watch(view);

    /// <summary>Names the groups that have rows out of sight.</summary>
    public override void WriteNote(TextLine line)
    {
        var above = NamesOf(_rows.Take(Model.Top));
        var below = NamesOf(_rows.Skip(Model.Top + Model.PageSize));
        line.Add(above is "" ? "" : $"▲ {above}  ").Add(below is "" ? "" : $"▼ {below}");

        static string NamesOf(IEnumerable<RatioRow> rows) =>
            string.Join(", ", rows.Select(row => row.Group.Name).Distinct());
    }

    public override void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap) =>
        _wrap = text => wrap(text, width);

    public override void Point(int place, int column, double share, ConsoleContext context)
    {
        var row = _rows[place];
        if (column == BarColumn && row != RatioRow.Rest && _values.ShareOf(row) is not null)
        {
            _values.Set(row, (int)Math.Round(share * 100) * RatioShares.Percent, context);
        }
    }

    public override IEnumerable<KeyBinding> CreateGlobalBindings(PaneDeck deck) =>
        [CreateFailureBinding() with { TakesOnlyFreeKeys = true }];

    public KeyBinding CreateFailureBinding() =>
        new("ratio", "R", "ratio", "sets the share of tasks that fail", AskForFailures);

    private void AskForFailures(ConsoleContext context)
    {
        if (context.View is { } view)
        {
            Update(view);
            OpenForm(RatioRow.Shares[0], ValueField, context, ServiceRatio.UsualInterval);
        }
    }

    protected override IReadOnlyList<RatioRow> RowsOf(ClusterView view)
    {
        _values.Update(view);
        _rows = [.. RatioRow.All.Where(IsKnown)];
        return _rows;

        bool IsKnown(RatioRow row) => row == RatioRow.Rest || _values.ValueOf(row) is not null;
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
        new("open", "Enter", "type", "asks for a value, permanent or temporary",
            OnRow((row, context) => OpenForm(row, ValueField, context))),
        new("less", "Left h", "-1", "subtracts 1% or 1 s; turns a switch off", Step(tenths: -10)),
        new("more", "Right l", "+1", "adds 1% or 1 s; turns a switch on", Step(tenths: 10)),
        KeyBinding.InMenu("presets", "", 'p', "applies a preset: calm, flaky or storm",
            OpenPresets),
        KeyBinding.InMenu("zero", "Delete", '0', "sets the value to 0 or off",
            OnValue(_values.Clear)),
        KeyBinding.InMenu("reset", "", 'r', "resets all values to the configuration", context =>
        {
            _values.Leave();
            context.Act("ratio reset");
        }),
        new("write", "w", "write", "saves the permanent values to the configuration file",
            context => context.Act("ratio save")),
        KeyBinding.Rare("much-less", "Shift-Left", "subtracts 10% or 10 s", Step(tenths: -100)),
        KeyBinding.Rare("much-more", "Shift-Right", "adds 10% or 10 s", Step(tenths: 100)),
        KeyBinding.Rare("little-less", "<", "subtracts 0.1% or 0.1 s", Step(tenths: -1)),
        KeyBinding.Rare("little-more", ">", "adds 0.1% or 0.1 s", Step(tenths: 1)),
        KeyBinding.InMenu("for-a-time", "t", 't', "sets the value for a limited time",
            OnRow((row, context) => OpenForm(row, DurationField, context))),
        KeyBinding.InMenu("only", "", 'o', "gives this ratio the whole unlocked share",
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
        OnValue((row, context) => _values.Step(row, tenths, context));

    private Action<ConsoleContext> OnValue(Action<RatioRow, ConsoleContext> run) =>
        OnRow((row, context) =>
        {
            if (row == RatioRow.Rest)
            {
                RefuseRest(context);
                return;
            }

            run(row, context);
        });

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
            context.Open(new Menu("presets", "sets all ratios at once", [.. entries]));
        }
    }

    private MenuEntry EntryOf(RatioPreset preset, ConsoleContext context) =>
        new(preset.Letter, preset.Name, () => _values.Set(preset.Values, context))
        {
            Note = preset.Note,
        };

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
            ? $"all tasks end {row.Name} now"
            : $"{row.Name} takes everything that is not locked";
        Set(next, context);
    }

    private void Set(int[] shares, ConsoleContext context) =>
        _values.Set(RatioRow.Shares.Zip(shares), context);

    private static void RefuseRest(ConsoleContext context) =>
        context.Notify("FINISHED is the remainder of the other ratios", Tone.Lost);

    private void OpenForm(RatioRow row, int first, ConsoleContext context, string usualEvery = "")
    {
        if (row == RatioRow.Rest)
        {
            RefuseRest(context);
            return;
        }

        var value = _values.TextOf(row);
        var unit = _values.ShareOf(row) is null ? "" : "%";
        var duration = first == DurationField ? "30s" : "";
        var span = $"how long: 30s, 5m; then back to {_values.LastingOf(row)}{unit}; "
            + "empty: permanent";
        List<FormField> fields = [CreateValueField(row, value), new("duration", span, duration)];
        if (_values.IntervalOf(row) is { } every)
        {
            var help = "how often it also ends that share of the running services; empty: never";
            fields.Add(new("hit services every", help, every.Length > 0 ? every : usualEvery));
        }

        var title = $"{row.Meaning} · now {value}{unit}";
        context.Open(new Form(title, [.. fields], Submit) { First = first });

        void Submit(IReadOnlyList<string> texts)
        {
            var interval = texts.ElementAtOrDefault(IntervalField) ?? "";
            _values.Type(row, texts[ValueField], texts[DurationField], interval, context);
        }
    }

    private FormField CreateValueField(RatioRow row, string value) => _values.ValueOf(row) switch
    {
        RatioValue.Share => new("share in percent", "from 0 to 100", value),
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

        if (SeenOf(row) is not { } seen)
        {
            return row.Effect;
        }

        var count = Math.Round(seen * _seen.Total);
        return $"{row.Effect} Seen since the last change (┃): {count:N0} of {_seen.Total:N0}.";
    }

    /// <summary>A group's name stands in its first row that is in sight.</summary>
    private void WriteGroup(RatioRow row, TextLine line)
    {
        var place = Array.IndexOf(_rows, row);
        if (place <= Model.Top || _rows[place - 1].Group != row.Group)
        {
            line.Add(Tone.Accent, row.Group.Name);
        }
        else
        {
            line.Add(Tone.Dim, "│");
        }
    }

    private void WriteName(RatioRow row, TextLine line)
    {
        line.Add(_values.LacksCapacity(row) ? Tone.Dim : Tone.Text, row.Name);
        if (_values.IsLocked(row))
        {
            line.Add(Tone.Key, " lock");
        }
    }

    private void WriteBar(RatioRow row, TextLine line)
    {
        if (_values.ShareOf(row) is { } share)
        {
            line.AddBar(line.Room, share, Tone.Graph, SeenOf(row));
        }
        else
        {
            line.Add(Tone.Title, _values.TextOf(row));
        }
    }

    private static void WritePercent(double? share, Tone tone, TextLine line)
    {
        if (share is { } value)
        {
            line.In(tone).Add(value * 100, "0.00");
        }
    }

    private void WriteTime(RatioRow row, TextLine line)
    {
        if (_values.TemporaryOf(row) is { } held && View is { } view)
        {
            line.In(Tone.Changing).AddTime(held.Until - view.Now).Add(" → ")
                .Add(RatioValues.TextOf(held.Lasting));
        }
        else if (row.Interval is { } interval && _values.ValueOf(interval) is { } every)
        {
            line.Add(Tone.Dim, $"every {every}");
        }
        else if (row == _rows.ElementAtOrDefault(Model.Selected) && row != RatioRow.Rest)
        {
            // A digit opens a pane, so the row says how to type a value.
            line.Add(Tone.Key, FindKey("open")).Add(Tone.Text, " edits");
        }
    }

    private double? SeenOf(RatioRow row) =>
        row.State is { } end && _seen.Total > 0 ? _seen.ShareOf(end) : null;
}
