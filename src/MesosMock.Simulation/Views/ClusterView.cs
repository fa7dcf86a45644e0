using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// A snapshot of the whole cluster, from which every answer about its state is written. Immutable,
/// consistent, and safe to read from any thread.
/// </summary>
/// <remarks>
/// Taken in a turn of the loop (<see cref="Command.View"/>, <see cref="Cluster.View"/>) from the
/// snapshots that its parts keep, so only changed parts are created anew. Sums and v1 messages are
/// created on first use, outside the loop's turn, and then kept by the snapshot that they belong
/// to.
/// </remarks>
internal sealed partial class ClusterView
{
    private readonly int _agentsEver;
    private readonly int _forgottenUnreachable;

    internal ClusterView(Simulator simulator)
    {
        Master = simulator.Master;
        HasLeader = !simulator.Masters.IsRecovering;
        Options = simulator.Options;
        Now = simulator.Now;
        Ratios = simulator.Ratios;
        AgentRatios = simulator.AgentRatios;
        AllAgents = simulator.AgentTable.Views;
        _agentsEver = simulator.AgentTable.CountEver;
        _forgottenUnreachable = simulator.Agents.Former.CountForgotten(AgentStatus.Unreachable);
        Frameworks = ViewList<FrameworkView>.Of(
            simulator.FrameworkTable.Known, static framework => framework.View);
        CompletedFrameworks = ViewList<FrameworkView>.Of(
            simulator.FrameworkTable.Completed, static framework => framework.View);
        UsedCpus = simulator.Metrics.Used.Of("cpus");
        UsedMem = simulator.Metrics.Used.Of("mem");
        OperatorStreams = simulator.OperatorSubscribers.Count;
        Clock = simulator.Clock;
        var overrides = simulator.SettingOverrides;
        var active = overrides.Active;
        RatioValues = [.. EmulationSettings.All.Select(
            key => KeyValuePair.Create(key.Name, key.Read(active)))];
        TemporaryRatios = [.. overrides.Temporaries];
        Shortage = simulator.ResourcePressure.Shortage;
        TaskEnds = [.. simulator.Tasks.Ends.Ends];
        DrawnEnds = [.. simulator.Tasks.Ends.Draws];
        Faults = [.. simulator.Faults.Rules.Select(rule => new FaultView(rule))];
        Settings = simulator.Roles;
        Unacknowledged = simulator.PendingStatuses.Views;
        HeldMessages = simulator.Messages.Views;
        Lint = simulator.Observers.Linter?.View ?? LintView.Off;
        Stories = simulator.Observers.Stories.Views;
        ActionLog = simulator.Observers.Stories.Actions.View;
        DebuggerStops = simulator.Observers.DebuggerStops.All;
        Reconnects = simulator.Observers.ManualStops.Reconnects;
        StartedAt = simulator.Started;
        Scheduler = simulator.Observers.Scheduler.TakeSnapshot();
        ActiveChanges = ActiveFailures.Describe(simulator, Scheduler?.State);
        FrameworkFlags = simulator.Observers.Scheduler.Flags;
        Played = simulator.Observers.Scheduler.Played;
        Origin = simulator.Observers.Scheduler.Origin;
        ServiceRatios = [.. overrides.ServiceRatios];
        UnknownFrameworks = [.. simulator.FrameworkTable.Unrecovered.Select(one => one.Info.Name)];
        UnrecoveredFrameworks = ViewList<FrameworkView>.Of(
            simulator.FrameworkTable.Unrecovered, static framework => framework.View);
        Breaks = simulator.Breakpoints.View;
        GivesUpAt = simulator.Masters.GivesUpAt;
        Refusals = [.. simulator.FrameworkTable.Known.SelectMany(
            framework => simulator.Observers.FindRefusals(framework)?.Latest ?? [])];
    }

    /// <summary>The last refused call and launch of each framework, also if it works by now.
    /// </summary>
    internal IReadOnlyList<FrameworkRefusal> Refusals { get; }

    /// <inheritdoc cref="LeaderElection.GivesUpAt"/>
    internal Instant? GivesUpAt { get; }

    /// <summary>The times in which the tested framework stood still.</summary>
    internal IReadOnlyList<DebuggerStop> DebuggerStops { get; }

    /// <inheritdoc cref="ManualStops.Reconnects"/>
    internal IReadOnlyList<Reconnect> Reconnects { get; }

    internal BreakView Breaks { get; }

