namespace MesosMock.Simulation.Emulation;

/// <summary>
/// The active settings: those of the configuration, under the entries of actions. Past random draws
/// are kept; each new one is compared with the settings of its time. This class alone decides
/// whether and how often a ratio hits services, wherever the ratio was set.
/// </summary>
internal sealed class SettingOverrides(Simulator simulator) : ISettingFacts
{
    private EmulationValues _configured = EmulationValues.Of(simulator.Options);
    private readonly List<ServiceDraws> _serviceDraws = [];
    private readonly HashSet<string> _everSet = [];
    private bool _hasSavedServices;

    public SettingEntries Entries { get; } = new(simulator);

    /// <summary>The emulation settings in effect now, including temporary overrides.</summary>
    public EmulationValues Active =>
        new(simulator.Ratios, simulator.AgentRatios, simulator.ResourcePressure.Options);

    /// <summary>The emulation settings without their temporary overrides.</summary>
    public EmulationValues Lasting { get; private set; } = EmulationValues.Of(simulator.Options);

    /// <summary>Settings that were permanently changed from their configured value.</summary>
    public IEnumerable<EmulationSetting> PermanentlyChanged => EmulationSettings.All
        .Where(key => key.Read(Lasting) != key.Read(_configured));

    /// <summary>The settings to save: the basic ones, and the others if an action has set them. A
    /// value that follows from other keys, such as the detection time, stays out of the file.
    /// </summary>
    public IEnumerable<SavedRatio> ToSave => EmulationSettings.Basic
        .Union(EmulationSettings.All.Where(key => _everSet.Contains(key.Name)))
        .Select(key => new SavedRatio(key.FullKey, key.Read(Lasting), IntervalToSave(key)));

    /// <summary>The settings whose present value ends by itself.</summary>
    public IEnumerable<TemporaryRatio> Temporaries
    {
        get
        {
            foreach (var key in EmulationSettings.All)
            {
                if (Entries.FindNewest(key)?.Until is { } until)
                {
                    var next = Entries.Over(_configured, entry => !(entry.Until <= until));
                    yield return new(key.Name, key.Read(next), until);
                }
            }
        }
    }

    /// <summary>The failure ratios that currently apply to long-running tasks.</summary>
    public IReadOnlyList<ServiceDraws> ServiceDraws => _serviceDraws;

    public IEnumerable<ServiceRatio> ServiceRatios => TaskRatios.Select(key => new ServiceRatio(
        key.Name,
        ActiveIntervalOf(key),
        Resolve(key, GivenIntervalOf(key)),
        Resolve(key, given: null)));

    private static IEnumerable<EmulationSetting> TaskRatios =>
        EmulationSettings.All.Where(key => key.EndsTasks);

    /// <summary>How often a ratio that is given no interval hits services; null where every task
    /// ends by itself, as in the original Mesosmock.</summary>
    private TimeSpan? UsualInterval =>
        _hasSavedServices || RunTimes.AllowsServices(simulator.Options)
            ? Emulation.ServiceDraws.DefaultInterval
            : null;

    /// <summary>The interval at which a ratio currently ends services; null if it ends none.
    /// </summary>
    public TimeSpan? ActiveIntervalOf(EmulationSetting key)
    {
        if (!key.EndsTasks || key.Share(Active) == 0)
        {
            return null;
        }

        var given = GivenIntervalOf(key);
        var isOfAction = given is not null
            || Entries.FindNewest(key) is { Until: not null }
            || key.Read(Lasting) != key.Read(_configured);
        return isOfAction ? Resolve(key, given) : ConfiguredIntervalOf(key);
    }

    /// <summary>The interval that an action has given a ratio's present value; null for none.
    /// </summary>
    public TimeSpan? GivenIntervalOf(EmulationSetting key) => Entries.FindNewest(key)?.Interval;

    /// <summary>The interval that an action has given a ratio's permanent value; null for none.
    /// </summary>
    public TimeSpan? LastingIntervalOf(EmulationSetting key) => Entries.FindLasting(key)?.Interval;

    /// <summary>How often a ratio of the configuration hits services; null if it spares them.
    /// </summary>
    public TimeSpan? ConfiguredIntervalOf(EmulationSetting key) =>
        HitsOnlyLaunchesInFile(key) ? null : Resolve(key, given: null);

    /// <summary>The settings, and the permanent ones, if some entries ended now.</summary>
    public (EmulationValues Active, EmulationValues Lasting) Without(List<SettingEntry> ended) => (
        Entries.Over(_configured, entry => !ended.Contains(entry)),
        Entries.Over(_configured, entry => entry.Until is null && !ended.Contains(entry)));

    public bool IsEndedByHeal(EmulationSetting key) =>
        Entries.Of(key).Any(entry => entry.Until is not null) || IsSetForServices(key);

