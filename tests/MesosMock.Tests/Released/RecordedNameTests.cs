using System.Text;

namespace MesosMock.Tests.Released;

/// <summary>The names of simulator commands and of their fields must not change without a
/// migration, since <c>--record</c> files contain them.</summary>
public sealed class RecordedNameTests
{
    [Fact]
    public void Every_command_in_a_recording_keeps_the_format_of_the_first_release()
    {
        var released = ReleasedFiles.Read(ReleasedFiles.First, "commands.jsonl");
        using var source = new MemoryStream(Encoding.UTF8.GetBytes(
            "{\"format\":2,\"start\":0,\"cluster\":{}}\n" + released));
        using var reader = new RecordReader(source);
        using var copy = new MemoryStream();
        using var log = new CommandLog(new LineFile(copy, error => Assert.Fail(error.Message)));

        _ = reader.ReadHeader();
        while (reader.ReadLine() is { Command: { } command } line)
        {
            log.Write(line.At, command);
        }

        log.Flush();

        Assert.Equal(released, Encoding.UTF8.GetString(copy.ToArray()));
    }
}
