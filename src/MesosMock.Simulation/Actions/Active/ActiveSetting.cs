namespace MesosMock.Simulation.Actions;

/// <summary>A ratio above 0, or another setting that differs from the configuration.</summary>
/// <param name="Key">The setting.</param>
/// <param name="Entry">What one action has given it; null for its value, whoever has set that.
/// </param>
internal sealed record ActiveSetting(EmulationSetting Key, SettingEntry? Entry) : ActiveFailure
{
    public override bool MayReturn => true;

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        from key in EmulationSettings.All
        where IsUnusual(key, simulator) || simulator.SettingOverrides.IsEndedByHeal(key)
        select new ActiveSetting(key, Entry: null);

    public static ActiveFailure[] Of(IEnumerable<SettingEntry> entries) =>
        [.. entries.Select(entry => new ActiveSetting(entry.Change.Key, entry))];

    public static List<SettingEntry> EntriesOf(IEnumerable<ActiveFailure> failures) =>
        [.. failures.OfType<ActiveSetting>().Select(one => one.Entry).OfType<SettingEntry>()];

    public override bool Acts(Simulator simulator) => Entry is { IsEnd: false }
        && HasRemains(simulator)
        && !Key.IsUsual(Entry.Change.Value, simulator.Options);

    public override bool HasRemains(Simulator simulator) =>
        Entry is not null && simulator.SettingOverrides.Entries.IsLive(Entry);

    public override bool IsEndedByHeal(Simulator simulator) =>
        simulator.SettingOverrides.IsEndedByHeal(Key);

    /// <summary>A ratio that is 0 only for a time stays in the list, since it will return.
    /// </summary>
    public override object? FindLook(Simulator simulator)
    {
        var lasting = Key.Read(simulator.SettingOverrides.Lasting);
        return IsUnusual(Key, simulator) || !Key.IsUsual(lasting, simulator.Options) ? this : null;
    }

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var overrides = simulator.SettingOverrides;
        var value = Key.Read(overrides.Active);
        var newest = overrides.Entries.FindNewest(Key);
        var until = newest?.Until;
        var every = overrides.ActiveIntervalOf(Key);
        var agentInterval = simulator.AgentRatios.Interval;
        var cause = value is RatioValue.Share { Value: var share }
            ? SettingText.CauseOf(Key, share, every, agentInterval, newest?.Length)
            : null;

        // A ratio below that of the configuration is not raised again.
        var lasting = Key.Read(overrides.Lasting);
        var configured = Key.Read(EmulationValues.Of(simulator.Options));
        var isLowered = (lasting, configured) is (RatioValue.Share low, RatioValue.Share high)
            && low.Value < high.Value;
        var kept = isLowered ? lasting : configured;
        var isEndedByHeal = $"{lasting}" == $"{kept}" || (until is null && every is not null);
        var text = cause?.Text ?? SettingText.Describe(Key, value);
        var everyOfFile = Key.EndsTasks ? overrides.ConfiguredIntervalOf(Key) : null;
        return new(ActiveChangeKind.Ratio, text, LineOf(Key.UsualIn(simulator.Options)))
        {
            Until = until,
            Ratio = cause,
            LineBesideHeal = isEndedByHeal ? null : LineOf(kept),
            ConfiguredText = kept is RatioValue.Share { Value: > 0 and var left }
                ? SettingText.CauseOf(Key, left, everyOfFile, agentInterval, length: null).Text
                : null,
        };
    }

    public override string? WhyNoEnd(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        var (active, lasting) = context.Simulator.SettingOverrides.Without(EntriesOf(all));
        return active.IsValid && lasting.IsValid
            ? null
            : "the ratios would add up to more than 100%; lower another one first";
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        var overrides = context.Simulator.SettingOverrides;
        var before = overrides.Active;
        overrides.End(EntriesOf(all));
        var keys = all.Cast<ActiveSetting>().Select(one => one.Key).Distinct().ToList();
        var until = keys is [var only] ? overrides.Entries.FindNewest(only)?.Until : null;
        context.Details.Settings = new(keys, before, overrides.Active)
        {
            Every = keys.Max(overrides.ActiveIntervalOf),
            Length = until - context.Simulator.Now,
            IsResumed = true,
        };
    }

    public override void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.SettingOverrides.Heal();

    private static bool IsUnusual(EmulationSetting key, Simulator simulator) =>
        !key.IsUsual(key.Read(simulator.SettingOverrides.Active), simulator.Options);

    private string LineOf(RatioValue value) =>
        ActionRequest.ToLine("ratio set", targets: null, [new(Key.Name, $"{value}")]);
}
