using System.Text.Json;
using System.Text.Json.Serialization;
using MesosMock.Client.Files;

namespace MesosMock.Demo;

/// <summary>The state that the framework needs after a crash. Task states come from the
/// master.</summary>
/// <param name="FrameworkId">The ID to subscribe with.</param>
/// <param name="Batches">Number of batch jobs so far.</param>
/// <param name="Jobs">The jobs that are not done.</param>
/// <param name="Tasks">The launches that have not ended.</param>
/// <param name="Kills">The agent's ID for each task that is to be killed; null if unknown.</param>
internal sealed record SavedFramework(
    string? FrameworkId,
    int Batches,
    IReadOnlyList<SavedJob> Jobs,
    IReadOnlyList<SavedTask> Tasks,
    IReadOnlyDictionary<string, string?> Kills)
{
    private const string FileName = "state.json";

    /// <returns>Null if nothing was saved yet.</returns>
    public static SavedFramework? Read(string directory)
    {
        var path = Path.Combine(directory, FileName);
        return File.Exists(path)
            ? JsonSerializer.Deserialize(File.ReadAllBytes(path), SavedJson.Default.SavedFramework)
            : null;
    }

    public string ToJson() => JsonSerializer.Serialize(this, SavedJson.Default.SavedFramework);

    /// <summary>Saves the state through an atomic rename, so a crash leaves the old state or the
    /// new one.</summary>
    public static void Write(string directory, string json)
    {
        var folder = Directory.CreateDirectory(directory);
        var path = Path.Combine(folder.FullName, FileName);
        File.WriteAllText($"{path}.new", json);
        NewFile.Rename($"{path}.new", path, replaces: true);
    }
}

internal sealed record SavedJob(string Name, bool IsService, int Attempts);

internal sealed record SavedTask(string Id, string Job, string AgentId, bool IsCurrent);

[JsonSourceGenerationOptions(RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(SavedFramework))]
internal sealed partial class SavedJson : JsonSerializerContext;
