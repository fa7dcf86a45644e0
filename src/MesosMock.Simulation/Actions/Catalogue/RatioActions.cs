namespace MesosMock.Simulation.Actions;

/// <summary>Actions on all ratios, and ratios written as KEY=VALUE pairs.</summary>
internal static class RatioLines
{
    public const string Reset = "ratio reset";
    public const string NoFile = "saving needs a start with -c FILE, which may be empty";

    public static readonly PlainAction[] Actions =
    [
        new(new ActionInfo(
            Reset,
            "reset ratios",
            "Resets all ratios, delays and switches to the configuration, including temporary "
            + "ones.")
        {
            Role = ActionRole.Adjustment,
            Danger = Danger.None,
            Undo = UndoKind.Exact,
        })
        {
            Act = ResetAll,
        },
        new(new ActionInfo(
            "ratio save",
            "save ratios",
            "Writes the permanent values and their intervals into the configuration file.")
        {
            Role = ActionRole.File,
            Danger = Danger.None,
            Needs = RunFeature.ConfigurationFile,
        })
        {
            Refuse = context => context.Simulator.Options.HasFile ? null : NoFile,
            Act = Save,
        },
    ];

    public static string Of(IEnumerable<EmulationSetting> keys, EmulationValues ratios) =>
        string.Join(' ', keys.Select(key => $"{key.Name}={key.Read(ratios)}"));

    /// <summary>The option that gives ratios their interval for services; empty for null.</summary>
    public static string EveryOption(TimeSpan? interval) => interval switch
    {
        null => "",
        _ when interval == ServiceDraws.Never => $" --every {ParameterValues.Never}",
        { } every => $" --every {DurationText.Format(every)}",
    };

    private static ActionOutcome ResetAll(ActionContext context)
    {
        var overrides = context.Simulator.SettingOverrides;
        var before = overrides.Lasting;
        var active = overrides.Active;
        var intervals = EmulationSettings.All.ToDictionary(key => key, overrides.LastingIntervalOf);
        var configured = EmulationValues.Of(context.Simulator.Options);
        var changed = EmulationSettings.All
            .Where(key => key.Read(before) != key.Read(configured)
                || intervals[key] is not null
                || overrides.Entries.FindNewest(key) is { Until: not null })
            .ToArray();
        if (changed.Length == 0)
        {
            return ActionOutcome.Unchanged;
        }

        context.Details.Settings = new(changed, active, configured);
        return ActionOutcome.Done with
        {
            UndoAction = "ratio set " + Of(changed, before) + EveryOption(intervals.Values.Max()),
            Begun = ActiveSetting.Of(overrides.Reset(changed)),
        };
    }

    private static ActionOutcome Save(ActionContext context)
    {
        var ratios = context.Simulator.SettingOverrides.ToSave;
        var refusal = context.Simulator.Write(new Effect.SaveRatios([.. ratios]));
        return refusal ?? ActionOutcome.Done;
    }
}

internal sealed class SetRatios : ClusterAction
{
    private const string For = "for";
    private const string Then = "then";
    private const string Every = "every";

    public override ActionInfo Info { get; } = new(
        "ratio set",
        "set ratios",
        "Changes ratios (0 to 1), delays and switches from the next random draw on, permanently or "
        + "for a time. Ratios of tasks also hit the running services, at once and at an interval.")
    {
        Role = ActionRole.Failure,
        Parameters =
        [
            new(For, ParameterType.Duration, "how long the new values apply"),
            new(Then, ParameterType.Text, "the value after that time; default: the previous one"),
            new(
                Every,
                ParameterType.Duration,
                "how often the ratios hit the running services, or never; default: 10s")
            {
                TakesNever = true,
            },
        ],
        TakesPairs = true,
        Undo = UndoKind.Exact,
        Keywords = "failure rate, percent, share, probability, chance, flaky, chaos monkey",
        Example = "task_failed=0.3",
    };

    /// <summary>The first ratio of a line that keeps hitting services; null for none.</summary>
    public static string? FindServiceRatio(ParsedAction line, IReadOnlyList<ServiceRatio> ratios)
    {
        var given = line.Action is SetRatios ? IntervalOf(line.Arguments) : ServiceDraws.Never;
        if (given == ServiceDraws.Never)
        {
            return null;
        }

        var hitting =
            from pair in line.Pairs
            let key = EmulationSettings.Find(pair.Key)
            where key?.Parse(pair.Value) is RatioValue.Share { Value: > 0 }
            where ratios.Any(ratio => ratio.Name == key.Name && (given ?? ratio.Usual) is not null)
            select pair.Key;
        return hitting.FirstOrDefault();
    }

