namespace MesosMock.Observing.Judging;

/// <summary>Finds obstacles in the mock that keep a framework from fixing a problem.</summary>
internal sealed class Obstacles(Framework framework, Observers observers)
{
    // The most distinct resource sizes of missing tasks that are checked against the agents' free
    // resources.
    private const int SizesMax = 8;

    // Below this simulation speed the framework is excused, since waiting for offers and filters
    // uses up much of any time limit.
    private const double SpeedMin = 0.2;

    private const double Median = 0.5;

    // How long a framework is excused after each hit of a fault that fires on only some attempts.
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(10);

    // The longest accepted backoff. A framework that waits longer to relaunch a failing task counts
    // as having given up.
    private static readonly TimeSpan BackoffMax = TimeSpan.FromMinutes(5);

    // If the mock takes longer than this to start a task, the framework is excused, since that uses
    // up much of any time limit.
    private static readonly TimeSpan StartTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>When the framework was last steady.</summary>
    public Instant Since { get; init; }

    /// <summary>Whether the framework has launched a task since it was last steady.</summary>
    public bool HasLaunched { get; init; }

    private IClusterFacts Cluster => observers.Cluster;

    /// <param name="problem">A problem that is not final.</param>
    /// <param name="tasks">The framework's tasks.</param>
    /// <param name="findUnplaced">Finds the last tasks of the work that is missing.</param>
    /// <returns>Null if the framework could fix the problem.</returns>
    public Doubt? Find(Problem problem, TaskSurvey tasks, Func<List<ClusterTask>> findUnplaced)
    {
        if (Cluster.IsAtBreakpoint)
        {
            // A paused cluster excuses every problem, since the framework may be stopped in a
            // debugger.
            return FindSlowClock(problem);
        }

        if (problem.Kind == ProblemKind.RecentChange)
        {
            return FindFault(Blocks.Running);
        }

        var needs = NeedsOf(problem.Kind);
        var failed = framework.Succession.Unreplaced.Where(task => task.State.IsTerminal());
        if (problem.Kind == ProblemKind.WorkMissing && !MayBackOff(failed))
        {
            needs &= ~Blocks.Running;
        }

        var doubt = FindNoLeader() ?? FindFault(needs);
        if (needs == Blocks.Subscriptions)
        {
            return doubt;
        }

        doubt ??= FindSlowClock(problem);
        doubt ??= FindSlowStart(problem);
        doubt ??= FindUndetectedOutage(problem, tasks);
        var needsOffers = problem.Kind
            is ProblemKind.NoTask or ProblemKind.WorkMissing or ProblemKind.WorkUnfinished;
        var lacksTasks = problem.Found < problem.Expected || problem.Expected == 0;
        if (needsOffers || (problem.IsOfStatedHealth && lacksTasks))
        {
            // If a ratio is on and no agent has room, the verdict names the lack of room.
            var mayLack = doubt is null or { IsOfRatio: true };
            var lack = mayLack ? FindLackOfOffers(findUnplaced()) : null;
            doubt = lack is { Kind: DoubtKind.NoRoom } ? lack : doubt ?? lack;
        }

        return doubt;
    }

