using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The principal of a request to the master, and the ACLs that apply.</summary>
/// <param name="simulator">Gets a warning for each refusal, since callers are not told why.</param>
/// <param name="authorizer">Null if everything is allowed.</param>
/// <param name="principal">Null for somebody without a name.</param>
internal readonly struct Caller(Simulator simulator, Authorizer? authorizer, string? principal)
{
    public string? Principal => principal;

    /// <summary>An operator or an agent.</summary>
    public static Caller Of(string? principal, Simulator simulator) =>
        new(simulator, simulator.Authorizer, principal);

    /// <summary>
    /// A framework is judged by the principal that it names, authenticated or not
    /// (src/master/framework.cpp, Framework::createObjectApprovers). The mock's own are not judged.
    /// </summary>
    public static Caller Of(Framework framework, Simulator simulator)
    {
        var authorizer = framework.IsPhantom ? null : simulator.Authorizer;
        return new Caller(simulator, authorizer, framework.Info.Principal);
    }

    /// <summary>Decides what is shown; what is left out is not logged.</summary>
    public bool Sees(AclAction action, string? value = null) =>
        authorizer?.Allows(principal, action, value) ?? true;

    public bool May(AclAction action, string? value = null)
    {
        var refusal = authorizer?.Refuse(principal, action, value);
        if (refusal is null)
        {
            return true;
        }

        simulator.Warn(refusal);
        return false;
    }

    /// <summary>Decides an action for several values; the first refusal counts.</summary>
    public bool MayAll(AclAction action, IEnumerable<string> values)
    {
        foreach (var value in values)
        {
            if (!May(action, value))
            {
                return false;
            }
        }

        return true;
    }

    // The methods below return the messages of src/master/authorization.cpp, or null.

    /// <summary>Decides SUBSCRIBE and UPDATE_FRAMEWORK.</summary>
    public MasterRefusal? RefuseRegistration(FrameworkInfo info)
    {
        if (authorizer is null)
        {
            return null;
        }

        // Without a role no rule is looked at.
        var roles = FrameworkInfoValidation.RolesOf(info);
        var isAllowed = roles.Count == 0
            ? authorizer.IsPermissive
            : MayAll(AclAction.RegisterFrameworks, roles);
        if (isAllowed)
        {
            return null;
        }

        return new MasterRefusal(
            RefusalKind.NotAuthorized,
            $"Not authorized to register framework {info.Id?.Value} with roles "
                + SetText.Print(roles));
    }

    /// <summary>Decides a task of a LAUNCH.</summary>
    public string? RefuseLaunch(TaskInfo task, Framework framework) =>
        DescribeRefused(task, framework) is { } action ? Refusal(action) : null;

    /// <summary>Decides a LAUNCH_GROUP; the last task that is refused is named.</summary>
    public string? RefuseLaunch(TaskGroupInfo group, Framework framework)
    {
        string? refusal = null;
        foreach (var task in group.Tasks)
        {
            if (DescribeRefused(task, framework) is { } action)
            {
                // The missing blank is Mesos's.
                refusal = $"Task '{task.TaskId.Value}' is not authorized to{action}";
            }
        }

        return refusal;
    }

    /// <summary>Decides a valid operation other than a launch.</summary>
    /// <param name="operation">The operation.</param>
    /// <param name="offerRole">The role of its offer; null for an operator's.</param>
    public string? RefuseOperation(OfferOperation operation, string? offerRole)
    {
        if (authorizer is null)
        {
            return null;
        }

        foreach (var request in OperationRequest.Of(operation))
        {
            if (!May(request.Action, request.Value))
            {
                return Refusal(request.Describe(offerRole));
            }
        }

        return null;
    }

    private string? DescribeRefused(TaskInfo task, Framework framework)
    {
        var user = task.Command?.User ?? task.Executor?.Command?.User ?? framework.Info.User;
        return May(AclAction.RunTasks, user)
            ? null
            : $"launch task {task.TaskId.Value} of framework {framework.Id.Value} under user "
                + $"'{user}'";
    }

    // The grammar is Mesos's (src/master/master.cpp, Master::_accept).
    private string Refusal(string action) => $"Principal '{principal}' no authorized to {action}";
}
