namespace MesosMock.Scenarios.Live;

/// <summary>
/// Lets a replay begin as soon as the framework runs as many services as on the previous cluster.
/// That number is too low if the framework's code now launches more, or the story began while tasks
/// were still starting. Then the replay has no verdict, and must learn the number.
/// </summary>
/// <param name="seen">The services on the previous cluster.</param>
internal sealed class QuickStart(SeenReplicas seen)
{
    /// <returns>Null if no services are known, if there is nothing to learn, or if startup itself
    /// is tested.</returns>
    public static QuickStart? For(Scenario scenario, SeenReplicas? seen)
    {
        var first = scenario.Steps.FirstOrDefault(step => step.IsOnlySteady);
        var learns = scenario.Server.Cluster.Design is { Replicas: null, Healthy: null };
        return seen is not null && learns && first is { Verb: Verb.Wait } ? new(seen) : null;
    }

    public Scenario Apply(Scenario scenario) =>
        scenario with { Assumptions = scenario.Assumptions with { EarlierReplicas = seen.Count } };

    /// <summary>Whether the framework runs more services than before, none of which is a known
    /// duplicate.</summary>
    public bool IsOutgrown(Problem? problem) =>
        problem is { Kind: ProblemKind.TooManyTasks } && (int)problem.Expected == seen.Count;

    /// <summary>Whether the verdict may be based on a wrong number of services.</summary>
    public bool IsDoubtful(ScenarioResult result)
    {
        var framework = result.Framework;
        if (framework.Replicas != seen.Count)
        {
            return false;
        }

        // Doubt the verdict if what looks like a replacement or a duplicate may be a task that had
        // yet to start when the replay began.
        var mayBeLateTask = framework.Problem is null
            ? framework.IsByNumber
            : framework.Problem.Kind is ProblemKind.WorkTwice or ProblemKind.OtherTasks;

        // A reported call flood is doubtful, since the usual call rate was measured only briefly.
        var isFlood = framework.Problem is { Kind: ProblemKind.CallFlood };
        return isFlood || IsOutgrown(framework.Problem) || (seen.MayGrow && mayBeLateTask);
    }
}
