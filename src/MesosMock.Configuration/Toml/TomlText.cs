using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomlyn.Helpers;
using Tomlyn.Model;
using Tomlyn.Syntax;

namespace MesosMock.Configuration.Toml;

internal static class TomlText
{
    /// <summary>Formats a string on one line.</summary>
    public static string Quote(string value) =>
        TomlFormatHelper.ToString(value, TomlPropertyDisplayKind.Default);

    /// <summary>Formats a key, with quotes and dots if needed.</summary>
    /// <returns>For example <c>keys."page up"</c>.</returns>
    public static string FormatKey(params IEnumerable<string> parts)
    {
        return string.Join('.', parts.Select(part =>
            BareKeySyntax.IsBareKey(part) ? part : Quote(part)));
    }

    /// <summary>Formats a single value as on a command line.</summary>
    /// <returns>The text without quotes; null for tables, arrays, dates and times.</returns>
    public static string? TextOf(TomlValue value) => value switch
    {
        TomlString text => text.Value,
        TomlInteger number => number.Value.ToString(CultureInfo.InvariantCulture),
        TomlFloat number => number.Value.ToString("R", CultureInfo.InvariantCulture),
        TomlBoolean boolean => boolean.Value ? "true" : "false",
        _ => null,
    };

    /// <summary>Formats a float so that TOML does not read it back as an integer.</summary>
    /// <param name="value">Any number, infinities and NaN included.</param>
    /// <returns>For example <c>1.0</c> or <c>inf</c>.</returns>
    public static string Format(double value) =>
        TomlFormatHelper.ToString(value).Replace('E', 'e').TrimStart('+');
}

/// <summary>
/// Writes a document in the JSON format of the public TOML test suite: tables are objects, arrays
/// are arrays, and every other value is <c>{"type": …, "value": …}</c> with text.
/// </summary>
internal static class TomlTypedJson
{
    public static byte[] Write(TomlDocument document)
    {
        var options = new JsonWriterOptions
        {
            Indented = true,
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
        var buffer = new System.Buffers.ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            NodeOf(document.Root).WriteTo(writer);
        }

        return buffer.WrittenSpan.ToArray();
    }

    private static JsonNode NodeOf(TomlValue value) => value switch
    {
        TomlTable table => new JsonObject(table.Entries.Select(MemberOf)),
        TomlArray array => new JsonArray([.. array.Items.Select(NodeOf)]),
        TomlString text => Scalar("string", text.Value),
        TomlInteger => Scalar("integer", TomlText.TextOf(value)),
        TomlFloat number => Scalar("float", TomlText.Format(number.Value)),
        TomlBoolean => Scalar("bool", TomlText.TextOf(value)),
        TomlDateTime time => Scalar(time.Kind, time.Value),
        _ => throw new InvalidOperationException($"{value.TypeName} is no scalar."),
    };

    private static KeyValuePair<string, JsonNode?> MemberOf(TomlEntry entry) =>
        new(entry.Key, NodeOf(entry.Value));

    private static JsonObject Scalar(string type, string? text) =>
        new() { ["type"] = type, ["value"] = text };
}