    /// <summary>Why no offer can have enough resources for any of the given tasks; null if an offer
    /// can.</summary>
    /// <param name="tasks">The tasks; none if their size is not known.</param>
    public Doubt? FindLackOfOffers(IReadOnlyList<ClusterTask> tasks)
    {
        var samples = tasks
            .DistinctBy(task => (task.Resources.Quantities, HomeOf(task)))
            .Take(SizesMax)
            .ToList();
        var active = Cluster.AgentTable.All
            .Where(agent => agent is { IsReachable: true, IsDeactivated: false });
        var withRoom = active.Where(agent => HasRoom(agent, samples, countsAsFree: AnyOffer));
        Agent? firstBlocked = null;
        foreach (var agent in withRoom)
        {
            if (FindBlockedRole(agent) is null && !IsHeldByOthers(agent, samples))
            {
                return null; // this agent can be offered
            }

            firstBlocked ??= agent;
        }

        if (firstBlocked is not null)
        {
            return DescribeObstacle(firstBlocked);
        }

        if (Cluster.Shortage is not null
            && active.Any(agent => Fits(agent, samples, agent.Unallocated, AnyOffer)))
        {
            return Doubt.OfShortage(samples.Count > 0 ? samples[0].Info.Name : "a task");
        }

        if (samples is [var only] && HomeOf(only) is { IsOfferable: false } home)
        {
            var detail = $"{only.Info.Name} needs its volume on {SelectorMatcher.ShortIdOf(home)}";
            return new(DoubtKind.NoRoom, Describe(only), FindWayToRoom([home])) { Detail = detail };
        }

        // With an empty subject, the verdict's text says that no agent is alive and active.
        var subject = samples.Count > 0 && active.Any() ? Describe(samples[0]) : "";
        return new(DoubtKind.NoRoom, subject, FindWayToRoom(Cluster.AgentTable.All));

        static bool AnyOffer(Offer _) => true;
    }

    private static Blocks NeedsOf(ProblemKind kind) => kind switch
    {
        ProblemKind.NotSubscribed => Blocks.Subscriptions,
        ProblemKind.StreamSilent or ProblemKind.UpdateUnacknowledged or ProblemKind.NoExit
            or ProblemKind.Unanswered
            or ProblemKind.OffersUnanswered => Blocks.Events,
        ProblemKind.WorkTwice or ProblemKind.TooManyTasks => Blocks.Events | Blocks.Kills,
        ProblemKind.NoTask or ProblemKind.WorkMissing or ProblemKind.WorkUnfinished
            or ProblemKind.TaskStarting => Blocks.Events | Blocks.Launches | Blocks.Running,
        ProblemKind.AgentAway => Blocks.Nothing,
        _ => Blocks.Events | Blocks.Launches | Blocks.Running | Blocks.Kills,
    };

    private static Doubt? FindUndetectedOutage(Problem problem, TaskSurvey tasks)
    {
        if (tasks.Away?.Agent is not { } agent)
        {
            return null;
        }

        // An absent agent excuses missing tasks only while a new master waits for it to
        // re-register.
        if (problem.Kind == ProblemKind.WorkMissing && agent.Status != AgentStatus.Awaited)
        {
            return null;
        }

        var id = SelectorMatcher.ShortIdOf(agent);
        var staysAway = agent.Outage is { ReturnsAt: null };
        var endLine = staysAway ? $"agents heal agent({id})" : null;
        return new(DoubtKind.NotDetected, id, endLine);
    }

    private static string Describe(ClusterTask task) => HomeOf(task) is { } home
        ? $"{task.Info.Name}, whose volume is on {SelectorMatcher.ShortIdOf(home)}"
        : $"{task.Info.Name} ({SizeOf(task)})";

    /// <summary>The agent that has a task's persistent volume; null if the task may move.</summary>
    public static Agent? HomeOf(ClusterTask task)
    {
        var home = task.Agent.Host.Agent;
        return home.IsPresent && !task.Resources.PersistentVolumes.IsEmpty ? home : null;
    }

    /// <summary>Whether an offer would do for a task like this one.</summary>
    public static bool Fits(ClusterTask task, Agent agent, ResourceSet offered) =>
        (HomeOf(task) ?? agent) == agent
        && offered.Contains(SizeOf(task))
        && offered.Contains(ResourceQuantities.CountOf(task.Resources));

    public static ResourceQuantities SizeOf(ClusterTask task)
    {
        var size = ResourceQuantities.None;
        foreach (var member in task.Group ?? [task])
        {
            size = size.Add(member.Resources.Quantities);
        }

        return task.Executor is { } executor && task.Group is not null
            ? size.Add(executor.Resources.Quantities)
            : size;
    }

