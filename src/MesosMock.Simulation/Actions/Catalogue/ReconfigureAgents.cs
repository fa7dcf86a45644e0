using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>
/// Agents that come back with other settings (src/slave/slave.cpp, Slave::recover).
/// </summary>
internal static class ReconfigureAgents
{
    private const string Resources = "resources";
    private const string Attributes = "attributes";
    private const string Hostname = "hostname";
    private const string Policy = "policy";
    private const string Additive = "additive";
    private const string Reboot = "reboot";
    private const string NewId = "new-id";

    public static readonly AgentAction Action = new(new(
        "agents reconfigure",
        "return changed…",
        "The agent's process restarts with other resources, attributes or another host name. As in "
            + "Mesos it keeps its id, returns under a new one, or refuses to start; its "
            + "reservations and volumes stay.")
    {
        Parameters =
        [
            new(Resources, ParameterType.Text, "such as cpus:8; what is not named stays")
            {
                Meaning = TextTypes.Text(
                    ResourceText.Allowed,
                    text => ResourceText.TryParse(text, out _, out var error) ? null : error),
            },
            new(Attributes, ParameterType.Text, "all of them, such as rack:r2;os:linux")
            {
                Meaning = TextTypes.Text(
                    AttributeText.Allowed,
                    text => AttributeText.TryParse(text, out _, out var error) ? null : error),
            },
            new(Hostname, ParameterType.Text, "its new host name")
            {
                Meaning = TextTypes.Text(
                    "a host name",
                    text => Uri.CheckHostName(text) == UriHostNameType.Unknown
                        ? "is no host name"
                        : null),
            },
            new(Policy, ParameterType.Word, "changes with which it keeps its id")
            {
                Default = "equal",
                Range = $"equal|{Additive}",
            },
            new(Reboot, ParameterType.Flag, "its host restarts, too: its tasks end"),
            new(NewId, ParameterType.Flag, "it forgets its id and registers as a new agent"),
            AgentParameters.Down,
        ],
        Danger = Danger.Final,
        Key = 'c',
        WhyNoUndo = "its old settings are gone",
        AsksFirst = true,
    })
    {
        Refuse = (agent, _) => agent.IsReachable ? null : AgentAction.TellState(agent),
        Forecast = Foretell,
        Describe = (agents, context) =>
            $"restarting, {Outcome(agents, context)}; {AgentAction.Affected(agents)}",
        Act = (agent, context) => context.Simulator.AgentOutages.Reconfigure(
            agent, StartOf(context), AgentParameters.DownOf(context)),
    };

    private static string? Foretell(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var start = StartOf(context);
        var down = AgentParameters.DownOf(context);
        var recoveries = RecoveriesOf(agents, start, context);
        if (recoveries is [{ Refusal: { } refusal }])
        {
            return $"{AgentAction.Names(agents)} refuses to start: {refusal}";
        }

        var keepsIds = recoveries[0].KeepsId;
        if (down >= context.Simulator.Options.AgentReregisterTimeout
            || recoveries.Any(one => one.Refusal is not null || one.KeepsId != keepsIds))
        {
            return null;
        }

        return !keepsIds
            ? $"brings {AgentAction.Names(agents)} back under a new id: " + AgentForecast.OfBreak(
                agents, static _ => TaskState.Lost, TaskFates.After(down))
            : start.IsRebooted
                ? $"reboots {AgentAction.Names(agents)}: " + AgentForecast.OfBreak(
                    agents, static _ => TaskState.Failed, TaskFates.After(down))
                : $"restarts {AgentAction.Names(agents)}: {AgentForecast.OfRestart(agents)}";
    }

    /// <summary>For example <c>back in 5s under a new id</c>.</summary>
    private static string Outcome(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var start = StartOf(context);
        var recoveries = RecoveriesOf(agents, start, context);
        var refused = Array.FindIndex(recoveries, one => one.Refusal is not null);
        if (refused >= 0)
        {
            var count = recoveries.Count(one => one.Refusal is not null);
            var who = agents.Count == 1 ? "it" : $"{count} of them";
            return $"but {who} will refuse to start: {recoveries[refused].Refusal}"
                + WayOut(agents[refused], start, context);
        }

        var back = $"back in {context.Arguments.Words(AgentParameters.Down.Name)}";
        return recoveries.All(one => one.KeepsId) ? $"{back} with the same id"
            : recoveries.Any(one => one.KeepsId) ? back
            : $"{back} under a new id";
    }

    /// <summary>What would let an agent start; empty if nothing would.</summary>
    private static string WayOut(Agent agent, AgentStart start, ActionContext context)
    {
        return !Starts(start with { ForgetsId = true }) ? ""
            : Starts(start with { IsAdditive = true })
                ? $" (--{Policy} {Additive}, --{Reboot} or --{NewId} lets it start)"
            : $" (--{Reboot} or --{NewId} lets it start)";

        bool Starts(AgentStart other) =>
            AgentRecovery.Of(agent, other, context.Simulator.Allocator).Refusal is null;
    }

    private static AgentRecovery[] RecoveriesOf(
        IReadOnlyList<Agent> agents, AgentStart start, ActionContext context) =>
        [
            .. agents.Select(
                agent => AgentRecovery.Of(agent, start, context.Simulator.Allocator)),
        ];

    private static AgentStart StartOf(ActionContext context)
    {
        var arguments = context.Arguments;
        return new()
        {
            Resources = arguments.Text(Resources) is { } resources
                ? ResourceSetText.Parse(resources).Resources.ToWire(new(null, HasRefinement: true))
                : null,
            Attributes = arguments.Text(Attributes) is { } attributes
                ? AttributesText.Parse(attributes).Attributes
                : null,
            Hostname = arguments.Text(Hostname),
            IsAdditive = arguments.Text(Policy) == Additive,
            IsRebooted = arguments.Flag(Reboot),
            ForgetsId = arguments.Flag(NewId),
        };
    }
}
