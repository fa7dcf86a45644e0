namespace MesosMock.Simulation.Emulation;

/// <summary>A value that an action has given a setting. It is also the timer of its end.</summary>
/// <param name="change">The setting and its value.</param>
/// <param name="interval">How often a ratio hits services; null for as usual.</param>
internal sealed class SettingEntry(SettingValue change, TimeSpan? interval) : Timer
{
    public SettingValue Change => change;

    public TimeSpan? Interval => interval;

    /// <summary>When the value ends; null for a permanent one.</summary>
    public Instant? Until { get; init; }

    /// <summary>How long the value lasts in all; null for a permanent one.</summary>
    public TimeSpan? Length { get; init; }

    /// <summary>Whether it switches the setting off, and so ends the entries before it. Only its
    /// own undo brings them back.</summary>
    public bool IsEnd { get; init; }

    public override void Fire(Simulator simulator) => simulator.SettingOverrides.End([this]);
}

/// <summary>The entries of each setting, the oldest first. The newest gives the setting its value,
/// so a value that has ended or was undone cannot come back.</summary>
internal sealed class SettingEntries(Simulator simulator)
{
    // Each press of an arrow key adds an entry. Beyond this number, the oldest is dropped.
    private const int EntriesMax = 200;

    private readonly Dictionary<string, List<SettingEntry>> _byKey = [];

    public IReadOnlyList<SettingEntry> Of(EmulationSetting key) =>
        (IReadOnlyList<SettingEntry>?)_byKey.GetValueOrDefault(key.Name) ?? [];

    /// <returns>Null if the configuration gives the setting its value.</returns>
    public SettingEntry? FindNewest(EmulationSetting key) =>
        Of(key) is [.., var last] ? last : null;

    /// <returns>Null if the configuration gives the setting its permanent value.</returns>
    public SettingEntry? FindLasting(EmulationSetting key) =>
        Of(key).LastOrDefault(entry => entry.Until is null);

    /// <summary>Whether an entry is neither over nor switched off by a later one.</summary>
    public bool IsLive(SettingEntry entry) =>
        Of(entry.Change.Key).LastOrDefault(other => other == entry || other.IsEnd) == entry;

    /// <summary>The configured values, under the newest of the entries that count.</summary>
    public EmulationValues Over(EmulationValues configured, Func<SettingEntry, bool> counts) =>
        configured.With(
            from key in EmulationSettings.All
            let entry = Of(key).LastOrDefault(counts)
            where entry is not null
            select entry.Change);

    public void Add(SettingEntry entry)
    {
        var entries = ListOf(entry.Change.Key);
        entries.Add(entry);
        if (entry.Until is { } until)
        {
            simulator.Timers.Set(entry, until);
        }

        if (entries.Count > EntriesMax)
        {
            var lasting = FindLasting(entry.Change.Key);
            Remove(entries.First(old => old != lasting));
        }
    }

    /// <summary>Gives a setting the value that it has once all its entries have ended.</summary>
    public void AddOldest(SettingValue value) =>
        ListOf(value.Key).Insert(0, new(value, interval: null));

    public void Remove(SettingEntry entry)
    {
        simulator.Timers.Cancel(entry);
        ListOf(entry.Change.Key).Remove(entry);
    }

    public void RemoveAll(EmulationSetting key, Func<SettingEntry, bool> isMeant) =>
        Of(key).Where(isMeant).ToList().ForEach(Remove);

    private List<SettingEntry> ListOf(EmulationSetting key)
    {
        _byKey.TryAdd(key.Name, []);
        return _byKey[key.Name];
    }
}
