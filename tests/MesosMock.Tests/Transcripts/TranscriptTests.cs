using System.Runtime.CompilerServices;

namespace MesosMock.Tests.Transcripts;

/// <summary>Plays the steps of every transcript beside this file and checks their effects.
/// <c>MESOSMOCK_REWRITE=1</c> regenerates the effects.</summary>
public class TranscriptTests
{
    public static TheoryData<string> Stories =>
        [.. Directory.GetFiles(Folder(), "*.txt").Select(path => Path.GetFileName(path)).Order()];

    [Theory]
    [MemberData(nameof(Stories))]
    public void Playing_each_protocol_transcript_gives_the_output_recorded_in_its_file(string story)
    {
        var told = File.ReadAllText(Path.Combine(Folder(), story)).ReplaceLineEndings("\n");

        var actual = Transcript.Play(told);

        Golden.Verify(Path.Combine("..", "Transcripts", story), actual);
    }

    private static string Folder([CallerFilePath] string path = "") => Path.GetDirectoryName(path)!;
}
