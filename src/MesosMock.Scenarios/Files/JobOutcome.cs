namespace MesosMock.Scenarios.Files;

/// <summary>What a run of a batch job has done.</summary>
/// <param name="Finished">Its tasks that have finished.</param>
/// <param name="ExitCode">The code of its process; null if that goes on running.</param>
internal sealed record JobOutcome(IReadOnlyList<FinishedTask> Finished, int? ExitCode)
{
    /// <summary>Compares this run with one without trouble.</summary>
    /// <returns>Null if the same work has finished, each piece once.</returns>
    public Problem? CompareWith(JobOutcome calm)
    {
        // Names that differ from run to run say nothing.
        var known = calm.Finished.Select(task => task.Name).ToHashSet();
        var hasNames = known.Count > 1 && Finished.All(task => known.Contains(task.Name));
        var all = Finished.ToLookup(task => hasNames ? task.Name : "");
        var due = calm.Finished.CountBy(task => hasNames ? task.Name : "").ToList();
        string[] lost = [.. due.Where(work => all[work.Key].Count() < work.Value).Select(Name)];

        // Who replaces a task that is out of reach cannot keep both from finishing.
        string[] twice =
        [
            .. due.Where(work => all[work.Key].Count(task => !task.WasLost) > work.Value)
                .Select(Name),
        ];
        var counts = $"{Counts.Of(Finished.Count, "task")} finished, not {calm.Finished.Count}";
        string?[] parts = [Tell(lost, "did not finish"), Tell(twice, "finished twice")];
        var text = hasNames ? string.Join("; ", parts.OfType<string>()) : counts;
        return lost.Length > 0 ? new(Damage.Lost, text) { Tasks = lost }
            : twice.Length > 0 ? new(Damage.Twice, text, IsFinal: true) { Tasks = twice }
            : null;

        static string Name(KeyValuePair<string, int> work) => work.Key;

        static string? Tell(string[] names, string what) =>
            names.Length > 0 ? $"{Problem.List(names)} {what}" : null;
    }
}

/// <summary>A task that has finished.</summary>
/// <param name="Name">Its name.</param>
/// <param name="WasLost">Whether the framework may have taken it as lost.</param>
internal sealed record FinishedTask(string Name, bool WasLost);
