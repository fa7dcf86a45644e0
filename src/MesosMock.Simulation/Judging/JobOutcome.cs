namespace MesosMock.Simulation.Judging;

/// <summary>What a run of a batch job has done.</summary>
/// <param name="Finished">Its tasks that have finished.</param>
/// <param name="ExitCode">The code of its process; null if that goes on running.</param>
internal sealed record JobOutcome(IReadOnlyList<FinishedTask> Finished, int? ExitCode)
{
    public JobNames Names { get; init; }

    /// <summary>Whether only the numbers of tasks can be compared with a run without trouble.
    /// </summary>
    public bool IsByNumber(JobOutcome usual)
    {
        if (usual.Names != JobNames.Seen)
        {
            return usual.Names == JobNames.None;
        }

        // Names that differ from run to run say nothing. But a new plain word among known names is
        // other work, such as a step that tidies up.
        var known = usual.Finished.Select(task => task.Name).ToHashSet();
        var unknown = Finished.Select(task => task.Name).Where(name => !known.Contains(name))
            .ToList();
        if (unknown.Count == 0)
        {
            return known.Count == 1 && usual.Finished.Count > 1;
        }

        return unknown.Count == Finished.Count
            || unknown.Exists(name => name.Any(char.IsAsciiDigit) || known.Any(name.Contains));
    }

    /// <summary>Compares this run with one without trouble.</summary>
    /// <returns>Null if the same work has finished, each piece once.</returns>
    public Problem? CompareWith(JobOutcome usual, string framework)
    {
        var isByNumber = IsByNumber(usual);
        var done = Finished.ToLookup(task => isByNumber ? "" : task.Name);
        var due = usual.Finished.CountBy(task => isByNumber ? "" : task.Name).ToList();
        var lost = due.FindAll(work => done[work.Key].Count() < work.Value);

        // Who replaces a task that is out of reach cannot keep both from finishing.
        var twice = due.FindAll(work => done[work.Key].Count(task => !task.WasLost) > work.Value);
        var isLost = lost.Count > 0;
        var wrong = isLost ? lost : twice;
        if (wrong.Count == 0)
        {
            return null;
        }

        return new(isLost ? ProblemKind.WorkUnfinished : ProblemKind.WorkFinishedTwice, framework)
        {
            Tasks = isByNumber ? [] : wrong.ConvertAll(work => work.Key),
            Found = Finished.Count,
            Expected = usual.Finished.Count,
            IsFinal = !isLost,
        };
    }
}

/// <summary>Where the names of a job's tasks come from.</summary>
internal enum JobNames
{
    /// <summary>One run had them, and the next may have others.</summary>
    Seen,

    /// <summary>The user has written them.</summary>
    Written,

    /// <summary>The user has only written their number.</summary>
    None,
}

/// <summary>A task that has finished.</summary>
/// <param name="Name">Its name.</param>
/// <param name="WasLost">Whether the framework may have taken it as lost.</param>
internal sealed record FinishedTask(string Name, bool WasLost);