    public override ActionOutcome Run(ActionContext context)
    {
        var changes = new List<SettingValue>();
        foreach (var (written, text) in context.Line.Pairs)
        {
            if (ParseAndAdd(written, text, changes) is { } refusal)
            {
                return refusal;
            }
        }

        var overrides = context.Simulator.SettingOverrides;
        var span = context.Arguments.OptionalDuration(For);
        var every = IntervalOf(context.Arguments);
        var invalid = ReadThen(context, changes, out var laterValues);
        invalid ??= Check(overrides, changes, span);
        invalid ??= CheckInterval(every, changes);
        invalid ??= CheckCapacity(changes.Concat(laterValues), context.Simulator.Options);
        return invalid ?? Set(changes, laterValues, context);
    }

    /// <returns>Null if the line gives no interval.</returns>
    private static TimeSpan? IntervalOf(ActionArguments given) =>
        given.Has(Every) ? given.OptionalDuration(Every) ?? ServiceDraws.Never : null;

    private static ActionOutcome Set(
        List<SettingValue> changes, List<SettingValue> laterValues, ActionContext context)
    {
        var simulator = context.Simulator;
        var overrides = simulator.SettingOverrides;
        var span = context.Arguments.OptionalDuration(For);
        var every = IntervalOf(context.Arguments);
        var keys = changes.ConvertAll(change => change.Key);
        var before = overrides.Active;
        var resumption = span is null ? WriteResumption(changes, simulator) : null;
        var formerEvery = RatioLines.EveryOption(keys.Max(overrides.LastingIntervalOf));
        var isAsBefore = changes.Concat(laterValues).All(change => IsIdle(change, overrides));

        // A time for a value that is permanent already ends a trial, which no undo brings back.
        var endsTrial = laterValues.ToLookup(later => HasValue(
            overrides.Lasting, changes.First(change => change.Key == later.Key)));
        var entries = overrides.ReturnTo([.. endsTrial[true]]);
        entries.AddRange(overrides.Set([.. endsTrial[false]], span: null));
        entries.AddRange(overrides.Set(changes, span, every));
        context.Details.Settings = new(keys, before, overrides.Active)
        {
            Every = keys.Max(overrides.ActiveIntervalOf),
            Length = span,
        };

        var former = RatioLines.Of(keys, overrides.Without(entries).Lasting) + formerEvery;
        RemarkOnIdle(changes, context);
        return ActionOutcome.Done with
        {
            Facts = new() { ChangesNothing = isAsBefore },
            UndoAction = $"ratio set {resumption ?? former}",
            IsInEffect = () => entries is []
                ? changes.Exists(change => HasValue(overrides.Active, change))
                : entries.Exists(GivesValue),
            Begun = ActiveSetting.Of(entries),
        };

        bool GivesValue(SettingEntry entry) =>
            entry == overrides.Entries.FindNewest(entry.Change.Key)
            || entry == overrides.Entries.FindLasting(entry.Change.Key);
    }

    /// <summary>A remark for each setting without effect. A setting that returns to its configured
    /// value gets none.</summary>
    private static void RemarkOnIdle(List<SettingValue> changes, ActionContext context)
    {
        var simulator = context.Simulator;
        var configured = EmulationValues.Of(simulator.Options);
        var changed = changes.Where(change => !HasValue(configured, change));
        var notes = IgnoredSettings.Find(
            [.. changed.Select(change => change.Key)], simulator.SettingOverrides.Active);
        context.Details.Remarks.AddRange(notes);
    }

    /// <summary>A ratio above 0 is never idle, since setting it again begins a new story.</summary>
    private static bool IsIdle(SettingValue change, SettingOverrides overrides) =>
        change.Value is not RatioValue.Share { Value: > 0 }
        && HasValue(overrides.Active, change)
        && HasValue(overrides.Lasting, change);

    private static bool HasValue(EmulationValues values, SettingValue setting) =>
        setting.Key.Read(values).Equals(setting.Value);

    /// <summary>
    /// Setting a ratio to its permanent value only cancels a temporary override. Returns the
    /// arguments that restore the override, such as <c>task_failed=0.5 for 12s</c>; null for other
    /// action lines.
    /// </summary>
    private static string? WriteResumption(List<SettingValue> changes, Simulator simulator)
    {
        var overrides = simulator.SettingOverrides;
        if (changes is not [var change] || !HasValue(overrides.Lasting, change))
        {
            return null;
        }

        if (overrides.Entries.FindNewest(change.Key)?.Until - simulator.Now is not { } timeLeft)
        {
            return null;
        }

        var pair = RatioLines.Of([change.Key], overrides.Active);
        var every = RatioLines.EveryOption(overrides.GivenIntervalOf(change.Key));
        return $"{pair} for {DurationText.Format(timeLeft)}{every}";
    }