    /// <summary>The failure ratios that can apply to long-running tasks.</summary>
    internal IReadOnlyList<ServiceRatio> ServiceRatios { get; }

    /// <summary>The names of frameworks that a new master has yet to learn of.</summary>
    internal IReadOnlyList<string> UnknownFrameworks { get; }

    /// <summary>Snapshots of the frameworks that a new master has yet to learn of
    /// (<see cref="UnknownFrameworks"/>).</summary>
    internal ViewList<FrameworkView> UnrecoveredFrameworks { get; }

    /// <summary>The tasks of <see cref="AgentView.UnknownTasks"/> that no framework lists.
    /// </summary>
    internal TaskView[] UnknownTasks => field ??= FindUnknownTasks();

    private HashSet<TaskView> UnknownTaskSet => field ??= [.. UnknownTasks];

    /// <summary>How many tasks still run on agents in contact, although no master knows them.
    /// </summary>
    internal int UnknownTaskCount => AgentsWithUnknownTasks
        .Where(agent => !agent.IsOutOfContact)
        .Sum(agent => agent.UnknownTaskCount);

    /// <summary>The agents that a console lists: all but the removed ones.</summary>
    internal IReadOnlyList<AgentView> ListedAgents =>
        field ??= [.. AllAgents.Where(agent => agent.Status != AgentStatus.Removed)];

    /// <summary>The stories that get a verdict, by <see cref="ActionStory.Rank"/>, the most recent
    /// last.</summary>
    internal IReadOnlyList<ActionStory> StoriesByLastAction =>
        field ??= [.. Stories.Where(story => story.IsListed).OrderBy(story => story.Rank)];

    /// <summary>Whether the master knows a framework that is not one of the mock's background.
    /// </summary>
    internal bool HasFramework => Frameworks.Any(framework => !framework.IsPhantom);

    /// <summary>Whether a story is about an action, and not about the configuration.</summary>
    internal bool HasActions => Stories.Any(story => story.Source == StorySource.Action);

    /// <summary>The framework's process; null unless the mock runs it.</summary>
    internal SchedulerView? Scheduler { get; }

    /// <inheritdoc cref="SchedulerWatch.Played"/>
    internal PlayedScenario? Played { get; }

    /// <summary>What came before this cluster.</summary>
    internal ClusterOrigin Origin { get; }

    /// <summary>The flags for running the framework, which the export of a scenario repeats; null
    /// if none is given.</summary>
    internal FrameworkFlags? FrameworkFlags { get; }

    /// <inheritdoc cref="Simulation.Stories.ActionLog"/>
    internal ActionLogView ActionLog { get; }

    /// <summary>The stories of the most recent actions, the oldest first.</summary>
    internal IReadOnlyList<ActionStory> Stories { get; }

    /// <summary>The outages, faults and settings that are active.</summary>
    internal IReadOnlyList<ActiveChange> ActiveChanges { get; }

    /// <summary>What the undo key would take back; null for nothing, or if the snapshot is not for
    /// a console.</summary>
    internal NextUndo? NextUndo { get; init; }

    /// <summary>The report on offers; null if the snapshot is not for a console.</summary>
    internal OfferReport? OfferReport { get; init; }

    /// <summary>The timeline; null if the snapshot is not for a console.</summary>
    internal Timeline? Timeline { get; init; }

    /// <summary>The framework under test; null if the snapshot is not for a console.</summary>
    internal TestedWork? Tested { get; init; }

    /// <summary>The present health of each framework, the oldest first; empty if the snapshot is
    /// not for a console.</summary>
    internal IReadOnlyList<FrameworkHealth> Health { get; init; } = [];

    /// <summary>The server's notes on wrong requests, which it adds to a console's snapshot.
    /// </summary>
    internal IReadOnlyList<RequestNote> RequestNotes { get; private set; } = [];

    /// <summary>The files that the server could not write, which it adds in the same way.</summary>
    internal IReadOnlyList<WriteFailure> WriteFailures { get; private set; } = [];

    /// <summary>When the simulation began; a master failover does not change it.</summary>
    internal Instant StartedAt { get; }

    /// <summary>What the linter has found.</summary>
    public LintView Lint { get; }

    /// <summary>The master itself: id, address, version, start and election.</summary>
    public MasterView Master { get; private set; }

    /// <summary>Whether a master answers calls; false during a failover, until the next master
    /// leads.</summary>
    public bool HasLeader { get; }

    /// <summary>
    /// The options of the run: seed, capacity, limits of completed tasks and so on.
    /// </summary>
    public ClusterOptions Options { get; }

