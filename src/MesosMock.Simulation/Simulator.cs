using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>
/// State of the simulated cluster, with its time, random draws and output. Single-threaded.
/// </summary>
internal sealed class Simulator : IClusterFacts
{
    private readonly List<Effect> _effects = [];

    public Simulator(
        ClusterOptions options,
        Instant start,
        IJournal? journal,
        Func<IClusterFacts, IClusterObserver> observe)
    {
        RoleWhitelist.Validate(options);
        Authorizer = Authorizer.Of(options);
        Journal = new(this, journal);
        Options = options;
        Ratios = options.TaskState;
        Started = start;
        Now = start;
        AgentRatios = options.Agent;
        Random = new(options.Seed);
        Masters = new(this);
        Master = Masters.Group.View(isRecovering: false);
        Ids = new(Master.Info.Id);
        FrameworkTable = new(options.CompletedFrameworksMax);
        AgentTable = new(Ids, OnAgentChanged);
        AgentAddresses = new(options);
        AgentProcesses = new(this);
        Offers = new(this);
        Tasks = new(this);
        TaskIdentities = new(this);
        FailureSources = new(this);
        Containers = new(this);
        Statuses = new(this);
        Reasons = new(this);
        StatusUpdateManager = new(this);
        TaskLifecycle = new(this);
        TaskKills = new(this);
        MissingCapabilities = new(options);
        TaskRules = new(options);
        ExecutorRules = new(options);
        TaskChecks = new(this);
        Executors = new(this);
        RealTasks = options.RunsTasks ? new(this) : null;
        Operations = new(this);
        Frameworks = new(this);
        Agents = new(this);
        AgentOutages = new(this);
        Inheritance = new(this);
        Oversubscription = new(this);
        Allocator = Allocator.For(this);
        Reconciliation = new(this);
        Maintenance = new(this);
        ForcedStates = new(this);
        SettingOverrides = new(this);
        ResourcePressure = new(this);
        Clock = new(options.Speed, IsPaused: false);
        Targets = new(this, seesAwaitedTasks: false);
        ActionTargets = new(this, seesAwaitedTasks: true);
        OperatorSubscribers = new(this);
        Actions = new(this);
        Faults = new(this);
        Messages = new(this);
        Breakpoints = new(this);
        Observers = observe(this);
    }

    /// <summary>The settings of the cluster; some may change at runtime.</summary>
    public ClusterOptions Options { get; set; }

    /// <summary>The authorizer that applies the ACLs; null without ACLs.</summary>
    public Authorizer? Authorizer { get; }

    public MasterView Master { get; set; }

    /// <summary>The current probabilities and delays of simulated task states; they may change
    /// while tasks run.</summary>
    public TaskStateOptions Ratios { get; set; }

    /// <summary>How often agents fail by themselves; may change at any time.</summary>
    public AgentEmulationOptions AgentRatios
    {
        get;
        set
        {
            field = value;
            AgentEmulation.Start(this);
        }
    }

    public AgentEmulation AgentEmulation { get; } = new();

    /// <summary>The scripted behavior that task rules and Mesos labels give to individual
    /// tasks.</summary>
    public TaskRules TaskRules { get; set; }

    /// <summary>The scripted behavior that executor rules and Mesos labels give to individual
    /// executors.</summary>
    public ExecutorRules ExecutorRules { get; set; }

    public InternalStreams InternalStreams { get; } = new();

    public Instant Started { get; }

    public Instant Now { get; set; }

    public DeterministicRandom Random { get; }

    public TimerQueue Timers { get; } = new();

    public IdGenerator Ids { get; set; }

    public OccurrenceCounter TaskIdUses { get; } = new();

    /// <summary>Counts launches for the random draw that refuses them before they start.</summary>
    public OccurrenceCounter LaunchErrorCounts { get; } = new();

    public MasterMetrics Metrics { get; } = new();

    public FrameworkTable FrameworkTable { get; }

    public AgentTable AgentTable { get; }

    public AgentAddresses AgentAddresses { get; }

    public AgentProcesses AgentProcesses { get; }

    public OfferTable Offers { get; }

    public TaskTable Tasks { get; }

    public TaskIdentities TaskIdentities { get; }

    public FailureSources FailureSources { get; }

    public Containers Containers { get; }

    public TaskStatusFactory Statuses { get; }

    public TaskReasons Reasons { get; }

    public StatusUpdateManager StatusUpdateManager { get; }

    /// <summary>Status updates that frameworks could have acknowledged and did not.</summary>
    public PendingStatuses PendingStatuses { get; } = new();

