using System.Text;

namespace MesosMock.Tests.Toml;

/// <summary>Tests how the bytes of a user's file become text, and that text bytes again.</summary>
public sealed class TextFileTests
{
    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16BE", true)]
    public void A_text_is_the_same_in_each_encoding_and_is_written_back_in_it(
        string name, bool hasMark)
    {
        const string Text = "# Zürich 😀 \uFFFD\r\na = 1\n";
        var encoding = Encoding.GetEncoding(name);
        var mark = hasMark ? encoding.GetPreamble() : [];
        byte[] file = [.. mark, .. encoding.GetBytes(Text)];

        Assert.Equal(Text, TextFile.Decode(file));
        Assert.Equal([.. mark, .. encoding.GetBytes("ä\n")], TextFile.Encode("ä\n", file));
    }

    [Theory]
    [InlineData("610A FC 0A")]
    [InlineData("EFBBBF 610A FC 0A")]
    [InlineData("610A C3")]
    [InlineData("610A C080")]
    [InlineData("610A EDA080")]
    [InlineData("610A F4908080")]
    [InlineData("0061 00FC")]
    public void Bytes_that_are_not_UTF_8_are_refused_with_the_cause_and_the_fix(string hex)
    {
        var bytes = Convert.FromHexString(hex.Replace(" ", ""));

        var error = Assert.Throws<FormatException>(() => TextFile.Decode(bytes));

        Assert.Equal("the text is not UTF-8; save the file as UTF-8", error.Message);
    }
}
