using System.Diagnostics;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Times the start of a published mock, and <c>dotnet run</c> of a checkout.</summary>
internal static class StartCommand
{
    private const int Starts = 11;

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        _ = await MeasureAsync(new(words, "--server", "--project"), ending);
        return 0;
    }

    public static async Task<MarkdownTable> MeasureAsync(
        Arguments arguments, CancellationToken ending)
    {
        var table = new MarkdownTable("start", "ms until it listens (range)");
        foreach (var agents in new[] { 10, 10_000 })
        {
            var times = new List<double>();
            for (var start = 0; start < Starts; start++)
            {
                times.Add(await TimeAsync(
                    TargetProcess.StartMockAsync(arguments.Server, new() { Agents = agents })));
            }

            table.Add($"published, {agents:N0} agents", $"{Spread.Of(times)}");
        }

        var empty = Directory.CreateTempSubdirectory("mesosmock-empty-");
        try
        {
            await WriteEmptyProgramAsync(empty.FullName, ending);
            await AddProjectsAsync(
                table, arguments.Text("--project", "src/MesosMock"), empty.FullName, ending);
        }
        finally
        {
            empty.Delete(recursive: true);
        }

        return table;
    }

    private static async Task AddProjectsAsync(
        MarkdownTable table, string mock, string empty, CancellationToken ending)
    {
        await BuildAsync(mock, ending);
        await BuildAsync(empty, ending);
        var (ours, theirs) = (new List<double>(), new List<double>());
        for (var start = 0; start < Starts / 2; start++)
        {
            ours.Add(await TimeAsync(TargetProcess.StartProjectAsync(mock)));
            theirs.Add(await TimeAsync(TargetProcess.StartProjectAsync(empty)));
        }

        table.Add("`dotnet run`, built checkout", $"{Spread.Of(ours)}");
        table.Add("`dotnet run`, empty program", $"{Spread.Of(theirs)}");
    }

    private static async Task<double> TimeAsync(Task<TargetProcess> start)
    {
        await using var process = await start;
        return process.StartTime.TotalMilliseconds;
    }

    private static async Task BuildAsync(string project, CancellationToken ending)
    {
        var start = new ProcessStartInfo("dotnet", ["build", project, "-clp:ErrorsOnly;NoSummary"]);
        LoadEnvironment.KeepFrom(start);
        using var build = Process.Start(start)!; // else it throws
        await build.WaitForExitAsync(ending);
        if (build.ExitCode != 0)
        {
            throw new IOException($"{project} does not build");
        }
    }

    private static async Task WriteEmptyProgramAsync(string folder, CancellationToken ending)
    {
        await File.WriteAllTextAsync(
            Path.Combine(folder, "Empty.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net10.0</TargetFramework>
              </PropertyGroup>
            </Project>
            """,
            ending);
        await File.WriteAllTextAsync(
            Path.Combine(folder, "Program.cs"),
            $"System.Console.Error.WriteLine(\"{TargetProcess.Ready}0\");",
            ending);
    }
}
