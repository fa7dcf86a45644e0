using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>The facts that the <c>d</c> key shows for agents, frameworks and offers.</summary>
internal static class Descriptions
{
    public static (string Name, string Value)[] Of(AgentView agent, ObservedView view)
    {
        var state = agent.Condition == AgentCondition.Well
            ? $"registered for {SpanText.Rough(view.Now - agent.RegisteredAt)}"
            : AgentConditions.WordOf(agent.Condition);
        if (UnconfirmedTasks.OutlookOf(agent, view) is [var outlook, ..])
        {
            state += $", {outlook}";
        }

        var region = agent.Info.Domain?.FaultDomain?.Region.Name;
        var attributes = AgentFacts.AttributesOf(agent);
        var unreachable = view.FindUnreachableTasks(agent.Id).Count;
        return
        [
            ("Id", agent.Id.Value),
            ("Host", $"{agent.Hostname} ({agent.Ip}:{agent.Port})"),
            ("State", state),
            ("Attributes", region is null ? attributes : $"{attributes} region:{region}"),
            ("Resources", ResourceWords.Of(agent.Total)),
            ("Used", ResourceWords.Of(agent.Used)),
            ("Tasks", CountTasks(agent.Tasks.Count + agent.UnknownTaskCount, unreachable)),
            ("Offered", ResourceWords.Of(agent.Offered)),
        ];
    }

    public static (string Name, string Value)[] Of(FrameworkView framework, ObservedView view)
    {
        var info = framework.Info;
        var roles = framework.Roles.Select(
            role => role.IsSuppressed ? $"{role.Role} (suppressed)" : role.Role);
        var capabilities = info.Capabilities.Select(capability =>
            EnumNames<FrameworkInfoCapabilityType>.Name(capability.Type.GetValueOrDefault()));
        var checkpoint = info.Checkpoint == true ? "on" : "off";
        return
        [
            ("Id", framework.Id.Value),
            ("State", StateOf(framework, view.Now)),
            ("User", info.Principal is null ? info.User : $"{info.User}, as {info.Principal}"),
            ("Roles", string.Join(", ", roles)),
            ("Capabilities", string.Join(", ", capabilities)),
            ("Failover", $"timeout {info.FailoverTimeout:0.###} s, checkpoint {checkpoint}"),
            ("Tasks", CountTasks(framework.LivingTasks, framework.UnreachableTasks.Count)),
            ("Offers", $"{framework.Offers.Count:N0} outstanding"),
        ];
    }

    public static (string Name, string Value)[] Of(OfferRow row, ObservedView view)
    {
        var offer = row.Offer;
        var agent = view.FindAgent(offer.AgentId);
        var framework = view.FindFramework(offer.FrameworkId)?.Info.Name ?? offer.FrameworkId.Value;
        return
        [
            ("Id", offer.Id.Value),
            ("State", row.Describe(view.Now)),
            ("Result", row.Result),
            ("Framework", $"{framework}, role {offer.Role}"),
            ("Agent", $"{ShortId.Of(offer.AgentId.Value)} {agent?.Hostname}"),
            ("Attributes", agent is null ? "" : AgentFacts.AttributesOf(agent)),
            ("Resources", offer.Resources.Text),
        ];
    }

    private static string CountTasks(int count, int unreachable) =>
        unreachable == 0 ? $"{count:N0}" : $"{count:N0}, and {unreachable:N0} unreachable";

    private static string StateOf(FrameworkView framework, Instant now) => framework switch
    {
        { IsConnected: true } => $"connected for {SpanText.Rough(now - framework.ReregisteredAt)}",
        { UnregisteredAt: not null } => "removed",
        { ExpiresAt: { } end } => $"disconnected, removed in {SpanText.Countdown(end - now)}",
        _ => "disconnected",
    };
}