    private Doubt? FindNoLeader()
    {
        var masters = Cluster.Masters;
        if (masters.HasLeader)
        {
            return null;
        }

        // Tell a blocked election from a master failover, which ends by itself and needs no advice
        // to heal it.
        var isBlocked = masters.IsElectionBlocked;
        return new(DoubtKind.NoLeader, EndLine: isBlocked ? Doubt.HealAll : null);
    }

    private Doubt? FindFault(Blocks needs)
    {
        // A fault that ends running tasks excuses the framework only if it has tried to relaunch
        // one.
        var relevant = HasLaunched ? needs : needs & ~Blocks.Running;
        var blockingRule = Cluster.Faults.Rules.FirstOrDefault(IsBlocking);
        return blockingRule is null ? FindServiceRatio(relevant) : Doubt.Of(blockingRule);

        bool IsBlocking(FaultRule rule) =>
            !rule.IsOver && (BlockedBy(rule) & relevant) != Blocks.Nothing;
    }

    /// <summary>Finds a failure ratio that keeps ending long-running tasks. It excuses the
    /// framework, as a crash loop does.</summary>
    private Doubt? FindServiceRatio(Blocks needs)
    {
        if (!needs.HasFlag(Blocks.Running))
        {
            return null;
        }

        var excusedFor = BackoffMax * Cluster.Clock.Speed;
        var hitting = Cluster.SettingOverrides.ServiceDraws.FirstOrDefault(
            draws => draws.LastHit is { } hit && hit >= Since && Cluster.Now - hit < excusedFor);
        return hitting is not null && MayBackOff(framework.Succession.Open)
            ? Doubt.OfRatio(hitting.Ratio.Name)
            : null;
    }

    /// <summary>If web-1 has been down for long, the failure of web-2 a moment ago does not excuse
    /// that.</summary>
    private bool MayBackOff(IEnumerable<ClusterTask> ended)
    {
        var lost = ended.Where(task => task.OverAt >= Since && observers.IsService(task));
        return lost.All(task => Cluster.Now - task.OverAt < PauseAfter(task));

        TimeSpan PauseAfter(ClusterTask task)
        {
            var isOlderThanCause = task.LaunchedAt < observers.Stories.RepeatsSince;
            var pause = task.Replaces is null || isOlderThanCause ? RetryTime : BackoffMax;
            return pause * Cluster.Clock.Speed;
        }
    }

    /// <summary>The activities that an injected fault blocks, for which the framework is not
    /// blamed.</summary>
    private Blocks BlockedBy(FaultRule rule)
    {
        var blocked = rule.Fault.BlocksNow(framework);
        if (rule.GoesOn && LastHitStillExcuses(rule))
        {
            blocked |= rule.Fault.BlocksWhenFiring;
        }

        return blocked;
    }

    /// <summary>A fault rule excuses the framework only if it has hit since the framework was last
    /// steady.</summary>
    private bool LastHitStillExcuses(FaultRule rule)
    {
        if (rule.LastHitOf(framework) is not { } hit || hit < Since)
        {
            return false;
        }

        var hitsEveryAttempt =
            rule.Options is { Probability: >= 1, Every: null, Cooldown.Ticks: 0 };
        var excusedFor = hitsEveryAttempt ? BackoffMax : RetryTime;
        var isRecent = Cluster.Now - hit < excusedFor * Cluster.Clock.Speed;

        // A fault that hits every attempt excuses the framework indefinitely, unless it ends
        // running tasks: only a task's end is a sure signal to retry.
        var mayBeUnnoticed = hitsEveryAttempt && rule.Fault.BlocksWhenFiring != Blocks.Running;
        return isRecent || mayBeUnnoticed;
    }

