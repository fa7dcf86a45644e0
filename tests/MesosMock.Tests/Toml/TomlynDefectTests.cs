using Tomlyn;
using Tomlyn.Parsing;
using Tomlyn.Syntax;

namespace MesosMock.Tests.Toml;

/// <summary>Each test shows what Tomlyn alone does, and what our reader makes of that. If one fails
/// after an upgrade, remove or adapt that workaround.</summary>
public sealed class TomlynDefectTests
{
    /// <summary>Tomlyn's errors have no codes, so we tell them apart by their words.</summary>
    [Theory]
    [InlineData("[a\n", "expecting `]", "the header has no end")]
    [InlineData("a = [1\n", "closing `]", "the array has no end")]
    [InlineData("a = { b = 1\n", "parsing inline table", "the table has no end")]
    [InlineData("a = \"x\n", "newline in a string", "the text has no end")]
    [InlineData("a = \"\"\"x", "End-Of-File", "the text has no end")]
    [InlineData("a = 9223372036854775808\n", "parse integer", TomlMistakes.TooLarge)]
    [InlineData("a = \"\\l\"\n", "escape", "invalid escape")]
    [InlineData("a = \"\\xG\"\n", "escape", "invalid escape")]
    public void An_error_is_recognised_by_its_words(string text, string words, string ours)
    {
        Assert.Contains(ErrorsOf(text), error => error.Message.Contains(words));
        Assert.StartsWith(ours, Assert.Single(MistakesOf(text)));
    }

    [Fact]
    public void The_replacement_character_is_taken_for_half_a_surrogate_pair()
    {
        const string Text = "a = \"\uFFFD\"\n";

        Assert.Contains("surrogate", Assert.Single(ErrorsOf(Text)).Message);
        Assert.Empty(MistakesOf(Text));
    }

    [Fact]
    public void The_line_after_an_unclosed_header_gets_errors_too()
    {
        const string Text = "[a\nb = 1\n";

        Assert.Contains(ErrorsOf(Text), error => error.Span.Start.Line == 1);
        Assert.Single(MistakesOf(Text));
    }

    [Fact]
    public void A_byte_order_mark_in_a_decoded_text_is_skipped()
    {
        const string Text = "\uFEFFa = 1\n";

        Assert.Empty(ErrorsOf(Text));
        Assert.Single(MistakesOf(Text));
    }

    [Fact]
    public void A_header_may_reopen_a_table_of_an_item()
    {
        const string Text = "[[a]]\nb.c = 1\n[a.b]\n";

        Assert.Empty(ErrorsOf(Text));
        Assert.Single(MistakesOf(Text));
    }

    [Fact]
    public void A_text_that_ends_within_an_escape_throws()
    {
        const string Text = "a = \"\\";

        Assert.Throws<ArgumentOutOfRangeException>(() => ErrorsOf(Text));
        Assert.Equal(["the text ends within an escape"], MistakesOf(Text));
    }

    [Fact]
    public void A_hexadecimal_number_that_is_too_large_becomes_negative()
    {
        const string Text = "a = 0x8000000000000000\n";

        var value = Assert.Single(SyntaxParser.Parse(Text).KeyValues).Value;

        Assert.Equal(long.MinValue, Assert.IsType<IntegerValueSyntax>(value).Value);
        Assert.Equal([TomlMistakes.TooLarge], MistakesOf(Text));
    }

    [Fact]
    public void Too_deep_a_value_throws_instead_of_giving_an_error_with_a_place()
    {
        const string Key = "a = ";
        var text = Key + new string('[', TomlDocument.DepthMax + 1);
        var options = new TomlSerializerOptions { MaxDepth = TomlDocument.DepthMax + 1 };

        Assert.Throws<TomlException>(() => SyntaxParser.Parse(text, options));
        Assert.Equal(text.Length - 1, Assert.Single(TomlReader.Read(text).Mistakes).Offset);
    }

    private static DiagnosticMessage[] ErrorsOf(string text) =>
        [.. SyntaxParser.Parse(text).Diagnostics];

    private static IEnumerable<string> MistakesOf(string text) =>
        TomlReader.Read(text).Mistakes.Select(mistake => mistake.Message);
}
