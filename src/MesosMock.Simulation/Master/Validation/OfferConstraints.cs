using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// A framework's offer constraints, compiled once: which agents a role is never offered
/// (src/master/allocator/mesos/offer_constraints_filter.cpp).
/// </summary>
internal sealed class OfferConstraintsFilter
{
    private const int PatternsMax = 20_000;
    private const int PatternCharactersMax = 1_000_000;

    // An agent must satisfy one of a role's offer constraint groups, and all constraints in that
    // group.
    private readonly Dictionary<string, AttributeConstraintMatcher[][]> groupsByRole = [];

    /// <param name="constraints">Valid constraints; null excludes nothing.</param>
    public OfferConstraintsFilter(OfferConstraints? constraints)
    {
        foreach (var (role, ofRole) in constraints?.RoleConstraints ?? [])
        {
            groupsByRole[role] =
                [.. ofRole.Groups.Select(group => Compile(group.AttributeConstraints))];
        }
    }

    /// <returns>
    /// Mesos's error text without <c>Offer constraints are not valid: </c>, or null.
    /// </returns>
    public static string? Validate(
        OfferConstraints? constraints, int regexSizeMax = MasterConstants.RegexProgramSizeMax) =>
        ValidateSize(constraints) ?? Errors.First(
            constraints?.RoleConstraints ?? [],
            entry => ValidateRole(entry.Key, entry.Value, regexSizeMax));

    public bool IsExcluded(string role, AgentInfo agent) =>
        groupsByRole.TryGetValue(role, out var groups)
        && !Array.Exists(groups, group => MatchesAll(group, agent));

    /// <summary>For each of a role's offer constraint groups, the first constraint that the agent
    /// fails.</summary>
    public IEnumerable<AttributeConstraintMatcher> FindUnmet(string role, AgentInfo agent) =>
        groupsByRole.GetValueOrDefault(role, [])
            .SelectMany(group => group.Where(constraint => !constraint.Matches(agent)).Take(1));

    private static AttributeConstraintMatcher[] Compile(Repeated<AttributeConstraint> group) =>
        [.. group.Select(constraint => new AttributeConstraintMatcher(constraint))];

