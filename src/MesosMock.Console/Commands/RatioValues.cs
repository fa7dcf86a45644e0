namespace MesosMock.Console.Commands;

/// <summary>Current values of ratios, delays and switches, including requested changes, and the
/// lines that set them.</summary>
internal sealed class RatioValues(TimeProvider time)
{
    private const int Whole = RatioShares.Whole;

    // How long an edited ratio may take to reach the cluster. Meanwhile a stale snapshot must not
    // revert it on the screen.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, RatioValue> _values = [];
    private readonly HashSet<RatioRow> _locked = [];

    // The values that the ratios had before the user began to edit the selected row.
    private readonly Dictionary<string, RatioValue> _valuesBeforeEdit = [];
    private ObservedView? _view;
    private long? _changeSentAt;

    // The setting whose typed value no snapshot has shown yet; null for none.
    private string? _typedKey;

    /// <summary>The six ratios that share 100%, as integers.</summary>
    public int[] Shares => [.. RatioRow.Shares.Select(WholeOf)];

    /// <summary>Which of the six ratios are locked, so that changing the others does not affect
    /// them.</summary>
    public bool[] Locks => [.. RatioRow.Shares.Select(_locked.Contains)];

    /// <summary>The ratio of a row from 0 to 1; null for a delay or a switch.</summary>
    public double? ShareOf(RatioRow row) =>
        _values.GetValueOrDefault(row.Key) is RatioValue.Share share ? share.Value : null;

    /// <summary>The ratio of a row as an integer, where <see cref="Whole"/> is 100%.</summary>
    public int WholeOf(RatioRow row) => (int)Math.Round((ShareOf(row) ?? 0) * Whole);

    public string TextOf(RatioRow row) => SettingText.TextOf(_values[row.Key]);

    /// <summary>A row's value; null before the first snapshot.</summary>
    public RatioValue? ValueOf(RatioRow row) => _values.GetValueOrDefault(row.Key);

    public void Update(ObservedView view)
    {
        _view = view;
        var awaitsAnswer = _changeSentAt is { } sent && time.GetElapsedTime(sent) <= AnswerTime;
        if (!awaitsAnswer)
        {
            foreach (var (key, value) in view.RatioValues)
            {
                if (_values.GetValueOrDefault(key) != value)
                {
                    OnChanged(key);
                }

                _values[key] = value;
            }
        }
    }

    /// <summary>Ends the edit, so that a later value for a time returns to the present one.
    /// </summary>
    public void Leave() => _valuesBeforeEdit.Clear();

    /// <summary>Whether a row's setting needs finite capacity, while the cluster's capacity is
    /// infinite.</summary>
    public bool LacksCapacity(RatioRow row) =>
        row.IsOfResources && _view?.Options.Capacity == CapacityMode.Infinite;

    public bool IsLocked(RatioRow row) => _locked.Contains(row);

    public void ToggleLock(RatioRow row)
    {
        if (!_locked.Remove(row))
        {
            _locked.Add(row);
        }
    }

    /// <summary>The temporary value of a ratio row, and the value that follows it; null if there is
    /// none.</summary>
    public TemporaryRatio? TemporaryOf(RatioRow row)
    {
        if (_view is null)
        {
            return null;
        }

        foreach (var ratio in _view.TemporaryRatios)
        {
            if (ratio.Name == row.Key)
            {
                return ratio;
            }
        }

        return null;
    }

    /// <summary>How often a ratio hits running services now; empty if it does not.</summary>
    public string ActiveIntervalOf(RatioRow row) => TextOf(FindServiceRatio(row)?.Every);

    /// <summary>How often a ratio hits running services after an edit; empty if it does not, and
    /// null if it cannot.</summary>
    public string? IntervalOf(RatioRow row) =>
        FindServiceRatio(row) is { } found ? TextOf(found.Kept) : null;

    /// <summary>The permanent value that a ratio gets when its temporary value expires.</summary>
    public string LastingOf(RatioRow row) =>
        SettingText.TextOf(TemporaryOf(row)?.Lasting ?? BeforeOf(row));

