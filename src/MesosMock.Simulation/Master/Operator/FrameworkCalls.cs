using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>Operators' calls about frameworks and the weights of their roles.</summary>
internal static class FrameworkCalls
{
    /// <summary>
    /// TEARDOWN (src/master/http.cpp, Master::Http::_teardown): removes the framework with all its
    /// tasks. Its scheduler gets no event; its stream ends.
    /// </summary>
    public static CallReply Teardown(FrameworkId id, Caller caller, Simulator simulator)
    {
        if (!simulator.FrameworkTable.TryFind(id, out var framework))
        {
            return CallReply.BadRequest("No framework found with specified ID");
        }

        if (!caller.May(AclAction.TeardownFrameworks, framework.Info.Principal))
        {
            return Authorizer.Forbidden;
        }

        simulator.Frameworks.Remove(framework);
        return CallReply.Done;
    }

    /// <summary>
    /// GET_WEIGHTS (src/master/weights_handler.cpp): the weights that were set; without any, the
    /// answer contains only its type.
    /// </summary>
    public static CallReply GetWeights(Caller caller, Simulator simulator)
    {
        var weights = simulator.Roles.Weights
            .Where(entry => caller.Sees(AclAction.ViewRoles, entry.Key))
            .Select(entry => new WeightInfo { Weight = entry.Value, Role = entry.Key })
            .ToArray();
        return CallReply.Answer(new()
        {
            Type = ResponseType.GetWeights,
            GetWeights = weights.Length == 0 ? null : new() { WeightInfos = [.. weights] },
        });
    }

    /// <summary>
    /// UPDATE_WEIGHTS (src/master/weights_handler.cpp, _updateWeights): all or none. If a framework
    /// has one of the roles, all offers are rescinded, to be shared anew.
    /// </summary>
    public static CallReply UpdateWeights(
        UpdateWeightsCall call, Caller caller, Simulator simulator)
    {
        var weights = call.WeightInfos
            .Select(info => (Role: (info.Role ?? "").Trim(' ', '\t', '\r', '\n'), info.Weight))
            .ToArray();
        foreach (var (role, weight) in weights)
        {
            if (Refuse(role, weight, simulator.Options) is { } refusal)
            {
                return CallReply.BadRequest(
                    "Failed to validate update weights request JSON" + refusal);
            }
        }

        var isAllowed = weights.Length == 0
            ? caller.May(AclAction.UpdateWeights)
            : caller.MayAll(AclAction.UpdateWeights, weights.Select(entry => entry.Role));
        if (!isAllowed)
        {
            return Authorizer.Forbidden;
        }

        simulator.WarnOfInfiniteCapacity("A weight");
        foreach (var (role, weight) in weights)
        {
            simulator.Roles = simulator.Roles.With(role, weight);
            simulator.Allocator.SetWeight(role, weight);
        }

        if (weights.Any(entry => HasFramework(entry.Role, simulator)))
        {
            var offers = simulator.AgentTable.All.SelectMany(agent => agent.Offers.ToArray());
            foreach (var offer in offers)
            {
                simulator.Offers.Rescind(offer);
            }
        }

        return CallReply.Done;
    }

    private static bool HasFramework(string role, Simulator simulator) =>
        simulator.FrameworkTable.Known.Any(framework => framework.FindRole(role) is not null);

    private static string? Refuse(string role, double weight, ClusterOptions options)
    {
        if (RoleValidation.Validate(role) is { } problem)
        {
            return $": Invalid role '{role}': {problem}";
        }

        if (!RoleWhitelist.Contains(options, role))
        {
            return $": Unknown role '{role}'";
        }

        return weight > 0
            ? null
            : $" for role '{role}': Invalid weight '{StreamNumber.Format(weight)}': "
                + "Weights must be positive";
    }
}
