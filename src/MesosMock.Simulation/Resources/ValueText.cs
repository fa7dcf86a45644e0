using System.Globalization;
using System.Text;
using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// The text form of one value: a number, <c>[ranges]</c>, <c>{set}</c> or plain text
/// (src/common/values.cpp, <c>internal::values::parse</c>).
/// </summary>
internal static class ValueText
{
    private static readonly char[] RangeSeparators = ['[', ']', '-', ',', '\n'];
    private static readonly char[] SetSeparators = ['{', '}', ',', '\n'];

    private static readonly (char Open, char Close)[] Brackets =
        [('{', '}'), ('[', ']'), ('(', ')')];

    /// <summary>Parses the value of one resource or attribute; spaces are ignored.</summary>
    /// <returns>The value and null, or null and the error.</returns>
    public static (Value? Value, string? Error) Parse(string text)
    {
        var compact = text.Replace(" ", "", StringComparison.Ordinal);
        if (compact.Length == 0)
        {
            return (null, "it is empty");
        }

        if (Brackets.Any(pair => !IsMatching(compact, pair.Open, pair.Close)))
        {
            return (null, "its brackets do not match");
        }

        if (compact.StartsWith('['))
        {
            return ParseRanges(compact);
        }

        if (compact.Contains('[', StringComparison.Ordinal))
        {
            return (null, "[ stands within it");
        }

        if (compact.StartsWith('{'))
        {
            return (new Value { Type = ValueKind.Set, Set = ParseSet(compact) }, null);
        }

        if (compact.Contains('{', StringComparison.Ordinal))
        {
            return (null, "{ stands within it");
        }

        return ParseScalarOrText(compact);
    }

    private static (Value? Value, string? Error) ParseRanges(string text)
    {
        var tokens = text.Split(RangeSeparators, StringSplitOptions.RemoveEmptyEntries);
        if (tokens.Length % 2 != 0)
        {
            return (null, "ranges are [BEGIN-END, …]");
        }

        var ranges = new ValueRange[tokens.Length / 2];
        var isInverted = false;
        for (var i = 0; i < tokens.Length; i += 2)
        {
            if (!TryParse(tokens[i], out var begin) || !TryParse(tokens[i + 1], out var end))
            {
                return (null, $"{tokens[i]}-{tokens[i + 1]} is not a range BEGIN-END");
            }

            ranges[i / 2] = new ValueRange(begin, end);
            if (begin > end)
            {
                isInverted = true;
            }
        }

        // Overlaps are valid here; an inverted range is left for validation to refuse.
        var merged = isInverted
            ? new ValueRanges { Range = [.. ranges] }
            : WireResources.Write(RangeSet.Of(ranges).Joined);
        return (new Value { Type = ValueKind.Ranges, Ranges = merged }, null);
    }

    private static ValueSet ParseSet(string text) =>
        new() { Item = [.. text.Split(SetSeparators, StringSplitOptions.RemoveEmptyEntries)] };

    private static (Value? Value, string? Error) ParseScalarOrText(string text)
    {
        var isNumber = double.TryParse(
            text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number);
        if (isNumber && double.IsSubnormal(number))
        {
            return (null, "it is too near to 0");
        }

        // Mesos treats infinite, undefined and negative numbers as texts.
        if (isNumber && double.IsFinite(number) && number >= 0)
        {
            return (new Value { Type = ValueKind.Scalar, Scalar = new(number) }, null);
        }

        return (new Value { Type = ValueKind.Text, Text = new(text) }, null);
    }

    private static bool TryParse(string text, out ulong number) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);

    private static bool IsMatching(string text, char open, char close)
    {
        var depth = 0;
        foreach (var character in text)
        {
            if (character == open)
            {
                depth++;
            }
            else if (character == close)
            {
                depth--;
            }

            if (depth < 0)
            {
                return false;
            }
        }

        return depth == 0;
    }
}

/// <summary>
/// The text form of an agent's resources, as the agent flag <c>--resources</c> takes it:
/// <c>cpus:16;mem:65536;ports:[31000-32000];cpus(eng):4</c>, or an array of JSON
/// (src/common/resources.cpp, <c>Resources::fromString</c>).
/// </summary>
internal static class ResourceSetText
{
    // The most characters of an invalid resource text that an error message quotes.
    private const int ShownMax = 60;

    /// <summary>Parses all resources as a set.</summary>
    /// <param name="text">The text.</param>
    /// <param name="defaultRole">The role for resources that name none.</param>
    /// <returns>The resources and null, or nothing and the error.</returns>
    public static (ResourceSet Resources, string? Error) Parse(
        string text, string defaultRole = RoleNames.Star)
    {
        var (resources, error) = Read(text);
        var set = ResourceSet.FromWire([.. resources.Select(WithDefaultRole)]);
        return (set, error);

        Resource WithDefaultRole(Resource resource) => resource.Reservations.IsEmpty
            ? resource with { Role = resource.Role ?? defaultRole }
            : resource;
    }

    /// <summary>
    /// Reads <c>name:value</c> pairs between semicolons; <c>name(role):value</c> reserves
    /// statically, <c>[a-b, c-d]</c> are ranges and <c>{a, b}</c> a set.
    /// </summary>
    /// <returns>The resources in their order and null, or none and the error.</returns>
    public static (List<Resource> Resources, string? Error) Read(string text)
    {
        if (text.AsSpan().TrimStart().StartsWith("file://"))
        {
            return ([], "is the address of a file, which is not read; write what it holds");
        }

        if (text.AsSpan().TrimStart().StartsWith("{"))
        {
            return ([], "is an object of JSON; resources are an array of them: [{…}]");
        }

        var parsed = new List<Resource>();
        var rules = new FlagRules();
        var all = IsJson(text) ? ReadJson(text) : ReadPairs(text);
        foreach (var (resource, problem) in all)
        {
            if (resource is null)
            {
                return ([], problem);
            }

            var error = ResourceValidation.Validate(resource) ?? rules.Validate(resource);
            if (error is not null)
            {
                return ([], error);
            }

            parsed.Add(resource);
        }

        return (parsed, null);
    }

