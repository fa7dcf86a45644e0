namespace MesosMock.Scenarios.Files;

/// <summary>A category of tasks that look alike on the wire. A framework may handle each category
/// with different code.</summary>
/// <param name="Name">The tasks' name, with <c>*</c> for numbers and IDs.</param>
/// <param name="IsJob">Whether the tasks end by themselves.</param>
/// <param name="IsInPod">Whether the tasks run in a task group.</param>
/// <param name="HasCustomExecutor">Whether the framework's own executor runs the tasks.</param>
/// <param name="HasVolume">Whether the tasks have a persistent volume.</param>
internal sealed record TaskSort(
    string Name, bool IsJob, bool IsInPod, bool HasCustomExecutor, bool HasVolume)
{
    /// <summary>The task category as text, such as <c>backup-* (job, volume)</c>.</summary>
    public string Text
    {
        get
        {
            (bool Holds, string Word)[] traits =
            [
                (IsJob, "job"), (IsInPod, "pod"), (HasCustomExecutor, "custom executor"),
                (HasVolume, "volume"),
            ];
            var words = traits.Where(trait => trait.Holds).Select(trait => trait.Word).ToList();
            return words is [] ? Name : $"{Name} ({string.Join(", ", words)})";
        }
    }
}
