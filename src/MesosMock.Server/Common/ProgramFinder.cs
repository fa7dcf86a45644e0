namespace MesosMock.Server.Common;

/// <summary>Finds the file of a program as the shells of Windows do. .NET only tries <c>.exe</c>,
/// but <c>npm</c>, <c>mvn</c> and <c>gradlew</c> are <c>.cmd</c> or <c>.bat</c> files.</summary>
internal static class ProgramFinder
{
    /// <summary>The file to start on Windows; the name itself on other systems, and if no file is
    /// found.</summary>
    /// <param name="name">The program as the user wrote it.</param>
    /// <param name="folder">The program's working directory; empty for the current
    /// directory.</param>
    public static string Complete(string name, string folder = "")
    {
        if (!OperatingSystem.IsWindows())
        {
            return name;
        }

        var path = SplitVariable("PATH", fallback: "");
        var extensions = SplitVariable("PATHEXT", fallback: ".EXE;.BAT;.CMD");
        return Find(name, folder, path, extensions) ?? name;
    }

    public static string? Find(string name, string folder, string[] path, string[] extensions)
    {
        var isBareName = Path.GetFileName(name) == name;
        string[] folders = isBareName ? [folder, .. path] : [folder];
        var files = from searched in folders
                    from extension in extensions
                    select Path.Combine(searched, name + extension);
        var found = files.FirstOrDefault(File.Exists);
        return found is null ? null : Path.GetFullPath(found);
    }

    private static string[] SplitVariable(string variable, string fallback) =>
        (Environment.GetEnvironmentVariable(variable) ?? fallback)
            .Split(';', StringSplitOptions.RemoveEmptyEntries);
}
