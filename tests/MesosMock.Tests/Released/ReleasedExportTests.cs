using System.Globalization;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Released;

/// <summary>A stored export keeps the results that its release gave, with its bug and without it.
/// </summary>
public sealed class ReleasedExportTests
{
    private const string Results = "results.txt";

    public static TheoryData<string> Files =>
        [.. ReleasedFiles.NamesIn(ReleasedFiles.Exports).Except([Results])];

    [SampledTheory(1, VerdictCases = 5)]
    [MemberData(nameof(Files))]
    public async Task A_stored_export_keeps_its_results(string file)
    {
        var row = File.ReadLines(ReleasedFiles.PathOf(ReleasedFiles.Exports, Results))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .Single(cells => cells[0] == file);
        var text = ReleasedFiles.Read(ReleasedFiles.Exports, file);
        var design = ReadDesign(row);

        var withBug = await PlayAsync(text, design, Enum.Parse<PlacingFlaw>(row[5]), row[6]);
        var mended = await PlayAsync(text, design, PlacingFlaw.None, row[7]);

        Assert.All(withBug, one => Assert.Contains(one.Now, one.Then switch
        {
            Verdict.Unclear => [Verdict.Unclear, Verdict.Fail],
            var then => new[] { then },
        }));

        // A fail without the bug was wrong.
        Assert.All(mended, one => Assert.Contains(one.Now, one.Then switch
        {
            Verdict.Fail or Verdict.Unclear => [Verdict.Pass, Verdict.Unclear],
            var then => new[] { then },
        }));
    }

    private static PlacingDesign ReadDesign(string[] row)
    {
        var stages = row[3].Split(',', StringSplitOptions.RemoveEmptyEntries)
            .Select(jobs => jobs == "endless" ? PlacingDesign.Endless : ReadNumber(jobs));
        return new(Enum.Parse<Placing>(row[1]), ReadNumber(row[2]), [.. stages])
        {
            SharesExecutors = row[4] == "executors",
            HasUnlikeServices = row[4] == "unlike",
            TriesMax = row[4] == "three-tries" ? 3 : int.MaxValue,
        };

        static int ReadNumber(string text) => int.Parse(text, CultureInfo.InvariantCulture);
    }

    private static async Task<List<(Verdict Then, Verdict Now)>> PlayAsync(
        string text, PlacingDesign design, PlacingFlaw flaw, string stored)
    {
        List<(Verdict, Verdict)> verdicts = [];
        foreach (var (index, word) in stored.Split(' ').Index())
        {
            var result = await HandRun.PlayAsync(text, design.ToTraits(flaw, seed: index + 1));
            verdicts.Add((Enum.Parse<Verdict>(word), result.Verdict));
        }

        return verdicts;
    }
}
