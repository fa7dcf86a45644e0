using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>The action that restarts agents with other settings (src/slave/slave.cpp,
/// Slave::recover).</summary>
internal static class ReconfigureAgents
{
    private const string Resources = "resources";
    private const string Attributes = "attributes";
    private const string Hostname = "hostname";
    private const string Policy = "policy";
    private const string Additive = "additive";
    private const string Reboot = "reboot";
    private const string NewId = "new-id";

    public static readonly AgentAction Action = new(new ActionInfo(
        "agents reconfigure",
        "reconfigure agent…",
        "Restarts the agent with other resources, attributes or host name. As in Mesos, it keeps "
        + "its id, gets a new one, or refuses to start. Reservations and volumes stay.")
    {
        Role = ActionRole.Failure,
        FailsAgents = true,
        IsPermanent = true,
        IsRare = true,
        Parameters =
        [
            new(Resources, ParameterType.Text, "such as cpus:8; other resources stay")
            {
                Meaning = TextTypes.Text(
                    ResourceText.Allowed,
                    text => ResourceText.TryParse(text, out _, out var error) ? null : error),
            },
            new(Attributes, ParameterType.Text, "all attributes, such as rack:r2;os:linux")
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
            new(Policy, ParameterType.Word, "the agent's --reconfiguration_policy")
            {
                Default = "equal",
                Range = $"equal|{Additive}",
            },
            new(Reboot, ParameterType.Flag, "reboot the host, which ends its tasks"),
            new(NewId, ParameterType.Flag, "register as a new agent"),
            AgentParameters.Down,
        ],
        DescribeIgnored = context => StartOf(context) is { IsAdditive: true, ForgetsId: true }
            ? ActionSentence.OfField(Policy, " has no effect with a new id")
            : null,
        Danger = Danger.Final,
        Key = 'c',
        WhyNoUndo = "its old settings are gone",
        AsksFirst = true,
        Keywords = "resize node, change attributes, config drift",
        Example = "--attributes rack:r2",
        Cases = [new("--reboot", "reboot, host reboot, node restart, power cycle")],
    })
    {
        Refuse = RefuseRestart,
        Forecast = ForecastRestart,
        Prepare = (agents, context) =>
        {
            context.Details.Comeback = FindComeback(agents, context);
            AgentAction.CountAffected(agents, context);
        },
        Act = (agent, context) => context.Simulator.AgentOutages.Reconfigure(
            agent, StartOf(context), AgentParameters.DownOf(context)),
    };

    /// <summary>Why an agent cannot be restarted with new settings; null if it can. A lost host may
    /// be rebooted.</summary>
    private static ActionSentence? RefuseRestart(Agent agent, ActionContext context)
    {
        if (StartOf(context).IsAdditive && context.Simulator.MissingCapabilities.LacksAgentUpdate)
        {
            return $"Mesos {context.Simulator.Options.Version} lacks AGENT_UPDATE, "
                + $"which the policy {Additive} needs";
        }

        var startsAfresh = context.Arguments.Flag(Reboot) || context.Arguments.Flag(NewId);
        return agent.IsReachable || startsAfresh
            ? AgentRefusals.OfStart(agent, context)
            : AgentRefusals.OfState(agent);
    }

    private static string? ForecastRestart(
        IReadOnlyList<Agent> agents, ActionContext context)
    {
        if (!agents.All(agent => agent.IsReachable))
        {
            return null;
        }

        var start = StartOf(context);
        var down = AgentParameters.DownOf(context);
        var recoveries = RecoveriesOf(agents, start, context);
        if (recoveries is [{ Refusal: { } refusal }])
        {
            return $"{AgentAction.Names(agents)} refuses to start: {refusal}";
        }

        var keepsIds = recoveries[0].KeepsId;
        var isBackInTime = context.Simulator.AgentOutages.AreBackInTime(agents, down);
        var allStartAlike =
            recoveries.All(other => other.Refusal is null && other.KeepsId == keepsIds);
        if (!isBackInTime || !allStartAlike)
        {
            return null;
        }

        var names = AgentAction.Names(agents);
        var when = TaskForecast.After(down);
        if (!keepsIds)
        {
            var losses = AgentForecast.OfBreak(agents, _ => TaskState.Lost, when);
            return $"brings {names} back under a new id: {losses}";
        }

        if (start.IsRebooted)
        {
            var failures = AgentForecast.OfBreak(agents, _ => TaskState.Failed, when);
            return $"reboots {names}: {failures}";
        }

        return $"restarts {names}: {AgentForecast.OfRestart(agents)}";
    }

    private static AgentComeback FindComeback(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var start = StartOf(context);
        var recoveries = RecoveriesOf(agents, start, context);
        var keepsId = recoveries[0].KeepsId;
        var areAlike = recoveries.All(recovery => recovery.KeepsId == keepsId);
        var comeback = new AgentComeback(areAlike ? keepsId : null);
        var refused = Array.FindIndex(recoveries, recovery => recovery.Refusal is not null);
        if (refused < 0)
        {
            return comeback;
        }

        return comeback with
        {
            Refusing = recoveries.Count(recovery => recovery.Refusal is not null),
            Refusal = recoveries[refused].Refusal,
            NewIdHelps = Starts(start with { ForgetsId = true }),
            AdditivePolicyHelps = Starts(start with { IsAdditive = true }),
        };

        bool Starts(AgentStart other) =>
            AgentRecovery.Of(agents[refused], other, context.Simulator.Allocator).Refusal is null;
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
        var format = new ResourceFormat(AllocationRole: null, HasRefinement: true);
        return new()
        {
            Resources = arguments.Text(Resources) is { } resources
                ? ResourceSetText.Parse(resources).Resources.ToWire(format)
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
