using System.Globalization;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Selectors;

internal static class SelectorMatcher
{
    public const string RackAttribute = "rack";

    /// <summary>The part of an agent's id after the master's id, such as <c>S2</c>.</summary>
    public static string ShortIdOf(Agent agent) => Suffix(agent.Id.Value);

    public static string ShortIdOf(Framework framework) => Suffix(framework.Id.Value);

    public static string ShortIdOf(Offer offer) => Suffix(offer.Id.Value);

    public static string TextOf(double amount) => amount.ToString(CultureInfo.InvariantCulture);

    /// <summary>All state names by which a selector matches this agent, the most specific
    /// first.</summary>
    public static IEnumerable<string> StatesOf(Agent agent) =>
        StateWords(agent.Status, agent.IsPartitioned, agent.Drain, agent.IsDeactivated);

    private static IEnumerable<string> StatesOf(AgentView agent) =>
        StateWords(agent.Status, agent.IsPartitioned, agent.Drain, agent.IsDeactivated);

    private static IEnumerable<string> StateWords(
        AgentStatus status, bool isPartitioned, Drain? drain, bool isDeactivated)
    {
        if (isPartitioned && status == AgentStatus.Registered)
        {
            yield return "partitioned";
        }

        if (drain is not null)
        {
            yield return drain.IsComplete ? "drained" : "draining";
        }

        if (isDeactivated)
        {
            yield return "deactivated";
        }

        yield return status.ToString().ToLowerInvariant();
    }

    public static bool Matches(Agent agent, FieldCondition condition) =>
        condition.Field == TargetField.Framework
            ? agent.Tasks.Any(task => IsFrameworkNamed(task.Framework, condition))
            : MatchesAgentField(condition, agent.Id, agent.Info, StatesOf(agent));

    public static bool Matches(AgentView agent, FieldCondition condition, ClusterView view) =>
        condition.Field == TargetField.Framework
            ? agent.Tasks.Any(task => IsFrameworkNamed(task, condition, view))
            : MatchesAgentField(condition, agent.Id, agent.Info, StatesOf(agent));

    public static bool Matches(ClusterTask task, FieldCondition condition) =>
        condition.Field switch
        {
            TargetField.Framework => IsFrameworkNamed(task.Framework, condition),
            TargetField.Agent => IsAgentNamed(task.Agent, condition),
            TargetField.Host or TargetField.Rack or TargetField.Attribute =>
                Matches(task.Agent, condition),
            TargetField.Cpus or TargetField.Mem => HasAmount(condition, task.ResourcesView),
            TargetField.Healthy => HasHealth(condition, task.State, task.Statuses),

            // The selector evaluates these fields, since they depend on its other ones.
            _ when TargetFields.IsOrder(condition.Field) => true,
            _ => MatchesTaskField(condition, task.Info, task.Role, task.State),
        };

    public static bool Matches(TaskView task, FieldCondition condition, ClusterView view) =>
        condition.Field switch
        {
            TargetField.Framework => IsFrameworkNamed(task, condition, view),
            TargetField.Agent => IsAgentNamed(task, condition, view),
            TargetField.Host or TargetField.Rack or TargetField.Attribute =>
                view.FindAgent(task.AgentId) is { } agent && Matches(agent, condition, view),
            TargetField.Cpus or TargetField.Mem => HasAmount(condition, task.Resources),
            TargetField.Healthy => HasHealth(condition, task.State, task.Statuses),

            // A snapshot does not know the order of replicas, so only a name can match.
            TargetField.ElseReplica or TargetField.ElseJob => true,
            _ => MatchesTaskField(condition, task.Info, task.Role, task.State),
        };

    public static bool Matches(Offer offer, FieldCondition condition) =>
        condition.Field switch
        {
            TargetField.Id => Accepts(condition, offer.Id.Value, ShortIdOf(offer)),
            TargetField.Role => Accepts(condition, offer.Role),
            TargetField.Framework => IsFrameworkNamed(offer.Framework, condition),
            TargetField.Agent => IsAgentNamed(offer.Agent, condition),
            _ => Matches(offer.Agent, condition),
        };

    public static bool Matches(Framework framework, FieldCondition condition) =>
        condition.Field switch
        {
            TargetField.Role =>
                framework.Roles.Any(subscription => Accepts(condition, subscription.Role)),
            TargetField.Agent =>
                framework.Tasks.Any(task => IsAgentNamed(task.Agent, condition)),
            _ => MatchesFrameworkField(condition, framework.Id, framework.Info, framework.StreamId),
        };

    public static bool Matches(
        FrameworkView framework, FieldCondition condition, ClusterView? view) =>
        condition.Field switch
        {
            TargetField.Role => framework.Roles
                .Any(subscription => Accepts(condition, subscription.Role)),
            TargetField.Agent => framework.Tasks.Any(task => IsAgentNamed(task, condition, view)),
            _ => MatchesFrameworkField(condition, framework.Id, framework.Info, framework.StreamId),
        };

    // The methods that match a selector's fields serve both the live objects and their snapshots.
    private static bool MatchesAgentField(
        FieldCondition condition, AgentId id, AgentInfo info, IEnumerable<string> states) =>
        condition.Field switch
        {
            TargetField.Id => Accepts(condition, id.Value, Suffix(id.Value)),
            TargetField.Name or TargetField.Host =>
                Accepts(condition, info.Hostname, ignoreCase: true),
            TargetField.Rack => IsInRack(condition, info),
            TargetField.Attribute => HasAttribute(condition, info, condition.Key),
            TargetField.State => states.Any(word => Accepts(condition, word, ignoreCase: true)),
            _ => false,
        };

