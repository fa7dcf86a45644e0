using System.Diagnostics;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Crashes the Python sample, fixes it, and reports how soon a replay shows that it
/// passes.</summary>
internal static class ReplayCommand
{
    private static readonly string[] CalmTimes = ["5s", "1s"];

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, "--server", "--sample", "--runs");
        var sample = arguments.Text("--sample", "samples/python/framework.py");
        var source = await File.ReadAllTextAsync(sample, ending);
        var table = new MarkdownTable("calm time", "key to pass s, each run");
        foreach (var calmTime in CalmTimes)
        {
            List<string> times = [];
            for (var seed = 1; seed <= arguments.Count("--runs", 3); seed++)
            {
                var keys = $"seed = {seed}\nframework.calm_time = '{calmTime}'";
                var time = await MeasureAsync(arguments.Server, keys, source, ending);
                times.Add($"{time.TotalSeconds:0.0}");
            }

            table.Add(calmTime, string.Join(", ", times));
        }

        return 0;
    }

    private static async Task<TimeSpan> MeasureAsync(
        string server, string keys, string source, CancellationToken ending)
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            var script = Path.Combine(folder.FullName, "framework.py");
            var broken = source.Replace("crashed = state !=", "crashed = {}[state] !=");
            await File.WriteAllTextAsync(script, broken, ending);
            string[] more = ["--like-mesos", "--", "python3", script, "{url}"];
            await using var mock = await ConsoleProcess.StartAsync(
                server, port => $"port = {port}\n{keys}", isHeadless: false, more);
            await mock.WaitForAsync("3 tasks running", ending);
            mock.Press("f");
            mock.Press("d");
            await mock.WaitForAsync("exited with code 1", ending);

            // Wait until the story appears, since for a moment the console shows the framework's
            // exit without it.
            await mock.WaitForAsync("told sample-python", ending);
            await File.WriteAllTextAsync(script, source, ending);

            var watch = Stopwatch.StartNew();
            mock.Press(".");
            await mock.WaitForAsync("replay, pass", ending);
            return watch.Elapsed;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