    /// <summary>Changes a value by tenths of a percent, of a second or of the row's step; turns a
    /// switch on or off.</summary>
    public void Step(RatioRow row, int tenths, ConsoleContext context)
    {
        switch (_values[row.Key])
        {
            case RatioValue.Share:
                var change = tenths * RatioShares.Percent / 10;
                Set(row, WholeOf(row) + change, context);
                break;
            case RatioValue.Switch:
                SetValue(row, new RatioValue.Switch(tenths > 0), context);
                break;
            case RatioValue.Delay { Value: { IsConstant: true } delay }:
                var current = delay.Sample(0);
                var addedTicks = tenths * TimeSpan.TicksPerSecond / 10;
                var ticks = current.Ticks + addedTicks;
                SetTime(row, Math.Clamp(ticks, 0, DurationText.Max.Ticks), context);
                break;
            case RatioValue.Amount amount:
                var steps = amount.IsWhole && Math.Abs(tenths) < 10 ? tenths : tenths / 10.0;
                var next = Math.Round(amount.Value + (steps * row.Step), digits: 3);
                SetValue(row, amount with { Value = Math.Max(0, next) }, context);
                break;
            default:
                var key = context.KeyOf("open", context.PaneBindings());
                context.Notify($"press {key} to type a random delay", Tone.Lost);
                break;
        }
    }

    /// <summary>Sets a value to 0 or off.</summary>
    public void Clear(RatioRow row, ConsoleContext context)
    {
        switch (_values[row.Key])
        {
            case RatioValue.Share:
                SetValue(row, new RatioValue.Share(0), context);
                break;
            case RatioValue.Switch:
                SetValue(row, new RatioValue.Switch(false), context);
                break;
            case RatioValue.Amount amount:
                SetValue(row, amount with { Value = 0 }, context);
                break;
            default:
                SetTime(row, ticks: 0, context);
                break;
        }
    }

    /// <summary>Sets a ratio, capped at 100% minus the other ratios.</summary>
    public void Set(RatioRow row, int value, ConsoleContext context)
    {
        var takenByOthers = row.CompetingRatios.Sum(WholeOf);
        var raise = context.KeyOf("raise", context.PaneBindings());
        var hint = row.IsShare ? $"press {raise} to take from the others" : "lower another first";
        var room = Whole - takenByOthers;
        var fitting = Math.Clamp(value, 0, room);
        var isAtLimit = WholeOf(row) == room;
        if (value > room && isAtLimit)
        {
            context.Notify($"the ratios add up to 100%; {hint}", Tone.Lost);
            return;
        }

        context.Remark = fitting < value ? $"limited to what was left; {hint}" : "";
        var share = ToShare(fitting);
        if (share != _values[row.Key] || AddsServices(row, share))
        {
            Act([(row, share)], context);
        }
    }

    public void Set(IEnumerable<(RatioRow Row, int Value)> values, ConsoleContext context)
    {
        var changed = values
            .Where(one => one.Value != WholeOf(one.Row)
                || AddsServices(one.Row, ToShare(one.Value)))
            .ToArray();
        if (changed.Length == 0)
        {
            context.Notify("no change", Tone.Lost);
            return;
        }

        Act([.. changed.Select(change => (change.Row, ToShare(change.Value)))], context);
    }

    /// <summary>Sets a typed value, permanently or for a time. The time may follow a value:
    /// <c>50 for 30s</c>.</summary>
    public void Type(RatioRow row, string text, string span, string every, ConsoleContext context)
    {
        var space = span.LastIndexOf(' ');
        var spanHasOwnValue = space > 0;
        if (spanHasOwnValue)
        {
            var ownValue = span[..space].Replace(" for", "", StringComparison.Ordinal);
            var duration = span[(space + 1)..];
            SetFromText(row, ownValue, duration, every, context);
        }
        else
        {
            SetFromText(row, text, span, every, context);
        }
    }

    /// <summary>A value that ends by itself must not become the one to return to.</summary>
    private void BeginEdit(RatioRow row) =>
        _valuesBeforeEdit.TryAdd(row.Key, TemporaryOf(row)?.Lasting ?? _values[row.Key]);

    /// <summary>An undo, a timer or another user ends the edit.</summary>
    private void OnChanged(string key)
    {
        if (key == _typedKey)
        {
            _typedKey = null;
        }
        else
        {
            _valuesBeforeEdit.Remove(key);
        }
    }

