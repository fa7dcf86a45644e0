using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Configuration;

/// <summary>
/// The text form of attributes, as Mesos flag <c>--attributes</c> takes it
/// (Mesos src/common/attributes.cpp, Attributes::parse): <c>rack:r1;os:linux;level:10</c>.
/// </summary>
internal static class AttributeText
{
    /// <summary>Describes the allowed attribute text, for error messages.</summary>
    public const string Allowed =
        "NAME:VALUE pairs with ; between them, as in \"rack:r1;os:linux\"";

    /// <summary>Parses agent attributes in the syntax of <c>--attributes</c>.</summary>
    /// <param name="text">The text; empty text gives no items.</param>
    /// <param name="items">The items in the order of the text; empty on an error.</param>
    /// <param name="error">What is wrong, or empty.</param>
    /// <returns>Whether the text is well-formed.</returns>
    public static bool TryParse(
        string text, out IReadOnlyList<TextValue> items, out string error)
    {
        var (attributes, problem) = AttributesText.Parse(text);
        error = problem ?? "";
        items = [.. attributes.Select(ItemOf)];
        return problem is null;
    }

    private static TextValue ItemOf(AgentAttribute attribute)
    {
        var kind = attribute.Type switch
        {
            ValueKind.Scalar => TextValueKind.Scalar,
            ValueKind.Ranges => TextValueKind.Ranges,
            _ => TextValueKind.Text,
        };
        var ranges = attribute.Ranges?.Range ?? [];
        return new TextValue(attribute.Name, kind)
        {
            Scalar = attribute.Scalar?.Value ?? 0,
            Ranges = [.. ranges.Select(range => (range.Begin, range.End))],
            Text = attribute.Text?.Value ?? "",
        };
    }
}
