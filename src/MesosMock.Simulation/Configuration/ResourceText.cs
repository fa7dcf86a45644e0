using System.Buffers;
using System.Globalization;
using System.Text;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Configuration;

/// <summary>
/// The text form of resources, as Mesos flag <c>--resources</c> takes it
/// (Mesos src/common/resources_utils.cpp, Resources::fromSimpleString):
/// <c>cpus:16;mem:65536;ports:[31000-32000];cpus(web):4</c>.
/// </summary>
internal static class ResourceText
{
    /// <summary>The allowed text form of resources, for error messages.</summary>
    public const string Allowed =
        "NAME:VALUE pairs with ; between them, as in "
        + "\"cpus:16;mem:65536;disk:100000;ports:[31000-32000];gpus:2\"";

    /// <summary>Parses resources in the syntax of <c>--resources</c>.</summary>
    /// <param name="text">The text; empty text gives no items.</param>
    /// <param name="items">The items in the order of the text; empty on an error.</param>
    /// <param name="error">What is wrong, or empty.</param>
    /// <returns>Whether the text is well-formed.</returns>
    public static bool TryParse(
        string text, out IReadOnlyList<TextValue> items, out string error)
    {
        var (resources, problem) = ResourceSetText.Read(text);
        problem ??= Errors.First(resources, Check);
        if (problem is not null)
        {
            error = problem;
            items = [];
            return false;
        }

        error = "";
        items = [.. resources.Select(ItemOf)];
        return true;
    }

    /// <summary>Adds the resources that an agent detects by itself if <c>--resources</c> does not
    /// name them.</summary>
    /// <param name="text">Well-formed resources.</param>
    /// <returns>The text with the defaults of cpus, mem, disk and ports that it lacks.</returns>
    public static string Complete(string text) => Complete(text, new AgentGroupOptions().Resources);

    /// <summary>Adds the given detected resources that the text does not name.</summary>
    internal static string Complete(string text, string detected)
    {
        var given = ResourceSetText.Read(text).Resources;
        var defaults = ResourceSetText.Read(detected).Resources;
        var names = given.Select(resource => resource.Name).ToHashSet();
        var missing = defaults.Where(resource => !names.Contains(resource.Name)).ToArray();
        if (missing.Length == 0)
        {
            return text;
        }

        if (!ResourceSetText.IsJson(text))
        {
            var givenText = text.Trim().TrimEnd(';');
            var missingText = string.Join(';', missing.Select(TextOf));
            return $"{givenText};{missingText}";
        }

        var added = string.Join(',', missing.Select(JsonOf));
        var unclosedArray = text.Trim()[..^1].TrimEnd();
        var hasItems = unclosedArray.Length > "[".Length;
        var separator = hasItems ? "," : "";
        return $"{unclosedArray}{separator}{added}]";
    }

    /// <summary>Writes resources; only JSON can describe disks with a source.</summary>
    /// <param name="resources">Resources that an agent may have from its start.</param>
    public static string Write(IReadOnlyList<Resource> resources) =>
        resources.Any(resource => resource.Disk is not null)
            ? $"[{string.Join(',', resources.Select(JsonOf))}]"
            : string.Join(';', resources.Select(TextOf));

    private static string TextOf(Resource resource)
    {
        var role = resource.Reservations is [.., var last] ? last.Role : resource.Role;
        var value = resource.Type switch
        {
            ValueKind.Ranges => WriteRanges(resource.Ranges?.Range ?? []),
            ValueKind.Set => "{" + string.Join(',', resource.Set?.Item ?? []) + "}",
            _ => (resource.Scalar?.Value ?? 0).ToString("R", CultureInfo.InvariantCulture),
        };
        var reservation = role is null or "*" ? "" : $"({role})";
        return $"{resource.Name}{reservation}:{value}";
    }

    private static string WriteRanges(Repeated<ValueRange> ranges)
    {
        var texts = ranges.Select(range => $"{range.Begin}-{range.End}");
        return $"[{string.Join(',', texts)}]";
    }

    private static string JsonOf(Resource resource)
    {
        var json = new ArrayBufferWriter<byte>();
        WireCodec.WriteAsGiven(resource, json);
        return Encoding.UTF8.GetString(json.WrittenSpan);
    }

    private static TextValue ItemOf(Resource resource)
    {
        var kind = resource.Type switch
        {
            ValueKind.Scalar => TextValueKind.Scalar,
            ValueKind.Ranges => TextValueKind.Ranges,
            _ => TextValueKind.Set,
        };
        var ranges = resource.Ranges?.Range ?? [];
        return new TextValue(resource.Name, kind)
        {
            Role = resource.Role ?? "*",
            Scalar = resource.Scalar?.Value ?? 0,
            Ranges = [.. ranges.Select(range => (range.Begin, range.End))],
            Set = [.. resource.Set?.Item ?? []],
        };
    }

    /// <summary>Finds values that Mesos accepts but a mock cannot offer.</summary>
    private static string? Check(Resource resource) => resource.Name switch
    {
        "cpus" or "mem" or "disk" or "gpus" when resource.Type != ValueKind.Scalar =>
            $"{resource.Name} is not a number",
        "gpus" when resource.Scalar?.Value is { } count && count != Math.Floor(count) =>
            "gpus is not a whole number",
        "ports" when resource.Type != ValueKind.Ranges => "ports is not [ranges]",
        _ => null,
    };
}
