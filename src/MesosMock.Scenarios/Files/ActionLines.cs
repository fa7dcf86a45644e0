using MesosMock.Simulation;

namespace MesosMock.Scenarios.Files;

/// <summary>Checks lines of the action language before a cluster runs them.</summary>
internal static class ActionLines
{
    private const int BadRequest = 400;

    /// <summary>Why a scenario must not run a line; null if it may.</summary>
    public static string? FindDanger(string line) =>
        ActionCatalogue.Read(line, out _)?.Name is ("record start" or "record stop" or "ratio save")
            and var name
            ? $"{name} is about a file, and a scenario writes none"
            : null;

    /// <summary>What is wrong with the pairs and the fault of a line; null for nothing.</summary>
    public static string? FindPairProblem(string action, ActionInfo info)
    {
        if (!info.TakesPairs)
        {
            return null;
        }

        // Keys such as those of ratios are only checked by a run, here in a new cluster.
        var reply = new Cluster(new(), Instant.Epoch).Apply(new Command.Act(action));
        return reply.Status == BadRequest ? reply.Body : null;
    }
}
