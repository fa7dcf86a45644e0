namespace MesosMock.Observing.Judging;

/// <summary>The outcome of one run of a batch framework.</summary>
/// <param name="Finished">Its finished tasks.</param>
/// <param name="ExitCode">The exit code of the framework; null if its process keeps
/// running.</param>
internal sealed record JobOutcome(IReadOnlyList<FinishedTask> Finished, int? ExitCode)
{
    public JobNames Names { get; init; }

    /// <summary>How many of a batch framework's tasks may finish twice, because they were restarted
    /// together with a failed task.</summary>
    public long RepeatsAllowed { get; init; }

    /// <summary>The lost jobs of a framework that retries none, as the user has stated.</summary>
    public IReadOnlyList<FinishedTask> Waived { get; init; } = [];

    /// <summary>Whether only the numbers of tasks can be compared with a run without faults.
    /// </summary>
    public bool IsByNumber(JobOutcome usual)
    {
        if (usual.Names != JobNames.Seen)
        {
            return usual.Names == JobNames.None;
        }

        // Compare only task counts if names change between runs of the batch framework. But one new
        // plain word among known names is a different task, such as a cleanup.
        var known = usual.Finished.Select(task => task.Name).ToHashSet();
        var unknown = Finished.Select(task => task.Name).Where(name => !known.Contains(name))
            .ToList();
        if (unknown.Count == 0)
        {
            var allShareOneName = known.Count == 1 && usual.Finished.Count > 1;
            return allShareOneName;
        }

        var areAllNamesNew = unknown.Count == Finished.Count;
        return areAllNamesNew || unknown.Exists(LooksGenerated);

        bool LooksGenerated(string name)
        {
            var extendsKnownName = known.Any(name.Contains);
            return extendsKnownName || name.Any(char.IsAsciiDigit);
        }
    }

    /// <summary>This run as if no loss excused a task that has finished twice.</summary>
    public JobOutcome WithoutExcuses() =>
        new([.. Finished.Select(task => task with { WasLost = false })], ExitCode);

    /// <summary>Compares this run of the batch framework with one without faults.</summary>
    /// <returns>Null if the same work has finished, each piece once.</returns>
    public Problem? CompareWith(JobOutcome usual, string framework)
    {
        var isByNumber = IsByNumber(usual);
        const string AnyWork = "";
        string WorkOf(FinishedTask task) => isByNumber ? AnyWork : task.Name;
        var finished = Finished.Concat(Waived).ToLookup(WorkOf);
        var lost = new List<string>();
        var twice = new List<string>();
        var repeats = 0;
        foreach (var (work, expected) in usual.Finished.CountBy(WorkOf))
        {
            if (finished[work].Count() < expected)
            {
                lost.Add(work);
            }

            // A task that was once lost does not count as a duplicate: a framework that replaces an
            // unreachable task cannot prevent both from finishing.
            var surplus = finished[work].Count(task => !task.WasLost) - expected;
            if (surplus > 0)
            {
                repeats += surplus;
                twice.Add(work);
            }
        }

        if (lost.Count > 0)
        {
            return CreateProblem(ProblemKind.WorkUnfinished, lost);
        }

        return repeats > RepeatsAllowed
            ? CreateProblem(ProblemKind.WorkFinishedTwice, twice) with { IsFinal = true }
            : null;

        Problem CreateProblem(ProblemKind kind, List<string> names) => new(kind, framework)
        {
            Tasks = isByNumber ? [] : names,
            Found = Finished.Count,
            Expected = usual.Finished.Count,
        };
    }
}

/// <summary>Where the names of a job's tasks come from.</summary>
internal enum JobNames
{
    /// <summary>The task names were seen in one run of the batch framework, and may differ in the
    /// next.</summary>
    Seen,

    /// <summary>The user has stated the names of the batch framework's tasks.</summary>
    Written,

    /// <summary>The user has stated only how many tasks the batch framework has, not their
    /// names.</summary>
    None,
}

/// <summary>A task that has finished.</summary>
/// <param name="Name">The task's name.</param>
/// <param name="WasLost">Whether the framework may have considered the task lost.</param>
internal sealed record FinishedTask(string Name, bool WasLost);
