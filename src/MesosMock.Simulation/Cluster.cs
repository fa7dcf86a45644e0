namespace MesosMock.Simulation;

/// <summary>
/// The simulator: a master, its agents and everything that runs on them. Commands and time drive
/// it; effects are its output. It never waits and reads no clock. One caller at a time.
/// </summary>
internal abstract class Cluster
{
    private readonly Simulator _simulator;

    /// <summary>Creates a cluster whose agents are registered from the start.</summary>
    /// <param name="options">The settings of the cluster; must be valid.</param>
    /// <param name="start">The start of simulated time.</param>
    /// <param name="journal">Stores the journal; null for none.</param>
    /// <param name="observe">Creates the observer, which is notified from the first agent on.
    /// </param>
    protected Cluster(
        ClusterOptions options,
        Instant start,
        IJournal? journal,
        Func<IClusterFacts, IClusterObserver> observe)
    {
        _simulator = new Simulator(options, start, journal, observe);
        AgentArrivals.AddGroups(options.Agents, _simulator);
        _simulator.Allocator.Start();
        _simulator.ResourcePressure.Start();
        _simulator.SettingOverrides.ScheduleServiceDraws();
        _simulator.FailureSources.OnConfigured();
        _simulator.Faults.Reconfigure(options.Faults);
        _simulator.AgentProcesses.Report();
    }

    /// <summary>The current simulated time; it never goes back.</summary>
    public Instant Now => _simulator.Now;

    /// <summary>When the next timer is due; null if none is set.</summary>
    public Instant? NextDue => _simulator.Timers.NextDue;

    /// <summary>The id of the leading master, derived from the seed.</summary>
    public string MasterId => _simulator.Ids.MasterId;

    /// <summary>A snapshot of the masters; a new object after each change, and cheap to
    /// read.</summary>
    public MasterView Master => _simulator.Master;

    /// <summary>How faults affect the masters' HTTP; a new object after each change.</summary>
    public HttpFaults HttpFaults => _simulator.Masters.HttpFaults;

    /// <summary>The cluster's totals since the start; cheap to read.</summary>
    public ClusterSummary Summary => new(
        _simulator.Options.Seed,
        _simulator.Started,
        _simulator.Now,
        _simulator.FrameworkTable.Seen,
        _simulator.Tasks.Ends.Launched,
        [.. _simulator.Tasks.Ends.Ends.Where(end => end.Value > 0)],
        _simulator.Tasks.Ends.Refused,
        _simulator.Faults.FiredTotal)
    {
        Actions = _simulator.Actions.History.Total,
    };

    /// <summary>
    /// A snapshot of the cluster. Take it where commands are applied; read it on any thread.
    /// </summary>
    public abstract ClusterView View { get; }

    /// <summary>How many targets a selector matches now.</summary>
    /// <param name="selector">A selector of one kind.</param>
    public int Count(Selector selector) => _simulator.Targets.Count(selector);

    internal Simulator Simulator => _simulator;

    /// <summary>The leading master's metrics, unsorted.</summary>
    internal IReadOnlyList<MetricGroup> Metrics => MetricsSnapshot.Of(_simulator);

    internal ClusterFigures Figures => ClusterFigures.Of(_simulator);

    /// <summary>Advances the time and fires all timers that are due on the way, in order.</summary>
    /// <remarks>If a timer hits a breakpoint, the time advances only to that moment.</remarks>
    /// <param name="instant">The new time; one before <see cref="Now"/> changes nothing.</param>
    public void AdvanceTo(Instant instant) => AdvanceTo(instant, isInterrupted: null);

    /// <summary>Advances simulated time, but stops at the current timer when the callback reports
    /// an interruption.</summary>
    internal void AdvanceTo(Instant instant, Func<bool>? isInterrupted)
    {
        // The most idle allocation runs in one time advance; the rest are skipped. Without a real
        // clock, the observers need these runs to poll for their verdicts.
        const int IdleRunsMax = 3600;
        var idleRuns = 0;
        var end = instant;
        var stopsBefore = _simulator.Breakpoints.Stops;
        while (_simulator.Timers.TryTakeDue(end, out var timer))
        {
            if (timer.Due > _simulator.Now)
            {
                _simulator.Now = timer.Due;
            }

            _simulator.Journal.BeginTimer(timer);
            _simulator.Observers.OnTimerDue(timer);
            var offersBefore = _simulator.Ids.OfferCount;
            timer.Fire(_simulator);
            _simulator.RealTasks?.EndTurn();
            _simulator.Breakpoints.EndTurn();
            _simulator.Observers.OnTimerFired();
            _simulator.AgentProcesses.Report();
            _simulator.Observers.OnTurnEnded();
            if (_simulator.Breakpoints.Stops != stopsBefore || isInterrupted?.Invoke() is true)
            {
                end = _simulator.Now;
            }

            var isIdleRun = timer.IsRegular && _simulator.Ids.OfferCount == offersBefore;
            idleRuns += isIdleRun ? 1 : 0;
            if (isIdleRun && idleRuns > IdleRunsMax)
            {
                _simulator.Allocator.SkipIdleRuns(end);
            }
        }

        if (end > _simulator.Now)
        {
            _simulator.Now = end;
            _simulator.Observers.OnTurnEnded();
        }
    }

    /// <summary>Applies one command at the current time.</summary>
    /// <param name="command">The command.</param>
    /// <returns>The answer; <see cref="CallReply.Accepted"/> for a command without one.</returns>
    public CallReply Apply(Command command)
    {
        _simulator.Journal.OnCommand(command);
        _simulator.Observers.OnCommand(command);
        var reply = Handle(command);
        _simulator.RealTasks?.EndTurn();
        if (command is not (Command.Observe or Command.Report) && !command.OnlyReads())
        {
            _simulator.Breakpoints.EndTurn();
        }

        _simulator.Observers.OnCommandApplied(command, reply);
        _simulator.AgentProcesses.Report();
        _simulator.Observers.OnTurnEnded();
        return reply;
    }

