namespace MesosMock.Simulation;

/// <summary>The paths of the v1 APIs, as clients write them.</summary>
internal static class ApiPaths
{
    public const string Scheduler = "/api/v1/scheduler";

    public static IReadOnlyList<string> All { get; } = ["/api/v1", Scheduler, "/api/v1/executor"];
}
