namespace MesosMock.CommandLine;

/// <summary>Finds problems that keep the mock from starting although every setting is valid. Leaves
/// no file behind.</summary>
internal static class StartChecks
{
    /// <summary>The problems of the console theme and of the configured files, for commands that
    /// validate without starting a mock.</summary>
    public static string[] FindProblems(Settings settings) =>
    [
        .. FindThemeProblems(settings),
        .. FindFileProblems(settings),
        .. FindOtherProblems(settings).OfType<string>(),
    ];

    /// <summary>Why no file can be made in a folder, which may be new; null if one can.</summary>
    public static string? FindFolderProblem(string folder)
    {
        var newFile = Path.Combine(Path.GetFullPath(folder), Path.GetRandomFileName());
        return FindCreationProblem(OutermostMissingPartOf(newFile));
    }

    private static string[] FindThemeProblems(Settings settings)
    {
        if (settings.IsHeadless)
        {
            return [];
        }

        var (_, problems) = new ThemeFiles().Find(settings.Console.Theme);
        return problems.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static IEnumerable<string> FindFileProblems(Settings settings)
    {
        (string Name, string? Path)[] files =
        [
            ("--record", settings.Server.RecordFile),
            ("--port-file", settings.PortFile),
            ("[journal] file", settings.Server.JournalFile),
            ("[tls] authority_file", AuthorityFileOf(settings.Server.Tls)),
        ];
        foreach (var (name, path) in files)
        {
            if (path is not null && FindProblem(path) is { } problem)
            {
                yield return $"{name} {path}: {problem}";
            }
        }
    }

    /// <returns>The file; null unless the mock makes its own certificates.</returns>
    private static string? AuthorityFileOf(TlsOptions tls) =>
        tls.IsEnabled && tls.Certificate is null ? tls.AuthorityFile : null;

    private static IEnumerable<string?> FindOtherProblems(Settings settings)
    {
        using var owner = RunCommand.FindProcess(settings.ExitWith);
        if (owner is null && settings.ExitWith is { } id)
        {
            yield return $"--exit-with: there is no process {id}";
        }

        if (AuthorityFileOf(settings.Server.Tls) is { } file)
        {
            yield return AuthorityFiles.FindProblem(file);
        }

        if (settings.Log.File is { } log)
        {
            // The mock creates the missing folders of its log file at startup, so this tests
            // whether it can create the first of them.
            var unusedFileBesideLog = $"{Path.GetFullPath(log)}.new";
            var firstToCreate = OutermostMissingPartOf(unusedFileBesideLog);
            if (FindCreationProblem(firstToCreate) is { } problem)
            {
                yield return $"[log] file {log}: {problem}";
            }
        }
    }

    private static string OutermostMissingPartOf(string newFile)
    {
        var missing = newFile;
        while (Path.GetDirectoryName(missing) is { } folder && !Path.Exists(folder))
        {
            missing = folder;
        }

        return missing;
    }

    private static string? FindProblem(string path)
    {
        if (Directory.Exists(path))
        {
            return "this is a folder, not a file";
        }

        if (!Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path))))
        {
            return "the folder does not exist";
        }

        return Path.Exists(path) ? null : FindCreationProblem(path);
    }

    private static string? FindCreationProblem(string path)
    {
        try
        {
            var probe = $"{path}.{Path.GetRandomFileName()}";
            File.Create(probe, bufferSize: 1, FileOptions.DeleteOnClose).Dispose();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Starting the mock would fail with the same file error.
            return error is IOException ? "no file can be created there" : "permission denied";
        }
    }
}
