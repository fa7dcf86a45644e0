namespace MesosMock.Simulation.Master;

/// <summary>
/// Decides by ACLs who may do what (src/authorizer/local/authorizer.cpp). Immutable.
/// </summary>
internal sealed class Authorizer
{
    private readonly Dictionary<AclAction, List<AclRule>> _rules;

    internal Authorizer(bool isPermissive, Dictionary<AclAction, List<AclRule>> rules)
    {
        IsPermissive = isPermissive;
        _rules = rules;
    }

    /// <summary>A master's answer to an operator who is refused; it never gives a reason.</summary>
    public static CallReply Forbidden => CallReply.Forbidden("403 Forbidden.");

    /// <summary>
    /// The principal of the mock's agents: the first that <c>register_agents</c> names and lets in,
    /// so that the file of a real cluster works. Null if there is none.
    /// </summary>
    public string? AgentPrincipal => _rules.GetValueOrDefault(AclAction.RegisterAgents)?
        .SelectMany(rule => rule.Principals.Values)
        .FirstOrDefault(principal => Allows(principal, AclAction.RegisterAgents));

    /// <summary>Whether a request is allowed when no ACL rule matches it.</summary>
    internal bool IsPermissive { get; }

    /// <summary>Reads the ACLs of a cluster.</summary>
    /// <param name="options">The settings of the cluster.</param>
    /// <returns>The authorizer; null without ACLs.</returns>
    /// <exception cref="ArgumentException">A master would not start with these ACLs.</exception>
    public static Authorizer? Of(ClusterOptions options)
    {
        if (options.Acls is not { } text)
        {
            return null;
        }

        var reader = new AclReader(text);
        if (reader.Authorizer is { } authorizer)
        {
            return authorizer;
        }

        var problems = reader.Problems.Select(problem => $"line {problem.Line}: {problem.Text}");
        throw new ArgumentException(
            $"{nameof(options.Acls)} must be JSON text that a master takes for --acls: "
                + string.Join("; ", problems),
            nameof(options));
    }

    /// <summary>Whether the ACLs could deny this action to at least one principal.</summary>
    /// <param name="action">The action.</param>
    public bool Restricts(AclAction action) => !IsPermissive || _rules.ContainsKey(action);

    /// <summary>Authorizes a request by the first ACL rule that matches it.</summary>
    /// <param name="principal">The requesting principal; null for an anonymous request.</param>
    /// <param name="action">The requested action.</param>
    /// <param name="value">The role, user, principal or path; null for any.</param>
    public bool Allows(string? principal, AclAction action, string? value = null) =>
        Find(principal, action, value)?.Allows ?? IsPermissive;

    /// <summary>Authorizes a request by the ACLs, and explains a denial for the log.</summary>
    /// <param name="principal">The requesting principal; null for an anonymous request.</param>
    /// <param name="action">The requested action.</param>
    /// <param name="value">The role, user, principal or path; null for any.</param>
    /// <returns>Which rule refuses the request; null if it is allowed.</returns>
    public string? Refuse(string? principal, AclAction action, string? value = null)
    {
        var rule = Find(principal, action, value);
        var isAllowed = rule?.Allows ?? IsPermissive;
        if (isAllowed)
        {
            return null;
        }

        var key = AclKey.Of(action);
        var who = principal is null ? "a caller without a principal" : $"principal '{principal}'";
        var what = value is null ? "" : $" for '{value}'";
        var why = rule is null
            ? "no rule matches, and permissive is false"
            : $"the rule in line {rule.Line} matches first";
        return $"The ACLs refuse {key.Name}{what} to {who}: {why}";
    }

    private AclRule? Find(string? principal, AclAction action, string? value) =>
        _rules.GetValueOrDefault(action)?.Find(
            rule => rule.Principals.Matches(principal) && rule.Objects.Matches(value));
}

/// <summary>One ACL rule for an action of the authorizer.</summary>
/// <param name="Principals">The principals that the rule applies to.</param>
/// <param name="Objects">The objects that the rule applies to.</param>
/// <param name="Line">The line at which the rule begins.</param>
internal sealed record AclRule(AclEntity Principals, AclEntity Objects, int Line)
{
    public bool Allows =>
        Principals.Type != AclEntityType.None && Objects.Type != AclEntityType.None;
}

/// <summary>The principals or the objects of an ACL rule.</summary>
/// <param name="Type">Whether the principals or objects are listed.</param>
/// <param name="Values">The listed principals or objects.</param>
/// <param name="Prefixes">For each listed role <c>parent/%</c>, the prefix <c>parent/</c>.</param>
internal sealed record AclEntity(AclEntityType Type, string[] Values, string[] Prefixes)
{
    /// <summary>Whether an ACL entity matches a value. ANY and NONE match everything; a list of
    /// values never matches a request for ANY.</summary>
    public bool Matches(string? value)
    {
        if (Type != AclEntityType.Some)
        {
            return true;
        }

        if (value is null)
        {
            return false;
        }

        return Values.Contains(value)
            || Prefixes.Any(prefix => value.StartsWith(prefix, StringComparison.Ordinal));
    }
}

internal enum AclEntityType
{
    Some,
    Any,
    None,
}