    /// <summary>The timer of a ratio's draws; null if it draws at no interval.</summary>
    public Timer? FindDraws(EmulationSetting ratio) => ratio switch
    {
        { IsOfAgents: true } => simulator.AgentEmulation,
        { IsOfResources: true } => simulator.ResourcePressure,
        _ => _serviceDraws.Find(draws => draws.Ratio == ratio),
    };

    /// <summary>The cluster has taken over a service from a saved state.</summary>
    public void OnSavedService()
    {
        if (!_hasSavedServices)
        {
            _hasSavedServices = true;
            ScheduleServiceDraws();
        }
    }

    /// <summary>Starts and stops the draws for services, as the ratios and the tasks need
    /// them.</summary>
    public void ScheduleServiceDraws()
    {
        foreach (var key in TaskRatios)
        {
            ScheduleServiceDraws(key);
        }
    }

    /// <summary>Changes settings; the changes must be valid.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="span">How long the changes apply; null for permanently.</param>
    /// <param name="every">How often ratios of tasks end services; null for as usual.</param>
    /// <returns>The new entries. A permanent value that holds already has none.</returns>
    public List<SettingEntry> Set(
        IReadOnlyList<SettingValue> changes, TimeSpan? span, TimeSpan? every = null)
    {
        var until = simulator.Now + span;
        var added = changes.Select(change => Add(change, until, every))
            .OfType<SettingEntry>()
            .ToList();
        Apply();
        if (until is { } end)
        {
            EnsureDraws(changes, end);
        }

        return added;
    }

    /// <summary>Takes back what was set since each setting last had a permanent value.</summary>
    /// <returns>The new entries, for the values that no earlier action has set.</returns>
    public List<SettingEntry> ReturnTo(IReadOnlyList<SettingValue> values)
    {
        List<SettingEntry> added = [];
        foreach (var value in values)
        {
            while (Entries.FindNewest(value.Key) is { } newest
                && (newest.Until is not null || newest.Change.Value != value.Value))
            {
                Entries.Remove(newest);
            }

            if (Entries.FindNewest(value.Key) is null
                && Add(value, until: null, every: null) is { } entry)
            {
                added.Add(entry);
            }
        }

        Apply();
        return added;
    }

    public void End(List<SettingEntry> ended)
    {
        ended.ForEach(Entries.Remove);
        Apply();
    }

    /// <summary>
    /// The configuration changed. Settings that it changed take their configured value, the others
    /// stay as they are. If they are invalid together, all take their configured value.
    /// </summary>
    public void Configure(EmulationValues configured)
    {
        var changed = EmulationSettings.All
            .Where(key => key.Read(configured) != key.Read(_configured)
                || configured.Tasks.FindInterval(key.Name) != StatedIntervalOf(key));
        foreach (var key in changed)
        {
            var interval = configured.Tasks.FindInterval(key.Name);
            if (key.Read(configured) == key.Read(Lasting) && interval == IntervalToSave(key))
            {
                // The value was saved, and its undo must still return to the one before.
                Entries.AddOldest(new(key, key.Read(_configured)));
            }
            else
            {
                Entries.RemoveAll(key, _ => true);
            }
        }

        _configured = configured;
        if (!Without([]).Lasting.IsValid)
        {
            RemoveAll(entry => entry.Until is null);
        }

        Apply(restartsIntervals: false);
    }

    /// <returns>The entries that give the configured values back.</returns>
    public List<SettingEntry> Reset(IEnumerable<EmulationSetting> keys)
    {
        List<SettingEntry> added =
        [
            .. from key in keys
               select new SettingEntry(new(key, key.Read(_configured)), null) { IsEnd = true },
        ];
        added.ForEach(Entries.Add);
        Apply();
        return added;
    }

    /// <summary>Ends the temporary settings, and the ratios of actions that hit services.</summary>
    public void Heal()
    {
        RemoveAll(entry => entry.Until is not null);
        foreach (var key in TaskRatios.Where(IsSetForServices))
        {
            // Reset the ratio to its configured value only if that is lower: raising it might push
            // the sum of the ratios above 1.
            var share = Math.Min(key.Share(Lasting), key.Share(_configured));
            Entries.RemoveAll(key, _ => true);
            Add(new(key, new RatioValue.Share(share)), until: null, every: null);
        }

        Apply();
    }

