using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>Current values of ratios, delays and switches, including requested changes, and the
/// lines that set them.</summary>
internal sealed class RatioValues(TimeProvider time)
{
    private const int Whole = RatioShares.Whole;

    // A change needs some time to arrive: an older snapshot must not revert it on the screen.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, RatioValue> _values = [];
    private readonly HashSet<RatioRow> _locked = [];

    // The values before the changes since the row was selected.
    private readonly Dictionary<string, RatioValue> _valuesBeforeEdit = [];
    private ClusterView? _view;
    private long? _changeSentAt;

    /// <summary>The six ratios that share 100%, as integers.</summary>
    public int[] Shares => [.. RatioRow.Shares.Select(WholeOf)];

    /// <summary>Which of the six are locked against changes of the others.</summary>
    public bool[] Locks => [.. RatioRow.Shares.Select(_locked.Contains)];

    /// <summary>The ratio of a row from 0 to 1; null for a delay or a switch.</summary>
    public double? ShareOf(RatioRow row)
    {
        if (row == RatioRow.Rest)
        {
            var remaining = Whole - Shares.Sum();
            return remaining / (double)Whole;
        }

        return _values.GetValueOrDefault(row.Key) is RatioValue.Share share ? share.Value : null;
    }

    /// <summary>The ratio of a row as an integer, where <see cref="Whole"/> is 100%.</summary>
    public int WholeOf(RatioRow row) => (int)Math.Round((ShareOf(row) ?? 0) * Whole);

    public string TextOf(RatioRow row) => TextOf(_values[row.Key]);

    /// <summary>A value for display; ratios in percent.</summary>
    public static string TextOf(RatioValue value) => value switch
    {
        RatioValue.Share share => $"{share.Value * 100:0.00}",
        RatioValue.Switch { IsOn: var isOn } => isOn ? "on" : "off",
        _ => value.ToString(),
    };

    public bool IsSwitch(RatioRow row) => _values[row.Key] is RatioValue.Switch;

    public void Update(ClusterView view)
    {
        _view = view;
        var awaitsAnswer = _changeSentAt is { } sent && time.GetElapsedTime(sent) <= AnswerTime;
        if (!awaitsAnswer)
        {
            foreach (var (key, value) in view.RatioValues)
            {
                _values[key] = value;
            }
        }
    }

    /// <summary>Forgets the earlier values, because another row is selected.</summary>
    public void Leave() => _valuesBeforeEdit.Clear();

    public bool IsLocked(RatioRow row) => _locked.Contains(row);

    public void ToggleLock(RatioRow row)
    {
        if (!_locked.Remove(row))
        {
            _locked.Add(row);
        }
    }

    /// <summary>The temporary value of a row and its successor; null if there is none.</summary>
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

    /// <summary>How often a ratio ends running services; empty if it does not, and null if it
    /// cannot.</summary>
    public string? IntervalOf(RatioRow row)
    {
        if (_view?.ServiceRatios.FirstOrDefault(ratio => ratio.Name == row.Key) is not { } found)
        {
            return null;
        }

        return found.Every is { } every ? DurationText.Format(every) : "";
    }

    /// <summary>The permanent value that follows a temporary one.</summary>
    public string LastingOf(RatioRow row) => TextOf(TemporaryOf(row)?.Lasting ?? BeforeOf(row));

