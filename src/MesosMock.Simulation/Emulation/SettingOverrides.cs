namespace MesosMock.Simulation.Emulation;

/// <summary>
/// The active settings: permanent ones, overridden by temporary ones. Past random draws are kept;
/// each new one is compared with the settings of its time.
/// </summary>
internal sealed class SettingOverrides(Simulator simulator)
{
    private EmulationValues _configured = new(simulator.Options.TaskState, simulator.Options.Agent);
    private readonly SortedDictionary<string, Temporary> _temporary = new(StringComparer.Ordinal);

    /// <summary>The settings that random draws are compared with.</summary>
    public EmulationValues Active => new(simulator.Ratios, simulator.AgentRatios);

    /// <summary>The settings without temporary ones.</summary>
    public EmulationValues Lasting { get; private set; } =
        new(simulator.Options.TaskState, simulator.Options.Agent);

    /// <summary>Settings that were permanently changed from their configured value.</summary>
    public IEnumerable<EmulationSetting> PermanentlyChanged => EmulationSettings.All
        .Where(key => key.Read(Lasting) != key.Read(_configured));

    /// <summary>The temporary settings, and when they end.</summary>
    public IEnumerable<(EmulationSetting Key, Instant Until)> Temporaries =>
        _temporary.Values.Select(timer => (timer.Change.Key, timer.Due));

    /// <summary>Changes settings; the changes must be valid.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="span">How long they apply; null for permanently.</param>
    public void Set(IReadOnlyList<SettingValue> changes, TimeSpan? span)
    {
        foreach (var (key, value) in changes)
        {
            EndTemporary(key);
            if (span is { } time)
            {
                var temporary = new Temporary(new SettingValue(key, value));
                _temporary.Add(key.Name, temporary);
                simulator.Timers.Set(temporary, simulator.Now + time);
            }
            else
            {
                Lasting = key.Write(Lasting, value);
            }
        }

        Apply();
    }

    /// <summary>
    /// The configuration changed. Settings that it changed take their configured value, the others
    /// stay as they are. If they are invalid together, all take their configured value.
    /// </summary>
    public void Configure(EmulationValues configured)
    {
        var lasting = configured;
        foreach (var key in EmulationSettings.All)
        {
            var fileValue = key.Read(configured);
            var clusterValue = key.Read(Lasting);
            var isUnchangedInFile = fileValue == key.Read(_configured);
            var isNewToCluster = fileValue != clusterValue;
            if (isUnchangedInFile)
            {
                lasting = key.Write(lasting, clusterValue);
            }
            else if (isNewToCluster)
            {
                EndTemporary(key);
            }
        }

        _configured = configured;
        Lasting = lasting.IsValid ? lasting : configured;
        Apply();
    }

    public void Reset()
    {
        EndTemporaries();
        Lasting = _configured;
        Apply();
    }

    public int EndTemporaries()
    {
        var count = _temporary.Count;
        foreach (var temporary in _temporary.Values)
        {
            simulator.Timers.Cancel(temporary);
        }

        _temporary.Clear();
        Apply();
        return count;
    }

    private void EndTemporary(EmulationSetting key)
    {
        if (_temporary.Remove(key.Name, out var temporary))
        {
            simulator.Timers.Cancel(temporary);
        }
    }

    /// <summary>
    /// When one temporary setting ends before another, the rest may be invalid together: then all
    /// of them end.
    /// </summary>
    private void Apply()
    {
        var ratios = Lasting.With(_temporary.Values.Select(temporary => temporary.Change));
        if (!ratios.IsValid)
        {
            EndTemporaries();
            return;
        }

        simulator.Ratios = ratios.Tasks;
        simulator.AgentRatios = ratios.Agents;
    }

    private sealed class Temporary(SettingValue change) : Timer
    {
        public SettingValue Change => change;

        public override void Fire(Simulator simulator)
        {
            simulator.SettingOverrides.EndTemporary(change.Key);
            simulator.SettingOverrides.Apply();
        }
    }
}
