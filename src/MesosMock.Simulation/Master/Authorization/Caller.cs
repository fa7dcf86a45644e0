using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The principal of a request to the master, and the ACLs that apply.</summary>
/// <param name="simulator">Gets a warning for each refusal, since callers are not told why.</param>
/// <param name="authorizer">Null if everything is allowed.</param>
/// <param name="principal">Null for an anonymous caller.</param>
internal readonly struct Caller(Simulator simulator, Authorizer? authorizer, string? principal)
{
    public string? Principal => principal;

    /// <summary>The caller to authorize for a request of an operator or an agent.</summary>
    public static Caller Of(string? principal, Simulator simulator) =>
        new(simulator, simulator.Authorizer, principal);

    /// <summary>
    /// A framework is authorized as the principal that it names, authenticated or not
    /// (src/master/framework.cpp, Framework::createObjectApprovers). The mock's own frameworks are
    /// not checked.
    /// </summary>
    public static Caller Of(Framework framework, Simulator simulator)
    {
        var authorizer = framework.IsPhantom ? null : simulator.Authorizer;
        return new Caller(simulator, authorizer, framework.Info.Principal);
    }

    /// <summary>Decides whether the caller may see an item; hidden items are not logged.</summary>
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

    /// <summary>Whether the caller is authorized for an action on all given objects; stops at the
    /// first denial.</summary>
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

    // The methods below return a denial message from src/master/authorization.cpp, or null if
    // authorized.

    /// <summary>Authorizes SUBSCRIBE and UPDATE_FRAMEWORK.</summary>
    public MasterRefusal? RefuseRegistration(FrameworkInfo info)
    {
        if (authorizer is null)
        {
            return null;
        }

        // For a framework without a role, no ACL rule is checked.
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

    /// <summary>Authorizes a task of a LAUNCH.</summary>
    public string? RefuseLaunch(TaskInfo task, Framework framework) =>
        DescribeRefused(task, framework) is { } action ? Refusal(action) : null;

    /// <summary>Authorizes a LAUNCH_GROUP; the message names the last refused task.</summary>
    public string? RefuseLaunch(TaskGroupInfo group, Framework framework)
    {
        string? refusal = null;
        foreach (var task in group.Tasks)
        {
            if (DescribeRefused(task, framework) is { } action)
            {
                // The space is also missing in Mesos's message.
                refusal = $"Task '{task.TaskId.Value}' is not authorized to{action}";
            }
        }

        return refusal;
    }

    /// <summary>Authorizes a valid operation other than a launch.</summary>
    /// <param name="operation">The operation.</param>
    /// <param name="offerRole">The role of the operation's offer; null for an operator's
    /// operation.</param>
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

    // The bad grammar of this error is Mesos's own (src/master/master.cpp, Master::_accept).
    private string Refusal(string action) => $"Principal '{principal}' no authorized to {action}";
}
