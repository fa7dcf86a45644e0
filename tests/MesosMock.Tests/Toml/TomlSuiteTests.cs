using System.Globalization;
using System.IO.Compression;
using System.Text.Json;

namespace MesosMock.Tests.Toml;

/// <summary>
/// The public suite toml-test, of August 2026, for TOML 1.0 and 1.1. Its files and licence are in
/// the archive beside this file.
/// </summary>
public sealed class TomlSuiteTests
{
    // The mock reads UTF-16 with a byte order mark, as PowerShell writes it.
    private const string Utf16 = "invalid/encoding/utf16-bom.toml";

    // Cases that TOML 1.0 refuses and 1.1 allows.
    private static readonly string[] AllowedSince11 =
    [
        "invalid/datetime/no-secs.toml",
        "invalid/inline-table/linebreak-01.toml",
        "invalid/inline-table/linebreak-02.toml",
        "invalid/inline-table/linebreak-03.toml",
        "invalid/inline-table/linebreak-04.toml",
        "invalid/inline-table/trailing-comma.toml",
        "invalid/local-datetime/no-secs.toml",
        "invalid/local-time/no-secs.toml",
        "invalid/string/basic-byte-escapes.toml",
    ];

    private static readonly string Archive = Path.Combine(
        Checkout.Root, "tests", "MesosMock.Tests", "Toml", "toml-test.zip");

    [Fact]
    public void Valid_files_of_the_TOML_test_suite_are_decoded_and_invalid_ones_refused()
    {
        using var archive = ZipFile.OpenRead(Archive);
        var files = archive.Entries.ToDictionary(entry => entry.FullName, Read);
        var wrong = new List<string>();
        foreach (var (name, bytes) in files.Where(one => one.Key.EndsWith(".toml")))
        {
            var expected = files.GetValueOrDefault(Path.ChangeExtension(name, ".json"));
            if (!IsRight(bytes, expected))
            {
                wrong.Add(name);
            }
        }

        Assert.Equivalent(AllowedSince11.Append(Utf16), wrong, strict: true);
    }

    private static byte[] Read(ZipArchiveEntry entry)
    {
        using var stream = entry.Open();
        using var bytes = new MemoryStream();
        stream.CopyTo(bytes);
        return bytes.ToArray();
    }

    /// <param name="text">The file.</param>
    /// <param name="expected">The file's expected values; null if it is not valid TOML.</param>
    private static bool IsRight(byte[] text, byte[]? expected)
    {
        try
        {
            var decoded = TomlTypedJson.Write(TomlDocument.Parse(TextFile.Decode(text)));
            using var actual = JsonDocument.Parse(decoded);
            using var wanted = JsonDocument.Parse(expected ?? "null"u8.ToArray());
            return AreEqual(wanted.RootElement, actual.RootElement);
        }
        catch (Exception error) when (error is TomlSyntaxException or FormatException)
        {
            return expected is null;
        }
    }

    private static bool AreEqual(JsonElement one, JsonElement other)
    {
        if (one.ValueKind != other.ValueKind)
        {
            return false;
        }

        if (one.ValueKind == JsonValueKind.Array)
        {
            return one.GetArrayLength() == other.GetArrayLength()
                && one.EnumerateArray().Zip(other.EnumerateArray())
                    .All(pair => AreEqual(pair.First, pair.Second));
        }

        if (one.ValueKind != JsonValueKind.Object)
        {
            return one.ValueKind == JsonValueKind.String && one.GetString() == other.GetString();
        }

        return IsScalar(one)
            ? IsScalar(other) && Meaning(one) == Meaning(other)
            : one.GetPropertyCount() == other.GetPropertyCount()
                && one.EnumerateObject().All(property =>
                    other.TryGetProperty(property.Name, out var found)
                    && AreEqual(property.Value, found));
    }

    private static bool IsScalar(JsonElement value) =>
        value.TryGetProperty("type", out var type) && type.ValueKind == JsonValueKind.String
        && value.TryGetProperty("value", out var text) && text.ValueKind == JsonValueKind.String;

    /// <summary>A TOML value's type and normalized form, so that different spellings compare
    /// equal.</summary>
    private static (string?, string?) Meaning(JsonElement value)
    {
        var (type, text) = (value.GetProperty("type").GetString(),
            value.GetProperty("value").GetString()!); // they are scalars
        return (type, type switch
        {
            "float" => text.TrimStart('+') is "inf" or "-inf" or "nan" or "-nan"
                ? text.TrimStart('+').Replace("-nan", "nan")
                : double.Parse(text, CultureInfo.InvariantCulture).ToString("R", null),
            "datetime" => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture).ToString("O"),
            "datetime-local" or "date-local" or "time-local" =>
                DateTime.Parse(text, CultureInfo.InvariantCulture).ToString("HH:mm:ss.fffffff")
                    + (type == "time-local" ? "" : text[..10]),
            _ => text,
        });
    }
}