    /// <summary>Whether a value repeats a ratio of the file that spares the services.</summary>
    private bool AddsServices(RatioRow row, RatioValue value) =>
        value is RatioValue.Share { Value: > 0 }
        && value == _values[row.Key]
        && FindServiceRatio(row) is { Every: null, Kept: not null };

    private static string TextOf(TimeSpan? interval) =>
        interval is { } every ? DurationText.Format(every) : "";

    private ServiceRatio? FindServiceRatio(RatioRow row) =>
        _view?.ServiceRatios.FirstOrDefault(ratio => ratio.Name == row.Key);

    private void SetFromText(
        RatioRow row, string text, string span, string every, ConsoleContext context)
    {
        if (_values[row.Key] is RatioValue.Share)
        {
            if (!RatioText.TryParse(text.TrimEnd('%') + "%", out var share))
            {
                context.Refuse($"{text} is not a percentage");
                return;
            }

            var value = (int)Math.Round(share * Whole);
            if (span.Length == 0 && every == (IntervalOf(row) ?? ""))
            {
                Set(row, value, context);
                return;
            }

            text = ToShare(value).ToString();
        }

        var line = ActionRequest.ToLine("ratio set", targets: null, [new(row.Key, text)]);
        if (span.Length > 0)
        {
            // When the temporary ratio expires, restore the value that it had before the user began
            // to edit this row.
            line += $" for {span}";
            var before = BeforeOf(row);
            if (before != _values[row.Key])
            {
                var thenPair = KeyValuePair.Create("then", before.ToString());
                line += ActionRequest.ToLine(action: "", targets: null, [thenPair]);
            }
        }

        BeginEdit(row);
        _typedKey = row.Key;
        context.Act(line + EveryOption(row, every));
    }

    /// <summary>The option for an interval as the form has it; empty for the usual one.</summary>
    private string EveryOption(RatioRow row, string? every)
    {
        if (every is null || FindServiceRatio(row) is not { } ratio || every == TextOf(ratio.Usual))
        {
            return "";
        }

        return $" --every {ActionLexer.Quote(every is "" ? ParameterValues.Never : every)}";
    }

    private static RatioValue.Share ToShare(int value) => new(value / (double)Whole);

    private RatioValue BeforeOf(RatioRow row) =>
        _valuesBeforeEdit.GetValueOrDefault(row.Key, _values[row.Key]);

    private void SetTime(RatioRow row, long ticks, ConsoleContext context)
    {
        if (ticks == 0 && row.IsInterval)
        {
            context.Notify("an interval must be above 0; a ratio of 0 turns it off", Tone.Lost);
            return;
        }

        var delay = DurationDistribution.Constant(TimeSpan.FromTicks(ticks));
        SetValue(row, new RatioValue.Delay(delay), context);
    }

    private void SetValue(RatioRow row, RatioValue value, ConsoleContext context)
    {
        if (value != _values[row.Key])
        {
            Act([(row, value)], context);
        }
    }

    private void Act((RatioRow Row, RatioValue Value)[] changes, ConsoleContext context)
    {
        // Without an interval, a line with the file's value would change nothing.
        var addedInterval = changes.Where(change => AddsServices(change.Row, change.Value))
            .Select(change => $" --every {IntervalOf(change.Row)}")
            .FirstOrDefault();
        if (!context.IsReadOnly && !changes.Any(change => LacksCapacity(change.Row)))
        {
            foreach (var (row, value) in changes)
            {
                BeginEdit(row);
                _values[row.Key] = value;
                _changeSentAt = time.GetTimestamp();
            }
        }

        var pairs = changes.Select(
            change => KeyValuePair.Create(change.Row.Key, change.Value.ToString()));
        var hitting = changes.Where(change => change.Value is RatioValue.Share { Value: > 0 });
        var keptInterval = hitting.Select(change => EveryOption(change.Row, IntervalOf(change.Row)))
            .FirstOrDefault(option => option is not "");
        var line = ActionRequest.ToLine("ratio set", targets: null, pairs);
        context.Act(line + (addedInterval ?? keptInterval));
    }
}
