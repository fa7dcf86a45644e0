using System.Globalization;
using System.Text.RegularExpressions;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// A framework's offer constraints, compiled once: which agents a role is never offered
/// (src/master/allocator/mesos/offer_constraints_filter.cpp). Immutable.
/// </summary>
internal sealed class OfferConstraintsFilter
{
    // A role's groups are alternatives; all constraints of one group have to hold.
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
        Errors.First(
            constraints?.RoleConstraints ?? [],
            entry => ValidateRole(entry.Key, entry.Value, regexSizeMax));

    public bool IsExcluded(string role, AgentInfo agent) =>
        groupsByRole.TryGetValue(role, out var groups)
        && !Array.Exists(groups, group => MatchesAll(group, agent));

    /// <summary>Of each group of a role, the first constraint that an agent fails.</summary>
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

    // The missing blank in the first text is Mesos's.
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

    // Set exactly for the two predicates with a pattern.
    private readonly Regex? regex =
        PatternOf(constraint.Predicate) is { } pattern ? ConstraintRegex.Compile(pattern) : null;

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
        return pattern is null ? null : ConstraintRegex.Validate(pattern, regexSizeMax);
    }

    public bool Matches(AgentInfo agent)
    {
        if (selector.AttributeName is { } name)
        {
            foreach (var attribute in agent.Attributes)
            {
                // The first attribute of the name decides.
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

    /// <summary>Such as <c>rack text_equals "r2"</c>, with the field names of the call.</summary>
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

    private static string? PatternOf(AttributeConstraintPredicate predicate) =>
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

/// <summary>
/// Patterns of offer constraints. Mesos uses RE2; here they run on .NET's engine of the same kind
/// (no backtracking, linear time), which has nearly the same syntax.
/// </summary>
/// <remarks>
/// Differs from Mesos: Unicode classes follow .NET, POSIX classes such as <c>[[:alpha:]]</c> are
/// unknown, and the size limit is compared with an estimate of RE2's program size.
/// </remarks>
internal static class ConstraintRegex
{
    /// <returns>An error text in Mesos's form, or null if the pattern is valid.</returns>
    public static string? Validate(string pattern, int sizeMax)
    {
        try
        {
            // The constructor throws for an invalid pattern. Compile alone would not do: the group
            // that it adds could pair with the pattern's own parentheses.
            _ = new Regex(Translate(pattern), RegexOptions.NonBacktracking);
            var size = RegexProgramSize.Estimate(pattern);
            if (size > sizeMax)
            {
                return $"Regex '{pattern}' is too complex: program size of {size}"
                    + $" is larger than maximum of {sizeMax} allowed";
            }

            // A pattern may be valid only by itself: the comment in (?x)a#b swallows what follows.
            _ = Compile(pattern);
            return null;
        }
        catch (RegexParseException exception)
        {
            return Failure(pattern, Explain(exception.Error, pattern));
        }
        catch (NotSupportedException)
        {
            // Backreferences and lookarounds: RE2 has neither.
            return Failure(pattern, $"invalid perl operator: {pattern}");
        }
    }

    /// <summary>Compiles a valid pattern that must match the whole text.</summary>
    public static Regex Compile(string pattern) => new(
        $@"\A(?:{Translate(pattern)})\z",
        RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);

    // RE2 writes a named group as (?P<name>x), and .NET as (?<name>x).
    private static string Translate(string pattern) =>
        pattern.Replace("(?P<", "(?<", StringComparison.Ordinal);

    private static string Failure(string pattern, string why) =>
        $"Failed to construct regex from pattern '{pattern}': {why}";

    private static string FromFirstBracket(string pattern)
    {
        var start = pattern.IndexOf('[', StringComparison.Ordinal);
        return pattern[start..];
    }

    // RE2's messages (re2/re2.cc, the code texts) for common mistakes.
    private static string Explain(RegexParseError error, string pattern) => error switch
    {
        RegexParseError.InsufficientClosingParentheses => $"missing ): {pattern}",
        RegexParseError.InsufficientOpeningParentheses => $"unexpected ): {pattern}",
        RegexParseError.UnterminatedBracket => $"missing ]: {FromFirstBracket(pattern)}",
        RegexParseError.ReversedCharacterRange => $"invalid character class range: {pattern}",
        RegexParseError.QuantifierAfterNothing =>
            $"no argument for repetition operator: {pattern}",
        RegexParseError.NestedQuantifiersNotParenthesized =>
            $"bad repetition operator: {pattern}",
        RegexParseError.UnescapedEndingBackslash => @"trailing \: \",
        RegexParseError.UnrecognizedEscape => $"invalid escape sequence: {pattern}",
        _ => $"invalid perl operator: {pattern}",
    };
}

/// <summary>
/// Estimates the number of RE2 instructions for a pattern: one for each character or class, one for
/// each operator, counted repetitions expanded. Patterns a few times over the limit are detected;
/// borderline ones may pass or fail.
/// </summary>
internal static class RegexProgramSize
{
    // The instructions around every program: the unanchored prefix, match and fail.
    private const int Frame = 4;

    // More than any limit; stops nested repetitions from overflowing.
    private const int SizeMax = 1_000_000;
    private const int RepetitionsMax = 250_000;

    // A deeper pattern counts as too large, because it could overflow the stack.
    private const int DepthMax = 200;

    // One instruction opens a group, and one closes it.
    private const int InstructionsPerGroup = 2;

    /// <summary>Estimates a pattern; it must be well-formed.</summary>
    public static int Estimate(string pattern)
    {
        var position = 0;
        return Frame + EstimateGroup(pattern, ref position, depth: 0);
    }

    // Walks up to the closing parenthesis or the end.
    private static int EstimateGroup(string pattern, ref int position, int depth)
    {
        if (depth > DepthMax)
        {
            position = pattern.Length;
            return SizeMax;
        }

        var size = 0;
        while (position < pattern.Length && pattern[position] != ')')
        {
            size = Math.Min(size + EstimateRepeated(pattern, ref position, depth), SizeMax);
        }

        position++;
        return size;
    }

    private static int EstimateRepeated(string pattern, ref int position, int depth)
    {
        var size = EstimateAtom(pattern, ref position, depth);
        while (position < pattern.Length && pattern[position] is '*' or '+' or '?' or '{')
        {
            if (pattern[position] == '{')
            {
                var repetitions = ReadRepetitions(pattern, ref position);
                size = (int)Math.Min((long)size * repetitions, SizeMax);
            }
            else
            {
                size++;
            }

            position++;
        }

        return size;
    }

    private static int EstimateAtom(string pattern, ref int position, int depth)
    {
        switch (pattern[position])
        {
            case '(':
                position++;
                SkipGroupOptions(pattern, ref position);
                return InstructionsPerGroup + EstimateGroup(pattern, ref position, depth + 1);

            case '[':
                SkipClass(pattern, ref position);
                return 1;

            case '\\':
                position += 2;
                return 1;

            default:
                position++;
                return 1;
        }
    }

    private static void SkipGroupOptions(string pattern, ref int position)
    {
        if (position < pattern.Length && pattern[position] == '?')
        {
            while (position < pattern.Length && pattern[position] is not (':' or '>' or ')'))
            {
                position++;
            }
        }
    }

    private static void SkipClass(string pattern, ref int position)
    {
        // Skip the opening bracket and a negation.
        position++;
        if (position < pattern.Length && pattern[position] == '^')
        {
            position++;
        }

        // The first character is a member even if it is a closing bracket.
        position++;
        while (position < pattern.Length && pattern[position] != ']')
        {
            if (pattern[position] == '\\')
            {
                position++;
            }

            position++;
        }

        position++;
    }

    // The larger count of {n}, {n,} or {n,m}; 1 if it is not a repetition. Stops at the brace.
    private static int ReadRepetitions(string pattern, ref int position)
    {
        var close = pattern.IndexOf('}', position);
        if (close < 0)
        {
            return 1;
        }

        var counts = pattern[(position + 1)..close].Split(',');
        position = close;
        var minimum = counts[0];
        var maximum = counts[^1];
        var largest = maximum.Length == 0 ? minimum : maximum;
        return int.TryParse(largest, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? Math.Clamp(count, 1, RepetitionsMax)
            : 1;
    }
}
