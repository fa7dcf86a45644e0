using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace MesosMock.CommandLine;

/// <summary>Saves input that can be read only once, so that a printed command can name it.
/// </summary>
internal sealed class SavedInput(CommandContext context)
{
    private readonly ConcurrentDictionary<string, string> _copies = new();

    /// <param name="path">A TOML file that the command has read.</param>
    /// <param name="folder">The folder for a copy.</param>
    /// <returns>The path itself, or a copy if it stands for standard input or a pipe.</returns>
    public string Keep(string path, string folder) =>
        path == ConfigurationLoader.Input || StreamPaths.IsStream(path)
            ? _copies.GetOrAdd(path, Save, folder)
            : path;

    private string Save(string input, string folder)
    {
        var text = input == ConfigurationLoader.Input ? context.ReadInput() : InputFile.Read(input);

        // The name depends on the text, so that a later run spoils no earlier command.
        var name = $"input-{Convert.ToHexStringLower(SHA256.HashData(text))[..8]}.toml";

        // Paths in a configuration are relative to its file, and in standard input to the working
        // directory.
        var namesFiles = CountProblems(Path.Combine(folder, name)) > CountProblems(name);
        var path = namesFiles ? name : Path.Combine(folder, name);
        try
        {
            // A configuration may have secrets.
            var kind = OutputKind.Unchanged(text) with { Mode = OutputKind.Private };
            Directory.CreateDirectory(namesFiles ? "." : folder);
            UserFile.Write(path, kind, text);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // No verdict depends on the copy, and the printed command will say that it is missing.
            context.Error.WriteLine(SafeText.Of($"{path}: cannot be written: {error.Message}"));
        }

        return path;

        int CountProblems(string file) => ConfigurationLoader.Read(file, text, []).Problems.Count;
    }
}
