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
        .. FindOutputProblems(settings),
        .. FindOtherProblems(settings).OfType<string>(),
    ];

    /// <summary>The problems of the files that a run writes.</summary>
    public static IEnumerable<string> FindOutputProblems(
        Settings settings, params (string Name, string? Path)[] inputs)
    {
        OutputPath[] outputs =
        [
            new("[journal] file", settings.Server.JournalFile, OutputKind.Journal),
            PortFileOf(settings),
            new("--record", settings.Server.RecordFile, OutputKind.Record),
            PageOf(settings),
        ];
        var problems = OutputPath.FindProblems(outputs, inputs);
        return settings.Log.File is { } log
            && new LogFiles(log, TimeProvider.System).FindProblem() is { } problem
            ? problems.Append($"[log] file {log}: {problem}")
            : problems;
    }

    /// <summary>The outputs that a run replaces as a whole. Its record has a lock of its own, and
    /// several mocks may add to one journal or log.</summary>
    public static OutputPath[] ReplacedOutputsOf(Settings settings) =>
        [PortFileOf(settings), PageOf(settings)];

    private static OutputPath PortFileOf(Settings settings) =>
        new("--port-file", settings.PortFile, OutputKind.PortFile);

    private static OutputPath PageOf(Settings settings) =>
        new("--html", settings.HtmlFile, OutputKind.HtmlReport);

    private static string[] FindThemeProblems(Settings settings)
    {
        if (settings.IsHeadless)
        {
            return [];
        }

        var (_, problems) = new ThemeFiles().Find(settings.Console.Theme);
        return problems.Split('\n', StringSplitOptions.RemoveEmptyEntries);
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

        if (AuthorityFileOf(settings.Server.Tls) is not { } file)
        {
            yield break;
        }

        yield return AuthorityFiles.FindProblem(file);

        // Files that exist are only read, so their folder may be read-only.
        if (!Path.Exists(file) && UserFile.FindProblem(file, OutputKind.Empty) is { } problem)
        {
            yield return $"[tls] authority_file {file}: {problem}";
        }
    }
}
