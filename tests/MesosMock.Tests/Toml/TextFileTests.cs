using System.Text;

namespace MesosMock.Tests.Toml;

/// <summary>Tests how the bytes of a user's file become text, and that text bytes again.</summary>
public sealed class TextFileTests
{
    private const string Fix = "; save the file as UTF-8";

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
    [InlineData("610A FC 0A", $"line 2 is not UTF-8{Fix}")]
    [InlineData("EFBBBF 610A FC 0A", $"line 2 is not UTF-8{Fix}")]
    [InlineData("610A C3", $"line 2 is not UTF-8{Fix}")]
    [InlineData("610A C080", $"line 2 is not UTF-8{Fix}")]
    [InlineData("610A EDA080", $"line 2 is not UTF-8{Fix}")]
    [InlineData("610A F4908080", $"line 2 is not UTF-8{Fix}")]
    [InlineData("FFFE 6100 0A00 00D8 6100", $"line 2 is broken UTF-16{Fix}")]
    [InlineData("FEFF 0061 000A 00", $"line 2 is broken UTF-16{Fix}")]
    [InlineData(
        "6100 0A00", $"line 1 has a null character, as in UTF-16 without a byte order mark{Fix}")]
    [InlineData(
        "0061 00FC", $"line 1 has a null character, as in UTF-16 without a byte order mark{Fix}")]
    [InlineData("EFBBBF EFBBBF 610A", "line 1 begins with two byte order marks; remove one")]
    [InlineData("610D 620D", "the lines end with CR alone; save the file with LF or CRLF")]
    public void Other_bytes_are_refused_with_the_cause_and_the_fix(string hex, string expected)
    {
        var bytes = Convert.FromHexString(hex.Replace(" ", ""));

        var error = Assert.Throws<FormatException>(() => TextFile.Decode(bytes));

        Assert.Equal(expected, error.Message);
    }
}
