namespace MesosMock.Simulation;

/// <summary>The paths of a master's APIs, as clients write them.</summary>
internal static class ApiPaths
{
    public const string Scheduler = "/api/v1/scheduler";
}
