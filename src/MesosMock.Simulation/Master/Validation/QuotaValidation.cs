using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Quota;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Rules for single quotas and for all together (src/master/quota.cpp;
/// src/master/quota_handler.cpp, QuotaTree and overcommitCheck). Each returns Mesos's error text,
/// or null if it holds.
/// </summary>
internal static class QuotaValidation
{
    /// <summary>Validates a QuotaConfig, the newer form of a quota; its role is not
    /// nested.</summary>
    public static string? Validate(QuotaConfig config)
    {
        if (RoleValidation.Validate(config.Role) is { } roleError)
        {
            return $"Invalid 'QuotaConfig.role': {roleError}";
        }

        var guarantees = config.Guarantees.Select(entry => (entry.Key, entry.Value.Value))
            .ToArray();
        var limits = config.Limits.Select(entry => (entry.Key, entry.Value.Value)).ToArray();
        if (Errors.First(guarantees, ValidateMagnitude) is { } guaranteeError)
        {
            return $"Invalid 'QuotaConfig.guarantees': {guaranteeError}";
        }

        if (Errors.First(limits, ValidateMagnitude) is { } limitError)
        {
            return $"Invalid 'QuotaConfig.limits': {limitError}";
        }

        var problem = Errors.First(guarantees, amount => ValidateScalar("guarantee", amount))
            ?? Errors.First(limits, amount => ValidateScalar("limit", amount));
        if (problem is not null)
        {
            return problem;
        }

        var quota = Quota.Of(config);
        return quota.Limits.Contains(quota.Guarantees)
            ? null
            : $"'QuotaConfig.guarantees' {Print(guarantees)} is not contained within the "
                + $"'QuotaConfig.limits' {Print(limits)}";
    }

    /// <summary>Validates a QuotaRequest, the older form of a quota.</summary>
    public static string? Validate(QuotaRequest request)
    {
        if (ResourceValidation.Validate(request.Guarantee) is { } shape)
        {
            return $"QuotaInfo with invalid resource: {shape}";
        }

        if (request.Role is null)
        {
            return "QuotaInfo must specify a role";
        }

        if (RoleValidation.Validate(request.Role) is { } invalid)
        {
            return $"QuotaInfo with invalid role: {invalid}";
        }

        if (request.Guarantee.IsEmpty)
        {
            return "QuotaInfo with empty 'guarantee'";
        }

        return ValidateGuarantee(request);
    }

    /// <summary>
    /// A role's guarantees must not exceed those of its parent role. Nested roles never have a
    /// quota, so only the direct parent decides.
    /// </summary>
    public static string? ValidateParent(
        string role, ResourceQuantities guarantee, RoleSettings roles)
    {
        var parts = role.Split('/');
        var parent = parts[^2];
        var isParentTopLevel = parts.Length == 2;
        var parentGuarantees = isParentTopLevel
            ? roles.QuotaOf(parent).Guarantees
            : ResourceQuantities.None;
        return parentGuarantees.Contains(guarantee)
            ? null
            : $"Invalid quota configuration. Parent role '{parent}' with guarantees "
                + $"({parentGuarantees}) does not contain the sum of its children's guarantees "
                + $"({guarantee})";
    }

    /// <summary>Whether guarantees exceed the resources of all registered agents.</summary>
    /// <param name="simulator">The cluster.</param>
    /// <param name="changed">Quotas that are to be set.</param>
    /// <returns>The sums of guarantees and of capacity, or null if the capacity is
    /// enough.</returns>
    public static (ResourceQuantities Guarantees, ResourceQuantities Capacity)? FindOvercommit(
        Simulator simulator, Dictionary<string, Quota> changed)
    {
        var amounts = simulator.Roles.Quotas
            .Where(entry => !changed.ContainsKey(entry.Key))
            .Select(entry => entry.Value)
            .Concat(changed.Values)
            .SelectMany(quota => quota.Guarantees.Items);
        var guarantees = ResourceQuantities.Of(amounts);
        var capacity = simulator.AgentTable.All
            .Where(agent => agent.IsRegistered)
            .Aggregate(
                ResourceQuantities.None,
                (sum, agent) => sum.Add(agent.Total.NonRevocable.Quantities));
        return capacity.Contains(guarantees) ? null : (guarantees, capacity);
    }

    private static string? ValidateGuarantee(QuotaRequest request)
    {
        var names = new HashSet<string>();
        foreach (var resource in request.Guarantee)
        {
            if (ValidatePlainScalar(resource) is { } error)
            {
                return error;
            }

            if (!names.Add(resource.Name))
            {
                return $"QuotaInfo contains duplicate resource name '{resource.Name}'";
            }
        }

        return null;
    }

    private static string? ValidatePlainScalar(Resource resource) => resource switch
    {
        _ when !WireResources.Read(resource).Key.IsUnreserved =>
            "QuotaInfo must not contain any ReservationInfo",
        { Disk: not null } => "QuotaInfo must not contain DiskInfo",
        { Revocable: not null } => "QuotaInfo must not contain RevocableInfo",
        { Type: not ValueKind.Scalar } => "QuotaInfo must not include non-scalar resources",
        _ => null,
    };

    private static string? ValidateMagnitude((string Name, double Value) amount)
    {
        const double MegabytesPerExabyte = 1_099_511_627_776;
        const double Trillion = 1_000_000_000_000;
        var isMegabytes = amount.Name is "mem" or "disk";
        var max = isMegabytes ? MegabytesPerExabyte : Trillion;
        var words = isMegabytes ? "1 exabyte (1099511627776)" : "1 trillion (1000000000000)";
        return amount.Value > max
            ? $"{{'{amount.Name}': {Print(amount.Value)}}} is invalid: values greater than {words} "
                + "are not supported"
            : null;
    }

    private static string? ValidateScalar(string what, (string Name, double Value) amount)
    {
        var problem = ResourceRules.ValidateAmount(amount.Value);
        return problem is null
            ? null
            : $"Invalid {what} configuration {{'{amount.Name}': {Print(amount.Value)}}}: {problem}";
    }

    private static string Print((string Name, double Value)[] amounts) => "{ "
        + string.Join(", ", amounts.Select(amount => $"{amount.Name}: {Print(amount.Value)}"))
        + " }";

    private static string Print(double value) => FixedPoint.Print(FixedPoint.FromDouble(value));
}
