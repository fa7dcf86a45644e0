using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Why some agents' resources are not being offered to a framework.</summary>
/// <param name="Framework">The framework.</param>
/// <param name="Cause">The allocator's rule; null if it has no agent or no role to decide on.
/// </param>
/// <param name="Agents">The agents to which the allocator's rule applies.</param>
/// <param name="Note">The reason in words, with the details of the first agent.</param>
internal sealed record OfferReason(
    FrameworkId Framework, NoOfferCause? Cause, IReadOnlyList<AgentId> Agents, OfferNote Note);

/// <summary>
/// Asks the allocator why it makes no offer, and changes nothing. An instance is valid until the
/// cluster changes.
/// </summary>
/// <param name="simulator">The cluster.</param>
/// <param name="findRefusals">The last refused calls of a framework, which only the linter knows.
/// </param>
internal sealed class OfferReasons(
    Simulator simulator, Func<Framework, IEnumerable<FrameworkRefusal>> findRefusals)
{
    /// <summary>The most role and agent pairs that are examined on request.</summary>
    public const int PairsMax = 50_000;

    /// <summary>The most role and agent pairs that are examined for each snapshot of a console or
    /// the web page.</summary>
    public const int WatchedPairsMax = 500;

    private const int FrameworksMax = 100;
    private const int RolesMax = 50;
    private const int ReasonsMax = 50;
    private const int ListedMax = 3;

    // Up to this group size, agents that are not offered for the same cause but with different
    // explanations each get their own reason.
    private const int SplitGroupMax = 20;

    /// <summary>The users' frameworks; those that have launched nothing come first.</summary>
    public IReadOnlyList<Framework> Frameworks => field ??= simulator.FrameworkTable.Known
        .Where(framework => !framework.IsPhantom)
        .OrderByDescending(framework => (framework.IsConnected, framework.Launches == 0))
        .ToArray();

    public IEnumerable<Agent> Agents =>
        simulator.AgentTable.All.Where(agent => agent.Status != AgentStatus.Removed);

    private Func<RoleSubscription, Agent, OfferDecision> DryRun =>
        field ??= simulator.Allocator.StartDryRun();

    public OfferDecision Decide(RoleSubscription role, Agent agent)
    {
        // Try the cheap reasons for no offer first: with a quota, starting a dry run of the
        // allocator scans all tasks.
        if (simulator.Allocator.FindCause(role, agent) is { } cause)
        {
            return new(cause);
        }

        // With finite capacity, the role's outstanding offer is why the agent has too little left
        // for another offer.
        var decision = DryRun(role, agent);
        var isUnanswered = !decision.IsOffer && HasOffer(role, agent);
        return isUnanswered ? new(NoOfferCause.Unanswered) : decision;
    }

    public NoOfferWords WordsOf(RoleSubscription role, Agent agent) =>
        new NoOfferText(role, agent, simulator, findRefusals).Of(Decide(role, agent));

    /// <summary>The reasons why a framework gets no offers, starting with the agents that come
    /// closest to being offered.</summary>
    public IReadOnlyList<OfferReason> Of(Framework framework, int pairsMax)
    {
        if (FindEmptySide(framework) is { } note)
        {
            return [new(framework.Id, Cause: null, Agents: [], note)];
        }

        var roles = framework.Roles.Take(RolesMax).ToArray();
        var agentsMax = Math.Max(1, pairsMax / roles.Length);
        var agents = Agents.Take(agentsMax).ToArray();
        var reasons = roles.SelectMany(role => Of(role, agents))
            .DistinctBy(reason => reason.Note)
            .OrderByDescending(reason => reason.Cause)
            .Take(ReasonsMax)
            .ToList();
        if (FindMaintenance() is { } maintenance)
        {
            reasons.Add(new(framework.Id, Cause: null, Agents: [], maintenance));
        }

        if (roles.Length < framework.Roles.Count || Agents.Skip(agentsMax).Any())
        {
            var limit = new OfferNote(
                $"only {Counts.Of(agents.Length, "agent")} and {Counts.Of(roles.Length, "role")} "
                + "were examined");
            reasons.Add(new(framework.Id, Cause: null, Agents: [], limit));
        }

        return reasons;
    }

    /// <summary>The reasons for missing offers of all frameworks. They share one limit on examined
    /// role and agent pairs, since the master is blocked meanwhile.</summary>
    public OfferReason[] OfAllFrameworks(int pairsMax = PairsMax)
    {
        var frameworks = Frameworks.Take(FrameworksMax).ToArray();
        return [.. frameworks.SelectMany(framework => Of(framework, pairsMax / frameworks.Length))];
    }

    /// <summary>Why the first framework gets no offer of an agent, in short for the agent's card in
    /// the console.</summary>
    public AgentOfferNote Abbreviate(Agent agent)
    {
        var refused = agent.RefusedLaunch is { } launch && launch.IsCurrent(simulator)
            ? OfferWords.NameOf(launch.Label)
            : null;
        if (agent.Offers.Count > 0
            || Frameworks is not [var framework, ..]
            || FindNearestRole(framework, agent) is not { } role)
        {
            return new(agent.Id, Reasons: [], refused);
        }

        var words = WordsOf(role, agent);
        var owner = Frameworks.Count > 1 ? $" ({OfferWords.NameOf(framework)})" : "";
        string[] forms =
            [words.Summary + owner, $"no offer: {words.Brief}{owner}", words.Brief + owner];
        return new(agent.Id, [.. forms, words.Brief], refused);
    }

    /// <param name="id">The id of an agent or a framework.</param>
    public OfferDescription Describe(string id)
    {
        if (simulator.FrameworkTable.Known.Find(new FrameworkId(id)) is { } framework)
        {
            var notes = Of(framework, PairsMax).Select(reason => reason.Note);
            var pairs = framework.Roles.Where(role => role.Slots.FilterCount > 0)
                .SelectMany(role => Agents.Select(agent => (role, agent)));
            return new(id, ListFilters(pairs), [.. NotesOf(framework.RefusedLaunch), .. notes]);
        }

        if (simulator.AgentTable.TryFind(new AgentId(id), out var described))
        {
            var roles = Frameworks.SelectMany(known => known.Roles).ToArray();
            var notes = roles.Take(ReasonsMax)
                .Select(role => WordsOf(role, described).Note)
                .Distinct()
                .DefaultIfEmpty(new OfferNote("no framework is subscribed to a role"));
            if (roles.Length > ReasonsMax)
            {
                notes = notes.Append(new OfferNote($"only {ReasonsMax} roles were examined"));
            }

            var filters = ListFilters(roles.Select(role => (role, described)));
            return new(id, filters, [.. NotesOf(described.RefusedLaunch), .. notes]);
        }

        return new(id, Filters: "", [new OfferNote("the master no longer knows it")]);
    }

    private static bool HasOffer(RoleSubscription role, Agent agent) =>
        agent.Offers.Count > 0 && agent.Offers.Any(offer => offer.Subscription == role);

    /// <summary>The framework's role that comes closest to being offered an agent; null without
    /// roles.</summary>
    private RoleSubscription? FindNearestRole(Framework framework, Agent agent) =>
        framework.Roles.Take(RolesMax).MaxBy(role => Decide(role, agent).Cause);

    private OfferNote? FindEmptySide(Framework framework)
    {
        if (framework.Roles is [])
        {
            return new(
                $"{OfferWords.NameOf(framework)} is subscribed to no role",
                "with MULTI_ROLE, its FrameworkInfo needs roles, such as \"*\"");
        }

        return Agents.Any()
            ? null
            : FindMaintenance() ?? new("the cluster has no agent", "\"agents add\" ends that");
    }

    /// <summary>Explains missing offers by maintenance: the master removes the agents of a machine
    /// that is down.</summary>
    private OfferNote? FindMaintenance()
    {
        var down = simulator.Maintenance.DownMachines.ToArray();
        if (down is [])
        {
            return null;
        }

        var names = down.Take(ListedMax)
            .Select(one => OfferWords.Clip($"{one.Hostname ?? one.Ip}"));
        return new(
            $"machines are down for maintenance: {OfferWords.List(names, down.Length)}",
            "STOP_MAINTENANCE or /machine/up brings their agents back");
    }

    private IEnumerable<OfferReason> Of(RoleSubscription role, Agent[] agents) => agents
        .GroupBy(agent => Decide(role, agent).Cause)
        .SelectMany(group => Split(role, group.Key, [.. group]))
        .Select(group => ReasonOf(role, group));

    /// <summary>Splits a group of unoffered agents by explanation, since their free resources may
    /// be too small for different reasons, such as reservations.</summary>
    private IEnumerable<Agent[]> Split(RoleSubscription role, NoOfferCause cause, Agent[] agents)
    {
        var mayDiffer = cause is NoOfferCause.TooLittleFree or NoOfferCause.AgentAway;
        return mayDiffer && agents.Length <= SplitGroupMax
            ? agents.GroupBy(agent => WordsOf(role, agent).Brief).Select(group => group.ToArray())
            : [agents];
    }

    private OfferReason ReasonOf(RoleSubscription role, Agent[] agents)
    {
        var cause = Decide(role, agents[0]).Cause;
        var note = WordsOf(role, agents[0]).Note;
        var namesNoAgent = cause == Eligibility.FindCause(role);
        if (agents.Length > 1 && !namesNoAgent)
        {
            var others = agents.Skip(1).Take(ListedMax).Select(SelectorMatcher.ShortIdOf);
            var list = OfferWords.List(others, agents.Length - 1);
            note = note with { Text = $"{note.Text} (similar on {list})" };
        }

        return new(role.Framework.Id, cause, Array.ConvertAll(agents, agent => agent.Id), note);
    }

    private OfferNote[] NotesOf(RefusedLaunch? launch)
    {
        if (launch is null)
        {
            return [];
        }

        var age = SpanText.Rough(simulator.Now - launch.At);
        return [new($"{age} ago, the master {OfferWords.Describe(launch)}")];
    }

    private string ListFilters(IEnumerable<(RoleSubscription Role, Agent Agent)> pairs)
    {
        List<string> listed = [];
        var count = 0;
        foreach (var (role, agent) in pairs.Take(PairsMax))
        {
            for (var filter = role.Slots.Filter(agent); filter is not null; filter = filter.Next)
            {
                count++;
                if (count <= ListedMax)
                {
                    var left = SpanText.Countdown(filter.Expiry.Due - simulator.Now);
                    var id = SelectorMatcher.ShortIdOf(agent);
                    listed.Add($"{OfferWords.NameOf(role)} on {id} for {left}");
                }
            }
        }

        return OfferWords.List(listed, count);
    }
}