    public static bool IsJson(string text) => text.AsSpan().TrimStart().StartsWith("[");

    private static IEnumerable<(Resource? Resource, string? Error)> ReadPairs(string text) => text
        .Split(';', StringSplitOptions.RemoveEmptyEntries)
        .Where(token => !string.IsNullOrWhiteSpace(token))
        .Select(ParseOne);

    private static IEnumerable<(Resource? Resource, string? Error)> ReadJson(string text)
    {
        JsonElement[] elements;
        try
        {
            using var document = JsonDocument.Parse(text);
            elements =
                [.. document.RootElement.EnumerateArray().Select(element => element.Clone())];
        }
        catch (JsonException error)
        {
            // Reports only the position: the rest of the JSON parser's error message is about the
            // parser's options.
            var place = $"line {error.LineNumber + 1}, byte {error.BytePositionInLine + 1}";
            return [(null, $"is not JSON at {place}")];
        }
        catch (ArgumentException)
        {
            return [(null, "has half a surrogate pair, which is no text")];
        }

        return elements.Select(ReadElement);
    }

    private static (Resource? Resource, string? Error) ReadElement(JsonElement element)
    {
        var json = element.GetRawText();
        var bytes = Encoding.UTF8.GetBytes(json);
        if (WireCodec.TryRead<Resource>(bytes, WireFormat.Json, out var resource, out var error))
        {
            return (resource, null);
        }

        return (null, $"{Shorten(json)} is no resource: {error.Detail}");
    }

    private static string Shorten(string text) =>
        text.Length > ShownMax ? $"{text.AsSpan(0, ShownMax)}…" : text;

    private static (Resource? Resource, string? Error) ParseOne(string token)
    {
        var pair = token.Split(':', StringSplitOptions.RemoveEmptyEntries);
        if (pair.Length != 2 || pair[0].AsSpan().Trim().Length == 0)
        {
            return (null, $"\"{token.Trim()}\" is not NAME:VALUE");
        }

        if (!TrySplitRole(pair[0], out var name, out var role))
        {
            return (null, $"\"{pair[0].Trim()}\" is not NAME(ROLE)");
        }

        var (value, error) = ValueText.Parse(pair[1]);
        if (value is null || value.Type == ValueKind.Text)
        {
            var what = error ?? "it is not a number, [ranges] or {set}";
            return (null, $"\"{pair[1].Trim()}\" of {name}: {what}");
        }

        var resource = new Resource
        {
            Name = name,
            Type = value.Type,
            Scalar = value.Scalar,
            Ranges = value.Ranges,
            Set = value.Set,
            Role = role,
        };
        return (resource, null);
    }

    private static bool TrySplitRole(string text, out string name, out string? role)
    {
        name = text.Trim();
        role = null;
        var open = text.IndexOf('(', StringComparison.Ordinal);
        if (open < 0)
        {
            return true;
        }

        var close = text.IndexOf(')', StringComparison.Ordinal);
        if (close < open)
        {
            return false;
        }

        name = text[..open].Trim();
        role = text[(open + 1)..close].Trim();
        return true;
    }
}

/// <summary>
/// The text form of an agent's attributes, as the agent flag <c>--attributes</c> takes it:
/// <c>rack:r1;os:linux;level:3;range:[1-2]</c> (src/common/attributes.cpp).
/// </summary>
internal static class AttributesText
{
    private static readonly char[] Separators = [';', '\n'];

    /// <summary>
    /// Reads <c>name:value</c> pairs; the name ends at the first colon. A number is a scalar,
    /// brackets are ranges, everything else is text. Sets are not allowed.
    /// </summary>
    /// <returns>The attributes in their order and null, or none and the error.</returns>
    public static (Repeated<AgentAttribute> Attributes, string? Error) Parse(string text)
    {
        var attributes = new List<AgentAttribute>();
        foreach (var token in text.Split(Separators, StringSplitOptions.RemoveEmptyEntries))
        {
            var (attribute, error) = ParseOne(token);
            if (attribute is null)
            {
                return ([], error);
            }

            attributes.Add(attribute);
        }

        return (attributes.ToRepeated(), null);
    }

    private static (AgentAttribute? Attribute, string? Error) ParseOne(string token)
    {
        var pair = token.Split(':', 2);
        if (pair.Length != 2 || pair[0].Length == 0 || pair[1].Length == 0)
        {
            return (null, $"\"{token.Trim()}\" is not NAME:VALUE");
        }

        var name = pair[0];
        var valueText = pair[1];
        var (value, error) = ValueText.Parse(valueText);
        if (value is null)
        {
            return (null, $"\"{valueText}\" of {name}: {error}");
        }

        if (value.Type == ValueKind.Set)
        {
            return (null, $"{name} is a set, which attributes cannot be");
        }

        var attribute = new AgentAttribute
        {
            Name = name,
            Type = value.Type,
            Scalar = value.Scalar,
            Ranges = value.Ranges,
            Text = value.Text,
        };
        return (attribute, null);
    }
}
