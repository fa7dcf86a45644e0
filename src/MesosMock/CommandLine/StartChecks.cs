namespace MesosMock.CommandLine;

/// <summary>Finds what stops a start although every key is valid. It changes no file.</summary>
internal static class StartChecks
{
    /// <summary>The problems of the theme and of the files, for commands that only check.</summary>
    public static string[] FindProblems(Settings settings) =>
    [
        .. settings.IsHeadless
            ? []
            : new ThemeFiles().Find(settings.Console.Theme).Problem
                .Split('\n', StringSplitOptions.RemoveEmptyEntries),
        .. FindFileProblems(settings),
        .. FindPortFileProblems(settings.PortFile),
    ];

    /// <summary>A run asks this before it replaces a record, since it writes the port last.
    /// </summary>
    public static string[] FindPortFileProblems(string? path) =>
        path is null || FindProblem(path) is null
            ? []
            :
            [
                $"--port-file: {path} cannot be written: "
                    + (Directory.Exists(path) ? "it is a directory" : "there is no such directory"),
            ];

    private static string[] FindFileProblems(Settings settings)
    {
        var tls = settings.Server.Tls;
        (string Name, string? Path)[] files =
        [
            ("--record", settings.Server.RecordFile),
            ("[journal] file", settings.Server.JournalFile),
            ("[tls] authority_file", tls is { IsEnabled: true, Certificate: null }
                ? tls.AuthorityFile
                : null),
        ];
        return
        [
            .. from file in files
               let problem = file.Path is { } path ? FindProblem(path) : null
               where problem is not null
               select $"{file.Name} {file.Path}: {problem}",
        ];
    }

    private static string? FindProblem(string path) =>
        Directory.Exists(path) ? "this is a folder, not a file"
        : !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path)))
            ? "the folder does not exist"
        : null;
}