    public TaskLifecycle TaskLifecycle { get; }

    public TaskKills TaskKills { get; }

    public TaskChecks TaskChecks { get; }

    public Executors Executors { get; }

    /// <summary>The tasks that run as processes; null unless the host may start any.</summary>
    public RealTasks? RealTasks { get; }

    public OfferOperations Operations { get; }

    public FrameworkRegistration Frameworks { get; }

    public AgentRegistration Agents { get; }

    public AgentOutages AgentOutages { get; }

    public Inheritance Inheritance { get; }

    public Oversubscription Oversubscription { get; }

    public Allocator Allocator { get; }

    public Reconciliation Reconciliation { get; }

    public MaintenancePlan Maintenance { get; }

    public RoleSettings Roles { get; set; } = RoleSettings.None;

    public LoggingLevel LoggingLevel { get; } = new();

    public ForcedStates ForcedStates { get; }

    /// <summary>Simulates resource scarcity: resources that agents lose, and background frameworks
    /// that compete for the rest.</summary>
    public ResourcePressure ResourcePressure { get; }

    public SettingOverrides SettingOverrides { get; }

    public MissingCapabilities MissingCapabilities { get; }

    public JournalWriter Journal { get; }

    public IClusterObserver Observers { get; }

    /// <summary>A callback for each event that a fault keeps from a framework; may be
    /// null.</summary>
    public Action<Framework, Event, Interference>? Intercepted { get; set; }

    /// <summary>Has the host carry out an effect on a file or on the framework's process, and
    /// returns why that failed. Null without a host.</summary>
    public Func<Effect, string?>? CarryOutNow { get; set; }

    /// <summary>Which master leads, and what it knows.</summary>
    public LeaderElection Masters { get; }

    public ClockState Clock { get; private set; }

    /// <summary>The separate file to which the journal is copied; null for none.</summary>
    public string? JournalRecord { get; private set; }

    public TargetFinder Targets { get; }

    public TargetFinder ActionTargets { get; }

    public ActionRunner Actions { get; }

    public FaultRules Faults { get; }

    /// <summary>Messages held back on their way to or from schedulers.</summary>
    public HeldMessages Messages { get; }

    public Breakpoints Breakpoints { get; }

    public OperatorSubscribers OperatorSubscribers { get; }

    /// <summary>A snapshot of the cluster as readers see it now, to be shown later.</summary>
    public ReplyContent.Older Snapshot => new(new ClusterView(this), MetricsSnapshot.Of(this));

    /// <summary>
    /// Publishes events to operators; null while nobody reads them, so that none are created.
    /// </summary>
    public OperatorSubscribers? OperatorStreams =>
        OperatorSubscribers.Count > 0 ? OperatorSubscribers : null;

    bool IClusterFacts.IsAtBreakpoint => Breakpoints.IsStopped;

    IMasterFacts IClusterFacts.Masters => Masters;

    IOfferFacts IClusterFacts.Offers => Offers;

    IReadOnlyList<ClusterTask> IClusterFacts.InheritedOnVolumes => Inheritance.OnVolumes;

    IJournalFacts IClusterFacts.Journal => Journal;

    ActionHistory IClusterFacts.PastActions => Actions.History;

    IFaultFacts IClusterFacts.Faults => Faults;

    ISettingFacts IClusterFacts.SettingOverrides => SettingOverrides;

    Shortage? IClusterFacts.Shortage => ResourcePressure.Shortage;

    IEnumerable<ClusterTask> IClusterFacts.MadeUnhealthy => TaskChecks.MadeUnhealthy;

    /// <summary>Sends an event to a framework; has no effect if it is not connected.</summary>
    public void Send(Framework framework, Event message)
    {
        if (!framework.IsConnected)
        {
            return;
        }

        Observers.OnEventMade(message);
        if (Faults.Events is { } faults)
        {
            FaultInjector.Send(faults, framework, message, this);
        }
        else
        {
            SendWithoutFaults(framework, message);
        }
    }

    public void SendWithoutFaults(Framework framework, Event message, RecordDamage? damage = null)
    {
        if (framework.StreamId is not null && !Breakpoints.TryTake(framework, message, damage))
        {
            Deliver(framework, message, damage);
        }
    }

