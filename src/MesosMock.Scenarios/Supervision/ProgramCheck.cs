using System.Text;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Diagnoses why a program cannot be started, before trying. Afterwards there is only an
/// exit code, which the program itself could have chosen.</summary>
internal static class ProgramCheck
{
    // Linux reads at most this much of a script's first line.
    private const int FirstLineBytesMax = 256;

    private const UnixFileMode Executable =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <param name="command">The program and its arguments.</param>
    /// <param name="folder">The working directory; null for the current one.</param>
    /// <returns>A sentence that names the program; null if no problem was found.</returns>
    public static string? FindProblem(IReadOnlyList<string> command, string? folder)
    {
        var program = ProgramStart.Locate(OwnProgram.Resolve(command)[0], folder);
        var shown = Secrets.MaskIn([program]).Words[0];
        return FindProblem(program) is { } reason
            ? SafeText.Of($"cannot start {shown}: {reason}")
            : null;
    }

    /// <summary>Finds an executable file on the PATH, or else in further folders.</summary>
    public static string? FindOnPath(string name, params string[] more) =>
        ListOnPath(name, more).FirstOrDefault();

    /// <summary>All executable files of a name, in the order of the search.</summary>
    public static IEnumerable<string> ListOnPath(string name, params string[] more)
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        var folders = path.Split(Path.PathSeparator).Concat(more);
        var files = folders.Select(folder => Path.Combine(folder, name));
        return files.Where(file => File.Exists(file) && IsExecutable(file));
    }

    /// <returns>Null if no problem was found.</returns>
    public static string? FindProblem(string program)
    {
        var completed = ProgramFinder.Complete(program);
        var isBareName = Path.GetFileName(completed) == completed;
        var file = isBareName ? FindOnPath(completed) : completed;
        if (File.Exists(file))
        {
            return FindFileProblem(file);
        }

        if (Directory.Exists(program))
        {
            return "it is a directory";
        }

        if (File.Exists(program))
        {
            return $"it is not on the PATH; write ./{program}";
        }

        return program.Contains(' ', StringComparison.Ordinal)
            ? "there is no such program; put no quotes around the whole command"
            : "there is no such program";
    }

    public static bool IsExecutable(string file) =>
        OperatingSystem.IsWindows() || (File.GetUnixFileMode(file) & Executable) != 0;

    private static string? FindFileProblem(string file)
    {
        try
        {
            return IsExecutable(file)
                ? FindInterpreterProblem(ReadFirstLine(file))
                : "it is not executable; use chmod +x, or name its interpreter first";
        }
        catch (UnauthorizedAccessException)
        {
            // Not an error: a program may be executable without being readable.
            return null;
        }
    }

    private static string ReadFirstLine(string file)
    {
        using var stream = File.OpenRead(file);
        var bytes = new byte[FirstLineBytesMax];
        var count = stream.Read(bytes);
        return Encoding.UTF8.GetString(bytes, 0, count).Split('\n')[0];
    }

    private static string? FindInterpreterProblem(string firstLine)
    {
        if (OperatingSystem.IsWindows() || !firstLine.StartsWith("#!", StringComparison.Ordinal))
        {
            return null;
        }

        if (firstLine.EndsWith('\r'))
        {
            return "its first line ends with CR LF; save it with LF";
        }

        var interpreter = firstLine["#!".Length..].Trim().Split(' ', '\t')[0];
        return File.Exists(interpreter) ? null : $"its interpreter {interpreter} does not exist";
    }
}