    /// <summary>The simulated time of the snapshot.</summary>
    public Instant Now { get; }

    /// <summary>The current ratios and delays of simulated tasks.</summary>
    public TaskStateOptions Ratios { get; }

    /// <summary>The current settings for random agent failures.</summary>
    public AgentEmulationOptions AgentRatios { get; }

    /// <summary>
    /// The agents in the order of the numbers in their ids, including at least the last 1,000 that
    /// are removed, gone or replaced; see <see cref="AgentView.Status"/>.
    /// </summary>
    public ViewList<AgentView> AllAgents { get; }

    /// <summary>The agents that the master lists, connected or not.</summary>
    public IReadOnlyList<AgentView> Agents =>
        field ??= [.. AllAgents.Where(agent => agent.IsRegistered)];

    /// <summary>The unreachable agents, which may still re-register.</summary>
    public IReadOnlyList<AgentView> UnreachableAgents =>
        field ??= [.. AllAgents.Where(agent => agent.Status == AgentStatus.Unreachable)];

    /// <summary>The recovered agents, which have not re-registered with a new master.</summary>
    public IReadOnlyList<AgentView> AwaitedAgents =>
        field ??= [.. AllAgents.Where(agent => agent.Status == AgentStatus.Awaited)];

    /// <summary>The frameworks that the master knows, connected or not, oldest first.</summary>
    public ViewList<FrameworkView> Frameworks { get; }

    /// <summary>
    /// The last removed frameworks, oldest first; at most
    /// <see cref="ClusterOptions.CompletedFrameworksMax"/>.
    /// </summary>
    public ViewList<FrameworkView> CompletedFrameworks { get; }

    /// <summary>
    /// The roles that are in use or configured, and their parents, by name. Collected on first use.
    /// </summary>
    public IReadOnlyList<RoleView> Roles => field ??= RoleViews.Of(this);

    /// <summary>The CPUs that all tasks and executors use together.</summary>
    public double UsedCpus { get; }

    /// <summary>The memory in MB that all tasks and executors use together.</summary>
    public double UsedMem { get; }

    /// <summary>The speed of simulated time, and whether it is paused.</summary>
    public ClockState Clock { get; }

    /// <summary>The active settings, by their names in actions, such as task_failed.</summary>
    public IReadOnlyList<KeyValuePair<string, RatioValue>> RatioValues { get; }

    /// <summary>The temporary settings, with the values that they return to.</summary>
    public IReadOnlyList<TemporaryRatio> TemporaryRatios { get; }

    /// <summary>The resource shortage; null without one.</summary>
    internal Shortage? Shortage { get; }

    /// <summary>The number of tasks in each terminal state, and of unreachable ones.</summary>
    public IReadOnlyList<KeyValuePair<TaskState, long>> TaskEnds { get; }

    /// <summary>How often each task outcome was drawn at random; outcomes forced by actions do not
    /// count.</summary>
    public IReadOnlyList<KeyValuePair<TaskState, long>> DrawnEnds { get; }

    /// <summary>The fault rules in the order of their numbers.</summary>
    public IReadOnlyList<FaultView> Faults { get; }

    /// <summary>
    /// Every status that its framework could have acknowledged and did not, the longest wait first.
    /// Most acknowledgements are on their way: <see cref="Waits"/> has the late ones.
    /// </summary>
    public ViewList<FrameworkWait> Unacknowledged { get; }

    /// <summary>The events and calls that are held in transit, the oldest first.</summary>
    public ViewList<HeldMessageView> HeldMessages { get; }

    /// <summary>
    /// What the cluster waits for frameworks to do, the longest wait first: at most
    /// <see cref="FrameworkWait.ListedMax"/> waits, without those that are short enough to be usual
    /// (<see cref="FrameworkWait.UsualFor"/>). Collected on first use.
    /// </summary>
    public IReadOnlyList<FrameworkWait> Waits => LongWaits.Longest;

    /// <summary>How many calls from frameworks are unusually late, whether or not the snapshot
    /// lists them.</summary>
    public int WaitCount => LongWaits.Count;

    private FrameworkWaits LongWaits => field ??= new(this);

    /// <summary>The weights and quotas that operators set.</summary>
    internal RoleSettings Settings { get; }

    /// <summary>How many operators' event streams are open.</summary>
    public int OperatorStreams { get; }

    /// <summary>Which parts of the snapshot the ACLs let a response show. The snapshot itself is
    /// always complete.</summary>
    public ViewRights Rights { get; private set; } = ViewRights.All;

