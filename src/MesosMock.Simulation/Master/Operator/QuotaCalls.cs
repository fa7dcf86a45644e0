using MesosMock.Protocol.V1.Master;
using MesosMock.Protocol.V1.Quota;

namespace MesosMock.Simulation.Master;

/// <summary>The operator calls about quotas whose handlers are short
/// (src/master/quota_handler.cpp).</summary>
internal static class QuotaCalls
{
    /// <summary>
    /// GET_QUOTA: every role whose quota was set, in the older form and the newer one.
    /// </summary>
    public static CallReply Get(Caller caller, Simulator simulator)
    {
        var quotas = simulator.Roles.Quotas
            .Where(entry => caller.Sees(AclAction.GetQuotas, entry.Key))
            .ToArray();
        return CallReply.Answer(new()
        {
            Type = ResponseType.GetQuota,
            GetQuota = new()
            {
                Status = new()
                {
                    Infos = [.. quotas.Select(entry => entry.Value.ToInfo(entry.Key))],
                    Configs = [.. quotas.Select(entry => entry.Value.ToConfig(entry.Key))],
                },
            },
        });
    }

    /// <summary>
    /// REMOVE_QUOTA, the older form of UPDATE_QUOTA without values. For a role without quota, Mesos
    /// fails in a lookup before it reaches its own message for the case; the mock sends it.
    /// </summary>
    public static CallReply Remove(string role, Caller caller, Simulator simulator)
    {
        if (!simulator.Roles.Quotas.ContainsKey(role))
        {
            var message = $"Failed to remove quota: Role '{role}' has no quota set";
            return CallReply.BadRequest(message) with { Content = new ReplyContent.NoQuota() };
        }

        if (!caller.May(AclAction.UpdateQuotas, role))
        {
            return Authorizer.Forbidden;
        }

        simulator.Roles = simulator.Roles.WithoutQuota(role);
        simulator.Allocator.ReconsiderAll();
        return CallReply.Done;
    }
}

/// <summary>
/// SET_QUOTA, the older form of UPDATE_QUOTA (src/master/quota_handler.cpp, _set and __set): the
/// guarantee is also the limit, and an agent's offers are all rescinded together.
/// </summary>
internal static class SetQuotaHandler
{
    private const string Prefix = "Failed to validate set quota request: ";

    public static CallReply Handle(SetQuotaCall call, Caller caller, Simulator simulator)
    {
        var request = call.QuotaRequest;
        if (QuotaValidation.Validate(request) is { } problem)
        {
            return CallReply.BadRequest(Prefix + problem);
        }

        var role = request.Role!; // validated
        var guarantee = ResourceSet.FromWire(request.Guarantee);
        if (FindRefusal(role, guarantee.Quantities, simulator) is { } refusal)
        {
            return CallReply.BadRequest(refusal);
        }

        if (!caller.May(AclAction.UpdateQuotas, role))
        {
            return Authorizer.Forbidden;
        }

        var quota = Quota.Of(guarantee.Quantities);
        var isForced = request.Force ?? false;
        var changed = new Dictionary<string, Quota> { [role] = quota };
        if (!isForced && QuotaValidation.FindOvercommit(simulator, changed) is { } found)
        {
            return CallReply.Conflict("Quota guarantees overcommit the cluster (use 'force' to "
                + $"bypass this check): Total quota guarantees '{found.Guarantees}' exceed "
                + $"cluster capacity '{found.Capacity}'");
        }

        simulator.WarnOfInfiniteCapacity("Quota");
        simulator.Roles = simulator.Roles.With(role, quota);
        simulator.Allocator.ReconsiderAll();
        Rescind(role, guarantee, simulator);
        return CallReply.Done;
    }

    private static string? FindRefusal(
        string role, ResourceQuantities guarantee, Simulator simulator)
    {
        if (!RoleWhitelist.Contains(simulator.Options, role))
        {
            return $"{Prefix}Unknown role '{role}'";
        }

        if (simulator.Roles.Quotas.ContainsKey(role))
        {
            return $"{Prefix}Cannot set quota for role '{role}' which already has quota";
        }

        if (!role.Contains('/', StringComparison.Ordinal))
        {
            return null;
        }

        return QuotaValidation.ValidateParent(role, guarantee, simulator.Roles) is { } problem
            ? Prefix + problem
            : $"Setting quota on nested role '{role}' is not supported yet";
    }

    /// <summary>Rescinds the offers of at least one agent per framework of the role, until they
    /// cover the quota guarantee.</summary>
    private static void Rescind(string role, ResourceSet guarantee, Simulator simulator)
    {
        var frameworkCount = simulator.FrameworkTable.Known.Count(
            framework => framework.IsConnected && framework.FindRole(role) is not null);
        var rescinded = ResourceSet.Empty;
        var agentsRescinded = 0;
        foreach (var agent in simulator.AgentTable.All.Where(agent => agent.IsOfferable))
        {
            var hasAgentForEachFramework = agentsRescinded >= frameworkCount;
            if (rescinded.Contains(guarantee) && hasAgentForEachFramework)
            {
                return;
            }

            if (agent.Offers.Count > 0)
            {
                agentsRescinded++;
            }

            foreach (var offer in agent.Offers.ToArray())
            {
                rescinded = rescinded.Add(offer.Resources);
                simulator.Offers.Rescind(offer);
            }
        }
    }
}