    /// <summary>Sends an event that has passed the faults and the breakpoints.</summary>
    public void Deliver(Framework framework, Event message, RecordDamage? damage)
    {
        if (framework.StreamId is { } stream)
        {
            framework.Metrics.CountEvent(message.Type ?? EventType.Unknown);
            Metrics.CountEvent(message.Type ?? EventType.Unknown);
            if (InternalStreams.TryReceive(stream, message))
            {
                return;
            }

            Emit(damage is null
                ? new Effect.Send(stream, message)
                : new Effect.SendDamaged(stream, message, damage));
        }
    }

    public void SendUpdate(Framework framework, TaskStatusInfo status)
    {
        if (framework.IsConnected)
        {
            Send(framework, new() { Type = EventType.Update, Update = new() { Status = status } });
        }
    }

    /// <summary>Sends an event to a stream that no framework is bound to.</summary>
    public void SendTo(string streamId, Event message)
    {
        Observers.OnEventMade(message);
        Emit(new Effect.Send(streamId, message));
    }

    public ActionRefusal? RecordJournal(string? file)
    {
        var refusal = Write(new Effect.RecordJournal(file));
        var isStopping = file is null;
        if (refusal is null || isStopping)
        {
            JournalRecord = file;
        }

        return refusal;
    }

    /// <summary>Asks the hosting process to carry out an effect. The recording of a run stores the
    /// result, so that a replay gets the same one.</summary>
    public ActionRefusal? AskHost(Effect effect) =>
        ActionRefusal.FromReason(CarryOutNow?.Invoke(effect));

    /// <summary>Writes a file at once, so that the action reports what really happened.</summary>
    public ActionRefusal? Write(Effect effect)
    {
        if (AskHost(effect) is { } refusal)
        {
            return refusal;
        }

        // The file is written already, but a record counts the effect.
        Emit(effect);
        return null;
    }

    public void SetClock(ClockState state)
    {
        Clock = state;
        if (!state.IsPaused)
        {
            Breakpoints.OnTimeResumed();
        }

        Emit(new Effect.SetClock(state));
    }

    public void Emit(Effect effect)
    {
        Journal.OnEffect(effect);
        Observers.OnEffect(effect);
        _effects.Add(effect);
    }

    public void EndStream(string streamId)
    {
        var wasInternal = InternalStreams.Forget(streamId);
        if (!wasInternal)
        {
            Emit(new Effect.EndStream(streamId));
        }
    }

    public void SendSnapshot(string streamId) =>
        _effects.Add(new Effect.Snapshot(streamId, new ClusterView(this)));

    public void Note(string text) => Emit(new Effect.Note(NoteLevel.Information, text));

    public void Note(Framework framework, string text) =>
        Emit(new Effect.Note(NoteLevel.Information, text) { Framework = framework.Info.Name });

    /// <summary>Logs what an action did, or why it was refused.</summary>
    public void Note(ActionSummary action) =>
        Emit(new Effect.Note(NoteLevel.Information, action.ToNoteText()) { Content = action });

    /// <summary>Logs what happened to an agent, after its id and hostname.</summary>
    public void Note(Agent agent, AgentChange change)
    {
        var id = agent.Id.Value;
        var text = $"Agent {id} ({agent.Hostname}) {change.Text}";
        Emit(new Effect.Note(NoteLevel.Information, text) { Agent = id, Content = change });
    }

    /// <summary>Logs a warning about something that Mesos drops without telling the
    /// client.</summary>
    public void Warn(string text) => Emit(new Effect.Note(NoteLevel.Warning, text));

    /// <summary>Warns that a feature has no effect if the capacity is infinite.</summary>
    /// <param name="what">The feature's name, such as <c>Quota</c>.</param>
    public void WarnOfInfiniteCapacity(string what)
    {
        if (Options.Capacity == CapacityMode.Infinite)
        {
            Warn($"{what} {FiniteCapacity.Hint}");
        }
    }

    public void TakeEffects(List<Effect> effects)
    {
        effects.AddRange(_effects);
        _effects.Clear();
    }

    bool IClusterFacts.IsMadeUnhealthy(ClusterTask task) => TaskChecks.IsMadeUnhealthy(task);

    Unavailability? IClusterFacts.FindWindow(Agent agent) =>
        Maintenance.WindowOf(MaintenancePlan.MachineOf(agent));

    bool IClusterFacts.IsInternal(string streamId) => InternalStreams.Contains(streamId);

    bool IClusterFacts.WouldAccept(string line) => Actions.Check([line])[0] is null;

    IReadOnlyList<TaskIdentity> IClusterFacts.Identify(IEnumerable<ClusterTask> tasks) =>
        TaskIdentities.Describe(tasks, isAction: false);

    private void OnAgentChanged(Agent agent) => Observers.OnAgentChanged(agent);
}
