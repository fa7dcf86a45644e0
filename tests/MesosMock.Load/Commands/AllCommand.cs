using MesosMock.Load.Rows;

namespace MesosMock.Load.Commands;

/// <summary>Runs the benchmarks of speed and size, and writes their tables into a page.</summary>
internal static class AllCommand
{
    /// <summary>The names of the benchmark tables in the Markdown page.</summary>
    public static readonly string[] Tables = ["rates", "times", "state", "scale", "start"];

    // The loads that resemble a framework.
    private const string Rows = "sequential-1,sequential-10,batch,relaxed-10,calls-4";

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(
            words, "--server", "--page", "--runs", "--seconds", "--warm-up");
        var path = arguments.Text("--page", "docs/results/PERFORMANCE.md");

        // A page without placeholders for the tables is refused before the long run.
        _ = MeasuredPage.Read(path, Tables);
        var errors = new ErrorList();
        var (rates, times) = await TableCommand.MeasureAsync(arguments, Rows, errors, ending);
        MarkdownTable[] tables =
        [
            rates,
            times,
            await StateCommand.MeasureAsync(arguments, errors, ending),
            await ScaleCommand.MeasureAsync(arguments, errors, ending),
            await StartCommand.MeasureAsync(arguments, ending),
        ];
        if (errors.IsEmpty)
        {
            var page = MeasuredPage.Read(path, Tables);
            foreach (var (name, table) in Tables.Zip(tables))
            {
                page.Replace(name, table.Lines);
            }

            page.Save();
        }

        Console.WriteLine($"\n{path} is {(errors.IsEmpty ? "written" : "left as it was")}.");
        return errors.Print();
    }
}