    /// <summary>Parses the <c>then</c> argument: the value that each changed ratio gets when its
    /// temporary value expires.</summary>
    private static ActionRefusal? ReadThen(
        ActionContext context, List<SettingValue> changes, out List<SettingValue> laterValues)
    {
        laterValues = [];
        if (context.Arguments.Text(Then) is not { } text)
        {
            return null;
        }

        if (!context.Arguments.Has(For))
        {
            return ActionRefusal.Bad("then needs a time, as in task_failed=0.5 for 30s then=0");
        }

        foreach (var (key, _) in changes)
        {
            if (ParseAndAdd(key.Name, text, laterValues) is { } refusal)
            {
                return refusal;
            }
        }

        return Check(context.Simulator.SettingOverrides, laterValues, span: null);
    }

    private static ActionRefusal? ParseAndAdd(
        string written, string text, List<SettingValue> changes)
    {
        if (EmulationSettings.Find(written) is not { } key)
        {
            // Suggest similar setting names, since the full list would be truncated in a one-line
            // message.
            var near = NearestName.FindAll(written, EmulationSettings.Names);
            var hint = near.Count > 0
                ? NearestName.Suggest(written, EmulationSettings.Names)
                : $"; allowed: {string.Join(", ", EmulationSettings.Names)}";
            return ActionRefusal.Bad($"\"{written}\" is not a ratio{hint}", near);
        }

        if (key.Parse(text) is not { } value)
        {
            var reason = $": \"{text}\" is not allowed; allowed: {key.Allowed}";
            return ActionRefusal.Invalid(ActionSentence.OfField(key.Name, reason));
        }

        if (changes.Any(change => change.Key == key))
        {
            return ActionRefusal.Bad($"{key.Name} is given more than once");
        }

        changes.Add(new(key, value));
        return null;
    }

    /// <summary>Refuses a change of resource settings under infinite capacity, unless it restores
    /// the default or the configured value.</summary>
    private static ActionRefusal? CheckCapacity(
        IEnumerable<SettingValue> changes, ClusterOptions options)
    {
        foreach (var change in changes.Where(change => change.Key.IsOfResources))
        {
            var isReturn = HasValue(EmulationValues.Defaults, change)
                || HasValue(EmulationValues.Of(options), change);
            if (options.Capacity == CapacityMode.Infinite && !isReturn)
            {
                return ActionRefusal.FromReason(
                    ActionSentence.OfField(change.Key.Name, $" {FiniteCapacity.Needed}"));
            }
        }

        return null;
    }

    private static ActionRefusal? CheckInterval(TimeSpan? every, List<SettingValue> changes)
    {
        if (every is not null && !changes.Exists(change => change.Key.EndsTasks))
        {
            var reason = ActionSentence.OfField(Every, " needs a ratio that ends tasks");
            return ActionRefusal.Invalid(reason.WithHint(", such as task_failed"));
        }

        return every < ServiceIntervals.Min
            ? ActionRefusal.Invalid(ActionSentence.OfField(Every, " must be at least 1s"))
            : null;
    }

    private static ActionRefusal? Check(
        SettingOverrides overrides, List<SettingValue> changes, TimeSpan? span)
    {
        if (changes.Count == 0)
        {
            return ActionRefusal.Bad("ratio set needs KEY=VALUE such as task_failed=0.2");
        }

        var preview = overrides.Active.With(changes);
        var isTemporary = span is not null;
        var isLater = preview.IsValid && !isTemporary;
        var moment = isLater ? "once the temporary values have ended, " : "";
        if (isLater)
        {
            preview = overrides.Lasting.With(changes);
        }

        if (preview.IsValid)
        {
            return null;
        }

        var isOfAgents = !EmulationValues.FitsInOne(preview.Agents.RatioSum);
        var sum = isOfAgents ? preview.Agents.RatioSum : preview.Tasks.EndRatioSum;
        var summed = EmulationSettings.All
            .Where(key => key.IsShare && key.IsOfAgents == isOfAgents && key.Share(preview) > 0);
        var reason = new ActionSentence(
            $"{moment}the ratios of {(isOfAgents ? "agents" : "tasks")} would add up to "
            + $"{SettingText.Percent(sum)}; lower another one first");
        return ActionRefusal.Invalid(reason.WithHint($": {RatioLines.Of(summed, preview)}"));
    }
}
