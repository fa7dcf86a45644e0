using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>Begins the story of an action that has just run: says what it waits for, and suggests
/// another action if this one will hit nothing.</summary>
internal sealed class StoryStart(ParsedAction action, ActionResult result, Simulator simulator)
{
    private const string NextLaunch = "for the next launch of ";

    // These actions affect a framework only if the agent has tasks.
    private static readonly string[] AgentFailures =
        ["agents kill", "agents partition", "agents restart", "agents gone", "agents drain"];

    /// <summary>Whether an action can disturb a framework, or help it.</summary>
    public static bool HasStory(ActionInfo info) => !info.IsQuestion
        && info.Name != "ratio save" && info.Name.Split(' ')[0] is not ("time" or "record");

    /// <summary>Whether an action removes frameworks, whatever they do.</summary>
    public static bool Removes(ActionInfo info) =>
        info.Name is "frameworks remove" or "frameworks expire";

    /// <param name="rules">The fault rules that the action has added.</param>
    public StoryDraft Begin(IReadOnlyList<FaultRule> rules)
    {
        var ratios = FindRatios();
        var agents = FindAgents();
        var head = new ActionStory(
            result.Sequence,
            simulator.Now,
            StorySteps.Clip(result.Line),
            StorySteps.Clip(result.Effect))
        {
            Suggestion = SuggestForRatio(ratios) ?? SuggestForAgent(agents) ?? SuggestForLaunch(),
        };

        // The story outlives the action, and must not keep its long lists.
        var (cluster, first) = (simulator, agents.FirstOrDefault());
        var isPartition = action.Action.Info.Name == "agents partition";
        return new(head)
        {
            Ratios = ratios,
            FindDelay = () => FindDelay(rules, first, ratios, cluster),
            FindPlannedEffect = () => first is { IsPartitioned: true } && isPartition
                ? $"{SelectorMatcher.ShortIdOf(first)} has yet to return"
                : null,
            IsUnused = () => rules.Count > 0 && rules.All(rule => rule.Fired == 0),
        };
    }

    /// <summary>Whether a ratio still has the value that an action gave it.</summary>
    public static bool IsInEffect(SettingValue ratio, Simulator simulator) =>
        ratio.Key.Read(simulator.SettingOverrides.InForce) == ratio.Value;

    private static string? FindDelay(
        IReadOnlyList<FaultRule> rules, Agent? agent, SettingValue[] ratios, Simulator simulator) =>
        rules.FirstOrDefault(rule => rule is { IsOver: false, Fired: 0 }) is { } rule
            ? $"fault {rule.Number} has not fired yet"
        : agent is { Trouble.Detection.IsWaiting: true, IsPartitioned: true }
            ? "the master has not noticed it yet"
        : ratios.Any(ratio => IsInEffect(ratio, simulator)) ? "nothing was hit yet"
        : null;

    private SettingValue[] FindRatios() => action.Action is SetRatios
        ?
        [
            .. action.Pairs.Select(pair => EmulationSettings.Find(pair.Key))
                .OfType<EmulationSetting>()
                .Select(key => new SettingValue(key, key.Read(simulator.SettingOverrides.InForce)))
                .Where(ratio => ratio.Value is RatioValue.Share { Value: > 0 }),
        ]
        : [];

    private List<Agent> FindAgents()
    {
        List<Agent> agents = [];
        foreach (var target in result.Touched.Where(touched => touched.Kind == TargetKind.Agent))
        {
            if (simulator.AgentTable.TryFind(new(target.Id), out var agent))
            {
                agents.Add(agent);
            }
        }

        return agents;
    }

    /// <summary>Ratios decide how tasks end by themselves, and services never do.</summary>
    private Suggestion? SuggestForRatio(SettingValue[] ratios)
    {
        var values = simulator.SettingOverrides.InForce;
        if (ratios.Select(ratio => ratio.Key)
            .Where(key => key is { IsShare: true, IsOfAgents: false })
            .MaxBy(key => key.Share(values)) is not { } key)
        {
            return null;
        }

        var services = simulator.FrameworkTable.Known.SelectMany(framework => framework.Tasks)
            .Where(task => task.State == TaskState.Running)
            .Count(task => RecoveryCheck.IsService(task, simulator));
        var percent = (int)Math.Clamp(Math.Round(key.Share(values) * 100), 1, 100);
        var state = key.Name["task_".Length..].ToUpperInvariant();
        return services == 0 ? null : new(
            $"the ratio does not affect {Counts.Of(services, "service")}",
            $"makes {percent}% {state} now",
            $"tasks force task(state=RUNNING) {state} --mode {percent}%");
    }

    private Suggestion? SuggestForAgent(List<Agent> agents)
    {
        var name = action.Action.Info.Name;
        if (!AgentFailures.Contains(name) || agents is not [var agent]
            || !result.Effect.Contains("; 0 tasks", StringComparison.Ordinal)
            || simulator.AgentTable.All.Where(agent => agent.IsReachable)
                .MaxBy(agent => agent.Tasks.Count)
                    is not { Tasks.Count: > 0 and var count } busiest)
        {
            return null;
        }

        var other = SelectorMatcher.ShortIdOf(busiest);
        return new(
            $"no task runs on {SelectorMatcher.ShortIdOf(agent)}",
            $"hits {other} instead, which has {Counts.Of(count, "task")}",
            result.Line.Replace(
                string.Join(' ', action.Selectors), $"agent({other})", StringComparison.Ordinal));
    }

    private Suggestion? SuggestForLaunch() =>
        result.Effect.StartsWith(NextLaunch, StringComparison.Ordinal)
            ? new(
                "the fault waits for the next launch",
                "fails the task, so that it is launched again",
                $"tasks force {string.Join(' ', action.Selectors)} FAILED")
            : null;
}
