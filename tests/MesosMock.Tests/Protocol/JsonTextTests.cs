using System.Buffers;
using System.Text;
using MesosMock.Protocol.Json;

namespace MesosMock.Tests.Protocol;

public sealed class JsonTextTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData(" ~/", " ~/")]
    [InlineData("\"", "\\\"")]
    [InlineData("\\", "\\\\")]
    [InlineData("\n", "\\n")]
    [InlineData("\u001f", "\\u001F")]
    [InlineData("\u007f", "\u007f")]
    [InlineData("é", "é")]
    [InlineData("\u0141", "\u0141")] // its low byte is a plain letter
    [InlineData("😀", "😀")]
    public void A_character_is_encoded_the_same_at_any_position_of_a_JSON_string(
        string given, string written)
    {
        for (var before = 0; before < 20; before++)
        {
            for (var after = 0; after < 20; after++)
            {
                var (start, end) = (new string('a', before), new string('z', after));
                var output = new ArrayBufferWriter<byte>();
                var json = new JsonOutput(output);

                json.String(start + given + end);

                json.Flush();
                Assert.Equal(
                    $"\"{start}{written}{end}\"", Encoding.UTF8.GetString(output.WrittenSpan));
            }
        }
    }

    [Fact]
    public void A_JSON_key_with_control_characters_is_written_in_full()
    {
        const string End = "/messages_received";
        for (var count = 0; count < 200; count++)
        {
            var output = new ArrayBufferWriter<byte>();
            var json = new JsonOutput(output);

            json.Key(new string('\u0001', count), End);

            json.Flush();
            var escapes = string.Concat(Enumerable.Repeat("\\u0001", count));
            Assert.Equal($"\"{escapes}{End}\":", Encoding.UTF8.GetString(output.WrittenSpan));
        }
    }
}
