namespace MesosMock.CommandLine;

/// <summary>A file that a command is asked to write.</summary>
/// <param name="Name">The option or the key that names it.</param>
/// <param name="Path">Null if it is not given.</param>
/// <param name="Kind">What the command writes.</param>
internal sealed record OutputPath(string Name, string? Path, OutputKind Kind)
{
    /// <summary>Checks the outputs of a command before it starts, since it may take long.</summary>
    /// <param name="outputs">The files that the command writes.</param>
    /// <param name="inputs">The files that it reads, which stay even if they are empty.</param>
    public static IEnumerable<string> FindProblems(
        IEnumerable<OutputPath> outputs, params (string Name, string? Path)[] inputs)
    {
        List<(string Name, string? Path)> earlier = [.. inputs];
        foreach (var (name, path, kind) in outputs)
        {
            if (path is null)
            {
                continue;
            }

            if (string.IsNullOrWhiteSpace(path))
            {
                yield return $"{name}: is empty; allowed: the path of a file";
            }
            else if (UserFile.FindProblem(path, kind) is { } problem)
            {
                yield return $"{name} {path}: {problem}";
            }
            else if (earlier.Find(other => IsSameFile(path, other.Path)).Name is { } user)
            {
                yield return $"{name}: {path} is also the file of {user}";
            }
            else
            {
                earlier.Add((name, path));
            }
        }
    }

    private static bool IsSameFile(string path, string? other) =>
        !string.IsNullOrWhiteSpace(other)
        && !StreamPaths.IsStream(path)
        && UserFile.TargetOf(path) == UserFile.TargetOf(other);
}