    /// <summary>How many agents there have been, for the digests of a record. It is no property,
    /// since consoles do not get it.</summary>
    internal int CountAgentsEver() => _agentsEver;

    /// <summary>How many agents the master's registry has as unreachable, listed or not.</summary>
    internal int CountUnreachableAgents() => UnreachableAgents.Count + _forgottenUnreachable;

    /// <inheritdoc cref="Cluster.ViewForConsole"/>
    internal static ClusterView ForConsole(Simulator simulator, string? described)
    {
        // The health comes first, so that the stories show the same poll.
        var health = simulator.Observers.ObserveHealth();
        return new(simulator)
        {
            OfferReport = OfferReport.Of(simulator, described),
            Timeline = simulator.Observers.Timeline?.Read(),
            Tested = simulator.Observers.ObserveTested(),
            Health = health,
            NextUndo = KeyActions.FindNextUndo(simulator),
        };
    }

    /// <summary>The same snapshot, with a different MasterInfo.</summary>
    public ClusterView With(MasterInfo master)
    {
        var copy = (ClusterView)MemberwiseClone();
        copy.Master = Master with { Info = master };
        return copy;
    }

    /// <summary>The same snapshot, for answers to a reader who may not see all of it.</summary>
    public ClusterView With(ViewRights rights)
    {
        var copy = (ClusterView)MemberwiseClone();
        copy.Rights = rights;
        return copy;
    }

    /// <summary>The same snapshot, with the server's notes.</summary>
    internal ClusterView With(IReadOnlyList<RequestNote> notes)
    {
        var copy = (ClusterView)MemberwiseClone();
        copy.RequestNotes = notes;
        return copy;
    }

    /// <summary>The same snapshot, with the files that the server could not write.</summary>
    internal ClusterView WithWriteFailures(IReadOnlyList<WriteFailure> failures)
    {
        var copy = (ClusterView)MemberwiseClone();
        copy.WriteFailures = failures;
        return copy;
    }

    /// <summary>Finds an agent by its id, whatever its status; null without one.</summary>
    public AgentView? FindAgent(AgentId id) => AgentsById.GetValueOrDefault(id);

    /// <summary>
    /// The tasks that became unreachable with an agent and return with it. The agent does not list
    /// them itself while it is unreachable. Frameworks keep a limited number of them.
    /// </summary>
    public IReadOnlyList<TaskView> FindUnreachableTasks(AgentId id) =>
        UnreachableTasksByAgent.GetValueOrDefault(id) ?? [];

    /// <summary>Finds a framework by its id, known or completed; null without one.</summary>
    public FrameworkView? FindFramework(FrameworkId id) => FrameworksById.GetValueOrDefault(id);

    /// <summary>What a task waits for its framework to do, however short the wait is.</summary>
    /// <returns>The wait; null if there is none.</returns>
    public FrameworkWait? FindWait(FrameworkId frameworkId, TaskId taskId) => Unacknowledged
        .Where(wait => wait.TaskId == taskId && wait.FrameworkId == frameworkId)
        .Select(WithRefusal)
        .FirstOrDefault();

    /// <summary>Whether the cluster has waited longer than usual for a framework, so that users
    /// should know.</summary>
    /// <remarks>
    /// The faster simulated time runs, the more of it passes until a framework can have answered.
    /// </remarks>
    public bool IsLong(FrameworkWait wait)
    {
        return Now - wait.Since > FrameworkWait.UsualFor(wait.Kind) * Clock.Speed;
    }

    /// <returns>Null without <see cref="Tested"/>.</returns>
    internal Expectation? FindExpectation() =>
        Tested is null ? null : Expectation.Of(Options.Design, Tested.Work);

    /// <summary>The wait, with the note that a refused call may have been its answer.</summary>
    internal FrameworkWait WithRefusal(FrameworkWait wait) =>
        Refusals.Any(one => one.MayExplain(wait)) ? wait with { IsAnswerRefused = true } : wait;

    internal bool IsUnknown(TaskView task) => UnknownTaskSet.Contains(task);

    /// <summary>The name of a framework, whether or not the master knows it.</summary>
    internal string? FindFrameworkName(FrameworkId id) =>
        (FindFramework(id) ?? FindUnrecovered(id))?.Info.Name;

    private FrameworkView? FindUnrecovered(FrameworkId id) =>
        UnrecoveredFrameworks.FirstOrDefault(framework => framework.Id == id);