    private SettingEntry? Add(SettingValue change, Instant? until, TimeSpan? every)
    {
        var (key, value) = change;
        var interval = key.EndsTasks && value is RatioValue.Share { Value: > 0 } ? every : null;
        var newest = Entries.FindNewest(key);
        var before = newest?.Change.Value ?? key.Read(_configured);
        if (until is null)
        {
            _everSet.Add(key.Name);
            if (before == value && newest?.Until is null && newest?.Interval == interval)
            {
                return null;
            }
        }
        else if (newest is { Until: not null } && before == value)
        {
            // The same value with another time replaces the earlier time.
            Entries.Remove(newest);
        }

        var isBackAtFile = interval is null && value == key.Read(_configured)
            && (before, value) is (RatioValue.Share high, RatioValue.Share low)
            && low.Value <= high.Value;
        var entry = new SettingEntry(change, interval)
        {
            Until = until,
            Length = until - simulator.Now,
            IsEnd = until is null && (isBackAtFile || key.IsUsual(value, simulator.Options)),
        };
        Entries.Add(entry);
        return entry;
    }

    private void RemoveAll(Func<SettingEntry, bool> isMeant)
    {
        foreach (var key in EmulationSettings.All)
        {
            Entries.RemoveAll(key, isMeant);
        }
    }

    private TimeSpan? StatedIntervalOf(EmulationSetting key) =>
        _configured.Tasks.FindInterval(key.Name);

    /// <summary>The ratio of TASK_DROPPED hits the launches of services anyway, so in a file it
    /// hits the running ones only with an interval.</summary>
    private bool HitsOnlyLaunchesInFile(EmulationSetting key) =>
        key.Name == "task_dropped" && StatedIntervalOf(key) is null;

    /// <summary>The interval that a file must state for the permanent value to hit services as it
    /// does now; null for none.</summary>
    private TimeSpan? IntervalToSave(EmulationSetting key)
    {
        var hitsMoreThanInFile = HitsOnlyLaunchesInFile(key)
            && key.Share(Lasting) > 0
            && key.Read(Lasting) != key.Read(_configured);
        var otherwise = hitsMoreThanInFile ? UsualInterval : StatedIntervalOf(key);
        return LastingIntervalOf(key) ?? otherwise;
    }

    private bool IsSetForServices(EmulationSetting key)
    {
        if (!key.EndsTasks)
        {
            return false;
        }

        var given = LastingIntervalOf(key);
        var isOfAction = given is not null || key.Share(Lasting) > key.Share(_configured);
        return isOfAction && Resolve(key, given) is not null;
    }

    private TimeSpan? Resolve(EmulationSetting key, TimeSpan? given)
    {
        var interval = given ?? StatedIntervalOf(key) ?? UsualInterval;
        return interval == Emulation.ServiceDraws.Never ? null : interval;
    }

    /// <summary>A temporary ratio that would be over before its next draw draws at once.</summary>
    private void EnsureDraws(IReadOnlyList<SettingValue> changes, Instant until)
    {
        foreach (var (key, value) in changes)
        {
            if (value is RatioValue.Share { Value: > 0 }
                && FindDraws(key) is { IsWaiting: true } draws
                && draws.Due >= until)
            {
                simulator.Timers.Set(draws, simulator.Now);
            }
        }
    }

    /// <summary>
    /// When one temporary setting ends before another, the rest may be invalid together: then all
    /// of them end.
    /// </summary>
    /// <param name="restartsIntervals">Whether a changed interval counts from now, and not from the
    /// next round.</param>
    private void Apply(bool restartsIntervals = true)
    {
        (var ratios, Lasting) = Without([]);
        if (!ratios.IsValid)
        {
            RemoveAll(entry => entry.Until is not null);
            ratios = Lasting;
        }

        if (restartsIntervals)
        {
            CancelChangedIntervals(ratios);
        }

        simulator.Ratios = ratios.Tasks;
        simulator.AgentRatios = ratios.Agents;
        ScheduleServiceDraws();
        simulator.ResourcePressure.Use(ratios.Resources);
    }

    private void CancelChangedIntervals(EmulationValues next)
    {
        if (next.Agents.Interval != Active.Agents.Interval)
        {
            simulator.Timers.Cancel(simulator.AgentEmulation);
        }

        if (next.Resources.Interval != Active.Resources.Interval)
        {
            simulator.Timers.Cancel(simulator.ResourcePressure);
        }
    }

    /// <summary>Schedules a ratio's draws for long-running tasks. A new value with the same
    /// interval takes effect at the next round.</summary>
    private void ScheduleServiceDraws(EmulationSetting key)
    {
        var running = _serviceDraws.Find(draws => draws.Ratio == key);
        var wanted = ActiveIntervalOf(key);
        if (running?.Interval == wanted)
        {
            return;
        }

        if (running is not null)
        {
            simulator.Timers.Cancel(running);
            _serviceDraws.Remove(running);
        }

        if (wanted is { } interval)
        {
            var draws = new ServiceDraws(key, interval);
            _serviceDraws.Add(draws);
            simulator.Timers.Set(draws, simulator.Now);
        }
    }
}