    private Doubt? FindSlowClock(Problem problem)
    {
        if (Cluster.Clock.IsPaused)
        {
            return new(DoubtKind.ClockChanged, "paused", "time resume");
        }

        var speed = Cluster.Clock.Speed;
        var speedNeeded = problem.EndsByItself ? 1 : SpeedMin;
        if (speed >= speedNeeded)
        {
            return null;
        }

        return Doubt.OfSpeed(speed) with { EndLine = "time speed 1" };
    }

    private Doubt? FindSlowStart(Problem problem)
    {
        var ratios = Cluster.Ratios;
        var start = ratios.DelayTaskStaging.Sample(Median)
            + ratios.DelayTaskStarting.Sample(Median)
            + ratios.DelayTaskNextState.Sample(Median);
        var isSlow = start > StartTimeMax * Cluster.Clock.Speed;
        var awaitsStart = problem.Kind == ProblemKind.TaskStarting || problem.IsOfStatedHealth;
        return awaitsStart && isSlow
            ? new(DoubtKind.FaultActive, $"a delay of {SpanText.Rough(start)} for each start")
            : null;
    }

    /// <param name="agent">The agent.</param>
    /// <param name="tasks">One of these tasks must fit. Without tasks, any free resource will
    /// do.</param>
    /// <param name="countsAsFree">Whether the resources of an offer count as free.</param>
    private bool HasRoom(Agent agent, List<ClusterTask> tasks, Func<Offer, bool> countsAsFree) =>
        Fits(agent, tasks, Cluster.Offers.FreeOf(agent), countsAsFree);

    private bool Fits(
        Agent agent, List<ClusterTask> tasks, ResourceSet free, Func<Offer, bool> countsAsFree)
    {
        foreach (var offer in agent.Offers.Where(countsAsFree))
        {
            free = free.Add(offer.Resources);
        }

        if (tasks is [])
        {
            return !free.IsEmpty;
        }

        return tasks.Exists(
            task => MayRunOn(agent, task) && free.AllocatableTo(task.Role).Contains(SizeOf(task)));
    }

    private bool MayRunOn(Agent agent, ClusterTask task)
    {
        if (HomeOf(task) is { } home && home != agent)
        {
            return false;
        }

        var role = framework.FindRole(task.Role);
        return role is null || Eligibility.FindMismatch(role, agent, Cluster.Options) is null;
    }

    /// <returns>Null unless the mock withholds the agent from the framework. A quota does not
    /// count, since the framework may have used it up itself.</returns>
    private RoleSubscription? FindBlockedRole(Agent agent) => framework.Roles.Find(role =>
        Cluster.Offers.FindCause(role, agent) is NoOfferCause.Withheld
            or NoOfferCause.AwaitingAgents or NoOfferCause.NotWhitelisted or NoOfferCause.Fault
            or NoOfferCause.OffersStopped);

    private bool IsHeldByOthers(Agent agent, List<ClusterTask> tasks) =>
        !HasRoom(agent, tasks, countsAsFree: offer => offer.Framework == framework);

    private Doubt DescribeObstacle(Agent agent)
    {
        var words = FindBlockedRole(agent) is { } role
            ? observers.ExplainOffers().WordsOf(role, agent)
            : NoOfferText.OfHeld(
                agent.Offers.First(offer => offer.Framework != framework), Cluster.Now);
        return new(DoubtKind.NoOffers, framework.Info.Name, words.EndLine) { Detail = words.Text };
    }

    private static string FindWayToRoom(IEnumerable<Agent> agents)
    {
        foreach (var agent in agents)
        {
            var isOutOfService = !agent.IsReachable || agent.IsDeactivated;
            if (isOutOfService && agent.IsPresent && !agent.IsReplaced)
            {
                var verb = agent.IsReachable ? "reactivate" : "heal";
                return $"agents {verb} agent({SelectorMatcher.ShortIdOf(agent)})";
            }
        }

        return Doubt.AddAgent;
    }
}