/// <summary>
/// UPDATE_QUOTA (src/master/quota_handler.cpp, update and _update): all or none. Rescinds as many
/// offers as limits and guarantees may need.
/// </summary>
internal static class UpdateQuotaHandler
{
    private const string Force = " (use 'force' flag to bypass this check)";

    public static CallReply Handle(UpdateQuotaCall call, Caller caller, Simulator simulator)
    {
        var isForced = call.Force ?? false;
        var configs = call.QuotaConfigs;
        var problem = Errors.First(configs, config => ValidateShape(config, simulator.Options));
        if (problem is null && !isForced)
        {
            problem = Errors.First(configs, config => ValidateLimits(config, simulator))
                ?? ValidateCapacity(call, simulator);
        }

        if (problem is not null)
        {
            return CallReply.BadRequest(problem);
        }

        if (!caller.MayAll(AclAction.UpdateQuotas, call.QuotaConfigs.Select(config => config.Role)))
        {
            return Authorizer.Forbidden;
        }

        simulator.WarnOfInfiniteCapacity("Quota");
        foreach (var config in call.QuotaConfigs)
        {
            simulator.Roles = simulator.Roles.With(config.Role, Quota.Of(config));
        }

        simulator.Allocator.ReconsiderAll();
        foreach (var config in call.QuotaConfigs)
        {
            Rescind(config.Role, Quota.Of(config), simulator);
        }

        return CallReply.Done;
    }

    private static string? ValidateShape(QuotaConfig config, ClusterOptions options)
    {
        if (!RoleWhitelist.Contains(options, config.Role))
        {
            return $"Invalid QuotaConfig: '{config.Role}' is not on the roles whitelist";
        }

        if (config.Role.Contains('/', StringComparison.Ordinal))
        {
            return $"Updating quota on nested role '{config.Role}' is not supported yet";
        }

        return QuotaValidation.Validate(config) is { } problem
            ? $"Invalid QuotaConfig: {problem}"
            : null;
    }

    private static string? ValidateLimits(QuotaConfig config, Simulator simulator)
    {
        var limits = Quota.Of(config).Limits;
        var consumed = new RoleUsage(simulator, config.Role).ConsumedQuota;
        return limits.Contains(consumed)
            ? null
            : $"Invalid QuotaConfig: Role '{config.Role}' is already consuming "
                + $"'{consumed}'; this is more than the requested limits '{limits}'{Force}";
    }

    private static string? ValidateCapacity(UpdateQuotaCall call, Simulator simulator)
    {
        var changed = call.QuotaConfigs.ToArray()
            .GroupBy(config => config.Role)
            .ToDictionary(configs => configs.Key, configs => Quota.Of(configs.Last()));
        var excess = QuotaValidation.FindOvercommit(simulator, changed);
        return excess is { } found
            ? $"Invalid QuotaConfig: total quota guarantees '{found.Guarantees}' exceed cluster "
                + $"capacity '{found.Capacity}'{Force}"
            : null;
    }

    private static void Rescind(string role, Quota quota, Simulator simulator)
    {
        var usage = new RoleUsage(simulator, role);
        var securedForRole = RescindOverLimits(usage, quota.Limits, simulator);
        var offersOfOthers = Offers(simulator).Where(offer => !usage.Includes(offer.Role));
        foreach (var offer in offersOfOthers)
        {
            if (securedForRole.Contains(quota.Guarantees))
            {
                return;
            }

            securedForRole = securedForRole.Add(ResourceQuantities.CountOf(offer.Resources));
            simulator.Offers.Rescind(offer);
        }
    }

    /// <summary>
    /// Rescinds a role's offers above its limits; returns what the role then has.
    /// </summary>
    private static ResourceQuantities RescindOverLimits(
        RoleUsage usage, ResourceLimits limits, Simulator simulator)
    {
        var taken = usage.ConsumedQuota.Add(usage.Offered);
        var offers = simulator.FrameworkTable.Known
            .SelectMany(framework => framework.Offers.ToArray())
            .Where(offer => usage.Includes(offer.Role));
        foreach (var offer in offers)
        {
            if (limits.Contains(taken))
            {
                break;
            }

            taken = taken.Subtract(ResourceQuantities.CountOf(offer.Resources));
            simulator.Offers.Rescind(offer);
        }

        return taken;
    }

    private static IEnumerable<Offer> Offers(Simulator simulator) =>
        simulator.AgentTable.All.Where(agent => agent.IsRegistered)
            .SelectMany(agent => agent.Offers.ToArray());
}