    private static bool MatchesAll(AttributeConstraintMatcher[] group, AgentInfo agent)
    {
        foreach (var constraint in group)
        {
            if (!constraint.Matches(agent))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Limits the total size of offer constraints. Differs from Mesos, which limits only
    /// each pattern.</summary>
    private static string? ValidateSize(OfferConstraints? constraints)
    {
        var patterns = (constraints?.RoleConstraints ?? [])
            .SelectMany(entry => entry.Value.Groups)
            .SelectMany(group => group.AttributeConstraints)
            .Select(constraint => AttributeConstraintMatcher.PatternOf(constraint.Predicate))
            .OfType<string>()
            .ToList();
        var characters = patterns.Sum(pattern => (long)pattern.Length);
        return patterns.Count > PatternsMax || characters > PatternCharactersMax
            ? $"The mock's limit is {PatternsMax} regular expressions, with "
                + $"{PatternCharactersMax} characters in all"
            : null;
    }

    private static string? ValidateRole(
        string role, OfferConstraintsRoleConstraints constraints, int regexSizeMax)
    {
        if (constraints.Groups.IsEmpty)
        {
            return "'OfferConstraints::role_constraints' has an empty"
                + $" 'RoleConstraints::groups' for role {role}";
        }

        return Errors.First(
            constraints.Groups,
            group => ValidateGroup(role, group.AttributeConstraints, regexSizeMax));
    }

    // The error for an empty constraint group lacks a space, as it does in Mesos.
    private static string? ValidateGroup(
        string role, Repeated<AttributeConstraint> group, int regexSizeMax)
    {
        if (group.IsEmpty)
        {
            return $"'OfferConstraints::RoleConstraints::groups' for role {role}"
                + "contains an empty RoleConstraints::Group";
        }

        var error = Errors.First(
            group, constraint => AttributeConstraintMatcher.Validate(constraint, regexSizeMax));
        return error is null
            ? null
            : $"A role {role} has an invalid 'AttributeConstraint': {error}";
    }
}

/// <summary>
/// One compiled attribute constraint: which property of the agent it tests, and how.
/// </summary>
/// <param name="constraint">A valid constraint.</param>
internal sealed class AttributeConstraintMatcher(AttributeConstraint constraint)
{
    private readonly AttributeConstraintSelector selector = constraint.Selector;
    private readonly AttributeConstraintPredicate predicate = constraint.Predicate;

    // The compiled regex of a text_matches or text_not_matches predicate; null for other
    // predicates.
    private readonly Re2Pattern? regex =
        PatternOf(constraint.Predicate) is { } pattern ? new(pattern) : null;

    public static string? Validate(AttributeConstraint constraint, int regexSizeMax)
    {
        if (ValidateSelector(constraint.Selector) is { } error)
        {
            return error;
        }

        if (!HasPredicate(constraint.Predicate))
        {
            return "Unknown predicate type";
        }

        var pattern = PatternOf(constraint.Predicate);
        return pattern is null ? null : Re2Pattern.Validate(pattern, regexSizeMax);
    }

    public bool Matches(AgentInfo agent)
    {
        if (selector.AttributeName is { } name)
        {
            foreach (var attribute in agent.Attributes)
            {
                // If an agent has several attributes of one name, the first decides the constraint.
                if (attribute.Name == name)
                {
                    return MatchesAttribute(attribute);
                }
            }

            return MatchesText(text: null);
        }

        var domain = agent.Domain?.FaultDomain;
        return MatchesText(selector.PseudoattributeType switch
        {
            AttributeConstraintSelectorPseudoattributeType.Hostname => agent.Hostname,
            AttributeConstraintSelectorPseudoattributeType.Region => domain?.Region.Name,
            _ => domain?.Zone.Name,
        });
    }

    /// <summary>Formats the offer constraint with the API's field names, such as <c>rack
    /// text_equals "r2"</c>.</summary>
    public override string ToString()
    {
        var subject = selector.AttributeName
            ?? $"{selector.PseudoattributeType}".ToUpperInvariant();
        return predicate switch
        {
            { Exists: not null } => $"{subject} exists",
            { NotExists: not null } => $"{subject} not_exists",
            { TextEquals: { } equal } => $"{subject} text_equals \"{equal.Value}\"",
            { TextNotEquals: { } other } => $"{subject} text_not_equals \"{other.Value}\"",
            { TextMatches: { } match } => $"{subject} text_matches \"{match.Regex}\"",
            _ => $"{subject} text_not_matches \"{PatternOf(predicate)}\"",
        };
    }

    public static string? PatternOf(AttributeConstraintPredicate predicate) =>
        predicate.TextMatches?.Regex ?? predicate.TextNotMatches?.Regex;

    private static string? ValidateSelector(AttributeConstraintSelector selector) => selector switch
    {
        { AttributeName: not null } => null,
        { PseudoattributeType: null } => "Exactly one of 'AttributeConstraint::Selector::name' or"
            + " 'AttributeConstraint::Selector::pseudoattribute_type' must be set",
        { PseudoattributeType: AttributeConstraintSelectorPseudoattributeType.Unknown } =>
            "Unknown pseudoattribute type",
        _ => null,
    };

    private static bool HasPredicate(AttributeConstraintPredicate predicate) =>
        predicate.Exists is not null || predicate.NotExists is not null
        || predicate.TextEquals is not null || predicate.TextNotEquals is not null
        || predicate.TextMatches is not null || predicate.TextNotMatches is not null;

    private bool MatchesAttribute(AgentAttribute attribute)
    {
        if (attribute.Type == ValueKind.Text)
        {
            return MatchesText(attribute.Text?.Value ?? "");
        }

        // Text predicates, even negated ones, hold for every attribute that is not a text.
        var mustBeAbsent = predicate.NotExists is not null;
        return !mustBeAbsent;
    }

    // Null means that the agent has no such property.
    private bool MatchesText(string? text) => predicate switch
    {
        { Exists: not null } => text is not null,
        { NotExists: not null } => text is null,
        { TextEquals: { } equal } => text == equal.Value,
        { TextNotEquals: { } other } => text != other.Value,
        { TextMatches: not null } => text is not null && regex!.IsMatch(text),
        _ => text is null || !regex!.IsMatch(text),
    };
}