    private static bool MatchesTaskField(
        FieldCondition condition, TaskInfo info, string role, TaskState state) =>
        condition.Field switch
        {
            TargetField.Id => Accepts(condition, info.TaskId.Value),
            TargetField.Name => Accepts(condition, info.Name),
            TargetField.Role => Accepts(condition, role),
            TargetField.Label => HasLabel(condition, info.Labels),
            TargetField.State => Accepts(
                condition,
                EnumNames<TaskState>.Name(state),
                EnumNames<TaskState>.ShortName(state),
                ignoreCase: true),
            _ => false,
        };

    private static bool MatchesFrameworkField(
        FieldCondition condition, FrameworkId id, FrameworkInfo info, string? streamId) =>
        condition.Field switch
        {
            TargetField.Id => Accepts(condition, id.Value, Suffix(id.Value))
                || Accepts(condition, streamId),
            TargetField.Name => Accepts(condition, info.Name),
            TargetField.Host => Accepts(condition, info.Hostname, ignoreCase: true),
            TargetField.State => Accepts(condition, ConnectionState(streamId), ignoreCase: true),
            TargetField.Label => HasLabel(condition, info.Labels),
            _ => false,
        };

    private static bool IsFrameworkNamed(Framework framework, FieldCondition condition) =>
        IsFramework(condition, framework.Info.Name, framework.Id);

    private static bool IsFrameworkNamed(
        TaskView task, FieldCondition condition, ClusterView view) => IsFramework(
            condition, view.FindFramework(task.FrameworkId)?.Info.Name, task.FrameworkId);

    private static bool IsAgentNamed(Agent agent, FieldCondition condition) =>
        IsAgent(condition, agent.Id, agent.Hostname);

    private static bool IsAgentNamed(
        TaskView task, FieldCondition condition, ClusterView? view) =>
        IsAgent(condition, task.AgentId, view?.FindAgent(task.AgentId)?.Hostname);

    private static string ConnectionState(string? streamId) =>
        streamId is null ? "disconnected" : "connected";

    private static bool IsFramework(FieldCondition condition, string? name, FrameworkId id) =>
        Accepts(condition, name) || Accepts(condition, id.Value, Suffix(id.Value));

    private static bool IsAgent(FieldCondition condition, AgentId id, string? hostname) =>
        Accepts(condition, id.Value, Suffix(id.Value))
        || Accepts(condition, hostname, ignoreCase: true);

    /// <summary>Whether a pattern of the selector's condition matches a field's value or its
    /// alias.</summary>
    private static bool Accepts(
        FieldCondition condition, string? text, string? alias = null, bool ignoreCase = false)
    {
        foreach (var glob in condition.Globs)
        {
            if (glob.Matches(text, ignoreCase) || glob.Matches(alias, ignoreCase))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether one of the Mesos labels matches the selector's condition. A label key may
    /// occur twice.</summary>
    private static bool HasLabel(FieldCondition condition, Labels? labels) =>
        labels is not null && labels.Items.Any(
            label => label.Key == condition.Key && Accepts(condition, label.Value ?? ""));

    private static bool HasAmount(FieldCondition condition, ResourcesView resources)
    {
        var amount = condition.Field == TargetField.Cpus ? resources.Cpus : resources.Mem;
        return condition.Globs.Any(
            glob => double.Parse(glob.Text, CultureInfo.InvariantCulture) == amount);
    }

    private static bool HasHealth(
        FieldCondition condition, TaskState state, Repeated<TaskStatusInfo> statuses)
    {
        if (state != TaskState.Running || statuses is not [.., { Healthy: { } isHealthy }])
        {
            return false;
        }

        return condition.Globs.Any(glob =>
            TextTypes.Boolean.Read(glob.Text, out var wanted) is null && wanted == isHealthy);
    }

    private static bool IsInRack(FieldCondition condition, AgentInfo agent) =>
        agent.Attributes.Any(attribute => attribute.Name == RackAttribute)
            ? HasAttribute(condition, agent, RackAttribute)
            : Accepts(condition, agent.Domain?.FaultDomain?.Zone.Name);

    /// <summary>
    /// Whether a value of an attribute matches. A name may occur twice, and a set has several
    /// values.
    /// </summary>
    private static bool HasAttribute(FieldCondition condition, AgentInfo agent, string? name) =>
        agent.Attributes.Where(attribute => attribute.Name == name)
            .SelectMany(ValuesOf)
            .Any(value => Accepts(condition, value));

    public static IEnumerable<string> ValuesOf(AgentAttribute attribute) =>
        attribute switch
        {
            { Text: { } text } => [text.Value],
            { Scalar: { } scalar } => [scalar.Value.ToString(CultureInfo.InvariantCulture)],
            { Set: { } set } => set.Item,
            { Ranges: { } ranges } => ranges.Range.Select(range => $"{range.Begin}-{range.End}"),
            _ => [],
        };

    public static string Suffix(string id) => id[(id.LastIndexOf('-') + 1)..];
}