    /// <summary>Appends the simulator's pending effects to a list, in order, and clears
    /// them.</summary>
    public void TakeEffects(List<Effect> effects) => _simulator.TakeEffects(effects);

    /// <inheritdoc cref="LeaderElection.StateOf"/>
    internal ReplyContent.Older ViewMaster(int number) => _simulator.Masters.StateOf(number);

    /// <summary>A snapshot of an agent's own state; null for an unknown agent.</summary>
    internal AgentProcessView? ViewAgent(Protocol.V1.AgentId id) =>
        _simulator.AgentTable.TryFind(id, out var agent)
            ? new AgentProcessView(agent, _simulator)
            : null;

    /// <summary>For each action line, why it would be refused now; null if it would run.</summary>
    internal IReadOnlyList<ActionRefusal?> FindRefusals(IReadOnlyList<string> lines) =>
        _simulator.Actions.Check(lines);

    /// <summary>For each action line, what it would do; null where that is not certain.</summary>
    internal IReadOnlyList<string?> Forecast(IReadOnlyList<string> lines) =>
        _simulator.Actions.Forecast(lines);

    private static CallReply Ok(ReplyContent content) => CallReply.Done with { Content = content };

    private CallReply Handle(Command command)
    {
        switch (command)
        {
            case Command.Observe or Command.Report:
                // Observe and Report change nothing in the cluster; only the linter and the journal
                // use them.
                break;
            case Command.Subscribe subscribe:
                _simulator.Frameworks.Subscribe(subscribe.StreamId, subscribe.Call);
                break;
            case Command.Knock { Call: var knock }:
                return FaultInjector.Subscribe(_simulator.Faults.Subscribes, knock);
            case Command.Ask { Endpoint: var endpoint }:
                return FaultInjector.Read(_simulator.Faults.Reads, endpoint, agent: null);
            case Command.Inherit { State: var state }:
                _simulator.Inheritance.Take(state);
                break;
            case Command.Scheduler scheduler:
                return HandleSchedulerCall(scheduler);
            case Command.Operator { Call: var call, Principal: var principal }:
                return OperatorCalls.Handle(call, principal, _simulator);
            case Command.AtDeposed deposed:
                return _simulator.Masters.Handle(deposed);
            case Command.ViewMaster { Master: var number }:
                return Ok(ViewMaster(number));
            case Command.Read { Wanted: Reading.Metrics }:
                return Ok(new ReplyContent.Metrics(Metrics));
            case Command.Read:
                return Ok(new ReplyContent.Figures(Figures));
            case Command.Reconfigure { Options: var options }:
                Reconfiguration.Apply(options, _simulator);
                break;
            case Command.StreamClosed closed:
                _simulator.OperatorSubscribers.Remove(closed.StreamId);
                _simulator.Masters.OnStreamClosed(closed.StreamId);
                _simulator.Frameworks.OnStreamClosed(closed.StreamId);
                break;
            case Command.Watch watch when _simulator.Masters.IsRecovering:
                _simulator.EndStream(watch.StreamId);
                break;
            case Command.Watch watch:
                _simulator.OperatorSubscribers.Add(watch.StreamId);
                break;
            case Command.View:
                return Ok(new ReplyContent.View(View));
            case Command.PrepareView prepare:
                prepare.Progress ??= new ViewPreparation(_simulator);
                var isComplete = prepare.Progress.Step();
                return isComplete ? CallReply.Done : CallReply.Accepted;
            case Command.ViewAgent { AgentId: var id }:
                return ViewAgent(id) is { } agent
                    ? Ok(new ReplyContent.Agent(agent))
                    : CallReply.NotFound("");
            case Command.Act act:
                return _simulator.Actions.Act(act.Line);
            default:
                return HandleAtAgent(command);
        }

        return CallReply.Accepted;
    }

    private CallReply HandleAtAgent(Command command)
    {
        switch (command)
        {
            case Command.AskAtAgent(var endpoint, var id)
                when _simulator.AgentTable.TryFind(new(id), out var agent):
                return FaultInjector.Read(_simulator.Faults.Reads, endpoint, agent);
            case Command.Executor call when _simulator.RealTasks is { } real:
                return real.Calls.Handle(call);
            case Command.StartAgent start:
                return new StandInAgents(_simulator).Start(start);
            case Command.SignalAgent signal:
                new StandInAgents(_simulator).Signal(signal);
                break;
            case Command.ShortenOutages { By: var span }:
                OutageTimers.Shorten(span, _simulator);
                break;
            case Command.SteerOffers steer:
                _simulator.Allocator.Steering.Apply(steer);
                break;
            case Command.ExecutorStreamClosed { StreamId: var id }:
                _simulator.RealTasks?.Calls.FindByStream(id)?.OnStreamClosed();
                break;
            case Command.ProcessStarted or Command.ProcessEnded or Command.CheckDone:
                _simulator.RealTasks?.Apply(command);
                break;
            default:
                _simulator.Agents.Apply(command);
                break;
        }

        return CallReply.Accepted;
    }

    private CallReply HandleSchedulerCall(Command.Scheduler command)
    {
        var (streamId, call) = command;

        // A fault that hits this call records what it did in Faults.Interference, which is then
        // copied to the command.
        _simulator.Faults.Interference = null;
        var reply = SchedulerCalls.Handle(call, streamId, _simulator, command.Principal);
        command.Interference = _simulator.Faults.Interference;
        if (!reply.IsSuccess)
        {
            _simulator.Journal.Refuse(call, reply);
        }

        return reply;
    }
}