    /// <summary>Changes a value by tenths of a percent or of a second; turns a switch on or
    /// off.</summary>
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
                SetValue(row, Constant(Math.Clamp(ticks, 0, DurationText.Max.Ticks)), context);
                break;
            default:
                context.Notify("press Enter to type a random delay", Tone.Lost);
                break;
        }
    }

    /// <summary>Sets a value to 0 or off.</summary>
    public void Clear(RatioRow row, ConsoleContext context)
    {
        RatioValue zero = _values[row.Key] switch
        {
            RatioValue.Share => new RatioValue.Share(0),
            RatioValue.Switch => new RatioValue.Switch(false),
            _ => Constant(0),
        };
        SetValue(row, zero, context);
    }

    /// <summary>Sets a ratio, limited to what the others leave of 100%.</summary>
    public void Set(RatioRow row, int value, ConsoleContext context)
    {
        var takenByOthers = row.IsShare ? Shares.Sum() - WholeOf(row) : 0;
        var room = Whole - takenByOthers;
        var fitting = Math.Clamp(value, 0, room);
        var isAtLimit = WholeOf(row) == room;
        if (value > room && isAtLimit)
        {
            context.Notify("the ratios add up to 100%; + takes from the others", Tone.Lost);
            return;
        }

        context.Remark = fitting < value ? "limited to what was left; + takes from the others" : "";
        SetValue(row, ToShare(fitting), context);
    }

    public void Set(IEnumerable<(RatioRow Row, int Value)> values, ConsoleContext context)
    {
        var changed = values.Where(change => change.Value != WholeOf(change.Row)).ToArray();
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

    private void SetFromText(
        RatioRow row, string text, string span, string every, ConsoleContext context)
    {
        if (_values[row.Key] is RatioValue.Share)
        {
            if (!RatioText.TryParse(text.TrimEnd('%') + "%", out var share))
            {
                context.Refuse($"ratio set {row.Key}", $"{text} is not a percentage");
                return;
            }

            var value = (int)Math.Round(share * Whole);
            var keepsInterval = every == (IntervalOf(row) ?? "");
            if (span.Length == 0 && keepsInterval)
            {
                Set(row, value, context);
                return;
            }

            text = ToShare(value).ToString();
        }

        var line = ActionRequest.ToLine("ratio set", targets: null, [new(row.Key, text)]);
        if (span.Length > 0)
        {
            // Earlier key presses were meant to be temporary, too: restore the value before them.
            line += $" for {span}";
            var before = BeforeOf(row);
            if (before != _values[row.Key])
            {
                var thenPair = KeyValuePair.Create("then", before.ToString());
                line += ActionRequest.ToLine(action: "", targets: null, [thenPair]);
            }
        }

        _valuesBeforeEdit.TryAdd(row.Key, _values[row.Key]);
        context.Act(line + EveryOption(every));
    }

    private static string EveryOption(string? every) =>
        string.IsNullOrEmpty(every) ? "" : $" --every {ActionLexer.Quote(every)}";

    private static RatioValue.Share ToShare(int value) => new(value / (double)Whole);

    private static RatioValue.Delay Constant(long ticks) =>
        new(DurationDistribution.Constant(TimeSpan.FromTicks(ticks)));

    private RatioValue BeforeOf(RatioRow row) =>
        _valuesBeforeEdit.GetValueOrDefault(row.Key, _values[row.Key]);

    private void SetValue(RatioRow row, RatioValue value, ConsoleContext context)
    {
        if (value != _values[row.Key])
        {
            Act([(row, value)], context);
        }
    }

    private void Act((RatioRow Row, RatioValue Value)[] changes, ConsoleContext context)
    {
        if (!context.IsReadOnly)
        {
            foreach (var (row, value) in changes)
            {
                _valuesBeforeEdit.TryAdd(row.Key, _values[row.Key]);
                _values[row.Key] = value;
                _changeSentAt = time.GetTimestamp();
            }
        }

        var pairs = changes.Select(
            change => KeyValuePair.Create(change.Row.Key, change.Value.ToString()));
        var every = changes.Select(change => IntervalOf(change.Row))
            .FirstOrDefault(interval => !string.IsNullOrEmpty(interval));
        context.Act(ActionRequest.ToLine("ratio set", targets: null, pairs) + EveryOption(every));
    }
}

/// <summary>A row of the ratios pane. The remaining ratio has no key for action lines, and only an
/// outcome has a state.</summary>
internal sealed record RatioRow(string Name, string Key, TaskState? State = null)
{
    /// <summary>The six ratios that share 100%.</summary>
    public static IReadOnlyList<RatioRow> Shares { get; } =
    [
        new("FAILED", "task_failed", TaskState.Failed),
        new("DROPPED", "task_dropped", TaskState.Dropped),
        new("LOST", "task_lost", TaskState.Lost),
        new("GONE", "task_gone", TaskState.Gone),
        new("GONE_BY_OPERATOR", "task_gone_by_operator", TaskState.GoneByOperator),
        new("UNREACHABLE", "task_unreachable", TaskState.Unreachable),
    ];

    /// <summary>The ratio that remains of the 100%.</summary>
    public static RatioRow Rest { get; } = new("= FINISHED", "", TaskState.Finished);

    /// <summary>Ratio of tasks that fail with TASK_ERROR at launch.</summary>
    public static RatioRow Error { get; } = new("ERROR (at launch)", "task_error")
    {
        ShortName = "ERROR",
    };

    public static IReadOnlyList<RatioRow> All { get; } =
    [
        .. Shares, Rest, Error,
        new("recovery of LOST", "task_lost_recovered"),
        new("delay: staging", "delay_task_staging"),
        new("delay: starting", "delay_task_starting"),
        new("delay: next state", "delay_task_next_state"),
        new("delay: recovery", "delay_task_lost_recovered"),
        new("send TASK_STAGING", "send_task_staging"),
        new("follow capabilities", "follow_capabilities"),
    ];

    /// <summary>The name without its explanation.</summary>
    public string ShortName { get; private init; } = Name;

    public bool IsShare => State is not null && this != Rest;
}

/// <summary>Ratios to set together: percentages of <see cref="RatioRow.Shares"/>, then of
/// ERROR.</summary>
internal sealed record RatioPreset(char Letter, string Name, int[] Percents)
{
    private const int NamedMax = 3;

    public static IReadOnlyList<RatioPreset> All { get; } =
    [
        new('c', "calm", [0, 0, 0, 0, 0, 0, 0]),
        new('f', "flaky", [5, 1, 1, 0, 0, 1, 1]),
        new('s', "storm", [20, 5, 10, 5, 5, 10, 5]),
    ];

    public IEnumerable<(RatioRow Row, int Value)> Values => RatioRow.Shares.Append(RatioRow.Error)
        .Zip(Percents, (row, percent) => (row, percent * RatioShares.Percent));

    public string Note
    {
        get
        {
            var count = Percents.Count(percent => percent > 0);
            if (count == 0)
            {
                return "every task finishes";
            }

            var largest = Values.OrderByDescending(share => share.Value)
                .Take(NamedMax)
                .Select(share => $"{share.Row.ShortName} {share.Value / RatioShares.Percent}%");
            return $"{string.Join(", ", largest)} and {count - NamedMax} more";
        }
    }
}
