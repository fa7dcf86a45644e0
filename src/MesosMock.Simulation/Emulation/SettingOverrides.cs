namespace MesosMock.Simulation.Emulation;

/// <summary>
/// The active settings: permanent ones, overridden by temporary ones. Past random draws are kept;
/// each new one is compared with the settings of its time. This class alone decides whether and how
/// often a ratio hits services, wherever the ratio was set.
/// </summary>
internal sealed class SettingOverrides(Simulator simulator)
{
    private EmulationValues _configured = EmulationValues.Of(simulator.Options);
    private readonly SortedDictionary<string, Temporary> _temporary = new(StringComparer.Ordinal);

    // The intervals that actions have given permanent ratios, by name.
    private readonly Dictionary<string, TimeSpan?> _lastingIntervals = [];
    private readonly List<ServiceDraws> _serviceDraws = [];
    private readonly HashSet<string> _everSet = [];
    private bool _hasSavedServices;
    private bool _hasJobs;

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
    public IEnumerable<EmulationSetting> ToSave => EmulationSettings.Basic
        .Union(EmulationSettings.All.Where(key => _everSet.Contains(key.Name)));

    /// <summary>The temporary settings, and when they end.</summary>
    public IEnumerable<(EmulationSetting Key, Instant Until)> Temporaries =>
        _temporary.Values.Select(timer => (timer.Change.Key, timer.Due));

    /// <summary>The failure ratios that currently apply to long-running tasks.</summary>
    public IReadOnlyList<ServiceDraws> ServiceDraws => _serviceDraws;

    public IEnumerable<ServiceRatio> ServiceRatios => TaskRatios.Select(key => new ServiceRatio(
        key.Name,
        ActiveIntervalOf(key),
        Resolve(GivenIntervalOf(key)),
        UsualInterval,
        ConfiguredIntervalOf(key)));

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
            || _temporary.ContainsKey(key.Name)
            || key.Read(Lasting) != key.Read(_configured);
        return isOfAction ? Resolve(given) : ConfiguredIntervalOf(key);
    }

    /// <summary>The interval that an action has given a ratio's present value; null for none.
    /// </summary>
    public TimeSpan? GivenIntervalOf(EmulationSetting key) =>
        _temporary.TryGetValue(key.Name, out var timer) ? timer.Interval : LastingIntervalOf(key);

    /// <summary>The interval that an action has given a ratio's permanent value; null for none.
    /// </summary>
    public TimeSpan? LastingIntervalOf(EmulationSetting key) =>
        _lastingIntervals.GetValueOrDefault(key.Name);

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

    /// <summary>A task is launched, or a real one has finished by itself.</summary>
    public void OnTask(ClusterTask task)
    {
        if (!_hasJobs && IsJobOfRatios(task))
        {
            _hasJobs = true;
            ScheduleServiceDraws();
        }
    }

    /// <summary>From now on only the jobs count that have not ended.</summary>
    public void OnRunTimesChanged()
    {
        ForgetEndedJobs();
        ScheduleServiceDraws();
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
    public void Set(IReadOnlyList<SettingValue> changes, TimeSpan? span, TimeSpan? every = null)
    {
        foreach (var (key, value) in changes)
        {
            EndTemporary(key);
            var interval = key.EndsTasks && value is RatioValue.Share { Value: > 0 } ? every : null;
            if (span is { } time)
            {
                var temporary = new Temporary(new SettingValue(key, value), interval);
                _temporary.Add(key.Name, temporary);
                simulator.Timers.Set(temporary, simulator.Now + time);
            }
            else
            {
                Lasting = key.Write(Lasting, value);
                _everSet.Add(key.Name);
                _lastingIntervals[key.Name] = interval;
            }
        }

        Apply();
        if (span is { } length)
        {
            EnsureDraws(changes, simulator.Now + length);
        }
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
                _lastingIntervals.Remove(key.Name);
            }
        }

        if (configured.Tasks != _configured.Tasks)
        {
            ForgetEndedJobs();
        }

        _configured = configured;
        Lasting = lasting.IsValid ? lasting : configured;
        Apply(restartsIntervals: false);
    }

    public void Reset()
    {
        _lastingIntervals.Clear();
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

    /// <summary>Ends the permanent ratios that an action has set, and that hit services.</summary>
    /// <returns>The number of ratios that were ended.</returns>
    public int EndServiceRatios()
    {
        List<SettingValue> changes = [];
        foreach (var key in TaskRatios.Where(IsSetForServices))
        {
            // Reset the ratio to its configured value only if that is lower: raising it might push
            // the sum of the ratios above 1.
            var share = Math.Min(key.Share(Lasting), key.Share(_configured));
            changes.Add(new SettingValue(key, new RatioValue.Share(share)));
        }

        Set(changes, span: null);
        return changes.Count;
    }

    private bool IsJobOfRatios(ClusterTask task) => !task.Framework.IsPhantom
        && task.Plan?.Ends is null
        && (task.HasFinishedByItself || !task.KeepsRunning(simulator));

    private void ForgetEndedJobs() => _hasJobs = simulator.FrameworkTable.Known
        .SelectMany(framework => framework.Tasks)
        .Any(task => !ForcedStates.IsOver(task) && IsJobOfRatios(task));

    private bool IsSetForServices(EmulationSetting key)
    {
        var given = LastingIntervalOf(key);
        var isOfAction = given is not null || key.Share(Lasting) > key.Share(_configured);
        return isOfAction && Resolve(given) is not null;
    }

    /// <summary>A file cannot give an interval, so its ratio hits services only where it would have
    /// no effect otherwise. That of TASK_DROPPED hits the launches of services, too.</summary>
    private TimeSpan? ConfiguredIntervalOf(EmulationSetting key) =>
        _hasJobs || key.Name == "task_dropped" ? null : UsualInterval;

    private TimeSpan? Resolve(TimeSpan? given) =>
        given == Emulation.ServiceDraws.Never ? null : given ?? UsualInterval;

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
    /// <param name="restartsIntervals">Whether a changed interval counts from now, and not from the
    /// next round.</param>
    private void Apply(bool restartsIntervals = true)
    {
        var ratios = Lasting.With(_temporary.Values.Select(temporary => temporary.Change));
        if (!ratios.IsValid)
        {
            EndTemporaries();
            return;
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

    private sealed class Temporary(SettingValue change, TimeSpan? interval) : Timer
    {
        public SettingValue Change => change;

        public TimeSpan? Interval => interval;

        public override void Fire(Simulator simulator)
        {
            simulator.SettingOverrides.EndTemporary(change.Key);
            simulator.SettingOverrides.Apply();
        }
    }
}
