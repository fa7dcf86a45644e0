using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Names and lists in sentences about offers. Frameworks choose texts of any length, so
/// each has a limit.</summary>
internal static class OfferWords
{
    private const int NameMax = 60;
    private const int ResourcesMax = 200;
    private const int MessageMax = 2_000;

    public static string NameOf(Framework framework) => framework.Info.Name is ""
        ? $"framework {ShortNames.Of(framework.Id.Value)}"
        : Clip(framework.Info.Name);

    public static string NameOf(TaskLabel task) => Clip(task.Text);

    /// <summary>The framework's name, with the role if it has several.</summary>
    public static string NameOf(RoleSubscription role) => role.Framework.Roles.Count == 1
        ? NameOf(role.Framework)
        : $"{NameOf(role.Framework)} (role {Clip(role.Role)})";

    /// <summary>Resources in the format of the <c>--resources</c> flag.</summary>
    public static string Of(ResourceSet resources) =>
        resources.IsEmpty ? "nothing" : Compact(resources.Print());

    /// <summary>Removes the spaces from a list of resources, so that it reads as one
    /// item.</summary>
    public static string Compact(string resources) =>
        Clip(resources.Replace("; ", ";", StringComparison.Ordinal), ResourcesMax);

    public static string Describe(RefusedLaunch launch) =>
        $"refused {NameOf(launch.Label)}: {ShortId.Shorten(Clip(launch.Message, MessageMax))}";

    /// <summary>Joins some names with commas, and says how many of the total are left
    /// out.</summary>
    public static string List(IEnumerable<string> names, int total)
    {
        string[] listed = [.. names];
        var text = string.Join(", ", listed);
        return total > listed.Length ? $"{text} and {total - listed.Length:N0} more" : text;
    }

    public static string Clip(string text, int lengthMax = NameMax) => text.Length <= lengthMax
        ? text
        : $"{string.Concat(text.EnumerateRunes().Take(lengthMax - 1))}…";

    public static string ValueOf(AgentAttribute attribute) => attribute switch
    {
        { Text: { } text } => text.Value,
        { Scalar: { } scalar } => scalar.Value.ToString(CultureInfo.InvariantCulture),
        { Ranges: { } ranges } => "[" + string.Join(',', ranges.Range.Select(TextOfRange)) + "]",
        _ => "{" + string.Join(',', attribute.Set?.Item ?? []) + "}",
    };

    private static string TextOfRange(ValueRange range) => $"{range.Begin}-{range.End}";
}
