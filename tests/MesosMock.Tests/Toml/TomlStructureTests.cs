using System.Text;

namespace MesosMock.Tests.Toml;

public sealed class TomlStructureTests
{
    /// <summary>Cases that <see cref="TomlSuiteTests"/> has no file for.</summary>
    [Theory]
    [InlineData("a = {}\n[a]")]
    [InlineData("a = 0x8000000000000000")]
    [InlineData("a = \"\"\"a\\")]
    public void A_malformed_TOML_document_is_refused(string text) =>
        Assert.Throws<TomlSyntaxException>(() => TomlDocument.Parse(text));

    /// <summary>Valid TOML that Tomlyn 2.11.1 does not support; no setting is a date.</summary>
    [Theory]
    [InlineData("2000-02-29 23:59:60")]
    [InlineData("0000-02-29")]
    [InlineData("07:32:00.1234567891234")]
    public void The_TOML_parser_refuses_a_leap_second_the_year_0_and_ten_fraction_digits(
        string text) =>
        Assert.Throws<TomlSyntaxException>(() => TomlDocument.Parse($"a = {text}"));

    [Fact]
    public void CRLF_in_a_multiline_TOML_string_is_read_as_LF() => Assert.Equal(
        "a\nb",
        Assert.IsType<TomlString>(
            TomlDocument.Parse("a = \"\"\"\r\na\r\nb\"\"\"").Find("a")).Value);

    [Theory]
    [InlineData("a = 1\n  b = x", 2, 7, "x is not a value; text needs quotes: \"x\"")]
    [InlineData("a = 1\r\na = 2", 2, 1, "the key \"a\" is set twice")]
    [InlineData("\n\n[a]\nb.c = 1\n[a.b]", 5, 4,
        "\"b\" is already a table and cannot be opened again")]
    [InlineData("a = [1\n\n", 3, 1, "the array has no end: ] is missing")]
    [InlineData("a = \"x\nb = 1", 1, 5, "the text has no end: a quote is missing")]
    public void A_TOML_parse_error_has_a_position_and_a_reason(
        string text, int line, int column, string message)
    {
        var error = Assert.Throws<TomlSyntaxException>(() => TomlDocument.Parse(text));

        Assert.Equal((message, (line, column)), (error.Message, error.Position));
    }

    [Fact]
    public void Parsed_TOML_keys_and_values_have_their_source_positions()
    {
        var document = TomlDocument.Parse("a = 1\n[b]\n  c.d = \"x\" # y\ne = [ 1,\n 2 ]\n");
        var table = Assert.IsType<TomlTable>(document.Find("b", "c"));

        Assert.Equal((3, 5), document.PositionOf(table.Entries[0].KeySpan.Start));
        Assert.Equal((3, 9), document.PositionOf(table.Entries[0].Value.Span.Start));
        var list = Assert.IsType<TomlArray>(document.Find("b", "e"));
        Assert.Equal((5, 2), document.PositionOf(list.Items[1].Span.Start));
        var array = list.Span;
        Assert.Equal("[ 1,\n 2 ]", document.Text[array.Start..array.End]);
    }

    [SampledTheory(1)]
    [InlineData("a = ", "[", "]")]
    [InlineData("a = ", "{ a = ", "}")]
    [InlineData("", "[", "")]
    [InlineData("", "a.", "a = 1")]
    [InlineData("[", "a.", "a]")]
    public void TOML_that_is_nested_too_deeply_is_refused(string before, string open, string close)
    {
        var text = before + string.Concat(Enumerable.Repeat(open, 100_000)) + close;

        Assert.Throws<TomlSyntaxException>(() => TomlDocument.Parse(text));
    }

    [Fact]
    public void TOML_nested_up_to_the_depth_limit_is_read()
    {
        var count = TomlDocument.DepthMax;
        var text = $"a = {new string('[', count)}{new string(']', count)}";

        var json = TomlTypedJson.Write(TomlDocument.Parse(text));

        Assert.Contains('[', Encoding.UTF8.GetString(json));
        Assert.Throws<TomlSyntaxException>(
            () => TomlDocument.Parse($"a = [{new string('[', count)}{new string(']', count)}]"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void Random_bytes_cause_at_worst_a_TOML_parse_error(int seed)
    {
        var random = new Random(seed);
        var alphabet = "a.=[]{}\"'#\n\r\\ ,-_:0129TZzexu+\t\0é"u8.ToArray();
        for (var i = 0; i < 20_000; i++)
        {
            var bytes = new byte[random.Next(40)];
            for (var at = 0; at < bytes.Length; at++)
            {
                bytes[at] = random.Next(20) == 0
                    ? (byte)random.Next(256)
                    : alphabet[random.Next(alphabet.Length)];
            }

            try
            {
                _ = TomlTypedJson.Write(TomlDocument.Parse(TextFile.Decode(bytes)));
            }
            catch (FormatException error)
            {
                Assert.Contains("; save the file", error.Message);
            }
            catch (TomlSyntaxException error)
            {
                Assert.True(error.Position is { Line: >= 1, Column: >= 1 }, $"seed {seed}, {i}");
            }
        }
    }
}