    private TaskView[] FindUnknownTasks()
    {
        var unknown = AgentsWithUnknownTasks.SelectMany(agent => agent.UnknownTasks).ToArray();
        if (unknown.Length == 0)
        {
            return [];
        }

        var ended = Frameworks.SelectMany(framework => framework.CompletedTasks);
        return [.. unknown.Except(ended).OrderBy(task => task.LaunchedAt)];
    }

    private AgentView[] AgentsWithUnknownTasks =>
        field ??= [.. AllAgents.Where(agent => agent.UnknownTaskCount > 0)];

    private Dictionary<AgentId, AgentView> AgentsById =>
        field ??= AllAgents.ToDictionary(agent => agent.Id);

    private Dictionary<AgentId, TaskView[]> UnreachableTasksByAgent =>
        field ??= Frameworks.SelectMany(framework => framework.UnreachableTasks)
            .GroupBy(task => task.AgentId)
            .ToDictionary(tasks => tasks.Key, tasks => tasks.ToArray());

    private Dictionary<FrameworkId, FrameworkView> FrameworksById =>
        field ??= CompletedFrameworks.Concat(Frameworks).ToDictionary(framework => framework.Id);
}

/// <summary>
/// Gives a console access to a running cluster. No call blocks. Answers come on any thread, and
/// none comes after the simulator has failed.
/// </summary>
internal interface IClusterConsole
{
    /// <summary>Takes a snapshot of the cluster.</summary>
    /// <param name="take">Receives the snapshot.</param>
    void TakeView(Action<ClusterView> take);

    /// <summary>Reports which lines of the action language would be refused now.</summary>
    /// <param name="lines">The lines; none of them is run.</param>
    /// <param name="take">Receives the refusal of each line, in order; null for a line that can
    /// run.</param>
    void FindRefusals(IReadOnlyList<string> lines, Action<IReadOnlyList<ActionRefusal?>> take);

    /// <summary>Reports what lines of the action language would do now.</summary>
    /// <param name="lines">The lines; none of them is run.</param>
    /// <param name="take">Receives a few words for each line, in order, such as <c>restarts S2: 4
    /// tasks run on</c>; null if the effect is uncertain, or if the line would be refused.</param>
    void Forecast(IReadOnlyList<string> lines, Action<IReadOnlyList<string?>> take);

    /// <summary>Runs a line of the action language.</summary>
    /// <param name="line">The line.</param>
    /// <param name="take">Receives the reply, with <see cref="ReplyContent.Action"/> or
    /// <see cref="ReplyContent.Refusal"/>.</param>
    void Act(string line, Action<CallReply> take);

    /// <summary>Like <see cref="Act"/>, for a line that the user has not typed.</summary>
    void ActForKey(string line, Action<CallReply> take);
}

/// <summary>Gives readers access to the journal of the cluster.</summary>
internal interface IClusterJournal
{
    /// <summary>The number of the newest journal entry; 0 before the first.</summary>
    long Last { get; }

    /// <summary>Copies the journal's kept entries, oldest first.</summary>
    /// <param name="after">Only entries with a higher number.</param>
    /// <param name="entries">Receives as many entries as fit.</param>
    /// <returns>The number of entries copied.</returns>
    int Read(long after, Span<JournalEntry> entries);

    /// <summary>Reads the journal's kept entries, oldest first.</summary>
    /// <param name="after">Only entries with a higher number.</param>
    /// <param name="limit">The most entries to read.</param>
    IReadOnlyList<JournalEntry> Read(long after, int limit)
    {
        var entries = new JournalEntry[limit];
        var count = Read(after, entries);
        return new ArraySegment<JournalEntry>(entries, 0, count);
    }
}

/// <summary>Gives readers access to the calls and events on the wire.</summary>
internal interface IClusterTraffic
{
    /// <summary>Starts to capture calls and events; before that none is kept. If there are very
    /// many in a second, some are only counted.</summary>
    void Watch();

    /// <summary>The number of calls and events since the capture of traffic began.</summary>
    TrafficTotals Totals { get; }

    /// <summary>How many calls and events the traffic capture counted but did not keep.</summary>
    long Missed { get; }

    /// <summary>The number of the oldest call or event in the traffic capture; the next number if
    /// it is empty.</summary>
    long First { get; }

    /// <summary>Reads the captured calls and events, oldest first.</summary>
    /// <param name="after">Only messages with a higher number.</param>
    IReadOnlyList<TrafficRecord> Read(long after);
}
