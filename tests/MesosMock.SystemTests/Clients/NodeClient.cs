using System.Diagnostics;
using System.Text.Json;

namespace MesosMock.SystemTests.Clients;

/// <summary>The scheduler of the npm package mesos-framework.</summary>
internal static class NodeClient
{
    public static string Folder { get; } =
        Path.Combine(Checkout.Root, "tests", "MesosMock.SystemTests", "Clients", "node");

    public static bool IsInstalled => Path.Exists(Path.Combine(Folder, "node_modules"));

    /// <summary>Runs tasks through the scheduler and returns its report on them.</summary>
    public static async Task<JsonElement> RunAsync(int port, int tasks)
    {
        var (_, output, _) = await Programs.RunAsync(StartOf(port, tasks));
        return JsonDocument.Parse(output).RootElement;
    }

    /// <summary>Starts the scheduler, which exits when all of its tasks have ended.</summary>
    public static Process Start(int port, int tasks) =>
        Process.Start(StartOf(port, tasks))!; // a program that cannot be started throws

    private static ProcessStartInfo StartOf(int port, int tasks) =>
        new("node", ["scheduler.mjs", $"{port}", $"{tasks}"])
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
        };
}
