namespace MesosMock.CommandLine;

/// <summary>Finds what stops a start although every key is valid. It leaves no file.</summary>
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
        .. FindOtherProblems(settings).OfType<string>(),
    ];

    private static string[] FindFileProblems(Settings settings)
    {
        var tls = settings.Server.Tls;
        (string Name, string? Path)[] files =
        [
            ("--record", settings.Server.RecordFile),
            ("--port-file", settings.PortFile),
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

    private static IEnumerable<string?> FindOtherProblems(Settings settings)
    {
        using var owner = RunCommand.FindProcess(settings.ExitWith);
        if (owner is null && settings.ExitWith is { } id)
        {
            yield return $"--exit-with: there is no process {id}";
        }

        if (settings.Server.Tls is { IsEnabled: true, Certificate: null, AuthorityFile: { } file })
        {
            yield return AuthorityFiles.FindProblem(file);
        }

        if (settings.Log.File is { } log)
        {
            // A run makes the folders of its log.
            var first = $"{Path.GetFullPath(log)}.new";
            while (Path.GetDirectoryName(first) is { } folder && !Path.Exists(folder))
            {
                first = folder;
            }

            yield return TryCreate(first) is { } problem ? $"[log] file {log}: {problem}" : null;
        }
    }

    private static string? FindProblem(string path) =>
        Directory.Exists(path) ? "this is a folder, not a file"
        : !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path)))
            ? "the folder does not exist"
        : Path.Exists(path) ? null
        : TryCreate(path);

    private static string? TryCreate(string path)
    {
        try
        {
            File.Create($"{path}.{Environment.ProcessId}", 1, FileOptions.DeleteOnClose).Dispose();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A start would fail in the same way.
            return error is IOException ? "no file can be created there" : "permission denied";
        }
    }
}
